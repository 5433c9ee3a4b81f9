package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.LabelTemplates;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.SlotTemplate.Slot;
import paxoslab.wire.Value;

/**
 * Fills a {@link SlotLog}, the Multi-Paxos logs of all servers, from the events of a run. A trace
 * doesn't show a server's memory, so the logs are inferred:
 *
 * <ul>
 *   <li>A server has accepted the proposals that it acknowledges, reports in a promise, or writes
 *       to disk. One that it sends counts only if no server is seen to write proposals.
 *   <li>It knows that a slot is chosen if it sends or receives a message that says so, or if a
 *       majority has accepted its proposal.
 *   <li>It loses the proposals that it deletes from its disk, or that a crash erases.
 * </ul>
 *
 * <p>The lab declares which messages carry slots ({@link SlotTemplate}). A {@link Slot} is a slot's
 * number with a value and a ballot, and counts as a proposal unless it is marked as chosen. Each
 * change has a verb for its label in the diagram, as in "accepts x in slot 2". An {@code index} is
 * an event's position in the timeline, and a {@code lane} is a node's number.
 */
final class SlotInference {
  private final Timeline timeline;

  /** The templates of each message type. */
  private final Map<String, List<SlotTemplate>> templatesByType = new HashMap<>();

  /** Templates for a single item of a list of proposals. They recognize proposals on a disk. */
  private final List<SlotTemplate> itemTemplates = new ArrayList<>();

  /** The message types that announce a whole prefix of the log as chosen. */
  private final Map<String, ChosenPrefix> chosenPrefixByType = new HashMap<>();

  /** For each proposal, the servers whose votes have reached its proposer. */
  private final Map<Slot, Set<Integer>> votes = new HashMap<>();

  /** The proposals that their proposer has sent to itself, instead of voting without a message. */
  private final Set<Slot> sentToSelf = new HashSet<>();

  private record ServerSlot(int server, Slot slot) {}

  /** The two fields in a template such as {@code chosen up to {last} in {ballot}}. */
  private record ChosenPrefix(String lastSlotField, String ballotField) {}

  SlotInference(Timeline timeline) {
    this.timeline = timeline;
  }

  /** Registers a lab's template for a message type. Returns false if it isn't about slots. */
  boolean declare(String type, String declaration) {
    SlotTemplate template = SlotTemplate.parse(declaration).orElse(null);
    if (template != null) {
      templatesByType.computeIfAbsent(type, _ -> new ArrayList<>()).add(template);
      if (template.hasBallotPerItem()) {
        // Remove the list's name, so that {accepted.slot} becomes {slot}.
        SlotTemplate.parse(declaration.replaceAll("\\{\\w+\\.", "{")).ifPresent(itemTemplates::add);
      }
      return true;
    }
    Matcher chosen = LabelTemplates.CHOSEN.matcher(declaration);
    if (chosen.matches()) {
      chosenPrefixByType.put(type, new ChosenPrefix(chosen.group(1), chosen.group(2)));
      return true;
    }
    return false;
  }

  /** The lab's names for the log; none if it declares no slots. */
  Stream<String> logNames() {
    return templatesByType.values().stream()
        .flatMap(List::stream)
        .map(SlotTemplate::logName)
        .sorted();
  }

  /** True for a phase 2 request, which asks its receiver to accept a value. */
  boolean proposes(@Nullable Record message) {
    return !proposalsIn(message).isEmpty();
  }

  /** True for a message that carries chosen values. */
  boolean announces(@Nullable Record message) {
    return slotsIn(message).stream().anyMatch(Slot::chosen);
  }

  /** True for a message whose list of slots is empty. */
  boolean isHeartbeat(@Nullable Record message) {
    Value.Struct body = Records.body(message);
    return body != null
        && templatesByType.containsKey(Value.shortType(body.type()))
        && slotsIn(message).isEmpty();
  }

  /** Updates the log for one event. Call this for all events, in order. */
  void process(int index, SlotLog log) {
    int lane = timeline.lane(index);
    if (lane < 0 || timeline.isClient(lane)) {
      return;
    }
    switch (timeline.event(index)) {
      case TraceEvent.Send send -> onSend(index, send, log);
      case TraceEvent.Disk disk when disk.name() != null -> onDiskChange(index, disk, log);
      case TraceEvent.Kill kill when ReconstructedDisks.of(timeline).erasesMemory(index) ->
          onCrash(index, kill, log);
      case TraceEvent.Reply reply -> onReply(index, reply, log);
      case TraceEvent.Deliver _ -> onRequestDelivered(index, log);
      case TraceEvent.DeliverReply delivery -> onReplyDelivered(index, delivery, log);
      default -> {}
    }
  }

