package paxoslab.report;

import static java.util.Comparator.naturalOrder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Hints;
import paxoslab.rules.HostRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.SafetyRules;
import paxoslab.rules.Severity;
import paxoslab.runner.LessonMethod;
import paxoslab.trace.Finding;
import paxoslab.util.Phrases;
import paxoslab.wire.Location;

/**
 * A bug in a solution, with the points that it costs. The report of {@code ./lab test} and a
 * course's pages share this interface, so they order and count bugs alike.
 *
 * <p>A lab's tests are grouped into topics, which students implement in order. A test's <i>step</i>
 * is the position of its topic in that order.
 */
public interface ScoredBug {
  /** The most tests to name in a line; the others are counted. */
  int MAX_NAMED_TESTS = 10;

  /** The tests of the first topic that can't pass before the second topic is implemented. */
  Set<String> NEED_THE_SECOND_STEP = Set.of("A03", "A08");

  /** True for one of {@link #NEED_THE_SECOND_STEP}, unless another test has taken its id. */
  static boolean needsSecondStep(LessonMethod test) {
    return test.lab() == null && !test.isOwn() && NEED_THE_SECOND_STEP.contains(test.id());
  }

  /** The violated rule, with the student's line and the cause where they are known. */
  Finding finding();

  /** The points that it costs. */
  int lost();

  /** The ids of the tests that this bug fails, in order and without duplicates. */
  List<String> lessonIds();

  /** True if the report's run has been shortened as far as the search could. */
  default boolean isShortened() {
    return false;
  }

  /** True if this entry is an unimplemented stub rather than a bug. */
  default boolean isUnwritten() {
    return finding().violates(HostRules.NOT_IMPLEMENTED);
  }

  /** True if nothing shows which step led to the violation. */
  default boolean isSymptom() {
    return Explanation.isSymptom(finding());
  }

  /**
   * The student's line, such as {@code PaxosPeer.java:41}; empty if only the symptom is known, the
   * hint level hides it, or the description already names it.
   */
  default Optional<Location> line(Hints hints) {
    Location where = isSymptom() ? null : finding().line();
    return where == null || hints == Hints.NONE || isUnwritten()
        ? Optional.empty()
        : Optional.of(where.withoutMethod());
  }

  /**
   * The earliest implementation step that this bug fails. For unimplemented code, it is the step of
   * the first test that needs the code.
   */
  private int step(Map<String, Integer> steps) {
    Stream<String> needed =
        isUnwritten() ? Stream.of(Collections.min(lessonIds())) : lessonIds().stream();
    return needed.mapToInt(test -> steps.getOrDefault(test, 0)).min().orElseThrow();
  }

  /**
   * Maps each test to the implementation step that it belongs to.
   *
   * @param topics each test's topic, by test id; the topics, in order, are the steps
   */
  static Map<String, Integer> stepsByTest(Map<String, String> topics) {
    List<String> orderedTopics = topics.values().stream().distinct().toList();
    Map<String, Integer> steps = new HashMap<>();
    topics.forEach((test, topic) -> {
      int step = orderedTopics.indexOf(topic);
      steps.put(test, NEED_THE_SECOND_STEP.contains(test) ? step + 1 : step);
    });
    return steps;
  }

  /** Such as {@code 95 points, 16 tests}. */
  default String cost() {
    return Phrases.count(lost(), "point") + ", " + Phrases.count(lessonIds().size(), "test");
  }

  private boolean fails(String test) {
    return lessonIds().contains(test);
  }

  /** True if the student's code stopped there, so that later lines may hide other bugs. */
  private boolean stopsCode() {
    return isUnwritten() || finding().violates(HostRules.EXCEPTION_ESCAPED);
  }

  /** True if it violates a safety rule or a lab's invariant, or stalls because it did. */
  private boolean violatesSafety() {
    Finding finding = finding();
    boolean violatesInvariant =
        finding.isDeclared()
            && finding.severity() == Severity.HARD
            && finding.kind() != Finding.Kind.EXPECTATION;
    return violatesInvariant
        || SafetyRules.BUILT_IN.contains(
            finding.causingRule().map(RuleEntry::id).orElse(finding.ruleId()));
  }

  /** Puts first the bugs whose cause is most certain, and among those the shortened runs. */
  static Comparator<ScoredBug> bestExplainedFirst() {
    return Comparator.comparing((ScoredBug bug) -> Certainty.of(bug.finding()))
        .thenComparing(bug -> !bug.isShortened());
  }

