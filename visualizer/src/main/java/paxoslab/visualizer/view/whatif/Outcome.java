package paxoslab.visualizer.view.whatif;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.Consequence;
import paxoslab.visualizer.view.run.Boxes;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.whatif.CompareView.Words;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The screen after a what-if's choice. It shows one run at a time, at lecture size. The options
 * stay above it, and each one that was tried shows its outcome and leads there.
 *
 * @param tried by parent run, the consequence of each option tried
 */
record Outcome(
    MessageFatePrompt asking, Branches branches, Map<Branch, Map<Change, Consequence>> tried) {
  /** Shows the run that a choice leads to, or the one before that choice. */
  void show(Branch shown, Change change, boolean before) {
    CompareView view = branches.view;
    Branch asked = shown.parent().orElseThrow();
    Map<Change, Consequence> known = tried.computeIfAbsent(asked, any -> new HashMap<>());
    var code = branches.window.recorded().quotable();
    Consequence came = Consequence.of(shown, view.compared().timeline(), code);
    if (!before) {
      known.put(change, came);
    }
    List<Node> boxes = new ArrayList<>();
    for (Change end : asked.message(change).ends()) {
      boolean old = end.asItRan();
      boolean here = old || end.kind() == change.kind();
      Runnable leads = here ? () -> asking.compare(old) : () -> branches.instead(end);
      HBox box = asking.answer(asked, end, leads);
      Consequence its = old ? came : known.get(end);
      boxes.add(its == null ? box : Boxes.tried(box, its, old, here && old == before));
    }
    String heading = before ? came.without() : came.heading();
    String detail = before ? "The other choices show what else can happen." : came.detail();
    RunScreen run = before ? view.compared() : branches.window.run();
    view.tell(new Words(heading, detail), run.timeline().trace().failure().orElse(null), boxes);
    view.headline.stress(before ? "" : change.condition(), came.tale(before).outcome() >= 0);
    Styles.toggle(view.headline, "hides", came.tale(before).isHidden());
    view.drawOutcome(shown.timeline().indexOf(change.message()), change.kind(), came, before);
  }
}
