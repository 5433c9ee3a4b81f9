package paxoslab.visualizer.image;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Request;
import paxoslab.diagnose.Names;
import paxoslab.diagnose.StoreText;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.source.EventLines;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ValueLabel;
import paxoslab.wire.Messages;

/** Writes the sentences of a violation's step-by-step explanation, without full stops. */
record StepSentences(Timeline timeline, Finding finding) {
  private static final int MAX_VALUE_LENGTH = 24;
  private static final int RESULT = 40;

  /** Descriptions of bugs that no message shows, by the id of the violation's cause. */
  private static final Map<String, String> UNSEEN =
      Map.of(
          Cause.STATE_LOST.id(), " then loses what it had stored",
          Cause.WRITTEN_LATE.id(), " replies before this is synced to its disk",
          Cause.UNWRITTEN.id(), " writes nothing to its disk");

  /**
   * Describes an event.
   *
   * @param arrows the messages that the diagram shows with it
   */
  String of(int index, List<Arrow> arrows) {
    Stream<Arrow> lost = arrows.stream().filter(arrow -> arrow.isLost() && arrow.start() == index);
    Optional<Arrow> lostMessage = lost.findFirst().filter(any -> !changes(index));
    Optional<String> what =
        lostMessage.map(a -> a.kind() == Arrow.Kind.REPLY ? "reply" : "message");
    return describeAction(index)
        + what.map("; the %s is lost"::formatted).orElse("")
        + unseen(index);
  }

  /** True for a send that changes the server's state, whether or not it arrives. */
  private boolean changes(int index) {
    return timeline.event(index) instanceof TraceEvent.Send
        && !ServerTable.of(timeline).actionLabel(index).isEmpty();
  }

  private String describeAction(int index) {
    TraceEvent event = timeline.event(index);
    String who = name(timeline.lane(index));
    if (Origins.endsWait(event) && event.id() == finding.at()) {
      // A peer's memory has no event, so this violation is attached to an arbitrary one.
      return Evidence.of(finding, timeline).verdict();
    } else if (event instanceof TraceEvent.Result result && result.isChosen()) {
      return Protocol.of(timeline).decision(who, result.seq(), value(result.value()));
    } else if (event instanceof TraceEvent.Send send) {
      return changes(index)
          ? who + " " + ServerTable.of(timeline).actionLabel(index)
          : describeRequest(send);
    } else if (event instanceof TraceEvent.DeliverReply) {
      return describeReaction(index);
    } else if (event instanceof TraceEvent.Reply reply && StoreText.isReply(reply.msg())) {
      return describeReply(reply, index);
    } else if (event instanceof TraceEvent.Restart restart) {
      return "%s crashes and restarts %s its memory"
          .formatted(who, restart.memory() ? "with" : "without");
    }
    return caption(index);
  }

  /** Describes a bug that no message shows, if it happens at this event. */
  private String unseen(int index) {
    int ran = finding.cause() == null ? -1 : new EventLines(timeline).of(finding);
    String does = index == ran ? UNSEEN.getOrDefault(finding.cause(), "") : "";
    return does.isEmpty() ? "" : ". " + name(timeline.lane(index)) + does;
  }

  private String caption(int index) {
    return new Captions(timeline).clause(index);
  }

  /** Describes the reply of a store's or another lab's server, without the whole request. */
  private String describeReply(TraceEvent.Reply reply, int index) {
    String asked =
        Operations.of(timeline).at(index).map(one -> "'s " + one.text(MAX_VALUE_LENGTH)).orElse("");
    String outcome = MessageLabel.of(reply.msg()).text();
    String whom = name(reply.to()) + (timeline.isClient(reply.to()) ? asked : "");
    String says = outcome.matches("|\"\"") ? "" : ": " + outcome;
    return name(reply.from()) + " answers " + whom + says;
  }

  /** Describes a delivered reply, with the next request that it triggers. */
  private String describeReaction(int heard) {
    return RunIndex.all(timeline.trace().events(), TraceEvent.Send.class)
        .filter(sent -> sent.cause() == timeline.event(heard).id())
        .findFirst()
        .filter(sent -> !Messages.isOfStore(sent.msg()))
        .map(sent -> describeRequest(sent) + ", as " + describeVotes(heard))
        .orElseGet(() -> describeVotes(heard));
  }

  /** The sentence for a server that has become leader. */
  String leads(int index) {
    Roles.Role role = Roles.of(timeline).at(index, timeline.lane(index));
    return "%s leads %s %d now".formatted(name(timeline.lane(index)), role.time(), role.number());
  }

