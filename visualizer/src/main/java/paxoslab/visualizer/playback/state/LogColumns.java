package paxoslab.visualizer.playback.state;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Sentences;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * Fills a {@link ServerLog} from one source, which the legend names: what the servers write to
 * their disks if {@link SavedLogs} can read that, or else what they send and acknowledge.
 */
final class LogColumns {
  private final Timeline timeline;
  private final ServerLog log;

  /** By the type of a request with entries, its match of {@link Sentences#COLUMN}. */
  private final Map<String, MatchResult> carried;

  /** By the type of a snapshot record, the field that counts the entries it covers. */
  private final Map<String, String> snapshots;

  private final @Nullable SavedLogs saved;
  private final Set<String> scripted = new HashSet<>();

  /**
   * The entries in a request.
   *
   * @param before how many entries come before them
   * @param committed the sender's commit index; empty if the lab declares none
   */
  private record Span(int before, List<Value> entries, Optional<Integer> committed) {
    int end() {
      return before + entries.size();
    }
  }

  LogColumns(
      Timeline timeline,
      ServerLog log,
      Map<String, MatchResult> carried,
      Map<String, String> snapshots,
      Set<String> entryTypes) {
    this.timeline = timeline;
    this.log = log;
    this.carried = carried;
    this.snapshots = snapshots;
    RunIndex.all(timeline.trace().events(), TraceEvent.Note.class)
        .forEach(note -> scripted.addAll(note.scripted()));
    Set<Value> sent = new HashSet<>();
    RunIndex.all(carried.isEmpty() ? List.of() : timeline.trace().events(), TraceEvent.Send.class)
        .flatMap(send -> Stream.ofNullable(span((Record) send.msg())))
        .forEach(span -> sent.addAll(span.entries()));
    this.saved =
        SavedLogs.of(timeline, entryTypes, value -> inSnapshot(value).isPresent(), sent::contains)
            .orElse(null);
  }

  /** A scripted server has no disk. */
  boolean isFromDisk(int lane) {
    return saved != null && !scripted.contains(timeline.laneName(lane));
  }

  /** True if the log of one of the solution's servers is only inferred from its messages. */
  boolean isInferred(int lane) {
    return saved == null && !log.hasSlots() && !scripted.contains(timeline.laneName(lane));
  }

  /** True for a request with an empty list of entries. */
  boolean isEmpty(Record message) {
    Span span = span(message);
    return span != null && span.entries().isEmpty();
  }

  void see(int index) {
    TraceEvent event = timeline.event(index);
    if (event instanceof TraceEvent.Send send) {
      Span sent = span((Record) send.msg());
      if (sent != null && !timeline.isClient(send.from())) {
        claim(index, send.from(), send.from(), sent);
        // A script sends stale requests on purpose.
        boolean script = scripted.contains(timeline.laneName(send.from()));
        int least = script ? log.committed(index, send.from()) : Integer.MIN_VALUE;
        sent.committed().ifPresent(n -> log.commit(index, send.from(), Math.max(least, n), true));
      } else if (scripted.contains(timeline.laneName(send.from()))) {
        // A receiver's snapshot takes its entries from a server that had it first.
        inSnapshot(Records.body((Record) send.msg()))
            .filter(count -> count > log.inSnapshot(index, send.from()))
            .ifPresent(count -> log.snapshot(index, send.from(), count));
      }
    } else if (event instanceof TraceEvent.Deliver got) {
      receive(index, got);
      install(index, got);
    } else if (event instanceof TraceEvent.Reply reply && Replies.isOk(reply.msg())) {
      Value.Struct asked = Records.body((Record) timeline.matter().asked(index));
      if (asked != null && timeline.isClient(reply.to())) {
        int term = Roles.of(timeline).at(index, reply.from()).number();
        RequestedOperation.id(asked)
            .ifPresent(id -> log.answer(index, reply.from(), id, timeline.peerLanes(), term));
      }
    } else if (event instanceof TraceEvent.Disk write && write.op() == TraceEvent.DiskOp.WRITE) {
      write(index, write);
    } else if (event instanceof TraceEvent.Kill kill && Disks.of(timeline).forgets(index)) {
      crash(index, kill);
    }
  }

