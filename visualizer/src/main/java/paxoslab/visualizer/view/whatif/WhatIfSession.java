package paxoslab.visualizer.view.whatif;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.TwoClusters;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.run.OpenRun;

/**
 * The immutable state of a what-if or a manual run: the tree of runs that the user's choices have
 * produced, and the branch that is on screen.
 *
 * @param twoClusters the two clusters being compared, one of which ignores a rule of Paxos; null in
 *     other modes
 * @param shownBranch the branch on screen
 * @param suggestedMessages the messages that the lecturer's notes suggest for a what-if
 */
record WhatIfSession(
    WhatIf tree,
    @Nullable TwoClusters twoClusters,
    Branch shownBranch,
    List<NamedMessage> suggestedMessages) {
  WhatIfSession withBranch(Branch run) {
    return new WhatIfSession(tree, twoClusters, run, suggestedMessages);
  }

  WhatIfSession withOriginal() {
    return withBranch(tree.original());
  }

  boolean isManual() {
    return shownBranch.isManual();
  }

  /** True if the shown branch was simulated for the user's choice, rather than read from a file. */
  boolean showsSimulatedBranch() {
    return shownBranch.number() > 0 && !shownBranch.isPrerecorded();
  }

  /**
   * Returns the run to compare the shown branch with: the correct one of two clusters, or the run
   * without the last choice. An ordinary manual run has none, and returns null.
   *
   * @param recorded the run that was opened, which may have notes
   */
  @Nullable OpenRun baseline(Timeline recorded) {
    if (twoClusters != null) {
      return OpenRun.of(twoClusters.referenceRun(shownBranch));
    } else if (isManual()) {
      return null;
    }
    Branch parent = shownBranch.parent().orElse(shownBranch);
    boolean isWholeRecording = parent.number() == 0 && parent.timeline().size() == recorded.size();
    return OpenRun.of(isWholeRecording ? recorded : parent.timeline());
  }

  /** Describes the next step of the two clusters' prepared schedule, if there is one. */
  Optional<String> nextPreparedStep() {
    return twoClusters == null ? Optional.empty() : twoClusters.describeNextStep(shownBranch);
  }

  /** The event index at which the last choice was made. */
  int lastChoiceIndex() {
    WhatIfChange change = shownBranch.change();
    Branch parent = shownBranch.parent().orElseThrow();
    return change == null || isManual() ? parent.lastStep() : change.lastSharedEvent();
  }
}
