package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;

/** Selects the events for the diagram of an invariant's proof: its steps and their messages. */
final class ProofEvents {
  /** With more lanes than this, a small diagram has no room for the step captions. */
  private static final int LANES = 3;

  private ProofEvents() {}

  /**
   * The events of a proof that the violation supplies step by step. Empty if it has fewer than two
   * captioned steps or the run has shards; the caller then finds the causes itself.
   */
  static Optional<BitSet> of(Finding finding, Timeline run) {
    Evidence proof = Evidence.of(finding, run);
    TreeSet<Integer> steps = new TreeSet<>(proof.steps().values());
    if (!Findings.isWorded(finding, run) || steps.size() < 2 || ShardHistory.of(run).isPresent()) {
      return Optional.empty();
    }
    int first = run.firstOfStep(steps.first());
    int last = run.lastOfStep(Math.max(steps.last(), run.indexOf(finding)));
    var captioned = proof.numbers().entrySet().stream().filter(event -> event.getValue() > 0);
    BitSet kept = around(captioned.map(Map.Entry::getKey).toList(), last, run);
    // For other evidence, such as the replies that a leader counts, the events are enough.
    proof.numbers().keySet().stream().filter(i -> i >= first).forEach(kept::set);
    kept.or(run.arrows().events(a -> a.end() >= first && proof.numbers().containsKey(a.end())));
    if (finding.kind() == Finding.Kind.REPEATED) {
      // Only the requests that deliver the same operation twice matter, not other receivers.
      Predicate<Arrow> isStep = a -> a.kind() == Arrow.Kind.REPLY && steps.contains(a.start());
      kept.andNot(
          run.arrows()
              .events(isStep.negate().and(a -> !a.isOfClient(run) && a.to() != finding.peer())));
      var arrivals = steps.stream().map(i -> Origins.trigger(run, i)).filter(i -> i >= 0);
      kept.or(around(arrivals.toList(), last, run));
    } else {
      // An earlier reply to a client needs the reply that its server was waiting for.
      var woken =
          steps.headSet(steps.last()).stream().filter(run::answersClient).map(run::firstOfStep);
      kept.or(around(woken.toList(), last, run));
    }
    // Without these a lane would change for no reason.
    Roles.of(run).begins(run).filter(i -> i > first && i < last).forEach(kept::set);
    // The table shows these votes, whether their candidate has them or not.
    Predicate<Arrow> due =
        a -> a.end() <= last && a.to() == finding.peer() && ServerTable.of(run).isVote(a.start());
    kept.or(
        run.arrows().events(due.and(a -> kept.get(Math.max(0, Origins.trigger(run, a.start()))))));
    kept.andNot(run.arrows().events(Arrow::loopback));
    List<Integer> idle = bystanders(kept, proof, finding.facts(), run);
    kept.andNot(run.arrows().events(a -> idle.contains(a.from()) || idle.contains(a.to())));
    kept.andNot(run.where(event -> idle.contains(event.peer())));
    steps.forEach(kept::set);
    // A candidate's term begins with its timeout.
    var candidacies = proof.numbers().keySet().stream().filter(ServerTable.of(run)::asksForVote);
    candidacies.map(i -> Origins.trigger(run, i)).filter(i -> i >= 0).forEach(kept::set);
    // A client that has a lane would seem idle without the operation for which it is waiting.
    for (ClientOperation one : Operations.of(run).all()) {
      boolean open = one.call() < last && (one.isPending() || one.result() > last);
      if (open && kept.get(0, one.call()).stream().anyMatch(i -> run.lane(i) == one.client())) {
        kept.set(one.call());
      }
    }
    return Optional.of(withCrashes(withRequests(kept, run), idle, run));
  }

  /**
   * Adds the crashes and restarts between the first and last kept event, except on the {@code idle}
   * lanes.
   */
  static BitSet withCrashes(BitSet kept, List<Integer> idle, Timeline run) {
    BitSet crashes = run.where(event -> Origins.isCrash(event) && !idle.contains(event.peer()));
    int first = kept.nextSetBit(0);
    crashes.get(0, kept.length()).stream().filter(i -> i > first).forEach(kept::set);
    return kept;
  }

