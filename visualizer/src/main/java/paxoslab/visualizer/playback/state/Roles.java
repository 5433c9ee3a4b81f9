package paxoslab.visualizer.playback.state;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Labs;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * Which server of a lab is in charge, as far as it knows, and in which view or term it is. Its
 * messages tell. A higher number that it receives counts from its arrival if the server's next
 * message or its disk confirms it. A lower one counts if the server replies with it.
 */
public final class Roles {
  private final ChangingValues<Integer, Role> roles = new ChangingValues<>(Role.NONE);
  private final LeaderFields charge;
  private final String time;

  /**
   * The role that a server believes it has.
   *
   * @param words such as {@code primary of view 3}; "" unless it is in charge
   * @param predicate the same after the server's name, such as {@code is primary of view 3}
   * @param time what the number counts: {@code view} or {@code term}
   * @param number that of the latest view or term it knows, or -1
   */
  public record Role(String words, String predicate, String time, int number) {
    static final Role NONE = follower("", -1);

    static Role follower(String time, int number) {
      return new Role("", "", time, number);
    }

    /** The same with the server's name, as a sentence. */
    public String of(String server) {
      return server + " " + predicate;
    }

    /** True if the server is in charge. */
    public boolean leads() {
      return !words.isEmpty();
    }
  }

  public static Roles of(Timeline timeline) {
    return timeline.cached(Roles.class, () -> new Roles(timeline));
  }

  private Roles(Timeline timeline) {
    // The leaders of a replicated service are those of its base.
    String base = timeline.trace().header().params().getOrDefault(Header.ON, "");
    charge =
        new LeaderFields(
            timeline
                .lab()
                .filter(lab -> !lab.leaders().isEmpty())
                .or(() -> Labs.declaration(base)));
    Map<Integer, Integer> timeouts = timeline.isPaxos() ? Map.of() : timeouts(timeline);
    int[] nextOwn = timeline.isPaxos() ? new int[0] : nextOwnNumbers(timeline);
    for (int i = 0; i < timeline.size() && !timeline.isPaxos(); i++) {
      int lane = timeline.lane(i);
      int own = timeouts.getOrDefault(i, i);
      int sent = timeline.carries(own) != null ? own : timeline.sent(i);
      boolean told = !(Timeline.isOnTheWay(timeline.event(i)) || timeline.isClient(lane));
      if (lane >= 0 && sent >= 0 && told && !(timeline.event(i) instanceof TraceEvent.Timeout)) {
        String sender = timeline.laneName(timeline.lane(sent));
        Record message = timeline.carries(sent);
        String name = timeline.laneName(lane);
        Role next = charge.after(at(i, lane), name, sender, message);
        if (sent == own) {
          Role stated = charge.after(Role.NONE, name, sender, message);
          roles.set(i, lane, falls(timeline, i, stated.number()) ? stated : next);
        } else if (!ignores(timeline, i, next.number(), nextOwn[i])) {
          roles.set(i, lane, next);
        }
      } else if (timeline.event(i) instanceof TraceEvent.Kill) {
        roles.set(i, lane, Role.NONE);
      } else if (writesNext(timeline, i, nextOwn[i])) {
        roles.set(i, lane, Role.follower(at(i, lane).time(), nextOwn[i]));
      }
    }
    Stream<String> times = roles.keys().stream().map(lane -> at(Integer.MAX_VALUE, lane).time());
    time = times.filter(its -> !its.isEmpty()).findFirst().orElse("");
  }

  /**
   * True if a server doesn't adopt a number that it receives. Without a later message, one that has
   * a disk must write the number.
   */
  private boolean ignores(Timeline timeline, int arrival, int number, int nextOwn) {
    int lane = timeline.lane(arrival);
    if (nextOwn != Integer.MAX_VALUE || number == at(arrival, lane).number()) {
      return number > nextOwn;
    }
    Disks disks = Disks.of(timeline);
    return disks.areUsed() && !disks.writes(arrival, new Value.Scalar(number));
  }

