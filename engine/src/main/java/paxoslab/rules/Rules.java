package paxoslab.rules;

import static paxoslab.rules.RuleEntry.rule;
import static paxoslab.rules.Severity.ADVICE;
import static paxoslab.rules.Severity.BOUND;
import static paxoslab.rules.Severity.HARD;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Every rule that a finding can name, in the order of the handout: ballots, acceptor, proposer,
 * learner, forgetting; then tasks and time ({@link HostRules}).
 *
 * <p>Some are checked over a trace ({@code Checks}); the rest are raised by whoever runs the peers.
 */
public final class Rules {
  private static final String LAWS = "§3";
  private static final String REQUIREMENTS = "§3.1";
  private static final String BALLOTS = "§4.1";
  private static final String ACCEPTOR = "§4.2";
  private static final String PROPOSER = "§4.3";
  private static final String LEARNER = "§4.4";
  private static final String FORGETTING = "§4.5";
  private static final String LIMITS = "§7";
  private static final String DISK = "§15";

  private static final String PAPER = "Paxos Made Simple, ";

  public static final RuleEntry BALLOT_FRESH =
      rule(ADVICE, BALLOTS, "ballot-fresh", "A new round uses a new ballot")
          .says("After a rejection or a crash, the next round should use a higher ballot.")
          .from(PAPER + "2.5")
          .asks(
              "How does {p} choose its next ballot, and how does it know which ones are used up?");
  public static final RuleEntry BALLOT_UNIQUE =
      rule(ADVICE, BALLOTS, "ballot-unique", "No two proposers share a ballot")
          .says("Different proposers choose their ballots from disjoint sets of numbers.")
          .from(PAPER + "2.5")
          .asks("How can two peers both compute ballot {n}?");
  public static final RuleEntry ONE_VALUE_PER_BALLOT =
      rule(HARD, BALLOTS, "one-value-per-ballot", "A ballot has one value")
          .says("All accept requests of one ballot carry the same value.")
          .from(PAPER + "2.2")
          .asks(
              "Did {p} change the value during one round, or did two rounds use the same ballot"
                  + " {n}?");

  public static final RuleEntry PROMISE_RISES =
      rule(HARD, ACCEPTOR, "promise-rises", "An acceptor's promises rise")
          .says(
              "An acceptor promises a ballot only if it is higher than any it has promised or"
                  + " accepted.")
          .from(PAPER + "phase 1(b)")
          .asks(
              "Where does {p} record every promise and acceptance, and how does it compare a new"
                  + " ballot with that?");
  public static final RuleEntry PROMISE_HONEST =
      rule(HARD, ACCEPTOR, "promise-honest", "A promise reports what was accepted")
          .says(
              "A promise carries the highest ballot that the acceptor has accepted, and its value.")
          .from(PAPER + "phase 1(b)")
          .asks(
              "What had {p} accepted before this promise? Which variables store that ballot and"
                  + " value, and does the reply use them?");
  public static final RuleEntry PROMISE_KEPT =
      rule(HARD, ACCEPTOR, "promise-kept", "An acceptor keeps its promise")
          .says("Having promised n, an acceptor accepts nothing below n.")
          .from(PAPER + "P1a")
          .asks("What is the highest ballot that {p} had already promised or accepted?");
  public static final RuleEntry REFUSES_FRESH_BALLOT =
      rule(ADVICE, ACCEPTOR, "refuses-fresh-ballot", "An acceptor rejects only with a reason")
          .says("An acceptor that has promised nothing higher replies ok.")
          .from(PAPER + "phases 1(b), 2(b)")
          .asks(
              "Which state made {p} reject this request, and which code last changed that state?");
  public static final RuleEntry REPLY_FIELDS =
      rule(ADVICE, REQUIREMENTS, "reply-fields", "Replies match their Javadoc")
          .says("Each field of a reply or a status should hold what its Javadoc says.")
          .asks("What does the Javadoc say about this field, and what does {p} put there?");

  public static final RuleEntry QUORUM_BEFORE_ACCEPT =
      rule(HARD, PROPOSER, "quorum-before-accept", "Send accept only after a majority has promised")
          .says(
              "A proposer sends accept n only after a majority of the acceptors have promised it"
                  + " n.")
          .from(PAPER + "phase 2(a)")
          .asks(
              "Which acceptors had promised ballot {n} to {p}, and what made it send this accept?");
  public static final RuleEntry VALUE_ADOPTED =
      rule(HARD, PROPOSER, "value-adopted", "A proposer adopts the highest accepted value")
          .says(
              "An accept request carries the value with the highest ballot among the"
                  + " promises of a majority.")
          .from(PAPER + "P2c")
          .asks(
              "Which promises did {p} have, and what had each of those acceptors accepted? Which of"
                  + " those values may have been chosen already?");
  public static final RuleEntry VALUE_PROPOSED =
      rule(HARD, REQUIREMENTS, "value-proposed", "Only proposed values are chosen")
          .says(
              "Only a value that was passed to start for this instance may be accepted or chosen.")
          .from(PAPER + "2.1")
          .asks("Where does this value come from, if it wasn't passed to start for instance {i}?");
  public static final RuleEntry ONE_CHOICE =
      rule(HARD, PROPOSER, "one-choice", "One value is chosen")
          .says(
              "Once a majority has accepted a value at one ballot, no majority accepts another"
                  + " value.")
          .from(PAPER + "P2")
          .asks("Which acceptor is in both majorities? What did it tell the later proposer?");

