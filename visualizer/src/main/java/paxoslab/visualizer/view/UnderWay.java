package paxoslab.visualizer.view;

import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.branch.InFlight;
import paxoslab.visualizer.branch.Moment;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;

/** Below a run by hand, the messages that wait: a click asks about one of them. */
final class UnderWay extends HBox {
  /** More have no room beside each other. */
  private static final int MOST = 5;

  private final Branches branches;

  UnderWay(Branches branches) {
    this.branches = branches;
    getStyleClass().add("under-way");
  }

  void show(Timeline run, Moment moment, @Nullable InFlight asked) {
    List<InFlight> waiting = moment.waiting();
    int first = asked == null ? 0 : Math.max(0, waiting.indexOf(asked) + 1 - MOST);
    getChildren().setAll(Styles.label(waiting.isEmpty() ? "Nothing is under way" : "Under way"));
    for (InFlight one : waiting.subList(first, Math.min(waiting.size(), first + MOST))) {
      getChildren().add(card(one, run, one.equals(asked)));
    }
    if (waiting.size() > MOST) {
      getChildren().add(Styles.label((waiting.size() - MOST) + " more (Tab)", "second"));
    }
    if (moment.all() != null) {
      boolean some = waiting.stream().anyMatch(one -> one.due() > 0);
      String text = some ? "Deliver all on time" : "Deliver all";
      Button all = HandTools.button(text, "Enter", branches::deliverAll);
      getChildren().addAll(Styles.space(), all);
    }
  }

  private Node card(InFlight message, Timeline run, boolean asked) {
    Arrow arrow = run.arrows().leaving(run.indexOf(message.message())).findFirst().orElseThrow();
    String name = Wording.label(arrow, run).replaceFirst("^chosen ", "decision ").split(",")[0];
    String way = run.laneName(message.from()) + " → " + run.laneName(message.to());
    String late = message.due() > 0 ? "late" : "";
    HBox below = new HBox(Styles.label(way, "way"), Styles.label(late, "late"));
    Runnable ask = () -> branches.asking.about(message);
    Node card =
        Styles.clickable(new VBox(Styles.label(name), below), message.text(), ask, "message");
    Styles.toggle(card, "asked", asked);
    return card;
  }
}
