package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;
import paxoslab.visualizer.playback.Timeline;

/** The actions in recorded runs of labs with leaders or replica groups. */
@Tag("slow")
class LabActionsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static Timeline recorded(String name) throws IOException {
    Trace trace = TraceReader.read(ROOT.resolve("engine/src/test/released/" + name)).trace();
    Labs.tryLoad(trace.header().lab(), ROOT);
    return new Timeline(trace);
  }

  /** The events at which a server changes its role or its log. */
  private static List<Integer> changes(String name) throws IOException {
    Timeline run = recorded(name);
    return NodeActions.find(run).stream()
        .filter(action -> action.kind() == Action.Kind.CHANGE && !run.isClient(action.lane()))
        .map(Action::index)
        .toList();
  }

  @Test
  void serverHasAStepWhenItLeadsANewViewAndWhenItStepsDown() throws IOException {
    // b0 leads views 1 and 2, b1 leads view 3, b0 steps down, and b1 leads view 4.
    assertThat(changes("cc2603f9b/runs/V08-1.jsonl.gz")).containsExactly(6, 16, 259, 513, 514);
  }

  @Test
  void onlyTheLeadersCommitsAreSteps() throws IOException {
    // s1 leads and commits two entries, and then s2 leads.
    assertThat(changes("cc2603f9b/runs/H12-1.jsonl.gz")).startsWith(57, 103, 126, 234);
  }

  @Test
  void pollsThatBringNothingNewAreCounted() throws IOException {
    Timeline run = recorded("cc2603f9b/runs/V08-1.jsonl.gz");
    assertThat(ReplayPart.allOf(run).getFirst().omitted().values())
        .anyMatch(attempt -> !run.isClient(run.lane(attempt.start())));
  }
}
