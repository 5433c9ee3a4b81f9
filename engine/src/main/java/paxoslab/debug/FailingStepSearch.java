package paxoslab.debug;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.Explanation;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.ViolationCause;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;
import paxoslab.wire.Place;

/**
 * Finds the {@link NodeStep} of the student's code that the debugger opens for a failed run. It
 * starts at the event that the report blames, and moves on if that event shows nothing useful: from
 * a timeout to the last relevant event, from a client's wrong result to the server that produced
 * it, and from a node that the test scripts to the student's node that sent it a message.
 *
 * <p>The violation ({@link Finding}) is detected {@code at()} one event, and cites others as its
 * {@code evidence()}. The {@code peer()} of a violation or event is its node, and negative if it
 * has none. An event's {@code at()} is its source line.
 */
final class FailingStepSearch {
  /** The most fields to report as read by the failing line. */
  private static final int MAX_FIELDS = 4;

  /** The rules that a run violates by exceeding a limit. */
  private static final Set<RuleEntry> LIMIT_RULES =
      Set.of(HostRules.RUN_LIMITS, HostRules.TASK_LEAK);

  /** The causes of a stall that lie in a store's server rather than in its Paxos. */
  private static final Set<Cause> SERVER_CAUSES =
      Set.of(
          Cause.SERVER_REFUSES,
          Cause.SERVER_SILENT,
          Cause.SERVER_FORGOT,
          Cause.SERVER_DONE_EARLY,
          Cause.NEEDLESS_PROPOSAL,
          Cause.PROPOSED_IN_MANY,
          Cause.DONE_UNCALLED,
          Cause.LONG_SLEEP);

  private final Debugger debugger;
  private final Trace trace;
  private final RunIndex run;
  private final Finding failure;

  FailingStepSearch(Debugger debugger, Trace trace) {
    this.debugger = debugger;
    this.trace = trace;
    this.run = new RunIndex(trace.events());
    this.failure = trace.failure().orElseThrow();
  }

  FailingStep searchFrom(int event) throws DebugException {
    Position blamed = new Position(blamedNode(event), event, /* line= */ null);
    // The twin check follows the run. It compares a state machine with a copy restored from a
    // snapshot, and is recorded as an extra step.
    if (debugger.failedTwinCheck(failure.peer())
        && debugger.record(failure.peer()).hasTwinCheck()) {
      Position twinCheck =
          withLine(new Position(failure.peer(), NodeStep.TWIN_CHECK, /* line= */ null));
      return new FailingStep(twinCheck, List.of(), /* restore= */ null, /* arbitrary= */ false);
    }
    Optional<Position> stalled = isUnexplainedStall() ? stalledStep() : Optional.empty();
    Optional<Position> found = stalled;
    if (stalled.isEmpty()) {
      found =
          isTimeUp(event) ? lastEvidence(blamed.node()) : Optional.of(traceResultToServer(blamed));
    }
    Position position =
        withLine(
            stalled.isPresent()
                ? stalled.get()
                : moveToQuotedLine(moveToStudentCode(found.orElse(blamed))));
    Place line = position.line();
    List<String> fields =
        line == null
            ? List.of()
            : debugger
                .record(position.node())
                .fieldsRead(position.event(), line)
                .limit(MAX_FIELDS)
                .toList();
    return new FailingStep(
        position, fields, lastRestore(position), /* arbitrary= */ found.isEmpty());
  }

  /** The reported line, and those that the report quotes beside it with a reason. */
  Set<Place> namedLines() {
    return Stream.concat(
            debugger.failingLine().stream(),
            failure.origin().notes().stream().flatMap(note -> note.line().place().stream()))
        .collect(Collectors.toSet());
  }

