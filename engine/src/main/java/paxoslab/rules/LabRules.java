package paxoslab.rules;

import static paxoslab.rules.RuleEntry.rule;
import static paxoslab.rules.Severity.BOUND;
import static paxoslab.rules.Severity.HARD;

import java.util.List;
import java.util.stream.Stream;

/**
 * The rules that all labs other than Paxos share, mostly on their clients' results. They follow
 * from the lab's model, and the Paxos handout doesn't list them.
 */
public final class LabRules {
  public static final RuleEntry ONCE =
      rule(HARD, "", "once", "An operation takes effect exactly once")
          .says(
              "Each completed operation takes effect exactly once, however often"
                  + " its request arrives.")
          .asks(
              "What does a server do with this operation when its request first arrives, and what"
                  + " when it arrives again?");

  public static final RuleEntry LINEARIZABLE =
      rule(HARD, "", "linearizable", "The service is linearizable")
          .says(
              "Each operation takes effect at one moment between its call and its return, and all"
                  + " clients see the same order.")
          .from("Herlihy and Wing, Linearizability");

  public static final RuleEntry PROGRESS =
      rule(BOUND, "", "progress", "Every operation completes")
          .says(
              "An operation completes in bounded virtual time once its client can reach the servers"
                  + " that it needs.");

  /**
   * The linearizability check gave up. That fails any test but a swarm test, though it is no bug.
   */
  public static final RuleEntry UNDECIDED =
      rule(HARD, "", "undecided", "The history can be checked")
          .says(
              "A test has few enough concurrent operations for their linearizability to be"
                  + " checked.")
          .asks("No bug was found in your code. Tell the course staff which test this was.");

  public static final RuleEntry MESSAGE_BUDGET =
      rule(BOUND, "", "message-budget", "Servers send few messages")
          .says("Servers send each other no more requests than the test allows.")
          .from("required by the test")
          .asks("Which of these requests could you leave out, or send less often?");

  public static final RuleEntry MEMORY_RELEASED =
      rule(HARD, "", "memory-released", "Discarded values are released")
          .says("Once a server should have discarded a value, nothing in its memory refers to it.")
          .from("required by the test")
          .asks("What still refers to this value, and which code should have removed it?");

  public static final RuleEntry SAVE_RESTORE =
      rule(HARD, "", "save-restore", "A snapshot holds the whole state")
          .says(
              "After restore(save()), a new or lagging state machine behaves like the one that"
                  + " saved.")
          .from("the contract of StateMachine")
          .asks("Which fields does apply use? Does save return each, and restore replace each?");

  /** The warning if {@link #SAVE_RESTORE} can't be checked. */
  public static final RuleEntry SAVE_RESTORE_UNCHECKED =
      RuleEntry.ofLab(
          Severity.ADVICE,
          "save-restore-unchecked",
          "The simulator checks save and restore by replaying a server's commands on new instances"
              + " of that server.",
          "required by the test",
          "Does the constructor call replicate, and does apply depend only on the commands?");

  /** A warning, unless the test has no points. It holds in the Paxos labs too. */
  public static final RuleEntry CLAIMS_AGREE =
      rule(Severity.ADVICE, "", "claims-agree", "Your claims agree")
          .says("All claims about the same subject have the same value.")
          .from("your own invariant, stated with env.claim")
          .asks(
              "Which messages led to each claim, and which step should have prevented the second?");

  public static final List<RuleEntry> ALL =
      List.of(
          ONCE,
          LINEARIZABLE,
          PROGRESS,
          UNDECIDED,
          MESSAGE_BUDGET,
          MEMORY_RELEASED,
          SAVE_RESTORE,
          CLAIMS_AGREE);

  private LabRules() {}

  /**
   * True for a rule that is checked only on request, and whose violation needs no further
   * diagnosis.
   */
  public static boolean isOptIn(String id) {
    return Stream.of(MESSAGE_BUDGET, MEMORY_RELEASED, SAVE_RESTORE, CLAIMS_AGREE)
        .anyMatch(rule -> rule.id().equals(id));
  }

  /**
   * True if a lab may not give this id to its own invariant. The ids of opt-in rules aren't
   * reserved, because existing labs may already use them.
   */
  public static boolean isReserved(String id) {
    return !isOptIn(id) && commonRules().stream().anyMatch(rule -> rule.id().equals(id));
  }

  /**
   * The rules of every lab, whatever its protocol: this class's first, then the API requirements.
   */
  public static List<RuleEntry> commonRules() {
    return Stream.of(ALL, List.of(Rules.LESSON), HostRules.ALL).flatMap(List::stream).toList();
  }
}
