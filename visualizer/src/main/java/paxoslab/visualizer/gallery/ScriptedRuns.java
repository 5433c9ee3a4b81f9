package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.LessonChoice;
import paxoslab.cli.common.UserError;
import paxoslab.config.Nearest;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.report.Shell;
import paxoslab.runner.FailureShortener;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.OwnLessons;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;
import paxoslab.util.files.OutputFolder;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;

/**
 * Records the gallery runs that are described by a {@link LectureScript}. A script names a test,
 * optionally a seeded bug, and the events at which a lecture pauses to show a note.
 *
 * <p>The events of a run depend on its seed. So this class runs the test on the reference solution,
 * with the bug if there is one, and tries seeds until a run has all of the script's events in
 * order. It then writes that run's trace, notes and image.
 *
 * <p>Throughout this class, a null lab stands for Paxos and the course's own tests, which have no
 * folder in {@code labs}.
 *
 * @param root the project root
 * @param progress receives the name of the test and seed being run
 */
record ScriptedRuns(Path root, Consumer<String> progress) {
  /** The search for a seed gives up after this many runs. */
  private static final long MAX_SEEDS = 1_000;

  /** The search also gives up once its runs have this many events in total. */
  private static final long MAX_EVENTS = 200_000;

  /** Each run counts as at least this many events, which enforces {@link #MAX_SEEDS}. */
  private static final long MIN_EVENTS_PER_RUN = MAX_EVENTS / MAX_SEEDS;

  /** The number of captions suggested for a text that no run contains. */
  private static final int MAX_SUGGESTIONS = 5;

  /**
   * A run that was written.
   *
   * @param file its trace
   * @param script its script file
   * @param match the script's events, as located in the run
   */
  record SavedRun(Path file, Path script, ScriptMatch match) {}

  /**
   * Records all scripts again. Each keeps its seed if that still produces all of its events.
   *
   * @param onRecorded receives each run as soon as it is written
   * @param onError receives the reason for each script that can't be recorded
   */
  void recordAll(Consumer<SavedRun> onRecorded, Consumer<String> onError) throws IOException {
    List<@Nullable InstalledLab> labs = new ArrayList<>();
    Labs.names(root).forEach(name -> labs.add(Labs.find(name, root)));
    labs.add(null); // Paxos and the course's own tests
    for (InstalledLab lab : labs) {
      GalleryFolders folders = GalleryFolders.of(lab, root);
      for (Path script : folders.scriptFiles()) {
        try {
          onRecorded.accept(recordInGallery(LectureScript.read(script), script, lab));
        } catch (UserError e) {
          onError.accept(e.getMessage());
        }
      }
    }
  }

  /** Records a new script's run, and saves the script for later recordings. */
  SavedRun add(LectureScript script) throws IOException {
    LessonMethod firstWithId = findTest(script.testId(), /* lab= */ null);
    // If several labs have this id, choose the same test as "./lab test" would. That command
    // doesn't know scenes, which are tests written only for the gallery.
    LessonMethod test =
        firstWithId.isScene()
            ? firstWithId
            : LessonChoice.of(root, List.of(firstWithId.id())).getFirst();
    GalleryFolders folders = GalleryFolders.of(test.lab(), root);
    String name = folders.newName(script.title().isEmpty() ? test.title() : script.title(), root);
    Path scriptFile = folders.scriptFile(name);
    SavedRun written = recordInGallery(script, scriptFile, test.lab());
    written.match().resolvedScript().write(scriptFile);
    return written;
  }

  private SavedRun recordInGallery(
      LectureScript script, Path scriptFile, @Nullable InstalledLab lab) throws IOException {
    Path trace = GalleryFolders.of(lab, root).traceFile(GalleryFolders.baseName(scriptFile));
    ScriptMatch match = record(script, lab, trace);
    if (lab == null) {
      new CourseGallery(root, progress).writePage();
    }
    return new SavedRun(trace, scriptFile, match);
  }

  /** Writes a script's run to a file, with its notes and its image beside it. */
  ScriptMatch record(LectureScript script, @Nullable InstalledLab lab, Path trace)
      throws IOException {
    long seed = Files.exists(trace) ? TraceFile.header(trace).seed() : 1;
    ScriptMatch match = findRun(script, findTest(script.testId(), lab), seed);
    Notes.writeShipped(trace.resolveSibling(trace.getFileName() + ".notes.json"), match.notes());
    GalleryFolders.write(trace, ExhibitRecorder.anonymized(match.trace(), script.title()));
    return match;
  }

