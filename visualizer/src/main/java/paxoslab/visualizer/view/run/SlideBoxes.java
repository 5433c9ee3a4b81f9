package paxoslab.visualizer.view.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Creates the {@linkplain BoxPane boxes} below a slide's sentence. A question, and the slide that
 * answers it, have a box for each choice. A statement has a numbered box for each event that it
 * refers to, such as the events that prove a violation. The box of the event that caused the
 * violation also names the blamed line of the student's code.
 *
 * @param goToEvent receives the index of an event whose box is clicked
 * @param chooseAnswer receives the number of a choice whose box is clicked
 */
public record SlideBoxes(
    Slide slide,
    OpenRun run,
    SourceDetail sourceDetail,
    IntConsumer goToEvent,
    IntConsumer chooseAnswer) {
  /** A longer location and code don't fit on one row. */
  private static final int MAX_SOURCE_ROW_CHARS = 50;

  /** The number of rows that a caption may wrap to. */
  private static final int CAPTION_ROWS = 3;

  /** A source line widens its box at most as much as a caption of this length. */
  private static final int MAX_EQUIVALENT_CHARS = 200;

  private static final double EMPTY_BOX_WIDTH_EM = 6.5;
  private static final double CHAR_WIDTH_EM = 0.75;
  private static final int MIN_ROW_WIDTH_EM = 60;

  /** A tag moves above its location if the other boxes would get less than this. */
  private static final int MIN_BOX_WIDTH_EM = 13;

  /** A full row shrinks its boxes by equal amounts, so one very wide box would crush the others. */
  private static final int MAX_PREFERRED_ROW_WIDTH_EM = 120;

  /** How much a box shows of the blamed source line. */
  public enum SourceDetail {
    LOCATION,
    LOCATION_AND_CODE
  }

  /** The boxes for {@link BoxPane#show}. */
  public List<Node> build() {
    return build(BoxPane.boxesPerRow(slide.boxes().size()));
  }

  /** The boxes for a layout with so many in each row. */
  public List<Node> build(int boxesInRow) {
    if (slide.kind() != Slide.Kind.STATEMENT) {
      return slide.numberedBoxes().stream().map(this::choiceBox).toList();
    }
    Finding violation = slide.violation();
    Predicate<Integer> isPartOfBug =
        violation == null ? _ -> false : ProofPoint.wrongStepFilter(violation, run.timeline());
    ProofPoint cause =
        violation == null ? null : ProofPoint.cause(slide.boxes(), violation, run.timeline());
    Blame line = null;
    if (cause != null && violation != null && run.showsBlamedLine()) {
      line = Blame.of(violation, run.timeline(), run.code()).orElse(null);
    }
    // A file name must not break, so the other boxes share the width that it leaves.
    int share = MIN_ROW_WIDTH_EM / Math.max(1, boxesInRow);
    if (line != null && boxesInRow > 1) {
      share =
          Math.min(share, (MIN_ROW_WIDTH_EM - locationWidth(line, boxesInRow)) / (boxesInRow - 1));
    }
    List<Node> boxes = new ArrayList<>();
    for (ProofPoint point : slide.boxes()) {
      HBox box = eventBox(point, isPartOfBug.test(point.index()) ? "wrong" : "kept");
      int textChars = point.caption().length();
      int minWidth = Math.min(share, captionWidth(point.caption(), boxesInRow));
      if (point == cause && run.showsBlamedLine()) {
        box.getStyleClass().add("cause");
        if (line != null) {
          addBlamedLine(box, line, boxesInRow);
          textChars = Math.max(textChars, equivalentChars(line));
          minWidth = Math.max(minWidth, locationWidth(line, boxesInRow));
        }
      }
      int textWidth = Math.min(6 + textChars / 4, MAX_PREFERRED_ROW_WIDTH_EM / boxesInRow);
      int preferredWidth = Math.max(textWidth, captionWidth(point.caption(), boxesInRow));
      box.setStyle("-fx-min-width: " + minWidth + "em; -fx-pref-width: " + preferredWidth + "em;");
      boxes.add(box);
    }
    return boxes;
  }

  private Node choiceBox(ProofPoint.Numbered choice) {
    int number = choice.number();
    String badge = String.valueOf(number);
    String style = "other";
    if (slide.kind() == Slide.Kind.QUESTION) {
      style = "open";
    } else if (slide.correctChoice() == number) {
      style = "right";
      badge = "✓";
    }
    HBox box = BoxPane.choiceBox(badge, choice.caption(), () -> chooseAnswer.accept(number), style);
    String whyWrong = slide.whyWrong(choice);
    if (!whyWrong.isEmpty()) {
      BoxPane.textPane(box).getChildren().add(Styles.wrappingLabel(whyWrong, "why"));
      box.getStyleClass().add("explained");
      box.setAccessibleText(box.getAccessibleText() + ". Wrong: " + whyWrong);
    }
    return box;
  }

  private HBox eventBox(ProofPoint point, String style) {
    Region badge =
        point instanceof ProofPoint.Numbered step ? Styles.disc("" + step.number()) : new Region();
    String text = Styles.withNonBreakingSpaces(point.caption());
    HBox box = Styles.styled(BoxPane.createBox(badge, text), "mark");
    Styles.clickable(box, point.caption(), () -> goToEvent.accept(point.index()), style);
    box.setUserData(point);
    return box;
  }

  /** Adds the blamed source line below a box's caption. */
  private void addBlamedLine(HBox box, Blame line, int boxesInRow) {
    List<String> rows = new ArrayList<>(sourceRows(line));
    if (!tagFitsBesideLocation(line, boxesInRow)) {
      rows.add(0, "");
    }
    List<Label> labels = rows.stream().map(row -> Styles.wrappingLabel(row, "source")).toList();
    BoxPane.textPane(box).getChildren().addAll(labels);
    Label tag = Styles.label(line.tag(), "tag");
    tag.setMinWidth(Region.USE_PREF_SIZE);
    labels.getFirst().setGraphic(tag);
    Styles.setStyleClass(box, "long", rows.size() > 1);
  }

  /** Code shouldn't wrap, so it needs as much width as a caption that is several times as long. */
  private int equivalentChars(Blame line) {
    List<String> rows = sourceRows(line);
    int tagLength = line.tag().length();
    int widestRow = Math.max(tagLength + rows.getFirst().length(), rows.getLast().length());
    return Math.min(MAX_EQUIVALENT_CHARS, CAPTION_ROWS * widestRow);
  }

  private static boolean tagFitsBesideLocation(Blame line, int boxesInRow) {
    return widthFor(line.tag().length() + longestWordLength(line.location()))
        <= MIN_ROW_WIDTH_EM - MIN_BOX_WIDTH_EM * (boxesInRow - 1);
  }

  /** The width in em of a box in which the file name stays whole. */
  private static int locationWidth(Blame line, int boxesInRow) {
    int nameChars = longestWordLength(line.location());
    int tagChars = line.tag().length();
    return widthFor(
        tagFitsBesideLocation(line, boxesInRow)
            ? tagChars + nameChars
            : Math.max(tagChars, nameChars));
  }

  private List<String> sourceRows(Blame line) {
    String code = sourceDetail == SourceDetail.LOCATION_AND_CODE ? line.text() : "";
    String singleRow = (line.location() + "  " + code).strip();
    if (singleRow.length() <= MAX_SOURCE_ROW_CHARS || code.isEmpty()) {
      return List.of(singleRow);
    }
    // Long code takes room from the captions, so show it only if it is proved to be the cause.
    return line.isCause() ? List.of(line.location(), code) : List.of(line.location());
  }

  private static int longestWordLength(String text) {
    return Stream.of(text.split(" ")).mapToInt(String::length).max().orElse(0);
  }

  /** The width in em of a box in which a caption reads well, and no word breaks. */
  private static int captionWidth(String caption, int boxesInRow) {
    // From 12 to 17 em, growing with the text, but at most 54 em for the whole row.
    int forText = Math.min(12 + Math.min(caption.length(), 60) / 12, 54 / boxesInRow);
    return Math.max(forText, widthFor(longestWordLength(Styles.withNonBreakingSpaces(caption))));
  }

  private static int widthFor(int chars) {
    return (int) Math.ceil(EMPTY_BOX_WIDTH_EM + CHAR_WIDTH_EM * chars);
  }
}
