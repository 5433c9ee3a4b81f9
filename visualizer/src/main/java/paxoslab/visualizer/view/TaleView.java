package paxoslab.visualizer.view;

import java.util.List;
import java.util.function.Predicate;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import paxoslab.visualizer.branch.Tale;
import paxoslab.visualizer.playback.ProofPoint;

/** Beside the picture of one of two runs: how it goes, and how it ends. */
final class TaleView extends VBox {
  private final Label hint;

  /** Where only one run has room, it names the key that shows its own; a click does so, too. */
  TaleView(String key, Runnable show) {
    hint = Styles.text("Show this run (" + key + ")", "hint");
    setOnMouseClicked(e -> show.run());
  }

  /** The height of its words, if it has so much width. */
  double needs(double width) {
    return computePrefHeight(width);
  }

  void tell(Tale tale) {
    getStyleClass().setAll("tale", "above", tale.broken() ? "wrong" : "kept");
    Label given = Styles.text(tale.given(), "second");
    Styles.shown(given, !tale.given().isEmpty());
    getChildren().setAll(Styles.text(tale.title(), "heading"));
    // A step that says how the run ends stands out, and that isn't said twice.
    String end = tale.verdict();
    // A broken rule's verdict tells its last step, if that is all of its proof, or has the same
    // subject.
    int last = tale.wrong().stream().reduce(-1, Math::max);
    boolean alone = tale.wrong().size() == 1 && tale.steps().size() <= 2;
    String who = end.split(" ")[0] + " ";
    Predicate<ProofPoint> breaks =
        step -> step.index() == last && (alone || step.words().startsWith(who));
    Predicate<ProofPoint> ends = tale.broken() ? breaks : step -> step.words().contains(end);
    boolean told = !end.isEmpty();
    if (told && tale.steps().stream().skip(Math.max(0, tale.shared())).noneMatch(ends)) {
      Label verdict = Styles.text(end, "verdict");
      Icon sign = tale.broken() ? Icon.WRONG : Icon.RIGHT;
      verdict.setGraphic(end.equals(Tale.HIDDEN) ? null : sign.node());
      getChildren().add(verdict);
    }
    int shared = Math.max(0, tale.shared());
    if (shared > 0) {
      HBox line = Styles.step("", "Same as above");
      line.getChildren().remove(0);
      for (ProofPoint step : tale.steps().subList(0, shared)) {
        Node disc = Styles.disc("" + step.number());
        Styles.toggle(disc, "proves", tale.wrong().contains(step.index()));
        line.getChildren().add(step.number() - 1, disc);
      }
      getChildren().add(line);
    }
    for (ProofPoint step : tale.steps().subList(shared, tale.steps().size())) {
      boolean outcome = told && ends.test(step);
      String words = outcome && tale.broken() ? end : step.words();
      HBox line = Styles.step(tale.signs().getOrDefault(step.index(), ""), words);
      Styles.toggle(line, "proves", tale.wrong().contains(step.index()));
      Styles.toggle(line, "outcome", outcome);
      getChildren().add(line);
    }
    getChildren().addAll(given, hint);
  }

  /**
   * Says whose picture stands beside it.
   *
   * @param alone true if only one of the two runs has room
   * @param drawn true if its own run is drawn
   * @param repeats true if both runs prove a mistake: the proof that is drawn is enough
   */
  void stand(boolean alone, boolean drawn, boolean repeats) {
    Styles.shown(hint, !drawn);
    for (Node step : lookupAll(".step")) {
      Styles.shown(step, drawn || !repeats || step.getStyleClass().contains("outcome"));
    }
    setPrefHeight(alone ? USE_COMPUTED_SIZE : 0);
    getStyleClass().removeAll("drawn", "aside");
    getStyleClass().addAll(alone ? List.of(drawn ? "drawn" : "aside") : List.of());
  }
}
