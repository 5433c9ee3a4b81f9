package paxoslab.visualizer.view;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.Consequence;
import paxoslab.visualizer.branch.Tale;
import paxoslab.visualizer.view.CompareView.Words;

/**
 * The screen after a what-if's choice. It shows one run at a time, as large as a lecture does; the
 * answers of the question stay above it, and lead to the other runs.
 *
 * @param shown the run that the choice leads to
 * @param before true while somebody looks at the run without the choice
 */
record Outcome(Asking asking, Branch shown, Change change, boolean before) {
  void show() {
    Branches branches = asking.branches;
    CompareView view = branches.view;
    Consequence came =
        Consequence.of(shown, view.compared().timeline(), branches.window.recorded.code());
    List<Node> boxes = new ArrayList<>();
    Branch asked = shown.parent().orElseThrow();
    List<Change> ends = asked.ends(change);
    if (ends.stream().noneMatch(Change::asItRan)) {
      boxes.add(tried("R", came.before().title(), came, true));
    }
    for (Change end : ends) {
      if (end.asItRan() || end.kind() == change.kind()) {
        boxes.add(tried(end.key(), asked.answer(end), came, end.asItRan()));
      } else {
        asking.offered.put(end.key(), () -> branches.instead(end));
        boxes.add(Boxes.choice("", asked.answer(end), () -> branches.instead(end), "open"));
      }
    }
    String usual = came.fate().isEmpty() ? "the run goes on" : change.words() + " " + came.fate();
    Tale tale = before ? came.before() : came.after();
    String heading = before ? came.without() : came.heading();
    String detail = before ? "Without your choice, " + usual + "." : came.detail();
    RunScreen run = before ? view.compared() : branches.window.run();
    view.tell(new Words(heading, detail), run.timeline().trace().failure().orElse(null), boxes);
    view.headline.stress(before ? "" : change.condition(), tale.outcome() >= 0);
    view.drawOutcome(shown.timeline().indexOf(change.message()), came, before);
  }

  /** The answer that leads to one of the two runs, with how that ends. */
  private Node tried(String key, String words, Consequence came, boolean old) {
    Runnable shows = () -> asking.compare(old);
    asking.offered.put(key, shows);
    Node box = Boxes.tried(words, old ? came.before() : came.after(), came.inShort(old), shows);
    Styles.toggle(box, "shown", old == before);
    return box;
  }
}
