package paxoslab.diagnose;

import static java.util.function.Predicate.not;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.check.store.StoreChecks;
import paxoslab.rules.Cause;
import paxoslab.trace.Anomaly;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Kind;
import paxoslab.trace.Sentence;
import paxoslab.trace.Summary;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Summarizes a violation in a short headline for slides, diagrams and reports. The violation's own
 * sentence adds the ballots, values and times.
 */
public final class Verdict {
  /** The most characters that can be read at a glance from the back of a classroom. */
  public static final int LONGEST = Summary.BRIEF;

  /** The number of characters that fit in two lines of a small window, and usually in one. */
  private static final int WIDE = 110;

  private static final Map<String, String> BY_RULE =
      Map.ofEntries(
          Map.entry("ballot-fresh", "{p} reused a ballot"),
          Map.entry("ballot-unique", "Two proposers used the same ballot"),
          Map.entry("one-value-per-ballot", "One ballot carried two values"),
          Map.entry("promise-rises", "{p} promised a ballot that was too low"),
          Map.entry("promise-honest", "{p} didn't report what it had accepted"),
          Map.entry("promise-kept", "{p} broke its promise"),
          Map.entry("refuses-fresh-ballot", "{p} rejected a ballot without a reason"),
          Map.entry("quorum-before-accept", "{p} sent accept without a majority of promises"),
          Map.entry("value-adopted", "{p} proposed the wrong value"),
          Map.entry("value-proposed", "{p} used a value that wasn't proposed for that instance"),
          Map.entry("one-choice", "Two values were chosen"),
          Map.entry("agreement", "Two values were reported as chosen"),
          Map.entry("choose-earned", "{p} called a value chosen without knowing of a majority"),
          Map.entry("stable", "{p} changed a decision"),
          Map.entry("choose-believed", "{p} doesn't report a decision that it received"),
          Map.entry("no-telepathy", "{p} knows something that no message contained"),
          Map.entry("done-honest", "{p} sent a wrong updateDoneSeqs"),
          Map.entry("status-local", "{p}'s status, min or max sent a message, or waited"),
          Map.entry("task-leak", "{p}'s tasks pile up"));

  /**
   * Headlines by cause, for causes whose sentence begins with background or with what went right.
   */
  private static final Map<String, String> CAUSES =
      Map.ofEntries(
          Map.entry(Cause.GAVE_UP.id(), "{p}'s proposal has stalled"),
          Map.entry(Cause.NO_PREPARE.id(), "{p} sends no prepare for an instance that it started"),
          Map.entry(
              Cause.MAJORITY_WAITS.id(), "{p} has a majority of promises, but sent no accept"),
          Map.entry(Cause.UNFINISHED_ROUND.id(), "{p} doesn't finish its round"),
          Map.entry(Cause.DECISION_UNREPORTED.id(), "{p} doesn't report a decision"),
          Map.entry(Cause.CHOOSE_UNSENT.id(), "{p} didn't send the decision to every peer"),
          Map.entry(Cause.CHOOSE_LOST.id(), "A peer still lacks the decision that {p} sent"),
          Map.entry(Cause.WRITE_LOST.id(), "{p}'s reply lacks a write that had been chosen"),
          Map.entry(Cause.SERVER_FORGOT.id(), "{p} started an instance that is now forgotten"),
          Map.entry(Cause.SERVER_DONE_EARLY.id(), "{p} called done before it knew the decision"),
          Map.entry(Cause.NEEDLESS_PROPOSAL.id(), "{p} starts instances that nobody needs"),
          Map.entry(Cause.PROPOSED_IN_MANY.id(), "{p} proposes one operation in many instances"),
          Map.entry(Cause.CLIENT_IDLE.id(), "{p} waits, and asks no server"),
          Map.entry(Cause.RENUMBERED.id(), "{p} retried an operation with a new id"),
          Map.entry(Cause.DONE_UNCALLED.id(), "{p} hasn't called done for a decided instance"),
          Map.entry(Cause.DONE_UNSENT.id(), "{p} doesn't send its done number to every peer"),
          Map.entry(Cause.DONE_LOST.id(), "{p}'s done number didn't reach every peer"),
          Map.entry(Cause.DONE_TOLD_ONCE.id(), "{p} doesn't resend a lost done number"),
          Map.entry(Cause.NO_HANDLER.id(), "{p} got a request that it can't handle"),
          Map.entry(Cause.NULL_REPLY.id(), "A handler of {p} returned null"),
          Map.entry(Cause.NULL_STATUS.id(), "{p}'s status returned no fate"),
          Map.entry(Cause.UNKNOWN_ADDRESS.id(), "{p} called a node that doesn't exist"),
          Map.entry(Cause.NEGATIVE_BALLOT.id(), "{p} used a ballot below 0"),
          Map.entry(Cause.MACHINE_UNFIT.id(), "{p}'s state machine can't restore what it saves"),
          Map.entry(Cause.DUEL.id(), "Proposers keep preempting each other (a livelock)"),
          Map.entry(Cause.TOO_FEW_ASKED.id(), "{p} asks fewer peers than a majority"),
          Map.entry(
              Cause.MAJORITY_UNUSED.id(), "{p} starts new rounds, though a majority replies ok"),
          Map.entry(Cause.SAME_BALLOT.id(), "{p} retries with the same ballot"),
          Map.entry(Cause.SHARED_BALLOT.id(), "Two proposers use the same ballots"),
          Map.entry(Cause.REFUSAL_UNCLEAR.id(), "{p}'s rejections don't report the ballot to beat"),
          Map.entry(Cause.REFUSAL_UNHEEDED.id(), "{p} keeps using ballots that are too low"),
          Map.entry(Cause.REFUSES_ITSELF.id(), "{p} rejects its own ballots"),
          Map.entry(Cause.ROUNDS_ALIKE.id(), "{p}'s rounds keep failing"),
          Map.entry(
              Cause.DONE_OVERWRITTEN.id(), "{p}'s min() didn't rise after a lower done number"));

