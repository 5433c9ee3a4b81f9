package paxoslab.host.node;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.api.StateMachine;
import paxoslab.wire.Encoder;
import paxoslab.wire.Encoder.UnsendableException;

/**
 * Wraps a student's state machine, to check that it is deterministic and that its snapshots can be
 * sent.
 */
final class CheckedStateMachines {
  private CheckedStateMachines() {}

  /** Returns the checked machine; throws if the server already replicates one. */
  @SuppressWarnings("unchecked")
  static StateMachine<Object, Object, Object> wrap(
      @Nullable Object existing, StateMachine<?, ?, ?> machine, NodeEnv env) {
    Objects.requireNonNull(machine, "the machine to replicate");
    if (existing != null) {
      throw new IllegalStateException("a server replicates one machine; this is the second one");
    }
    StateMachine<Object, Object, Object> untyped = (StateMachine<Object, Object, Object>) machine;
    // The simulator's own machine, which emulates Paxos, needs no checks.
    return machine instanceof GroupLog ? untyped : new Checked(untyped, env);
  }

  /**
   * Names a method for reports, such as {@code Values.save}, or {@code save} in an anonymous class.
   */
  static String methodName(Object machine, String method) {
    String type = machine.getClass().getSimpleName();
    return type.isEmpty() ? method : type + "." + method;
  }

  /** Rejects behaviour that would make replicas diverge, and records the input. */
  private static final class Checked implements StateMachine<Object, Object, Object> {
    private final StateMachine<Object, Object, Object> machine;
    private final NodeEnv env;
    private boolean applied;

    /** True once a snapshot taken after a command was sendable. Later ones aren't checked. */
    private boolean sendable;

    Checked(StateMachine<Object, Object, Object> machine, NodeEnv env) {
      this.machine = machine;
      this.env = env;
      env.history().recordNewMachine();
    }

    @Override
    public Object apply(Object command) {
      applied = true;
      env.history().recordCommand(command);
      return env.runDeterministic(methodName(machine, "apply"), () -> machine.apply(command));
    }

    @Override
    public Object save() {
      Object saved = env.runDeterministic(methodName(machine, "save"), machine::save);
      if (!sendable) {
        requireSendable(saved);
        sendable = applied;
      }
      return saved;
    }

    private void requireSendable(Object saved) {
      try {
        var unused = Encoder.encode(saved);
      } catch (UnsendableException e) {
        throw new UnfitMachineException(
            "in what %s() returns, %s".formatted(methodName(machine, "save"), e.getMessage()));
      }
    }

    @Override
    public void restore(Object saved) {
      env.history().recordRestore(saved);
      var unused =
          env.runDeterministic(
              methodName(machine, "restore"),
              () -> {
                machine.restore(saved);
                return saved;
              });
    }
  }
}