  /** True if a timer makes a server write the higher number that its next message states. */
  private boolean writesNext(Timeline timeline, int index, int nextOwn) {
    int cause = timeline.cause(index);
    return timeline.event(index) instanceof TraceEvent.Disk write
        && write.op() == TraceEvent.DiskOp.WRITE
        && cause >= 0
        && timeline.event(cause) instanceof TraceEvent.Timer
        && at(index, write.peer()).number() >= 0
        && nextOwn > at(index, write.peer()).number()
        && write.value() instanceof Value.Struct saved
        && saved.fields().stream().anyMatch(it -> it.value().equals(new Value.Scalar(nextOwn)));
  }

  /**
   * True if a server states a lower number than it had when it began that step. Only a reply or a
   * violation shows this, because a correct server may retransmit an old request.
   */
  private boolean falls(Timeline timeline, int index, int number) {
    int lane = timeline.lane(index);
    return number >= 0
        && number < at(index, lane).number()
        && number < at(Origins.trigger(timeline, index), lane).number()
        && (timeline.event(index) instanceof TraceEvent.Reply
            || timeline.findingIndexes().contains(index));
  }

  /**
   * By event, the number in the first message that its server sends because of this event or a
   * later one, before it crashes; the largest int if there is none. A message that only waited for
   * the disk says nothing about what arrived meanwhile.
   */
  private int[] nextOwnNumbers(Timeline timeline) {
    int[] numbers = new int[timeline.size()];
    Map<Integer, Integer> byTrigger = new HashMap<>();
    Map<Integer, Integer> byLane = new HashMap<>();
    for (int i = timeline.size() - 1; i >= 0; i--) {
      int number = charge.after(Role.NONE, "", "", timeline.carries(i)).number();
      if (number >= 0) {
        byTrigger.put(Origins.trigger(timeline, i), number);
      }
      if (timeline.event(i) instanceof TraceEvent.Kill) {
        byLane.remove(timeline.lane(i));
      } else if (byTrigger.containsKey(i)) {
        byLane.put(timeline.lane(i), byTrigger.remove(i));
      }
      numbers[i] = byLane.getOrDefault(timeline.lane(i), Integer.MAX_VALUE);
    }
    return numbers;
  }

  /**
   * By the index of a timer that fired, what its server sent first because of it: it knew so when
   * it fired, even if it waited for its disk before it told others.
   */
  private static Map<Integer, Integer> timeouts(Timeline timeline) {
    Map<Integer, Integer> timeouts = new HashMap<>();
    for (int sent : timeline.where(TraceEvent.Send.class::isInstance).stream().toArray()) {
      int cause = Origins.trigger(timeline, sent);
      if (cause >= 0 && timeline.event(cause) instanceof TraceEvent.Timer) {
        timeouts.putIfAbsent(cause, sent);
      }
    }
    return timeouts;
  }

  /** What the run's servers count: {@code view} or {@code term}; "" if nothing. */
  public String time() {
    return time;
  }

  /** True if the lab declares a request with which a server asks to lead. */
  boolean hasCandidates() {
    return charge.hasCandidates();
  }

  boolean asksToLead(@Nullable Record message) {
    return charge.asksToLead(message);
  }

  /** The role that a server believes it has right after an event. */
  public Role at(int index, int lane) {
    return roles.at(index, lane);
  }

  /** True if an event brings a server to a later view or term. */
  public boolean rises(int index, int lane) {
    return at(index, lane).number() > at(index - 1, lane).number();
  }

  /**
   * The indexes of the events at which somebody learned of another view or term, from the first
   * operation or fault on: what was before is set-up. A run without any is about elections.
   */
  public BitSet changes(Timeline timeline) {
    BitSet told = roles.changes();
    told.clear(0, Math.max(0, timeline.where(Roles::isBeginning).nextSetBit(0)));
    return told;
  }

  private static boolean isBeginning(TraceEvent event) {
    return (event instanceof TraceEvent.Call call && call.isStores())
        || event instanceof TraceEvent.Kill
        || event instanceof TraceEvent.Partition;
  }

  /** The indexes of the events at which a server takes charge. */
  public IntStream begins(Timeline timeline) {
    return roles.changes().stream().filter(i -> at(i, timeline.lane(i)).leads());
  }

  /** The indexes at which this server learned so. */
  public List<Integer> changes(int lane) {
    return roles.changes(lane);
  }
}
