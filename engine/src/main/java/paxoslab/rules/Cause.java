package paxoslab.rules;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a rule was broken, where a run shows more than that it was. Each has a question that is
 * closer to the mistake than the rule's own.
 */
public enum Cause {
  // Why a proposer or a learner is wrong about a value; rules of the proposer and of the learner.
  COUNTED_TWICE("How does {p} know which acceptors have replied ok, if one of them replies twice?"),
  HALF_COUNTED(
      "How many ok replies does {p} require among {all} peers? Which replies does it count,"
          + " and what does it do if they are too few?"),
  TAKEN_FOR_CHOSEN(
      "{p} has just accepted a value itself. How many acceptors must accept it before it is"
          + " chosen?"),
  MISCOUNTED("How does {p} know to which request a reply belongs, before it counts it?"),
  NO_COUNTED("When {p} counts replies, how does it tell an ok from a rejection or a timeout?"),
  LATE_PROMISE(
      "May a promise that arrives after {p} has sent accept still change the proposed value?"),
  PHASE_SKIPPED("When does {p} send an accept without a prepare before it?"),
  ANOTHER_PREPARED(
      "Which ballot did the acceptors promise {p}, and which one does its accept carry?"),
  SHARED_PROPOSAL(
      "Can two rounds of {p} be in progress at the same time, and which variables would"
          + " they share?"),
  LEFT_OVER(
      "Does a variable of {p} keep its value from the previous round, and which must each"
          + " round reset?"),
  DECISION_OVERWRITTEN(
      "Which variable holds the decision at {p}, and can a later prepare or accept overwrite it?"),

  // Why an acceptor promises too much; rule promise-rises.
  EQUAL_BALLOT("What does {p} do if the request's ballot equals the one that it has promised?"),

  // Why an answer lacks what the peer knew; rules of the acceptor and of the learner.
  STATE_LOST("What had {p} stored before {line}, and which later reply still depends on that?"),
  STATE_UNSTORED(
      "What must {p} store before the reply at {line}, and does it do so in every case?"),
  STATE_EXPIRED("Which code of {p} depends on the time, and may a promise ever expire?"),
  WRITTEN_LATE(
      "What does {p} lose if it crashes right after {line}, and what must it wait for before it"
          + " replies?"),
  UNWRITTEN(
      "What must {p} still know after a crash? Is that on its disk before it replies, and read back"
          + " when it restarts?"),
  WRITTEN_WRONG(
      "Does that write hold everything that {p} must remember, and how does {p} rebuild its"
          + " state from it when it restarts?"),
  HALF_WRITTEN(
      "Is {p}'s disk consistent after this write alone, or only together with the next write?"),
  DELETED_EARLY("What remains on {p}'s disk if it crashes right after this deletion?"),

  // Why no peer decides; rule decides-after-heal.
  NO_PREPARE("Which task of {p} should send the prepare requests after start returns?"),
  GAVE_UP("Does a task of {p} still work on this instance, and what would make it try again?"),
  MAJORITY_WAITS("How does {p} count promises, and what should it do once it has a majority?"),
  UNFINISHED_ROUND("Which replies does {p} still need, and what does it do if they never come?"),
  SAME_BALLOT("What does an acceptor reply if it has already promised this same ballot?"),
  SHARED_BALLOT(
      "How does {p} compute its ballots, and which other peer could get the same number?"),
  DUEL("Does each proposer back off after a rejected round, for a random time that grows?"),
  TOO_FEW_ASKED("To which peers does {p} send its requests, and how many peers make a majority?"),
  MAJORITY_UNUSED(
      "What does {p} do with the reply that completes a majority, and how long does it wait"
          + " for that reply?"),
  REFUSAL_UNCLEAR(
      "What does a proposer need to learn from a rejection by {p}, and where does {p} store that"
          + " number?"),
  REFUSAL_UNHEEDED("What does {p} do with the ballot that a rejection reports?"),
  REFUSES_ITSELF(
      "What had {p} promised when it rejected this request, and what else does it check before it"
          + " replies ok?"),
  ROUNDS_ALIKE("What do these rounds have in common, and what should the next one do differently?"),
  DECISION_UNREPORTED(
      "What does {p} do once a majority has accepted, and what does its status then return?"),
  RIVAL_PROPOSERS("What should start do at {p} while a proposer already works on that instance?"),
  FLOOD("What makes {p} send these requests, and which of them could it leave out?"),

  // Why a decision does not spread; the same rule.
  CHOOSE_UNSENT(
      "Who sends the decision to a peer that has missed it, and does the proposer send it to every"
          + " peer?"),
  CHOOSE_LOST(
      "What happened to the choose messages of {p}, and how does a peer learn a decision"
          + " that it lacks?"),
  CHOOSE_BLOCKED("Does an unresponsive peer delay the choose messages to the other peers?"),

