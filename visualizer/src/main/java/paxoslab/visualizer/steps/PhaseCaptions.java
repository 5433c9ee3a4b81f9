package paxoslab.visualizer.steps;

import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Tally;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.wire.Brief;

/**
 * Words the {@link Claim}s of a Paxos phase, such as "p3 has 2 promises for ballot 8, and needs 3".
 * The first clause names the ballot, and the others refer to it.
 */
final class PhaseCaptions {
  private final Timeline run;
  private final Votes votes;
  private final Proposers proposers;
  private final Action action;
  private final String sender;

  /** The index of the action's first request. */
  private final int send;

  private final int ballot;
  private final boolean isPrepare;

  PhaseCaptions(Timeline run, Action action) {
    this.run = run;
    this.votes = Votes.of(run);
    this.proposers = Proposers.of(run);
    this.action = action;
    this.sender = run.laneName(action.lane());
    this.send = run.matter().requestIndex(action.firstArrow().start());
    this.ballot = run.matter().ballot(send);
    this.isPrepare = action.firstArrow().phase() == Phase.PREPARE;
  }

  String caption() {
    StringJoiner text = new StringJoiner("; ");
    for (Claim claim : action.claims()) {
      if (claim.kind() != Claim.Kind.ADOPTED) {
        text.add(clause(claim, /* isFirst= */ text.length() == 0));
      }
    }
    return text
        + lateRequestSuffix()
        + (isPrepare && !has(Claim.Kind.PROPOSED) ? phaseTwoSuffix() : lateReportSuffix());
  }

  private boolean hasTimedOut(int request) {
    return Origins.timerTrigger(run, request) >= 0;
  }

  private String time(int index) {
    return VirtualTime.formatPrecise(run.time(index));
  }

  private boolean has(Claim.Kind kind) {
    return action.claims().stream().anyMatch(claim -> claim.kind() == kind);
  }

  private String phaseTwoSuffix() {
    int accept = proposers.firstAccept(send);
    return has(Claim.Kind.GRANTED) && accept >= 0 && accept < action.index()
        ? "; " + sender + " has already begun phase 2"
        : "";
  }

  /** Beside a promise that reports another value, the proposer would seem to break the rule. */
  private String lateReportSuffix() {
    int accept = ballot < 0 ? -1 : proposers.firstAccept(send);
    if (accept < 0 || !(isPrepare || send == accept || action.layer().events().get(accept))) {
      return "";
    }
    List<Integer> voters =
        proposers.missedReports(accept).stream()
            .filter(promise -> votes.castAt(promise) <= action.index())
            .map(Vote::acceptor)
            .toList();
    return voters.isEmpty()
        ? ""
        : "; %s picked its value without the promise of %s".formatted(sender, names(voters));
  }

  /** A peer that asks the others one by one would seem to reuse an old ballot. */
  private String lateRequestSuffix() {
    int first = proposers.firstRequest(send);
    return ballot >= 0 && run.time(send) - run.time(first) >= MessageActions.LATE_MICROS
        ? "; %s asked %s, in a phase that began at %s"
            .formatted(
                sender,
                hasTimedOut(send) ? "after a timeout" : "only at " + time(send),
                time(first))
        : "";
  }

  private String clause(Claim claim, boolean isFirst) {
    List<Integer> voters = claim.votes().stream().map(Vote::acceptor).toList();
    List<Integer> lanes = claim.events().stream().map(run::lane).toList();
    String name = requestName();
    return switch (claim.kind()) {
      case SENT -> sender + " sends " + ReplyCaptions.quotedLabel(action.firstArrow(), run);
      case MISSED ->
          (isFirst ? "%s's %s doesn't reach %s" : "the network also loses %s's %s to %s")
              .formatted(sender, name, names(arrows(claim).stream().map(Arrow::to).toList()));
      case GRANTED -> grant(claim, voters) + delay(claim);
      case REJECTED -> rejection(claim, voters, isFirst);
      case REPEATED ->
          subject(voters, "get") + " " + owner(voters) + name + " again" + delay(claim);
      case COUNTED -> isFirst ? promiseCount() : receivedPromises();
      case PROPOSED, ADOPTED -> proposal(claim.events().getFirst());
      case MAJORITY -> majority(claim.events().getFirst(), voters);
      case MINORITY -> grant(claim, voters) + ", which is no majority";
      case ARRIVED ->
          "%s gets a late reply to %s from %s"
              .formatted(sender, name, names(arrows(claim).stream().map(Arrow::from).toList()));
      case DROPPED -> drop(claim, voters, isFirst);
      case ABANDONED -> "%s stops waiting for %s".formatted(sender, replies(voters, isFirst));
      case STRANDED -> sender + " has crashed";
      case OVERTAKEN -> overtaking(claim, voters);
      case LEARNED ->
          subject(lanes, "learn")
              + " "
              + label(run.matter().value(send))
              + (lanes.size() == 1 ? sourceOfDecision(claim.events().getFirst(), run) : "");
      case INFORMED ->
          "%s that %s is done up to instance %d"
              .formatted(subject(lanes, "hear"), sender, run.matter().instance(send));
      case FORGOT -> new ChangeCaptions(run).describeRisesOfMin(claim.events());
    };
  }

