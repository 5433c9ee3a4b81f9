package paxoslab.rules;

import static paxoslab.rules.RuleEntry.rule;
import static paxoslab.rules.Severity.BOUND;
import static paxoslab.rules.Severity.HARD;

import java.util.List;

/** The rules of part B's store, on the results that its clients may see. */
public final class StoreRules {
  private static final String HANDOUT = "§13";

  public static final RuleEntry KV_ANSWERED =
      rule(HARD, HANDOUT, "kv-answered", "A client waits until a server says DONE")
          .says("An operation completes only when a server says DONE.")
          .asks(
              "How does {p} know that its operation took effect? What does it do after a RETRY, and"
                  + " what if nobody replies?");
  public static final RuleEntry KV_ONCE =
      rule(HARD, HANDOUT, "kv-once", "An operation takes effect exactly once")
          .says(
              "Each completed operation takes effect exactly once, however often"
                  + " it is retried, at any server.")
          .asks(
              "Which instances chose this operation, and what did the server do with each of these"
                  + " decisions?");
  public static final RuleEntry KV_LINEARIZABLE =
      rule(HARD, HANDOUT, "kv-linearizable", "The store is linearizable")
          .says(
              "Each operation takes effect at one moment between its call and its reply, and all"
                  + " clients see the same order.")
          .from("Herlihy and Wing, Linearizability");
  public static final RuleEntry KV_PROGRESS =
      rule(BOUND, HANDOUT, "kv-progress", "A majority serves its clients")
          .says(
              "An operation completes in bounded virtual time once its client can reach a"
                  + " majority.");

  /** These rules, in the order of the handout. */
  static final List<RuleEntry> ALL = List.of(KV_ANSWERED, KV_ONCE, KV_LINEARIZABLE, KV_PROGRESS);

  private StoreRules() {}

  /** A rule of part A, reworded for the store where necessary. */
  public static RuleEntry inPartB(RuleEntry rule) {
    if (rule.equals(Rules.VALUES_RELEASED)) {
      return reworded(
              rule,
              "Nothing in a server or its peer may still refer to a value that no key holds"
                  + " any more, unless it is the last reply to a client.")
          .asks(
              "Did the later put take effect at {p}? If so, what still refers to the old value, and"
                  + " what should have released it?");
    } else if (rule.equals(Rules.MEMORY_BOUNDED)) {
      return reworded(rule, "A server and its peer should keep no entry for each past operation.");
    } else if (rule.equals(Rules.MIN_PROGRESS)) {
      return reworded(
          rule,
          "Once operations have ended and the network has healed, min() rises at every peer"
              + " within 15 s. So even a server without requests must call done.");
    } else if (rule.equals(Rules.RPC_BUDGET) || rule.equals(HostRules.TASK_LEAK)) {
      return reworded(rule, rule.sentence());
    }
    return rule;
  }

  private static RuleEntry reworded(RuleEntry rule, String sentence) {
    return rule(rule.severity(), "§13.1", rule.id(), rule.title())
        .says(sentence)
        .asks(rule.question());
  }
}