  /** The task that a stall is about; empty for any other violation, or if no such task waits. */
  Optional<WaitingTask> waitingTask() throws DebugException {
    if (!isUnexplainedStall()) {
      return Optional.empty();
    }
    Recording recording = debugger.record(failure.peer());
    if (!recording.covers(trace.events().getLast().id())) {
      return Optional.empty();
    }
    PaxosLayer hidden = hiddenLayer(failure.peer());
    // A step of Paxos alone doesn't say which of the server's tasks should have acted.
    Optional<Turn> lastEvidence =
        lastOwnEvidence()
            .flatMap(event -> recording.turn(event.id()))
            .filter(turn -> turn.lines.isEmpty() || !hidden.linesAbove(turn.lines).isEmpty());
    return refusingHandler(recording)
        .or(() -> WaitingTask.find(recording, run, namedLines(), lastEvidence, hidden))
        .map(task -> task.above(hidden))
        .filter(task -> !task.ownLines().isEmpty());
  }

  /** The handler that waited in vain, and then asked its client to retry. */
  private Optional<WaitingTask> refusingHandler(Recording recording) {
    if (!failure.hasCause(Cause.SERVER_REFUSES)) {
      return Optional.empty();
    }
    List<Turn> evidence =
        ownEvidence().flatMap(event -> recording.turn(event.id()).stream()).toList();
    return WaitingTask.findEndedHandler(recording, namedLines(), evidence);
  }

  /** The code to leave out at a stalled node: a store's Paxos, unless the report points to it. */
  PaxosLayer hiddenLayer(int node) throws DebugException {
    if (failure.cause() != null && !failure.hasAnyCause(SERVER_CAUSES)) {
      return PaxosLayer.NONE;
    }
    PaxosLayer paxos = debugger.paxosBelow(node);
    return namedLines().stream().anyMatch(paxos::contains) ? PaxosLayer.NONE : paxos;
  }

  /**
   * The step in which a stalled node's work stopped: where its task began to wait, or else where
   * the tasks of the last evidence ended. An application's call that led to nothing is that step,
   * even if the report quotes a line of an earlier one.
   */
  private Optional<Position> stalledStep() throws DebugException {
    Optional<WaitingTask> waiting = waitingTask();
    TraceEvent evidence = lastOwnEvidence().orElse(null);
    if (waiting.isPresent() || evidence == null) {
      return waiting.map(task -> task.position(failure.peer()));
    }
    Recording recording = debugger.record(failure.peer());
    Optional<Turn> end =
        recording.turn(evidence.id()).flatMap(turn -> laterEndOfTasks(turn, recording));
    if (end.isPresent()) {
      return Optional.of(new Position(failure.peer(), end.get().event, /* line= */ null));
    }
    return evidence instanceof TraceEvent.PeerCall
        ? Optional.of(positionOf(evidence))
        : Optional.empty();
  }

  /**
   * The last later turn of a turn's tasks; of those that ran the reported line, if there are any.
   */
  private Optional<Turn> laterEndOfTasks(Turn first, Recording recording) {
    Set<Integer> tasks = first.lines.stream().map(RecordedLine::task).collect(Collectors.toSet());
    Place reported = debugger.failingLine().orElse(null);
    return recording.turns().stream()
        .skip(first.index)
        .flatMap(turn -> turn.lines.stream())
        .filter(line -> !line.inPoll() && tasks.contains(line.task()))
        .max(
            Comparator.comparing((RecordedLine line) -> line.place().equals(reported))
                .thenComparingInt(line -> line.turn().index))
        .map(RecordedLine::turn)
        .filter(turn -> turn != first);
  }

  /** True if a node failed to act, and no proof, invariant or earlier violation says why. */
  private boolean isUnexplainedStall() {
    return failure.isStall()
        && failure.peer() >= 0
        && !failure.facts().tasks().isEmpty()
        && !failure.origin().proved()
        && !blamesParticularEvent()
        && !(failure.cause() instanceof ViolationCause.EarlierViolation);
  }

  private Optional<TraceEvent> lastOwnEvidence() {
    return ownEvidence().max(Comparator.comparingInt(TraceEvent::id));
  }

  private Stream<TraceEvent> ownEvidence() {
    return failure.evidence().stream()
        .flatMap(id -> run.event(id).stream())
        .filter(event -> event.peer() == failure.peer());
  }

