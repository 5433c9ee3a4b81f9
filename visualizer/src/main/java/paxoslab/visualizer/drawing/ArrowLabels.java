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
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.TimelineOperation;
import paxoslab.wire.Brief;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;

/**
 * Chooses the text on a message's arrow, such as {@code slow accept 5 "x"} or {@code reply lost},
 * and decides whether the arrow needs a label at all. {@link ArrowMarks} draws the arrows and
 * places the labels.
 *
 * <p>The text starts from the {@link MessageLabel}, and adds whether the message was lost,
 * duplicated or slow. A <i>proof</i> is the list of numbered events that demonstrate a violation.
 * In a <i>worded</i> proof, the violated invariant has supplied a caption for each of them, and
 * labels are reduced to the fields on which the violation depends.
 *
 * <p>An arrow's {@code start} and {@code end} are the indexes of the events at which its message is
 * sent and arrives or is lost; {@code end} is -1 if the run ends first. {@link Phase#OTHER} marks a
 * message that isn't Paxos's. A <i>lecture</i> is a run that is presented as slides with notes.
 */
final class ArrowLabels extends DiagramPainter {
  private static final String YES = "yes";

  /** All drawn messages, because a message counts as slow only relative to them. */
  private final List<Arrow> drawnArrows;

  /** The message fields on which the violation depends. */
  private final List<String> violationFields =
      Evidence.violationToShow(timeline, plan.present())
          .map(violation -> violation.facts().fields())
          .orElse(List.of());

  private final Map<Arrow, String> textCache = new HashMap<>();

  ArrowLabels(Plan plan, List<Arrow> drawnArrows) {
    super(plan);
    this.drawnArrows = drawnArrows;
  }

  /** Returns the full text of a message's label. */
  String text(Arrow arrow) {
    return textCache.computeIfAbsent(arrow, this::composeText);
  }

  private String composeText(Arrow arrow) {
    MessageLabel label = MessageLabel.of(arrow, timeline);
    if (isNotableLoss(arrow)) {
      return lossText(arrow, label);
    } else if (arrow.copy()) {
      return "duplicate of " + originalName(arrow, label);
    }
    // Only a run about a repeated operation labels a client's request with its id, as in "opId 8".
    String operationIdLabel = plan.number(arrow);
    if (!operationIdLabel.isEmpty()) {
      return operationIdLabel;
    }
    return (isSlow(arrow) ? "slow " : "")
        + (isBareAckInProof(arrow) ? YES : contentText(arrow, label));
  }

  private String lossText(Arrow arrow, MessageLabel label) {
    if (!plan.isOfBar(arrow)) {
      return (isBareAckInProof(arrow) ? YES : plan.label(arrow)) + ", lost";
    }
    // The message belongs to a client's operation, whose bar already shows its content.
    if (arrow.kind() == Kind.REQUEST) {
      return lostRequestText(arrow);
    }
    String reply = label.kind() == MessageLabel.Kind.RETRY ? '"' + label.name() + '"' : "reply";
    return reply + earlierOperationSuffix(arrow) + " lost";
  }

  /** The name of the message that a duplicate repeats. */
  private String originalName(Arrow duplicate, MessageLabel label) {
    if (isBareAckInProof(duplicate)) {
      return YES;
    }
    boolean needsFullLabel =
        duplicate.phase() != Phase.OTHER || label.kind() == MessageLabel.Kind.REJECTION;
    return needsFullLabel ? plan.label(duplicate) : label.brief();
  }

  /**
   * Returns a suffix such as " to an earlier put" if the reply's operation has already completed,
   * because the reply would otherwise seem to belong to the client's next operation.
   */
  private String earlierOperationSuffix(Arrow reply) {
    return Operations.of(timeline)
        .at(reply.start())
        .filter(operation -> !operation.isPending() && operation.result() < reply.start())
        .map(operation -> " to an earlier " + operation.verb())
        .orElse("");
  }

  /**
   * True for an acknowledgement that is labelled just "yes". Its usual label says what a correct
   * server has done when it acknowledges, which may be false for the buggy server in a proof.
   */
  private boolean isBareAckInProof(Arrow arrow) {
    return plan.isWordedProof()
        && ServerTable.of(timeline).isAck(arrow.start())
        && Replies.isPlainYes(timeline.carries(arrow.start()));
  }