  private void claim(int index, int lane, int source, Span span) {
    if (!isFromDisk(lane)) {
      log.put(index, lane, source, span.before(), span.entries());
    }
  }

  /**
   * Entries count from their arrival: a server may reply to a client before it acknowledges them.
   */
  private void receive(int index, TraceEvent.Deliver got) {
    Span sent = span(timeline.carries(timeline.sent(index)));
    if (sent != null && timeline.answer(index).filter(r -> Replies.isOk(r.msg())).isPresent()) {
      claim(index, got.to(), got.from(), sent);
      // The server's entries beyond the request's last one may be stale.
      sent.committed()
          .ifPresent(count -> log.commit(index, got.to(), Math.min(count, sent.end()), false));
    }
  }

  /** A scripted server writes nothing, but takes a longer snapshot unless its sender is stale. */
  private void install(int index, TraceEvent.Deliver got) {
    int sent = timeline.sent(index);
    if (scripted.contains(timeline.laneName(got.to())) && sent >= 0) {
      Roles roles = Roles.of(timeline);
      boolean stale = roles.numberOf(sent, timeline) < roles.at(index, got.to()).number();
      inSnapshot(Records.body(timeline.carries(sent)))
          .filter(count -> !stale && count > log.at(index, got.to()).size())
          .ifPresent(count -> log.snapshot(index, got.to(), count));
    }
  }

  private void write(int index, TraceEvent.Disk write) {
    int lane = write.peer();
    inSnapshot(write.value())
        .filter(count -> count != log.inSnapshot(index, lane))
        .ifPresent(count -> log.snapshot(index, lane, count));
    if (saved != null && saved.name().equals(write.name())) {
      // A step's first change belongs to the message that caused it, where a diagram labels it.
      int cause = timeline.cause(index);
      boolean first =
          cause >= 0
              && timeline.time(cause) == timeline.time(index)
              && log.at(cause - 1, lane).equals(log.at(index, lane))
              && log.inSnapshot(cause - 1, lane) == log.inSnapshot(index, lane);
      log.replace(first ? cause : index, lane, saved.entries(write.value()));
    }
  }

  private void crash(int index, TraceEvent.Kill kill) {
    List<Disks.Entry> disk = Disks.of(timeline).at(index, kill.peer());
    if (!isFromDisk(kill.peer()) && !timeline.run().comesBack(kill)) {
      return;
    }
    IntStream counts = disk.stream().mapToInt(entry -> inSnapshot(entry.durable()).orElse(0));
    log.snapshot(index, kill.peer(), counts.max().orElse(0));
    if (saved == null) {
      log.crash(index, kill.peer(), disk);
    } else {
      String name = saved.name();
      var file = disk.stream().filter(entry -> entry.name().equals(name)).findFirst();
      log.replace(index, kill.peer(), saved.entries(file.map(Disks.Entry::durable).orElse(null)));
    }
  }

  /** The entries in a message; null unless it continues a log. */
  private @Nullable Span span(@Nullable Record message) {
    Value.Struct body = Records.body(message);
    MatchResult form = body == null ? null : carried.get(Value.shortType(body.type()));
    if (body == null
        || form == null
        || !(Records.part(body, form.group(2)) instanceof Value.Sequence entries)) {
      return null;
    }
    return new Span(
        Math.max(0, Records.number(body, form.group(4)).orElse(0)),
        entries.items(),
        Records.number(body, Objects.requireNonNullElse(form.group(5), "")));
  }

  /** How many entries the snapshot in a value stands for; empty if it holds none. */
  private Optional<Integer> inSnapshot(@Nullable Value written) {
    return Records.within(written, Value.Struct.class)
        .map(its -> Records.number(its, snapshots.getOrDefault(Value.shortType(its.type()), "")))
        .flatMap(Optional::stream)
        .filter(count -> count <= Math.max(ServerLog.MAX_ENTRIES, timeline.size()))
        .max(Integer::compare);
  }
}
