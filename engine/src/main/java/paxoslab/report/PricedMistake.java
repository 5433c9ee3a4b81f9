package paxoslab.report;

import static java.util.Comparator.naturalOrder;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.diagnose.Hints;
import paxoslab.rules.HostRules;
import paxoslab.trace.Finding;

/**
 * A mistake and the points that it costs. The report of {@code ./lab test} and the pages of a
 * course list mistakes in the same order and count them in the same words.
 */
public interface PricedMistake {
  /** The lessons to name in a line; the others are counted. */
  int MOST_NAMED = 10;

  /** The lessons of the first topic that can't pass before the path's second step. */
  Set<String> NEED_THE_SECOND_STEP = Set.of("A03", "A08");

  /** The broken rule, with the student's line and the cause where they are known. */
  Finding finding();

  /** The points that it costs. */
  int lost();

  /** The lessons that failed by it, each once, in order. */
  List<String> lessonIds();

  /** True if the student has not written this code yet: no mistake in the strict sense. */
  default boolean isUnwritten() {
    return finding().rule().equals(HostRules.NOT_IMPLEMENTED.id());
  }

  /**
   * The student's line, such as {@code PaxosPeer.java:41}; empty if none is known, the hints keep
   * it back, or the sentence tells it.
   */
  default String line(Hints hints) {
    String where = finding().line();
    return where == null || hints == Hints.NONE || isUnwritten()
        ? ""
        : where.substring(where.lastIndexOf(' ') + 1);
  }

  /**
   * The first step of the path that it fails. Code that isn't written yet is begun with the first
   * lesson that needs it.
   */
  private int step(Map<String, Integer> steps) {
    Stream<String> needed =
        isUnwritten() ? Stream.of(Collections.min(lessonIds())) : lessonIds().stream();
    return needed.mapToInt(lesson -> steps.getOrDefault(lesson, 0)).min().orElseThrow();
  }

  /**
   * The step of the path to which each lesson belongs.
   *
   * @param topics each lesson's topic, by the lesson's id; topics are steps, in their order
   */
  static Map<String, Integer> steps(Map<String, String> topics) {
    List<String> path = topics.values().stream().distinct().toList();
    Map<String, Integer> steps = new HashMap<>();
    topics.forEach(
        (lesson, topic) -> {
          int step = path.indexOf(topic);
          steps.put(lesson, NEED_THE_SECOND_STEP.contains(lesson) ? step + 1 : step);
        });
    return steps;
  }

  /** Such as {@code 95 points, 16 lessons}. */
  default String cost() {
    return counted(lost(), "point") + ", " + counted(lessonIds().size(), "test");
  }

  private boolean fails(String lesson) {
    return lessonIds().contains(lesson);
  }

  /** True if the student's code ended there, so that later lines may hold other mistakes. */
  private boolean stopsCode() {
    return isUnwritten() || finding().rule().equals(HostRules.EXCEPTION_ESCAPED.id());
  }

  /**
   * The mistakes in the order in which to fix them: code that is not written yet comes last, unless
   * the first lesson needs it; later steps of the path build on earlier ones; and of one step, an
   * exception comes first, then those that cost most.
   *
   * @param steps the step of each lesson, as {@link #steps} tells it
   * @param join makes one mistake of two that a student fixes at once
   */
  static <M extends PricedMistake> List<M> toMend(
      List<M> mistakes, Map<String, Integer> steps, BinaryOperator<M> join) {
    List<M> joined = new ArrayList<>();
    for (M mistake : mistakes) {
      M same =
          joined.stream()
              .filter(one -> SameMistake.of(one.finding(), mistake.finding()))
              .findFirst()
              .orElse(null);
      if (same == null) {
        joined.add(mistake);
      } else {
        joined.set(joined.indexOf(same), join.apply(same, mistake));
      }
    }
    String first =
        joined.stream().flatMap(m -> m.lessonIds().stream()).min(naturalOrder()).orElse("");
    joined.sort(
        Comparator.comparing((PricedMistake one) -> one.isUnwritten() && !one.fails(first))
            .thenComparing(one -> one.step(steps))
            .thenComparing(PricedMistake::isUnwritten)
            .thenComparing(one -> !one.stopsCode())
            .thenComparing(Comparator.comparingInt(one -> -one.lost())));
    return joined;
  }

  /** Such as {@code 3 mistakes cost 190 of 760 points in 27 lessons.}; empty if there are none. */
  static String headline(List<? extends PricedMistake> all, int points) {
    List<? extends PricedMistake> unwritten =
        all.stream().filter(PricedMistake::isUnwritten).toList();
    List<? extends PricedMistake> mistakes = all.stream().filter(m -> !m.isUnwritten()).toList();
    List<String> sentences = new ArrayList<>();
    if (!mistakes.isEmpty()) {
      // One bug can cause several entries, so their number is not a number of bugs.
      String cost = mistakes.size() == 1 ? "1 problem costs" : mistakes.size() + " problems cost";
      sentences.add(
          "%s %d of %d points in %s.".formatted(cost, lost(mistakes), points, lessons(mistakes)));
    }
    if (!unwritten.isEmpty()) {
      int lost = lost(unwritten);
      sentences.add(
          "%s in %s %s for code that is not written yet."
              .formatted(counted(lost, "point"), lessons(unwritten), lost == 1 ? "waits" : "wait"));
    }
    return String.join(" ", sentences);
  }

  private static int lost(List<? extends PricedMistake> mistakes) {
    return mistakes.stream().mapToInt(PricedMistake::lost).sum();
  }

  /** A lesson counts once, even if its visible and its secret part failed by different mistakes. */
  private static String lessons(List<? extends PricedMistake> mistakes) {
    long lessons = mistakes.stream().flatMap(m -> m.lessonIds().stream()).distinct().count();
    return counted(lessons, "test");
  }

  /** The first lessons by id, such as {@code A01 B05 and 3 more}. */
  static String named(Collection<String> lessons) {
    String first = lessons.stream().limit(MOST_NAMED).collect(Collectors.joining(" "));
    int more = lessons.size() - MOST_NAMED;
    return more > 1 ? first + " and " + more + " more" : String.join(" ", lessons);
  }

  /** Such as {@code 1 point} or {@code 1,204 points}. */
  static String counted(long n, String what) {
    return String.format(Locale.ROOT, "%,d %s%s", n, what, n == 1 ? "" : "s");
  }

  /** Such as {@code 3 of 5 seeds fail}. */
  static String seeds(int failed, int all) {
    return "%d of %d seeds %s".formatted(failed, all, failed == 1 ? "fails" : "fail");
  }
}
