package paxoslab.rules;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.ViolationCause.EarlierViolation;

/**
 * The diagnosed cause of a violation. The constants' names are stored in traces as {@linkplain #id
 * ids}.
 *
 * <p>A report gives the student a question as a hint. It is the cause's question, in which <code>
 * {p}</code> stands for the node's name, or else the violated rule's.
 */
public enum Cause implements ViolationCause {
  // Why a proposer or a learner is wrong about a value; rules of the proposer and of the learner.
  COUNTED_TWICE,
  HALF_COUNTED,
  TAKEN_FOR_CHOSEN,
  MISCOUNTED,
  NO_COUNTED,
  LATE_PROMISE,
  PHASE_SKIPPED,
  ANOTHER_PREPARED,
  SHARED_PROPOSAL,
  LEFT_OVER,
  DECISION_OVERWRITTEN,

  // Why an acceptor promises too much; rule promise-rises.
  EQUAL_BALLOT,

  // Why a reply lacks what the peer knew; rules of the acceptor and of the learner.
  STATE_LOST,
  STATE_UNSTORED,
  VOTE_SWAYED,
  STATE_EXPIRED,
  WRITTEN_LATE("What must be synced to the disk before {p} sends that message?"),
  UNWRITTEN("What must {p} still know after a crash, and where does it write that to its disk?"),
  WRITTEN_WRONG(
      "What did that record hold when {p} last restarted, and what does {p} restore from it?"),
  RECORD_UNREAD(
      "Which records does {p} read from its disk after a restart, and how does it find their names?"),
  RESTORED_WRONG(
      "How does the state that {p} restores from its disk differ from its state before the crash?"),
  HALF_WRITTEN("What does {p} find on its disk if it crashes between these writes?"),
  DELETED_EARLY("What must be on the disk before {p} may delete this record?"),

  // Why no peer decides; rule decides-after-heal.
  NO_PREPARE("What does {p}'s start check or wait for before its first prepare?"),
  GAVE_UP("What should {p} do next when a round ends like this, and what keeps it from that?"),
  MAJORITY_WAITS("What is {p} waiting for, now that a majority has replied?"),
  UNFINISHED_ROUND("Which replies or timeouts end a round of {p}?"),
  SAME_BALLOT("When does {p} give up a ballot, and how does it choose the next?"),
  SHARED_BALLOT("How can two peers compute the same ballot?"),
  DUEL(
      "How long does a proposer back off after a failed round, and what keeps two from retrying at the same time?"),
  TOO_FEW_ASKED("Which peers does {p} ask, and what if some of them don't reply?"),
  MAJORITY_UNUSED("How many replies does {p} wait for, and for how long?"),
  REFUSAL_UNCLEAR("Which ballot must a rejection report, so that the proposer can exceed it?"),
  REFUSAL_UNHEEDED("What does {p} do with the ballot that a rejection reports?"),
  REFUSES_ITSELF("Does {p}'s proposer change any state that its acceptor compares ballots with?"),
  ROUNDS_ALIKE,
  DECISION_UNREPORTED(
      "What does {p} do once a majority has accepted, and what does its status read?"),
  RIVAL_PROPOSERS("What should a second start of the same instance do at {p}?"),
  FLOOD,

  // Why a decision does not spread; the same rule.
  CHOOSE_UNSENT("To which peers does {p} announce a decision, and when?"),
  CHOOSE_LOST("What became of that choose, and how else can its receiver learn the decision?"),

  // Why min() does not rise; rule min-progress.
  DONE_UNCALLED("When should {p} call done, and does its code get there?"),
  DONE_UNSENT("When does {p} send its done number, and to which peers?"),
  DONE_LOST("When does {p} stop resending its done number?"),
  DONE_TOLD_ONCE("What does {p} do if its done number is not acknowledged?"),
  DONE_OVERWRITTEN("What should {p} do with a done number that is lower than one it has?"),
  DONE_UNUSED("When and how does {p} compute min() from the done numbers?"),

  // Why a client's result is wrong; rule kv-linearizable.
  ANSWERED_EARLY,
  ANSWERS_ANOTHER,
  REPEATED_READ,
  APPEND_AS_PUT,
  WRITE_LOST,
  WRITE_LEFT_OUT,
  WRITE_MISAPPLIED,
  INSTANCE_SKIPPED,
  APPLIED_AGAIN,
  APPLIED_TWICE,
  READ_TOO_SOON,
  LOCAL_READ,
  TAKEN_FOR_ANOTHER,