  // Why min() does not rise; rule min-progress.
  DONE_UNCALLED(
      "Where should {p} call done, and would that code also run while {p} receives no client"
          + " requests?"),
  DONE_UNSENT("When does {p} send its done number, and to which peers?"),
  DONE_BLOCKED(
      "Which peer does {p} send to first, and does it still send to the others while that peer"
          + " doesn't reply?"),
  DONE_LOST(
      "Does {p} resend its done number until it is acknowledged, and how long can it wait"
          + " in between?"),
  DONE_TOLD_ONCE(
      "How does {p} know that another peer has received its done number, and what does it do until"
          + " then?"),
  DONE_OVERWRITTEN(
      "Which of a peer's done numbers does {p} keep: the last to arrive, or the highest?"),
  DONE_UNUSED("From which numbers does {p} compute min(), and when does each of them change?"),

  // Why a client's answer is wrong; rule kv-linearizable.
  ANSWERED_EARLY("Which instances must {p} know to be decided before it replies DONE?"),
  ANSWERS_ANOTHER(
      "How does {p} know whose operation an instance has chosen, and which client is waiting for"
          + " that operation?"),
  REPEATED_READ(
      "What must {p} return for a duplicate of an operation that has already taken effect?"),
  APPEND_AS_PUT(
      "What does this put do to text that another client has appended before it is applied?"),
  WRITE_LOST(
      "What does {p} do with a decision before it calls done, and does a later get see the"
          + " result?"),
  WRITE_LEFT_OUT(
      "What does {p} do with this operation once it is chosen, and when may it skip one?"),
  WRITE_MISAPPLIED(
      "What does {p} do with the key's value when this operation is chosen, and what does a"
          + " get read?"),
  INSTANCE_SKIPPED("What must {p} know of all earlier instances before it applies this one?"),
  APPLIED_AGAIN("How does {p} detect a duplicate operation that is chosen in a second instance?"),
  APPLIED_TWICE("Can {p} apply the same instance twice, perhaps in two tasks? What prevents it?"),
  READ_TOO_SOON(
      "When does {p} read the value that it returns, and which instances has it applied by then?"),
  LOCAL_READ("How does {p} know that its local state includes every completed operation?"),

  // Why a client's operation does not complete; rules kv-progress and progress.
  DONE_IGNORED("What does {p} do when a server replies that its operation is done?"),
  SERVER_DONE_EARLY(
      "Has {p} learned and applied an instance's decision before it calls done for that instance?"),
  NEEDLESS_PROPOSAL(
      "Which operation needs this instance when {p} calls start, and is the previous instance"
          + " decided?"),
  PROPOSED_IN_MANY(
      "When does {p} propose an operation in a new instance, and does it know the earlier"
          + " instance's decision by then?"),
  SERVER_FORGOT("What does {p} do if an instance that it has started is FORGOTTEN?"),
  CLIENT_IDLE("When does {p} ask a server, and what does it do if no reply comes?"),
  SERVER_REFUSES(
      "Which condition makes {p} reject this request? Should that change, or should the client ask"
          + " another server?"),
  SERVER_SILENT(
      "What does {p} wait for before it replies, and which code should end that wait? Does that"
          + " code run, and if not, why not?"),
  SERVER_REJECTED(
      "Why are {p}'s requests rejected, and should they be? If so, what should {p} do then?"),
  REQUESTS_LOST("Which servers could {p} ask, and when does it try another one?"),

  // Why a client's answer is wrong though its servers are right; rules once and linearizable.
  RENUMBERED("What does {p} change in its request when it retries, and what must stay the same?"),
  NUMBER_REUSED("Where does {p} assign opIds, and does every operation get a new one?"),
  TAKEN_FOR_ANOTHER("What does {p} compare to tell one client's operation from another's?"),
  NOBODY_ASKED(
      "{p} sent no request for this operation. How can the servers learn of its writes, and how can"
          + " it read other clients' writes?"),
  MADE_UP("What does {p} do until a server acknowledges its operation?"),

  // Mistakes in a peer's code.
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
  NO_COMMANDS("Does the server replicate a state machine, and does the test submit commands?"),
  NO_TWINS(
      "Does the constructor or apply depend on anything other than the commands applied so far?"),
  STATUS_COUNTED("What does status change at {p}? Should a query change anything?"),
  NEVER_WAITS(
      "What would have to change for this loop or call to end, and which code could change it?"),
  VALUE_TOO_LONG("Which part of this value does the receiver still need?"),
  TOO_MANY_WAIT(
      "Which code starts these tasks or sends the requests that they handle, and what makes it"
          + " stop? When does each task end?"),
  MEMORY_FILLED(
      "Does a node keep data that it no longer needs, or send so many messages that their record"
          + " fills the memory?"),
  JDK_LOCK("Could this task wait before that call, or after it?");

  private final String question;

  Cause(String question) {
    this.question = question;
  }

  /** Its id in traces, such as {@code no-reply}: a constant that is renamed loses it. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** As {@link RuleEntry#question()}. */
  public String question() {
    return question;
  }

  /**
   * The question about a finding; empty for a rule that is not in the catalogue.
   *
   * @param cause the id of a cause, or of another rule whose breach is the cause; the rule's own
   *     question is asked if it is null or unknown
   */
  public static String question(Optional<RuleEntry> rule, @Nullable String cause) {
    return Stream.of(values())
        .filter(c -> c.id().equals(cause))
        .map(Cause::question)
        .findFirst()
        .or(() -> Optional.ofNullable(cause).flatMap(Rules::find).map(RuleEntry::question))
        .or(() -> rule.map(RuleEntry::question))
        .orElse("");
  }
}