  public static final RuleEntry CHOOSE_EARNED =
      rule(HARD, LEARNER, "choose-earned", "A value is chosen only after a majority accepts it")
          .says("A value is chosen once a majority has accepted it at one ballot, and not before.")
          .from(PAPER + "2.3")
          .asks(
              "Which acceptors had accepted a value at one ballot when {p} decided? Is it the value"
                  + " that {p} announces?");
  public static final RuleEntry CHOOSE_BELIEVED =
      rule(HARD, LEARNER, "choose-believed", "A learner records a choose")
          .says("A peer that handled choose(seq, v) reports CHOSEN v from then on.")
          .asks(
              "When does {p} record the value of a choose message? What had it promised and"
                  + " accepted when this one arrived?");
  public static final RuleEntry NO_TELEPATHY =
      rule(HARD, "§5", "no-telepathy", "A peer knows only what messages tell it")
          .says("A peer learns about other peers only through messages.")
          .asks("Which message told {p} this? If none did, what do the peers share?");
  public static final RuleEntry AGREEMENT =
      rule(HARD, REQUIREMENTS, "agreement", "All peers agree")
          .says("No two peers report different values as chosen for one instance.")
          .from(PAPER + "2.1")
          .asks(
              "Did a majority of the {all} peers accept each value? If so, one peer accepted both:"
                  + " did it keep its promise, and did the later proposer adopt the value that it"
                  + " reported?");
  public static final RuleEntry STABLE =
      rule(HARD, LEARNER, "stable", "A decision is final")
          .says("A status of CHOSEN v never changes, except to FORGOTTEN.")
          .asks("What happened at {p} between the two calls of status, and what did that change?");
  public static final RuleEntry QUIET_WHEN_DONE =
      rule(ADVICE, LIMITS, "quiet-when-done", "Peers are quiet once all is decided")
          .says(
              "Once every peer knows every decision and every call has its reply, no peer sends"
                  + " anything.")
          .asks("Who still needs these messages once every peer knows the decision?");
  public static final RuleEntry RESENDS_DECIDED_FOREVER =
      rule(
              ADVICE,
              LEARNER,
              "resends-decided-forever",
              "Stop resending to a peer that never replies")
          .says("Stop announcing a decision to a peer that never acknowledges it.")
          .asks("When does {p} stop sending the decision to a peer?");
  public static final RuleEntry ROUNDS_AFTER_DECISION =
      rule(ADVICE, PROPOSER, "rounds-after-decision", "Stop proposing once the decision is known")
          .says("A peer stops beginning rounds for an instance that it reports as CHOSEN.")
          .asks("What ends {p}'s retries if another proposer wins?");
  public static final RuleEntry DECIDES_AFTER_HEAL =
      rule(BOUND, REQUIREMENTS, "decides-after-heal", "A connected majority decides")
          .says(
              "Once a majority can communicate again, a started instance is decided, and"
                  + " reported as CHOSEN, in bounded time.")
          .from(PAPER + "2.4");
  public static final RuleEntry RPC_BUDGET =
      rule(BOUND, LIMITS, "rpc-budget", "An instance needs few messages")
          .says("Peers make no more remote calls than the test allows.")
          .from("MIT 6.824, lab 3: RPC counts")
          .asks("Which of these calls could you leave out without affecting any peer?");
  public static final RuleEntry SYNC_BUDGET =
      rule(BOUND, DISK, "sync-budget", "A decision needs few syncs")
          .says("Peers wait for their disks no more often than the test allows.")
          .asks("Which of {p}'s messages require a sync first, and which don't?");

