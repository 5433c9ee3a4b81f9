package paxoslab.host.local;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.node.NodeEnv;
import paxoslab.host.node.NodeFactory;
import paxoslab.host.node.SaveRestoreCheck;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.solution.Solution;

/**
 * Runs the {@link SaveRestoreCheck} for a server, and reports a failure as an effect with the
 * student's line.
 */
record SaveRestoreAudit(NodeExecutor node, Solution.LoadedPeer loaded) {
  private static final RuleEntry RULE = LabRules.SAVE_RESTORE;

  /**
   * Adds at most one fault to the {@linkplain paxoslab.host.Host turn}; it doesn't halt the server.
   *
   * @param ifRestored true to check only if the server has restored a snapshot in this run
   */
  void run(NodeEnv env, boolean ifRestored) {
    Optional<SaveRestoreCheck> check =
        NodeFactory.saveRestoreCheck(loaded, node.nodes, node.me, env)
            .filter(SaveRestoreCheck::hasCommands);
    if (check.isEmpty()) {
      String text = "no state machine has applied a command.";
      node.effects.add(new Effect.Fault(RULE, text, null, List.of(), Cause.NO_COMMANDS));
    } else {
      check.get().check(ifRestored).map(this::fault).ifPresent(node.effects::add);
    }
  }

  private Effect.Fault fault(SaveRestoreCheck.Outcome outcome) {
    if (outcome instanceof SaveRestoreCheck.Unchecked unchecked) {
      return exceptionFault(
          "an extra server object, created for this check, threw ",
          unchecked.thrown(),
          Cause.NO_TWINS);
    }
    SaveRestoreCheck.Differs differs = (SaveRestoreCheck.Differs) outcome;
    Throwable thrown = differs.thrown();
    return thrown != null
        ? exceptionFault(differs.text() + " During or after the restore, it threw ", thrown, null)
        : new Effect.Fault(
            RULE,
            differs.text(),
            loaded.methodLine(differs.machine(), differs.method()).orElse(null),
            List.of());
  }

  private Effect.Fault exceptionFault(String prefix, Throwable thrown, @Nullable Cause cause) {
    Effect.Fault escaped = EscapedException.fault(thrown, "a twin", node.code);
    return escaped.rule().equals(HostRules.NOT_IMPLEMENTED)
        ? escaped
        : new Effect.Fault(
            RULE,
            prefix + EscapedException.describe(thrown) + ".",
            escaped.where(),
            escaped.stack(),
            cause);
  }
}