  /**
   * Headlines by rule, used if the violation's sentence is too long. Each negates a rule's title.
   */
  private static final Map<String, String> SHORT =
      Map.ofEntries(
          Map.entry("rounds-after-decision", "{p} keeps proposing after the decision"),
          Map.entry("quiet-when-done", "{p} causes messages that nobody needs"),
          Map.entry("decides-after-heal", "A peer still lacks a decision"),
          Map.entry("rpc-budget", "Peers sent too many messages"),
          Map.entry("sync-budget", "A decision waited for the disk too often"),
          Map.entry("min-bound", "{p}'s min() was out of bounds"),
          Map.entry("min-monotone", "{p}'s min() fell"),
          Map.entry("min-progress", "min() is too low at the deadline"),
          Map.entry("max-law", "{p}'s max() was wrong"),
          Map.entry("forgotten-stays", "{p} didn't forget exactly the instances below its min()"),
          Map.entry("sends-forgotten", "{p} sent a message about a forgotten instance"),
          Map.entry("values-released", "{p} holds a value of a forgotten instance"),
          Map.entry("unsendable-value", "{p} used a value that can't be sent"),
          Map.entry("exception-escaped", "Uncaught exception at {p}"),
          Map.entry("start-returns", "{p}'s start waited"),
          Map.entry("refused", "The solution has forbidden code"),
          Map.entry("handler-deadlock", "A handler of {p} doesn't return"),
          Map.entry("lock-held-while-waiting", "{p} held a lock while it waited"),
          Map.entry("wait-refused", "{p} waited where code may not wait"),
          Map.entry("stuck", "A task of {p} waits forever"),
          Map.entry("busy-loop", "{p} keeps running while no time passes"),
          Map.entry("deep-recursion", "{p}'s calls nested too deeply"),
          Map.entry("run-limits", "The run became too large"),
          Map.entry("message-frozen", "{p} changed a message that it had sent"),
          Map.entry("deterministic", "The same seed gave a different run"),
          Map.entry("solo-replay", "{p} depends on more than its input"),
          Map.entry("peer-process", "{p}'s process didn't respond"),
          Map.entry("kv-answered", "A client didn't wait for DONE"),
          Map.entry("kv-once", "An operation took effect more than once"),
          Map.entry("save-restore", "{p}'s state machine can't restore what it saves"),
          Map.entry("memory-released", "{p} still holds a value that it should have released"),
          Map.entry("message-budget", "Servers sent each other too many requests"),
          Map.entry("once", "An operation took effect more than once"),
          Map.entry("kv-linearizable", "A client got a result that isn't linearizable"),
          Map.entry("linearizable", "A client got a result that isn't linearizable"),
          // Not "in time": the limit on events may have ended the wait before its deadline.
          Map.entry("kv-progress", "A client's operation didn't complete"),
          Map.entry("progress", "A client's operation didn't complete"));

