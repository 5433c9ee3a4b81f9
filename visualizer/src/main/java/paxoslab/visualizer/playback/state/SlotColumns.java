package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Sentences;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;
import paxoslab.wire.Words;

/** Fills a {@link SlotLog} from the messages that a lab declares to carry slots, and from disks. */
final class SlotColumns {
  private final Timeline timeline;

  /** By the type of a record, its matches of {@link Sentences#SLOTS}. */
  private final Map<String, List<MatchResult>> carried = new HashMap<>();

  /** The patterns for single proposals in a message's list, each with its own ballot. */
  private final List<MatchResult> items = new ArrayList<>();

  /** By the type of a record, its match of {@link Sentences#CHOSEN}. */
  private final Map<String, MatchResult> chosenUpTo = new HashMap<>();

  /** The servers whose vote for a proposal has reached its proposer. */
  private final Map<Slot, Set<Integer>> votes = new HashMap<>();

  /** The proposals that their proposer has sent to itself, instead of voting without a message. */
  private final Set<Slot> sentToSelf = new HashSet<>();

  private @Nullable Map<List<Object>, Integer> lastSent;

  /** A value for a slot in a message; the ballot is -1 if the lab names none. */
  private record Slot(int number, Value value, int ballot, boolean chosen) {}

  SlotColumns(Timeline timeline) {
    this.timeline = timeline;
  }

  /** Registers one of a lab's column declarations; false if it isn't about slots. */
  boolean declare(String type, String form) {
    Matcher slots = Sentences.SLOTS.matcher(form);
    Matcher chosen = Sentences.CHOSEN.matcher(form);
    if (slots.matches()) {
      Matcher item = Sentences.SLOTS.matcher(form.replaceAll("\\{\\w+\\.", "{"));
      if (slots.group(5) != null && slots.group(5).contains(".") && item.matches()) {
        items.add(item.toMatchResult());
      }
      return carried.computeIfAbsent(type, any -> new ArrayList<>()).add(slots.toMatchResult());
    } else if (chosen.matches()) {
      chosenUpTo.put(type, chosen.toMatchResult());
      return true;
    }
    return false;
  }

  /** The lab's names for the log; none if it declares no slots. */
  Stream<String> heads() {
    return carried.values().stream().flatMap(List::stream).map(form -> form.group(1)).sorted();
  }

  /** True for a message that asks its receiver to accept something: phase 2. */
  boolean proposes(@Nullable Record message) {
    return slots(message).stream().anyMatch(slot -> !slot.chosen());
  }

  boolean announces(@Nullable Record message) {
    return slots(message).stream().anyMatch(Slot::chosen);
  }

  /** True for a message whose list of slots is empty. */
  boolean isEmpty(@Nullable Record message) {
    Value.Struct body = Records.body(message);
    return body != null
        && carried.containsKey(Value.shortType(body.type()))
        && slots(message).isEmpty();
  }

