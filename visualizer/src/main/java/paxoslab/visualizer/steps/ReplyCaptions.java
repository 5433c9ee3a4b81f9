package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.visualizer.drawing.layout.Layer;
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
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;

/**
 * Writes the captions of the replies to a broadcast and of its lost messages, such as "p0 hears
 * that p0 and p1 promised ballot 5: a majority".
 */
record ReplyCaptions(Timeline run) {
  /** The text before and after a list of nodes. Nodes with equal clauses are listed together. */
  private record Clause(String before, String after, boolean namesServers) {
    Clause(String before, String after) {
      this(before, after, /* namesServers= */ false);
    }
  }

  /**
   * Describes an action's replies as they arrive or are lost, because their senders may have
   * crashed since.
   */
  String describeArrivals(Action action) {
    Map<Clause, List<Integer>> clauses = new LinkedHashMap<>();
    List<String> parts = new ArrayList<>();
    boolean hasVotes = false;
    for (Arrow arrow : action.layer().arrows()) {
      boolean isVote = arrow.isHeard() && Messages.isYes(run.carries(arrow.start()));
      if (isVote && !hasVotes) {
        parts.add(0, describeVotes(arrow, action.index()));
        hasVotes = true;
      }
      if (arrow.kind() == Arrow.Kind.REPLY && run.event(arrow.end()) instanceof TraceEvent.Drop) {
        String dropped = describeDropped(arrow);
        parts.add(parts.contains(dropped) ? "so is a duplicate" : dropped);
      } else if (!isVote) {
        clauses
            .computeIfAbsent(clause(arrow), _ -> new ArrayList<>())
            .add(arrow.kind() == Arrow.Kind.REPLY ? arrow.from() : arrow.to());
      }
    }
    Arrow first = action.firstArrow();
    clauses.forEach((clause, lanes) ->
        parts.add(
            clause.before
                + (clause.namesServers
                    ? StepCaptions.listNames(lanes, run)
                    : listNames(lanes, first, run))
                + clause.after));
    return String.join("; ", parts);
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
            && heard.stream()
                .anyMatch(reply -> !run.isClient(reply.to()) && !requestSuffix(reply).isEmpty()))
        || heard.stream()
            .anyMatch(reply -> reply.rejected() || Messages.isYes(run.carries(reply.start())))
        || heard.stream().map(reply -> quotedLabel(reply, run)).distinct().count() > 1) {
      return Optional.empty();
    }
    Arrow first = heard.getFirst();
    String senders = listNames(heard.stream().map(Arrow::from).toList(), first, run);
    // A reply that completes an operation isn't quoted, because the result follows.
    return Optional.of(
        heard.size() == 1 && Operations.isCallOrResult(run.event(outcome.index()))
            ? "With " + senders + "'s reply"
            : "With " + quotedLabel(first, run) + " from " + senders);
  }

  /**
   * Adds what {@link #asCause} leaves out: the messages that are lost, and a lone reply's delay.
   */
  String lossesSuffix(Action replies) {
    List<Arrow> arrows = replies.layer().arrows();
    List<Arrow> lost = arrows.stream().filter(arrow -> !arrow.isHeard()).toList();
    if (lost.isEmpty()) {
      return arrows.size() == 1 ? delaySuffix(arrows.getFirst()) : "";
    }
    return "; "
        + describeArrivals(
            new Action(
                replies.kind(), replies.index(), replies.lane(), new Layer(lost, List.of())));
  }

  private String describeDropped(Arrow reply) {
    String fate =
        switch (PhaseClaims.whyDropped(reply.end(), run)) {
          case LOSS, PARTITION -> describeLoss(reply, run);
          case LATE ->
              "is too late: " + receiverName(reply, run) + " no longer waits for this reply";
          case DEAD ->
              "is lost, because "
                  + receiverName(reply, run)
                  + (run.faultsAfter(reply.end()).isDown(reply.to())
                      ? " has crashed"
                      : " has restarted");
        };
    String asked = numbered(request(reply), reply.end()).map(name -> "'s " + name).orElse("");
    // A reply would otherwise seem to have the operation's result.
    String content =
        MessageLabel.of(reply, run).kind() == MessageLabel.Kind.RETRY
            ? " " + quotedLabel(reply, run)
            : "";
    return "%s's reply%s to %s%s %s"
        .formatted(senderName(reply, run), content, receiverName(reply, run), asked, fate);
  }

  static String describeLoss(Arrow message, Timeline run) {
    boolean isByChance = ((TraceEvent.Drop) run.event(message.end())).why() == TraceEvent.Why.LOSS;
    return isByChance ? "is lost" : "is lost to the cut";
  }

  /** Names a client's request at an event, because several retries may be in flight at once. */
  Optional<String> numbered(Arrow request, int now) {
    return Operations.of(run)
        .at(request.start())
        .filter(operation -> operation.client() == request.from())
        .map(operation ->
            (!operation.isPending() && operation.result() < now
                    ? "earlier, completed " + operation.text(Wording.LABEL_VALUE)
                    : operation.op())
                + " (attempt %d)".formatted(requestNumber(request, operation)));
  }

  /** Counts a client's requests for an operation, up to this one. A broadcast counts once. */
  long requestNumber(Arrow request, TimelineOperation operation) {
    return Operations.of(run).messages(operation).stream()
        .filter(sent ->
            sent.from() == request.from() && !sent.copy() && sent.start() <= request.start())
        .map(sent -> run.time(sent.start()))
        .distinct()
        .count();
  }

  private Clause clause(Arrow arrow) {
    String message = quotedLabel(arrow, run);
    if (arrow.kind() == Arrow.Kind.REQUEST) {
      String request =
          (arrow.copy() ? "a duplicate of " : "") + senderName(arrow, run) + "'s " + message;
      request +=
          Operations.of(run)
              .at(arrow.start())
              .filter(operation -> operation.client() == arrow.from())
              .map(operation -> " (attempt %d)".formatted(requestNumber(arrow, operation)))
              .orElse("");
      return arrow.isLost()
          ? new Clause(request + " to ", " " + describeLoss(arrow, run))
          // The other servers of its group may be up.
          : new Clause(request + " finds ", " down", /* namesServers= */ true);
    }
    String requester = receiverName(arrow, run);
    if (arrow.rejected() && arrow.phase() != Phase.OTHER) {
      return new Clause(
          requester + " hears that ",
          " rejected its " + quotedLabel(request(arrow), run) + delaySuffix(arrow));
    }
    return new Clause(
        requester + " gets " + message + " from ",
        requestSuffix(arrow) + leaderSuffix(arrow) + delaySuffix(arrow));
  }

  /** A client's rejection makes sense only beside who leads. A service has other reasons too. */
  private String leaderSuffix(Arrow reply) {
    if (!reply.rejected()
        || !run.isClient(reply.to())
        || run.baseLab().isPresent()
        || run.peerLanes().stream().anyMatch(lane -> run.isScripted(reply.end(), lane))) {
      return "";
    }
    Roles roles = Roles.of(run);
    List<Integer> leaders =
        run.peerLanes().stream().filter(lane -> roles.at(reply.end(), lane).leads()).toList();
    if (leaders.contains(reply.from()) || roles.at(reply.start(), reply.from()).leads()) {
      return "";
    }
    return leaders.stream()
        .max(Comparator.comparingInt(lane -> roles.at(reply.end(), lane).epoch()))
        .map(lane -> ", while " + roles.at(reply.end(), lane).describe(run.laneName(lane)))
        .orElse(ServerTable.of(run).hasElections() ? ", while there is no leader" : "");
  }

  /** Names a reply's request if another has followed it, which the reply would seem to answer. */
  private String requestSuffix(Arrow reply) {
    Arrow request = request(reply);
    if (run.isPaxos()) {
      return numbered(request, reply.end()).map(name -> " for its " + name).orElse("");
    }
    for (int index = request.start() + 1; index < reply.end(); index++) {
      if (run.event(index) instanceof TraceEvent.Send later
          && later.from() == request.from()
          && later.to() == request.to()) {
        return " for its earlier " + quotedLabel(request, run);
      }
    }
    return "";
  }

  /** Returns a suffix that says how long a late message took. It is empty for other messages. */
  String delaySuffix(Arrow arrow) {
    long micros = run.time(arrow.end()) - run.time(arrow.start());
    String request = arrow.copy() ? "duplicated request" : "request";
    return micros < MessageActions.LATE_MICROS
        ? ""
        : "; the %s took %s to arrive"
            .formatted(
                arrow.kind() == Arrow.Kind.REPLY ? "reply" : request,
                VirtualTime.formatPrecise(micros));
  }

  /** Describes the sending of a reply, as a predicate that follows the sender's name. */
  String describeSend(Action action) {
    Arrow reply = action.firstArrow();
    String requester = reply.loopback() ? "its own" : receiverName(reply, run) + "'s";
    String loss = reply.isLost() && reply.end() <= action.index() ? ", but the reply is lost" : "";
    MessageLabel asked = MessageLabel.of(request(reply), run);
    String request =
        numbered(request(reply), action.index())
            .filter(_ -> run.isPaxos())
            .orElse(
                reply.phase() == Phase.ACCEPT ? asked.name() : quotedLabel(request(reply), run));
    return "responds to %s %s with %s%s"
        .formatted(
            requester,
            request,
            reply.phase() == Phase.OTHER
                ? quotedLabel(reply, run)
                : "‘" + MessageLabel.of(reply, run).text() + "’",
            loss);
  }

  private Arrow request(Arrow reply) {
    return run.arrows().leaving(run.matter().requestIndex(reply.start())).findFirst().orElseThrow();
  }

  /** Describes the promises or acceptances that a proposer has at an event, including its own. */
  private String describeVotes(Arrow reply, int index) {
    Arrow request = request(reply);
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
        ? "‘" + text + "’"
        : text;
  }

  static String senderName(Arrow message, Timeline run) {
    return listNames(List.of(message.from()), message, run);
  }

  static String receiverName(Arrow message, Timeline run) {
    return listNames(List.of(message.to()), message, run);
  }

  /** Names the ends of messages like this one. A group's lane stands for all its servers. */
  static String listNames(List<Integer> nodes, Arrow message, Timeline run) {
    if (!GroupLanes.areUsed(run) || GroupLanes.isInternal(message, run)) {
      return StepCaptions.listNames(nodes, run);
    }
    Stream<String> names =
        nodes.stream()
            .sorted()
            .map(node -> run.group(node).map(Header.Group::name).orElse(run.laneName(node)));
    return Phrases.joinWithAnd(names.distinct().toList());
  }
}
