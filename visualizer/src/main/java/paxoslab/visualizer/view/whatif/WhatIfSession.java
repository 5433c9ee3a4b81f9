package paxoslab.visualizer.view.whatif;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Change;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.TwoClusters;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.run.RunScreen;

/**
 * The immutable state of a what-if or a manual run: the tree of runs that the user's choices have
 * produced, and the branch that is on screen.
 *
 * @param two the two clusters being compared, one of which ignores a rule of Paxos; null in other
 *     modes
 * @param shown the branch on screen
 * @param named the messages that the lecturer's notes suggest for a what-if
 */
record WhatIfSession(
    WhatIf tree, @Nullable TwoClusters two, Branch shown, List<NamedMessage> named) {
  WhatIfSession showing(Branch run) {
    return new WhatIfSession(tree, two, run, named);
  }

  boolean isManual() {
    return shown.isManual();
  }

  /** True if the shown branch was simulated for the user's choice, rather than read from a file. */
  boolean showsSimulatedBranch() {
    return shown.number() > 0 && !shown.isPrerecorded();
  }

  /**
   * Returns the run to compare the shown branch with: the correct one of two clusters, or the run
   * without the last choice. An ordinary manual run has none, and returns null.
   *
   * @param recorded the run that was opened, which may have notes
   */
  @Nullable RunScreen above(Timeline recorded) {
    if (two != null) {
      return RunScreen.of(two.right(shown));
    } else if (isManual()) {
      return null;
    }
    Branch parent = shown.parent().orElse(shown);
    boolean isWholeRecording = parent.number() == 0 && parent.timeline().size() == recorded.size();
    return RunScreen.of(isWholeRecording ? recorded : parent.timeline());
  }

  /** Describes the next step of the two clusters' prepared schedule, if there is one. */
  Optional<String> upcoming() {
    return two == null ? Optional.empty() : two.upcoming(shown);
  }

  /** The event index at which the last choice was made. */
  int back() {
    Change change = shown.change();
    Branch parent = shown.parent().orElseThrow();
    return change == null || isManual() ? parent.lastStep() : change.after();
  }
}
