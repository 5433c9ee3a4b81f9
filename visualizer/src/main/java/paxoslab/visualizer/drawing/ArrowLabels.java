package paxoslab.visualizer.drawing;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.ChooseArgs;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.layout.Pause;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Arrow.Kind;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.ClientOperation;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/** Decides which message arrows need a label, and writes the label. */
final class ArrowLabels extends Marks {
  private static final String YES = "yes";

  /** All drawn messages, because a message counts as slow only relative to them. */
  private final List<Arrow> drawn;

  /** The message fields on which the violation depends. */
  private final List<String> fields =
      Evidence.about(timeline, plan.present())
          .map(found -> found.facts().fields())
          .orElse(List.of());

  private final Map<Arrow, String> texts = new HashMap<>();

  ArrowLabels(Plan plan, List<Arrow> drawn) {
    super(plan);
    this.drawn = drawn;
  }

  /** A message's label, with its fate if that explains the run. */
  String text(Arrow arrow) {
    return texts.computeIfAbsent(arrow, this::compose);
  }

  private String compose(Arrow arrow) {
    MessageLabel label = MessageLabel.of(arrow, timeline);
    if (isMissed(arrow)) {
      // A client's bar already names the operation.
      if (!plan.isOfBar(arrow)) {
        return (isYes(arrow) ? YES : plan.label(arrow)) + ", lost";
      }
      String reply = label.kind() == MessageLabel.Kind.RETRY ? '"' + label.text() + '"' : "reply";
      return arrow.kind() == Kind.REPLY ? reply + earlier(arrow) + " lost" : lost(arrow);
    } else if (arrow.copy()) {
      return "duplicate of " + original(arrow, label);
    } else if (!plan.number(arrow).isEmpty()) {
      return plan.number(arrow);
    }
    return (isSlow(arrow) ? "slow " : "") + (isYes(arrow) ? YES : content(arrow, label));
  }

  /** The name of the message that a duplicate repeats. */
  private String original(Arrow duplicate, MessageLabel label) {
    if (isYes(duplicate)) {
      return YES;
    }
    boolean whole = duplicate.phase() != Phase.STORE || label.kind() == MessageLabel.Kind.REJECTION;
    return whole ? plan.label(duplicate) : label.brief();
  }

  /** Names a reply's operation if that is complete: the bar below may be of the next one. */
  private String earlier(Arrow reply) {
    return Operations.of(timeline)
        .at(reply.start())
        .filter(one -> !one.isPending() && one.result() < reply.start())
        .map(one -> " to an earlier " + one.verb())
        .orElse("");
  }

  /** A lab's label for an acknowledgement says what it should mean; a proof may show otherwise. */
  private boolean isYes(Arrow arrow) {
    return plan.isWordedProof()
        && ServerTable.of(timeline).isAck(arrow.start())
        && Replies.isPlainYes(timeline.carries(arrow.start()));
  }

  /** The label with the details that matter here. */
  private String content(Arrow arrow, MessageLabel label) {
    List<Value.Field> shown = provingFields(arrow);
    if (!shown.isEmpty()) {
      return shown.stream()
          .map(field -> ", " + field.name() + " " + field.value())
          .collect(Collectors.joining("", label.name(), ""));
    } else if (label.kind() == MessageLabel.Kind.PROMISE && !label.value().isEmpty()) {
      // The request already shows the ballot, so only the reported value is new.
      return plan.instance(arrow) + "reports " + label.ballot() + " " + label.value();
    }
    // In a proof, a number in brackets would be taken for the reason.
    boolean distracts =
        plan.isWordedProof()
            && !label.asideFields().isEmpty()
            && label.asideFields().stream().noneMatch(this::matters);
    String term = Roles.of(timeline).time();
    if (distracts && label.kind() == MessageLabel.Kind.HEARTBEAT && matters(term)) {
      return requestFields(arrow)
          .filter(field -> field.name().equals(term))
          .map(field -> " of " + term + " " + field.value())
          .collect(Collectors.joining("", label.brief(), ""));
    }
    return distracts ? label.brief() : plan.label(arrow);
  }

  /** A violation that is about the commit index names no field, as each lab has its own. */
  private boolean matters(String field) {
    boolean commits =
        fields.contains("committed") && field.toLowerCase(Locale.ROOT).contains("commit");
    return commits || fields.contains(field);
  }

  /**
   * The fields of a proof's request on which the violation depends, except the term, which ribbons
   * show.
   */
  private List<Value.Field> provingFields(Arrow arrow) {
    boolean proves = plan.isWordedProof() || plan.proof().numbers().containsKey(arrow.end());
    String term = Roles.of(timeline).time();
    return requestFields(arrow)
        .filter(field -> proves && fields.contains(field.name()) && !field.name().equals(term))
        .toList();
  }

  private Stream<Value.Field> requestFields(Arrow arrow) {
    return timeline.carries(arrow.start()) instanceof LabRequest request
        ? request.body().fields().stream()
        : Stream.empty();
  }

