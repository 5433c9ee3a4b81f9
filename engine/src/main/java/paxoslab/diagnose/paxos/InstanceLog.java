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
import paxoslab.diagnose.paxos.BallotAttempt.Exchange;
import paxoslab.topology.ActiveFaults;
import paxoslab.topology.FaultHistory;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;

/**
 * Collects from a trace everything that the peers did for one Paxos instance: their start calls,
 * their rounds, the choose messages that announce the decision, and who knows the decision. The
 * other classes of this package query it to explain why the instance isn't decided everywhere.
 *
 * <p>The invariant checks have a similar record, {@link paxoslab.check.ballots.BallotBook}, but it
 * omits unanswered and repeated requests to stay small. Those requests often explain a lack of
 * progress, so this class keeps them.
 */
public final class InstanceLog {
  private record ProposerBallot(int proposer, int ballot) {}

  /** The number of the instance. */
  final int seq;

  /** The number of peers. */
  final int peers;

  /** Each peer's first start call for this instance since it last restarted. */
  final Map<Integer, TraceEvent.Start> starts = new TreeMap<>();

  /** The rounds of all proposers, in the order of their first requests. */
  final List<BallotAttempt> attempts = new ArrayList<>();

  final List<Send> chooseRequests = new ArrayList<>();

  /**
   * For each peer, the event at which its {@code status} first returned CHOSEN since it last
   * restarted.
   */
  final Map<Integer, TraceEvent.StatusIs> chosen = new LinkedHashMap<>();

  final RunIndex run;

  /** The faults in force after the last event. */
  final ActiveFaults faults;

  /** The peers that have reported the instance as chosen or forgotten. */
  private final Set<Integer> settled = new HashSet<>();

  /**
   * The peers that the test controls. They don't run the student's code, and aren't expected to
   * decide.
   */
  private final Set<Integer> scripted = new HashSet<>();

  /** The latest round with each ballot, to which further requests with that ballot are added. */
  private final Map<ProposerBallot, BallotAttempt> byBallot = new HashMap<>();

  /** The event at which each peer last restarted, forgetting its start calls. */
  private final Map<Integer, Integer> restarts = new HashMap<>();

  private final long nowMicros;
  private final IntFunction<String> names;

  /**
   * Collects the attempts for one instance.
   *
   * @param nowMicros the virtual time at which the run stopped, which may be long after the last
   *     event
   * @param names maps a peer's index to its name
   */
  public InstanceLog(
      List<TraceEvent> events, int seq, int peers, long nowMicros, IntFunction<String> names) {
    this.seq = seq;
    this.peers = peers;
    this.nowMicros = nowMicros;
    this.names = names;
    this.faults = new FaultHistory(events, peers).atEnd();
    this.run = new RunIndex(events);
    events.forEach(this::recordEvent);
  }

  private void recordEvent(TraceEvent event) {
    boolean isScriptedByTest = event.at() == Location.Scripted.BY_TEST;
    if (isScriptedByTest) {
      scripted.add(event.peer());
    }
    if (event instanceof TraceEvent.Start start && start.seq() == seq) {
      starts.putIfAbsent(start.peer(), start);
    } else if (event instanceof Send send) {
      boolean isPaxosMessage = !Messages.isOfStore(send.msg());
      if (isPaxosMessage && Messages.seq(send.msg()) == seq) {
        recordRequest(send);
      }
    } else if (event instanceof TraceEvent.StatusIs result && result.seq() == seq) {
      if (result.isChosen()) {
        chosen.putIfAbsent(result.peer(), result);
      }
      if (result.isChosen() || result.fate() == Fate.FORGOTTEN) {
        settled.add(result.peer());
      }
    } else if (event instanceof TraceEvent.Restart restart && !restart.memory()) {
      recordRestart(restart.peer(), restart.id());
    }
  }

  /**
   * Resets a peer that restarted without its memory: the application calls start again, and the
   * peer may have to relearn the decision.
   */
  private void recordRestart(int peer, int restart) {
    restarts.put(peer, restart);
    byBallot.keySet().removeIf(key -> key.proposer() == peer);
    starts.remove(peer);
    chosen.remove(peer);
    settled.remove(peer);
  }

  private void recordRequest(Send send) {
    int ballot = Messages.ballot(send.msg());
    if (send.msg() instanceof ChooseArgs) {
      chooseRequests.add(send);
    } else if (ballot >= 0) {
      // Only prepares and accepts have a ballot.
      ProposerBallot key = new ProposerBallot(send.from(), ballot);
      BallotAttempt attempt = byBallot.get(key);
      if (attempt == null || (send.msg() instanceof PrepareArgs && attempt.isEndedBy(send))) {
        attempt = new BallotAttempt(send.from(), ballot);
        attempts.add(attempt);
        byBallot.put(key, attempt);
      }
      attempt.addRequest(Exchange.of(send, run));
    }
  }

  int majority() {
    return peers / 2 + 1;
  }

  boolean hasMajority(BallotAttempt.Phase phase) {
    return phase.voters().size() >= majority();
  }

  /** A proposer's attempts since its last restart; the crash ended the earlier ones. */
  List<BallotAttempt> attemptsOf(int proposer) {
    int restart = restarts.getOrDefault(proposer, TraceEvent.NONE);
    return attempts.stream()
        .filter(attempt ->
            attempt.proposer == proposer && attempt.latestPhase().lastRequest().id() > restart)
        .toList();
  }

  /**
   * Returns the words to append to a sentence about a peer's rounds if the peer has restarted, or
   * else "".
   */
  String sinceRestart(int peer) {
    return restarts.containsKey(peer) ? " since it restarted" : "";
  }

  /** Live peers that don't know the decision. */
  List<Integer> peersWithoutDecision() {
    return IntStream.range(0, peers)
        .filter(peer -> !faults.isDown(peer) && !settled.contains(peer) && !scripted.contains(peer))
        .boxed()
        .toList();
  }

  /** True if the peer runs the student's code, is alive, and can reach a majority. */
  boolean canMakeProgress(int peer) {
    return !scripted.contains(peer) && faults.reachesMajority(peer);
  }

  /** The promises and acceptances that an acceptor gave before this rejection. */
  Stream<Exchange> votesBefore(Exchange rejection) {
    return attempts.stream()
        .flatMap(attempt -> Stream.of(attempt.prepare, attempt.accept))
        .flatMap(phase -> phase.exchanges.stream())
        .filter(exchange -> exchange.send().to() == rejection.send().to())
        // Consider every reply, because a duplicated request may be answered twice, differently.
        .flatMap(exchange ->
            run.eventsOfRequest(exchange.send(), TraceEvent.Reply.class)
                .map(reply -> new Exchange(exchange.send(), reply, /* replyArrival= */ null)))
        .filter(exchange -> BallotAttempt.isVote(exchange.reply()))
        .filter(exchange -> exchange.answeredAt() < rejection.answeredAt());
  }

  String name(int peer) {
    return names.apply(peer);
  }

  /** Returns a list such as {@code p0, p1 and p4}. */
  String names(Collection<Integer> peerIndices) {
    return Phrases.joinWithAnd(peerIndices.stream().map(this::name).toList());
  }

  boolean isPast(long micros) {
    return micros < nowMicros;
  }

  /** True if the event is so long ago that every call made at that time has ended. */
  boolean isOld(TraceEvent event) {
    return VirtualTime.isLongAgo(event.t(), nowMicros);
  }
}
