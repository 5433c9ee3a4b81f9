package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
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
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.wire.Brief;

/**
 * Words the {@link Claim}s of a Paxos phase, such as "p3 has 2 promises for ballot 8, and needs 3".
 * The main claim names the ballot, and one more may follow as a detail.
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

  String caption(CaptionRoom room) {
    List<Claim> claims = new ArrayList<>(action.claims());
    claims.removeIf(claim -> claim.kind() == Claim.Kind.ADOPTED);
    // A rejection says more than the count of promises, because it has a reason.
    Claim main =
        claims.stream()
            .filter(claim ->
                claim.kind() == Claim.Kind.REJECTED
                    && claims.getFirst().kind() == Claim.Kind.COUNTED)
            .findFirst()
            .orElse(claims.getFirst());
    List<String> details = new ArrayList<>(harmlessSuffixes(main));
    details.add(isPrepare && !has(Claim.Kind.PROPOSED) ? phaseTwoSuffix() : lateReportSuffix());
    if (main.kind() == Claim.Kind.REJECTED) {
      details.add(reason(main));
    } else {
      claims.stream()
          .filter(claim -> !claim.equals(main))
          .forEach(claim -> details.add(detail(claim, main, room)));
    }
    details.add(lateRequestSuffix());
    details.add(main.kind() == Claim.Kind.MINORITY ? "" : delay(main));
    return room.withDetail(clause(main, /* isFirst= */ true, room), details);
  }

  private String detail(Claim claim, Claim main, CaptionRoom room) {
    if (claim.kind() == Claim.Kind.COUNTED && hasLearned()) {
      return "";
    }
    List<Vote> replied =
        main.votes().stream().filter(vote -> vote.acceptor() != action.lane()).toList();
    if (claim.kind() == Claim.Kind.DROPPED
        && main.kind() == Claim.Kind.GRANTED
        && claim.votes().equals(replied)) {
      boolean isLate =
          PhaseClaims.whyDropped(claim.events().getFirst(), run) == TraceEvent.Why.LATE;
      String replies =
          replied.size() == 1
              ? run.laneName(replied.getFirst().acceptor()) + "'s reply is "
              : "the replies are ";
      return ", but " + replies + (isLate ? "too late" : "lost");
    } else if (claim.kind() == Claim.Kind.COUNTED
        && promises().count() < Math.min(main.votes().size(), promises().needed())) {
      // Beside the names of more voters, a bare count would seem wrong.
      return ", but %s has %s so far"
          .formatted(sender, promises().count() == 0 ? "none" : "only " + promises().count());
    } else if (claim.kind() == Claim.Kind.REJECTED) {
      List<Integer> voters = claim.votes().stream().map(Vote::acceptor).toList();
      return preemptingBallots(claim.votes())
          .map(ballots -> ", but %s had promised %s".formatted(names(voters), ballots))
          .orElseGet(() -> "; " + rejection(voters, /* isFirst= */ false));
    }
    return "; " + clause(claim, /* isFirst= */ false, room);
  }

  /** Says why acceptors may still accept an older value than the chosen one. */
  private List<String> harmlessSuffixes(Claim main) {
    Map.Entry<Integer, AcceptArgs> choice = votes.choices(run.matter().instance(send)).firstEntry();
    boolean isAcceptance =
        !isPrepare && (main.kind() == Claim.Kind.GRANTED || main.kind() == Claim.Kind.MINORITY);
    if (!isAcceptance
        || choice == null
        || choice.getKey() > action.index()
        || choice.getValue().n() <= ballot
        || Objects.equals(choice.getValue().v(), run.matter().value(send))
        || !run.trace().findings().isEmpty()) {
      return List.of();
    }
    String stands = label(choice.getValue().v()) + " stays chosen";
    return List.of(", having promised none higher; " + stands, ", but " + stands);
  }

  private boolean hasLearned() {
    return Acceptors.of(run)
        .learners(action.index(), run.matter().instance(send))
        .contains(action.lane());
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

  private String clause(Claim claim, boolean isFirst, CaptionRoom room) {
    List<Integer> voters = claim.votes().stream().map(Vote::acceptor).toList();
    List<Integer> lanes = claim.events().stream().map(run::lane).toList();
    String name = requestName();
    return switch (claim.kind()) {
      case SENT ->
          sender
              + " "
              + RequestCaptions.verb(action.firstArrow(), run)
              + " "
              + ReplyCaptions.quotedLabel(action.firstArrow(), run);
      case MISSED ->
          (isFirst ? "%s's %s doesn't reach %s" : "the network also loses %s's %s to %s")
              .formatted(sender, name, names(arrows(claim).stream().map(Arrow::to).toList()));
      case GRANTED -> grant(claim, voters);
      case REJECTED -> rejection(voters, isFirst);
      case REPEATED -> subject(voters, "get") + " " + owner(voters) + name + " again";
      case COUNTED -> isFirst ? promiseCount() : receivedPromises();
      case PROPOSED, ADOPTED -> proposal(claim.events().getFirst(), room);
      case MAJORITY -> majority(claim.events().getFirst(), voters);
      case MINORITY -> grant(claim, voters) + ", which is no majority";
      case ARRIVED ->
          "%s gets a late reply to %s from %s"
              .formatted(sender, name, names(arrows(claim).stream().map(Arrow::from).toList()));
      case DROPPED -> drop(claim, voters, isFirst);
      case ABANDONED -> "%s stops waiting for %s".formatted(sender, replies(voters, isFirst));
      case STRANDED -> sender + " has crashed";
      case OVERTAKEN -> overtaking(claim);
      case LEARNED ->
          room.withDetail(
              subject(lanes, "learn") + " " + label(run.matter().value(send)),
              lanes.size() == 1
                  ? List.of(sourceOfDecision(claim.events().getFirst(), run))
                  : List.of());
      case INFORMED -> describeDoneMessage(claim.events(), room);
      case FORGOT -> new ChangeCaptions(run).describeMin(claim.events(), room);
    };
  }

  private String describeDoneMessage(List<Integer> arrivals, CaptionRoom room) {
    int highest = run.matter().instance(send);
    List<Integer> lanes = arrivals.stream().map(run::lane).toList();
    Set<Integer> awaited = new TreeSet<>();
    for (int lane : lanes) {
      awaited.addAll(ForgettingTracker.of(run).awaitedPeers(action.index(), lane, highest));
    }
    if (highest < 0) {
      return "%s that %s isn't done with any instance".formatted(subject(lanes, "hear"), sender);
    }
    String fact =
        "%s that %s is done with %s"
            .formatted(subject(lanes, "hear"), sender, ChangeCaptions.instancesUpTo(highest));
    if (awaited.isEmpty()) {
      return room.withDetail(fact, List.of("; now all are, so " + names(lanes) + " may forget"));
    }
    return lanes.size() == 1 && !awaited.contains(lanes.getFirst())
        ? room.withDetail(fact, List.of(", but still waits for " + names(List.copyOf(awaited))))
        : fact;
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
        .map(accept -> ": a majority has accepted its ballot " + run.matter().ballot(accept))
        .orElse("");
  }

  private String rejection(List<Integer> voters, boolean isFirst) {
    String rejects = subject(voters, "reject") + " ";
    if (!isFirst) {
      return rejects + (voters.equals(List.of(action.lane())) ? "it itself" : "it");
    }
    return rejects + owner(voters) + requestName();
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
        : preemptingBallots(rejections.votes())
            .map(ballots ->
                ": %s had promised %s"
                    .formatted(rejections.votes().size() == 1 ? "it" : "they", ballots))
            .orElse("");
  }

  /** Names the promises that the rejections rest on; empty if an acceptor has none. */
  private Optional<String> preemptingBallots(List<Vote> rejections) {
    Set<Integer> promised = new TreeSet<>();
    for (Vote vote : rejections) {
      OptionalInt highest =
          votes.grantsInForce(vote.instance(), vote.acceptor(), vote.place()).stream()
              .mapToInt(Vote::ballot)
              .filter(vote::isPreemptedBy)
              .max();
      if (highest.isEmpty()) {
        return Optional.empty();
      }
      promised.add(highest.getAsInt());
    }
    return Optional.of(
        promised.size() == 1
            ? "ballot " + promised.iterator().next()
            : "ballots " + Phrases.joinWithAnd(promised.stream().map(String::valueOf).toList()));
  }

  /** Says how long a single straggler's request took. */
  private String delay(Claim claim) {
    List<Arrow> requests =
        action.layer().arrows().stream()
            .filter(message -> message.kind() == Arrow.Kind.REQUEST)
            .toList();
    return requests.size() == 1
            && !claim.votes().isEmpty()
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
    boolean asksOthers =
        action.layer().arrows().stream()
            .anyMatch(message ->
                message.start() >= send
                    && !message.loopback()
                    && message.kind() == Arrow.Kind.REQUEST
                    && message.isUnderWay(action.index()));
    if (isPrepare
        && asksOthers
        && voters.equals(List.of(action.lane()))
        && !has(Claim.Kind.OVERTAKEN)) {
      return "%s sends prepare %d, and promises that ballot itself".formatted(sender, ballot);
    }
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
      return hasLearned() ? ", but already knows the value" : ", and " + need(promises);
    }
    return (promises.count() >= promises.quorum() ? ", a majority" : ", enough with its own")
        + (proposers.firstAccept(send) < 0 ? ", but sends no accept" : "");
  }

  private String receivedPromises() {
    Tally promises = promises();
    return sender + " has " + count(promises) + verdict(promises);
  }

  private String promiseCount() {
    Tally promises = promises();
    return "%s has %s for ballot %d%s"
        .formatted(sender, count(promises), ballot, verdict(promises));
  }

  /** Describes how a proposer begins phase 2. */
  private String proposal(int accept, CaptionRoom room) {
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
      return room.withDetail(
          promiseCount(), List.of(hasTimedOut(accept) ? ", and now begins phase 2" : ""));
    }
    String instead =
        " instead of "
            + (ownValues.size() > 1 || run.hasClients()
                ? "its own value"
                : label(ownValues.getFirst()));
    return proposers
        .source(accept)
        .map(promise -> {
          String adoption = sender + " adopts " + label(value);
          String reason =
              ", because %s accepted it in ballot %d"
                  .formatted(names(proposers.reporters(accept)), proposers.report(promise).na());
          return room.firstFitting(
              adoption + instead + reason,
              adoption + reason,
              adoption + " from ballot " + proposers.report(promise).na());
        })
        .orElseGet(() -> {
          String proposal = sender + " proposes " + label(value);
          String reason = ownAcceptanceSuffix(accept);
          return room.firstFitting(
              reason.isEmpty() ? proposal + instead : proposal + reason, proposal);
        });
  }

  /** A proposer may read its own acceptor without a message. */
  private String ownAcceptanceSuffix(int accept) {
    return votes.inInstance(run.matter().instance(accept)).stream()
        .filter(vote -> vote.isAcceptance() && vote.acceptor() == run.lane(accept))
        .filter(vote -> vote.ballot() < ballot && votes.castAt(vote) < accept)
        .max(Comparator.comparingInt(Vote::ballot))
        .filter(vote -> Objects.equals(vote.value(), run.matter().value(accept)))
        .map(vote -> ", which it accepted in ballot " + vote.ballot())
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
              : "%s has restarted, so %s %s lost"
                  .formatted(sender, replies, isSingle ? "is" : "are");
    };
  }

  /** True for the drop of a reply whose request has already had one. */
  private boolean followsAnotherReply(int drop) {
    return run.run().request(run.event(drop)).stream()
        .flatMap(request -> run.run().eventsOfRequest(request, TraceEvent.DeliverReply.class))
        .anyMatch(reply -> reply.id() < drop);
  }

  private static String overtaking(Claim claim) {
    int highest = claim.votes().stream().mapToInt(Vote::ballot).max().orElseThrow();
    return "ballot " + highest + " has overtaken it";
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