  /** Overrides {@link #SHORT} when a store's server violates a Paxos rule. */
  private static final Map<String, String> SHORT_OF_STORE =
      Map.of("values-released", "{p} still holds a value after a later put to its key");

  /** Causes that open the violation's sentence and explain more than the wrong result does. */
  private static final Set<String> MISTAKEN =
      Set.of(Cause.NUMBER_REUSED.id(), Cause.TAKEN_FOR_ANOTHER.id());

  private Verdict() {}

  /** Returns the headline for a violation, on one line and without a full stop. */
  public static String of(Finding finding, Trace trace) {
    return Brief.oneLine(verdict(finding, trace));
  }

  /**
   * Returns the headline for a wide line. A single clause or a rule's title may not say what is
   * wrong, so the full description replaces it if it fits.
   */
  public static String inFull(Finding finding, Trace trace) {
    String brief = of(finding, trace);
    String full = Brief.oneLine(finding.summary().headline());
    boolean abridged =
        brief.equals(finding.summary().brief()) || title(finding).equals(Optional.of(brief));
    return abridged && !full.isEmpty() && full.length() <= WIDE ? full : brief;
  }

  /**
   * Returns the part of the violation's text that {@link #inFull} doesn't cover, without asides or
   * a full stop; "" if there is none.
   */
  public static String detail(Finding finding, Trace trace) {
    return Sentence.of(finding.summary().after(inFull(finding, trace), finding.text())).words();
  }

  private static String verdict(Finding finding, Trace trace) {
    TraceIndex index = new TraceIndex(trace);
    // A lab's Law may have the same id as a Paxos rule.
    String rule = finding.law() == null ? finding.rule() : null;
    Optional<String> brief = Optional.of(finding.summary().brief()).filter(not(String::isEmpty));
    // The cause may be the violation of another rule.
    String cause = rule == null ? null : finding.cause();
    Optional<String> byCause =
        words(CAUSES, finding.cause(), finding, index)
            .or(() -> words(BY_RULE, cause, finding, index));
    Anomaly anomaly = finding.facts().anomaly();
    String symptom = Sentence.of(finding.symptom()).words();
    return words(BY_RULE, rule, finding, index)
        .map(brief::orElse)
        .or(
            () ->
                wrongResult(finding, index)
                    .map(anomaly::before)
                    .filter(words -> words.length() <= LONGEST))
        .or(() -> byCause)
        .or(() -> brief)
        .or(
            () ->
                Optional.of(symptom)
                    .filter(words -> words.length() <= LONGEST && finding.facts().waited() == 0))
        .or(
            () ->
                words(SHORT_OF_STORE, rule, finding, index)
                    .filter(any -> StoreChecks.isFor(trace.header())))
        .or(() -> words(SHORT, rule, finding, index))
        .or(() -> title(finding).filter(title -> title.length() <= LONGEST))
        .or(() -> Optional.of(finding.summary().headline()).filter(not(String::isEmpty)))
        .orElse(symptom);
  }

  private static Optional<String> title(Finding finding) {
    return finding
        .ruleInWords()
        .filter(rule -> finding.kind() != Kind.EXPECTATION)
        .map(rule -> "Violated: " + rule.title());
  }

  private static Optional<String> words(
      Map<String, String> of, @Nullable String id, Finding finding, TraceIndex index) {
    return Optional.ofNullable(id)
        .map(of::get)
        .filter(words -> finding.peer() >= 0 || !words.contains("{p}"))
        .map(words -> words.replace("{p}", index.name(finding.peer())));
  }

  /** Describes a non-linearizable result, with the correct ones if the text names them. */
  private static Optional<String> wrongResult(Finding finding, TraceIndex index) {
    if (finding.kind() != Kind.WRONG_ANSWER
        || (finding.cause() != null && MISTAKEN.contains(finding.cause()))
        || !(index.event(finding.at()).orElse(null) instanceof Result wrong)) {
      return Optional.empty();
    }
    Value answer = wrong.value();
    if (answer == null) {
      return Optional.empty();
    }
    List<String> right = finding.facts().expected();
    String got =
        index.name(wrong.peer()) + (wrong.op().equals("get") ? " read " : " got ") + words(answer);
    return Optional.of(
        got
            + (right.isEmpty()
                ? ", which isn't linearizable"
                : " instead of " + String.join(" or ", right)));
  }

  private static String words(Value value) {
    return value instanceof Value.Text text ? '"' + text.text() + '"' : value.toString();
  }
}
