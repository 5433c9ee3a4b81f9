package paxoslab.visualizer.gallery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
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

/** Finds the solution and scenario behind a gallery run, whose trace doesn't name its solution. */
public final class GalleryRuns {
  private GalleryRuns() {}

  /** Prepares a run for branching, with its lecture's code unless the user names a solution. */
  public static WhatIf whatIf(Trace trace, @Nullable String solution, Path root)
      throws NoWhatIfException {
    Header header = trace.header();
    LectureCode code = solution == null ? code(header, root).orElse(null) : null;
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
    return WhatIf.of(trace, solution, root);
  }

  /** Opens a run's debugger. A live run that continues a lecture gets that lecture's code. */
  public static Debugger debugger(Trace trace, @Nullable String solution, Path root)
      throws DebugException {
    Header header = trace.header();
    Optional<LectureCode> code =
        LiveCluster.isId(header.scenario()) ? code(header, root) : Optional.empty();
    return code.isPresent()
        ? code.get().debugger(LiveSession.cluster(header, root), trace)
        : Debuggers.open(trace, solution, root);
  }

  /**
   * The code of a lecture, or of a live run that continues one. It is empty for any other run, and
   * in a student's tree, which has neither the scripts nor the seeded bugs.
   *
   * @throws SolutionException if that code can't be read or compiled
   */
  public static Optional<LectureCode> code(Header run, Path root) {
    if (run.solution() != null && !run.params().containsKey(LectureCode.PARAMETER)) {
      return Optional.empty();
    }
    try {
      if (!run.lab().isEmpty()) {
        return Labs.names(root).contains(run.lab())
            ? scripted(run, Labs.find(run, root), root)
            : Optional.empty();
      }
      for (Exhibit exhibit : Exhibit.ALL) {
        if (isOf(run, exhibit.number(), exhibit.title()) && Recorder.isPossible(root)) {
          return Optional.of(exhibited(exhibit, root));
        }
      }
      return scripted(run, null, root);
    } catch (IOException e) {
      throw new SolutionException("can't read the lecture's code: " + FileErrors.inWords(e));
    }
  }

  private static boolean isOf(Header run, String scenario, String title) {
    return title.equals(run.params().get(LectureCode.PARAMETER))
        || (title.equals(run.title()) && scenario.equals(run.scenario()));
  }

  private static LectureCode exhibited(Exhibit exhibit, Path root) throws IOException {
    Sources sources = new Recorder(root).sources(exhibit);
    Solution peers = SolutionFinder.compile(sources, root);
    Scope duel = exhibit.duel();
    Scenario scenario =
        duel == null
            ? Scenario.of(Scenes.of(exhibit), peers)
            : recorded -> Recorder.replayDuel(peers, duel, recorded);
    Map<String, String> params = exhibit.isPaxos() ? Map.of() : Timeline.NO_BALLOTS;
    return new LectureCode(exhibit.title(), sources, peers, scenario, tolerated(exhibit), params);
  }

  /** A duel, or a protocol before Paxos, runs until two peers disagree. */
  private static Set<String> tolerated(Exhibit exhibit) {
    if (exhibit.duel() == null && exhibit.isPaxos()) {
      return Scenes.of(exhibit).noted();
    }
    return Rules.ALL.stream()
        .map(RuleEntry::id)
        .filter(rule -> !Recorder.AGREEMENT.contains(rule))
        .collect(Collectors.toSet());
  }

  /** Finds the test and the seeded bug among a lab's scripts, or for null among the course's. */
  private static Optional<LectureCode> scripted(Header run, @Nullable InstalledLab lab, Path root)
      throws IOException {
    GalleryFolders folders = GalleryFolders.of(lab, root);
    ScriptedRuns scripted = new ScriptedRuns(root, any -> {});
    for (Path file : folders.scriptFiles()) {
      Path trace = folders.run(GalleryFolders.name(file));
      Header lecture = Files.isRegularFile(trace) ? TraceFile.header(trace) : null;
      if (lecture == null) {
        continue;
      }
      boolean named = isOf(run, lecture.scenario(), lecture.title());
      if (!named && !(run.scenario().equals(lecture.scenario()) && run.seed() == lecture.seed())) {
        continue;
      }
      Script script = Script.read(file);
      LessonMethod test = scripted.lesson(script.lesson(), lab);
      // A copy that was saved before the script had a title has the test's.
      if (named || run.title().equals(test.title())) {
        Sources sources = scripted.sources(script.fault(), test);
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
