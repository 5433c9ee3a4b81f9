package paxoslab.course.grading;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import paxoslab.child.ChildCompiler;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.GradedHosts;
import paxoslab.child.Hmac;
import paxoslab.course.Submission;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Measure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.Leaderboard;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.CourseRubric.PartPlan;
import paxoslab.course.rubric.SeedKind;
import paxoslab.intake.LeftOut;
import paxoslab.lab.InstalledLab;
import paxoslab.report.Grader;
import paxoslab.report.GradingListener;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.solution.bytecode.Refusal;

/**
 * Grades one submission and writes the traces of its bugs. The simulator and all checks run in this
 * process. One child process compiles and runs the peers, and a second replays some of them in
 * isolation.
 *
 * @param compiler the child process that compiles and then runs the peers
 * @param nanos a clock like {@link System#nanoTime}, used only for the time limit
 */
public record SubmissionGrader(
    GradingSettings job, ChildCompiler compiler, ChildLimits limits, LongSupplier nanos) {
  public interface Progress {
    /** A test part is about to run; {@code index} of {@code total} parts have finished. */
    void begins(String label, int index, int total);
  }

  /** Thrown between two tests when a submission has run out of time. */
  private static final class TimeUp extends RuntimeException {
    TimeUp() {
      super(null, null, false, false);
    }
  }

  /**
   * Grades a submission.
   *
   * @param folder the folder for traces and diagrams, and for the result after each test
   * @return the result, which is not written yet
   */
  public GradeResult grade(Submission submission, Path folder, Progress progress)
      throws IOException {
    try (compiler) {
      Sources sources;
      try {
        sources = sources(submission);
      } catch (SolutionException e) {
        return job.notRun(submission, Status.NEEDS_A_LOOK, reason(e, submission));
      }
      Solution solution;
      try {
        solution = compiled(submission, sources);
      } catch (SolutionException e) {
        return job.notRun(
            submission, Status.REFUSED, reason(e, submission), null, sources.leftOut());
      }
      if (!solution.refusals().isEmpty()) {
        return job.notRun(
            submission,
            Status.REFUSED,
            rejectionReason(solution.refusals()),
            solution.sha256(),
            solution.leftOut());
      }
      try (ChildHosts hosts = compiler.hosts(solution);
          ChildHosts elsewhere = new ChildHosts(solution, compiler.jail(), limits)) {
        FailureFiles files = new FailureFiles(folder, job.graded(), sources.quoted());
        return new TestRunner(submission, solution, folder, files, progress, hosts, elsewhere)
            .result();
      }
    }
  }

  private Sources sources(Submission submission) {
    InstalledLab lab = job.other();
    Path path = submission.path();
    if (lab == null) {
      return SolutionFinder.sources(path.toString(), path);
    }
    if (job.peers() == null) {
      return lab.sources(path.toString(), path);
    }
    return lab.withoutPeers(path.toString(), path);
  }

  /**
   * Lists the reasons for rejecting a submission, one per line. The first line is a summary,
   * because a table row shows only that line.
   */
  private static String rejectionReason(List<Refusal> refusals) {
    if (refusals.size() == 1) {
      return refusals.get(0).toString();
    }
    StringBuilder reason = new StringBuilder();
    reason.append(refusals.get(0)).append(" (and ").append(refusals.size() - 1).append(" more)");
    refusals.forEach(refusal -> reason.append("\n  ").append(refusal));
    return reason.toString();
  }

  private Solution compiled(Submission submission, Sources found) {
    Solution own = compiler.compile(found.with(submission.name(), found.files()));
    return job.peers() == null ? own : own.onPeersOf(job.peers());
  }

  /** The error message without the path, which would reveal where the staff keep submissions. */
  private static String reason(SolutionException e, Submission submission) {
    String text = String.valueOf(e.getMessage()).replace(submission.path() + ": ", "");
    String name = submission.name() + ": ";
    return (text.startsWith(name) ? text.substring(name.length()) : text).strip();
  }

  private final class TestRunner implements GradingListener {
    private final String name;
    private final ResultInputs basis;
    private final Solution solution;
    private final Path folder;
    private final FailureFiles files;
    private final Progress progress;
    private final List<PartPlan> plans = job.parts();
    private final Map<String, PartResult> played = new HashMap<>();
    private final List<Measure> costs = new ArrayList<>();
    private final long deadline = nanos.getAsLong() + job.limitSeconds() * 1_000_000_000L;
    private final ChildHosts hosts;
    private final GradedHosts graded;
    private SeedKind part = SeedKind.VISIBLE;

    TestRunner(
        Submission submission,
        Solution solution,
        Path folder,
        FailureFiles files,
        Progress progress,
        ChildHosts hosts,
        ChildHosts elsewhere) {
      this.name = submission.name();
      this.basis = job.basis(submission);
      this.solution = solution;
      this.folder = folder;
      this.files = files;
      this.progress = progress;
      this.hosts = hosts;
      // Without a secret, the sources' digest seeds the choice of peers and tokens, so any edit
      // changes them.
      String drawnBy = Objects.requireNonNullElse(job.secret(), solution.sha256());
      Hmac values = new Hmac(drawnBy.getBytes(StandardCharsets.UTF_8));
      this.graded = new GradedHosts(hosts, values, soloChoice(drawnBy), elsewhere);
    }

    GradeResult result() throws IOException {
      return run() ? result(null) : soFar();
    }

    /** The result if the time ends now. */
    private GradeResult soFar() {
      String next =
          plans.stream()
              .map(plan -> plan.part().label(plan.lesson().id()))
              .filter(label -> !played.containsKey(label))
              .findFirst()
              .orElse("the leaderboard");
      return result(
          "the time limit of %d s ended before %s was done; %d of %d test runs finished"
              .formatted(job.limitSeconds(), next, played.size(), plans.size()));
    }

    private GradeResult result(@Nullable String timeoutReason) {
      List<PartResult> parts = new ArrayList<>();
      for (PartPlan plan : plans) {
        PartResult notRun = GradingSettings.notRun(plan);
        parts.add(played.getOrDefault(notRun.label(), notRun));
      }
      return new GradeResult(
          name,
          basis,
          job.graded(),
          timeoutReason == null ? Status.GRADED : Status.OUT_OF_TIME,
          timeoutReason,
          solution.sha256(),
          solution.leftOut().stream().map(LeftOut::toString).toList(),
          compiler.jail().describe(),
          graded.replayed(),
          parts,
          timeoutReason == null ? leaderboard(parts) : List.of());
    }

    /** Costs count only if all visible parts pass, because a wrong protocol can be cheaper. */
    private List<Measure> leaderboard(List<PartResult> parts) {
      if (Leaderboard.isFor(parts)) {
        return Leaderboard.of(solution, hosts);
      }
      boolean correct =
          parts.stream().allMatch(one -> one.passed() || one.part() == SeedKind.SECRET);
      return correct ? List.copyOf(costs) : List.of();
    }

    /** Runs all test parts; returns false if time ran out. */
    private boolean run() throws IOException {
      try {
        for (SeedKind each : SeedKind.values()) {
          part = each;
          List<LessonMethod> lessons =
              plans.stream().filter(p -> p.part() == each).map(PartPlan::lesson).toList();
          Map<String, List<Long>> seeds = new LinkedHashMap<>();
          lessons.forEach(lesson -> seeds.put(lesson.id(), seeds(lesson, each)));
          new Grader(solution, RunOptions.seeds(seeds), graded).grade(lessons, this);
        }
        return true;
      } catch (TimeUp e) {
        return false;
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }

    private SoloChoice soloChoice(String drawnBy) {
      Map<SoloChoice.Run, Integer> runs = new HashMap<>();
      for (PartPlan plan : plans) {
        LessonMethod lesson = plan.lesson();
        seeds(lesson, plan.part())
            .forEach(
                seed ->
                    runs.put(new SoloChoice.Run(lesson.id(), seed), lesson.under(seed).peers()));
      }
      return new SoloChoice(drawnBy, job.rubric().soloPeers(), runs);
    }

    private List<Long> seeds(LessonMethod lesson, SeedKind of) {
      String secret = job.secret();
      return of == SeedKind.SECRET && secret != null
          ? new SecretSeeds(secret).of(lesson.id(), lesson.seeds())
          : LongStream.rangeClosed(1, lesson.seeds()).boxed().toList();
    }

    @Override
    public void begins(LessonMethod lesson, int index, int total) {
      if (nanos.getAsLong() - deadline > 0) {
        throw new TimeUp();
      }
      progress.begins(part.label(lesson.id()), played.size(), plans.size());
    }

    @Override
    public void ended(LessonResult result) {
      PartResult described = files.describe(result, part);
      played.put(described.label(), described);
      if (part == SeedKind.VISIBLE) {
        result.measurements().forEach(cost -> costs.add(new Measure(cost.name(), cost.value())));
      }
      try {
        Attempts.save(folder, soFar());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
