package paxoslab.course.results;

import com.google.gson.annotations.SerializedName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.child.Jail;
import paxoslab.course.rubric.SeedKind;
import paxoslab.report.PricedMistake;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.solution.SolutionCompiler;

/**
 * The points of one submission, and the reasons: the file {@code result.json}, from which all other
 * forms are made. It holds no times of day and no durations, so the same grading gives the same
 * bytes.
 *
 * @param graded the part of the lab; null in results of labs that had one part only
 * @param reason why it was not graded, or not in full; else null. May have several lines
 * @param solutionSha256 a digest of its sources; null if they couldn't be used
 * @param leftOut notes on files in it that don't count, or not as they are
 * @param sandbox the protection against its peers, or why there was none; null if none was played
 * @param playedAlone the number of its peers that were replayed without the others
 * @param parts one for each lesson and part, in order
 * @param leaderboard measures of a peer that passed the lessons in which they are taken
 */
public record GradeResult(
    String submission,
    ResultInputs basis,
    @Nullable GradedPart graded,
    Status status,
    @Nullable String reason,
    @Nullable String solutionSha256,
    List<String> leftOut,
    @Nullable String sandbox,
    int playedAlone,
    List<PartResult> parts,
    List<Measure> leaderboard) {
  public int points() {
    return parts.stream().mapToInt(PartResult::points).sum();
  }

  public int earned() {
    return parts.stream().mapToInt(PartResult::earned).sum();
  }

  /** The same verdicts with other points, which another basis gives them. */
  public GradeResult with(ResultInputs its, List<PartResult> priced) {
    return with(its, status, reason, priced, leaderboard);
  }

  private GradeResult with(
      ResultInputs its,
      Status now,
      @Nullable String why,
      List<PartResult> some,
      List<Measure> measures) {
    return new GradeResult(
        submission,
        its,
        graded,
        now,
        why,
        solutionSha256,
        leftOut,
        sandbox,
        playedAlone,
        some,
        measures);
  }

  /** The result for a reader who may see only some parts: nothing in it reveals the others. */
  public GradeResult only(Predicate<PartResult> seen) {
    List<PartResult> some =
        parts.stream().filter(seen).map(part -> withoutOthers(part, seen)).toList();
    if (some.size() == parts.size()) {
      return this;
    }
    long played = some.stream().filter(PartResult::played).count();
    boolean whole = status == Status.OUT_OF_TIME && played == some.size();
    // The full reason names the next part, and the number of parts.
    String told =
        switch (status) {
          case OUT_OF_TIME ->
              whole ? null : "%d of %d test runs finished".formatted(played, some.size());
          case CRASHED -> null;
          default -> reason;
        };
    boolean measured = Leaderboard.isFor(some) || !Leaderboard.isFor(parts);
    return with(
        basis, whole ? Status.GRADED : status, told, some, measured ? leaderboard : List.of());
  }

  /**
   * The part as a reader sees it who may not see all: if it failed by the same mistake as a hidden
   * part, it names the first visible part that did, or none if it is the first itself.
   */
  public PartResult withoutOthers(PartResult part, Predicate<PartResult> seen) {
    Failing failure = part.failure();
    if (failure == null || failure.sameAs() == null) {
      return part;
    }
    String earlier = failure.sameAs();
    String first =
        parts.stream()
            .filter(seen)
            .filter(p -> p.label().equals(earlier) || p.failedAs(earlier))
            .map(PartResult::label)
            .findFirst()
            .filter(label -> !label.equals(part.label()))
            .orElse(null);
    return part.with(part.points(), part.earned(), failure.withSameAs(first));
  }

  public List<GradedMistake> mistakes() {
    return GradedMistake.in(parts);
  }

  /**
   * The cost of the mistakes, in the words of {@code ./lab test}: {@code 3 mistakes cost 190 of 760
   * points in 27 lessons.} If there are none, the number of lessons that passed.
   */
  public String headline() {
    List<GradedMistake> mistakes = mistakes();
    return mistakes.isEmpty()
        ? "%d of %d tests passed.".formatted(lessonsPassed(), lessons())
        : PricedMistake.headline(mistakes, points());
  }

  public int lessons() {
    return (int) parts.stream().map(PartResult::lesson).distinct().count();
  }

  public int lessonsPassed() {
    long failed =
        parts.stream().filter(part -> !part.passed()).map(PartResult::lesson).distinct().count();
    return lessons() - (int) failed;
  }

  public Map<String, List<PartResult>> byTopic() {
    return parts.stream()
        .collect(Collectors.groupingBy(PartResult::topic, LinkedHashMap::new, Collectors.toList()));
  }

  public Optional<String> sandboxWarning() {
    return Optional.ofNullable(sandbox).filter(Jail::isWarning);
  }

  /** The reason in one line: for a compile error with its first place; "" if there is none. */
  public String reasonInShort() {
    List<String> lines = reason == null ? List.of() : reason.lines().map(String::strip).toList();
    boolean withPlace = lines.size() > 1 && lines.get(0).equals(SolutionCompiler.NOT_COMPILED);
    return lines.stream().limit(withPlace ? 2 : 1).collect(Collectors.joining(": "));
  }

  /** The outcome of a grading. */
  public enum Status {
    /** All lessons were played. */
    @SerializedName("graded")
    GRADED,
    /** It can't be read as it was handed in; the reason says what to do about it. */
    @SerializedName("needs-a-look")
    NEEDS_A_LOOK,
    /** It can't be used, so it earns nothing: it doesn't compile, or fails the scan. */
    @SerializedName("refused")
    REFUSED,
    /** The submission ran out of time; lessons that were not played earn nothing. */
    @SerializedName("out-of-time")
    OUT_OF_TIME,
    /** The worker ended without a result. */
    @SerializedName("crashed")
    CRASHED;

    /** True if the staff must look at it, because it may not be the student's fault. */
    public boolean needsStaff() {
      return this == NEEDS_A_LOOK || this == OUT_OF_TIME || this == CRASHED;
    }
  }

  /**
   * The result of one part of a lesson.
   *
   * @param passed true if it passed under every seed
   * @param seeds the seeds played; none if it wasn't played
   * @param failure the reason why it failed; null if it passed or wasn't played
   * @param advice broken rules that cost nothing
   * @param attested true if its points rest on something that only the process of the peers can see
   * @param topicTitle null in results of earlier versions
   */
  public record PartResult(
      String lesson,
      String title,
      String topic,
      SeedKind part,
      int points,
      int earned,
      boolean passed,
      List<Long> seeds,
      List<Long> failedSeeds,
      @Nullable Failing failure,
      List<String> advice,
      boolean attested,
      @Nullable String topicTitle) {
    /** What pages call its topic. */
    public String heading() {
      return topicTitle == null ? topic : topicTitle;
    }

    public String label() {
      return part.label(lesson);
    }

    public boolean played() {
      return !seeds.isEmpty();
    }

    private boolean failedAs(String label) {
      return failure != null && label.equals(failure.sameAs());
    }

    /** The same verdict with other points, or with another account of its failure. */
    public PartResult with(int most, int got, @Nullable Failing why) {
      return new PartResult(
          lesson,
          title,
          topic,
          part,
          most,
          got,
          passed,
          seeds,
          failedSeeds,
          why,
          advice,
          attested,
          topicTitle);
    }
  }

  /**
   * The reason why a part failed.
   *
   * @param severity {@code hard} or {@code bound}
   * @param where the student's line; null if none is known
   * @param seed the seed of the run that the report shows
   * @param sameAs the label of an earlier part that failed by the same mistake; null if none did
   * @param told the mistake in full; null if there is no more to report, or another part reports it
   * @param attested true if only the process of the peers could see it
   * @param cause the id of another rule whose breach is the cause; null if none is known, and in
   *     results of earlier labs
   * @param law the rule's sentence if it is a law of the lab's own; null for a rule of the
   *     catalogue
   */
  public record Failing(
      String rule,
      String severity,
      String text,
      @Nullable String where,
      long seed,
      @Nullable String sameAs,
      @Nullable Told told,
      boolean attested,
      @Nullable String cause,
      @Nullable String law) {
    /** The rule in a sentence; empty if this version doesn't know it. */
    public String sentence() {
      return law != null ? law : Rules.find(rule).map(RuleEntry::sentence).orElse("");
    }

    private Failing withSameAs(@Nullable String label) {
      return new Failing(rule, severity, text, where, seed, label, told, attested, cause, law);
    }
  }

  /**
   * A failure in full.
   *
   * @param blocks the report's block, by level of hints
   * @param trace the file with the run, beside the result; null if there is none
   * @param diagram the file with the run as SVG, beside the result; null if there is none
   * @param story the file with the run in a few steps, as a part of a page; null if there is none
   */
  public record Told(
      Map<String, String> blocks,
      @Nullable String trace,
      @Nullable String diagram,
      @Nullable String story) {}

  /** One number for comparing correct peers; its name has the unit, and lower is better. */
  public record Measure(String name, double value) {}
}
