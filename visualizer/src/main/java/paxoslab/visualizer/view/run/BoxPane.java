package paxoslab.visualizer.view.run;

import java.util.ArrayList;
import java.util.List;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.view.widgets.GrowingRow;
import paxoslab.visualizer.view.widgets.Icon;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * A pane that arranges small text boxes in rows, above or below a diagram, together with factories
 * for such boxes.
 *
 * <p>A box is either an option that the user can choose, or a numbered caption of an event in the
 * diagram. Each is an {@code HBox} with a badge (a key or a number) and a {@code VBox} of text.
 * {@link SlideBoxes} creates the boxes of a slide.
 */
public final class BoxPane extends VBox {
  /** Maximum number of boxes in a row; more would be too narrow for their text. */
  private static final int MAX_BOXES_PER_ROW = 5;

  public BoxPane() {
    getStyleClass().add("boxes");
    setAlignment(Pos.BOTTOM_LEFT);
    setMinHeight(USE_PREF_SIZE);
    Styles.setShown(this, false);
  }

  /** Shows the boxes in as few rows as possible, distributed evenly. */
  public void show(List<Node> boxes) {
    show(boxes, boxesPerRow(boxes.size()));
  }

  static int boxesPerRow(int boxes) {
    int rows = Math.max(1, Math.ceilDiv(boxes, MAX_BOXES_PER_ROW));
    return Math.ceilDiv(boxes, rows);
  }

  /** Shows the boxes as the lines of a list. */
  public void showAsList(List<Node> boxes) {
    show(boxes, 1);
    getStyleClass().add("lines");
    // Move the blamed source line out of its box to the end of the list. It appears only with the
    // verdict, and would otherwise push the later boxes down.
    for (Node box : boxes) {
      List<Node> sourceRows =
          textPane((HBox) box)
              .getChildren()
              .filtered(row -> row.getStyleClass().contains("source"));
      getChildren().addAll(List.copyOf(sourceRows));
    }
  }

  private void show(List<Node> boxes, int boxesPerRow) {
    getStyleClass().remove("lines");
    getChildren().clear();
    for (int first = 0; first < boxes.size(); first += boxesPerRow) {
      HBox row = Styles.styled(new GrowingRow(), "choices", "of-" + boxesPerRow);
      row.getChildren().addAll(boxes.subList(first, Math.min(boxes.size(), first + boxesPerRow)));
      getChildren().add(row);
    }
    Styles.setShown(this, !boxes.isEmpty());
  }

  static HBox createBox(Region badge, String text) {
    badge.setMinWidth(Region.USE_PREF_SIZE);
    VBox textPane = new VBox(Styles.wrappingLabel(text));
    textPane.setAlignment(Pos.CENTER_LEFT);
    HBox box = Styles.styled(new HBox(badge, Styles.growing(textPane)), "choice");
    box.setMinWidth(0);
    return Styles.growing(box);
  }

  /** A clickable box that shows its shortcut key. */
  public static HBox choiceBox(String key, String text, Runnable action, String... styles) {
    return Styles.clickable(createBox(Styles.label(key, "digit"), text), text, action, styles);
  }

  static VBox textPane(HBox box) {
    return (VBox) box.getChildren().filtered(VBox.class::isInstance).getFirst();
  }

  public static HBox withIcon(HBox box, Icon icon) {
    ((Label) textPane(box).getChildren().getFirst()).setGraphic(icon.node());
    return box;
  }

  /**
   * Creates a label that says how a run ends. It has a warning sign if the code is buggy, even
   * without a violation, and otherwise a tick.
   */
  public static Label verdictLabel(RunSummary summary, String text) {
    Label verdict = Styles.wrappingLabel(Styles.withNonBreakingSpaces(text), "verdict");
    verdict.setGraphic(
        (summary.hasViolation() || summary.hasHiddenBug() ? Icon.WRONG : Icon.RIGHT).node());
    return verdict;
  }

  /**
   * Adds a verdict to the box of a what-if's option, which says how the run ends with that option.
   */
  public static void addVerdict(HBox option, RunSummary summary, String verdictText) {
    Label verdict = verdictLabel(summary, verdictText);
    textPane(option).getChildren().add(verdict);
    option.setAccessibleText(option.getAccessibleText() + ": " + verdict.getText());
    String styleWithoutViolation = summary.hasHiddenBug() ? "hides" : "holds";
    option.getStyleClass().add(summary.hasViolation() ? "fails" : styleWithoutViolation);
  }

  /** Creates a numbered box for each step in the summary of a what-if's run. */
  public static List<Node> forSummary(RunSummary summary) {
    List<Node> boxes = new ArrayList<>();
    for (ProofPoint.Numbered step : summary.steps()) {
      HBox box =
          createBox(Styles.disc("" + step.number()), Styles.withNonBreakingSpaces(step.caption()));
      box.setStyle("-fx-pref-width: " + (4 + 0.25 * step.caption().length()) + "em;");
      Styles.setStyleClass(box, "few", summary.steps().size() <= 3);
      boxes.add(Styles.styled(box, "mark", stepStyle(step, summary)));
    }
    return boxes;
  }

  private static String stepStyle(ProofPoint.Numbered step, RunSummary summary) {
    if (summary.buggyEvents().contains(step.index())) {
      return "wrong";
    }
    boolean statesCorrectOutcome = step.index() >= 0 && step.index() == summary.outcomeIndex();
    return statesCorrectOutcome ? "good" : "kept";
  }
}
