package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Stream;
import paxoslab.api.Fate;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;

/**
 * Finds the {@link Campaign}s of a run's Paxos proposers, which of them are rivals, and who
 * preempts whom. An answer for an event depends on no later event, so that a live run gives nothing
 * away.
 */
public final class Campaigns {
  private final Timeline run;
  private final Map<Slot, Contest> contests = new HashMap<>();

  /** The proposers that have had a rival in any instance, in that order. */
  private final List<Integer> rivals = new ArrayList<>();

  private final Map<Campaign, Preemption> preemptions = new LinkedHashMap<>();

  /**
   * The moment from which a campaign lacks a majority, because of higher ballots.
   *
   * @param rival the proposer of the highest of them
   * @param acceptors how many acceptors have turned to one
   */
  public record Preemption(int index, Campaign loser, int rival, int acceptors) {}

  /** An instance of one replica group. */
  private record Slot(Optional<Header.Group> group, int instance) {}

  /** The campaigns for one instance. */
  private static final class Contest {
    /** By proposer, its campaigns by their first event. */
    final Map<Integer, NavigableMap<Integer, Campaign>> campaigns = new TreeMap<>();

    /** By proposer, the first event at which it had a rival. */
    final Map<Integer, Integer> rivalSince = new HashMap<>();
  }

  public static Campaigns of(Timeline run) {
    return run.cached(Campaigns.class, () -> new Campaigns(run));
  }

  private Campaigns(Timeline run) {
    this.run = run;
    for (int index = 0; run.hasBallots() && index < run.size(); index++) {
      Phase phase = run.phase(index);
      if (run.event(index) instanceof TraceEvent.Send
          && run.matter().paxosInstance(index) >= 0
          && phase != null
          && phase.isVoting()) {
        observeRequest(index);
      }
      for (Vote vote : Votes.of(run).touching(index)) {
        if (Votes.of(run).castAt(vote) == index) {
          findPreemptions(vote, index);
        }
      }
    }
  }

  private void observeRequest(int send) {
    int instance = run.matter().instance(send);
    int lane = run.lane(send);
    int ballot = run.matter().ballot(send);
    Contest contest =
        contests.computeIfAbsent(new Slot(run.group(lane), instance), _ -> new Contest());
    if (latest(instance, lane, send).filter(last -> last.ballot() >= ballot).isPresent()) {
      return;
    }
    contest
        .campaigns
        .computeIfAbsent(lane, _ -> new TreeMap<>())
        .put(send, new Campaign(instance, lane, ballot, send));
    List<Campaign> running = inGroup(instance, lane, send).toList();
    if (running.size() > 1) {
      for (Campaign rival : running) {
        contest.rivalSince.putIfAbsent(rival.proposer(), send);
        if (!rivals.contains(rival.proposer())) {
          rivals.add(rival.proposer());
        }
      }
    }
  }

  private void findPreemptions(Vote vote, int index) {
    List<Integer> acceptors =
        run.group(vote.acceptor()).map(Header.Group::nodes).orElse(run.peerLanes());
    for (Campaign campaign : inGroup(vote.instance(), vote.acceptor(), index).toList()) {
      List<Vote> defections = new ArrayList<>();
      acceptors.forEach(lane -> defection(campaign, lane, index).ifPresent(defections::add));
      if (2 * (acceptors.size() - defections.size()) <= acceptors.size()) {
        int rival =
            defections.stream().max(Comparator.comparingInt(Vote::ballot)).orElseThrow().proposer();
        preemptions.putIfAbsent(
            campaign, new Preemption(index, campaign, rival, defections.size()));
      }
    }
  }

  /** An acceptor's vote for a rival's higher ballot, unless it has accepted this one before. */
  private Optional<Vote> defection(Campaign campaign, int acceptor, int index) {
    Votes votes = Votes.of(run);
    boolean hasAccepted =
        votes.inPhase(campaign.instance(), campaign.ballot(), Phase.ACCEPT).stream()
            .anyMatch(
                vote -> vote.acceptor() == acceptor && vote.granted() && vote.place() <= index);
    return votes.grantsInForce(campaign.instance(), acceptor, index).reversed().stream()
        .filter(vote -> !hasAccepted && votes.castAt(vote) <= index)
        .filter(vote -> vote.ballot() > campaign.ballot() && vote.proposer() != campaign.proposer())
        .findFirst();
  }

  private Contest contest(int instance, int lane) {
    return contests.getOrDefault(new Slot(run.group(lane), instance), new Contest());
  }

  /** A proposer's last campaign since it restarted, even if that is over. */
  public Optional<Campaign> latest(int instance, int proposer, int index) {
    return Optional.ofNullable(contest(instance, proposer).campaigns.get(proposer))
        .map(campaigns -> campaigns.floorEntry(index))
        .map(Map.Entry::getValue)
        .filter(campaign -> run.lifeAt(index, proposer) <= campaign.start());
  }

  /** A proposer's campaign after an event; empty if it is down or knows the outcome. */
  public Optional<Campaign> running(int instance, int proposer, int index) {
    return latest(instance, proposer, index)
        .filter(_ -> !run.faultsAfter(index).isDown(proposer))
        .filter(_ -> {
          Fate fate = Acceptors.of(run).at(index, instance, proposer).fate();
          return fate == null || fate == Fate.PENDING;
        });
  }

  /** The running campaigns in the replica group of a server. */
  public Stream<Campaign> inGroup(int instance, int lane, int index) {
    return contest(instance, lane).campaigns.keySet().stream()
        .flatMap(proposer -> running(instance, proposer, index).stream());
  }

  /**
   * A proposer's number among the run's rivals, from 0; empty if it has had none in an instance.
   */
  public OptionalInt rivalNumber(int instance, int proposer, int index) {
    Map<Integer, Integer> rivalSince = contest(instance, proposer).rivalSince;
    return rivalSince.getOrDefault(proposer, Integer.MAX_VALUE) <= index
        ? OptionalInt.of(rivals.indexOf(proposer))
        : OptionalInt.empty();
  }

  /** All preemptions, in the order of their events. */
  public List<Preemption> preemptions() {
    return List.copyOf(preemptions.values());
  }

  public Optional<Preemption> preemption(Campaign campaign, int index) {
    return Optional.ofNullable(preemptions.get(campaign)).filter(found -> found.index() <= index);
  }

  /**
   * The rival that has made a campaign fail by an event. A proposer may give up after one
   * rejection, although a majority is still to be had.
   */
  public Optional<Integer> victor(Campaign campaign, int index) {
    return preemption(campaign, index)
        .map(Preemption::rival)
        .or(() ->
            Stream.of(Phase.PREPARE, Phase.ACCEPT)
                .flatMap(phase ->
                    Votes.of(run).inPhase(campaign.instance(), campaign.ballot(), phase).stream())
                .filter(vote -> vote.proposer() == campaign.proposer() && !vote.granted())
                .filter(vote -> hasArrived(vote, index))
                .flatMap(vote -> defection(campaign, vote.acceptor(), vote.index()).stream())
                .map(Vote::proposer)
                .findFirst());
  }

  private boolean hasArrived(Vote vote, int index) {
    return run.arrows()
        .leaving(vote.index())
        .anyMatch(reply -> reply.isHeard() && reply.end() <= index);
  }
}
