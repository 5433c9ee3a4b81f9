package paxoslab.scenario;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.LostHostException;
import paxoslab.host.StuckTaskException;
import paxoslab.host.WaitingTask;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.sim.PeerFault;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Turns what goes wrong in a node's host into a violation, for tests and for searches alike: its
 * code violates a rule of the API, a task is stuck, or its process is lost.
 */
public final class HostViolations {
  private HostViolations() {}

  /** The violation for the fault that has ended a run whose hosts still exist. */
  public static Finding ofFault(
      PeerFault fault, List<TraceEvent> events, List<Host> hosts, World world) {
    RunIndex run = new RunIndex(events);
    return describe(fault.fault())
        .at(fault.at(), fault.peer())
        .shownBy(evidence(fault, run), line(fault, run, hosts.get(fault.peer()), world.now()));
  }

  /** The violation for a task that never waits. No event shows it, so it is put at the latest. */
  public static Finding ofStuckTask(StuckTaskException stuck, List<Host> hosts, World world) {
    return describe(stuck.why())
        .at(world.latestEvent(), hosts.indexOf(stuck.host()))
        .shownBy(List.of(), stuck.why().where());
  }

  /** The violation for a node whose process has ended, at the latest event. */
  public static Finding ofLostProcess(LostHostException lost, World world) {
    return Finding.of(HostRules.PEER_PROCESS, String.valueOf(lost.getMessage()))
        .at(world.latestEvent(), lost.peer());
  }

  private static Finding describe(Effect.Fault fault) {
    return Finding.of(fault.rule(), fault.text()).because(fault.cause());
  }

  /**
   * The line that the fault names, or the line at which the peer began its latest wait. A wrong
   * answer of status has no line: a task that happens to wait then has no part in it.
   */
  private static @Nullable Location line(PeerFault fault, RunIndex run, Host host, long nowMicros) {
    if (fault.fault().cause() == Cause.NO_HANDLER) {
      // The receiver ran no line, so name the sender's.
      return run.event(fault.at()).flatMap(run::request).map(TraceEvent::at).orElse(null);
    }
    if (fault.fault().where() != null || !fault.fault().rule().equals(HostRules.BUSY_LOOP)) {
      return fault.fault().where();
    }
    return host.waiting().stream()
        .filter(task -> task.sinceMicros() == nowMicros)
        .map(WaitingTask::at)
        .filter(Objects::nonNull)
        .reduce((_, later) -> later)
        .orElse(null);
  }

  /**
   * Where the fault happened, and the arrival of the service's request whose handler was running.
   */
  private static List<Integer> evidence(PeerFault fault, RunIndex run) {

    Optional<TraceEvent> request =
        run.event(fault.arrival())
            .filter(arrival ->
                run.request(arrival).filter(send -> Messages.isOfStore(send.msg())).isPresent());
    return Stream.concat(request.stream(), eventOfFault(fault, run).stream())
        .map(TraceEvent::id)
        .distinct()
        .toList();
  }

  /**
   * The event at which the fault happened. If that is the loss or duplication of a message that the
   * failing peer sent, returns the event that made the peer send it.
   */
  private static Optional<TraceEvent> eventOfFault(PeerFault fault, RunIndex run) {
    return run.event(fault.at())
        .flatMap(last ->
            last instanceof TraceEvent.Drop || last instanceof TraceEvent.Duplicate
                ? run.event(last.send())
                    .filter(sent -> sent.peer() == fault.peer())
                    .flatMap(sent -> run.event(sent.cause()))
                : Optional.of(last));
  }
}
