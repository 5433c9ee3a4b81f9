package paxoslab.visualizer.playback;

import java.util.BitSet;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The way of one copy of one message.
 *
 * @param rejected true for a reply that is not ok
 * @param from the sender's lane
 * @param to the receiver's lane; the same lane for a peer's message to itself
 * @param start index of the event at which it leaves
 * @param end index of the event at which it arrives or is lost, or -1 if the run ended before
 * @param outcome what became of it
 * @param copy true for the network's second copy
 */
public record Arrow(
    Kind kind,
    Phase phase,
    boolean rejected,
    int from,
    int to,
    int start,
    int end,
    Outcome outcome,
    boolean copy) {

  /** In virtual microseconds: so much later comes a message that somebody delays. */
  public static final long DELAY = 1_000_000;

  public enum Kind {
    REQUEST,
    REPLY
  }

  /** How a message's way ends. */
  public enum Outcome {
    DELIVERED,
    /** Lost by the network or cut off by a partition: ends between the lanes. */
    LOST,
    /** Reached a peer that is dead, or a caller that no longer waits. */
    UNHEARD,
    IN_FLIGHT
  }

  /** The same for somebody who doesn't know yet how it ends. */
  public Arrow underway() {
    Outcome known = outcome == Outcome.LOST ? outcome : Outcome.IN_FLIGHT;
    return new Arrow(kind, phase, rejected, from, to, start, -1, known, copy);
  }

  /** Adds the events at which it leaves and ends to those of a picture. */
  public void addTo(BitSet events) {
    events.set(start);
    events.set(Math.max(start, end));
  }

  /** The reply that refuses it; of a message that comes twice, each copy has its own. */
  public Optional<Arrow> refusal(Timeline run) {
    Stream<Arrow> refusals = run.arrows().stream().filter(Arrow::rejected);
    return refusals.filter(a -> end >= 0 && Origins.trigger(run, a.start) == end).findFirst();
  }

  /** True if its sender handled one of some events when it left. */
  public boolean follows(BitSet events, Timeline run) {
    return run.cause(start) >= 0 && events.get(run.cause(start));
  }

  /** False for a message between servers. */
  public boolean isOfClient(Timeline run) {
    return run.isClient(from) || run.isClient(to);
  }

  /** True if it is under way for a second or more, or until the run ends. */
  public boolean isDelayed(Timeline run) {
    return end < 0 || run.time(end) - run.time(start) >= DELAY;
  }

  /** True if it has left, and hasn't ended, right after an event. */
  public boolean isUnderWay(int index) {
    return start <= index && (end < 0 || end > index);
  }

  /** True for a duplicate that hasn't arrived up to an event, and so has made no difference. */
  public boolean isIdleCopy(int index) {
    return copy && !(isHeard() && end <= index);
  }

  public boolean endsBefore(int index) {
    return 0 <= end && end < index;
  }

  public boolean isHeard() {
    return outcome == Outcome.DELIVERED;
  }

  public boolean isLost() {
    return outcome == Outcome.LOST;
  }

  public boolean loopback() {
    return from == to;
  }
}
