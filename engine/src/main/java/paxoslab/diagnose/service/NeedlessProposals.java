package paxoslab.diagnose.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import paxoslab.check.store.StoreChecks;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;

/**
 * Detects store servers that start unnecessary instances: while no client waits, or for an
 * operation that is already pending in another instance. The Paxos peers must agree on each, so
 * they send many requests through no bug of their own.
 */
public final class NeedlessProposals {
  private final int servers;

  /** The clients that wait for an operation. */
  private final Set<Integer> waitingClients = new HashSet<>();

  private final Set<Integer> startedInstances = new HashSet<>();
  private final Set<Integer> decidedInstances = new HashSet<>();

  /** Maps a server and a value to the last instance in which that server proposed it. */
  private final Map<List<Object>, Integer> proposed = new HashMap<>();

  /** The start calls that opened a new instance while no client was waiting. */
  private final List<Start> idleProposals = new ArrayList<>();

  /** The start calls that repeated a value whose previous instance was still undecided. */
  private final List<Start> duplicateProposals = new ArrayList<>();

  private int proposalCount;
  private boolean anyClientCalled;

  private NeedlessProposals(int servers) {
    this.servers = servers;
  }

  /**
   * Blames the server and line of the last unnecessary proposal, if several were made while no
   * client waited, or if several duplicates make up at least half of all proposals. The store is
   * suspected before its Paxos peers, because students build it on a Paxos that passes its own
   * tests.
   */
  public static Optional<Diagnosis> detect(List<TraceEvent> events, Header header) {
    if (!StoreChecks.hasClients(header) || !header.lab().isEmpty()) {
      return Optional.empty();
    }
    NeedlessProposals run = new NeedlessProposals(header.peers());
    events.forEach(run::recordEvent);
    if (run.idleProposals.size() > 1) {
      String text =
          "%s was the first to start %d instance%s "
              + (run.anyClientCalled
                  ? "after the last client operation had completed"
                  : "although no client had called an operation");
      return Optional.of(diagnosis(run.idleProposals, header, text, NeedlessProposals::idleStep));
    } else if (run.duplicateProposals.size() > 1
        && 2 * run.duplicateProposals.size() >= run.proposalCount) {
      String text =
          "%s proposed a value again in a new instance %d time%s, before any server knew the"
              + " decision of the previous attempt";
      return Optional.of(
          diagnosis(run.duplicateProposals, header, text, NeedlessProposals::repeatedStep));
    }
    return Optional.empty();
  }

  private void recordEvent(TraceEvent event) {
    if (event instanceof Invoke call) {
      waitingClients.add(call.peer());
      anyClientCalled = true;
      idleProposals.clear(); // Earlier proposals may have served clients that were waiting then.
    } else if (event instanceof Return result) {
      waitingClients.remove(result.peer());
    } else if (event instanceof StatusIs result && result.isChosen()) {
      decidedInstances.add(result.seq());
    } else if (event instanceof Start call && call.peer() < servers) {
      proposalCount++;
      List<Object> serverAndValue = List.of(call.peer(), String.valueOf(call.value()));
      Integer previousInstance = proposed.put(serverAndValue, call.seq());
      if (startedInstances.add(call.seq()) && waitingClients.isEmpty()) {
        idleProposals.add(call);
      }
      if (previousInstance != null
          && previousInstance < call.seq()
          && !decidedInstances.contains(previousInstance)) {
        duplicateProposals.add(call);
      }
    }
  }

  private static Diagnosis diagnosis(
      List<Start> needless, Header header, String template, Function<Start, Step> step) {
    Start last = needless.getLast();
    List<Start> byBlamedServer =
        needless.stream().filter(call -> call.peer() == last.peer()).toList();
    return Diagnosis.of(
            Cause.NEEDLESS_PROPOSAL,
            template.formatted(
                header.nodes().get(last.peer()).name(),
                byBlamedServer.size(),
                byBlamedServer.size() == 1 ? "" : "s"),
            last.peer(),
            last.at(),
            Stream.of(byBlamedServer.getFirst(), last))
        .withSteps(step.apply(byBlamedServer.getFirst()), step.apply(last));
  }

  private static Step repeatedStep(Start start) {
    return new Step(
        start.id(), "The value is proposed again in instance " + start.seq(), "proposed it again");
  }

  private static Step idleStep(Start start) {
    return new Step(
        start.id(),
        "No client needs this proposal in instance " + start.seq(),
        "proposed without need");
  }
}
