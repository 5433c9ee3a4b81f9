package paxoslab.visualizer.view.whatif;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.view.run.BoxPane;
import paxoslab.visualizer.view.run.OpenRun;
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
    WhatIfController controller,
    Map<Branch, Map<WhatIfChange, WhatIfOutcome>> triedOutcomes) {
  /** Shows the run that a what-if choice leads to, or the one before that choice. */
  void show(Branch branch, WhatIfChange change, boolean withoutChoice) {
    CompareView view = controller.view;
    Branch parent = branch.parent().orElseThrow();
    Map<WhatIfChange, WhatIfOutcome> outcomesByFate =
        triedOutcomes.computeIfAbsent(parent, _ -> new HashMap<>());
    var code = controller.window.recorded().quotableSources();
    WhatIfOutcome outcome = WhatIfOutcome.of(branch, view.baseline().timeline(), code);
    if (!withoutChoice) {
      outcomesByFate.put(change, outcome);
    }
    List<Node> boxes = new ArrayList<>();
    for (WhatIfChange fate : parent.message(change).fates()) {
      boolean isOriginalFate = fate.isUnchanged();
      Runnable action = () -> controller.replaceLastChoice(fate);
      boolean isDrawn = false;
      if (isOriginalFate) {
        action = () -> prompt.showBaseline(true);
        isDrawn = withoutChoice;
      } else if (fate.kind() == change.kind()) {
        action = () -> prompt.showBaseline(false);
        isDrawn = !withoutChoice;
      }
      HBox box = prompt.fateBox(parent, fate, action);
      WhatIfOutcome fateOutcome = isOriginalFate ? outcome : outcomesByFate.get(fate);
      if (fateOutcome != null) {
        BoxPane.addVerdict(
            box, fateOutcome.summary(isOriginalFate), fateOutcome.shortVerdict(isOriginalFate));
        Styles.setStyleClass(box, "shown", isDrawn);
      }
      boxes.add(box);
    }
    Texts texts;
    OpenRun run;
    if (withoutChoice) {
      texts = new Texts(outcome.parentHeading(), "The other choices show what else can happen.");
      run = view.baseline();
    } else {
      texts = new Texts(outcome.heading(), outcome.detail());
      run = controller.window.run();
    }
    view.showTexts(texts, run.timeline().trace().failure().orElse(null), boxes);
    boolean endsWell = outcome.summary(withoutChoice).outcomeIndex() >= 0;
    view.headline.emphasizeAfter(withoutChoice ? "" : change.condition(), endsWell);
    Styles.setStyleClass(view.headline, "hides", outcome.summary(withoutChoice).hasHiddenBug());
    view.drawOutcome(change, outcome, withoutChoice);
  }
}