  /** Describes a message's content, with only the details that are relevant to this diagram. */
  private String contentText(Arrow arrow, MessageLabel label) {
    List<Value.Field> provingFields = provingFields(arrow);
    if (!provingFields.isEmpty()) {
      return provingFields.stream()
          .map(field -> ", " + field.name() + " " + field.value())
          .collect(Collectors.joining("", label.name(), ""));
    } else if (label.kind() == MessageLabel.Kind.PROMISE && !label.value().isEmpty()) {
      // The request already shows the ballot, so only the reported value is new.
      return plan.instance(arrow) + "reports " + Brief.proposal(label.ballot(), label.value());
    }
    return isRemarkIrrelevant(label) ? textWithoutRemark(arrow, label) : plan.label(arrow);
  }

  /**
   * True if a label in a worded proof ends with fields in parentheses that have nothing to do with
   * the violation. They would be mistaken for its cause.
   */
  private boolean isRemarkIrrelevant(MessageLabel label) {
    return plan.isWordedProof()
        && !label.remarkFields().isEmpty()
        && label.remarkFields().stream().noneMatch(this::isViolationField);
  }

  /**
   * The brief label. If the violation depends on terms, a heartbeat adds its own: "... of term 2".
   */
  private String textWithoutRemark(Arrow arrow, MessageLabel label) {
    String termField = Roles.of(timeline).epochName();
    if (label.kind() == MessageLabel.Kind.HEARTBEAT && isViolationField(termField)) {
      return requestFields(arrow)
          .filter(field -> field.name().equals(termField))
          .map(field -> " of " + termField + " " + field.value())
          .collect(Collectors.joining("", label.brief(), ""));
    }
    return label.brief();
  }

  /**
   * True if the violation depends on a message field. Each lab has its own name for the commit
   * index, so the violation's "committed" matches any field with "commit" in its name.
   */
  private boolean isViolationField(String field) {
    boolean isCommitIndex =
        violationFields.contains("committed") && field.toLowerCase(Locale.ROOT).contains("commit");
    return isCommitIndex || violationFields.contains(field);
  }

  /**
   * Returns the fields of a request in a proof on which the violation depends. The term is left
   * out, because the lanes already show it.
   */
  private List<Value.Field> provingFields(Arrow arrow) {
    boolean isInProof = plan.isWordedProof() || plan.proof().events().contains(arrow.end());
    if (!isInProof) {
      return List.of();
    }
    String termField = Roles.of(timeline).epochName();
    return requestFields(arrow)
        .filter(field -> violationFields.contains(field.name()) && !field.name().equals(termField))
        .toList();
  }

  private Stream<Value.Field> requestFields(Arrow arrow) {
    return timeline.carries(arrow.start()) instanceof LabRequest request
        ? request.body().fields().stream()
        : Stream.empty();
  }

  /**
   * Returns a prefix such as "p0: " for a prepare or accept request in the vertical diagram for
   * phones, where a label may end up closer to another node's lane. Other labels get an empty
   * prefix.
   */
  String senderPrefix(Arrow arrow) {
    boolean isProposerRequest = arrow.kind() == Kind.REQUEST && arrow.phase().isVoting();
    return isProposerRequest && sketch.isDown() ? timeline.laneName(arrow.from()) + ": " : "";
  }

  /** Shorter labels for a message whose text has no room, the longest first. */
  List<String> shorterTexts(Arrow arrow) {
    MessageLabel label = MessageLabel.of(arrow, timeline);
    String brief = isBareAckInProof(arrow) ? YES : plan.instance(arrow) + label.brief();
    // A lab may declare a long label for a phase's request, but the first word names the phase.
    boolean startsWithPhase =
        label.kind() == MessageLabel.Kind.REQUEST && protocol.phase(arrow) != Phase.OTHER;
    return startsWithPhase ? List.of(brief, brief.split("[ :,]", 2)[0]) : List.of(brief);
  }

  /** The label of a client's lost request, which also counts the undrawn losses that follow it. */
  private String lostRequestText(Arrow first) {
    Optional<TimelineOperation> operation = Operations.of(timeline).at(first.start());
    long count =
        timeline.arrows().stream()
            .filter(arrow -> arrow.start() >= first.start() && arrow.from() == first.from())
            .filter(arrow -> arrow.equals(first) || !arrow.copy())
            .filter(arrow -> Operations.of(timeline).at(arrow.start()).equals(operation))
            .takeWhile(next -> next.equals(first) || (next.isLost() && !plan.isKept(next.start())))
            .count();
    boolean hasBandsForRetries = content instanceof Content.Excerpt && shownViolation().isPresent();
    return count > 1 && !hasBandsForRetries
        ? count + " requests lost"
        : "to " + timeline.laneName(first.to()) + ", lost";
  }

