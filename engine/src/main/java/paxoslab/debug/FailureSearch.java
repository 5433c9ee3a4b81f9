package paxoslab.debug;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/**
 * Finds the {@link Step} in which the student's code failed, starting from the event that a report
 * blames.
 */
final class FailureSearch {
  private static final int MAX_FIELDS = 4;
  private static final Set<String> LIMITS =
      Set.of(HostRules.RUN_LIMITS.id(), HostRules.TASK_LEAK.id());

  private final Debugger debugger;
  private final Trace trace;
  private final RunIndex run;
  private final Finding failure;

  FailureSearch(Debugger debugger, Trace trace) {
    this.debugger = debugger;
    this.trace = trace;
    this.run = new RunIndex(trace.events());
    this.failure = trace.failure().orElseThrow();
  }

  FailingStep from(int event) throws DebugException {
    int own = run.event(event).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    boolean isNamed = failure.peer() >= 0 && (failure.blamed().isEmpty() || own < 0);
    Position blamed = new Position(isNamed ? failure.peer() : Math.max(0, own), event, null);
    if (debugger.failedTwinCheck(failure.peer())
        && debugger.record(failure.peer()).hasTwinCheck()) {
      return new FailingStep(
          withLine(new Position(failure.peer(), Step.TWIN_CHECK, null)), List.of(), null, false);
    }
    Optional<Position> found =
        isTimeUp(event) ? lastEvidence(blamed.node()) : Optional.of(answered(blamed));
    Position at = withLine(withCode(found.orElse(blamed)));
    Place line = at.line();
    List<String> fields =
        line == null
            ? List.of()
            : debugger.record(at.node()).fieldsRead(at.event(), line).limit(MAX_FIELDS).toList();
    return new FailingStep(at, fields, restoreOf(at), found.isEmpty());
  }

  /** True if the event only happens to be the last one before a deadline or a limit. */
  private boolean isTimeUp(int event) {
    return (failure.facts().waited() > 0 || LIMITS.contains(failure.rule()))
        && event == failure.at()
        && failure.blamed().isEmpty()
        && !failure.evidence().contains(event);
  }

  /**
   * The step of the last evidence, at the violation's node if it names one; or else the node's last
   * step that ran the violation's line.
   */
  private Optional<Position> lastEvidence(int node) throws DebugException {
    Optional<Position> last =
        failure.evidence().stream()
            .flatMap(id -> run.event(id).stream())
            .filter(event -> failure.peer() < 0 ? event.peer() >= 0 : event.peer() == node)
            .max(Comparator.comparingInt(TraceEvent::id))
            .map(FailureSearch::positionOf);
    Place place = debugger.failingLine().orElse(null);
    return last.isPresent() || place == null
        ? last
        : debugger.record(node).executions(place).stream()
            .filter(line -> line.event() >= 0)
            .reduce((earlier, later) -> later)
            .map(line -> new Position(node, line.event(), null));
  }

  /**
   * Follows a wrong result back to the server, because a client only forwards it unless it invented
   * it. Returns the step in which the replying server applied the operation, or the step of its
   * reply if it didn't apply it or has restarted since.
   */
  private Position answered(Position blamed) throws DebugException {
    TraceEvent event = run.event(blamed.event()).orElse(null);
    boolean isResult = event instanceof TraceEvent.Result && isClient(event.peer());
    boolean isAnswer = event instanceof TraceEvent.Reply reply && isClient(reply.to());
    if (event == null || !(isResult || isAnswer) || Cause.MADE_UP.id().equals(failure.cause())) {
      return blamed;
    }
    TraceEvent.Reply answer =
        run.event(isResult ? event.cause() : event.id())
            .flatMap(run::reply)
            .filter(reply -> !TraceEvent.PLAYED.equals(reply.at()))
            .orElse(null);
    if (blamed.node() != event.peer() && (answer == null || blamed.node() != answer.from())) {
      return blamed;
    }
    Optional<Applied> applied = debugger.applied(event.id());
    if (answer != null && applied.filter(one -> leadsTo(one, answer)).isEmpty()) {
      applied = debugger.applied(answer.id());
    }
    return applied
        .map(one -> new Position(one.node(), one.event(), one.place()))
        .orElse(answer == null ? blamed : positionOf(answer));
  }

  private boolean leadsTo(Applied applied, TraceEvent.Reply answer) {
    return applied.node() == answer.from()
        && applied.event() <= answer.id()
        && trace.events().stream()
            .filter(event -> event instanceof TraceEvent.Restart && event.peer() == answer.from())
            .noneMatch(restart -> applied.event() < restart.id() && restart.id() < answer.id());
  }

  private boolean isClient(int node) {
    return node >= trace.header().peers();
  }

  /**
   * A scripted node runs none of the student's code, so this moves to the sender of the last
   * message that it got from that code.
   */
  private Position withCode(Position at) throws DebugException {
    Recording recording = debugger.record(at.node());
    if (recording.covers(at.event()) || recording.notices().get(0).kind() != Notice.Kind.NO_CODE) {
      return at;
    }
    return trace.events().stream()
        .filter(event -> event.id() <= at.event() && event.peer() == at.node())
        .flatMap(event -> run.event(event.send()).stream())
        .filter(sent -> !TraceEvent.PLAYED.equals(sent.at()))
        .reduce((earlier, later) -> later)
        .map(FailureSearch::positionOf)
        .orElse(at);
  }

  private Position withLine(Position at) throws DebugException {
    Optional<Step> step = debugger.record(at.node()).step(at.event());
    Place line =
        debugger
            .failingLine()
            .filter(place -> step.isPresent() && step.get().ran(place))
            .or(() -> Optional.ofNullable(at.line()))
            .or(
                () ->
                    run.event(at.event())
                        .flatMap(event -> Place.of(event.at()))
                        .filter(place -> step.isPresent() && step.get().ran(place)))
            .orElse(null);
    return new Position(at.node(), at.event(), line);
  }

  private @Nullable Position restoreOf(Position at) throws DebugException {
    if (failure.rule().equals(LabRules.CLAIMS_AGREE.id())) {
      return null; // Two claims can be far apart, so a restart between them proves nothing.
    }
    int first = failure.evidence().stream().min(Integer::compare).orElse(Integer.MAX_VALUE);
    Position last = null;
    for (Turn turn : debugger.record(at.node()).turns()) {
      if (first <= turn.event && turn.event <= failure.at()) {
        List<RecordedLine> restores =
            turn.lines.stream().filter(RecordedLine::beginsRestore).toList();
        if ((turn.constructs || !restores.isEmpty()) && !turn.events.contains(at.event())) {
          last =
              new Position(
                  at.node(), turn.event, restores.isEmpty() ? null : restores.get(0).place());
        }
      }
    }
    return last;
  }

  private static Position positionOf(TraceEvent event) {
    return new Position(event.peer(), event.id(), null);
  }
}
