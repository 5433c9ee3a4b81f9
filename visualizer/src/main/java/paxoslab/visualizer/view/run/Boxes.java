package paxoslab.visualizer.view.run;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import paxoslab.trace.Finding;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/** A row of boxes: the steps of a proof or an outcome, or the options to choose from. */
public final class Boxes extends VBox {
  /** Maximum number of boxes in a row; more would be too narrow for their text. */
  private static final int MAX_BOXES_PER_ROW = 5;

  private static final int LONG = 50;

  // Widths in em: of a card without its text, of a letter, and of a row on a slide.
  private static final double FRAME = 6.5;
  private static final double LETTER = 0.75;
  private static final int NARROWEST_ROW = 60;

  public Boxes() {
    getStyleClass().add("boxes");
    setAlignment(Pos.BOTTOM_LEFT);
    setMinHeight(USE_PREF_SIZE);
    Styles.shown(this, false);
  }

  public void show(List<Node> boxes) {
    int rows = Math.max(1, (boxes.size() + MAX_BOXES_PER_ROW - 1) / MAX_BOXES_PER_ROW);
    show(boxes, (boxes.size() + rows - 1) / rows);
  }

  /** Shows the boxes as the lines of a list. */
  public void list(List<Node> boxes) {
    show(boxes, 1);
    getStyleClass().add("lines");
    // The verdict adds the source line, which must not push later evidence down.
    boxes.forEach(
        box ->
            getChildren()
                .addAll(
                    List.copyOf(
                        textPane((HBox) box)
                            .getChildren()
                            .filtered(row -> row.getStyleClass().contains("source")))));
  }

  private void show(List<Node> boxes, int wide) {
    getStyleClass().remove("lines");
    getChildren().clear();
    for (int from = 0; from < boxes.size(); from += wide) {
      HBox row = Styles.styled(new HBox(), "choices", "of-" + wide);
      row.getChildren().addAll(boxes.subList(from, Math.min(boxes.size(), from + wide)));
      getChildren().add(row);
    }
    Styles.shown(this, !boxes.isEmpty());
  }

  private static HBox box(Region sign, VBox words) {
    sign.setMinWidth(Region.USE_PREF_SIZE);
    words.setAlignment(Pos.CENTER_LEFT);
    HBox box = Styles.styled(new HBox(sign, Styles.growing(words)), "choice");
    box.setMinWidth(0);
    return Styles.growing(box);
  }

  /** A clickable box that shows its shortcut key. */
  public static HBox choice(String key, String text, Runnable action, String... state) {
    HBox box = box(Styles.label(key, "digit"), new VBox(Styles.text(text)));
    return Styles.clickable(box, text, action, state);
  }

  /** Adds to a choice why it is wrong, unless that is empty. */
  private static HBox explained(HBox choice, String why) {
    if (!why.isEmpty()) {
      textPane(choice).getChildren().add(Styles.text(why, "why"));
      choice.getStyleClass().add("explained");
      choice.setAccessibleText(choice.getAccessibleText() + ". Wrong: " + why);
    }
    return choice;
  }

  private static VBox textPane(HBox box) {
    return (VBox) box.getChildren().filtered(VBox.class::isInstance).get(0);
  }

  public static HBox withIcon(HBox box, Icon sign) {
    ((Label) textPane(box).getChildren().get(0)).setGraphic(sign.node());
    return box;
  }

  /** A run's verdict with an icon. A hidden bug gets no tick, which would suggest correct code. */
  public static Label verdict(RunSummary summary, String words) {
    Label verdict = Styles.text(Styles.unbroken(words), "verdict");
    verdict.setGraphic(
        (summary.hasViolation() || summary.isHidden() ? Icon.WRONG : Icon.RIGHT).node());
    return verdict;
  }

  /** Adds to an option's box how the run ends with the what-if choice, or without it. */
  public static Node tried(HBox answer, WhatIfOutcome outcome, boolean without, boolean shown) {
    RunSummary summary = outcome.summary(without);
    Label verdict = verdict(summary, outcome.shortVerdict(without));
    textPane(answer).getChildren().add(verdict);
    answer.setAccessibleText(answer.getAccessibleText() + ": " + verdict.getText());
    String withoutViolation = summary.isHidden() ? "hides" : "holds";
    answer.getStyleClass().add(summary.hasViolation() ? "fails" : withoutViolation);
    Styles.toggle(answer, "shown", shown);
    return answer;
  }

