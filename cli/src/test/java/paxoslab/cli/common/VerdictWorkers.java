package paxoslab.cli.common;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.Main;
import paxoslab.cli.grade.GradeOneCommand;
import paxoslab.course.Submission;
import paxoslab.course.grading.EndedProcess;
import paxoslab.course.grading.GradingSettings;
import paxoslab.course.grading.Verdicts;
import paxoslab.course.grading.WorkerHeaps;
import paxoslab.course.grading.WorkerLauncher;
import paxoslab.course.results.ResultFolder;

/**
 * Fake workers that run in this process. They recognize the tests' submissions instead of running
 * them.
 */
public final class VerdictWorkers implements WorkerCommands.Factory {
  @Override
  public WorkerLauncher make(Surroundings surroundings, WorkerHeaps memory, List<String> options) {
    return (submission, out, _) ->
        EndedProcess.doing(secret -> {
          try {
            String seed = secret.strip();
            GradingSettings job =
                job(surroundings, options, out, submission, seed.isEmpty() ? null : seed);
            ResultFolder.write(out, Verdicts.of(job, submission));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** What a worker does that is started with these options. */
  public static GradingSettings job(
      Surroundings surroundings,
      List<String> options,
      Path out,
      Submission submission,
      @Nullable String secret)
      throws IOException {
    List<String> command = new ArrayList<>(List.of("grade-one", "--out", out.toString()));
    command.addAll(options);
    command.addAll(List.of("--", submission.path().toString()));
    GradeOneCommand worker = new GradeOneCommand();
    new Main(surroundings).commandLine(List.of(worker)).parseArgs(command.toArray(String[]::new));
    return worker.gradingSettings(secret);
  }

  /** Copies a folder with all that is in it. */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else {
          Files.copy(file, target);
        }
      }
    }
  }
}
