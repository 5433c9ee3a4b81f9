package paxoslab.diagnose;

import static java.util.function.Predicate.not;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.check.store.StoreChecks;
import paxoslab.rules.Cause;
import paxoslab.rules.ViolationCause;
import paxoslab.trace.Anomaly;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Kind;
import paxoslab.trace.Sentence;
import paxoslab.trace.Summary;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Chooses a short headline for a violation, such as "p1 broke its promise", for slides, diagrams
 * and reports. The violation's full sentence adds the ballots, values and times.
 *
 * <p>A violation ({@link Finding}) names the rule that was broken and, if the run shows it, a
 * {@link Cause}. The check that reported it may also have supplied a summary. {@link
 * #chooseHeadline} takes the most specific text that is available and short enough.
 *
 * <p>The tables are keyed by the ids of rules and causes, which are stable because traces store
 * them. In a template, <code>{p}</code> stands for the name of the blamed node.
 */
public final class ViolationHeadline {
  /** The most characters that can be read at a glance from the back of a classroom. */
  public static final int MAX_SHORT_LENGTH = Summary.MAX_BRIEF_LENGTH;

  /** The number of characters that fit in two lines of a small window, and usually in one. */
  private static final int MAX_WIDE_LENGTH = 110;

  private static final int MAX_SLIDE_LENGTH = 160;

  /** A text up to its first colon that is outside quotation marks. */
  private static final Pattern FIRST_PART = Pattern.compile("(?:[^\"]|\"[^\"]*+\"){20,200}?(?=: )");

  /** Headlines for the rules whose name already says what went wrong, whatever the cause. */
  private static final Map<String, String> PREFERRED_BY_RULE =
      Map.ofEntries(
          Map.entry("ballot-fresh", "{p} reused a ballot"),
          Map.entry("ballot-unique", "Two proposers used the same ballot"),
          Map.entry("one-value-per-ballot", "One ballot carried two values"),
          Map.entry("promise-rises", "{p} promised a ballot that was too low"),
          Map.entry("promise-honest", "{p} didn't report what it had accepted"),
          Map.entry("promise-kept", "{p} broke its promise"),
          Map.entry("refuses-fresh-ballot", "{p} rejected a ballot, but had promised none higher"),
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
   * Headlines for causes. The full sentence is unsuitable for these, because it begins with
   * background instead of the bug.
   */
  private static final Map<Cause, String> BY_CAUSE =
      Map.ofEntries(
          Map.entry(Cause.GAVE_UP, "{p}'s proposal has stalled"),
          Map.entry(Cause.NO_PREPARE, "{p} sends no prepare for an instance that it started"),
          Map.entry(Cause.MAJORITY_WAITS, "{p} has a majority of promises, but sent no accept"),
          Map.entry(Cause.UNFINISHED_ROUND, "{p} doesn't finish its round"),
          Map.entry(Cause.DECISION_UNREPORTED, "{p} doesn't report a decision"),
          Map.entry(Cause.CHOOSE_UNSENT, "{p} didn't send the decision to every peer"),
          Map.entry(Cause.CHOOSE_LOST, "A peer still lacks the decision that {p} sent"),
          Map.entry(Cause.WRITE_LOST, "{p}'s reply lacks a write that had been chosen"),
          Map.entry(Cause.SERVER_FORGOT, "{p} started an instance that is now forgotten"),
          Map.entry(Cause.SERVER_DONE_EARLY, "{p} called done before it knew the decision"),
          Map.entry(Cause.NEEDLESS_PROPOSAL, "{p} starts instances that nobody needs"),
          Map.entry(Cause.CLIENT_IDLE, "{p} waits, and asks no server"),
          Map.entry(Cause.RENUMBERED, "{p} retried an operation with a new id"),
          Map.entry(Cause.DONE_UNCALLED, "{p} hasn't called done for a decided instance"),
          Map.entry(Cause.DONE_UNSENT, "{p} doesn't send its done number to every peer"),
          Map.entry(Cause.DONE_LOST, "{p}'s done number didn't reach every peer"),
          Map.entry(Cause.DONE_TOLD_ONCE, "{p} doesn't resend a lost done number"),
          Map.entry(Cause.NO_HANDLER, "{p} got a request that it can't handle"),
          Map.entry(Cause.NULL_REPLY, "A handler of {p} returned null"),
          Map.entry(Cause.NULL_STATUS, "{p}'s status returned no fate"),
          Map.entry(Cause.UNKNOWN_ADDRESS, "{p} called a node that doesn't exist"),
          Map.entry(Cause.NEGATIVE_BALLOT, "{p} used a ballot below 0"),
          Map.entry(Cause.MACHINE_UNFIT, "{p}'s state machine can't restore what it saves"),
          Map.entry(Cause.DUEL, "Proposers keep preempting each other (a livelock)"),
          Map.entry(Cause.TOO_FEW_ASKED, "{p} asks fewer peers than a majority"),
          Map.entry(Cause.MAJORITY_UNUSED, "{p} starts new rounds, though a majority replies ok"),
          Map.entry(Cause.SAME_BALLOT, "{p} retries with the same ballot"),
          Map.entry(Cause.SHARED_BALLOT, "Two proposers use the same ballots"),
          Map.entry(Cause.REFUSAL_UNCLEAR, "{p}'s rejections don't report the ballot to beat"),
          Map.entry(Cause.REFUSAL_UNHEEDED, "{p} keeps using ballots that are too low"),
          Map.entry(Cause.REFUSES_ITSELF, "{p} rejects its own ballots"),
          Map.entry(Cause.ROUNDS_ALIKE, "{p}'s rounds keep failing"),
          Map.entry(Cause.DONE_OVERWRITTEN, "{p}'s min() didn't rise after a lower done number"));

  /** General headlines for the other rules, used if nothing more specific is short enough. */
  private static final Map<String, String> FALLBACK_BY_RULE =
      Map.ofEntries(
          Map.entry("reply-fields", "{p}'s reply contradicts its Javadoc"),
          Map.entry("memory-bounded", "{p}'s memory keeps growing"),
          Map.entry("rounds-after-decision", "{p} keeps proposing after the decision"),
          Map.entry("quiet-when-done", "{p} causes messages that nobody needs"),
          Map.entry("decides-after-heal", "A peer still lacks a decision"),
          Map.entry("rpc-budget", "Peers sent too many messages"),
          Map.entry("sync-budget", "A decision waited for the disk too often"),
          Map.entry("min-bound", "{p}'s min() was out of bounds"),
          Map.entry("min-monotone", "{p}'s min() fell"),
          Map.entry("min-progress", "min() is too low at the deadline"),
          Map.entry("max-law", "{p}'s max() was wrong"),
          Map.entry("forgotten-stays", "{p}'s forgotten instances don't match its min()"),
          Map.entry("sends-forgotten", "{p} sent a message about a forgotten instance"),
          Map.entry("values-released", "{p} holds a value of a forgotten instance"),
          Map.entry("unsendable-value", "{p} used a value that can't be sent"),
          Map.entry("exception-escaped", "Uncaught exception at {p}"),
          Map.entry("start-returns", "{p} waited in a call that must return immediately"),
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

  /** Overrides {@link #FALLBACK_BY_RULE} when a store's server violates a Paxos rule. */
  private static final Map<String, String> STORE_FALLBACK_BY_RULE =
      Map.of("values-released", "{p} still holds a value after a later put to its key");

  /**
   * Causes in which two operations were confused. They make a better headline than the wrong result
   * that followed.
   */
  private static final Set<Cause> ID_MIXUP_CAUSES =
      Set.of(Cause.NUMBER_REUSED, Cause.RENUMBERED, Cause.TAKEN_FOR_ANOTHER);

  private ViolationHeadline() {}

  /** Returns the headline for a violation, on one line and without a full stop. */
  public static String shortText(Finding finding, Trace trace) {
    return Brief.oneLine(chooseHeadline(finding, trace));
  }

  /**
   * Returns the headline for a place with more room. If the short headline is only an abridged
   * summary or the rule's title, the check's unabridged summary replaces it, provided that it fits.
   */
  public static String wideText(Finding finding, Trace trace) {
    return unabridged(finding, trace, MAX_WIDE_LENGTH);
  }

  /** The same for a slide, which has two lines. A test's long message ends at its colon. */
  public static String slideText(Finding finding, Trace trace) {
    String headline = unabridged(finding, trace, MAX_SLIDE_LENGTH);
    Matcher firstPart = FIRST_PART.matcher(headline);
    return finding.kind() == Kind.EXPECTATION
            && headline.length() > MAX_WIDE_LENGTH
            && firstPart.lookingAt()
        ? firstPart.group()
        : headline;
  }

  private static String unabridged(Finding finding, Trace trace, int maxLength) {
    String brief = shortText(finding, trace);
    String full = Brief.oneLine(finding.summary().headline());
    boolean abridged =
        brief.equals(finding.summary().brief()) || ruleTitle(finding).equals(Optional.of(brief));
    return abridged && !full.isEmpty() && full.length() <= maxLength ? full : brief;
  }

  /**
   * Returns the part of the violation's text that {@link #slideText} doesn't cover, without remarks
   * such as "(event 12)" and without a full stop; "" if nothing remains.
   */
  public static String detail(Finding finding, Trace trace) {
    return Sentence.of(finding.summary().textAfter(slideText(finding, trace), finding.text()))
        .text();
  }

  private static String chooseHeadline(Finding finding, Trace trace) {
    TraceIndex index = new TraceIndex(trace);
    Optional<String> briefSummary =
        Optional.of(finding.summary().brief()).filter(not(String::isEmpty));
    Optional<String> preferred = lookUpRule(PREFERRED_BY_RULE, finding.ruleId(), finding, index);
    if (preferred.isPresent()) {
      return briefSummary.orElse(preferred.get());
    }
    return describeWrongResult(finding, index)
        .filter(ViolationHeadline::fits)
        .or(() -> describeCause(finding, index))
        .or(() -> briefSummary)
        .orElseGet(() -> fallbackHeadline(finding, index));
  }

  private static Optional<String> describeCause(Finding finding, TraceIndex index) {
    return switch (finding.cause()) {
      case null -> Optional.empty();
      case Cause cause -> lookUp(BY_CAUSE, cause, finding, index);
      case ViolationCause.EarlierViolation(String ruleId) ->
          lookUpRule(PREFERRED_BY_RULE, ruleId, finding, index);
    };
  }

  /**
   * Returns the violation's own sentence if it is short, or else a general text about the rule. As
   * a last resort, the result exceeds {@link #MAX_SHORT_LENGTH}.
   */
  private static String fallbackHeadline(Finding finding, TraceIndex index) {
    String symptom = Sentence.of(finding.symptom()).text();
    // The symptom is the text as it was before a cause was added to it.
    boolean missedDeadline = finding.facts().waited() != 0;
    if (fits(symptom) && !missedDeadline) {
      return symptom;
    }
    String fullSummary = finding.summary().headline();
    return describeRule(finding, index).orElse(fullSummary.isEmpty() ? symptom : fullSummary);
  }

  private static Optional<String> describeRule(Finding finding, TraceIndex index) {
    Optional<String> forStore =
        lookUpRule(STORE_FALLBACK_BY_RULE, finding.ruleId(), finding, index);
    if (forStore.isPresent() && StoreChecks.hasClients(index.header)) {
      return forStore;
    }
    return lookUpRule(FALLBACK_BY_RULE, finding.ruleId(), finding, index)
        .or(() -> ruleTitle(finding).filter(ViolationHeadline::fits));
  }

  private static boolean fits(String headline) {
    return headline.length() <= MAX_SHORT_LENGTH;
  }

  /** The title of the violated rule; empty for an unknown rule or a test's own assertion. */
  private static Optional<String> ruleTitle(Finding finding) {
    return finding
        .ruleInWords()
        .filter(_ -> finding.kind() != Kind.EXPECTATION)
        .map(rule -> "Violated: " + rule.title());
  }

  /**
   * Looks up a built-in rule. A lab's own invariant ({@code Law}) never matches, even if it has the
   * same id.
   */
  private static Optional<String> lookUpRule(
      Map<String, String> templates, String ruleId, Finding finding, TraceIndex index) {
    return finding.isDeclared() ? Optional.empty() : lookUp(templates, ruleId, finding, index);
  }

  /**
   * Fills in the template with this id; empty if there is none, or if it needs a node and the
   * violation blames none.
   */
  private static <K> Optional<String> lookUp(
      Map<K, String> templates, K id, Finding finding, TraceIndex index) {
    return Optional.ofNullable(templates.get(id))
        .filter(template -> finding.peer() >= 0 || !template.contains("{p}"))
        .map(template -> template.replace("{p}", index.name(finding.peer())));
  }

  /**
   * Describes a non-linearizable result, as in {@code c0 read "a" instead of "ab"}; empty for other
   * violations.
   */
  private static Optional<String> describeWrongResult(Finding finding, TraceIndex index) {
    if ((finding.kind() != Kind.WRONG_ANSWER
            && (finding.kind() != Kind.REPEATED || finding.isDeclared()))
        || finding.hasAnyCause(ID_MIXUP_CAUSES)
        || !(index.event(finding.at()).orElse(null) instanceof Return wrong)) {
      return Optional.empty();
    }
    Value actual = wrong.value();
    if (actual == null) {
      return Optional.empty();
    }
    List<String> expected = finding.facts().expected();
    String verb = wrong.op().equals("get") ? " read " : " got ";
    String contrast =
        expected.isEmpty()
            ? ", which isn't linearizable"
            : " instead of " + String.join(" or ", expected);
    Anomaly anomaly = finding.facts().anomaly();
    return Optional.of(
        anomaly.prependTitle(index.name(wrong.peer()) + verb + format(actual) + contrast));
  }

  private static String format(Value value) {
    return value instanceof Value.Text text ? '"' + text.text() + '"' : value.toString();
  }
}
