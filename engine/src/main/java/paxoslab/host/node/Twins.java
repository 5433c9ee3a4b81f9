package paxoslab.host.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.api.StateMachine;
import paxoslab.host.node.MachineHistory.Segment;
import paxoslab.wire.Decoder;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * Checks a state machine's save and restore without waiting for a crash.
 *
 * <p>A spare machine, the original, applies the server's commands again. Each of its snapshots is
 * restored into a new machine, as after a crash, and into one that has missed a command, as on a
 * lagging server. These twins apply the next commands, and must return and save what the original
 * did. The server's own machine is never touched, so the check doesn't change the run.
 */
public final class Twins {
  /** The commands that a twin applies after a restore. */
  private static final int FOLLOWED = 2;

  /** Stands for a result that can't be compared; on Paxos no result has to be sent. */
  private static final Value UNSENDABLE = new Value.Text("(a value that can't be sent)");

  /** The outcome of a check that didn't simply pass. */
  public sealed interface Outcome {}

  /**
   * A twin differs from the original.
   *
   * @param method of the machine's class: the one to correct
   * @param thrown what the twin threw, or null
   */
  public record Differs(String text, Class<?> machine, String method, @Nullable Throwable thrown)
      implements Outcome {}

  /** The check couldn't run, because constructing or replaying the original threw this. */
  public record Unchecked(Throwable thrown) implements Outcome {}

  private enum Arrival {
    FIRST,
    /** Right after the first time. */
    RETRY,
    /** After all other commands, when nobody waits for its result any more. */
    STALE
  }

  /** A command, and the original's result and state after it. */
  private record Step(Value command, Arrival arrival, Value result, Value state) {}

  private final Supplier<StateMachine<Object, Object, Object>> spares;
  private final NodeEnv env;
  private final Decoder decoder;

  Twins(Supplier<StateMachine<Object, Object, Object>> spares, ClassLoader loader, NodeEnv env) {
    this.spares = spares;
    this.env = env;
    this.decoder = new Decoder(loader);
  }

  /** True if the server's machine has applied a command that a check can replay. */
  public boolean haveCommands() {
    return env.history().segments().stream().anyMatch(one -> !one.commands().isEmpty());
  }

  /**
   * Replays the server's history; empty if no twin differs.
   *
   * @param ifRestored only if the server's own machine has restored a snapshot
   */
  public Optional<Outcome> check(boolean ifRestored) {
    try {
      if (ifRestored && !hasRestored()) {
        return Optional.empty();
      }
      return env.history().segments().stream()
          .filter(segment -> !segment.commands().isEmpty())
          .map(segment -> compare(original(segment)))
          .<Outcome>flatMap(Optional::stream)
          .findFirst();
    } catch (RuntimeException e) {
      return Optional.of(new Unchecked(e));
    }
  }

  /** A Raft may restore the initial state before the first command, which loses nothing. */
  private boolean hasRestored() {
    boolean applied = false;
    for (Segment segment : env.history().segments()) {
      Value start = segment.start();
      if (start != null && (applied || !start.equals(state(spare())))) {
        return true;
      }
      applied |= !segment.commands().isEmpty();
    }
    return false;
  }

  /** Runs the original machine, also with duplicate commands, to exercise duplicate detection. */
  private List<Step> original(Segment segment) {
    try {
      return original(segment, true);
    } catch (RuntimeException e) {
      // A server may know that its own commands never repeat. Any other exception recurs.
      return original(segment, false);
    }
  }

  private List<Step> original(Segment segment, boolean duplicates) {
    StateMachine<Object, Object, Object> machine = spare();
    if (segment.start() != null) {
      restore(machine, segment.start());
    }
    List<Step> steps = new ArrayList<>();
    BiConsumer<Value, Arrival> step =
        (command, arrival) ->
            steps.add(new Step(command, arrival, apply(machine, command), state(machine)));
    for (Value command : segment.commands()) {
      step.accept(command, Arrival.FIRST);
      if (duplicates) {
        step.accept(command, Arrival.RETRY);
      }
    }
    if (duplicates) {
      segment.commands().forEach(command -> step.accept(command, Arrival.STALE));
    }
    return steps;
  }