  public static final RuleEntry MIN_BOUND =
      rule(HARD, FORGETTING, "min-bound", "min() waits for every peer")
          .says(
              "min() exceeds an instance only after every peer has called done for it, or for a"
                  + " later one.")
          .asks("From which peers had {p} heard before min() returned?");
  public static final RuleEntry MIN_MONOTONE =
      rule(HARD, FORGETTING, "min-monotone", "min() never falls")
          .says("min() never falls.")
          .asks("What happened at {p} just before min() fell, and may that ever lower it?");
  public static final RuleEntry MIN_PROGRESS =
      rule(BOUND, FORGETTING, "min-progress", "min() rises in time")
          .says(
              "Once every peer has called done and the network has healed, min() rises at every"
                  + " peer in bounded time, even if earlier messages were lost.")
          .asks(
              "Which done numbers has the peer with the lowest min() received, and how does it compute min() from them?");
  public static final RuleEntry DONE_HONEST =
      rule(HARD, FORGETTING, "done-honest", "A peer reports its own done")
          .says(
              "updateDoneSeqs carries the caller's own index and a number that its application"
                  + " passed to done.")
          .asks("Which number does {p} send, and when was done called with it?");
  public static final RuleEntry MAX_LAW =
      rule(HARD, LAWS, "max-law", "max() is the highest instance known")
          .says(
              "max() is the highest instance that this peer has started or heard of, and never"
                  + " falls. An instance that is already forgotten doesn't raise it.")
          .asks("Which instances has {p} heard of, and which of them did it start?");
  public static final RuleEntry FORGOTTEN_STAYS =
      rule(HARD, FORGETTING, "forgotten-stays", "A forgotten instance stays forgotten")
          .says(
              "An instance is FORGOTTEN exactly when it is below min(); a peer never again starts"
                  + " it, promises in it or accepts in it.")
          .asks(
              "Is instance {i} below min() at {p}, and does {p} check that before it uses the"
                  + " instance?");
  public static final RuleEntry SENDS_FORGOTTEN =
      rule(ADVICE, FORGETTING, "sends-forgotten", "No messages about forgotten instances")
          .says("A peer sends no accept and no choose for an instance below its own min().")
          .asks("Which task of {p} still works on instance {i} after it was forgotten?");
  public static final RuleEntry VALUES_RELEASED =
      rule(HARD, FORGETTING, "values-released", "Forgotten values are released")
          .says("Once an instance is forgotten, nothing in the peer may still refer to its value.")
          .asks(
              "What still refers to this value, and what should have released it when it was no"
                  + " longer needed?");
  public static final RuleEntry MEMORY_BOUNDED =
      rule(ADVICE, FORGETTING, "memory-bounded", "Forgotten instances leave nothing behind")
          .says("A peer should keep no entry for each instance that it has forgotten.")
          .asks(
              "Which code adds to this collection, and which code should remove the old entries?");

  public static final RuleEntry LESSON =
      rule(HARD, LAWS, "lesson", "The test's expectation")
          .says("A run must pass the test's own assertions.")
          .from("required by the test");

  /** All rules, in the order of the handout. */
  public static final List<RuleEntry> ALL =
      Stream.of(
              List.of(
                  BALLOT_FRESH,
                  BALLOT_UNIQUE,
                  ONE_VALUE_PER_BALLOT,
                  PROMISE_RISES,
                  PROMISE_HONEST,
                  PROMISE_KEPT,
                  REFUSES_FRESH_BALLOT,
                  REPLY_FIELDS,
                  QUORUM_BEFORE_ACCEPT,
                  VALUE_ADOPTED,
                  VALUE_PROPOSED,
                  ONE_CHOICE,
                  CHOOSE_EARNED,
                  CHOOSE_BELIEVED,
                  NO_TELEPATHY,
                  AGREEMENT,
                  STABLE,
                  QUIET_WHEN_DONE,
                  RESENDS_DECIDED_FOREVER,
                  ROUNDS_AFTER_DECISION,
                  DECIDES_AFTER_HEAL,
                  RPC_BUDGET,
                  SYNC_BUDGET,
                  MIN_BOUND,
                  MIN_MONOTONE,
                  MIN_PROGRESS,
                  DONE_HONEST,
                  MAX_LAW,
                  FORGOTTEN_STAYS,
                  SENDS_FORGOTTEN,
                  VALUES_RELEASED,
                  MEMORY_BOUNDED),
              StoreRules.ALL,
              HostRules.ALL,
              List.of(LESSON))
          .flatMap(List::stream)
          .toList();

  private Rules() {}

  /**
   * The rule with this id; a lesson's own assertion, {@code lesson-A12}, belongs to {@link
   * #LESSON}.
   */
  public static Optional<RuleEntry> find(String id) {
    String wanted = id.startsWith(LESSON.id() + "-") ? LESSON.id() : id;
    return Stream.of(ALL, LabRules.ALL)
        .flatMap(List::stream)
        .filter(r -> r.id().equals(wanted))
        .findFirst();
  }

  /**
   * The same as it is told where it was broken.
   *
   * @param partB true if by a store, which has laws and a section of the handout of its own
   */
  public static Optional<RuleEntry> find(String id, boolean partB) {
    return find(id).map(rule -> partB ? StoreRules.inPartB(rule) : rule);
  }
}
