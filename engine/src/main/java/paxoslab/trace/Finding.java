package paxoslab.trace;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.rules.StoreRules;
import paxoslab.rules.ViolatedRule;
import paxoslab.rules.ViolatedRule.BuiltIn;
import paxoslab.rules.ViolatedRule.Declared;
import paxoslab.rules.ViolationCause;
import paxoslab.rules.ViolationCause.EarlierViolation;
import paxoslab.wire.LineNote;
import paxoslab.wire.Location;

/**
 * A rule was broken.
 *
 * @param at the id of the event at which it shows, or {@link TraceEvent#NONE}
 * @param peer the peer that broke it, or {@link TraceEvent#NONE}
 * @param text one sentence for the student
 * @param evidence ids of the events that prove it, rising
 * @param where the student's line, such as {@code PaxosPeer.accept, PaxosPeer.java:88}, or null
 * @param cause null if it is not known
 * @param marks the few events of the evidence that a reader has to see, rising: what binds the
 *     peer, where it lost that, if the run shows it, and where the rule breaks. Pictures, sentences
 *     and stories point at these. Empty where no event matters more than the others
 * @param steps the proof in the order of time, as pictures number it; empty if the sentence is all
 *     that the finding says
 * @param facts what it is about; code decides by these, never by the text
 * @param summary the parts of the text that are also shown alone
 * @param origin how {@link #line} was found
 */