  // Why a client's operation does not complete; rules kv-progress and progress.
  DONE_IGNORED("How does {p} recognize a reply that completes its operation?"),
  SERVER_DONE_EARLY,
  NEEDLESS_PROPOSAL("Which operation or gap in the log needs each of these proposals?"),
  PROPOSED_IN_MANY("When should {p} stop proposing an operation?"),
  SERVER_FORGOT,
  CLIENT_IDLE("What does {p} wait for, and what should it do when a request fails?"),
  SERVER_REFUSES,
  SERVER_SILENT,
  REQUESTS_LOST("How does {p} choose the next server after a request fails?"),

  // Why a node has stopped sending; any rule with a deadline.
  LONG_SLEEP(
      "How long can this sleep become, and how long does the test wait once the network works?"),

  // Which requirement a client violated. The questions of the violated rules are about servers.
  RENUMBERED("What does {p} change in its request when it retries, and what must stay the same?"),
  NUMBER_REUSED("Where does {p} assign opIds, and does every operation get a new one?"),
  NOBODY_ASKED("How can the servers learn of an operation for which {p} sends no request?"),
  MADE_UP("What does {p} do until a server acknowledges its operation?"),

  // Why a state machine's save and restore could not be checked.
  NO_COMMANDS,
  NO_TWINS,

  // Why a node took two copies of a value for different values; any rule.
  COPIES_COMPARED("Should {line} test for the same object, or for an equal value?"),

  // Why max() is wrong.
  STATUS_COUNTED,

  // Which requirement of the API was violated, where one rule covers several.
  NULL_VALUE("Which variable was null? Should it have been set by then, or was it used too early?"),
  FORGOTTEN_VALUE("What may {p} still send for an instance below its min()?"),
  NO_REPLY(
      "What should {p} do if no reply comes? In that case, waiting for a call throws an exception,"
          + " but future.await() returns an empty Optional."),
  TIMEOUT("What should {p} do if this wait times out?"),
  CHANGED_IN_LOOP(
      "What changes the collection during the loop, perhaps in a callback or during a wait?"),
  BAD_INDEX("Which range must this index lie in, and where do the index and that range come from?"),
  NO_HANDLER("Which node handles this type of request, and which address does its sender use?"),
  NULL_REPLY("In which case does this handler return null, and what should it reply then?"),
  NULL_STATUS("What should {p}'s status return for an instance that it knows nothing about?"),
  UNKNOWN_ADDRESS("Where does this address come from, and was it set before the call?"),
  NEGATIVE_BALLOT("How does {p} compute this ballot, and from which number does it start?"),
  MACHINE_UNFIT(
      "Which fields does the machine's apply read, and do save and restore cover each of them?"),
  NEVER_WAITS(
      "What would have to change for this loop or call to end, and which code could change it?"),
  VALUE_TOO_LONG("Which part of this value does the receiver still need?"),
  RECORD_TOO_LONG("Which parts of this value could be deleted, or written under separate names?"),
  TOO_MANY_WAIT(
      "Which code starts these tasks or sends the requests that they handle, and what makes it"
          + " stop? When does each task end?"),
  MEMORY_FILLED(
      "Does a node keep data that it no longer needs, or send so many messages that their record"
          + " fills the memory?"),
  JDK_LOCK("Could this task wait before that call, or after it?"),

  // Why a store exceeds its budget of calls.
  ASKED_IN_PARALLEL("What does each server that gets this operation do, and how many must get it?"),

  // Why a task or a value outlives its purpose.
  TASK_STILL_LOOPS(
      "What ends this task's loop, and does that happen once its work is unnecessary?"),
  TASK_STILL_WAITS("What does this task wait for, and can that still happen?"),
  STORED_LATE("What should {p} do with a message about an instance below its min()?"),
  RECORD_KEPT(
      "Which code should delete this record from the disk, and how does it find the record's name?");

  private final String question;

  Cause() {
    this("");
  }

  Cause(String question) {
    this.question = question;
  }

  /** Its id in traces, such as {@code no-reply}. Renaming a constant changes its id. */
  @Override
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** As {@link RuleEntry#question()}; empty if the rule's question is asked. */
  public String question() {
    return question;
  }

  /**
   * The question to ask about a violation; empty for a rule that is not in the catalogue.
   *
   * @param cause the rule's own question is asked if it is null or has none
   */
  public static String question(Optional<RuleEntry> rule, @Nullable ViolationCause cause) {
    Optional<String> ofCause =
        switch (cause) {
          case null -> Optional.empty();
          case Cause diagnosed -> Optional.of(diagnosed.question).filter(text -> !text.isEmpty());
          case EarlierViolation(String ruleId) -> Rules.find(ruleId).map(RuleEntry::question);
        };
    return ofCause.or(() -> rule.map(RuleEntry::question)).orElse("");
  }
}
