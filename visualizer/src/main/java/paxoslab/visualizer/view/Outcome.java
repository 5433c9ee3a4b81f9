package paxoslab.visualizer.view;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
record Outcome(Branches branches, Branch shown, Change change, boolean before) {
  /** Returns the actions of the answers, by their keys. */
  Map<String, Runnable> show() {
    CompareView view = branches.view;
    Consequence came =
        Consequence.of(shown, view.compared().timeline(), branches.window.recorded.code());
    Map<String, Runnable> actions = new LinkedHashMap<>();
    List<Node> boxes = new ArrayList<>();
    List<Change> ends = shown.alternatives();
    if (ends.stream().noneMatch(Change::asItRan)) {
      boxes.add(tried("R", came.before().title(), came, true, actions));
    }
    for (Change end : ends) {
      if (end.asItRan() || end.kind() == change.kind()) {
        boxes.add(tried(end.key(), end.answer(), came, end.asItRan(), actions));
      } else {
        Runnable plays = () -> branches.instead(end);
        actions.put(end.key(), plays);
        boxes.add(Boxes.choice(end.key(), end.answer(), plays, "open"));
      }
    }
    String usual =
        came.fate().isEmpty() ? "the run goes on by itself" : change.words() + " " + came.fate();
    Tale tale = before ? came.before() : came.after();
    String heading = before ? came.without() : came.heading();
    String detail = before ? "Without your choice, " + usual + "." : came.detail();
    RunScreen run = before ? view.compared() : branches.window.run();
    view.tell(new Words(heading, detail), run.timeline().trace().failure().orElse(null), boxes);
    view.headline.stress(before ? "" : change.condition(), tale.outcome() >= 0);
    view.drawOutcome(shown.timeline().indexOf(change.message()), came, before);
    return actions;
  }

  /** The answer that leads to one of the two runs, with how that ends. */
  private Node tried(
      String key, String words, Consequence came, boolean old, Map<String, Runnable> actions) {
    Runnable shows = () -> branches.asking.compare(old);
    actions.put(key, shows);
    Node box =
        Boxes.tried(key, words, old ? came.before() : came.after(), came.inShort(old), shows);
    Styles.toggle(box, "shown", old == before);
    return box;
  }
}
