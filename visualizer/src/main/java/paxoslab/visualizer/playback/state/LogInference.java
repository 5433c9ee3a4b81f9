package paxoslab.visualizer.playback.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.LabelTemplates;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * Fills a {@link LogHistory} from the events of a run, for protocols such as Raft. A trace doesn't
 * show a server's memory, so its log comes from one of two sources. If {@link SavedLogs} recognizes
 * the log in the servers' disk writes, and those keep up with the replies, they are used. Otherwise
 * a server is assumed to have the entries that it sends or acknowledges. Commit indexes come from
 * messages, and {@link LeaderCommits} dates a leader's.
 *
 * <p>The lab declares which requests carry entries, with a template such as {@code log {entries}
 * after {prevLogIndex}, {leaderCommit} committed}. A <i>scripted</i> server is one that the test
 * controls. It has no log. Its messages are tracked only to complete the other servers' logs, and
 * {@link ServerTable} then erases them.
 *
 * <p>An {@code index} is an event's position in the timeline, and a {@code lane} is a node's
 * number.
 */
final class LogInference {
  // The groups of LabelTemplates.COLUMN that name a request's fields.
  private static final int ENTRIES_GROUP = 2;
  private static final int PREVIOUS_INDEX_GROUP = 4;
  private static final int COMMIT_INDEX_GROUP = 5;

  private final Timeline timeline;
  private final LogHistory log;
  private final LeaderCommits leaderCommits;

  /**
   * For each type of request with entries, its template as matched by {@link
   * LabelTemplates#COLUMN}.
   */
  private final Map<String, MatchResult> templates;

  /** By the type of a snapshot record, the field that counts the entries it covers. */
  private final Map<String, String> snapshotFields;

  /** Reads logs from disk writes; null if those don't show them. */
  private final @Nullable SavedLogs savedLogs;

  /**
   * The entries in a request.
   *
   * @param before how many entries come before them
   * @param committed the sender's commit index; empty if the lab declares none
   */
  private record SentEntries(int before, List<Value> entries, Optional<Integer> committed) {}

  LogInference(
      Timeline timeline,
      LogHistory log,
      Map<String, MatchResult> templates,
      Map<String, String> snapshotFields,
      Set<String> entryTypes) {
    this.timeline = timeline;
    this.log = log;
    this.templates = templates;
    this.snapshotFields = snapshotFields;
    Set<Value> sent = new HashSet<>();
    this.leaderCommits = new LeaderCommits(timeline, log);
    for (int index = 0; !templates.isEmpty() && index < timeline.size(); index++) {
      SentEntries carried =
          timeline.event(index) instanceof TraceEvent.Send send
              ? entriesIn((Record) send.msg())
              : null;
      if (carried != null) {
        sent.addAll(carried.entries());
        if (carried.committed().isPresent()) {
          leaderCommits.addAnnouncement(index, carried.committed().get());
        }
      }
    }
    this.savedLogs =
        SavedLogs.of(
                timeline, entryTypes, value -> snapshotLength(value).isPresent(), sent::contains)
            .filter(saved -> !lacksAcknowledgedEntries(saved))
            .orElse(null);
  }

