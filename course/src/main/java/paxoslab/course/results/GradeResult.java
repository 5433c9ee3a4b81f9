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
import paxoslab.report.ScoredBug;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.solution.SolutionCompiler;

/**
 * One submission's points and failures, saved as {@code result.json}. All export formats are
 * derived from it. It has no timestamps or durations, so the same grading gives the same bytes.
 *
 * @param graded the lab or part; null in results from versions that had only one part
 * @param reason why it was not fully graded, possibly in several lines; otherwise null
 * @param solutionSha256 a digest of its sources; null if they were unusable
 * @param leftOut notes on files that were ignored or adapted
 * @param sandbox the sandbox that the peers ran in, or why there was none; null if no peer ran
 * @param playedAlone the number of peers that were replayed in isolation
 * @param parts one per test and {@link SeedKind}, in order
 * @param leaderboard performance measures, if the peer passed the tests that they come from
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

  /** This result with different inputs and repriced parts. */
  public GradeResult with(ResultInputs its, List<PartResult> repriced) {
    return with(its, status, reason, repriced, leaderboard);
  }

  /** This result as it reads from a folder with another name. */
  public GradeResult named(String name) {
    return new GradeResult(
        name,
        basis,
        graded,
        status,
        reason,
        solutionSha256,
        leftOut,
        sandbox,
        playedAlone,
        parts,
        leaderboard);
  }

  /** This result with its points, marked as incomplete. */
  public GradeResult outOfTime(String why) {
    return with(basis, Status.OUT_OF_TIME, why, parts, leaderboard);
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

  /** The result for a reader who may see only some parts. Nothing in it reveals the others. */
  public GradeResult only(Predicate<PartResult> seen) {
    List<PartResult> some =
        parts.stream().filter(seen).map(part -> withoutOthers(part, seen)).toList();
    if (some.size() == parts.size()) {
      return this;
    }
    long played = some.stream().filter(PartResult::wasRun).count();
    boolean whole = status == Status.OUT_OF_TIME && played == some.size();
    // The full reason would reveal the next part and the number of parts.
    String told =
        switch (status) {
          case OUT_OF_TIME ->
              whole ? null : "%d of %d test runs finished".formatted(played, some.size());
          case CRASHED -> null;
          default -> reason;
        };
    // A leaderboard shows that the parts on which it depends have passed.
    boolean measured =
        Leaderboard.isFor(parts)
            ? Leaderboard.isFor(some)
            : parts.stream().filter(part -> part.part() == SeedKind.VISIBLE).allMatch(seen);
    return with(
        basis, whole ? Status.GRADED : status, told, some, measured ? leaderboard : List.of());
  }

  /**
   * Removes a part's reference to a hidden part. If both failed because of the same bug, the part
   * refers to the first visible part with that bug instead, or to none if it is the first.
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

  public List<GradedBug> bugs() {
    return GradedBug.in(parts);
  }

  /**
   * Summarizes the cost of the bugs in the same words as {@code ./lab test}. If there are none,
   * gives the number of tests that passed.
   */
  public String headline() {
    List<GradedBug> bugs = bugs();
    return bugs.isEmpty()
        ? "%d of %d tests passed.".formatted(testsPassed(), lessons())
        : ScoredBug.headline(bugs, points());
  }

  public int lessons() {
    return (int) parts.stream().map(PartResult::lesson).distinct().count();
  }

  public int testsPassed() {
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

  /**
   * The reason in one line, with the first location for a compile error; empty if there is none.
   */
  public String reasonInShort() {
    List<String> lines = reason == null ? List.of() : reason.lines().map(String::strip).toList();
    boolean withPlace = lines.size() > 1 && lines.get(0).equals(SolutionCompiler.NOT_COMPILED);
    return lines.stream().limit(withPlace ? 2 : 1).collect(Collectors.joining(": "));
  }

  /** The outcome of grading a submission. */
  public enum Status {
    /** All tests were run. */
    @SerializedName("graded")
    GRADED,
    /** The submission can't be read as it is, and the reason says what to do. */
    @SerializedName("needs-a-look")
    NEEDS_A_LOOK,
    /** The submission earns nothing because it doesn't compile or fails the bytecode scan. */
    @SerializedName("refused")
    REFUSED,
    /** The submission ran out of time. Tests that were not run earn nothing. */
    @SerializedName("out-of-time")
    OUT_OF_TIME,
    /** The worker exited without a result. */
    @SerializedName("crashed")
    CRASHED;

    /** True if the staff must review the submission, because the student may not be to blame. */
    public boolean needsStaff() {
      return this == NEEDS_A_LOOK || this == OUT_OF_TIME || this == CRASHED;
    }
  }

  /**
   * The result of one part of a test: its runs with the visible seeds or with the secret ones.
   *
   * @param passed true if it passed with every seed
   * @param seeds the seeds that were run; empty if the part didn't run
   * @param failure why it failed; null if it passed or didn't run
   * @param advice the ids of violated rules that only give warnings
   * @param attested true if its points depend on something that only the peers' process can observe
   * @param topicTitle null in results from earlier versions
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
    /** The topic's heading on grade pages. */
    public String heading() {
      return topicTitle == null ? topic : topicTitle;
    }

    public String label() {
      return part.label(lesson);
    }

    public boolean wasRun() {
      return !seeds.isEmpty();
    }

    private boolean failedAs(String label) {
      return failure != null && label.equals(failure.sameAs());
    }

    /** This result with different points or a different description of the failure. */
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
   * @param where the student's line; null if unknown
   * @param seed the seed of the run that the report shows
   * @param sameAs the label of an earlier part that failed because of the same bug, or null
   * @param told the full report; null if there is nothing more, or another part has it
   * @param attested true if only the peers' process could observe the violation
   * @param cause the id of another rule whose violation caused this one; null if unknown, and in
   *     results from earlier versions
   * @param law the invariant's sentence if the lab declares it; null for a built-in rule
   */
  public record Failing(
      String rule,
      String severity,
      String text,
      @Nullable String where,
      long seed,
      @Nullable String sameAs,
      @Nullable FailureReport told,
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
   * The full report of a failure. File names are relative to the result's folder.
   *
   * @param blocks the report's text, by hint level
   * @param trace the file with the run's trace, or null
   * @param diagram the file with the run as SVG, or null
   * @param story the file with a step-by-step explanation as an HTML fragment, or null
   */
  public record FailureReport(
      Map<String, String> blocks,
      @Nullable String trace,
      @Nullable String diagram,
      @Nullable String story) {}

  /** A number for comparing correct peers. Its name includes the unit, and lower is better. */
  public record Measure(String name, double value) {}
}
