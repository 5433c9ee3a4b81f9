package paxoslab.cli.grade;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.child.ChildCompiler;
import paxoslab.child.ChildLimits;
import paxoslab.child.ChildStartException;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.course.Submission;
import paxoslab.course.download.Submissions;
import paxoslab.course.grading.BetterBaseGrader;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.SubmissionGrader;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.course.results.GradeResult;
import paxoslab.util.Daemons;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The hidden command {@code ./lab grade-one}, which {@code ./lab grade} starts as a worker process
 * for each submission. The student's code is compiled and run in a further, sandboxed child
 * process.
 */
@Command(
    name = "grade-one",
    hidden = true,
    description = "Grade one submission in this process, and write its result.json.",
    footer = {
      "",
      "The result file is written whole or not at all; traces are written beside it.",
      "Exit status: 0 it was written, 2 the command could not run, 3 the grader",
      "can't start the process in which peers run."
    })
public final class GradeOneCommand extends LabCommand {
  @Parameters(paramLabel = "SUBMISSION", description = "A directory, zip or tar.")
  private Path path;

  @Option(
      names = "--out",
      required = true,
      paramLabel = "FILE",
      description = "The result file to write.")
  @SuppressWarnings("NullAway.Init") // required, so picocli sets it
  private Path out;

  @Option(
      names = "--worker",
      description =
          "Read the secret from the first line of the input, stop when the input ends, and print"
              + " progress.")
  private boolean worker;

  @Mixin private CourseOptions options = new CourseOptions();

  @Mixin private GraderSandbox sandbox = new GraderSandbox();

  @Override
  public Integer call() throws IOException {
    String seed = worker ? secretFromInput() : null;
    Submission submission = Submissions.fromPaths(List.of(file(path))).getFirst();
    GradingSettings settings = gradingSettings(seed);
    Path resultFile = file(out).toAbsolutePath();
    Path folder = Objects.requireNonNullElse(resultFile.getParent(), resultFile);
    Files.createDirectories(folder);
    ChildLimits limits = ChildLimits.DEFAULT.withHeap(options.memory().childMegabytes());
    try {
      // With "--base better", this may grade twice: on the student's consensus code and on the
      // reference.
      BetterBaseGrader.grade(
          settings,
          resultFile,
          (attemptSettings, traceFolder) ->
              grade(attemptSettings, submission, limits, traceFolder));
    } catch (CannotRunPeers e) {
      err().println(e.getMessage());
      return WorkerLauncher.CANNOT_RUN_PEERS;
    }
    return ExitStatus.PASSED;
  }

  /**
   * Thrown if the child process can't start or has no sandbox, before any submitted code has run.
   */
  private static final class CannotRunPeers extends RuntimeException {
    CannotRunPeers(ChildStartException cause) {
      super(cause.getMessage(), cause);
    }

    CannotRunPeers(String reason) {
      super(reason);
    }
  }

  private GradeResult grade(
      GradingSettings settings, Submission submission, ChildLimits limits, Path traceFolder)
      throws IOException {
    ChildCompiler started;
    try {
      started = ChildCompiler.inBestJail(limits);
    } catch (ChildStartException e) {
      throw new CannotRunPeers(e);
    }
    try (ChildCompiler compiler = started) {
      if (!sandbox.accepts(compiler.jail())) {
        throw new CannotRunPeers(compiler.jail().refusal("a submission"));
      }
      return new SubmissionGrader(settings, compiler, limits, System::nanoTime)
          .grade(submission, traceFolder, this::progress);
    }
  }

  /** The grading settings; {@code seed} is the course's secret, or null. */
  public GradingSettings gradingSettings(@Nullable String seed) throws IOException {
    return options.gradingSettings(options.readLab(), seed);
  }

  private void progress(String label, int index, int total) {
    if (worker) {
      out().println("lesson " + index + " " + total + " " + label);
    }
  }

  /**
   * Reads the secret from the first line of the input, and starts a thread that waits for the
   * input's end.
   */
  private static @Nullable String secretFromInput() throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    String line = in.readLine();
    Daemons.start("lab-grade-parent", () -> haltWhenClosed(in));
    return line == null || line.isEmpty() ? null : line;
  }

  /** Halts this worker when its input closes, which means that the parent process has died. */
  private static void haltWhenClosed(Reader in) {
    try {
      in.transferTo(Writer.nullWriter());
    } catch (IOException _) {
      // Unreadable input counts as closed.
    }
    Runtime.getRuntime().halt(ExitStatus.CANNOT_RUN);
  }
}