  /**
   * Merges duplicates.
   *
   * @param merge merges two entries that have the same fix
   */
  static <M extends ScoredBug> List<M> merged(List<M> bugs, BinaryOperator<M> merge) {
    List<M> merged = new ArrayList<>();
    List<Finding> findings = bugs.stream().map(ScoredBug::finding).toList();
    for (M next : bugs) {
      Finding proven = SameBug.provenCounterpart(next.finding(), findings);
      M same =
          merged.stream()
              .filter(bug ->
                  SameBug.matches(bug.finding(), next.finding())
                      || SameBug.matches(bug.finding(), proven))
              .findFirst()
              .orElse(null);
      if (same == null) {
        merged.add(next);
      } else {
        merged.set(merged.indexOf(same), merge.apply(same, next));
      }
    }
    return merged;
  }

  /**
   * Sorts bugs in the order in which to fix them. Unimplemented code comes last, unless the first
   * test needs it. Earlier steps come first, because later ones build on them. Within a step,
   * exceptions come first, then the best-explained bugs, then those that cost most. But a safety
   * violation precedes the stalls, which may follow from it.
   *
   * @param steps the step of each test, as {@link #stepsByTest} returns it
   */
  static <M extends ScoredBug> List<M> sorted(List<M> bugs, Map<String, Integer> steps) {
    String firstTest =
        bugs.stream().flatMap(bug -> bug.lessonIds().stream()).min(naturalOrder()).orElse("");
    Comparator<ScoredBug> order =
        Comparator.comparing((ScoredBug bug) -> bug.isUnwritten() && !bug.fails(firstTest))
            .thenComparing(bug -> bug.step(steps))
            .thenComparing(ScoredBug::isUnwritten)
            .thenComparing(bug -> !bug.stopsCode())
            .thenComparing(bestExplainedFirst())
            .thenComparingInt(bug -> -bug.lost());
    List<M> sorted = new ArrayList<>();
    for (M bug : bugs.stream().sorted(order).toList()) {
      sorted.add(insertionIndex(bug, sorted, steps), bug);
    }
    return List.copyOf(sorted);
  }

  /** A safety violation goes before the stalls of its step, and any other bug to the end. */
  private static int insertionIndex(
      ScoredBug bug, List<? extends ScoredBug> earlier, Map<String, Integer> steps) {
    for (int i = 0; bug.violatesSafety() && i < earlier.size(); i++) {
      ScoredBug other = earlier.get(i);
      if (other.step(steps) == bug.step(steps)
          && other.finding().isStall()
          && !other.violatesSafety()) {
        return i;
      }
    }
    return earlier.size();
  }

  /** Such as {@code 3 problems cost 190 of 760 points in 27 tests.}; empty if there are none. */
  static String headline(List<? extends ScoredBug> all, int points) {
    List<? extends ScoredBug> unwritten = all.stream().filter(ScoredBug::isUnwritten).toList();
    List<? extends ScoredBug> bugs = all.stream().filter(bug -> !bug.isUnwritten()).toList();
    List<String> sentences = new ArrayList<>();
    if (!bugs.isEmpty()) {
      // One bug can cause several entries, so their number is not a number of bugs.
      String cost = bugs.size() == 1 ? "1 problem costs" : bugs.size() + " problems cost";
      sentences.add(
          "%s %d of %d points in %s.".formatted(cost, lost(bugs), points, formatTestCount(bugs)));
    }
    if (!unwritten.isEmpty()) {
      int lost = lost(unwritten);
      sentences.add(
          "%s in %s %s for code that is not written yet."
              .formatted(
                  Phrases.count(lost, "point"),
                  formatTestCount(unwritten),
                  lost == 1 ? "waits" : "wait"));
    }
    return String.join(" ", sentences);
  }

  private static int lost(List<? extends ScoredBug> bugs) {
    return bugs.stream().mapToInt(ScoredBug::lost).sum();
  }

  /** A test counts once, even if different bugs fail its visible and its secret part. */
  private static String formatTestCount(List<? extends ScoredBug> bugs) {
    long tests = bugs.stream().flatMap(bug -> bug.lessonIds().stream()).distinct().count();
    return Phrases.count(tests, "test");
  }

  /** The first tests by id, such as {@code A01 B05 and 3 more}. */
  static String formatTestIds(Collection<String> testIds) {
    String first = testIds.stream().limit(MAX_NAMED_TESTS).collect(Collectors.joining(" "));
    int more = testIds.size() - MAX_NAMED_TESTS;
    return more > 1 ? first + " and " + more + " more" : String.join(" ", testIds);
  }

  /** Such as {@code 3 of 5 seeds fail}. */
  static String formatFailedSeeds(int failed, int all) {
    return "%d of %d seeds %s".formatted(failed, all, failed == 1 ? "fails" : "fail");
  }
}
