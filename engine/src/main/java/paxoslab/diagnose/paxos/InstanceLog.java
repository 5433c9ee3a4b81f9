package paxoslab.diagnose.paxos;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.api.PrepareArgs;
import paxoslab.diagnose.Names;
import paxoslab.diagnose.Reachability;
import paxoslab.diagnose.paxos.BallotAttempt.Exchange;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;

/**
 * Collects from a trace the peers' attempts to decide one instance and spread the decision.
 *
 * <p>The reason for a lack of progress often shows in unanswered or repeated requests. The
 * invariant checks' {@link paxoslab.check.ballots.BallotBook} would grow too large if it kept
 * those.
 */
public final class InstanceLog {
  final int seq;
  final int peers;

  /** Each peer's first start call for this instance. */
  final Map<Integer, TraceEvent.Call> starts = new TreeMap<>();

  /** In the order of their first requests. */
  final List<BallotAttempt> attempts = new ArrayList<>();

  final List<Send> chooseRequests = new ArrayList<>();

  /** Each peer's first CHOSEN status. */
  final Map<Integer, TraceEvent.Result> chosen = new LinkedHashMap<>();

  final RunIndex run;
  final Reachability network;
  private final Set<Integer> settled = new HashSet<>();

  /** The peers that the test scripts, which aren't expected to decide. */
  private final Set<Integer> scripted = new HashSet<>();

  private final Map<List<Integer>, BallotAttempt> byBallot = new HashMap<>();

  /** The event at which each peer last restarted, forgetting its start calls. */
  private final Map<Integer, Integer> restarts = new HashMap<>();

  private final long now;
  private final IntFunction<String> names;

  /**
   * Collects the attempts for one instance.
   *
   * @param now virtual time, in microseconds; the last event may be long ago
   * @param names maps a peer's index to its name
   */
  public InstanceLog(
      List<TraceEvent> events, int seq, int peers, long now, IntFunction<String> names) {
    this.seq = seq;
    this.peers = peers;
    this.now = now;
    this.names = names;
    this.network = new Reachability(peers);
    this.run = new RunIndex(events);
    events.forEach(this::see);
  }

  private void see(TraceEvent event) {
    network.see(event);
    if (TraceEvent.PLAYED.equals(event.at())) {
      scripted.add(event.peer());
    }
    if (event instanceof TraceEvent.Call call) {
      if (call.op().equals("start") && call.seq() == seq && !call.isStores()) {
        starts.putIfAbsent(call.peer(), call);
      }
    } else if (event instanceof Send send) {
      if (!Messages.isOfStore(send.msg()) && Messages.seq(send.msg()) == seq) {
        sent(send);
      }
    } else if (event instanceof TraceEvent.Result result && result.seq() == seq) {
      if (result.isChosen()) {
        chosen.putIfAbsent(result.peer(), result);
      }
      if (result.isChosen() || result.fate() == Fate.FORGOTTEN) {
        settled.add(result.peer());
      }
    } else if (event instanceof TraceEvent.Restart restart && !restart.memory()) {
      crashed(restart.peer(), restart.id());
    }
  }

  /**
   * Resets a restarted peer: the application calls start again, and the peer may have to relearn
   * the decision.
   */
  private void crashed(int peer, int restart) {
    restarts.put(peer, restart);
    byBallot.keySet().removeIf(key -> key.get(0) == peer);
    starts.remove(peer);
    chosen.remove(peer);
    settled.remove(peer);
  }

  private void sent(Send send) {
    int ballot = Messages.ballot(send.msg());
    if (send.msg() instanceof ChooseArgs) {
      chooseRequests.add(send);
    } else if (ballot >= 0) {
      boolean first = send.msg() instanceof PrepareArgs;
      List<Integer> key = List.of(send.from(), ballot);
      BallotAttempt attempt = byBallot.get(key);
      if (attempt == null || (first && attempt.isOver(send))) {
        attempt = new BallotAttempt(send.from(), ballot);
        attempts.add(attempt);
        byBallot.put(key, attempt);
      }
      attempt.ask(Exchange.of(send, run));
    }
  }

  int majority() {
    return peers / 2 + 1;
  }

  boolean isMajority(BallotAttempt.Phase phase) {
    return phase.yes().size() >= majority();
  }

  /** A proposer's attempts since its last restart; the crash ended the earlier ones. */
  List<BallotAttempt> attemptsOf(int proposer) {
    int restart = restarts.getOrDefault(proposer, TraceEvent.NONE);
    return attempts.stream()
        .filter(attempt -> attempt.proposer == proposer && attempt.latest().last().id() > restart)
        .toList();
  }

  /** Returns a phrase that limits a statement to {@link #attemptsOf}, or "" without a restart. */
  String sinceRestart(int peer) {
    return restarts.containsKey(peer) ? " since it restarted" : "";
  }

  /** Live peers that don't know the decision. */
  List<Integer> behind() {
    return IntStream.range(0, peers)
        .filter(
            peer -> !network.isDead(peer) && !settled.contains(peer) && !scripted.contains(peer))
        .boxed()
        .toList();
  }

  /** True if the peer runs the student's code, is alive, and can reach a majority. */
  boolean isAble(int peer) {
    return !network.isDead(peer) && !scripted.contains(peer) && network.reached(peer) >= majority();
  }

  /** The promises and acceptances that an acceptor gave before this rejection. */
  Stream<Exchange> yesBefore(Exchange rejection) {
    return attempts.stream()
        .flatMap(attempt -> Stream.of(attempt.prepare, attempt.accept))
        .flatMap(phase -> phase.asked.stream())
        .filter(one -> one.send().to() == rejection.send().to())
        // A duplicate may get a different reply from the one that its sender received.
        .flatMap(
            one ->
                run.about(one.send(), TraceEvent.Reply.class)
                    .map(reply -> new Exchange(one.send(), reply, null)))
        .filter(one -> BallotAttempt.isYes(one.reply()))
        .filter(one -> one.answeredAt() < rejection.answeredAt());
  }

  String name(int peer) {
    return names.apply(peer);
  }

  /** Returns a list such as {@code p0, p1 and p4}. */
  String names(Collection<Integer> some) {
    return Names.listed(some.stream().map(this::name).toList());
  }

  boolean isPast(long micros) {
    return micros < now;
  }

  boolean isOld(TraceEvent event) {
    return VirtualTime.isLongAgo(event.t(), now);
  }
}
