package paxoslab.host.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.api.StateMachine;
import paxoslab.host.node.MachineHistory.Segment;
import paxoslab.wire.Decoder;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * Checks that a student's state machine saves and restores its whole state, without waiting for a
 * crash.
 *
 * <p>The check first replays the server's {@linkplain MachineHistory recorded commands} on a new
 * machine, the <i>original</i>, and takes a snapshot after each. It then restores these snapshots
 * into other machines, the <i>twins</i>. A twin is either new, as after a crash, or has older
 * state, as on a lagging server. Each twin applies the next few commands, and must produce the same
 * results and snapshots as the original.
 *
 * <p>The recorded history consists of <i>segments</i>, which are checked separately. A segment has
 * the commands that the server applied without a restore or a crash in between.
 *
 * <p>The server's own machine is never touched, so the check doesn't change the run.
 */
public final class SaveRestoreCheck {
  private static final int COMMANDS_AFTER_RESTORE = 2;

  /** Replaces a result that can't be encoded. That is legal on Paxos, where results aren't sent. */
  private static final Value UNSENDABLE = new Value.Text("(a value that can't be sent)");

  /** The outcome of a check that didn't simply pass. */
  public sealed interface Outcome {}

  /**
   * A twin differs from the original.
   *
   * @param text the explanation for the student
   * @param method the name of the machine's method that probably has the bug
   * @param thrown what the twin threw, or null
   */
  public record Differs(String text, Class<?> machine, String method, @Nullable Throwable thrown)
      implements Outcome {}

  /** The check couldn't run, because constructing or replaying the original threw this. */
  public record Unchecked(Throwable thrown) implements Outcome {}

  /** Whether a command is applied for the first time, or as a duplicate that the check adds. */
  private enum Arrival {
    FIRST,
    /** A duplicate directly after the first time. */
    RETRY,
    /** A duplicate after all other commands. No client waits for it, so its result is ignored. */
    STALE
  }

  /** The state of a twin before it restores a snapshot. */
  private enum TwinKind {
    NEW,
    LAGGING
  }

  /** A command, and the original's result and state after it. */
  private record AppliedCommand(Value command, Arrival arrival, Value result, Value state) {}

  private final Supplier<StateMachine<Object, Object, Object>> machineFactory;
  private final NodeEnv env;
  private final Decoder decoder;

  SaveRestoreCheck(
      Supplier<StateMachine<Object, Object, Object>> machineFactory,
      ClassLoader loader,
      NodeEnv env) {
    this.machineFactory = machineFactory;
    this.env = env;
    this.decoder = new Decoder(loader);
  }

  /** True if the server's machine has applied a command that a check can replay. */
  public boolean hasCommands() {
    return env.history().segments().stream().anyMatch(segment -> !segment.commands().isEmpty());
  }

  /**
   * Replays the server's history; empty if no twin differs.
   *
   * @param ifRestored true to skip the check unless the server's own machine has restored a
   *     snapshot
   */
  public Optional<Outcome> check(boolean ifRestored) {
    try {
      if (ifRestored && !hasRestored()) {
        return Optional.empty();
      }
      return env.history().segments().stream()
          .filter(segment -> !segment.commands().isEmpty())
          .map(segment -> compareTwins(runOriginal(segment)))
          .<Outcome>flatMap(Optional::stream)
          .findFirst();
    } catch (RuntimeException e) {
      return Optional.of(new Unchecked(e));
    }
  }

  /**
   * Whether the server has restored a snapshot, other than the initial state before any command.
   */
  private boolean hasRestored() {
    boolean hasAppliedCommands = false;
    for (Segment segment : env.history().segments()) {
      Value restoredSnapshot = segment.start();
      if (restoredSnapshot != null
          && (hasAppliedCommands || !restoredSnapshot.equals(snapshot(newMachine())))) {
        return true;
      }
      hasAppliedCommands |= !segment.commands().isEmpty();
    }
    return false;
  }

