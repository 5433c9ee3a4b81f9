package paxoslab.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.rules.Cause;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.sim.World;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/** Has the servers' hosts check {@code save} and {@code restore} with twin state machines. */
public record TwinCheck(World world, Supervisor supervisor) {
  private static final RuleEntry UNCHECKED =
      RuleEntry.ofLab(
          Severity.ADVICE,
          "save-restore-unchecked",
          "The simulator checks save and restore by replaying a server's commands on new instances"
              + " of that server.",
          "required by the test",
          "Does the constructor call replicate, and does apply depend only on the commands?");

  /** The violation of the first of these servers whose twins differ. Warns if it can't check. */
  public Optional<Finding> violation(List<Integer> servers) {
    List<Finding> unchecked = new ArrayList<>();
    boolean checked = false;
    for (int server : live().stream().filter(servers::contains).toList()) {
      Optional<Finding> found = ask(server, false);
      if (found.filter(TwinCheck::isViolation).isPresent()) {
        return found;
      }
      checked |= found.isEmpty();
      found.ifPresent(unchecked::add);
    }
    // It is normal that some group gets no commands.
    Optional<Finding> reason = unchecked.stream().filter(f -> is(Cause.NO_TWINS, f)).findFirst();
    if (reason.isPresent() || !checked) {
      warn(reason.or(() -> unchecked.stream().findFirst()));
    }
    return Optional.empty();
  }

  private void warn(Optional<Finding> reason) {
    String text = reason.map(Finding::text).orElse("none of the servers is running.");
    supervisor
        .findings()
        .add(
            Finding.of(UNCHECKED, "save and restore were not checked: " + text)
                .shownBy(List.of(), reason.map(Finding::where).orElse(null))
                .by(UNCHECKED));
  }

  /**
   * Chooses the failure to report. A server that has restored a faulty snapshot fails much later,
   * in correct code. So if its twins differ, that violation replaces the run's own.
   */
  public Finding causeOf(Finding failure) {
    if (supervisor.header().groups().isEmpty() || world.fault() != null || !mayFollow(failure)) {
      return failure;
    }
    // All servers run the same code, so the twins of any that has restored would differ.
    int answered = answerer(failure);
    List<Integer> servers = new ArrayList<>(live());
    servers.sort(Comparator.comparing(server -> server != answered));
    for (int server : servers) {
      Optional<Finding> found =
          ask(server, true)
              .filter(it -> it.rule().equals(LabRules.SAVE_RESTORE.id()) && isViolation(it));
      if (found.isPresent()) {
        supervisor.findings().removeIf(other -> other.severity() != Severity.ADVICE);
        String then =
            "In this run %s restored a snapshot, which may be why the rule %s was violated"
                .formatted(supervisor.name(server), failure.rule());
        Finding twins = found.get();
        return twins
            .saying(twins.sentence().then(then).closed())
            .shownBy(failure.evidence(), twins.where());
      }
    }
    return failure;
  }

  /** The server that a failure names; for a client's wrong result, the one that sent it. */
  private int answerer(Finding failure) {
    if (failure.peer() < world.peers()) {
      return failure.peer();
    }
    RunIndex index = new RunIndex(supervisor.events());
    return failure.evidence().stream()
        .flatMap(id -> index.event(id).stream())
        .filter(event -> event instanceof TraceEvent.Reply reply && reply.to() == failure.peer())
        .reduce((earlier, later) -> later)
        .map(TraceEvent::peer)
        .orElse(TraceEvent.NONE);
  }

  /**
   * False for the rules of Paxos and of the API, which no state machine can make a server break.
   */
  private static boolean mayFollow(Finding failure) {
    return failure.law() != null
        || Stream.of(LabRules.ONCE, LabRules.LINEARIZABLE, LabRules.PROGRESS, Rules.LESSON)
            .anyMatch(rule -> rule.id().equals(failure.rule()));
  }

  private List<Integer> live() {
    return IntStream.range(0, world.peers())
        .filter(server -> !world.isDead(server) && !world.isPlayed(server))
        .boxed()
        .toList();
  }

  private Optional<Finding> ask(int server, boolean ifRestored) {
    return world.ask(server, new Stimulus.CompareTwins(ifRestored)).stream()
        .filter(Effect.Fault.class::isInstance)
        .map(Effect.Fault.class::cast)
        .findFirst()
        .map(
            fault ->
                supervisor
                    .finding(fault.rule(), fault.text(), server)
                    .shownBy(List.of(), fault.where())
                    .because(fault.cause()));
  }

  private static boolean isViolation(Finding found) {
    return !is(Cause.NO_COMMANDS, found) && !is(Cause.NO_TWINS, found);
  }

  private static boolean is(Cause cause, Finding found) {
    return cause.id().equals(found.cause());
  }
}
