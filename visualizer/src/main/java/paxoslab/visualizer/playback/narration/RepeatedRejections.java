package paxoslab.visualizer.playback.narration;

import java.util.List;
import java.util.Optional;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Describes the stall behind a rejection that an invariant reports in its place. The proof cites
 * only one rejection, which by itself would be harmless.
 */
record RepeatedRejections(Timeline run) {
  private static final int MIN_REJECTIONS = 3;

  /** Empty unless the violation is one of many rejections of an operation that never returns. */
  Optional<String> describe(Finding violation) {
    if (!violation.isDeclared() || violation.severity() != Severity.BOUND) {
      return Optional.empty();
    }
    return violation.evidence().stream()
        .filter(index -> run.has(index) && isRejection(index))
        .reduce((_, later) -> later)
        .flatMap(index -> Operations.of(run).at(index))
        .filter(TimelineOperation::isPending)
        .flatMap(this::describe);
  }

  private Optional<String> describe(TimelineOperation operation) {
    List<Integer> rejections =
        Operations.of(run).messages(operation).stream()
            .map(Arrow::start)
            .filter(this::isRejection)
            .distinct()
            .sorted()
            .toList();
    if (rejections.size() < MIN_REJECTIONS) {
      return Optional.empty();
    }
    return Optional.of(
        "%s's %s is rejected %d times in %s, and never returns"
            .formatted(
                run.laneName(operation.client()),
                operation.text(Wording.LABEL_VALUE),
                rejections.size(),
                VirtualTime.format(
                    run.time(rejections.getLast()) - run.time(rejections.getFirst()))));
  }

  private boolean isRejection(int index) {
    return run.event(index) instanceof TraceEvent.Reply reply
        && run.isClient(reply.to())
        && !Replies.isOk(reply.msg());
  }
}
