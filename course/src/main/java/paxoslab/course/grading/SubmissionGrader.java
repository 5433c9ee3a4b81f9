package paxoslab.course.grading;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;
import paxoslab.child.ChildCompiler;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.GradedHosts;
import paxoslab.course.Submission;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.Measure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.results.Leaderboard;
import paxoslab.course.results.ResultInputs;
import paxoslab.course.rubric.LabPoints.PartPlan;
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
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.solution.bytecode.Refusal;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * Grades one submission: reads its sources, compiles and scans them, runs the tests, and writes the
 * traces of its bugs. Each test has up to two <i>parts</i>. All tests run first with the seeds that
 * students know, and then, if the staff gave a secret, with seeds derived from it.
 *
 * <p>The student's code never runs in this process, which has the simulator and all checks. One
 * child process compiles the code and runs the peers. A second replays some peers in isolation, to
 * detect those that cheat by communicating outside the simulated network.
 *
 * @param compiler the child process that compiles and then runs the peers
 * @param limits the resource limits of the second child process
 * @param nanos a clock like {@link System#nanoTime}, used only for the time limit
 */
public record SubmissionGrader(
    GradingSettings settings, ChildCompiler compiler, ChildLimits limits, LongSupplier nanos) {
  public interface Progress {
    /** A test part is about to run; {@code index} of {@code total} parts have finished. */
    void begins(String label, int index, int total);
  }

  /** Thrown between two tests when a submission has run out of time. */
  private static final class TimeUp extends RuntimeException {
    TimeUp() {
      super(null, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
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
        sources = readSources(submission);
      } catch (SolutionException e) {
        return settings.notRun(submission, Status.NEEDS_A_LOOK, messageWithoutPath(e, submission));
      }
      Solution solution;
      try {
        solution = compile(submission, sources);
      } catch (SolutionException e) {
        return settings.notRun(
            submission,
            sources.importsMissingLibrary() ? Status.NEEDS_A_LOOK : Status.REFUSED,
            messageWithoutPath(e, submission),
            /* sha256= */ null,
            sources.leftOut());
      }
      if (!solution.refusals().isEmpty()) {
        return settings.notRun(
            submission,
            Status.REFUSED,
            rejectionReason(solution.refusals()),
            solution.sha256(),
            solution.leftOut());
      }
      try (ChildHosts hosts = compiler.hosts(solution);
          ChildHosts replayHosts = new ChildHosts(solution, compiler.jail(), limits)) {
        FailureFiles failureFiles =
            new FailureFiles(folder, settings.gradedPart(), sources.quoted());
        return new TestRunner(
                submission, solution, folder, failureFiles, progress, hosts, replayHosts)
            .grade();
      }
    }
  }

  /**
   * Reads the sources. A lab that runs on a consensus implementation from the staff doesn't need
   * the student's.
   */
  private Sources readSources(Submission submission) {
    Path path = submission.path();
    return switch (settings.assignment()) {
      // Part's own method would take the submission for a project, and read its course file.
      case Part _ -> SolutionFinder.sources(path.toString(), path);
      case LabAssignment(InstalledLab lab) ->
          settings.peers() == null
              ? lab.sources(path.toString(), path)
              : lab.sourcesWithoutBase(path.toString(), path);
    };
  }

  /**
   * Lists the reasons for rejecting a submission, one per line. The first line is a summary,
   * because a table row shows only that line.
   */
  private static String rejectionReason(List<Refusal> refusals) {
    if (refusals.size() == 1) {
      return refusals.getFirst().toString();
    }
    StringBuilder reason = new StringBuilder();
    reason
        .append(refusals.getFirst())
        .append(" (and ")
        .append(refusals.size() - 1)
        .append(" more)");
    refusals.forEach(refusal -> reason.append("\n  ").append(refusal));
    return reason.toString();
  }

  /**
   * Compiles the sources, and puts them on the staff's consensus implementation if the settings
   * name one.
   */
  private Solution compile(Submission submission, Sources sources) {
    boolean hasClients = settings.lessons().stream().anyMatch(LessonMethod::isStore);
    Sources needed = sources.scopedTo(SourceScope.of(hasClients, settings.peers() == null));
    Solution solution = compiler.compile(needed.with(submission.name(), sources.files()));
    return settings.peers() == null ? solution : solution.onPeersOf(settings.peers());
  }

  /** The error message without the path, which would reveal where the staff keep submissions. */
  private static String messageWithoutPath(SolutionException e, Submission submission) {
    String text = String.valueOf(e.getMessage()).replace(submission.path() + ": ", "");
    String name = submission.name() + ": ";
    return (text.startsWith(name) ? text.substring(name.length()) : text).strip();
  }

  /**
   * Runs the tests on a compiled submission. It saves the result after each part, so that finished
   * parts count even if this process is killed.
   */
  private final class TestRunner implements GradingListener {
    private final String name;
    private final ResultInputs inputs;
    private final Solution solution;
    private final Path folder;
    private final FailureFiles failureFiles;
    private final Progress progress;
    private final List<PartPlan> plans = settings.parts();

    /** By label, such as {@code B18 secret}. */
    private final Map<String, PartResult> finishedParts = new HashMap<>();

    /** What the tests measured with the visible seeds, for the leaderboard. */
    private final List<Measure> costs = new ArrayList<>();

    private final long deadline =
        nanos.getAsLong() + TimeUnit.SECONDS.toNanos(settings.limitSeconds());

    /** Runs peers in the first child process. */
    private final ChildHosts hosts;

    /** Wraps {@link #hosts} with the defences against cheating. */
    private final GradedHosts guardedHosts;

    private SeedKind currentKind = SeedKind.VISIBLE;

    TestRunner(
        Submission submission,
        Solution solution,
        Path folder,
        FailureFiles failureFiles,
        Progress progress,
        ChildHosts hosts,
        ChildHosts replayHosts) {
      this.name = submission.name();
      this.inputs = settings.inputs(submission);
      this.solution = solution;
      this.folder = folder;
      this.failureFiles = failureFiles;
      this.progress = progress;
      this.hosts = hosts;
      // The key decides which peers are replayed. Without a secret it is the sources' digest, so
      // any edit changes them.
      String key = Objects.requireNonNullElse(settings.secret(), solution.sha256());

      this.guardedHosts = new GradedHosts(hosts, soloChoice(key), replayHosts);
    }

    GradeResult grade() throws IOException {
      return runAllParts() ? result(/* timeoutReason= */ null) : resultSoFar();
    }

    /** The result to report if the time limit is reached now. */
    private GradeResult resultSoFar() {
      String next =
          plans.stream()
              .map(PartPlan::label)
              .filter(label -> !finishedParts.containsKey(label))
              .findFirst()
              .orElse("the leaderboard");
      return result(
          "the time limit of %d s ended before %s was done; %d of %d test runs finished"
              .formatted(settings.limitSeconds(), next, finishedParts.size(), plans.size()));
    }

    private GradeResult result(@Nullable String timeoutReason) {
      List<PartResult> parts = new ArrayList<>();
      for (PartPlan plan : plans) {
        PartResult notRun = GradingSettings.notRun(plan);
        parts.add(finishedParts.getOrDefault(notRun.label(), notRun));
      }
      return new GradeResult(
          name,
          inputs,
          settings.gradedPart(),
          timeoutReason == null ? Status.GRADED : Status.OUT_OF_TIME,
          timeoutReason,
          solution.sha256(),
          solution.leftOut().stream().map(LeftOut::toString).toList(),
          compiler.jail().describe(),
          guardedHosts.replayCount(),
          parts,
          timeoutReason == null ? leaderboard(parts) : List.of(),
          /* leftOutTests= */ null);
    }

    /**
     * A Paxos peer is measured in extra runs. In other labs, the tests' own measurements count, but
     * only if all visible parts pass, because a wrong protocol can be cheaper.
     */
    private List<Measure> leaderboard(List<PartResult> parts) {
      if (Leaderboard.qualifies(parts)) {
        return Leaderboard.measure(solution, hosts);
      }
      boolean allVisiblePassed =
          parts.stream().allMatch(result -> result.passed() || result.part() == SeedKind.SECRET);
      return allVisiblePassed ? List.copyOf(costs) : List.of();
    }

    /** Runs all test parts; returns false if time ran out. */
    private boolean runAllParts() throws IOException {
      try {
        for (SeedKind kind : SeedKind.values()) {
          currentKind = kind;
          List<LessonMethod> lessons =
              plans.stream().filter(plan -> plan.seedKind() == kind).map(PartPlan::test).toList();
          Map<String, List<Long>> seeds = new LinkedHashMap<>();
          lessons.forEach(lesson -> seeds.put(lesson.id(), seeds(lesson, kind)));
          new Grader(solution, RunOptions.seeds(seeds), guardedHosts).grade(lessons, this);
        }
        return true;
      } catch (TimeUp _) {
        return false;
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }

    /** Picks the peers to replay in isolation. */
    private SoloChoice soloChoice(String key) {
      Map<SoloChoice.Run, Integer> peerCounts = new HashMap<>();
      for (PartPlan plan : plans) {
        LessonMethod lesson = plan.test();
        for (long seed : seeds(lesson, plan.seedKind())) {
          // A test's number of peers may depend on the seed.
          peerCounts.put(new SoloChoice.Run(lesson.id(), seed), lesson.under(seed).peers());
        }
      }
      return new SoloChoice(key, settings.rubric().soloPeers(), peerCounts);
    }

    private List<Long> seeds(LessonMethod lesson, SeedKind kind) {
      String secret = settings.secret();
      return kind == SeedKind.SECRET && secret != null
          ? new SecretSeeds(secret).seedsFor(lesson.id(), lesson.seeds())
          : LongStream.rangeClosed(1, lesson.seeds()).boxed().toList();
    }

    @Override
    public void begins(LessonMethod lesson, int index, int total) {
      if (nanos.getAsLong() - deadline > 0) {
        throw new TimeUp();
      }
      progress.begins(currentKind.label(lesson.id()), finishedParts.size(), plans.size());
    }

    @Override
    public void ended(LessonResult result) {
      PartResult described = failureFiles.describe(result, currentKind);
      finishedParts.put(described.label(), described);
      if (currentKind == SeedKind.VISIBLE) {
        result.measurements().forEach(cost -> costs.add(new Measure(cost.name(), cost.value())));
      }
      Uncheck.run(() -> GradingAttempts.save(folder, resultSoFar()));
    }
  }
}