  private void onDiskChange(int index, TraceEvent.Disk disk, SlotLog log) {
    int lane = timeline.lane(index);
    Set<Value> removed = ReconstructedDisks.of(timeline).removedRecords(index, disk);
    log.remove(index, lane, (_, entry) -> removed.contains(entry.value()));
    if (disk.op() == TraceEvent.DiskOp.WRITE) {
      // Skip a proposal that the server sends later, because the diagram shows it at that send.
      Map<ServerSlot, Integer> firstSends = timeline.cached(this, this::firstSendIndexes);
      savedProposals(disk.value())
          .filter(slot -> firstSends.getOrDefault(new ServerSlot(lane, slot), -1) < index)
          .forEach(slot -> acceptIfNewer(index, slot, "saves", log));
    }
  }

  private void onCrash(int index, TraceEvent.Kill kill, SlotLog log) {
    int lane = timeline.lane(index);
    List<Slot> durable =
        ReconstructedDisks.of(timeline).at(index, lane).stream()
            .flatMap(file -> savedProposals(file.durable()))
            .toList();
    // Compare whole proposals, because the disk may have the same value in another slot or ballot.
    if (!durable.isEmpty() && timeline.run().restartsLater(kill)) {
      log.remove(
          index,
          lane,
          (number, entry) ->
              !durable.contains(
                  new Slot(
                      number, entry.value(), /* ballot= */ entry.epoch(), /* chosen= */ false)));
    }
    durable.forEach(slot -> acceptIfNewer(index, slot, "keeps", log));
  }

  private void onReply(int index, TraceEvent.Reply reply, SlotLog log) {
    int lane = timeline.lane(index);
    for (Slot slot : proposalsIn(reply.msg())) {
      // A promise may report a stale proposal for a slot that its server knows to be chosen.
      if (!log.entryInSlot(index, lane, slot.number()).chosen()) {
        log.accept(index, lane, slot.number(), slot.value(), slot.ballot(), "reports");
      }
    }
    listInLabel(index, reply.msg(), "reports", log);
    learnChosen(index, reply.msg(), log);
  }

  private void onRequestDelivered(int index, SlotLog log) {
    boolean isAcknowledged =
        timeline.answer(index).filter(reply -> Replies.isOk(reply.msg())).isPresent();
    if (isAcknowledged) {
      int lane = timeline.lane(index);
      Record request = timeline.carries(timeline.sent(index));
      for (Slot slot : proposalsIn(request)) {
        log.accept(index, lane, slot.number(), slot.value(), slot.ballot(), "accepts");
      }
      listInLabel(index, request, "accepts", log);
      learnChosen(index, request, log);
    }
  }

  private void onReplyDelivered(int index, TraceEvent.DeliverReply delivery, SlotLog log) {
    Record reply = timeline.matter().replyMessage(index);
    if (reply != null && Replies.isOk(reply)) {
      learnChosen(index, reply, log);
      for (Slot slot : proposalsIn((Record) timeline.matter().requestMessage(index))) {
        countVote(index, delivery, slot, log);
      }
    }
  }

  private void acceptIfNewer(int index, Slot slot, String verb, SlotLog log) {
    int lane = timeline.lane(index);
    LogHistory.Entry old = log.entryInSlot(index, lane, slot.number());
    if (!old.chosen() && old.epoch() < slot.ballot()) {
      log.accept(index, lane, slot.number(), slot.value(), slot.ballot(), verb);
    }
  }

  /** The proposals in a value on a disk, if they have the same fields as those in messages. */
  private Stream<Slot> savedProposals(@Nullable Value written) {
    return Records.findNested(written, Value.Struct.class)
        .flatMap(record -> extractSlots(itemTemplates, record))
        .filter(slot -> slot.ballot() >= 0);
  }

  /**
   * For each pair of a server and a proposal, the index of the first request in which it sends it.
   */
  private Map<ServerSlot, Integer> firstSendIndexes() {
    Map<ServerSlot, Integer> firstSendIndexes = new HashMap<>();
    for (int i = 0; i < timeline.size(); i++) {
      if (timeline.event(i) instanceof TraceEvent.Send send) {
        for (Slot slot : slotsIn((Record) send.msg())) {
          firstSendIndexes.putIfAbsent(new ServerSlot(send.from(), slot), i);
        }
      }
    }
    return firstSendIndexes;
  }

  private void onSend(int index, TraceEvent.Send send, SlotLog log) {
    for (Slot slot : slotsIn((Record) send.msg())) {
      // A deposed leader may still retransmit what its own acceptor has replaced.
      if (!slot.chosen()
          && slot.ballot() >= log.entryInSlot(index, send.from(), slot.number()).epoch()
          && mayHaveAccepted(index, slot)) {
        log.accept(index, send.from(), slot.number(), slot.value(), slot.ballot(), "proposes");
      }
      if (send.to() == send.from()) {
        sentToSelf.add(slot);
      }
    }
    listInLabel(index, (Record) send.msg(), "proposes", log);
    learnChosen(index, (Record) send.msg(), log);
  }

