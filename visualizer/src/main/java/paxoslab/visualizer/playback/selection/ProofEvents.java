package paxoslab.visualizer.playback.selection;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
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
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Selects the events for the diagram of a violation that comes with a step-by-step proof: the
 * captioned steps, their messages, and a little context. A <i>step</i> is one node's reaction to
 * one stimulus, and takes one column of the diagram. Most methods add to or remove from {@code
 * kept}, the indexes of the events to draw; {@code last} is the diagram's last event, and a lane is
 * a node's number. An arrow is a message, and {@code arrows().events(filter)} gives the events at
 * both ends of the matching ones.
 */
final class ProofEvents {
  /** With more lanes than this, a small diagram has no room for the step captions. */
  private static final int MAX_LANES = 3;

  private ProofEvents() {}

  /**
   * The events of a proof that the violation supplies step by step. Empty if it has fewer than two
   * captioned steps or the run has shards; the caller then finds the causes itself.
   */
  static Optional<BitSet> select(Finding finding, Timeline run) {
    Evidence proof = Evidence.of(finding, run);
    TreeSet<Integer> steps = new TreeSet<>(proof.steps().values());
    if (!Findings.suppliesProofSteps(finding, run)
        || steps.size() < 2
        || ShardHistory.of(run).isPresent()) {
      return Optional.empty();
    }
    int first = run.firstOfStep(steps.first());
    int last = run.lastOfStep(Math.max(steps.last(), run.eventOf(finding)));
    BitSet kept = withMessages(List.copyOf(proof.numbers().keySet()), last, run);
    // Uncaptioned evidence, such as a reply that a leader counts, needs only its own message.
    proof.events().stream().filter(i -> i >= first).forEach(kept::set);
    kept.or(
        run.arrows().events(arrow -> arrow.end() >= first && proof.events().contains(arrow.end())));
    if (finding.kind() == Finding.Kind.REPEATED) {
      focusOnRepeatedDeliveries(kept, steps, finding.peer(), last, run);
    } else {
      // An earlier reply to a client needs the reply that its server was waiting for.
      var stepsThatReplyToClients =
          steps.headSet(steps.last()).stream().filter(run::answersClient).map(run::firstOfStep);
      kept.or(withMessages(stepsThatReplyToClients.toList(), last, run));
    }
    // Without these events, a server would become leader for no visible reason.
    Roles.of(run).leadershipStarts(run).filter(i -> i > first && i < last).forEach(kept::set);
    addVotesFor(finding.peer(), kept, last, run);
    kept.andNot(run.arrows().events(Arrow::loopback));
    List<Integer> omittedLanes = bystanders(kept, proof, finding.facts(), run);
    kept.andNot(
        run.arrows()
            .events(
                arrow -> omittedLanes.contains(arrow.from()) || omittedLanes.contains(arrow.to())));
    kept.andNot(run.where(event -> omittedLanes.contains(event.peer())));
    steps.forEach(kept::set);
    // A candidate's term begins with its timeout.
    var candidacies = proof.events().stream().filter(ServerTable.of(run)::asksForVote);
    candidacies.map(i -> Origins.trigger(run, i)).filter(i -> i >= 0).forEach(kept::set);
    addPendingCalls(kept, last, run);
    return Optional.of(Origins.withCrashes(withRequests(kept, run), omittedLanes, run));
  }

  /**
   * For an operation that {@code server} executed twice, adds the deliveries that triggered the
   * proof's steps, and removes the messages to other servers, except replies that are steps
   * themselves.
   */
  private static void focusOnRepeatedDeliveries(
      BitSet kept, Set<Integer> steps, int server, int last, Timeline run) {
    Predicate<Arrow> isStep =
        arrow -> arrow.kind() == Arrow.Kind.REPLY && steps.contains(arrow.start());
    Predicate<Arrow> goesElsewhere = arrow -> !arrow.isOfClient(run) && arrow.to() != server;
    kept.andNot(run.arrows().events(isStep.negate().and(goesElsewhere)));
    var arrivals = steps.stream().map(i -> Origins.trigger(run, i)).filter(i -> i >= 0);
    kept.or(withMessages(arrivals.toList(), last, run));
  }

  /** Adds the votes whose requests are drawn, so that the reader sees whether they arrived. */
  private static void addVotesFor(int candidate, BitSet kept, int last, Timeline run) {
    Predicate<Arrow> isVote =
        arrow ->
            arrow.end() <= last
                && arrow.to() == candidate
                && ServerTable.of(run).isVote(arrow.start());
    Predicate<Arrow> requestIsDrawn =
        arrow -> kept.get(Math.max(0, Origins.trigger(run, arrow.start())));
    kept.or(run.arrows().events(isVote.and(requestIsDrawn)));
  }

