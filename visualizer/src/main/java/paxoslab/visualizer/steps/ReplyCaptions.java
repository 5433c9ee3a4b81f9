package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.GroupLanes;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.ballots.ReplyCounts;
import paxoslab.visualizer.playback.ballots.Tally;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.VoteTally;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.wire.Brief;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.RecordLabels;

/**
 * Writes the captions of the replies to a broadcast and of its lost messages, such as "p0 hears
 * that p0 and p1 promised ballot 5: a majority".
 */
record ReplyCaptions(Timeline run) {
  /**
   * Describes an action's replies as they arrive or are lost, because their senders may have
   * crashed since. Of several fates, it tells the first that is heard, or a rejection.
   *
   * @param tally the suffix that counts a candidate's votes, if any
   */
  String describeArrivals(Action action, String tally, CaptionRoom room) {
    Map<List<Object>, List<Arrow>> byFate = new LinkedHashMap<>();
    action.layer().arrows().stream()
        .sorted(
            Comparator.comparing(Arrow::loopback)
                .thenComparing(arrow -> !arrow.isHeard())
                .thenComparing(arrow -> !arrow.rejected()))
        .forEach(arrow -> byFate.computeIfAbsent(fate(arrow), _ -> new ArrayList<>()).add(arrow));
    List<Arrow> alike = byFate.values().iterator().next();
    Arrow first = alike.getFirst();
    if (first.kind() == Arrow.Kind.REQUEST) {
      return describeDroppedRequests(alike);
    } else if (!first.isHeard()) {
      return describeDroppedReplies(alike);
    } else if (Messages.isYes(run.carries(first.start()))) {
      return describeVotes(first, action.index());
    }
    String senders = listNames(alike.stream().map(Arrow::from).toList(), first, run);
    String receiver = receiverName(first, run);
    if (first.rejected()) {
      String rejection =
          "%s rejected %s's %s".formatted(senders, receiver, requestName(first, first.end()));
      return room.withDetail(rejection, List.of(reasonSuffix(alike), tally, delaySuffix(first)));
    } else if (first.loopback()) {
      return "%s gets its own %s".formatted(receiver, quotedLabel(first, run));
    } else if (MessageLabel.of(first, run).kind() == MessageLabel.Kind.RETRY) {
      return "%s tells %s to retry its %s"
          .formatted(senders, receiver, requestName(first, first.end()));
    }
    String fact = "%s gets %s from %s".formatted(receiver, quotedLabel(first, run), senders);
    String request =
        " for its " + (isOvertaken(first) ? "earlier " : "") + requestName(first, first.end());
    // A vote names its request, and so does the answer to a poll.
    boolean namesRequest =
        isOvertaken(first)
            || (!GroupLanes.areUsed(run) && tally.isEmpty())
            || run.isClient(first.to());
    String named = namesRequest ? request : "";
    return room.withDetail(
        fact, List.of(tally, named + delaySuffix(first), named, delaySuffix(first)));
  }

  /** What messages must share to be told together. */
  private List<Object> fate(Arrow message) {
    if (message.loopback()) {
      return List.of();
    } else if (!message.isHeard()) {
      return List.of(message.kind(), ((TraceEvent.Drop) run.event(message.end())).why());
    }
    return message.rejected()
        ? List.of(new RejectionReasons(run).of(message, /* isSingle= */ true))
        : List.of(Messages.isYes(run.carries(message.start())) ? true : quotedLabel(message, run));
  }

  private String reasonSuffix(List<Arrow> rejections) {
    Arrow first = rejections.getFirst();
    boolean isSingle = rejections.stream().allMatch(reply -> reply.from() == first.from());
    return new RejectionReasons(run).of(first, isSingle).map(": "::concat).orElse("");
  }

  /**
   * Names replies as the cause of what their receiver does next, as in "With ‘ok’ from s1". Empty
   * unless all that arrive agree, and are ordinary replies of a lab.
   */
  Optional<String> asCause(Action replies, Action outcome) {
    List<Arrow> heard = replies.layer().arrows().stream().filter(Arrow::isHeard).toList();
    if (heard.isEmpty()
        || outcome.kind() == Action.Kind.FAULT
        // Taking the reply to one request for that to another may be the bug.
        || (run.trace().failure().isPresent()
            && heard.stream().anyMatch(reply -> !run.isClient(reply.to()) && isOvertaken(reply)))
        || heard.stream()
            .anyMatch(reply -> reply.rejected() || Messages.isYes(run.carries(reply.start())))
        || heard.stream().map(reply -> quotedLabel(reply, run)).distinct().count() > 1) {
      return Optional.empty();
    }
    Arrow first = heard.getFirst();
    if (heard.stream().allMatch(Arrow::loopback)) {
      return Optional.of("With its own " + quotedLabel(first, run));
    }
    String senders = listNames(heard.stream().map(Arrow::from).toList(), first, run);
    // A reply that completes an operation isn't quoted, because the result follows.
    return Optional.of(
        heard.size() == 1 && Operations.isCallOrResult(run.event(outcome.index()))
            ? "With " + senders + "'s reply"
            : "With " + quotedLabel(first, run) + " from " + senders);
  }