  /**
   * A prefix that names a ballot's proposer, because between a phone's narrow columns the label may
   * be nearer to another one; else "".
   */
  String sender(Arrow arrow) {
    boolean ballot =
        arrow.kind() == Kind.REQUEST
            && (arrow.phase() == Phase.PREPARE || arrow.phase() == Phase.ACCEPT);
    return ballot && sketch.isDown() ? timeline.laneName(arrow.from()) + ": " : "";
  }

  /** Shorter labels for a message whose text has no room, the longest first. */
  List<String> shorter(Arrow arrow) {
    MessageLabel label = MessageLabel.of(arrow, timeline);
    String brief = isYes(arrow) ? YES : plan.instance(arrow) + label.brief();
    // A declared label may be long, and its first word still names its phase.
    boolean phased =
        label.kind() == MessageLabel.Kind.REQUEST && protocol.phase(arrow) != Phase.STORE;
    return phased ? List.of(brief, brief.split("[ :,]", 2)[0]) : List.of(brief);
  }

  /** The label of a client's lost request, which also counts the undrawn losses that follow it. */
  private String lost(Arrow first) {
    Optional<ClientOperation> operation = Operations.of(timeline).at(first.start());
    long count =
        timeline.arrows().stream()
            .filter(arrow -> arrow.start() >= first.start() && arrow.from() == first.from())
            .filter(arrow -> arrow.equals(first) || !arrow.copy())
            .filter(arrow -> Operations.of(timeline).at(arrow.start()).equals(operation))
            .takeWhile(next -> next.equals(first) || (next.isLost() && !plan.isKept(next.start())))
            .count();
    return count > 1 ? count + " requests lost" : "to " + timeline.laneName(first.to()) + ", lost";
  }

  private long micros(Arrow arrow) {
    return timeline.time(Math.max(arrow.start(), arrow.end())) - timeline.time(arrow.start());
  }

  /**
   * True for a message that took far longer than the others, so that the run continued without it.
   */
  private boolean isSlow(Arrow arrow) {
    boolean late = arrow.isHeard() && micros(arrow) >= Pause.LEAST;
    if (!late || arrow.phase() == Phase.STORE) {
      return false;
    }
    long[] times =
        drawn.stream().mapToLong(this::micros).filter(time -> time > 0).sorted().toArray();
    return micros(arrow) >= Pause.LONG * times[(times.length - 1) / 2];
  }

  /**
   * True if a lecture stops at the message's delivery to another peer, so that it needs its own
   * label.
   */
  boolean isMet(Arrow arrow) {
    return arrow.isHeard() && !arrow.loopback() && plan.isStop(arrow.end());
  }

  /** True if an event's label already describes the message, or if it needs no label. */
  boolean isSaid(Arrow arrow) {
    // Each message in a violation's diagram has a step, even if its receiver does nothing yet.
    boolean idle =
        arrow.end() >= 0 && timeline.isIdle(arrow.end()) && !(content instanceof Content.Excerpt);
    boolean named = arrow.phase() == Phase.DECIDE && isNamed(arrow);
    boolean asked = !provingFields(arrow).isEmpty();
    boolean needed =
        plan.isWordedProof() ? !arrow.isLost() || plan.isOfBar(arrow) : explains(arrow);
    boolean signed = !needed && !asked && !plan.inShort(arrow.start()).isEmpty();
    boolean isAck =
        MessageLabel.of(arrow, timeline).kind() == MessageLabel.Kind.ACK && !isMissed(arrow);
    return !plan.isCited(arrow) && ((idle && !arrow.rejected()) || named || isAck || signed);
  }

  /** True if the peer that announces a decision already has it labelled at its symbol. */
  private boolean isNamed(Arrow arrow) {
    // In a store's run without a lecture, the symbols may have no room for labels.
    boolean hasRoom = !protocol.relevance().isFolded(arrow) || plan.isSlide();
    int start = arrow.start();
    return hasRoom
        && IntStream.rangeClosed(timeline.firstOfStep(start), timeline.lastOfStep(start))
            .filter(i -> plan.isKept(i) && plan.inShort(i).isEmpty())
            .mapToObj(timeline::event)
            .anyMatch(e -> e instanceof TraceEvent.Result r && r.isChosen() && announces(start, r));
  }

  /** A peer with a bug may announce another value than it has learned. */
  private boolean announces(int sent, TraceEvent.Result learned) {
    return timeline.matter().asked(sent) instanceof ChooseArgs choose
        && choose.seq() == learned.seq()
        && Objects.equals(choose.v(), learned.value());
  }

  /**
   * True for a message that determines how the run continues: a promise with a value, or a loss
   * that a client waits on.
   */
  boolean explains(Arrow arrow) {
    boolean missed = isMissed(arrow) && (timeline.hasClients() || plan.isSlide());
    return missed || timeline.bringsValue(arrow.start());
  }

  /** True for a lost message that needs a label. A cross is enough for a peer's request. */
  private boolean isMissed(Arrow arrow) {
    return arrow.isLost() && (arrow.kind() == Kind.REPLY || timeline.isClient(arrow.from()));
  }
}
