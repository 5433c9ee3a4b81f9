package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.Vote;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;

/**
 * States the outcome of a Paxos phase, such as "p3 gets 2 promises for ballot 8, and needs 3". It
 * says only what the messages show, and never assumes that a peer follows the protocol.
 */
final class PhaseCaptions {
  private final Timeline run;
  private final Votes votes;
  private final Proposers proposers;
  private final Action action;
  private final String sender;

  /** The index of the action's first request. */
  private final int send;

  PhaseCaptions(Timeline run, Action action) {
    this.run = run;
    this.votes = Votes.of(run);
    this.proposers = Proposers.of(run);
    this.action = action;
    this.sender = run.laneName(action.lane());
    this.send = run.matter().requestIndex(action.firstArrow().start());
  }

  String outcome() {
    Record request = run.carries(send);
    if (request instanceof PrepareArgs prepare) {
      return action.layer().points().isEmpty() ? promiseCount(prepare) : proposal(prepare);
    } else if (request instanceof AcceptArgs accept) {
      return choice(accept).orElseGet(() -> acceptanceCount(accept));
    } else if (request instanceof ChooseArgs decision) {
      return announcement(decision);
    }
    List<Integer> rises = action.layer().points();
    if (!rises.isEmpty()) {
      return new StepCaptions(run).describeRisesOfMin(rises);
    }
    List<Integer> receivers = receivers();
    String news = "%s is done up to instance %d".formatted(sender, run.matter().instance(send));
    return receivers.isEmpty() ? sent() : subject(receivers, "hear") + " that " + news;
  }

  /** The other peers that the requests have reached so far. */
  private List<Integer> receivers() {
    return requests()
        .filter(request -> request.isHeard() && request.end() <= action.index())
        .map(Arrow::to)
        .distinct()
        .toList();
  }

  private Stream<Arrow> requests() {
    return action.layer().arrows().stream()
        .filter(message -> message.kind() == Arrow.Kind.REQUEST && !message.loopback());
  }

  /** Describes requests that have had no effect so far. */
  private String sent() {
    List<Integer> missed =
        requests()
            .filter(request -> !request.isHeard() && !request.isUnderWay(action.index()))
            .map(Arrow::to)
            .toList();
    String request = ReplyCaptions.quotedLabel(action.firstArrow(), run);
    return missed.isEmpty() || !receivers().isEmpty()
        ? sender + " sends " + request
        : "%s's %s doesn't reach %s"
            .formatted(sender, request, StepCaptions.listNames(missed, run));
  }

  private int promises() {
    return (int)
        proposers.promises(send, action.index()).stream().map(Arrow::from).distinct().count();
  }

  /**
   * The votes that the trace must show, which lacks those that a proposer casts by a method call.
   */
  private int needed() {
    return votes.quorum() - (hidesOwnVote() ? 1 : 0);
  }

  private boolean hidesOwnVote() {
    Phase phase = action.firstArrow().phase();
    return !proposers.asksItself(action.lane())
        || votes.inPhase(run.matter().instance(send), run.matter().ballot(send), phase).stream()
            .anyMatch(vote -> vote.inferred() && vote.arrival() < 0);
  }

  private String count(int number, String noun) {
    return (number == 0 ? "no" : String.valueOf(number))
        + " "
        + noun
        + (number == 1 ? "" : "s")
        + (needed() < votes.quorum() ? " from others" : "");
  }

  private String need() {
    return needed() + (needed() < votes.quorum() ? " besides " + sender + "'s" : "");
  }

  /** True if no vote has been cast, and one may still come. */
  private boolean isUnanswered() {
    return action.layer().arrows().stream().noneMatch(message -> message.kind() == Arrow.Kind.REPLY)
        && action.layer().arrows().stream()
            .anyMatch(message -> message.isHeard() || message.isUnderWay(action.index()));
  }

  private String promiseCount(PrepareArgs prepare) {
    String tally = count(promises(), "promise") + " for ballot " + prepare.n();
    if (run.faultsAfter(action.index()).isDown(action.lane())) {
      return sender + " has crashed with " + tally;
    } else if (promises() >= needed()) {
      return sender + " gets " + tally + (promises() >= votes.quorum() ? ", a majority" : "");
    }
    List<Integer> promising =
        action.layer().arrows().stream()
            .filter(
                reply ->
                    Messages.isYes(run.carries(reply.start()))
                        && (reply.isHeard() || reply.isUnderWay(action.index())))
            .map(Arrow::from)
            .distinct()
            .toList();
    if (promising.size() >= needed()) {
      // Enough promises are on their way, so a count would wrongly suggest a failure.
      return subject(promising, "promise") + " ballot " + prepare.n();
    }
    return isUnanswered() ? sent() : "%s gets %s, and needs %s".formatted(sender, tally, need());
  }