  private String describeDroppedRequests(List<Arrow> requests) {
    Arrow first = requests.getFirst();
    List<Integer> receivers = requests.stream().map(Arrow::to).toList();
    String request =
        (first.copy() ? "a duplicate of " : "")
            + senderName(first, run)
            + "'s "
            + operationName(first, first.end()).orElseGet(() -> briefLabel(first, run));
    return first.isLost()
        ? "%s to %s %s"
            .formatted(request, listNames(receivers, first, run), describeLoss(first, run))
        // The other servers of its group may be up.
        : "%s can't arrive, because %s %s down"
            .formatted(
                request,
                StepCaptions.listNames(receivers, run),
                Set.copyOf(receivers).size() == 1 ? "is" : "are");
  }

  private String describeDroppedReplies(List<Arrow> replies) {
    Arrow first = replies.getFirst();
    String receiver = receiverName(first, run);
    List<Integer> senders = replies.stream().map(Arrow::from).distinct().toList();
    boolean isSingle = senders.size() == 1;
    String subject =
        isSingle
            ? senderName(first, run) + "'s reply"
            : "the replies from " + listNames(senders, first, run);
    String verb = isSingle ? "is" : "are";
    String addressee =
        receiver
            + operationName(StepCauses.requestOf(first, run), first.end())
                .map("'s "::concat)
                .orElse("");
    return switch (PhaseClaims.whyDropped(first.end(), run)) {
      case LOSS, PARTITION ->
          "%s to %s %s"
              .formatted(subject, addressee, isSingle ? describeLoss(first, run) : "are lost");
      case LATE ->
          addressee.equals(receiver)
              ? "%s %s too late: %s no longer waits for %s"
                  .formatted(subject, verb, receiver, isSingle ? "it" : "them")
              : "%s to %s %s too late".formatted(subject, addressee, verb);
      case DEAD ->
          "%s %s lost, because %s has %s"
              .formatted(
                  subject,
                  verb,
                  receiver,
                  run.faultsAfter(first.end()).isDown(first.to()) ? "crashed" : "restarted");
    };
  }

  static String describeLoss(Arrow message, Timeline run) {
    boolean isByChance = ((TraceEvent.Drop) run.event(message.end())).why() == TraceEvent.Why.LOSS;
    return isByChance ? "is lost" : "is lost in the partition";
  }

  /** Names the operation of a client's request, which may have completed before an event. */
  Optional<String> operationName(Arrow request, int now) {
    return Operations.of(run)
        .at(request.start())
        .filter(operation -> operation.client() == request.from())
        .map(operation ->
            (!operation.isPending() && operation.result() < now ? "completed " : "")
                + operation.text(Wording.LABEL_VALUE));
  }

  private String requestName(Arrow reply, int now) {
    Arrow request = StepCauses.requestOf(reply, run);
    return operationName(request, now).orElseGet(() -> briefLabel(request, run));
  }

  /**
   * True if another request has followed a server's, so that the reply would seem to answer that.
   */
  private boolean isOvertaken(Arrow reply) {
    return !run.isClient(reply.to())
        && IntStream.range(run.matter().requestIndex(reply.start()) + 1, reply.end())
            .anyMatch(index ->
                run.event(index) instanceof TraceEvent.Send later
                    && later.from() == reply.to()
                    && later.to() == reply.from());
  }

  /** Returns a suffix that says how long a late message took. It is empty for other messages. */
  String delaySuffix(Arrow arrow) {
    long micros = run.time(arrow.end()) - run.time(arrow.start());
    return micros < MessageActions.LATE_MICROS
        ? ""
        : "; the %s took %s"
            .formatted(
                arrow.kind() == Arrow.Kind.REPLY ? "reply" : "request",
                VirtualTime.formatPrecise(micros));
  }

  /** Describes the sending of a reply, as a predicate that follows the sender's name. */
  String describeSend(Action action, CaptionRoom line) {
    Arrow reply = action.firstArrow();
    CaptionRoom room = line.without(senderName(reply, run) + " ");
    String request =
        (reply.loopback() ? "its own " : receiverName(reply, run) + "'s ")
            + (reply.phase() == Phase.ACCEPT
                ? MessageLabel.of(StepCauses.requestOf(reply, run), run).name()
                : requestName(reply, action.index()));
    String loss = reply.isLost() && reply.end() <= action.index() ? ", but the reply is lost" : "";
    if (reply.rejected() && reply.phase() == Phase.OTHER) {
      return room.withDetail("rejects " + request, List.of(loss, reasonSuffix(List.of(reply))));
    }
    String content =
        reply.phase() == Phase.OTHER
            ? quotedLabel(reply, run)
            : quoted(MessageLabel.of(reply, run).text());
    // The step in which a client's operation returns has the result, unless that is the bug.
    boolean isResult =
        run.isClient(reply.to())
            && run.trace().failure().isEmpty()
            && MessageLabel.of(reply, run).kind() != MessageLabel.Kind.RETRY;
    String fact = "answers " + request;
    return room.withDetail(
        isResult ? fact : room.firstFitting(fact + " with " + content, fact), List.of(loss));
  }

