package paxoslab.diagnose.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.check.store.StoreChecks;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;

/**
 * Detects store servers that start unnecessary instances: while no client waits, or for an
 * operation that is already pending in another instance. The Paxos peers must agree on each, so
 * they send many requests through no bug of their own.
 */
public final class NeedlessProposals {
  private final int servers;

  /** The clients that wait for an operation. */
  private final Set<Integer> busy = new HashSet<>();

  private final Set<Integer> begun = new HashSet<>();
  private final Set<Integer> decided = new HashSet<>();

  /** Maps a server and a value to the last instance in which that server proposed it. */
  private final Map<List<Object>, Integer> proposed = new HashMap<>();

  private final List<Call> idle = new ArrayList<>();
  private final List<Call> doubled = new ArrayList<>();
  private int starts;
  private boolean wasCalled;

  private NeedlessProposals(int servers) {
    this.servers = servers;
  }

  /**
   * Blames the server and line of the last unnecessary proposal, if several were made while no
   * client waited, or if several duplicates make up at least half of all proposals. The store is
   * suspected before its Paxos peers, because those have passed part A.
   */
  public static Optional<Diagnosis> in(List<TraceEvent> events, Header header) {
    if (!StoreChecks.isFor(header) || !header.lab().isEmpty()) {
      return Optional.empty();
    }
    NeedlessProposals run = new NeedlessProposals(header.peers());
    events.forEach(run::see);
    if (run.idle.size() > 1) {
      String text =
          "%s was the first to start %d instance%s "
              + (run.wasCalled
                  ? "after the last client operation had completed"
                  : "although no client had called an operation");
      return Optional.of(diagnosis(run.idle, header, text));
    } else if (run.doubled.size() > 1 && 2 * run.doubled.size() >= run.starts) {
      String text =
          "%s proposed a value again in a new instance %d time%s, before any server knew the"
              + " decision of the previous attempt";
      return Optional.of(diagnosis(run.doubled, header, text));
    }
    return Optional.empty();
  }

  private void see(TraceEvent event) {
    if (event instanceof Call call && call.isStores()) {
      busy.add(call.peer());
      wasCalled = true;
      idle.clear(); // Earlier proposals may have served clients that were waiting then.
    } else if (event instanceof Result result && result.isStores()) {
      busy.remove(result.peer());
    } else if (event instanceof Result result && result.isChosen()) {
      decided.add(result.seq());
    } else if (event instanceof Call call && call.op().equals("start") && call.peer() < servers) {
      starts++;
      List<Object> which = List.of(call.peer(), String.valueOf(call.value()));
      Integer before = proposed.put(which, call.seq());
      if (begun.add(call.seq()) && busy.isEmpty()) {
        idle.add(call);
      }
      if (before != null && before < call.seq() && !decided.contains(before)) {
        doubled.add(call);
      }
    }
  }

  private static Diagnosis diagnosis(List<Call> needless, Header header, String text) {
    Call last = needless.get(needless.size() - 1);
    List<Call> its = needless.stream().filter(call -> call.peer() == last.peer()).toList();
    return Diagnosis.of(
        Cause.NEEDLESS_PROPOSAL,
        text.formatted(
            header.nodes().get(last.peer()).name(), its.size(), its.size() == 1 ? "" : "s"),
        last.peer(),
        last.at(),
        Stream.of(its.get(0), last));
  }
}