  /**
   * True if a server acknowledges entries beyond its saved log without a write. It may hold them
   * only in memory, so the disks don't show the logs.
   */
  private boolean lacksAcknowledgedEntries(SavedLogs saved) {
    ChangingValues<Integer, Integer> lengths = new ChangingValues<>(0);
    Map<Integer, TreeSet<Long>> writeTimes = new HashMap<>();
    for (int index = 0; index < timeline.size(); index++) {
      if (timeline.event(index) instanceof TraceEvent.Disk write
          && write.op() == TraceEvent.DiskOp.WRITE
          && saved.name().equals(write.name())) {
        int length = snapshotLength(write.value()).orElse(0) + saved.entries(write.value()).size();
        lengths.set(index, write.peer(), length);
        writeTimes.computeIfAbsent(write.peer(), _ -> new TreeSet<>()).add(write.t());
      }
    }
    for (int index : timeline.where(TraceEvent.Deliver.class::isInstance).stream().toArray()) {
      int lane = timeline.lane(index);
      SentEntries sent = entriesIn(timeline.carries(timeline.sent(index)));
      TraceEvent.Reply reply = timeline.answer(index).orElse(null);
      if (sent != null
          && !sent.entries().isEmpty()
          && reply != null
          && Replies.isOk(reply.msg())
          && !timeline.isScripted(timeline.size(), lane)
          && lengths.at(index, lane) < sent.before() + sent.entries().size()
          && writeTimes
              .getOrDefault(lane, new TreeSet<>())
              .subSet(timeline.time(index), reply.t() + 1)
              .isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** True if a server's log comes from its disk writes. */
  boolean isFromDisk(int lane) {
    return savedLogs != null && !timeline.isScripted(timeline.size(), lane);
  }

  /** True if a log without slots comes only from messages, although its server isn't scripted. */
  boolean isInferred(int lane) {
    return savedLogs == null && !log.hasSlots() && !timeline.isScripted(timeline.size(), lane);
  }

  /** True for a request with an empty list of entries. */
  boolean isHeartbeat(Record message) {
    SentEntries carried = entriesIn(message);
    return carried != null && carried.entries().isEmpty();
  }

  /** Updates the log for one event. Call this for all events, in order. */
  void process(int index) {
    switch (timeline.event(index)) {
      case TraceEvent.Send send -> onSend(index, send);
      case TraceEvent.Deliver delivery -> onEntriesDelivered(index, delivery);
      case TraceEvent.Reply reply when Replies.isOk(reply.msg()) -> onSuccessfulReply(index, reply);
      case TraceEvent.Disk write when write.op() == TraceEvent.DiskOp.WRITE ->
          onWrite(index, write);
      case TraceEvent.Disk sync when sync.op() == TraceEvent.DiskOp.SYNCED ->
          leaderCommits.onSynced(index, sync.peer(), sync.cause());
      case TraceEvent.DeliverReply delivery -> onReplyDelivered(index, delivery);
      case TraceEvent.Kill kill when ReconstructedDisks.of(timeline).erasesMemory(index) ->
          onCrash(index, kill);
      case TraceEvent.Restart restart when !restart.memory() ->
          log.forgetCommits(index, restart.peer());
      default -> {}
    }
  }

  private void onSend(int index, TraceEvent.Send send) {
    int sender = send.from();
    SentEntries sent = entriesIn((Record) send.msg());
    if (sent != null && !timeline.isClient(sender)) {
      inferEntries(index, sender, /* source= */ sender, sent);
      sent.committed().ifPresent(count -> log.announceCommit(index, sender, count));
    } else if (timeline.isScripted(index, sender)) {
      // Record the sender's snapshot, so that the receiver's log can copy its entries.
      snapshotLength(Records.body((Record) send.msg()))
          .filter(count -> count > log.snapshotLength(index, sender))
          .ifPresent(count -> log.recordSnapshot(index, sender, count));
    }
  }

  private void onReplyDelivered(int index, TraceEvent.DeliverReply delivery) {
    int request = timeline.matter().requestIndex(index);
    SentEntries sent = request < 0 ? null : entriesIn(timeline.carries(request));
    Record reply = timeline.carries(timeline.sent(index));
    if (sent != null && reply != null && Replies.isOk(reply)) {
      leaderCommits.onAcknowledgement(
          index, request, delivery.from(), sent.before() + sent.entries().size());
    }
  }

  /** A reply to a client may show that the operation's entry is committed. */
  private void onSuccessfulReply(int index, TraceEvent.Reply reply) {
    Value.Struct request = Records.body((Record) timeline.matter().requestMessage(index));
    if (request != null && timeline.isClient(reply.to())) {
      int term = Roles.of(timeline).at(index, reply.from()).epoch();
      RequestedOperation.id(request)
          .ifPresent(
              id -> log.inferCommitFromReply(index, reply.from(), id, timeline.peerLanes(), term));
    }
  }

  /**
   * Adds the entries of a message from {@code source} to a log, unless that log comes from disk.
   */
  private void inferEntries(int index, int lane, int source, SentEntries carried) {
    if (!isFromDisk(lane)) {
      log.put(index, lane, source, carried.before(), carried.entries());
    }
  }

  /**
   * Applies a request that its receiver will acknowledge. The entries count from their arrival,
   * because the server may reply to a client before it sends that acknowledgement.
   */
  private void onEntriesDelivered(int index, TraceEvent.Deliver delivery) {
    SentEntries sent = entriesIn(timeline.carries(timeline.sent(index)));
    if (sent != null
        && timeline
            .answer(index)
            .map(reply -> Replies.isOk(reply.msg()))
            .orElseGet(() -> mustAccept(index, delivery, sent))) {
      inferEntries(index, delivery.to(), delivery.from(), sent);
      // The server's entries beyond the request's last one may be stale.
      int end = sent.before() + sent.entries().size();
      sent.committed()
          .ifPresent(count -> log.learnCommit(index, delivery.to(), Math.min(count, end)));
    }
  }

  /** A crash may prevent the reply. A correct follower has accepted a request that fits its log. */
  private boolean mustAccept(int index, TraceEvent.Deliver delivery, SentEntries sent) {
    int follower = delivery.to();
    if (!isFromDisk(follower) || !timeline.trace().findings().isEmpty()) {
      return false;
    }
    Roles roles = Roles.of(timeline);
    List<LogHistory.Entry> own = log.at(index, follower);
    List<LogHistory.Entry> leaders = log.at(timeline.sent(index), delivery.from());
    int previous = sent.before() - 1;
    return roles.epochOfMessage(timeline.sent(index), timeline) >= roles.at(index, follower).epoch()
        && previous < Math.min(own.size(), leaders.size())
        && (previous < 0 || own.get(previous).equals(leaders.get(previous)));
  }

  private void onWrite(int index, TraceEvent.Disk write) {
    int lane = write.peer();
    snapshotLength(write.value())
        .filter(count -> count != log.snapshotLength(index, lane))
        .ifPresent(count -> log.recordSnapshot(index, lane, count));
    if (savedLogs != null && savedLogs.name().equals(write.name())) {
      // Date a handler's first change back to the event that triggered it, where a diagram labels
      // it.
      int cause = timeline.cause(index);
      boolean isFirstChange =
          cause >= 0
              && timeline.time(cause) == timeline.time(index)
              && log.at(cause - 1, lane).equals(log.at(index, lane))
              && log.snapshotLength(cause - 1, lane) == log.snapshotLength(index, lane);
      log.replace(isFirstChange ? cause : index, lane, savedLogs.entries(write.value()));
    }
  }

  /** Resets a crashed server's log and snapshot to what is durable on its disk. */
  private void onCrash(int index, TraceEvent.Kill kill) {
    List<ReconstructedDisks.Entry> disk = ReconstructedDisks.of(timeline).at(index, kill.peer());
    if (!isFromDisk(kill.peer()) && !timeline.run().restartsLater(kill)) {
      return; // Keep showing the last known log of a server that never restarts.
    }
    IntStream counts = disk.stream().mapToInt(entry -> snapshotLength(entry.durable()).orElse(0));
    int snapshot = counts.max().orElse(0);
    if (savedLogs == null) {
      log.undoSnapshotsAbove(index, kill.peer(), snapshot);
      log.recordSnapshot(index, kill.peer(), snapshot);
      log.recordCrash(index, kill.peer(), disk);
      restoreKeptTail(index, kill.peer(), disk);
    } else {
      log.recordSnapshot(index, kill.peer(), snapshot);
      String name = savedLogs.name();
      var file = disk.stream().filter(entry -> entry.name().equals(name)).findFirst();
      log.replace(
          index,
          kill.peer(),
          savedLogs.entries(file.map(ReconstructedDisks.Entry::durable).orElse(null)));
    }
  }

  /**
   * A crash may leave a snapshot beside the log that conflicts with it. A server should discard
   * that log's entries when it restarts, but its next write shows whether it has.
   */
  private void restoreKeptTail(int index, int lane, List<ReconstructedDisks.Entry> disk) {
    List<Value> tail = log.tailBeforeSnapshot(index, lane);
    int snapshot = log.snapshotLength(index, lane);
    if (tail.isEmpty() || log.at(index, lane).size() > snapshot) {
      return;
    }
    List<String> files =
        disk.stream()
            .filter(file -> file.durable() != null && file.durable().contains(tail.getFirst()))
            .map(ReconstructedDisks.Entry::name)
            .toList();
    RunIndex.eventsOfType(
            timeline.trace().events().subList(index, timeline.size()), TraceEvent.Disk.class)
        .filter(write -> write.op() == TraceEvent.DiskOp.WRITE && write.peer() == lane)
        .filter(write -> files.contains(write.name()))
        .findFirst()
        .map(TraceEvent.Disk::value)
        .map(written -> tail.stream().takeWhile(written::contains).toList())
        .ifPresent(kept -> log.put(index, lane, /* source= */ lane, snapshot, kept));
  }

  /** The entries in a message; null unless it continues a log. */
  private @Nullable SentEntries entriesIn(@Nullable Record message) {
    Value.Struct body = Records.body(message);
    MatchResult template = body == null ? null : templates.get(Value.shortType(body.type()));
    if (body == null
        || template == null
        || !(body.field(template.group(ENTRIES_GROUP)).orElse(null)
            instanceof Value.Sequence entries)) {
      return null;
    }
    return new SentEntries(
        Math.max(0, Records.intField(body, template.group(PREVIOUS_INDEX_GROUP)).orElse(0)),
        entries.items(),
        Optional.ofNullable(template.group(COMMIT_INDEX_GROUP))
            .flatMap(field -> Records.intField(body, field)));
  }

  /**
   * The number of entries that the snapshot in a value covers; empty if it contains no snapshot.
   */
  private Optional<Integer> snapshotLength(@Nullable Value written) {
    return Records.findNested(written, Value.Struct.class)
        .map(record ->
            Records.intField(
                record, snapshotFields.getOrDefault(Value.shortType(record.type()), "")))
        .flatMap(Optional::stream)
        .filter(count -> count <= Math.max(LogHistory.MAX_ENTRIES, timeline.size()))
        .max(Integer::compare);
  }
}
