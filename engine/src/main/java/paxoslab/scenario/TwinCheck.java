package paxoslab.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.rules.Cause;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/**
 * Checks that the snapshots of a server's state machine hold its whole state. The server's host
 * replays the server's commands on new instances of the machine, called <em>twins</em>, and
 * transfers the state between them with {@code save} and {@code restore}. The twins must then
 * behave alike. This class requests that comparison, and converts its result to a violation or a
 * warning.
 */
public record TwinCheck(World world, Supervisor supervisor) {
  private static final Stimulus COMPARE_ALWAYS = new Stimulus.CompareTwins(/* ifRestored= */ false);
  private static final Stimulus COMPARE_IF_RESTORED =
      new Stimulus.CompareTwins(/* ifRestored= */ true);

  /** The violation of the first of these servers whose twins differ. Warns if it can't check. */
  public Optional<Finding> violation(List<Integer> servers) {
    List<Finding> unchecked = new ArrayList<>();
    boolean anyChecked = false;
    for (int server : liveStudentServers().stream().filter(servers::contains).toList()) {
      Optional<Finding> found = compareTwins(server, COMPARE_ALWAYS);
      if (found.filter(TwinCheck::isViolation).isPresent()) {
        return found;
      }
      anyChecked |= found.isEmpty();
      found.ifPresent(unchecked::add);
    }
    // A server without commands is normal, so it causes a warning only if no server was checked.
    Optional<Finding> reason =
        unchecked.stream().filter(finding -> hasCause(Cause.NO_TWINS, finding)).findFirst();
    if (reason.isPresent() || !anyChecked) {
      warnUnchecked(reason.or(() -> unchecked.stream().findFirst()));
    }
    return Optional.empty();
  }

  private void warnUnchecked(Optional<Finding> reason) {
    String text = reason.map(Finding::text).orElse("none of the servers is running.");
    supervisor
        .findings()
        .add(
            Finding.of(
                    LabRules.SAVE_RESTORE_UNCHECKED, "save and restore were not checked: " + text)
                .shownBy(List.of(), reason.map(Finding::where).orElse(null))
                .by(LabRules.SAVE_RESTORE_UNCHECKED));
  }

  /**
   * Chooses the failure to report. A server that has restored a faulty snapshot fails much later,
   * in correct code. So if its twins differ, that violation replaces the run's own.
   */
  public Finding causeOf(Finding failure) {
    if (supervisor.header().groups().isEmpty()
        || world.fault() != null
        || !mayResultFromBadSnapshot(failure)) {
      return failure;
    }
    // All servers run the same code, so any may show the bug. Try the suspected one first.
    int suspect = suspectedServer(failure);
    List<Integer> servers = new ArrayList<>(liveStudentServers());
    servers.sort(Comparator.comparing(server -> server != suspect));
    for (int server : servers) {
      Optional<Finding> found =
          compareTwins(server, COMPARE_IF_RESTORED)
              .filter(finding -> finding.violates(LabRules.SAVE_RESTORE) && isViolation(finding));
      if (found.isPresent()) {
        supervisor.findings().removeIf(other -> other.severity() != Severity.ADVICE);
        String consequence =
            "In this run %s restored a snapshot, which may be why the rule %s was violated"
                .formatted(supervisor.name(server), failure.ruleId());
        Finding snapshotViolation = found.get();
        return snapshotViolation
            .saying(snapshotViolation.sentence().followedBy(consequence).withFullStop())
            .shownBy(failure.evidence(), snapshotViolation.where());
      }
    }
    return failure;
  }

  /** The server that a failure names; for a client's wrong result, the one that sent it. */
  private int suspectedServer(Finding failure) {
    if (failure.peer() < world.peers()) {
      return failure.peer();
    }
    RunIndex index = new RunIndex(supervisor.events());
    return failure.evidence().stream()
        .flatMap(id -> index.event(id).stream())
        .filter(event -> event instanceof TraceEvent.Reply reply && reply.to() == failure.peer())
        .reduce((_, later) -> later)
        .map(TraceEvent::peer)
        .orElse(TraceEvent.NONE);
  }

  /**
   * False for the rules of Paxos and of the API, which no state machine can make a server break.
   */
  private static boolean mayResultFromBadSnapshot(Finding failure) {
    return failure.isDeclared()
        || failure.violates(LabRules.ONCE, LabRules.LINEARIZABLE, LabRules.PROGRESS, Rules.LESSON);
  }

  private List<Integer> liveStudentServers() {
    return IntStream.range(0, world.peers())
        .filter(server -> !world.isDead(server) && !world.isPlayed(server))
        .boxed()
        .toList();
  }

  /** Returns how the twins differ, or why they can't be compared; empty if there is no problem. */
  private Optional<Finding> compareTwins(int server, Stimulus request) {
    return world.ask(server, request).stream()
        .filter(Effect.Fault.class::isInstance)
        .map(Effect.Fault.class::cast)
        .findFirst()
        .map(fault ->
            supervisor
                .finding(fault.rule(), fault.text(), server)
                .shownBy(List.of(), fault.where())
                .withNote(fault.where(), "ran in the check of save and restore")
                .because(fault.cause()));
  }

  private static boolean isViolation(Finding found) {
    return !hasCause(Cause.NO_COMMANDS, found) && !hasCause(Cause.NO_TWINS, found);
  }

  private static boolean hasCause(Cause cause, Finding found) {
    return found.hasCause(cause);
  }
}
