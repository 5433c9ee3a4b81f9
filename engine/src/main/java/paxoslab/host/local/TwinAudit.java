package paxoslab.host.local;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.node.NodeEnv;
import paxoslab.host.node.StudentObjects;
import paxoslab.host.node.Twins;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.solution.Solution;

/** Runs the {@link Twins} of a server, and turns their outcome into an effect with a line. */
record TwinAudit(NodeExecutor node, Solution.LoadedPeer loaded) {
  private static final String RULE = LabRules.SAVE_RESTORE.id();

  /**
   * Adds at most one fault to the {@linkplain paxoslab.host.Host turn}; it doesn't halt the server.
   */
  void run(NodeEnv env, boolean ifRestored) {
    Optional<Twins> twins =
        StudentObjects.twins(loaded, node.cast, node.me, env).filter(Twins::haveCommands);
    if (twins.isEmpty()) {
      String text = "no state machine has applied a command.";
      node.effects.add(new Effect.Fault(RULE, text, null, List.of(), Cause.NO_COMMANDS.id()));
    } else {
      twins.get().check(ifRestored).map(this::fault).ifPresent(node.effects::add);
    }
  }

  private Effect.Fault fault(Twins.Outcome outcome) {
    if (outcome instanceof Twins.Unchecked it) {
      return threw(
          "an extra server object, created for this check, threw ",
          it.thrown(),
          Cause.NO_TWINS.id());
    }
    Twins.Differs it = (Twins.Differs) outcome;
    Throwable thrown = it.thrown();
    return thrown != null
        ? threw(it.text() + " During or after the restore, it threw ", thrown, null)
        : new Effect.Fault(
            RULE, it.text(), loaded.methodLine(it.machine(), it.method()).orElse(null), List.of());
  }

  private Effect.Fault threw(String before, Throwable thrown, @Nullable String cause) {
    Effect.Fault escaped = EscapedException.fault(thrown, "a twin", node.code);
    return escaped.rule().equals(HostRules.NOT_IMPLEMENTED.id())
        ? escaped
        : new Effect.Fault(
            RULE,
            before + EscapedException.describe(thrown) + ".",
            escaped.where(),
            escaped.stack(),
            cause);
  }
}
