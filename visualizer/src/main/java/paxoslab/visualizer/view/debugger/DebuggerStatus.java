package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.DebugNotice;
import paxoslab.debug.NodeStep;
import paxoslab.debug.Position;
import paxoslab.visualizer.playback.Timeline;

/**
 * The debugger's status line, which reports progress, errors and the limits of a recording. Its
 * text is empty if there is nothing to report.
 *
 * @param routine true if nothing is wrong, so that one line is enough for the text
 */
record DebuggerStatus(String text, boolean routine) {

  /**
   * Computes the status at a position. {@code node} is null while a recording that the pane needs
   * is missing.
   */
  static DebuggerStatus of(
      DebugSession session,
      Timeline run,
      Position position,
      @Nullable NodeRecording node,
      @Nullable NodeStep step) {
    List<DebugNotice> notices = new ArrayList<>();
    session.debugger().ifPresent(debugger -> notices.addAll(debugger.notices()));
    String state = "Replaying the run to record its variables …";
    if (node != null) {
      notices.addAll(node.recording().notices());
      boolean idle = step == null && node.recording().covers(position.event());
      state = idle ? "None of your code has run at " + run.laneName(position.node()) + " yet." : "";
    }
    if (step != null) {
      notices.addAll(step.notices());
    }

    String text =
        Stream.concat(
                Stream.of(session.problem().orElse(state)), notices.stream().map(DebugNotice::text))
            .collect(Collectors.joining(" "));
    return new DebuggerStatus(
        text.strip(),
        session.problem().isEmpty()
            && notices.stream().allMatch(notice -> notice.kind() == DebugNotice.Kind.REFERENCE));
  }
}
