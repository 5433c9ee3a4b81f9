package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.function.IORunnable;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Surroundings;
import paxoslab.os.HeldFiles;
import paxoslab.report.Grading;
import paxoslab.report.LastPoints;
import paxoslab.report.LastResults;
import paxoslab.report.TraceFolder;
import paxoslab.report.WhyFile;
import paxoslab.runner.LessonResult;
import paxoslab.runner.RunOptions;

/**
 * Writes the files that a {@link TestRound} leaves in the output folder: traces, results, points,
 * and the detailed report that {@code ./lab why} reads.
 *
 * <p>A failed write must not keep the user from seeing the report. So this class remembers the
 * first error, and the round rethrows it at the end.
 */
final class RoundFiles {
  private final TestRequest request;
  private final TraceFolder traces;
  private final LastResults results;
  private final Path pointsFile;
  private final List<WhyFile> whyFiles = new ArrayList<>();
  private @Nullable IOException firstError;

  RoundFiles(Surroundings surroundings, TestRequest request) {
    this.request = request;
    traces = new TraceFolder(TraceFolder.of(surroundings.root()));
    results = new LastResults(surroundings.output().resolve("results.json"));
    pointsFile = surroundings.output().resolve("points.json");
    if (!request.keepsReport()) {
      whyFiles.add(WhyFile.in(surroundings.output()));
    }
    if (request.isWatched()) {
      whyFiles.add(WatchLoop.whyFileOfProcess(surroundings));
    }
  }

  TraceFolder traces() {
    return traces;
  }

  /**
   * Removes the previous round's results and report, so that they can't be mistaken for this
   * round's.
   */
  void clearPreviousRound() {
    if (request.isGraded()) {
      tryWrite(results::putAside);
    }
    whyFiles.forEach(file -> tryWrite(file::delete));
  }

  /** Marks the reports for {@code ./lab why} as in progress, and returns them. */
  List<WhyFile> beginWhyFiles() {
    whyFiles.forEach(file -> tryWrite(file::begin));
    return whyFiles;
  }

  void saveTraces(LessonResult result) {
    tryWrite(() -> traces.put(result, request.options().keepTraces()));
  }

  /**
   * Saves the results of a complete round, and returns the report's text, if any, on points lost
   * since the previous round.
   */
  String saveResults(Grading grading, String json, RunOptions options) {
    tryWrite(() -> results.replace(json));
    // Points from other seeds, or from somebody else's consensus code, can't be compared between
    // rounds.
    boolean isComparable =
        options.hasDefaultSeeds() && request.labs().stream().allMatch(lab -> lab.base() == null);
    StringBuilder lostPoints = new StringBuilder();
    if (isComparable) {
      tryWrite(() -> lostPoints.append(new LastPoints(pointsFile).update(grading)));
    } else {
      tryWrite(() -> HeldFiles.delete(pointsFile));
    }
    return lostPoints.toString();
  }

  /** Runs a write, and defers its error until {@link #rethrowFirstError}. */
  void tryWrite(IORunnable write) {
    try {
      write.run();
    } catch (IOException e) {
      if (firstError == null) {
        firstError = e;
      }
    }
  }

  void rethrowFirstError() throws IOException {
    if (firstError != null) {
      throw firstError;
    }
  }
}