  /** If the servers save their votes in a known form, a sender's own must be on its disk. */
  private boolean mayHaveAccepted(int send, Slot slot) {
    Map<ServerSlot, Integer> writes =
        timeline.cached(List.of(this, TraceEvent.Disk.class), this::firstWriteIndexes);
    Integer write = writes.get(new ServerSlot(timeline.lane(send), slot));
    return writes.isEmpty() || (write != null && timeline.time(write) <= timeline.time(send));
  }

  private Map<ServerSlot, Integer> firstWriteIndexes() {
    Map<ServerSlot, Integer> writes = new HashMap<>();
    for (TraceEvent event : timeline.trace().events()) {
      if (event instanceof TraceEvent.Disk disk && disk.op() == TraceEvent.DiskOp.WRITE) {
        savedProposals(disk.value())
            .forEach(slot -> writes.putIfAbsent(new ServerSlot(disk.peer(), slot), disk.id()));
      }
    }
    return writes;
  }

  /** Makes the event's label list all of the message's proposals, and not only the new ones. */
  private void listInLabel(int index, @Nullable Record message, String verb, SlotLog log) {
    proposalsIn(message).forEach(slot -> log.addToLabel(index, verb, slot.number(), slot.value()));
  }

  /** Counts an acceptance at the proposer, and marks the slot as chosen once it has a majority. */
  private void countVote(int index, TraceEvent.DeliverReply vote, Slot slot, SlotLog log) {
    Set<Integer> voters = votes.computeIfAbsent(slot, _ -> new HashSet<>());
    voters.add(vote.from());
    if (!voters.contains(vote.to()) && votesLocally(index, vote.to(), slot)) {
      voters.add(vote.to());
    }
    if (2 * voters.size() > timeline.peerLanes().size()) {
      log.learn(index, vote.to(), slot.number(), slot.value(), "majority for");
    }
  }

  /**
   * True if a proposer has accepted its own proposal without a message. If the servers use their
   * disks, its disk must hold the proposal, or at least the value if the format isn't recognized.
   */
  private boolean votesLocally(int index, int lane, Slot slot) {
    ReconstructedDisks disks = ReconstructedDisks.of(timeline);
    if (sentToSelf.contains(slot)) {
      return false;
    }
    List<ReconstructedDisks.Entry> files =
        disks.at(index, lane).stream().filter(file -> file.holds(slot.value())).toList();
    List<Slot> proposals = files.stream().flatMap(file -> savedProposals(file.latest())).toList();
    return proposals.isEmpty() ? !disks.areUsed() || !files.isEmpty() : proposals.contains(slot);
  }

  /** Marks the slots that a message announces as chosen, individually or as a prefix. */
  private void learnChosen(int index, @Nullable Record message, SlotLog log) {
    int lane = timeline.lane(index);
    // The trace doesn't show what a server does with a decision that it receives.
    String verb = timeline.carries(index) == null ? "is told of" : "announces";
    slotsIn(message).stream()
        .filter(Slot::chosen)
        .forEach(slot -> log.learn(index, lane, slot.number(), slot.value(), verb));
    Value.Struct body = Records.body(message);
    ChosenPrefix prefix =
        body == null ? null : chosenPrefixByType.get(Value.shortType(body.type()));
    if (body != null && prefix != null) {
      // A prefix has no values, so it applies only to entries that were accepted in the same
      // ballot.
      List<LogHistory.Entry> entries = log.at(index, lane);
      int last = Math.min(entries.size(), Records.intField(body, prefix.lastSlotField()).orElse(0));
      int ballot = Records.intField(body, prefix.ballotField()).orElse(-1);
      for (int slot = 1; slot <= last; slot++) {
        LogHistory.Entry entry = entries.get(slot - 1);
        if (!entry.isHole() && !entry.chosen() && entry.epoch() == ballot) {
          log.learn(index, lane, slot, entry.value(), verb);
        }
      }
    }
  }

  List<Slot> slotsIn(@Nullable Record message) {
    Value.Struct body = Records.body(message);
    if (body == null) {
      return List.of();
    }
    return extractSlots(templatesByType.getOrDefault(Value.shortType(body.type()), List.of()), body)
        .toList();
  }

  private List<Slot> proposalsIn(@Nullable Record message) {
    return slotsIn(message).stream().filter(slot -> !slot.chosen()).toList();
  }

  private Stream<Slot> extractSlots(List<SlotTemplate> templates, Value.Struct record) {
    int maxNumber = Math.max(LogHistory.MAX_ENTRIES, timeline.size());
    return templates.stream().flatMap(template -> template.slotsIn(record, maxNumber).stream());
  }
}