  private String describeRequest(TraceEvent.Send send) {
    String who = name(send.from());
    if (send.msg() instanceof PrepareArgs prepare) {
      return who + startedValue(send) + " sends prepare for ballot " + prepare.n();
    } else if (send.msg() instanceof AcceptArgs accept) {
      return who + " sends accept for " + value(accept.v()) + " at ballot " + accept.n();
    } else if (send.msg() instanceof ChooseArgs choose) {
      return who + " announces that " + value(choose.v()) + " is chosen";
    }
    return caption(timeline.indexOf(send.id()));
  }

  /** The value that a proposer was asked to start, as {@code starts with "x" and}. */
  private String startedValue(TraceEvent.Send send) {
    Stream<TraceEvent.Call> calls = timeline.run().before(send.id(), TraceEvent.Call.class);
    int seq = Messages.seq(send.msg());
    var last =
        calls
            .filter(c -> c.op().equals("start") && c.peer() == send.from() && c.seq() == seq)
            .reduce((a, b) -> b);
    return last.map(call -> " starts with " + value(call.value()) + " and").orElse("");
  }

  /**
   * Describes an event's cause: the request that it replies to, or the replies that were counted.
   */
  String before(int index) {
    TraceEvent event = timeline.event(index);
    int handled = Origins.trigger(timeline, index);
    if (handled < 0) {
      return "";
    } else if (timeline.event(handled) instanceof TraceEvent.DeliverReply) {
      return describeVotes(handled);
    } else if (ServerTable.of(timeline).beginsElection(handled)) {
      return name(event.peer()) + "'s timer fires";
    } else if (timeline.arrows().ending(handled).anyMatch(Arrow::copy)) {
      return "The network delivers a duplicate of the request";
    } else if (event instanceof TraceEvent.Send) {
      Optional<ClientOperation> served = Operations.of(timeline).at(handled);
      return served.map(one -> describeRequest(one, List.of(), event.peer())).orElse("");
    }
    TraceEvent.Send request =
        event instanceof TraceEvent.Reply ? timeline.run().request(event).orElse(null) : null;
    return request != null && request.msg() instanceof PrepareArgs ? describeRequest(request) : "";
  }

  /**
   * Describes the votes counted when a reply arrives: {@code p0 and p2 accept "v" at ballot 3: 2 of
   * 3}.
   */
  private String describeVotes(int heard) {
    Round round = Round.atArrival(heard, timeline, finding.marks()).orElse(null);
    if (round == null || round.yes().isEmpty()) {
      return "";
    }
    Request<?> asked = round.request().msg();
    int yes = round.yes().size();
    int all = timeline.peerLanes().size();
    int majority = all / 2 + 1;
    String names = Names.listed(round.yes().stream().map(a -> name(a.from())).sorted().toList());
    String end = yes == 1 ? "s " : " ";
    if (!(asked instanceof PrepareArgs || asked instanceof AcceptArgs)) {
      String says =
          round.yes().stream()
              .map(reply -> MessageLabel.of(reply, timeline).text())
              .distinct()
              .collect(Collectors.joining("; "));
      return names + " answer" + end + name(round.request().from()) + ": " + says;
    }
    String what = asked instanceof AcceptArgs accept ? value(accept.v()) + " at " : "";
    String verb = (what.isEmpty() ? "promise" : "accept") + end;
    return "%s %s%sballot %d: %d of %d"
            .formatted(names, verb, what, Messages.ballot(asked), yes, all)
        + (yes < majority ? " (a majority is " + majority + ")" : "")
        + round.yes().stream().map(this::reports).collect(Collectors.joining());
  }

  /** Describes the accepted value that a promise reports. The proposer must adopt the highest. */
  private String reports(Arrow answer) {
    return timeline.carries(answer.start()) instanceof PrepareReply promise && promise.va() != null
        ? "; %s reports %s of ballot %d"
            .formatted(name(answer.from()), value(promise.va()), promise.na())
        : "";
  }

  /** Describes a client's request to a server. A server of -1 means none. */
  String describeRequest(ClientOperation one, List<Arrow> tries, int server) {
    int others = tries.size() - 1;
    String plural = others == 1 ? "" : "s";
    String after = others < 1 ? "" : ", after " + others + " other request" + plural;
    String whom = server < 0 ? "no server" : name(server);
    return "%s asks %s for %s%s"
        .formatted(name(one.client()), whom, one.text(MAX_VALUE_LENGTH), after);
  }

  /** Describes an operation's result as of event {@code end}. */
  String describeResult(ClientOperation one, int end) {
    if (one.result() != end) {
      return "The operation doesn't complete";
    }
    Object result = ((TraceEvent.Result) timeline.event(end)).value();
    String outcome =
        result == null ? "is complete" : "returns " + ValueLabel.of(result, RESULT, timeline);
    return name(one.client()) + "'s " + one.verb() + " " + outcome;
  }

  private String value(@Nullable Object value) {
    return ValueLabel.of(value, MAX_VALUE_LENGTH, timeline);
  }

  private String name(int lane) {
    return timeline.laneName(lane);
  }
}
