package paxoslab.visualizer.playback.state;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Sentences;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/** Fills a {@link ServerLog} from the messages and disk writes that a lab declares to carry it. */
final class LogColumns {
  private final Timeline timeline;
  private final ServerLog log;

  /** By the type of a request with entries, its match of {@link Sentences#COLUMN}. */
  private final Map<String, MatchResult> carried;

  /** By the type of a record that stands for a log's first entries: the part that counts them. */
  private final Map<String, String> snapshots;

  private final Map<Integer, List<TraceEvent.Disk>> writesByCause;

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
      Map<String, String> snapshots) {
    this.timeline = timeline;
    this.log = log;
    this.carried = carried;
    this.snapshots = snapshots;
    this.writesByCause =
        RunIndex.all(timeline.trace().events(), TraceEvent.Disk.class)
            .filter(disk -> disk.op() == TraceEvent.DiskOp.WRITE)
            .collect(Collectors.groupingBy(TraceEvent.Disk::cause));
  }

  /** True for a request that has room for entries, but carries none. */
  boolean isEmpty(Record message) {
    Span span = span(message);
    return span != null && span.entries().isEmpty();
  }

  void see(int index) {
    TraceEvent event = timeline.event(index);
    if (event instanceof TraceEvent.Send send) {
      Span sent = span((Record) send.msg());
      if (sent != null && !timeline.isClient(send.from())) {
        log.put(index, send.from(), send.from(), sent.before(), sent.entries());
        sent.committed().ifPresent(count -> log.commit(index, send.from(), count, true));
      }
    } else if (event instanceof TraceEvent.Deliver got) {
      receive(index, got);
    } else if (event instanceof TraceEvent.Reply reply && Replies.isOk(reply.msg())) {
      Value.Struct asked = Records.body((Record) timeline.matter().asked(index));
      if (asked != null && timeline.isClient(reply.to())) {
        int term = Roles.of(timeline).at(index, reply.from()).number();
        RequestedOperation.id(asked)
            .ifPresent(id -> log.answer(index, reply.from(), id, timeline.peerLanes(), term));
      }
    } else if (event instanceof TraceEvent.Disk write && write.op() == TraceEvent.DiskOp.WRITE) {
      inSnapshot(write.value())
          .filter(count -> count != log.inSnapshot(index, write.peer()))
          .ifPresent(count -> log.snapshot(index, write.peer(), count));
      dropOverwritten(index, write);
    } else if (event instanceof TraceEvent.Kill kill
        && Disks.of(timeline).forgets(index)
        && (timeline.run().comesBack(kill) || losesWrite(index))) {
      List<Disks.Entry> disk = Disks.of(timeline).at(index, kill.peer());
      disk.stream()
          .flatMap(entry -> inSnapshot(entry.safe()).stream())
          .max(Integer::compare)
          .ifPresent(count -> log.snapshot(index, kill.peer(), count));
      log.crash(index, kill.peer(), disk);
    }
  }

  private boolean losesWrite(int crash) {
    return crash + 1 < timeline.size()
        && timeline.event(crash + 1) instanceof TraceEvent.Disk next
        && next.op() == TraceEvent.DiskOp.LOST;
  }

  /**
   * A server lacks the entries that it overwrites on its disk, unless the same step writes them
   * again or takes a snapshot. A trace has no reads, so only this shows that a restarted server
   * ignored its saved log.
   */
  private void dropOverwritten(int index, TraceEvent.Disk write) {
    int dropped = log.inSnapshot(index, write.peer());
    List<ServerLog.Entry> own = log.at(index, write.peer());
    if (log.hasSlots() || dropped == own.size()) {
      return;
    }
    Set<Value> gone = new HashSet<>();
    Disks.of(timeline).at(index - 1, write.peer()).stream()
        .filter(entry -> entry.name().equals(write.name()))
        .map(entry -> entry.open() == null ? entry.safe() : entry.open().value())
        .forEach(old -> Records.within(old, Value.Struct.class).forEach(gone::add));
    for (TraceEvent.Disk same : writesByCause.getOrDefault(write.cause(), List.of(write))) {
      if (inSnapshot(same.value()).orElse(0) > dropped) {
        return;
      }
      Records.within(same.value(), Value.Struct.class).forEach(gone::remove);
    }
    IntStream.range(dropped, own.size())
        .filter(place -> gone.contains(own.get(place).value()))
        .findFirst()
        .ifPresent(place -> log.cut(index, write.peer(), place));
  }

  /**
   * Entries count from their arrival: a server may reply to a client before it acknowledges them.
   */
  private void receive(int index, TraceEvent.Deliver got) {
    Span sent = span(timeline.carries(timeline.sent(index)));
    if (sent == null || !isStored(index)) {
      return;
    }
    // A yes that breaks a rule doesn't show that the server has the earlier entries.
    if (sent.before() <= log.at(index, got.to()).size() || !isAccused(index)) {
      log.put(index, got.to(), got.from(), sent.before(), sent.entries());
      // The server's entries beyond those of the request may be stale.
      sent.committed()
          .ifPresent(count -> log.commit(index, got.to(), Math.min(count, sent.end()), false));
      correct(index, got, sent.end());
    }
  }

  /**
   * True if a server acknowledges a request or, where it never replies, at least writes its
   * entries.
   */
  private boolean isStored(int arrival) {
    return timeline
        .answer(arrival)
        .map(reply -> Replies.isOk(reply.msg()))
        .orElseGet(() -> writesLast(arrival));
  }

  private boolean writesLast(int arrival) {
    List<Value> entries =
        Objects.requireNonNull(span(timeline.carries(timeline.sent(arrival)))).entries();
    return !entries.isEmpty() && writes(timeline.event(arrival), entries.get(entries.size() - 1));
  }

  /** True if the last write that the handler of a request makes contains an entry. */
  private boolean writes(TraceEvent arrival, Value entry) {
    return written(arrival, Value.Struct.class).anyMatch(entry::equals);
  }

  private <V extends Value> Stream<V> written(TraceEvent arrival, Class<V> kind) {
    return writesByCause.getOrDefault(arrival.id(), List.of()).stream()
        .reduce((earlier, later) -> later)
        .stream()
        .flatMap(write -> Records.within(write.value(), kind));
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
        .max(Integer::compare);
  }

  /**
   * A server may say yes to entries, and do something else with its log: keep its own in their
   * place, or delete those behind them. Then it refuses the next message that continues them.
   *
   * @param count the number of the last entry that it is sent
   */
  private void correct(int index, TraceEvent.Deliver got, int count) {
    int same = log.unchanged(index, got.to());
    boolean replaces = same < log.at(index - 1, got.to()).size();
    if (replaces && (lacksMore(index, got, same) || writesOwn(index, got, same))) {
      log.keep(index, got.to());
      appendWritten(index, got);
    } else if (lacksMore(index, got, count)) {
      log.cut(index, got.to(), count);
    }
  }

  /** A server that keeps its own entries may store the new ones after them. */
  private void appendWritten(int index, TraceEvent.Deliver got) {
    int dropped = log.inSnapshot(index, got.to());
    List<Value> own =
        log.at(index, got.to()).stream().skip(dropped).map(ServerLog.Entry::value).toList();
    written(got, Value.Sequence.class)
        .map(Value.Sequence::items)
        .filter(items -> !own.isEmpty() && Collections.indexOfSubList(items, own) == 0)
        .findFirst()
        .ifPresent(items -> log.put(index, got.to(), got.to(), dropped, items));
  }

  /**
   * True if a server writes the entry that it should have replaced: together with the new entries,
   * or in a step of a proof. Otherwise the write may be from before it replaced the entry.
   */
  private boolean writesOwn(int index, TraceEvent.Deliver got, int place) {
    boolean inProof =
        timeline.trace().findings().stream().anyMatch(one -> one.marks().contains(got.id()));
    return (inProof || writesLast(index))
        && writes(got, log.at(index - 1, got.to()).get(place).value());
  }

  /** True if a server next denies that it has more than so many of its leader's entries. */
  private boolean lacksMore(int index, TraceEvent.Deliver got, int count) {
    List<ServerLog.Entry> own = log.at(index, got.to());
    List<ServerLog.Entry> leaders = log.at(index, got.from());
    Roles roles = Roles.of(timeline);
    for (int i = index + 1; i < timeline.size() && count < own.size(); i++) {
      if (timeline.event(i) instanceof TraceEvent.Deliver next && next.to() == got.to()) {
        Span span = span(timeline.carries(timeline.sent(i)));
        int before = span == null ? 0 : span.before();
        if (!roles.at(i, got.to()).equals(roles.at(index, got.to()))) {
          return false;
        } else if (before > count && next.from() == got.from()) {
          return before <= ServerLog.shared(own, leaders) && Replies.isRejected(i, timeline);
        }
      }
    }
    return false;
  }

  private boolean isAccused(int arrival) {
    int answer = timeline.answer(arrival).map(TraceEvent::id).orElse(TraceEvent.NONE);
    return timeline.trace().findings().stream().anyMatch(finding -> finding.at() == answer);
  }
}