  /**
   * Finds the test with this id in a lab. If the lab is null, it searches the course's own tests,
   * then those of Paxos, then the other labs, and returns the first match.
   */
  LessonMethod findTest(String id, @Nullable InstalledLab lab) {
    List<LessonMethod> candidates =
        new ArrayList<>(lab == null ? Part.all() : LessonMethod.withScenes(lab));
    if (lab == null) {
      candidates.addAll(0, OwnLessons.ofCourse(root, Labs.courseFile(root)));
      LessonChoice.labs(root)
          .forEach(name -> candidates.addAll(LessonMethod.withScenes(Labs.find(name, root))));
    }
    for (LessonMethod test : candidates) {
      if (test.id().equalsIgnoreCase(id)) {
        return test;
      }
    }
    String suggestion = Nearest.of(id, candidates.stream().map(LessonMethod::id).toList());
    throw new UserError(
        "no file and no test %s; did you mean the test %s?".formatted(id, suggestion));
  }

  /**
   * Runs a script's test with one seed after another, until a run has all of the script's events.
   *
   * @param preferredSeed the seed to try before 1, 2, 3 and so on, so that an existing recording
   *     stays the same if it still matches
   * @throws UserError if no run has all events
   */
  ScriptMatch findRun(LectureScript script, LessonMethod test, long preferredSeed)
      throws IOException {
    boolean shouldPass = script.seededBug().isEmpty();
    Solution solution = SolutionFinder.compile(sources(script.seededBug(), test), root);
    @Nullable ScriptMatch bestMatch = null;
    long attempt = 0;
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(solution, pool);
      long totalEvents = 0;
      while (totalEvents < MAX_EVENTS) {
        long seed = attempt == 0 ? preferredSeed : attempt;
        progress.accept("%s, seed %d".formatted(test.id(), seed));
        SeedRun run = runner.run(test, seed);
        attempt++;
        totalEvents += Math.max(MIN_EVENTS_PER_RUN, run.events());
        if (run.passed() == shouldPass && run.events() > 0) {
          ScriptMatch match = new ScriptMatch(script, run.trace());
          if (match.missingQuery() == null) {
            return shouldPass ? match : shortenedRun(script, runner, test, run);
          } else if (bestMatch == null || match.notes().size() > bestMatch.notes().size()) {
            bestMatch = match;
          }
        }
      }
    }
    throw noMatchingRunError(script, test, attempt - 1, bestMatch);
  }

  /**
   * Shortens a failing run as a test report would. If the shorter run lacks one of the script's
   * events, the full run is used instead.
   */
  private static ScriptMatch shortenedRun(
      LectureScript script, LessonRunner runner, LessonMethod test, SeedRun failing) {
    RunOptions onlyFailingSeed =
        new RunOptions(/* seeds= */ 0, failing.seed(), /* keepTraces= */ true);
    LessonResult fullRun = runner.run(test, onlyFailingSeed);
    Trace shortenedTrace = new FailureShortener().shorten(runner, fullRun).told().orElseThrow();
    ScriptMatch match = new ScriptMatch(script, shortenedTrace);
    return match.missingQuery() == null
        ? match
        : new ScriptMatch(script, fullRun.firstFailure().orElseThrow().trace());
  }

  /**
   * Explains why the search failed, and saves the closest run so that the user can inspect it.
   *
   * @param bestMatch the run that matched the most notes; null if no run passed or failed as
   *     expected
   */
  private UserError noMatchingRunError(
      LectureScript script, LessonMethod test, long seeds, @Nullable ScriptMatch bestMatch)
      throws IOException {
    if (bestMatch == null) {
      String why =
          script.seededBug().isEmpty() ? "fails" : "passes in spite of " + script.seededBug();
      return new UserError("%s %s under each of %d seeds".formatted(test.id(), why, seeds));
    }
    Path file = OutputFolder.locate(root).resolve(test.id() + "-nearest.jsonl");
    TraceWriter.write(file, bestMatch.trace());
    String after = bestMatch.notes().isEmpty() ? "" : " after the moments before it";
    String sentences = String.join("\n  ", bestMatch.suggestions(MAX_SUGGESTIONS));
    Path displayedPath = file.startsWith(root) ? root.relativize(file) : file;
    return new UserError(
        "no run of %s under %d seeds shows \"%s\"%s. The nearest sentences are\n  %s\nSee all of them: ./lab view %s"
            .formatted(
                test.id(),
                seeds,
                bestMatch.missingQuery(),
                after,
                sentences,
                Shell.ofProcess().path(displayedPath)));
  }

  /** The reference solution, with the named seeded bug unless the name is empty. */
  Sources sources(String seededBug, LessonMethod test) {
    Assignment assignment = Assignment.of(test);
    if (seededBug.isEmpty()) {
      return assignment.sources(InstalledLab.REFERENCE, root);
    }
    Path file = assignment.seededBugFolder(root).resolve(seededBug + ".fault");
    if (!Files.isRegularFile(file)) {
      throw new UserError(
          "no seeded bug %s; \"./lab faults %s--list\" names all"
              .formatted(
                  seededBug, assignment instanceof Part ? "" : "--lab " + assignment.name() + " "));
    }
    FaultTrial trial = new FaultTrial(assignment.referenceInStudentPackage(root), List.of());
    return trial.brokenSources(FaultFile.read(file));
  }
}