  /**
   * Updates the log for an event. A server has the slots that it sends, reports or acknowledges,
   * and those that a reply announces as chosen.
   */
  void see(int index, SlotLog log) {
    TraceEvent event = timeline.event(index);
    int lane = timeline.lane(index);
    if (lane < 0 || timeline.isClient(lane)) {
      return;
    } else if (event instanceof TraceEvent.Send send) {
      sent(index, send, log);
    } else if (event instanceof TraceEvent.Disk disk && disk.name() != null) {
      Set<Value> removed = Disks.of(timeline).removed(index, disk);
      log.remove(index, lane, (slot, entry) -> removed.contains(entry.value()));
      if (disk.op() == TraceEvent.DiskOp.WRITE) {
        // A leader's proposal is drawn and labelled where it is sent, if it ever is.
        saved(disk.value())
            .filter(slot -> lastSent().getOrDefault(List.of(lane, slot), -1) < index)
            .forEach(slot -> keep(index, slot, "saves", log));
      }
    } else if (event instanceof TraceEvent.Kill kill && Disks.of(timeline).forgets(index)) {
      List<Slot> kept =
          Disks.of(timeline).at(index, lane).stream().flatMap(its -> saved(its.durable())).toList();
      // The disk may hold a lost proposal's value in another slot, or from an earlier ballot.
      if (!kept.isEmpty() && timeline.run().comesBack(kill)) {
        log.remove(
            index, lane, (n, its) -> !kept.contains(new Slot(n, its.value(), its.number(), false)));
      }
      kept.forEach(slot -> keep(index, slot, "keeps", log));
    } else if (event instanceof TraceEvent.Reply reply) {
      // A promise may report a stale proposal for a slot that its server knows to be chosen.
      slots(reply.msg()).stream()
          .filter(slot -> !slot.chosen() && !log.in(index, lane, slot.number()).chosen())
          .forEach(s -> log.accept(index, lane, s.number(), s.value(), s.ballot(), "reports"));
      mention(index, reply.msg(), "reports", log);
      learn(index, reply.msg(), log);
    } else if (event instanceof TraceEvent.Deliver) {
      if (timeline.answer(index).filter(reply -> Replies.isOk(reply.msg())).isPresent()) {
        Record request = timeline.carries(timeline.sent(index));
        slots(request).stream()
            .filter(slot -> !slot.chosen())
            .forEach(s -> log.accept(index, lane, s.number(), s.value(), s.ballot(), "accepts"));
        mention(index, request, "accepts", log);
        learn(index, request, log);
      }
    } else if (event instanceof TraceEvent.DeliverReply heard) {
      Record reply = timeline.matter().answer(index);
      if (reply != null && Replies.isOk(reply)) {
        learn(index, reply, log);
        slots((Record) timeline.matter().asked(index)).stream()
            .filter(slot -> !slot.chosen())
            .forEach(slot -> count(index, heard, slot, log));
      }
    }
  }

  private void keep(int index, Slot slot, String verb, SlotLog log) {
    int lane = timeline.lane(index);
    ServerLog.Entry old = log.in(index, lane, slot.number());
    if (!old.chosen() && old.number() < slot.ballot()) {
      log.accept(index, lane, slot.number(), slot.value(), slot.ballot(), verb);
    }
  }

  /** The proposals in a value on a disk: records like those that a message lists. */
  private Stream<Slot> saved(@Nullable Value written) {
    return Records.within(written, Value.Struct.class)
        .flatMap(record -> items.stream().flatMap(form -> slots(form, record).stream()))
        .filter(slot -> slot.ballot() >= 0);
  }

  /** By a server and a proposal, the index of its last request with it. */
  private Map<List<Object>, Integer> lastSent() {
    if (lastSent == null) {
      lastSent = new HashMap<>();
      for (int i = 0; i < timeline.size(); i++) {
        if (timeline.event(i) instanceof TraceEvent.Send send) {
          for (Slot slot : slots((Record) send.msg())) {
            lastSent.put(List.of(send.from(), slot), i);
          }
        }
      }
    }
    return lastSent;
  }

  private void sent(int index, TraceEvent.Send send, SlotLog log) {
    for (Slot slot : slots((Record) send.msg())) {
      // A deposed leader may still retransmit what its own acceptor has replaced.
      if (!slot.chosen() && slot.ballot() >= log.in(index, send.from(), slot.number()).number()) {
        log.accept(index, send.from(), slot.number(), slot.value(), slot.ballot(), "proposes");
      }
      if (send.to() == send.from()) {
        sentToSelf.add(slot);
      }
    }
    mention(index, (Record) send.msg(), "proposes", log);
    learn(index, (Record) send.msg(), log);
  }

  private void mention(int index, @Nullable Record message, String verb, SlotLog log) {
    slots(message).stream()
        .filter(slot -> !slot.chosen())
        .forEach(slot -> log.mention(index, verb, slot.number(), slot.value()));
  }