  private long flightMicros(Arrow arrow) {
    return timeline.time(Math.max(arrow.start(), arrow.end())) - timeline.time(arrow.start());
  }

  /**
   * True for a delivered Paxos message that took far longer than the median of the drawn messages.
   */
  private boolean isSlow(Arrow arrow) {
    boolean tookLong = arrow.isHeard() && flightMicros(arrow) >= Pause.MIN_MICROS;
    if (!tookLong || arrow.phase() == Phase.OTHER) {
      return false;
    }
    long[] times =
        drawnArrows.stream()
            .mapToLong(this::flightMicros)
            .filter(time -> time > 0)
            .sorted()
            .toArray();
    long median = times[(times.length - 1) / 2];
    return flightMicros(arrow) >= Pause.MIN_RATIO_TO_TYPICAL * median;
  }

  /**
   * True if a lecture stops at the message's delivery to another peer, so that it needs its own
   * label.
   */
  boolean isDeliveredAtLectureStop(Arrow arrow) {
    return arrow.isHeard() && !arrow.loopback() && plan.isStop(arrow.end());
  }

  /** True if a label on this arrow would be unimportant, or would repeat the label of an event. */
  boolean isLabelRedundant(Arrow arrow) {
    if (plan.isCited(arrow)) {
      return false; // A lecture's note points to this message.
    }
    boolean receiverIgnoresReply = arrow.end() >= 0 && timeline.isIdle(arrow.end());
    // An excerpt, which shows only the events behind a violation, has no unimportant messages.
    boolean isUnimportantReply =
        receiverIgnoresReply && !(content instanceof Content.Excerpt) && !arrow.rejected();
    boolean repeatsDecision = arrow.phase() == Phase.DECIDE && isDecisionLabelledAtSender(arrow);
    boolean isPlainAck =
        MessageLabel.of(arrow, timeline).kind() == MessageLabel.Kind.ACK && !isNotableLoss(arrow);
    return isUnimportantReply || repeatsDecision || isPlainAck || isSendLabelEnough(arrow);
  }

  /**
   * True if the event that sends a message has a label, and the message is too minor for a second
   * one.
   */
  private boolean isSendLabelEnough(Arrow arrow) {
    // In a worded proof, every message matters, except a lost one that belongs to no operation's
    // bar.
    boolean important =
        plan.isWordedProof() ? !arrow.isLost() || plan.isOfBar(arrow) : explainsRun(arrow);
    return !important && provingFields(arrow).isEmpty() && !plan.inShort(arrow.start()).isEmpty();
  }

  /**
   * True if the sender of a decision learns it in the same step, where the value is already
   * labelled.
   */
  private boolean isDecisionLabelledAtSender(Arrow arrow) {
    // A key-value store's diagram normally hides Paxos's messages, and may have no room to label
    // its decisions, except on a slide.
    boolean isNormallyHidden = protocol.relevance().isHidden(arrow);
    boolean hasRoom = !isNormallyHidden || plan.isSlide();
    int start = arrow.start();
    // A decision's symbol shows the value, unless another label takes its place.
    return hasRoom
        && IntStream.rangeClosed(timeline.firstOfStep(start), timeline.lastOfStep(start))
            .filter(i -> plan.isKept(i) && plan.inShort(i).isEmpty())
            .mapToObj(timeline::event)
            .anyMatch(event ->
                event instanceof TraceEvent.StatusIs result
                    && result.isChosen()
                    && announces(start, result));
  }

  /** True if a message announces the learned value. A buggy peer may announce a different one. */
  private boolean announces(int sent, TraceEvent.StatusIs learned) {
    return timeline.matter().requestMessage(sent) instanceof ChooseArgs choose
        && choose.seq() == learned.seq()
        && Objects.equals(choose.v(), learned.value());
  }

  /**
   * True for a message that determines how the run continues: a promise that reports a value, or a
   * notable loss on a slide or in a run with clients.
   */
  boolean explainsRun(Arrow arrow) {
    boolean isImportantLoss = isNotableLoss(arrow) && (timeline.hasClients() || plan.isSlide());
    return isImportantLoss || timeline.bringsValue(arrow.start());
  }

  /**
   * True for a lost reply or a client's lost request. A server's lost request is only crossed out.
   */
  boolean isNotableLoss(Arrow arrow) {
    return arrow.isLost() && (arrow.kind() == Kind.REPLY || timeline.isClient(arrow.from()));
  }
}