  /**
   * The replies from which a proposer learns have no arrows, because they belong to its phase 2.
   */
  static String sourceOfDecision(int index, Timeline run) {
    Proposers proposers = Proposers.of(run);
    return IntStream.rangeClosed(run.firstOfStep(index), index)
        .mapToObj(event -> proposers.votesByAction().getOrDefault(event, List.of()))
        .filter(replies ->
            !replies.isEmpty() && replies.getFirst().phase() == Phase.ACCEPT && run.hasBallots())
        .map(replies -> run.matter().requestIndex(replies.getFirst().start()))
        .filter(accept ->
            proposers.received(accept, index).stream().map(Arrow::from).distinct().count()
                >= proposers.needed(accept))
        .findFirst()
        .map(accept -> " from the replies to its accept " + run.matter().ballot(accept))
        .orElse("");
  }

  private String rejection(Claim claim, List<Integer> voters, boolean isFirst) {
    String rejects = subject(voters, "reject") + " ";
    if (!isFirst) {
      return rejects + (voters.equals(List.of(action.lane())) ? "it itself" : "it");
    }
    Arrow request = run.arrows().leaving(send).findFirst().orElseThrow();
    return rejects + owner(voters) + ReplyCaptions.quotedLabel(request, run) + reason(claim);
  }

  private String requestName() {
    return MessageLabel.of(Objects.requireNonNull(run.carries(send)), run).name();
  }

  private List<Arrow> arrows(Claim claim) {
    return action.layer().arrows().stream()
        .filter(message -> claim.events().contains(message.end()))
        .toList();
  }

  private String reason(Claim rejections) {
    return rejections.votes().stream()
            .allMatch(vote ->
                votes.trailsItsAccept(vote)
                    && votes.overtaking(vote, vote.acceptor(), vote.index()).isEmpty())
        ? ", which accept %d has overtaken".formatted(ballot)
        : delay(rejections);
  }

  /** Says how long a single straggler's request took. */
  private String delay(Claim claim) {
    List<Arrow> requests =
        action.layer().arrows().stream()
            .filter(message -> message.kind() == Arrow.Kind.REQUEST)
            .toList();
    return requests.size() == 1
            && requests.getFirst().end() == claim.votes().getFirst().arrival()
            && requests.getFirst().isHeard()
        ? new ReplyCaptions(run).delaySuffix(requests.getFirst())
        : "";
  }

  private String owner(List<Integer> voters) {
    return voters.equals(List.of(action.lane())) ? "its own " : sender + "'s ";
  }

  private String inBallot() {
    return run.hasBallots() ? " in ballot " + ballot : "";
  }

  private String grant(Claim claim, List<Integer> voters) {
    String grant =
        has(Claim.Kind.OVERTAKEN)
            ? names(voters) + (isPrepare ? " promised" : " accepted")
            : subject(voters, isPrepare ? "promise" : "accept");
    return grant
        + " "
        + (isPrepare
            ? owner(voters) + "ballot " + ballot
            : label(claim.votes().getFirst().value()) + inBallot());
  }

  private Tally promises() {
    return proposers.tally(send, action.index());
  }

  private String count(Tally promises) {
    String count =
        promises.count() == 0 ? "no promises" : Phrases.count(promises.count(), "promise");
    if (promises.voters().equals(List.of(action.lane())) && promises.quorum() > 1) {
      return "only its own promise";
    }
    return promises.mayLackOwn() ? count + " from others" : count;
  }

  private static String need(Tally promises) {
    return "needs " + promises.needed() + (promises.mayLackOwn() ? " besides its own" : "");
  }

  private String verdict(Tally promises) {
    if (promises.count() < promises.needed()) {
      return ", and " + need(promises);
    }
    return (promises.count() >= promises.quorum() ? ", a majority" : ", enough with its own")
        + (proposers.firstAccept(send) < 0 ? ", but sends no accept" : "");
  }

  private String receivedPromises() {
    Tally promises = promises();
    boolean namesVoters = promises.voters().stream().anyMatch(lane -> lane != action.lane());
    String from = namesVoters ? " (" + names(promises.voters()) + ")" : "";
    return sender + " has received " + count(promises) + from + verdict(promises);
  }

  private String promiseCount() {
    Tally promises = promises();
    return "%s has %s for ballot %d%s"
        .formatted(sender, count(promises), ballot, verdict(promises));
  }