  /** The boxes for the steps of a what-if's run. */
  public static List<Node> of(RunSummary summary) {
    List<Node> boxes = new ArrayList<>();
    for (ProofPoint step : summary.steps()) {
      VBox words = new VBox(Styles.text(Styles.unbroken(step.caption())));
      HBox box = box(Styles.disc("" + step.number()), words);
      box.setStyle("-fx-pref-width: " + (4 + 0.25 * step.caption().length()) + "em;");
      Styles.toggle(box, "few", summary.steps().size() <= 3);
      String right = step.index() >= 0 && step.index() == summary.outcome() ? "good" : "kept";
      boxes.add(
          Styles.styled(box, "mark", summary.wrong().contains(step.index()) ? "wrong" : right));
    }
    return boxes;
  }

  /**
   * The boxes of a slide. Clicking an answer selects it, and clicking a step goes to its event.
   *
   * @param withLine true to show the text of the student's blamed line, false for only its number
   * @param goTo receives the index of a step's event
   * @param choose receives the number of an answer
   */
  public static List<Node> of(
      Slide slide, RunScreen run, boolean withLine, IntConsumer goTo, IntConsumer choose) {
    Finding violation = slide.violation();
    Predicate<Integer> red =
        violation == null ? i -> false : ProofPoint.wrong(violation, run.timeline());

    ProofPoint cause =
        violation == null ? null : ProofPoint.cause(slide.boxes(), violation, run.timeline());
    List<Node> boxes = new ArrayList<>();
    for (ProofPoint point : slide.boxes()) {
      int number = point.number();
      if (slide.kind() != Slide.Kind.STATEMENT) {
        String revealed = slide.right() == number ? "right" : "other";
        String state = slide.kind() == Slide.Kind.QUESTION ? "open" : revealed;
        String key = state.equals("right") ? "✓" : String.valueOf(number);
        HBox choice = choice(key, point.caption(), () -> choose.accept(number), state);
        boxes.add(explained(choice, slide.why(point)));
        continue;
      }
      Region sign = number > 0 ? Styles.disc("" + number) : new Region();
      HBox box =
          Styles.styled(box(sign, new VBox(Styles.text(Styles.unbroken(point.caption())))), "mark");
      Runnable goThere = () -> goTo.accept(point.index());
      Styles.clickable(box, point.caption(), goThere, red.test(point.index()) ? "wrong" : "kept");
      box.setUserData(point);
      widen(box, point, 0, 0, slide);
      if (point == cause && violation != null && run.namesLine()) {
        box.getStyleClass().add("cause");
        Blame.of(violation, run.timeline(), run.code())
            .ifPresent(
                line ->
                    widen(
                        box,
                        point,
                        source(box, line, withLine),
                        line.tag().length() + longestWord(line.place()),
                        slide));
      }
      boxes.add(box);
    }
    return boxes;
  }

  /**
   * Adds the blamed line, and returns the length of a caption that would need an equally wide box.
   */
  private static int source(HBox box, Blame line, boolean withText) {
    String text = withText ? line.text() : "";
    String code = (line.place() + "  " + text).strip();
    List<String> rows = List.of(code);
    if (code.length() > LONG && !text.isEmpty()) {
      // A long line that isn't the cause would take the room of the captions.
      rows = line.isCause() ? List.of(line.place(), text) : List.of(line.place());
    }
    rows.forEach(row -> textPane(box).getChildren().add(Styles.text(row, "source")));
    Label tag = Styles.label(line.tag(), "tag");
    tag.setMinWidth(USE_PREF_SIZE);
    ((Label) textPane(box).getChildren().get(1)).setGraphic(tag);
    Styles.toggle(box, "long", rows.size() > 1);
    // Captions wrap to two or three rows, but code should stay on one.
    int widest =
        Math.max(rows.get(0).length() + tag.getText().length(), rows.get(rows.size() - 1).length());
    return Math.min(200, 3 * widest);
  }

  private static int longestWord(String text) {
    return Stream.of(text.split(" ")).mapToInt(String::length).max().orElse(0);
  }

  /** Sizes a box by its text length, but never so narrow that it breaks a word. */
  private static void widen(HBox box, ProofPoint point, int source, int place, Slide slide) {
    int letters = Math.max(point.caption().length(), source);
    int cards = Math.min(MAX_BOXES_PER_ROW, slide.boxes().size());
    int longest = Math.max(place, longestWord(Styles.unbroken(point.caption())));
    int forWord = Math.min((int) Math.ceil(FRAME + LETTER * longest), NARROWEST_ROW / cards);
    int least = Math.max(forWord, Math.min(12 + Math.min(letters, 60) / 12, 54 / cards));
    box.setStyle("-fx-min-width: " + least + "em; -fx-pref-width: " + (6 + letters / 4) + "em;");
  }
}