  private Optional<Differs> compare(List<Step> steps) {
    // All new twins come first: if they agree, an older twin can only differ because of restore.
    List<StateMachine<Object, Object, Object>> twins = new ArrayList<>();
    Optional<Differs> found = Optional.empty();
    for (int at = 0; at < steps.size() && found.isEmpty(); at++) {
      twins.add(spare());
      found = follow(twins.get(at), false, steps, at);
    }
    for (int at = FOLLOWED + 1; at < steps.size() && found.isEmpty(); at++) {
      if (steps.get(at).arrival() == Arrival.FIRST) {
        found = follow(twins.get(at - FOLLOWED - 1), true, steps, at);
      }
    }
    return found;
  }

  /** A twin restores the snapshot of one step, and applies the commands of the next ones. */
  private Optional<Differs> follow(
      StateMachine<Object, Object, Object> twin, boolean older, List<Step> steps, int at) {
    Step saved = steps.get(at);
    Supplier<String> restored =
        () ->
            "In a separate check, a %s state machine restored the snapshot taken after %s"
                .formatted(older ? "lagging" : "new", ValueDifference.shown(saved.command()));
    try {
      restore(twin, saved.state());
      Optional<String> wrong = otherState(twin, saved);
      if (wrong.isPresent()) {
        String how = "%s, and immediately differed from the original".formatted(restored.get());
        // In a new machine nothing is left to replace, and save may be the one that is wrong.
        String bug = older ? "doesn't replace the whole state" : "and save don't agree";
        return differs(twin, "restore", bug, wrong.get(), how);
      }
      List<Step> next = steps.subList(at + 1, Math.min(at + 1 + FOLLOWED, steps.size()));
      for (int i = 0; i < next.size(); i++) {
        Step step = next.get(i);
        wrong = otherResult(twin, step).or(() -> otherState(twin, step));
        if (wrong.isPresent()) {
          String how =
              "%s, applied %s, and then differed from the original"
                  .formatted(restored.get(), applied(next.subList(0, i + 1)));
          return older
              ? differs(twin, "restore", "keeps some of the old state", wrong.get(), how)
              : differs(
                  twin, "save", "omits state, or restore doesn't rebuild it", wrong.get(), how);
        }
      }
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(new Differs(restored.get() + ".", twin.getClass(), "restore", e));
    }
  }

  private static String applied(List<Step> steps) {
    return steps.stream()
        .map(
            step ->
                switch (step.arrival()) {
                  case FIRST -> ValueDifference.shown(step.command());
                  case RETRY -> "that command again";
                  case STALE -> "a stale duplicate of " + ValueDifference.shown(step.command());
                })
        .collect(Collectors.joining(" and "));
  }

  private static Optional<Differs> differs(
      Object twin, String method, String bug, String difference, String how) {
    String text = "%s %s: %s. %s.".formatted(Machines.name(twin, method), bug, difference, how);
    return Optional.of(new Differs(text, twin.getClass(), method, null));
  }

  private Optional<String> otherResult(StateMachine<Object, Object, Object> twin, Step step) {
    Value result = apply(twin, step.command());
    return step.arrival() == Arrival.STALE
        ? Optional.empty()
        : difference("apply's result", result, step.result());
  }

  private Optional<String> otherState(StateMachine<Object, Object, Object> twin, Step step) {
    return difference("the snapshot of a restored machine", state(twin), step.state());
  }

  private static Optional<String> difference(String what, Value actual, Value expected) {
    if (actual.equals(expected)) {
      return Optional.empty();
    }
    String name =
        actual instanceof Value.Struct record
            ? "in %s, %s".formatted(what, ValueDifference.simpleName(record))
            : what;
    return ValueDifference.of(name, actual, expected);
  }

  private StateMachine<Object, Object, Object> spare() {
    return env.muted("the constructor", spares);
  }

  private Value apply(StateMachine<Object, Object, Object> machine, Value command) {
    return env.muted("apply", () -> comparable(machine.apply(copy(command))));
  }

  private static Value comparable(Object result) {
    try {
      return Encoder.encode(result);
    } catch (Encoder.UnsendableException e) {
      return UNSENDABLE;
    }
  }

  private Value state(StateMachine<Object, Object, Object> machine) {
    return env.muted("save", () -> Encoder.encode(machine.save()));
  }

  private void restore(StateMachine<Object, Object, Object> machine, Value state) {
    var unused =
        env.muted(
            "restore",
            () -> {
              machine.restore(copy(state));
              return machine;
            });
  }

  private Object copy(Value value) {
    return Objects.requireNonNull(decoder.toObject(value), "a command or a snapshot");
  }
}