  /** Adds the pending operation of each client that is drawn, which would otherwise seem idle. */
  private static void addPendingCalls(BitSet kept, int last, Timeline run) {
    for (TimelineOperation operation : Operations.of(run).all()) {
      boolean pending =
          operation.call() < last && (operation.isPending() || operation.result() > last);
      if (pending
          && kept.get(0, operation.call()).stream()
              .anyMatch(i -> run.lane(i) == operation.client())) {
        kept.set(operation.call());
      }
    }
  }

  /**
   * The servers that a crowded diagram omits, because no step names them or involves their
   * messages. A proof that counts votes needs all servers.
   */
  static List<Integer> bystanders(BitSet kept, Evidence proof, Facts facts, Timeline run) {
    long clients = kept.stream().map(run::lane).filter(run::isClient).distinct().count();
    if (run.peerLanes().size() + clients <= MAX_LANES || facts.countsVotes()) {
      return List.of();
    }
    Set<Integer> involved = new HashSet<>(facts.nodes());
    for (int index : proof.events().stream().filter(kept::get).toList()) {
      IntStream ends = IntStream.of(index, run.sent(index), run.matter().requestIndex(index));
      ends.filter(i -> i >= 0).map(run::lane).forEach(involved::add);
      boolean isLastEvent = index == kept.length() - 1;
      boolean receiverMatters = run.isClient(run.lane(index)) || isLastEvent;
      if (receiverMatters) {
        run.arrows().leaving(index).forEach(sent -> involved.add(sent.to()));
      }
    }
    return run.peerLanes().stream().filter(lane -> !involved.contains(lane)).toList();
  }

  /**
   * The given events, with the messages that they receive and send, and their client operations.
   */
  static BitSet withMessages(List<Integer> events, int last, Timeline run) {
    BitSet kept = new BitSet();
    for (int index : events) {
      kept.set(index);
      kept.or(run.arrows().events(incoming(index, run).or(outgoing(index, events, last, run))));
      for (TimelineOperation operation : Operations.of(run).at(List.of(index))) {
        kept.set(operation.call());
        if (!operation.isPending() && operation.result() <= last) {
          kept.set(operation.result());
        }
      }
    }
    return kept;
  }

  /**
   * Matches the message that arrives at an event and, if the event concerns a reply, its request.
   */
  private static Predicate<Arrow> incoming(int index, Timeline run) {
    boolean deliversReply = run.event(index) instanceof TraceEvent.DeliverReply;
    int reply = deliversReply ? Math.max(0, run.sent(index)) : index;
    int requestArrival =
        run.event(reply) instanceof TraceEvent.Reply ? Origins.trigger(run, reply) : index;
    return arrow -> arrow.end() >= 0 && (arrow.end() == index || arrow.end() == requestArrival);
  }

  /**
   * Matches the message that an event sends, and the rest of its broadcast, if they end in time.
   */
  private static Predicate<Arrow> outgoing(
      int index, List<Integer> events, int last, Timeline run) {
    boolean sendsRequest = run.event(index) instanceof TraceEvent.Send;
    return arrow -> {
      boolean isOwn = arrow.start() == index;
      boolean inBroadcast = sendsRequest && run.column(arrow.start()) == run.column(index);
      boolean endsInTime = arrow.end() >= 0 && arrow.end() <= last;
      if (!(isOwn || inBroadcast) || !endsInTime || arrow.copy()) {
        return false;
      } else if (arrow.isHeard()) {
        return true;
      }
      // A lost message can only explain a later step, and only if the diagram is about it or its
      // receiver.
      boolean receiverIsDrawn = events.stream().anyMatch(i -> run.lane(i) == arrow.to());
      return (isOwn || receiverIsDrawn) && arrow.start() < run.firstOfStep(last);
    };
  }

  /** Adds the request of each reply in {@code kept}, so that none is drawn without it. */
  static BitSet withRequests(BitSet kept, Timeline run) {
    for (Arrow reply : kept.stream().boxed().flatMap(run.arrows()::leaving).toList()) {
      boolean drawn = reply.end() < 0 || kept.get(reply.end());
      if (!drawn || reply.kind() != Arrow.Kind.REPLY) {
        continue;
      }
      int requestSend = run.matter().requestIndex(reply.start());
      List<Arrow> copies =
          run.arrows()
              .leaving(requestSend)
              .filter(arrow -> arrow.isHeard() && arrow.end() < reply.start())
              .toList();
      // If the request was duplicated, prefer the copy that triggered this reply.
      int handledArrival = copies.size() > 1 ? Origins.trigger(run, reply.start()) : -1;
      copies.stream()
          .min(Comparator.comparing(arrow -> arrow.end() != handledArrival))
          .ifPresent(request -> request.addTo(kept));
    }
    return kept;
  }
}