  /** Replays a segment of the history, with duplicates if possible, to exercise their detection. */
  private List<AppliedCommand> runOriginal(Segment segment) {
    try {
      return replayWithDuplicates(segment);
    } catch (RuntimeException _) {
      // The machine may rely on commands never repeating. If that isn't why, this throws too.
      return replayWithoutDuplicates(segment);
    }
  }

  private List<AppliedCommand> replayWithDuplicates(Segment segment) {
    StateMachine<Object, Object, Object> original = machineAtStartOf(segment);
    List<AppliedCommand> steps = new ArrayList<>();
    for (Value command : segment.commands()) {
      steps.add(applyAndSave(original, command, Arrival.FIRST));
      steps.add(applyAndSave(original, command, Arrival.RETRY));
    }
    for (Value command : segment.commands()) {
      steps.add(applyAndSave(original, command, Arrival.STALE));
    }
    return steps;
  }

  private List<AppliedCommand> replayWithoutDuplicates(Segment segment) {
    StateMachine<Object, Object, Object> original = machineAtStartOf(segment);
    List<AppliedCommand> steps = new ArrayList<>();
    for (Value command : segment.commands()) {
      steps.add(applyAndSave(original, command, Arrival.FIRST));
    }
    return steps;
  }

  private StateMachine<Object, Object, Object> machineAtStartOf(Segment segment) {
    StateMachine<Object, Object, Object> machine = newMachine();
    if (segment.start() != null) {
      restore(machine, segment.start());
    }
    return machine;
  }

  private AppliedCommand applyAndSave(
      StateMachine<Object, Object, Object> machine, Value command, Arrival arrival) {
    return new AppliedCommand(command, arrival, apply(machine, command), snapshot(machine));
  }

  /** Returns the first difference between a twin and the original's steps. */
  private Optional<Differs> compareTwins(List<AppliedCommand> steps) {
    // New twins come first. If they all agree, a lagging twin can differ only because of restore.
    List<StateMachine<Object, Object, Object>> twins = new ArrayList<>();
    Optional<Differs> found = Optional.empty();
    for (int i = 0; i < steps.size() && found.isEmpty(); i++) {
      twins.add(newMachine());
      found = checkTwin(twins.get(i), TwinKind.NEW, steps, i);
    }
    // Reuse the twins as lagging ones. The one at (i - distance) has applied up to step i - 1.
    int distance = COMMANDS_AFTER_RESTORE + 1;
    for (int i = distance; i < steps.size() && found.isEmpty(); i++) {
      if (steps.get(i).arrival() == Arrival.FIRST) {
        found = checkTwin(twins.get(i - distance), TwinKind.LAGGING, steps, i);
      }
    }
    return found;
  }

  /**
   * Makes a twin restore the snapshot of the step at {@code index}, and apply the next commands.
   */
  private Optional<Differs> checkTwin(
      StateMachine<Object, Object, Object> twin,
      TwinKind kind,
      List<AppliedCommand> steps,
      int index) {
    AppliedCommand saved = steps.get(index);
    FailureWriter failure = new FailureWriter(twin, kind, saved.command());
    try {
      restore(twin, saved.state());
      Optional<String> difference = compareSnapshot(twin, saved);
      if (difference.isPresent()) {
        return Optional.of(failure.afterRestore(difference.get()));
      }
      int end = Math.min(index + 1 + COMMANDS_AFTER_RESTORE, steps.size());
      for (int i = index + 1; i < end; i++) {
        AppliedCommand step = steps.get(i);
        difference = applyAndCompareResult(twin, step).or(() -> compareSnapshot(twin, step));
        if (difference.isPresent()) {
          return Optional.of(
              failure.afterCommands(steps.subList(index + 1, i + 1), difference.get()));
        }
      }
      return Optional.empty();
    } catch (RuntimeException e) {
      return Optional.of(failure.afterException(e));
    }
  }

