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
 * The screen after a what-if's choice. It shows one run at a time, at lecture size. The options
 * stay above it. Each one that was tried shows its outcome, and a click opens its run.
 *
 * @param tried by parent run, the outcome of each option tried
 */
record OutcomeScreen(
    MessageFatePrompt prompt, Branches branches, Map<Branch, Map<Change, WhatIfOutcome>> tried) {
  /** Shows the run that a what-if choice leads to, or the one before that choice. */
  void show(Branch shown, Change change, boolean before) {
    CompareView view = branches.view;
    Branch asked = shown.parent().orElseThrow();
    Map<Change, WhatIfOutcome> known = tried.computeIfAbsent(asked, any -> new HashMap<>());
    var code = branches.window.recorded().quotable();
    WhatIfOutcome outcome = WhatIfOutcome.of(shown, view.compared().timeline(), code);
    if (!before) {
      known.put(change, outcome);
    }
    List<Node> boxes = new ArrayList<>();
    for (Change end : asked.message(change).fates()) {
      boolean old = end.isUnchanged();
      boolean here = old || end.kind() == change.kind();
      Runnable leads = here ? () -> prompt.compare(old) : () -> branches.instead(end);
      HBox box = prompt.answer(asked, end, leads);
      WhatIfOutcome its = old ? outcome : known.get(end);
      boxes.add(its == null ? box : Boxes.tried(box, its, old, here && old == before));
    }
    Texts texts;
    RunScreen run;
    if (before) {
      texts = new Texts(outcome.without(), "The other choices show what else can happen.");
      run = view.compared();
    } else {
      texts = new Texts(outcome.heading(), outcome.detail());
      run = branches.window.run();
    }
    view.showTexts(texts, run.timeline().trace().failure().orElse(null), boxes);
    view.headline.stress(before ? "" : change.condition(), outcome.summary(before).outcome() >= 0);
    Styles.toggle(view.headline, "hides", outcome.summary(before).isHidden());
    view.drawOutcome(change, outcome, before);
  }
}