  /**
   * The servers that a crowded diagram omits, because no step names them or involves their
   * messages. A proof that counts votes needs all servers.
   */
  static List<Integer> bystanders(BitSet kept, Timeline run) {
    Evidence proof = Evidence.of(run);
    Facts facts = Findings.main(run.trace()).map(Finding::facts).orElse(Facts.NONE);
    return bystanders(kept, proof, facts, run);
  }

  private static List<Integer> bystanders(BitSet kept, Evidence proof, Facts facts, Timeline run) {
    long clients = kept.stream().map(run::lane).filter(run::isClient).distinct().count();
    if (run.peerLanes().size() + clients <= LANES || facts.countsVotes()) {
      return List.of();
    }
    Set<Integer> cast = new HashSet<>(facts.nodes());
    for (int index : proof.numbers().keySet().stream().filter(kept::get).toList()) {
      IntStream ends = IntStream.of(index, run.sent(index), run.matter().sentAt(index));
      ends.filter(i -> i >= 0).map(run::lane).forEach(cast::add);
      boolean aims = run.isClient(run.lane(index)) || index == kept.length() - 1;
      run.arrows().leaving(index).filter(any -> aims).forEach(sent -> cast.add(sent.to()));
    }
    return run.peerLanes().stream().filter(lane -> !cast.contains(lane)).toList();
  }

  /** The given events with their requests and replies that arrive by event {@code last}. */
  static BitSet around(List<Integer> events, int last, Timeline run) {
    BitSet kept = new BitSet();
    for (int index : events) {
      boolean hears = run.event(index) instanceof TraceEvent.DeliverReply;
      int reply = hears ? Math.max(0, run.sent(index)) : index;
      int got = run.event(reply) instanceof TraceEvent.Reply ? Origins.trigger(run, reply) : index;
      boolean asks = run.event(index) instanceof TraceEvent.Send;
      // In a broadcast, a lost message matters if it is the given event, or its receiver has one of
      // the given events.
      Predicate<Arrow> matters =
          a ->
              a.start() == index
                  || a.isHeard()
                  || events.stream().anyMatch(i -> run.lane(i) == a.to());
      Predicate<Arrow> beside = a -> asks && run.column(a.start()) == run.column(index);
      Predicate<Arrow> leaves =
          beside
              .or(a -> a.start() == index)
              .and(matters)
              .and(a -> !a.copy() && (a.isHeard() || a.start() < run.firstOfStep(last)));
      Predicate<Arrow> comes = a -> a.end() >= 0 && (a.end() == index || a.end() == got);
      kept.or(run.arrows().events(comes.or(leaves.and(a -> a.end() >= 0 && a.end() <= last))));
      kept.set(index);
      // Keep the call, because a client's request starts from its operation's bar.
      for (ClientOperation one : Operations.of(run).at(List.of(index))) {
        kept.set(one.call());
        kept.set(one.isPending() || one.result() > last ? one.call() : one.result());
      }
    }
    return kept;
  }

  /** Adds the request of each reply in {@code kept}, so that none is drawn without it. */
  static BitSet withRequests(BitSet kept, Timeline run) {
    for (Arrow reply : kept.stream().boxed().flatMap(run.arrows()::leaving).toList()) {
      boolean drawn = reply.end() < 0 || kept.get(reply.end());
      int asked =
          drawn && reply.kind() == Arrow.Kind.REPLY ? run.matter().sentAt(reply.start()) : -1;
      List<Arrow> copies =
          run.arrows().leaving(asked).filter(a -> a.isHeard() && a.end() < reply.start()).toList();
      int handled = copies.size() > 1 ? Origins.trigger(run, reply.start()) : -1;
      copies.stream()
          .min(Comparator.comparing(a -> a.end() != handled))
          .ifPresent(request -> request.addTo(kept));
    }
    return kept;
  }
}