  /** Describes how a proposer begins phase 2. */
  private String proposal(PrepareArgs prepare) {
    int accept = action.index();
    Object value = run.matter().value(accept);
    List<Object> ownValues = proposers.ownValues(accept);
    PrepareReply ignored = proposers.ignoredReport(accept).orElse(null);
    if (promises() < needed()) {
      return "%s begins phase 2 with %s for ballot %d, but needs %s"
          .formatted(sender, count(promises(), "promise"), prepare.n(), need());
    } else if (ignored != null) {
      return "%s proposes %s, although a promise reports %s from ballot %d"
          .formatted(sender, label(value), label(ignored.va()), ignored.na());
    } else if (ownValues.isEmpty() || ownValues.contains(value)) {
      return promiseCount(prepare);
    }
    String change =
        label(value)
            + " instead of "
            + Phrases.joinWithAnd(ownValues.stream().map(this::label).toList());
    return proposers
        .source(accept)
        .map(
            promise ->
                "%s adopts %s, because %s accepted it in ballot %d"
                    .formatted(
                        sender,
                        change,
                        run.laneName(promise.from()),
                        proposers.report(promise).na()))
        .orElse(sender + " proposes " + change);
  }

  private Optional<String> choice(AcceptArgs accept) {
    NavigableMap<Integer, AcceptArgs> choices = votes.choices(accept.seq());
    int index =
        action.layer().points().stream()
            .filter(point -> accept.equals(choices.get(point)))
            .findFirst()
            .orElse(-1);
    if (index < 0) {
      return Optional.empty();
    }
    List<Integer> members = Objects.requireNonNull(votes.choices().get(index)).members();
    AcceptArgs first = choices.firstEntry().getValue();
    String text =
        label(accept.v())
            + " is chosen"
            + (run.hasBallots() ? " in ballot " + accept.n() : "")
            + " by "
            + StepCaptions.listNames(members, run);
    if (!first.equals(accept)) {
      return Optional.of(text + ", although " + label(first.v()) + " already was");
    }
    boolean mayLackOwnVote = hidesOwnVote() && !members.contains(action.lane());
    return Optional.of(
        mayLackOwnVote ? text + ", or earlier with " + sender + "'s own vote" : text);
  }

  private String acceptanceCount(AcceptArgs accept) {
    Set<Integer> acceptors = new HashSet<>(votes.acceptors(accept, action.index()));
    String ballot = run.hasBallots() ? " in ballot " + accept.n() : "";
    if (acceptors.size() >= votes.quorum()) {
      return "A majority has accepted "
          + label(accept.v())
          + ballot
          + (votes.choices(accept.seq()).containsValue(accept) ? "" : " too");
    }
    if (hidesOwnVote()) {
      acceptors.remove(action.lane());
    }
    int acceptances = acceptors.size();
    String tally =
        "%s gets %s%s".formatted(label(accept.v()), count(acceptances, "acceptance"), ballot);
    if (acceptances >= needed()) {
      return tally;
    }
    return isUnanswered() ? sent() : tally + ", and needs " + need();
  }

  private String announcement(ChooseArgs decision) {
    List<Integer> learners = action.layer().points().stream().map(run::lane).distinct().toList();
    if (learners.isEmpty()) {
      return sent();
    }
    return subject(learners, "learn") + " " + label(decision.v());
  }

  /** Describes the votes that are cast, or arrive, after their phase's step. */
  String lateVotes() {
    List<Integer> granting = new ArrayList<>();
    List<Integer> rejecting = new ArrayList<>();
    for (int index : action.layer().points()) {
      Vote vote = votes.at(index);
      if (vote != null) {
        (vote.granted() ? granting : rejecting).add(vote.acceptor());
      }
    }
    String request = MessageLabel.of(Objects.requireNonNull(run.carries(send)), run).name();
    if (granting.isEmpty() && rejecting.isEmpty()) {
      List<Integer> voters = action.layer().arrows().stream().map(Arrow::from).toList();
      return "%s gets a late reply to %s from %s"
          .formatted(sender, request, StepCaptions.listNames(voters, run));
    }
    boolean isDuplicate = requests().findAny().isPresent() && requests().allMatch(Arrow::copy);
    List<String> clauses = new ArrayList<>();
    if (!granting.isEmpty()) {
      clauses.add(subject(granting, run.carries(send) instanceof AcceptArgs ? "accept" : "grant"));
    }
    if (!rejecting.isEmpty()) {
      clauses.add(subject(rejecting, "reject"));
    }
    String text =
        "%s %s's %s %s"
            .formatted(
                String.join(" and ", clauses), sender, isDuplicate ? "duplicate" : "late", request);
    Optional<String> choice =
        run.carries(send) instanceof AcceptArgs accept ? choice(accept) : Optional.empty();
    if (choice.isPresent()) {
      return text + ", so " + choice.get();
    }
    List<Arrow> requests = requests().toList();
    return requests.size() == 1 ? text + new ReplyCaptions(run).delaySuffix(requests.get(0)) : text;
  }

  private String subject(List<Integer> lanes, String verb) {
    int count = Set.copyOf(lanes).size();
    if (count > 2 && count == run.peerLanes().size()) {
      return "All peers " + verb;
    }
    return StepCaptions.listNames(lanes, run) + " " + verb + (count == 1 ? "s" : "");
  }

  private String label(@Nullable Object value) {
    String text = ValueLabel.format(value, Wording.LABEL_VALUE, run);
    // At the start of a sentence, a value such as false would be capitalized.
    return Character.isLowerCase(text.charAt(0)) ? "value " + text : Brief.asValue(text);
  }
}