public record Finding(
    ViolatedRule rule,
    Severity severity,
    int at,
    int peer,
    String text,
    List<Integer> evidence,
    @Nullable Location where,
    @Nullable ViolationCause cause,
    List<Integer> marks,
    List<Step> steps,
    Facts facts,
    Summary summary,
    Origin origin) {

  /** The kinds of violation that reports and diagrams treat differently. */
  public enum Kind {
    /** A client got a result that no order of the operations allows. */
    WRONG_ANSWER,
    /** An operation took effect more than once, or its id was reused. */
    REPEATED,
    /** A client's operation didn't complete, or {@code min()} didn't rise. */
    PROGRESS,
    /** A test's own expectation failed. */
    EXPECTATION,
    OTHER
  }

  /**
   * One event of a proof, in words that need no other step's.
   *
   * @param text without a full stop
   * @param label a few words for the step's sign in a picture; "" to let the picture choose
   * @param blamed true if the finding's line belongs to this step, although it shows at another
   * @param clue for the search of that line while the run can be played; files don't have it
   * @param line the student's line in this step, if one is closer to the mistake than the finding's
   */
  public record Step(
      int event, String text, String label, boolean blamed, Clue clue, @Nullable Location line) {
    public Step(int event, String text) {
      this(event, text, "");
    }

    public Step(int event, String text, String label) {
      this(event, text, label, false, Clue.NONE, null);
    }

    /** Adds a sentence, given without its full stop; "" adds nothing. */
    public Step followedBy(String next) {
      return new Step(event, new Sentence(text).followedBy(next).text(), label, blamed, clue, line);
    }

    /** The same step, to blame or not. */
    public Step blamed(boolean is) {
      return new Step(event, text, label, is, clue, line);
    }
  }

  /**
   * A law's description of the line that makes a mistake.
   *
   * @param names the line probably has one of them
   * @param decides true if it has a condition on which the step's outcome depends
   */
  public record Clue(List<String> names, boolean decides) {
    public static final Clue NONE = new Clue(List.of(), false);

    public Clue {
      names = List.copyOf(names);
    }
  }

  public Finding {
    evidence = List.copyOf(evidence);
    marks = List.copyOf(marks);
    steps =
        steps.stream()
            .filter(step -> step.event != TraceEvent.NONE)
            .distinct()
            .sorted(Comparator.comparingInt(Step::event))
            .toList();
  }

  /** A finding that shows at no event, and concerns no peer. */
  public static Finding of(RuleEntry rule, String text) {
    return new Finding(
        new BuiltIn(rule),
        rule.severity(),
        TraceEvent.NONE,
        TraceEvent.NONE,
        text,
        List.of(),
        null);
  }

  /** The id by which files and settings name its rule. */
  public String ruleId() {
    return rule.id();
  }

  /** True if its rule is one of these, in whichever words. */
  public boolean violates(RuleEntry... rules) {
    return violatesAny(Arrays.asList(rules));
  }

  /** As {@link #violates}. */
  public boolean violatesAny(Collection<RuleEntry> rules) {
    for (RuleEntry candidate : rules) {
      if (candidate.id().equals(rule.id())) {
        return true;
      }
    }
    return false;
  }

  public boolean hasSameRuleAs(Finding other) {
    return rule.id().equals(other.rule.id());
  }

  /** True if its rule is {@link Declared}, which usually means that it is a lab's invariant. */
  public boolean isDeclared() {
    return rule instanceof Declared;
  }

  /** True if its cause is one of these. */
  public boolean hasCause(Cause... causes) {
    return hasAnyCause(Arrays.asList(causes));
  }

  /** As {@link #hasCause}. */
  public boolean hasAnyCause(Collection<Cause> causes) {
    return cause instanceof Cause diagnosed && causes.contains(diagnosed);
  }

  /** True if its cause is a violation of the other's rule. */
  public boolean isCausedBy(Finding other) {
    return cause instanceof EarlierViolation(String ruleId) && ruleId.equals(other.ruleId());
  }

  /** The built-in rule whose violation is its cause, if there is one. */
  public Optional<RuleEntry> causingRule() {
    return cause instanceof EarlierViolation(String ruleId) ? Rules.find(ruleId) : Optional.empty();
  }

  public Kind kind() {
    if (violates(Rules.LESSON)) {
      return Kind.EXPECTATION;
    } else if (isDeclared()) {
      return facts.duplicate() ? Kind.REPEATED : Kind.OTHER;
    } else if (violates(LabRules.LINEARIZABLE, StoreRules.KV_LINEARIZABLE)) {
      return Kind.WRONG_ANSWER;
    } else if (violates(LabRules.ONCE, StoreRules.KV_ONCE)) {
      return Kind.REPEATED;
    }
    return violates(LabRules.PROGRESS, StoreRules.KV_PROGRESS, Rules.MIN_PROGRESS)
        ? Kind.PROGRESS
        : Kind.OTHER;
  }

  /** True if a task waits forever. No event shows that, so it is reported at the run's last one. */
  public boolean isStuckTask() {
    return !isDeclared() && violates(HostRules.STUCK, HostRules.HANDLER_DEADLOCK);
  }

  /** True if the run failed because something never happened. */
  public boolean isStall() {
    return facts.waited() > 0 || isStuckTask();
  }

  public Sentence sentence() {
    return Sentence.of(text);
  }

  /** The text as it was before a cause was added to it. */
  public String symptom() {
    return summary.symptom().isEmpty() ? text : summary.symptom();
  }

  /** The same where it costs nothing. */
  public Finding asAdvice() {
    return as(Severity.ADVICE);
  }

  /** The same as something that didn't happen in time. */
  public Finding asBound() {
    return as(Severity.BOUND);
  }

  public Finding as(Severity other) {
    return edit(it -> it.severity = other);
  }

  /** The same at another event, of another peer. */
  public Finding at(int event, int by) {
    return edit(it -> {
      it.at = event;
      it.peer = by;
    });
  }

  /** The same in other words, which its steps would no longer fit. */
  public Finding saying(String words) {
    return saying(words, List.of());
  }

  /** The same in other words, and with other steps. The headline stays if the text only grows. */
  public Finding saying(String words, List<Step> proof) {
    Summary kept = words.startsWith(text) ? summary : summary.withHeadlines("", "");
    return edit(it -> {
      it.text = words;
      it.steps = proof;
      it.summary = words.equals(text) ? kept : kept.withSymptom(symptom());
    });
  }

  /**
   * The same in a longer sentence, with steps for what that adds. If the finding had no steps, its
   * old sentence becomes one.
   */
  public Finding extended(String words, Step... more) {
    List<Step> own = steps.isEmpty() ? List.of(new Step(at, sentence().text())) : steps;
    return saying(words, Stream.concat(own.stream(), Stream.of(more)).toList());
  }

  /** Adds steps to the proof, as {@link #extended} does, and keeps the text. */
  public Finding withSteps(Step... more) {
    return extended(text, more);
  }

  /** Adds a sentence, given without its full stop, and keeps the steps; "" adds nothing. */
  public Finding followedBy(String next) {
    return next.isEmpty() ? this : saying(sentence().followedBy(next).withFullStop(), steps);
  }

  /** Adds such a sentence that only a terminal needs. */
  public Finding followedByAside(String next) {
    return followedBy(next).withAside(" " + new Sentence(next).withFullStop());
  }

  /** The same with a headline, which has no full stop. */
  public Finding headed(String headline) {
    return headed(headline, headline);
  }

  /** The same with a shorter headline for narrow places. */
  public Finding headed(String headline, String brief) {
    return with(summary.withHeadlines(headline, brief));
  }

  /** The same, where only a terminal needs this part of the text. */
  public Finding withAside(String part) {
    return with(summary.withAside(part));
  }

  public Finding with(Summary other) {
    return edit(it -> it.summary = other);
  }

  public Finding with(Facts other) {
    return edit(it -> it.facts = other);
  }

  /** The same with its proof and the student's line. */
  public Finding shownBy(List<Integer> events, @Nullable Location line) {
    return edit(it -> {
      it.evidence = events;
      it.where = line;
      it.marks = marks.stream().filter(events::contains).toList();
    });
  }

  /** The ids of its evidence and of further events, rising. */
  public List<Integer> evidenceWith(Stream<Integer> more) {
    return Stream.concat(evidence.stream(), more).sorted().distinct().toList();
  }

  /** The same with further events in its evidence. */
  public Finding alsoShownBy(Stream<Integer> more) {
    return shownBy(evidenceWith(more), where);
  }

  /** The same as the consequence of another violation. */
  public Finding causedBy(Finding earlier) {
    return because(new EarlierViolation(earlier.ruleId()));
  }

  /** The same with its cause. */
  public Finding because(@Nullable ViolationCause why) {
    return edit(it -> it.cause = why);
  }

  /** The same with the events that a reader has to see. */
  public Finding marking(List<Integer> events) {
    return edit(it -> it.marks = events);
  }

  /** The same about a rule whose words are stored with it, such as an invariant of a lab. */
  public Finding by(RuleEntry words) {
    return edit(it -> it.rule = new Declared(words));
  }

  /** The same, where a replay has proved that its line is the cause. Another line undoes this. */
  public Finding proved() {
    return edit(
        it -> it.origin = new Origin(true, origin.event(), origin.source(), origin.notes()));
  }

  /** The same with the text that its line had when the test ran. */
  public Finding withSource(String code) {
    return edit(it ->
        it.origin = new Origin(origin.proved(), origin.event(), code.strip(), origin.notes()));
  }

  /** The same with the event at which its line ran. */
  public Finding lineRanAt(int event) {
    return edit(
        it -> it.origin = new Origin(origin.proved(), event, origin.source(), origin.notes()));
  }

  /** Adds the reason for quoting a line. Reporting another line removes all reasons. */
  public Finding withNote(@Nullable Location line, String reason) {
    return line == null ? this : withNotes(List.of(new LineNote(line, reason)));
  }

  public Finding withNotes(List<LineNote> more) {
    List<LineNote> notes =
        Stream.concat(origin.notes().stream(), more.stream()).distinct().toList();
    Origin noted = new Origin(origin.proved(), origin.event(), origin.source(), notes);
    return line() == null ? this : edit(draft -> draft.origin = noted);
  }

  private Finding edit(Consumer<Draft> change) {
    Draft it = new Draft();
    change.accept(it);
    Finding edited = it.finding();
    if (!Objects.equals(edited.line(), line())) {
      it.origin = Origin.DETECTED;
      return it.finding();
    }
    return edited;
  }

  /** A copy whose components can be set. */
  private final class Draft {
    ViolatedRule rule = rule();
    Severity severity = severity();
    int at = at();
    int peer = peer();
    String text = text();
    List<Integer> evidence = evidence();
    @Nullable Location where = where();
    @Nullable ViolationCause cause = cause();
    List<Integer> marks = marks();

    List<Step> steps = steps();
    Facts facts = facts();
    Summary summary = summary();
    Origin origin = origin();

    Finding finding() {
      return new Finding(
          rule, severity, at, peer, text, evidence, where, cause, marks, steps, facts, summary,
          origin);
    }
  }

  /** The last step to which the finding's line belongs; empty if no step says so. */
  public Optional<Step> blamed() {
    return steps.stream().filter(Step::blamed).reduce((earlier, later) -> later);
  }

  /** The same with the line of its blamed step, which then needs no clue. */
  public Finding blaming(@Nullable Location line) {
    Step old = blamed().orElseThrow();
    Step found = new Step(old.event, old.text, old.label, true, Clue.NONE, line);
    return saying(text, steps.stream().map(step -> step.equals(old) ? found : step).toList());
  }

  /**
   * The line that a student should read first. Only some runs are searched for it, so it is {@link
   * #where} that tells whether two findings are one mistake.
   */
  public @Nullable Location line() {
    Location line = blamed().map(Step::line).orElse(where);
    return line == Location.Scripted.BY_TEST ? null : line;
  }

  /** The same for readers who may not know which code ran. */
  public Finding withoutLines() {
    List<Step> hidden =
        steps.stream()
            .map(step -> new Step(step.event, step.text, step.label, step.blamed, Clue.NONE, null))
            .toList();
    return saying(text, hidden)
        .shownBy(evidence, null)
        .with(facts.withTasks(List.of()).withSeen(null).withBudget(facts.budget().withoutLines()));
  }

  /** The rule in words; empty if this version doesn't know it. */
  public Optional<RuleEntry> ruleInWords() {
    return ruleInWords(false);
  }

  /** The same as it is told where it was broken; {@code partB} if by a store. */
  public Optional<RuleEntry> ruleInWords(boolean partB) {
    Optional<RuleEntry> entry =
        rule.words().map(words -> partB && !isDeclared() ? StoreRules.inPartB(words) : words);
    return entry.map(it -> it.asBrokenBy(cause));
  }

  /** A finding whose cause isn't known. */
  public Finding(
      ViolatedRule rule,
      Severity severity,
      int at,
      int peer,
      String text,
      List<Integer> evidence,
      @Nullable Location where) {
    this(
        rule,
        severity,
        at,
        peer,
        text,
        evidence,
        where,
        null,
        List.of(),
        List.of(),
        Facts.NONE,
        Summary.NONE,
        Origin.DETECTED);
  }
}
