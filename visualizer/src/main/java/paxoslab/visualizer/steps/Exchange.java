package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.selection.Round;
import paxoslab.wire.Messages;

/**
 * One phase of a ballot, or one announcement: a peer's equal requests with their replies. The peer
 * may ask the others one by one. Asking anybody a second time begins another exchange.
 *
 * @param isResend true if the peer has sent the same request in an earlier exchange
 * @param votes the votes for its requests, and the sender's own by a method call
 */
record Exchange(List<Round> rounds, List<Arrow> messages, boolean isResend, List<Vote> votes) {
  static List<Exchange> group(List<Round> rounds, Timeline run) {
    List<Exchange> exchanges = new ArrayList<>();
    Map<List<Object>, Exchange> latest = new HashMap<>();
    for (Round round : rounds) {
      List<Object> request =
          List.of(round.first().from(), Objects.requireNonNull(run.carries(round.start())));
      Exchange exchange = latest.get(request);
      if (exchange == null || !exchange.isContinuedBy(round, run)) {
        exchange =
            new Exchange(new ArrayList<>(), new ArrayList<>(), exchange != null, new ArrayList<>());
        if (!exchange.isResend) {
          Votes.of(run).forRequest(round.start()).stream()
              .filter(vote -> vote.arrival() < 0)
              .forEach(exchange.votes::add);
        }
        exchanges.add(exchange);
        latest.put(request, exchange);
      }
      exchange.rounds.add(round);
      for (Arrow message : round.messages()) {
        exchange.messages.add(message);
        Vote vote = Votes.of(run).shownBy(message.end());
        if (vote != null) {
          exchange.votes.add(vote);
        }
      }
    }
    return exchanges;
  }

  private boolean isContinuedBy(Round next, Timeline run) {
    boolean isPrompt = run.time(next.start()) - run.time(start()) < MessageActions.LATE_MICROS;
    return (isPrompt || !isResend)
        && rounds.stream()
            .flatMap(round -> round.requests().stream())
            .noneMatch(request -> next.asks(request.to()));
  }

  /** The vote for one of its requests that is cast at an event. */
  @Nullable Vote voteAt(int index, Votes all) {
    for (Vote vote : votes) {
      if (vote.arrival() >= 0 && all.castAt(vote) == index) {
        return vote;
      }
    }
    return null;
  }

  /** By the event at which the sender stops waiting for them, the promises that are too slow. */
  NavigableMap<Integer, Arrow> overduePromises(Timeline run) {
    NavigableMap<Integer, Arrow> promises = new TreeMap<>();
    for (Arrow reply : phase() == Phase.PREPARE ? messages : List.<Arrow>of()) {
      if (!reply.isHeard() && Messages.isYes(run.carries(reply.start()))) {
        run.matter().requestSend(reply.start()).stream()
            .flatMap(request -> run.run().eventsOfRequest(request, TraceEvent.Timeout.class))
            .map(TraceEvent::id)
            .filter(reply::isUnderWay)
            .forEach(timeout -> promises.put(timeout, reply));
      }
    }
    return promises;
  }

  int start() {
    return rounds.getFirst().start();
  }

  int sender() {
    return rounds.getFirst().first().from();
  }

  Phase phase() {
    return rounds.getFirst().first().phase();
  }
}
