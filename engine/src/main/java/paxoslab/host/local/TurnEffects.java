package paxoslab.host.local;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.guard.Unwind;
import paxoslab.host.Effect;
import paxoslab.host.NodeLimits;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.wire.Encoder;
import paxoslab.wire.Location;

/**
 * Collects the effects of a node's code, such as messages and timers, during each {@linkplain
 * paxoslab.host.Host turn}.
 *
 * <p>An error of the student's code is also an effect, an {@link Effect.Fault}. The first one halts
 * the node and ends the test. The methods that record an error return an {@link Unwind}, which the
 * caller throws to leave the student's code.
 */
final class TurnEffects {
  final UsageMeter usage = new UsageMeter();
  private final Runnable halt;
  private final Supplier<@Nullable Location> currentLine;
  private final IntSupplier currentDelivery;
  private List<Effect> effects = new ArrayList<>();

  /** The number of this turn's effects that count towards the limit. */
  private int countedEffects;

  private boolean faulted;
  private boolean dead;

  /**
   * Collects the effects of one peer.
   *
   * @param halt stops the peer's code
   * @param currentLine returns the line of the student's code that is running, or null
   */
  TurnEffects(
      Runnable halt, Supplier<@Nullable Location> currentLine, IntSupplier currentDelivery) {
    this.currentDelivery = currentDelivery;
    this.halt = halt;
    this.currentLine = currentLine;
  }

  /** From now on the peer has no effects. */
  void markStopped() {
    dead = true;
  }

  /** True if none of the peer's code may run any more. */
  boolean isHalted() {
    return faulted || dead;
  }

  List<Effect> soFar() {
    return effects;
  }

  /**
   * Returns the turn's effects, and begins a new list. A node that was stopped without an error has
   * none.
   */
  List<Effect> take() {
    List<Effect> turn = dead && !faulted ? new ArrayList<>() : effects;
    effects = new ArrayList<>();
    countedEffects = 0;
    return turn;
  }

  void add(Effect effect) {
    // The result of a client's operation is the simulator's record, and no action of the node.
    if (!(effect instanceof Effect.Completed)) {
      throwIfExceeded(usage.countEffect(effect, countedEffects));
      countedEffects++;
    }
    effects.add(effect);
  }

  /** True if one more effect would exceed the limit. */
  boolean isFull() {
    return countedEffects >= NodeLimits.MAX_EFFECTS_PER_TURN;
  }

  /** A line of output doesn't count towards the limit on effects. */
  void addLogLine(Effect.LogLine line) {
    effects.add(line);
  }

  void countPrinted(int characters) {
    throwIfExceeded(usage.countPrinted(characters));
  }

  void countSpawn() {
    throwIfExceeded(usage.countSpawn());
  }

  private void throwIfExceeded(UsageMeter.@Nullable Excess excess) {
    if (excess != null) {
      throw fault(excess.rule(), excess.text(), currentLine.get());
    }
  }

  /** Records an error that ends the test, as {@link #fault(Effect.Fault)} does. */
  Error fault(RuleEntry rule, String text, @Nullable Location where) {
    return fault(new Effect.Fault(rule, text, where, List.of()));
  }

  /** Reports a misuse of the API that counts as an exception, though none was thrown. */
  Error misuse(Cause cause, String text, @Nullable Location where) {
    RuleEntry rule = HostRules.EXCEPTION_ESCAPED;
    return fault(new Effect.Fault(rule, text, where, List.of(), cause));
  }

  /** Reports a value that can't be sent. */
  Error unsendable(Encoder.UnsendableException e, @Nullable Location where) {
    String text = String.valueOf(e.getMessage());
    if (e instanceof Encoder.TooLongException) {
      return tooLong(Cause.VALUE_TOO_LONG, text, where);
    }
    return unsendable(
        e instanceof Encoder.NullValueException ? Cause.NULL_VALUE : null, text, where);
  }

  Error tooLong(Cause cause, String text, @Nullable Location where) {
    return fault(new Effect.Fault(HostRules.RUN_LIMITS, text, where, List.of(), cause));
  }

  Error unsendable(@Nullable Cause cause, String text, @Nullable Location where) {

    RuleEntry rule = HostRules.UNSENDABLE_VALUE;
    return fault(new Effect.Fault(rule, text, where, List.of(), cause));
  }

  /** Records an error that ends the test; only the first counts. The caller throws the result. */
  Error fault(Effect.Fault fault) {
    if (!isHalted()) {
      faulted = true;
      effects.add(fault.inHandlerOf(currentDelivery.getAsInt()));
      halt.run();
    }
    return new Unwind();
  }
}