  /**
   * Writes the explanation for a twin that restored the snapshot taken after {@code lastCommand}.
   */
  private record FailureWriter(Object twin, TwinKind kind, Value lastCommand) {
    Differs afterRestore(String difference) {
      // A new machine has no old state to replace, so the bug could also be in save.
      String bug =
          kind == TwinKind.LAGGING ? "doesn't replace the whole state" : "and save don't agree";
      String scenario =
          "%s, and immediately differed from the original".formatted(describeRestore());
      return blame("restore", bug, difference, scenario);
    }

    Differs afterCommands(List<AppliedCommand> steps, String difference) {
      String scenario =
          "%s, applied %s, and then differed from the original"
              .formatted(describeRestore(), describeCommands(steps));
      return kind == TwinKind.LAGGING
          ? blame("restore", "keeps some of the old state", difference, scenario)
          : blame("save", "omits state, or restore doesn't rebuild it", difference, scenario);
    }

    Differs afterException(RuntimeException thrown) {
      return new Differs(describeRestore() + ".", twin.getClass(), "restore", thrown);
    }

    private String describeRestore() {
      return "In a separate check, a %s state machine restored the snapshot taken after %s"
          .formatted(
              kind == TwinKind.LAGGING ? "lagging" : "new", ValueDifference.format(lastCommand));
    }

    private static String describeCommands(List<AppliedCommand> steps) {
      return steps.stream()
          .map(step ->
              switch (step.arrival()) {
                case FIRST -> ValueDifference.format(step.command());
                case RETRY -> "that command again";
                case STALE -> "a stale duplicate of " + ValueDifference.format(step.command());
              })
          .collect(Collectors.joining(" and "));
    }

    private Differs blame(String method, String bug, String difference, String scenario) {
      String text =
          "%s %s: %s. %s."
              .formatted(CheckedStateMachines.methodName(twin, method), bug, difference, scenario);
      return new Differs(text, twin.getClass(), method, /* thrown= */ null);
    }
  }

  private Optional<String> applyAndCompareResult(
      StateMachine<Object, Object, Object> twin, AppliedCommand step) {
    Value result = apply(twin, step.command());
    return step.arrival() == Arrival.STALE
        ? Optional.empty()
        : difference("apply's result", result, step.result());
  }

  private Optional<String> compareSnapshot(
      StateMachine<Object, Object, Object> twin, AppliedCommand step) {
    return difference("the snapshot of a restored machine", snapshot(twin), step.state());
  }

  private static Optional<String> difference(String subject, Value actual, Value expected) {
    if (actual.equals(expected)) {
      return Optional.empty();
    }
    String name =
        actual instanceof Value.Struct record
            ? "in %s, %s".formatted(subject, record.simpleName())
            : subject;
    return ValueDifference.describe(name, actual, expected);
  }

  // The student's code is called through env.runMuted, which drops its output, tasks and timers.

  private StateMachine<Object, Object, Object> newMachine() {
    return env.runMuted("the constructor", machineFactory);
  }

  private Value apply(StateMachine<Object, Object, Object> machine, Value command) {
    return env.runMuted("apply", () -> encodeResult(machine.apply(decode(command))));
  }

  private static Value encodeResult(Object result) {
    try {
      return Encoder.encode(result);
    } catch (Encoder.UnsendableException _) {
      return UNSENDABLE;
    }
  }

  private Value snapshot(StateMachine<Object, Object, Object> machine) {
    return env.runMuted("save", () -> Encoder.encode(machine.save()));
  }

  private void restore(StateMachine<Object, Object, Object> machine, Value state) {
    var unused =
        env.runMuted(
            "restore",
            () -> {
              machine.restore(decode(state));
              return machine;
            });
  }

  private Object decode(Value value) {
    return Objects.requireNonNull(decoder.toObject(value), "a command or a snapshot");
  }
}
