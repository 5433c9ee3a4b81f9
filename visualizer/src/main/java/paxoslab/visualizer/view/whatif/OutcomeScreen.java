package paxoslab.visualizer.view.whatif;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.view.run.Boxes;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.whatif.CompareView.Texts;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Fills the what-if screen after the user has chosen a message's fate, such as being lost. It draws
 * either the resulting run or the run without that choice. All fates remain above the diagram as
 * options. Those already tried say how their run ended, and a click on one shows its run.
 *
 * @param triedOutcomes by parent run, the outcome of each option tried
 */
record OutcomeScreen(
    MessageFatePrompt prompt,
    Branches controller,
    Map<Branch, Map<Change, WhatIfOutcome>> triedOutcomes) {
  /** Shows the run that a what-if choice leads to, or the one before that choice. */
  void show(Branch branch, Change change, boolean withoutChoice) {
    CompareView view = controller.view;
    Branch parent = branch.parent().orElseThrow();
    Map<Change, WhatIfOutcome> outcomesByFate =
        triedOutcomes.computeIfAbsent(parent, any -> new HashMap<>());
    var code = controller.window.recorded().quotable();
    WhatIfOutcome outcome = WhatIfOutcome.of(branch, view.compared().timeline(), code);
    if (!withoutChoice) {
      outcomesByFate.put(change, outcome);
    }
    List<Node> boxes = new ArrayList<>();
    for (Change fate : parent.message(change).fates()) {
      boolean isOriginalFate = fate.isUnchanged();
      Runnable action = () -> controller.instead(fate);
      boolean isDrawn = false;
      if (isOriginalFate) {
        action = prompt::showBaseline;
        isDrawn = withoutChoice;
      } else if (fate.kind() == change.kind()) {
        action = prompt::hideBaseline;
        isDrawn = !withoutChoice;
      }
      HBox box = prompt.answer(parent, fate, action);
      WhatIfOutcome fateOutcome = isOriginalFate ? outcome : outcomesByFate.get(fate);
      if (fateOutcome != null) {
        Boxes.addVerdict(
            box, fateOutcome.summary(isOriginalFate), fateOutcome.shortVerdict(isOriginalFate));
        Styles.toggle(box, "shown", isDrawn);
      }
      boxes.add(box);
    }
    Texts texts;
    RunScreen run;
    if (withoutChoice) {
      texts = new Texts(outcome.without(), "The other choices show what else can happen.");
      run = view.compared();
    } else {
      texts = new Texts(outcome.heading(), outcome.detail());
      run = controller.window.run();
    }
    view.showTexts(texts, run.timeline().trace().failure().orElse(null), boxes);
    boolean endsWell = outcome.summary(withoutChoice).outcome() >= 0;
    view.headline.stress(withoutChoice ? "" : change.condition(), endsWell);
    Styles.toggle(view.headline, "hides", outcome.summary(withoutChoice).isHidden());
    view.drawOutcome(change, outcome, withoutChoice);
  }
}
