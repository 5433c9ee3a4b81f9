package paxoslab.rules;

import static paxoslab.rules.RuleEntry.LIMITS_PAGE;
import static paxoslab.rules.RuleEntry.rule;
import static paxoslab.rules.Severity.ADVICE;
import static paxoslab.rules.Severity.HARD;

import java.util.List;

/** Rules about a peer as a program: its tasks, its values, its one source of time and chance. */
public final class HostRules {
  private static final String TASKS = "§5";
  private static final String VALUES = "§6";
  private static final String STAGES = "§7";
  private static final String PERMITTED = "§11";

  public static final RuleEntry NOT_IMPLEMENTED =
      rule(HARD, STAGES, "not-implemented", "Not written yet")
          .says("Every method of the peer is implemented.")
          .asks("Which method do the first tests need? The handout gives an order.");
  public static final RuleEntry REFUSED =
      rule(HARD, PERMITTED, "refused", "One source of time and randomness")
          .says("Time, randomness and concurrency come only from Env.")
          .asks("Which method of Env can replace this call?");
  public static final RuleEntry UNSENDABLE_VALUE =
      rule(HARD, VALUES, "unsendable-value", "Values can be sent")
          .says(
              "Values are strings, boxed primitives, enums, records and lists of these, never"
                  + " null.")
          .asks("Could this value be a record of strings and numbers?");
  public static final RuleEntry EXCEPTION_ESCAPED =
      rule(HARD, PERMITTED, "exception-escaped", "No exception escapes")
          .says("No exception escapes from your code, wherever it runs.");
  public static final RuleEntry START_RETURNS =
      rule(HARD, TASKS, "start-returns", "start returns immediately")
          .says("start returns without any virtual time passing.")
          .asks("What does start wait for? Could a task wait for it instead?");
  public static final RuleEntry STATUS_LOCAL =
      rule(HARD, TASKS, "status-local", "status uses local state")
          .says("status returns what this peer knows: it sends nothing and does not wait.")
          .asks("What does {p} already know, without asking anybody?");
  public static final RuleEntry HANDLER_DEADLOCK =
      rule(HARD, PERMITTED, "handler-deadlock", "A handler does not wait for itself")
          .says("A handler never waits for something that can happen only after it has returned.")
          .asks("What is this handler waiting for, and is that in turn waiting for the handler?");
  public static final RuleEntry LOCK_HELD_WHILE_WAITING =
      rule(HARD, PERMITTED, "lock-held-while-waiting", "No lock is held while waiting")
          .says("A task that waits holds no monitor and no lock.")
          .asks(
              "Who needs that lock while its owner waits? Only one task runs at a time, so what is"
                  + " the lock for?");
  public static final RuleEntry WAIT_REFUSED =
      rule(HARD, TASKS, "wait-refused", "Callbacks and constructors do not wait")
          .says(
              "Callbacks, constructors and static initializers end before anything else runs: none"
                  + " of them may wait.")
          .asks("Which task could wait instead?");
  public static final RuleEntry STUCK =
      rule(HARD, PERMITTED, "stuck", "Every wait ends")
          .says("A task waits only for a future that will complete.")
          .asks("What should complete the future that this task waits for?");
  public static final RuleEntry BUSY_LOOP =
      rule(HARD, LIMITS_PAGE, "busy-loop", "No task spins")
          .says("Code never keeps looping or sending while no virtual time passes.")
          .asks("What would have to change for this loop to end, and which code could change it?");
  public static final RuleEntry FAST_POLLING =
      rule(ADVICE, LIMITS_PAGE, "fast-polling", "A loop doesn't poll every few milliseconds")
          .says("A task that waits for long should sleep for 10 ms or more, or await a future.")
          .asks("Which code changes what this loop checks? Could it complete a future instead?");
  public static final RuleEntry SHORTENED_WAIT =
      rule(ADVICE, LIMITS_PAGE, "shortened-wait", "A long wait isn't cut short")
          .says("Code that waits for minutes should pause between its retries, and poll slowly.")
          .asks("What keeps sending or waking up while nothing changes?");

  public static final RuleEntry DEEP_RECURSION =
      rule(HARD, PERMITTED, "deep-recursion", "Recursion ends")
          .says("A method does not call itself endlessly.")
          .asks("What ends this recursion, and does each call get closer to the base case?");
  public static final RuleEntry TASK_LEAK =
      rule(HARD, STAGES, "task-leak", "Tasks end")
          .says(
              "The number of tasks does not keep growing, for example with each instance that is"
                  + " decided or each request that waits.")
          .asks("What starts these tasks, and when does each of them end?");
  public static final RuleEntry RUN_LIMITS =
      rule(HARD, LIMITS_PAGE, "run-limits", "A run has limits")
          .says(
              "A peer logs, prints, sends and keeps no more in one run than the simulator's limits"
                  + " allow.")
          .asks("Which code repeats this action, and which condition should end that?");
  public static final RuleEntry MESSAGE_FROZEN =
      rule(HARD, VALUES, "message-frozen", "A sent message does not change")
          .says("A message is not changed after it has been sent.")
          .asks("Which code changes this object after it has been sent?");
  public static final RuleEntry DETERMINISTIC =
      rule(HARD, PERMITTED, "deterministic", "The same seed gives the same run")
          .says("With the same seed, the same peer behaves in the same way every time.")
          .asks("What in this code could be different in a second run?");

  public static final RuleEntry SOLO_REPLAY =
      rule(HARD, PERMITTED, "solo-replay", "A peer's behaviour depends only on its input")
          .says("Replayed alone with the same input, a peer behaves in the same way.")
          .asks("Where does {p} get information that no message, call or timer gave it?");

  public static final RuleEntry PEER_PROCESS =
      rule(HARD, LIMITS_PAGE, "peer-process", "A peer's process responds")
          .says("A peer neither ends nor blocks its process, and completes each step in time.")
          .asks("Which part of your code does something other than compute?");

  /** These rules, in the order of the handout. */
  public static final List<RuleEntry> ALL =
      List.of(
          NOT_IMPLEMENTED,
          REFUSED,
          UNSENDABLE_VALUE,
          EXCEPTION_ESCAPED,
          START_RETURNS,
          STATUS_LOCAL,
          HANDLER_DEADLOCK,
          LOCK_HELD_WHILE_WAITING,
          WAIT_REFUSED,
          STUCK,
          BUSY_LOOP,
          FAST_POLLING,
          SHORTENED_WAIT,
          DEEP_RECURSION,
          TASK_LEAK,
          RUN_LIMITS,
          MESSAGE_FROZEN,
          DETERMINISTIC,
          SOLO_REPLAY,
          PEER_PROCESS);

  private HostRules() {}
}
