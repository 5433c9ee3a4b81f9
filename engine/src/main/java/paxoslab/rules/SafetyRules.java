package paxoslab.rules;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The built-in rules that protect safety: a violation can lose or change a decision, or give a
 * client a wrong result. Progress, limits, leaks, API requirements and a test's own assertions
 * don't count. A lab's {@code Law} says for itself whether it does.
 */
public final class SafetyRules {
  /** Their ids. */
  public static final Set<String> BUILT_IN =
      Stream.of(
              Rules.ONE_VALUE_PER_BALLOT,
              Rules.PROMISE_RISES,
              Rules.PROMISE_HONEST,
              Rules.PROMISE_KEPT,
              Rules.QUORUM_BEFORE_ACCEPT,
              Rules.VALUE_ADOPTED,
              Rules.VALUE_PROPOSED,
              Rules.ONE_CHOICE,
              Rules.CHOOSE_EARNED,
              Rules.AGREEMENT,
              Rules.STABLE,
              Rules.MIN_BOUND,
              Rules.MIN_MONOTONE,
              Rules.DONE_HONEST,
              Rules.FORGOTTEN_STAYS,
              StoreRules.KV_ANSWERED,
              StoreRules.KV_ONCE,
              StoreRules.KV_LINEARIZABLE,
              LabRules.ONCE,
              LabRules.LINEARIZABLE,
              LabRules.SAVE_RESTORE)
          .map(RuleEntry::id)
          .collect(Collectors.toUnmodifiableSet());

  private SafetyRules() {}
}
