package paxoslab.visualizer.branch;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * A Paxos proposer's accept request, and the origin of its value.
 *
 * @param index the send index of the request
 * @param reports the promises of its round that have reported a value by then
 */
record Proposal(Timeline run, int index, AcceptArgs accept, List<Arrow> reports) {
  /** The proposal sent at an event; empty if the event sends no accept request. */
  static Optional<Proposal> at(int index, Timeline run) {
    if (!(run.carries(index) instanceof AcceptArgs accept)) {
      return Optional.empty();
    }
    List<Arrow> reports =
        run.arrows().stream()
            .filter(a -> a.isHeard() && a.end() < index && run.bringsValue(a.start()))
            .filter(a -> a.to() == run.lane(index) && run.matter().ballot(a.start()) == accept.n())
            .filter(a -> run.matter().instance(a.start()) == accept.seq())
            .toList();
    return Optional.of(new Proposal(run, index, accept, reports));
  }

  /**
   * Captions, by event index, for peers that ignore the highest reported value or accept below
   * their promise.
   */
  static SortedMap<Integer, String> violations(Timeline run) {
    SortedMap<Integer, String> breaches = new TreeMap<>();
    for (Arrow message : run.arrows()) {
      int i = message.start();
      String who = run.laneName(message.from());
      int ballot = run.matter().ballot(i);
      int promised = Acceptors.of(run).at(i, run.matter().instance(i), message.from()).np();
      if (run.carries(i) instanceof AcceptReply reply && reply.ok() && promised > ballot) {
        breaches.put(i, "%s promised %d, but accepts %d".formatted(who, promised, ballot));
      }
      at(i, run).flatMap(Proposal::ignores).ifPresent(words -> breaches.put(i, words));
    }
    return breaches;
  }

  /** A caption if the proposed value isn't the highest-ballot value that a promise reported. */
  Optional<String> ignores() {
    return reports.stream()
        .map(promise -> (PrepareReply) Objects.requireNonNull(run.carries(promise.start())))
        .max(Comparator.comparing(PrepareReply::na))
        .filter(highest -> !accept.v().equals(highest.va()))
        .map(
            highest ->
                ValueLabel.of(highest.va(), Wording.LABEL_VALUE, run) + " at " + highest.na())
        .map(its -> run.laneName(proposer()) + " hears of " + its + ", but proposes " + value());
  }

  int proposer() {
    return run.lane(index);
  }

  String value() {
    return ValueLabel.of(accept.v(), Wording.LABEL_VALUE, run);
  }

  /** The name of the last peer whose promise has reported the value. */
  private Optional<String> reporter() {
    return reports.stream()
        .filter(a -> run.carries(a.start()) instanceof PrepareReply p && accept.v().equals(p.va()))
        .reduce((earlier, later) -> later)
        .map(promise -> run.laneName(promise.from()));
  }

  /** The value that the proposer's application passed to start. */
  private @Nullable Object own() {
    Predicate<TraceEvent> starts =
        e -> e instanceof Call call && call.value() != null && call.seq() == accept.seq();
    return run.last(index, proposer(), starts).map(start -> ((Call) start).value()).orElse(null);
  }

  /** True if it gives up its own value for one that a promise has reported. */
  boolean adopts() {
    return own() != null && !accept.v().equals(own()) && reporter().isPresent();
  }

  /**
   * The caption for a run in which a bug could have lost the value, but a promise still reports it.
   */
  String stillReported(int parting) {
    String early = reports.stream().allMatch(one -> one.start() < parting) ? " earlier" : "";
    String brings = "'s" + early + " promise brings " + value() + " to " + run.laneName(proposer());
    return reporter().map(peer -> peer + brings).orElseGet(this::describe);
  }

  String describe() {
    String who = run.laneName(proposer());
    String own = ValueLabel.of(own(), Wording.LABEL_VALUE, run);
    String action = adopts() ? who + " gives up its own " + own : who + " proposes " + value();
    return reporter()
        .map(peer -> "%s's promise has reported %s, so %s".formatted(peer, value(), action))
        .orElse(
            reports.isEmpty() && run.hasBallots()
                ? "No promise has reported a value, so " + action
                : action);
  }
}
