package paxoslab.visualizer.cluster.live;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.UserError;
import paxoslab.course.CourseException;
import paxoslab.diagnose.Hints;
import paxoslab.explore.LiveScript;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionException;
import paxoslab.store.Assignment;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.ClusterHeadlines;
import paxoslab.visualizer.cluster.RunAnimation;
import paxoslab.visualizer.cluster.ViolationText;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * A run whose analyses are all computed, so that no frame has to wait for one.
 *
 * @param end the virtual microsecond up to which it has been computed
 * @param violation the explanation of the run's violation; null if it has none
 */
public record PreparedRun(Timeline timeline, long end, @Nullable ViolationText violation) {
  /** Analyses a run. Too slow for the UI thread. */
  public static PreparedRun of(Trace trace, Path root) {
    Timeline run = new Timeline(trace);
    // These calls fill the timeline's caches.
    RunAnimation.of(run);
    ClusterHeadlines.findAll(run);
    for (int lane = 0; lane < run.laneNames().size(); lane++) {
      Protocol.of(run).node(run.size() - 1, lane);
    }
    long lastEventTime = run.size() == 0 ? 0 : run.time(run.size() - 1);
    if (trace.failure().isEmpty()) {
      return new PreparedRun(
          run, Math.max(lastEventTime, LiveScript.endMicros(trace.choiceValues())), null);
    }
    Header header = trace.header();
    ViolationText text =
        ViolationText.of(run, RunSources.find(header), hints(header, root)).orElse(null);
    return new PreparedRun(run, lastEventTime, text);
  }

  /**
   * The course's hint setting for a run. The visualizer reports a broken course file at startup.
   */
  public static Hints hints(Header header, Path root) {
    try {
      return CourseFile.ofProject(root).hints(findTest(header, root));
    } catch (IOException | CourseException | UserError _) {
      return Hints.FULL;
    }
  }

  private static List<LessonMethod> findTest(Header header, Path root) {
    try {
      return Assignment.of(header, root).lesson(header.scenario(), root).stream().toList();
    } catch (SolutionException _) {
      return List.of();
    }
  }

  public RunAnimation motion() {
    return RunAnimation.of(timeline);
  }
}