  private void count(int index, TraceEvent.DeliverReply heard, Slot slot, SlotLog log) {
    Set<Integer> voters = votes.computeIfAbsent(slot, any -> new HashSet<>());
    voters.add(heard.from());
    if (!voters.contains(heard.to()) && votesLocally(index, heard.to(), slot)) {
      voters.add(heard.to());
    }
    if (2 * voters.size() > timeline.peerLanes().size()) {
      log.learn(index, heard.to(), slot.number(), slot.value(), "majority for");
    }
  }

  /**
   * A proposer may vote without a message. If servers use their disks, its own has to show that.
   */
  private boolean votesLocally(int index, int lane, Slot slot) {
    Disks disks = Disks.of(timeline);
    if (sentToSelf.contains(slot)) {
      return false;
    }
    List<Disks.Entry> files =
        disks.at(index, lane).stream().filter(file -> file.holds(slot.value())).toList();
    List<Slot> proposals = files.stream().flatMap(file -> saved(file.latest())).toList();
    return proposals.isEmpty() ? !disks.areUsed() || !files.isEmpty() : proposals.contains(slot);
  }

  private void learn(int index, @Nullable Record message, SlotLog log) {
    int lane = timeline.lane(index);
    // The trace doesn't show what a server does with a decision that it receives.
    String verb = timeline.carries(index) == null ? "is told of" : "announces";
    slots(message).stream()
        .filter(Slot::chosen)
        .forEach(slot -> log.learn(index, lane, slot.number(), slot.value(), verb));
    Value.Struct body = Records.body(message);
    MatchResult form = body == null ? null : chosenUpTo.get(Value.shortType(body.type()));
    if (body != null && form != null) {
      List<ServerLog.Entry> own = log.at(index, lane);
      int last = Math.min(own.size(), Records.number(body, form.group(1)).orElse(0));
      int ballot = Records.number(body, form.group(2)).orElse(-1);
      for (int slot = 1; slot <= last; slot++) {
        ServerLog.Entry entry = own.get(slot - 1);
        if (!entry.isHole() && !entry.chosen() && entry.number() == ballot) {
          log.learn(index, lane, slot, entry.value(), verb);
        }
      }
    }
  }

  private List<Slot> slots(@Nullable Record message) {
    Value.Struct body = Records.body(message);
    if (body == null) {
      return List.of();
    }
    return carried.getOrDefault(Value.shortType(body.type()), List.of()).stream()
        .flatMap(form -> slots(form, body).stream())
        .toList();
  }

  private List<Slot> slots(MatchResult form, Value.Struct body) {
    List<Slot> slots = new ArrayList<>();
    boolean consecutive = form.group(3).equals("from");
    List<Integer> numbers = numbers(form.group(4), body);
    List<Integer> ballots = numbers(form.group(5), body);
    List<Value> values = Words.values(form.group(2), body);
    if (!consecutive && numbers.size() == 1 && values.size() > 1) {
      values = List.of(new Value.Sequence(values));
    }
    for (int i = 0; i < values.size() && (consecutive ? 0 : i) < numbers.size(); i++) {
      int number = consecutive ? numbers.get(0) + i : numbers.get(i);
      int ballot = ballots.isEmpty() ? -1 : ballots.get(Math.min(i, ballots.size() - 1));
      if (number >= 1 && number <= Math.max(ServerLog.MAX_ENTRIES, timeline.size())) {
        slots.add(new Slot(number, values.get(i), ballot, form.group(6) != null));
      }
    }
    return slots;
  }

  private static List<Integer> numbers(@Nullable String field, Value.Struct body) {
    return Words.values(field == null ? "" : field, body).stream()
        .map(v -> v instanceof Value.Scalar s && s.boxed() instanceof Number n ? n.intValue() : -1)
        .toList();
  }
}