  /**
   * Returns the event's node if the violation blames a particular event, and otherwise the
   * violation's node. If that node is absent, it returns the other one, or else node 0.
   */
  private int blamedNode(int event) {
    int eventNode = run.event(event).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    if (failure.peer() >= 0 && (!blamesParticularEvent() || eventNode < 0)) {
      return failure.peer();
    }
    return Math.max(0, eventNode);
  }

  private boolean blamesParticularEvent() {
    return failure.blamed().isPresent();
  }

  /** True if the event only happens to be the last one before a deadline or a limit. */
  private boolean isTimeUp(int event) {
    return (failure.isStall() || failure.violatesAny(LIMIT_RULES))
        && event == failure.at()
        && !blamesParticularEvent()
        && !failure.evidence().contains(event);
  }

  /**
   * Finds the last event that the violation cites as evidence, at the violation's node if it names
   * one. Without such an event, finds the node's last step that ran the failing line.
   */
  private Optional<Position> lastEvidence(int node) throws DebugException {
    Optional<Position> last =
        failure.evidence().stream()
            .flatMap(id -> run.event(id).stream())
            .filter(event -> failure.peer() < 0 ? event.peer() >= 0 : event.peer() == node)
            .max(Comparator.comparingInt(TraceEvent::id))
            .map(FailingStepSearch::positionOf);
    Place place = debugger.failingLine().orElse(null);
    return last.isPresent() || place == null
        ? last
        : debugger.record(node).executions(place).stream()
            .filter(line -> line.event() >= 0)
            .reduce((_, later) -> later)
            .map(line -> new Position(node, line.event(), /* line= */ null));
  }

  /**
   * Follows a client's wrong result back to the server that sent it. Returns the step in which that
   * server applied the operation, or the step of its reply if it didn't apply it or has restarted
   * since. Returns {@code blamed} for any other event, and for a result that the client invented.
   */
  private Position traceResultToServer(Position blamed) throws DebugException {
    TraceEvent event = run.event(blamed.event()).orElse(null);
    boolean isResult = event instanceof TraceEvent.Result && isClient(event.peer());
    boolean isReplyToClient = event instanceof TraceEvent.Reply reply && isClient(reply.to());
    boolean clientInventedResult = failure.hasCause(Cause.MADE_UP);
    if (event == null || !(isResult || isReplyToClient) || clientInventedResult) {
      return blamed;
    }
    // The reply that carried the result, if the student's server sent one.
    TraceEvent.Reply serverReply =
        run.event(isResult ? event.cause() : event.id())
            .flatMap(run::reply)
            .filter(reply -> !isScripted(reply))
            .orElse(null);
    boolean blamesReplyingServer = serverReply != null && blamed.node() == serverReply.from();
    if (blamed.node() != event.peer() && !blamesReplyingServer) {
      return blamed; // The violation names a third node, so stay there.
    }
    Optional<AppliedOperation> applied = debugger.findAppliedOperation(event.id());
    // If that execution can't have produced the reply, search just before the reply instead.
    if (serverReply != null
        && applied.filter(application -> leadsTo(application, serverReply)).isEmpty()) {
      applied = debugger.findAppliedOperation(serverReply.id());
    }
    return applied
        .map(application ->
            new Position(application.node(), application.event(), application.place()))
        .orElse(serverReply == null ? blamed : positionOf(serverReply));
  }

  /**
   * True if the replying server applied the operation before its reply, with no restart between.
   */
  private boolean leadsTo(AppliedOperation applied, TraceEvent.Reply serverReply) {
    return applied.node() == serverReply.from()
        && applied.event() <= serverReply.id()
        && trace.events().stream()
            .filter(
                event -> event instanceof TraceEvent.Restart && event.peer() == serverReply.from())
            .noneMatch(
                restart -> applied.event() < restart.id() && restart.id() < serverReply.id());
  }

  /** True if the test sent the message in a node's name, so that no student's code ran. */
  private static boolean isScripted(TraceEvent sent) {
    return sent.at() == Location.Scripted.BY_TEST;
  }