  /** Describes the promises or acceptances that a proposer has at an event, including its own. */
  private String describeVotes(Arrow reply, int index) {
    Arrow request = StepCauses.requestOf(reply, run);
    MessageLabel requestLabel = MessageLabel.of(request, run);
    List<Arrow> votes =
        ReplyCounts.positiveReplies((TraceEvent.Send) run.event(request.start()), index, run);
    Tally tally = Proposers.of(run).tally(request.start(), index);
    List<Integer> voters = votes.stream().map(Arrow::from).toList();
    boolean promise = reply.phase() == Phase.PREPARE;
    StringBuilder text =
        new StringBuilder(
            run.laneName(reply.to()) + " hears that " + StepCaptions.listNames(voters, run));
    text.append(promise ? " promised" : " accepted " + requestLabel.value() + " at")
        .append(" ballot ")
        .append(requestLabel.ballot());
    text.append(tallySuffix(tally, voters.size(), reply.to()));
    Map<String, List<Integer>> reports = new LinkedHashMap<>();
    for (Arrow vote : votes) {
      if (run.bringsValue(vote.start())) {
        MessageLabel label = MessageLabel.of(vote, run);
        reports
            .computeIfAbsent(label.value() + " at ballot " + label.ballot(), _ -> new ArrayList<>())
            .add(vote.from());
      }
    }
    reports.forEach((report, lanes) ->
        text.append("; %s had accepted %s".formatted(StepCaptions.listNames(lanes, run), report)));
    return text.toString();
  }

  private String tallySuffix(Tally tally, int replies, int proposer) {
    if (tally.count() >= tally.quorum()) {
      return tally.count() > replies ? ": a majority with its own vote" : ": a majority";
    } else if (tally.mayLackOwn()) {
      return tally.count() < tally.needed()
          ? "; it needs %d besides its own".formatted(tally.needed())
          : ": enough with its own vote";
    }
    return tally.count() > replies
        ? StepCaptions.tallySuffix(tally.count(), proposer, run)
        : ": " + VoteTally.describe(tally.count(), proposer, run);
  }

  /**
   * Returns a message's label for use in a sentence. A non-Paxos label may be any phrase, so it is
   * quoted.
   */
  static String quotedLabel(Arrow arrow, Timeline run) {
    MessageLabel label = MessageLabel.of(arrow, run);
    String text =
        label.kind() == MessageLabel.Kind.ACCEPT
            ? label.name() + " with " + Brief.asValue(label.value())
            : MessageLabel.captionText(arrow, run);
    return arrow.phase() == Phase.OTHER && label.kind() != MessageLabel.Kind.VALUE
        ? quoted(text)
        : text;
  }

  /** The same without details, for a message that a sentence only refers to. */
  static String briefLabel(Arrow arrow, Timeline run) {
    if (run.carries(arrow.start()) instanceof LabRequest request
        && RecordLabels.isSentence(request.body())) {
      // Such a label names the sender and the receiver, as the caption has done.
      return new RequestCaptions(run)
          .movedShards(arrow)
          .map("handover of "::concat)
          .orElseGet(() -> "request " + quoted(MessageLabel.of(arrow, run).brief()));
    }
    return arrow.phase() == Phase.OTHER
        ? quoted(MessageLabel.of(arrow, run).brief())
        : quotedLabel(arrow, run);
  }

  /** A label with a string in it gets no second pair of quotes. */
  private static String quoted(String label) {
    return label.contains("\"") ? label : "‘" + label + "’";
  }

  static String senderName(Arrow message, Timeline run) {
    return listNames(List.of(message.from()), message, run);
  }

  static String receiverName(Arrow message, Timeline run) {
    return listNames(List.of(message.to()), message, run);
  }

  /** Names the ends of messages like this one. Several servers of a group have its name. */
  static String listNames(List<Integer> nodes, Arrow message, Timeline run) {
    if (!GroupLanes.areUsed(run) || GroupLanes.isInternal(message, run)) {
      return StepCaptions.listNames(nodes, run);
    }
    boolean isSingle = Set.copyOf(nodes).size() == 1;
    Stream<String> names =
        nodes.stream()
            .sorted()
            .map(node ->
                run.group(node)
                    .map(group ->
                        GroupLanes.kindOf(group, run)
                            .map("the "::concat)
                            .orElse(isSingle ? run.laneName(node) : group.name()))
                    .orElse(run.laneName(node)));
    return Phrases.joinWithAnd(names.distinct().toList());
  }
}
