package paxoslab.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Hints;
import paxoslab.diagnose.RunFaults;
import paxoslab.localize.BugKey;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;

/**
 * The reason why lessons failed. Each failed lesson counts once, under the first mistake that it
 * ran into, so the points that mistakes cost add up to the points that are missing.
 *
 * @param first the test that the report describes: the best-explained one. Among equals, it is the
 *     first that names a line, or one whose run has less than half of its events
 * @param run the failing run that is easiest to read, from that lesson
 * @param told the run to show: the shortest run that breaks the same rule, or the run itself
 */
record Mistake(
    LessonResult first, SeedRun run, Trace told, Finding finding, List<LessonResult> lessons)
    implements ScoredBug {
  /** Mistakes that need only one sentence: nothing was played yet. */
  private static final List<RuleEntry> BRIEF_RULES =
      List.of(HostRules.NOT_IMPLEMENTED, HostRules.REFUSED);

  /** The mistakes in some lessons, in the order in which to fix them. */
  static List<Mistake> in(List<LessonResult> results) {
    // Findings that differ in long runs may be one mistake once the runs are short.
    Map<List<String>, List<String>> shown = new HashMap<>();
    Map<List<String>, List<LessonResult>> alike = new LinkedHashMap<>();
    for (LessonResult result : results) {
      if (!result.passed()) {
        Finding raw = result.firstFailure().flatMap(SeedRun::failure).orElseThrow();
        List<String> told =
            shown.computeIfAbsent(BugKey.compute(raw), k -> BugKey.compute(of(result).finding));
        alike.computeIfAbsent(told, k -> new ArrayList<>()).add(result);
      }
    }
    Map<String, String> topics = new LinkedHashMap<>();
    results.forEach(result -> topics.put(result.lesson().id(), result.lesson().topic()));
    List<Mistake> bugs =
        ScoredBug.merged(
            alike.values().stream().map(lessons -> of(lessons, results)).toList(),
            (a, b) -> of(Stream.concat(a.lessons.stream(), b.lessons.stream()).toList(), results));
    // Only after merging, which compares the described runs, so that the choice changes no group.
    return ScoredBug.sorted(
        bugs.stream().map(Mistake::bestExplained).toList(), ScoredBug.stepsByTest(topics));
  }

  /** The mistake that one lesson ran into, which must have failed. */
  static Mistake of(LessonResult result) {
    return of(List.of(result), List.of(result));
  }

  /** A student at the first step should read a run that needs nothing of the second. */
  private static List<LessonResult> preferFirstStep(List<LessonResult> results) {
    List<LessonResult> current =
        results.stream().filter(r -> !ScoredBug.needsSecondStep(r.lesson())).toList();
    boolean failsFirstStep =
        !current.isEmpty() && current.get(0).lesson().stage() == results.get(0).lesson().stage();
    return failsFirstStep ? current : results;
  }

  /** The mistake of some lessons, which get the order that they have among all. */
  private static Mistake of(List<LessonResult> some, List<LessonResult> all) {
    List<LessonResult> lessons =
        all.stream().filter(r -> some.stream().anyMatch(s -> s == r)).toList();
    // Only some results keep their events: those that ran first, which need not come first here.
    List<LessonResult> traced = lessons.stream().filter(r -> events(r) > 0).toList();
    List<LessonResult> candidates = traced.isEmpty() ? lessons : traced;
    List<LessonResult> named =
        preferFirstStep(
            candidates.stream()
                .filter(r -> r.told().flatMap(Trace::failure).map(Finding::where).isPresent())
                .toList());
    // Code that isn't written yet is begun with the first lesson, though it may name no line.
    String rule = lessons.get(0).told().flatMap(Trace::failure).orElseThrow().ruleId();
    boolean unwritten = rule.equals(HostRules.NOT_IMPLEMENTED.id());
    LessonResult earliest =
        unwritten ? lessons.get(0) : (named.isEmpty() ? preferFirstStep(candidates) : named).get(0);
    LessonResult first =
        named.stream()
            .filter(r -> r.shortest() != null && 2 * events(r) < events(earliest))
            .min(Comparator.comparingInt(Mistake::events))
            .orElse(earliest);
    Trace told = first.told().orElseThrow();
    Finding finding = told.failure().orElseThrow();
    if (isOwn(first) && finding.kind() == Finding.Kind.EXPECTATION) {
      finding = finding.withoutLines(); // The expectation itself may be wrong.
    }
    return new Mistake(first, first.firstFailure().orElseThrow(), told, finding, lessons);
  }

  /** The same bug, described with the run of another of its tests, if that kept its events. */
  Mistake shownBy(String id) {
    return shownBy(lessons.get(lessonIds().indexOf(id)));
  }

  private Mistake shownBy(LessonResult test) {
    if (events(test) == 0) {
      return this;
    }
    Mistake ofTest = of(test);
    return new Mistake(ofTest.first, ofTest.run, ofTest.told, ofTest.finding, lessons);
  }

  /** The same bug, described with another test if that explains it better and loses no line. */
  private Mistake bestExplained() {
    if (isBrief()) {
      return this;
    }
    Mistake best = this;
    for (LessonResult test : preferFirstStep(lessons)) {
      Mistake other = shownBy(test);
      boolean losesLine = other.line(Hints.FULL).isEmpty() && best.line(Hints.FULL).isPresent();
      if (!losesLine && ScoredBug.bestExplainedFirst().compare(other, best) < 0) {
        best = other;
      }
    }
    return best;
  }

  @Override
  public boolean isSymptom() {
    return Explanation.isSymptom(finding, told);
  }

  @Override
  public boolean isShortened() {
    return first.shortest() != null;
  }

  private static int events(LessonResult failed) {
    return failed.told().orElseThrow().length();
  }

  /** True if a longer story would add nothing. */
  boolean isBrief() {
    return finding.violatesAny(BRIEF_RULES);
  }

  @Override
  public int lost() {
    return lostIn(lessons);
  }

  int lostIn(List<LessonResult> some) {
    return lessons.stream()
        .filter(some::contains)
        .mapToInt(r -> r.lesson().points() - r.earned())
        .sum();
  }

  @Override
  public List<String> lessonIds() {
    return lessons.stream().map(r -> r.lesson().id()).toList();
  }

  /** The sentences that precede its line, because the cause may be in the base or in the test. */
  List<String> notes(Function<List<LessonMethod>, Optional<String>> onBase) {
    List<String> notes = new ArrayList<>();
    onBase.apply(lessons.stream().map(LessonResult::lesson).toList()).ifPresent(notes::add);
    ownTest().ifPresent(notes::add);
    // That step adds the retries. Any other failure of these tests is a bug in the code so far.
    if (finding.hasCause(Cause.GAVE_UP)
        && lessons.stream().allMatch(failed -> ScoredBug.needsSecondStep(failed.lesson()))) {
      notes.add(
          first.lesson().id() + " passes only with the step \"Competing proposers\" (handout §7).");
    }
    return notes;
  }

  /** The line that the student's own test had reached, and the faults that it had left in force. */
  Optional<String> ownTest() {
    return ownTestAfter("");
  }

  /** As {@link #ownTest}, but without the line if the preceding text has named it. */
  Optional<String> ownTestAfter(String preceding) {
    if (!isOwn(first) || isBrief()) {
      return Optional.empty();
    }
    String faults = "Faults in force: %s.".formatted(RunFaults.describeActive(run.trace()));
    return run.stack()
        .testFrames(first.lesson().method())
        .findFirst()
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .map(line ->
            preceding.contains("(" + line + ")")
                ? faults
                : "Your test at %s failed. %s".formatted(line, faults));
  }

  private static boolean isOwn(LessonResult result) {
    return result.lesson().isOwn() && result.lesson().points() == 0;
  }
}