  /** The trace numbers the servers first, and then the clients. */
  private boolean isClient(int node) {
    return node >= trace.header().peers();
  }

  /**
   * A scripted node runs none of the student's code, so this moves to the sender of the last
   * message that it got from that code.
   */
  private Position moveToStudentCode(Position position) throws DebugException {
    Recording recording = debugger.record(position.node());
    // A recording that ends early gives the reason in its first notice.
    boolean nodeIsScripted =
        !recording.covers(position.event())
            && recording.notices().getFirst().kind() == DebugNotice.Kind.NO_CODE;
    if (!nodeIsScripted) {
      return position;
    }
    return trace.events().stream()
        .filter(event -> event.id() <= position.event() && event.peer() == position.node())
        .flatMap(event -> run.event(event.send()).stream())
        .filter(sent -> !isScripted(sent))
        .reduce((_, later) -> later)
        .map(FailingStepSearch::positionOf)
        .orElse(position);
  }

  /**
   * If the step didn't run the line that the report quotes, moves to the last one that did: a step
   * of the evidence if possible, and else any before the position.
   */
  private Position moveToQuotedLine(Position position) throws DebugException {
    Place line = debugger.failingLine().orElse(null);
    // A result of max() may be wrong only because a later step has outdated it.
    if (line == null || Explanation.isSymptom(failure, trace) || failure.violates(Rules.MAX_LAW)) {
      return position;
    }
    Recording recording = debugger.record(position.node());
    IntPredicate ranLine =
        event -> recording.step(event).filter(step -> step.ran(line)).isPresent();
    if (ranLine.test(position.event())) {
      return position;
    }
    OptionalInt quoted =
        failure.evidence().stream()
            .flatMap(id -> run.event(id).stream())
            .filter(event -> event.peer() == position.node())
            .mapToInt(TraceEvent::id)
            .filter(ranLine)
            .max();
    int event =
        quoted.orElseGet(() ->
            recording.executions(line).stream()
                .mapToInt(ExecutedLine::event)
                .filter(id -> 0 <= id && id <= position.event())
                .max()
                .orElse(position.event()));
    return event == position.event() ? position : new Position(position.node(), event, line);
  }

  /** Chooses the line to point out: the report's, or else the position's, or else the event's. */
  private Position withLine(Position position) throws DebugException {
    Optional<NodeStep> step = debugger.record(position.node()).step(position.event());
    Predicate<Place> ranInStep = place -> step.isPresent() && step.get().ran(place);
    Place line = debugger.failingLine().filter(ranInStep).orElse(position.line());
    if (line == null) {
      line =
          run.event(position.event())
              .flatMap(event -> Place.of(event.at()))
              .filter(ranInStep)
              .orElse(null);
    }
    return new Position(position.node(), position.event(), line);
  }

  /**
   * The node's last restart or snapshot restore between the first evidence and the violation, other
   * than in the failing step itself.
   */
  private @Nullable Position lastRestore(Position position) throws DebugException {
    if (failure.violates(LabRules.CLAIMS_AGREE)) {
      // Two conflicting calls of env.claim can be far apart, so a restart between proves nothing.
      return null;
    }
    int firstEvidence = failure.evidence().stream().min(Integer::compare).orElse(Integer.MAX_VALUE);
    Position last = null;
    // A turn is the recorded form of a step.
    for (Turn turn : debugger.record(position.node()).turns()) {
      if (firstEvidence <= turn.event && turn.event <= failure.at()) {
        List<RecordedLine> restores =
            turn.lines.stream().filter(RecordedLine::beginsRestore).toList();
        boolean restartsOrRestores = turn.constructsNode || !restores.isEmpty();
        boolean isFailingStep = turn.events.contains(position.event());
        if (restartsOrRestores && !isFailingStep) {
          last =
              new Position(
                  position.node(),
                  turn.event,
                  restores.isEmpty() ? null : restores.getFirst().place());
        }
      }
    }
    return last;
  }

  private static Position positionOf(TraceEvent event) {
    return new Position(event.peer(), event.id(), /* line= */ null);
  }
}