  /** Describes how a proposer begins phase 2. */
  private String proposal(int accept) {
    Tally promises = promises();
    Object value = run.matter().value(accept);
    List<Object> ownValues = proposers.ownValues(accept);
    PrepareReply ignored = proposers.ignoredReport(accept).orElse(null);
    if (promises.count() < promises.needed()) {
      return "%s begins phase 2 with %s for ballot %d, but %s"
          .formatted(sender, count(promises), ballot, need(promises));
    } else if (ignored != null) {
      return "%s proposes %s, although a promise reports %s from ballot %d"
          .formatted(sender, label(value), label(ignored.va()), ignored.na());
    } else if (ownValues.isEmpty() || ownValues.contains(value)) {
      return (hasTimedOut(accept)
              ? "at %s, %s begins phase 2; ".formatted(time(accept), sender)
              : "")
          + promiseCount();
    }
    String change =
        "%s instead of %s for ballot %d"
            .formatted(
                label(value),
                ownValues.size() > 1 || run.hasClients()
                    ? "its own value"
                    : label(ownValues.getFirst()),
                ballot);
    return proposers
        .source(accept)
        .map(promise ->
            "%s adopts %s, because %s accepted it in ballot %d"
                .formatted(
                    sender,
                    change,
                    names(proposers.reporters(accept)),
                    proposers.report(promise).na()))
        .orElseGet(() -> sender + " proposes " + change + ownAcceptanceSuffix(accept));
  }

  /** A proposer may read its own acceptor without a message. */
  private String ownAcceptanceSuffix(int accept) {
    return votes.inInstance(run.matter().instance(accept)).stream()
        .filter(vote -> vote.isAcceptance() && vote.acceptor() == run.lane(accept))
        .filter(vote -> vote.ballot() < ballot && votes.castAt(vote) < accept)
        .max(Comparator.comparingInt(Vote::ballot))
        .filter(vote -> Objects.equals(vote.value(), run.matter().value(accept)))
        .map(vote -> "; it accepted that value itself in ballot " + vote.ballot())
        .orElse("");
  }

  private String majority(int index, List<Integer> members) {
    AcceptArgs accept = (AcceptArgs) Objects.requireNonNull(run.carries(send));
    NavigableMap<Integer, AcceptArgs> choices = votes.choices(accept.seq());
    if (!accept.equals(choices.get(index))) {
      return "A majority has accepted "
          + label(accept.v())
          + inBallot()
          + (choices.containsValue(accept) ? "" : " too");
    }
    String text = label(accept.v()) + " is chosen" + inBallot() + " by " + namesOrAll(members);
    AcceptArgs first = choices.firstEntry().getValue();
    return first.equals(accept) ? text : text + ", although " + label(first.v()) + " already was";
  }

  private String replies(List<Integer> voters, boolean namesBallot) {
    boolean isSingle = voters.size() == 1;
    String noun =
        isPrepare ? (isSingle ? "promise" : "promises") : (isSingle ? "reply" : "replies");
    String request = isPrepare ? " for ballot " + ballot : " to " + requestName();
    return "the %s from %s%s".formatted(noun, names(voters), namesBallot ? request : "");
  }

  private String drop(Claim claim, List<Integer> voters, boolean isFirst) {
    boolean isSingle = voters.size() == 1;
    String replies = replies(voters, isFirst);
    return switch (PhaseClaims.whyDropped(claim.events().getFirst(), run)) {
      case LOSS, PARTITION -> replies + (isSingle ? " is lost" : " are lost");
      case LATE ->
          claim.events().stream().allMatch(this::followsAnotherReply)
              ? "%s ignores %s, because the reply to a duplicate arrived first"
                  .formatted(sender, replies)
              : "%s %s too late for %s".formatted(replies, isSingle ? "is" : "are", sender);
      case DEAD ->
          run.faultsAfter(claim.events().getFirst()).isDown(run.lane(send))
              ? "%s has crashed, so %s %s lost".formatted(sender, replies, isSingle ? "is" : "are")
              : "%s has restarted since it asked, and doesn't get %s".formatted(sender, replies);
    };
  }

  /** True for the drop of a reply whose request has already had one. */
  private boolean followsAnotherReply(int drop) {
    return run.run().request(run.event(drop)).stream()
        .flatMap(request -> run.run().eventsOfRequest(request, TraceEvent.DeliverReply.class))
        .anyMatch(reply -> reply.id() < drop);
  }

  private String overtaking(Claim claim, List<Integer> voters) {
    Set<Integer> ballots = claim.votes().stream().map(Vote::ballot).collect(Collectors.toSet());
    return "by now %s %s at %s"
        .formatted(
            namesOrAll(voters),
            voters.size() == 1 ? "is" : "are",
            ballots.size() == 1 ? "ballot " + ballots.iterator().next() : "higher ballots");
  }

  private String names(List<Integer> lanes) {
    return StepCaptions.listNames(lanes, run);
  }

  private String subject(List<Integer> lanes, String verb) {
    return namesOrAll(lanes) + " " + verb + (Set.copyOf(lanes).size() == 1 ? "s" : "");
  }

  private String namesOrAll(List<Integer> lanes) {
    int count = Set.copyOf(lanes).size();
    return count > 2 && count == run.peerLanes().size() ? "all peers" : names(lanes);
  }

  private String label(@Nullable Object value) {
    String text = StepCaptions.formatValue(value, run);
    if (!Operations.of(run).encodedIn(value).isEmpty()) {
      return text;
    }
    // At the start of a sentence, a value such as false would be capitalized.
    return Character.isLowerCase(text.charAt(0)) ? "value " + text : Brief.asValue(text);
  }
}
