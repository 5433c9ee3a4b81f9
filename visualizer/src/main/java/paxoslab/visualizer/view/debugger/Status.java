package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.Notice;
import paxoslab.debug.Position;
import paxoslab.debug.Step;
import paxoslab.visualizer.playback.Timeline;

/**
 * Explains what the debugger can't show at a position, and why.
 *
 * @param routine true if nothing is wrong, so that one line is enough for the text
 */
record Status(String text, boolean routine) {
  private static final Set<Notice.Kind> ROUTINE =
      Set.of(Notice.Kind.SANDBOX, Notice.Kind.REFERENCE);

  /** The node is null while a recording that the pane needs is missing. */
  static Status of(
      DebugSession session,
      Timeline run,
      Position at,
      @Nullable NodeRecording node,
      @Nullable Step step) {
    List<Notice> notices = new ArrayList<>();
    session.debugger().ifPresent(debugger -> notices.addAll(debugger.notices()));
    String state = "Replaying the run to record its variables …";
    if (node != null) {
      notices.addAll(node.recording().notices());
      boolean idle = step == null && node.recording().covers(at.event());
      state = idle ? "None of your code has run at " + run.laneName(at.node()) + " yet." : "";
    }
    if (step != null) {
      notices.addAll(step.notices());
    }
    String text =
        Stream.concat(
                Stream.of(session.problem().orElse(state)), notices.stream().map(Notice::text))
            .collect(Collectors.joining(" "));
    return new Status(
        text.strip(),
        session.problem().isEmpty()
            && notices.stream().map(Notice::kind).allMatch(ROUTINE::contains));
  }
}
