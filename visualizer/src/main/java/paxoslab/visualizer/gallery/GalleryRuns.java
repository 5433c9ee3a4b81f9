package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.FileErrors;
import paxoslab.cli.run.Debuggers;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.explore.Scope;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.LiveCluster;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.visualizer.branch.NoWhatIfException;
import paxoslab.visualizer.branch.Scenario;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.cluster.live.LectureCode;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;

/**
 * Finds the code behind a lecture, which is a recorded run from the gallery. A lecture's trace
 * doesn't name its solution, but changing or debugging the run requires executing it again. So this
 * class matches the trace's header against the built-in {@link Exhibit}s and the runs of the labs'
 * {@link LectureScript}s.
 */
public final class GalleryRuns {
  private GalleryRuns() {}

  /**
   * Prepares to rerun a trace with changes, such as a lost message. A lecture runs on its own code
   * unless the user names a solution.
   */
  public static WhatIf whatIf(Trace trace, @Nullable String solution, SandboxPolicy sandbox)
      throws NoWhatIfException {
    Path root = sandbox.root();
    Header header = trace.header();
    LectureCode code = solution == null ? findLectureCode(header, root).orElse(null) : null;
    if (code != null && LiveCluster.isId(header.scenario())) {
      LiveCluster cluster = LiveSession.cluster(header, root);
      return WhatIf.of(trace, code.solution(), commands -> code.run(cluster, commands));
    } else if (code != null) {
      return WhatIf.of(trace, code.solution(), code::replay);
    } else if (solution == null
        && header.solution() == null
        && (Labs.names(root).contains(header.lab())
            || !Files.isDirectory(root.resolve(SolutionFinder.REFERENCE_SOURCES)))) {
      throw new NoWhatIfException(
          "This lecture is only a recording, so it can't be changed. \"What if\" works in the runs of your own tests.");
    }
    return WhatIf.of(trace, solution, sandbox);
  }

  /** Opens a run's debugger. A live run that continues a lecture gets that lecture's code. */
  public static Debugger debugger(Trace trace, @Nullable String solution, SandboxPolicy sandbox)
      throws DebugException {
    Path root = sandbox.root();
    Header header = trace.header();
    Optional<LectureCode> code =
        LiveCluster.isId(header.scenario()) ? findLectureCode(header, root) : Optional.empty();
    return code.isPresent()
        ? code.get().debugger(LiveSession.cluster(header, root), trace)
        : Debuggers.open(trace, solution, sandbox);
  }

  /**
   * The code of a lecture, or of a live run that continues one. It is empty for any other run, and
   * in a student's tree, which has neither the scripts nor the seeded bugs.
   *
   * @throws SolutionException if that code can't be read or compiled
   */
  public static Optional<LectureCode> findLectureCode(Header run, Path root) {
    if (run.solution() != null && !run.params().containsKey(LectureCode.PARAMETER)) {
      return Optional.empty();
    }
    try {
      if (!run.lab().isEmpty()) {
        return Labs.names(root).contains(run.lab())
            ? scriptCode(run, Labs.find(run, root), root)
            : Optional.empty();
      }
      for (Exhibit exhibit : Exhibit.ALL) {
        if (belongsToLecture(run, exhibit.number(), exhibit.title())
            && ExhibitRecorder.canRecord(root)) {
          return Optional.of(exhibitCode(exhibit, root));
        }
      }
      return scriptCode(run, null, root);
    } catch (IOException e) {
      throw new SolutionException("can't read the lecture's code: " + FileErrors.describe(e));
    }
  }

  private static boolean belongsToLecture(Header run, String scenario, String title) {
    return title.equals(run.params().get(LectureCode.PARAMETER))
        || (title.equals(run.title()) && scenario.equals(run.scenario()));
  }

  private static LectureCode exhibitCode(Exhibit exhibit, Path root) throws IOException {
    Sources sources = new ExhibitRecorder(root).sources(exhibit);
    Solution peers = SolutionFinder.compile(sources, root);
    Scope duel = exhibit.duel();
    Scenario scenario =
        duel == null
            ? Scenario.of(ExhibitScenes.forExhibit(exhibit), peers)
            : recorded -> ExhibitRecorder.replayDuel(peers, duel, recorded);
    Map<String, String> params = exhibit.isPaxos() ? Map.of() : Timeline.NO_BALLOTS;
    return new LectureCode(
        exhibit.title(), sources, peers, scenario, toleratedRules(exhibit), params);
  }

  /**
   * The rules whose violation doesn't end the run. An exhibit that a search found, or that runs a
   * simpler protocol than Paxos, continues until two peers disagree.
   */
  private static Set<String> toleratedRules(Exhibit exhibit) {
    if (exhibit.duel() == null && exhibit.isPaxos()) {
      return ExhibitScenes.forExhibit(exhibit).noted();
    }
    return Rules.ALL.stream()
        .map(RuleEntry::id)
        .filter(rule -> !ExhibitRecorder.AGREEMENT_RULES.contains(rule))
        .collect(Collectors.toSet());
  }

  /**
   * Finds the run's test and seeded bug in a lab's scripts, or in the course's if the lab is null.
   */
  private static Optional<LectureCode> scriptCode(Header run, @Nullable InstalledLab lab, Path root)
      throws IOException {
    GalleryFolders folders = GalleryFolders.of(lab, root);
    ScriptedRuns scripted = new ScriptedRuns(root, _ -> {});
    for (Path file : folders.scriptFiles()) {
      Path trace = folders.traceFile(GalleryFolders.baseName(file));
      Header lecture = Files.isRegularFile(trace) ? TraceFile.header(trace) : null;
      if (lecture == null) {
        continue;
      }
      boolean matchesLecture = belongsToLecture(run, lecture.scenario(), lecture.title());
      boolean sameTestAndSeed =
          run.scenario().equals(lecture.scenario()) && run.seed() == lecture.seed();
      if (!matchesLecture && !sameTestAndSeed) {
        continue;
      }
      LectureScript script = LectureScript.read(file);
      LessonMethod test = scripted.findTest(script.testId(), lab);
      // A copy that was saved before the script had a title carries the test's title.
      if (matchesLecture || run.title().equals(test.title())) {
        Sources sources = scripted.sources(script.seededBug(), test);
        Solution servers = SolutionFinder.compile(sources, root);
        return Optional.of(
            new LectureCode(
                lecture.title(),
                sources,
                servers,
                Scenario.of(test, servers),
                test.noted(),
                Map.of()));
      }
    }
    return Optional.empty();
  }
}
