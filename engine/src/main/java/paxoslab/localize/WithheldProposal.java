package paxoslab.localize;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.api.Request;
import paxoslab.check.store.OperationMatcher;
import paxoslab.host.Effect;
import paxoslab.host.Effect.PeerCalled;
import paxoslab.host.Stimulus;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.wire.Messages;

/**
 * Finds the condition that keeps a store's server from proposing anything, though a client waits,
 * and the instance whose decision it waits for instead.
 */
final class WithheldProposal {
  /** The turns after a request in which the server could have proposed it. */
  private static final int MOST_TURNS = 6;

  private final FailedRun run;
  private final PeerReplay server;

  /** The server's questions to its peer in each turn. */
  private final List<List<PeerCalled>> reads;

  private WithheldProposal(FailedRun run) {
    this.run = run;
    this.server = run.peer();
    this.reads = server.reads(server.turns() - 1);
  }

  /** The finding about a server that is idle since it was asked, with what it waits for instead. */
  static Optional<Finding> explain(FailedRun run) {
    return new WithheldProposal(run).explain();
  }

  private Optional<Finding> explain() {
    return reads.stream()
        .flatMap(List::stream)
        .reduce((earlier, later) -> later)
        .filter(last -> PeerReplay.isAnswer(last, Fate.PENDING) && !hasProposedIn(last.seq()))
        .flatMap(last -> line().map(at -> withheld(last.seq(), at)));
  }

  private Finding withheld(int seq, String line) {
    String idle = run.finding.summary().withoutAsides(run.finding.text());
    String text = "%s; it last asked for the status of instance %d, but has proposed nothing there";
    return run.finding.saying(text.formatted(idle, seq)).shownBy(run.finding.evidence(), line);
  }

  private boolean hasProposedIn(int seq) {
    return RunIndex.all(run.trace.events(), Call.class)
        .anyMatch(
            call ->
                call.peer() == run.finding.peer()
                    && call.seq() == seq
                    && call.op().equals("start"));
  }

  /**
   * The condition without which it would have proposed the first operation for which a client asked
   * it after its last decision: in that turn, or soon after.
   */
  private Optional<String> line() {
    int learnt =
        IntStream.range(1, reads.size())
            .filter(
                turn ->
                    reads.get(turn).stream()
                        .anyMatch(read -> PeerReplay.isAnswer(read, Fate.CHOSEN)))
            .max()
            .orElse(0);
    return IntStream.range(learnt + 1, reads.size())
        .filter(turn -> request(turn) != null)
        .boxed()
        .findFirst()
        .flatMap(this::lineSince);
  }

  private Optional<String> lineSince(int asked) {
    List<Object> operation = OperationMatcher.parts(Objects.requireNonNull(request(asked)));
    return IntStream.concat(
            IntStream.of(asked),
            IntStream.range(asked + 1, reads.size())
                .filter(turn -> !reads.get(turn).isEmpty())
                .limit(MOST_TURNS))
        .mapToObj(
            turn -> server.firstDecision(turn, turns -> proposes(operation, server.last(turns))))
        .flatMap(Optional::stream)
        .findFirst()
        .or(() -> handOver(asked, operation))
        .map(PeerReplay::placeOf);
  }

  /** A handler may only queue the operation, for another task to propose in a later turn. */
  private Optional<String> handOver(int asked, List<Object> operation) {
    return server
        .conditions(asked, Math.min(asked + MOST_TURNS, reads.size() - 1))
        .filter(trial -> proposes(operation, trial.effects()))
        .findFirst()
        .map(trial -> trial.here().at());
  }

  private static boolean proposes(List<Object> operation, List<Effect> effects) {
    return effects.stream()
        .anyMatch(
            effect ->
                effect instanceof PeerCalled call
                    && call.op().equals("start")
                    && OperationMatcher.in(call.value(), operation));
  }

  /** The request of a client that comes in a turn, or null. */
  private @Nullable Request<?> request(int turn) {
    return server.heard(turn).stimulus() instanceof Stimulus.Deliver told
            && Messages.isOfStore(told.request())
        ? told.request()
        : null;
  }
}
