package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.visualizer.view.Toolkit.whatIf;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.solution.Solution;
import paxoslab.trace.Trace;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.state.Acceptors;

/** The window of a run in which instance 1 is stuck, and whose last events concern instance 0. */
@Tag("slow")
class StallScreensTest {
  @TempDir private Path directory;

  @Test
  void theWindowIsAboutTheStuckInstanceAndGivesNoVerdictOnAChangedRun() throws Exception {
    Solution solution = Runs.faulty("proposer-ignores-timeouts");
    Trace trace = Runs.of("A03", solution);
    Timeline run = new Timeline(trace);
    assertThat(Acceptors.of(run).lastInstance(run.size() - 1)).isZero();
    assertThat(Acceptors.stalledInstance(run)).isOne();
    assertThat(EventSelection.of(run).forViolation(trace.failure().orElseThrow()).stream())
        .noneMatch(index -> Acceptors.of(run).instance(index) == 0);

    CompletableFuture<LabPane> created = new CompletableFuture<>();
    Toolkit.onScreen(() -> {
      LabPane pane = Toolkit.window(directory, directory, any -> WhatIf.of(any, solution));
      Toolkit.show(pane, trace);
      pane.player.goTo(run.size() - 1);
      created.complete(pane);
    });
    LabPane pane = created.join();
    WhatIfControllerTest.press(pane, KeyCode.W);
    assertThat(pane.notice.label.getText()).contains("Instance 1");
    WhatIfControllerTest.press(pane, KeyCode.DIGIT4);

    assertThat(whatIf(pane).heading()).contains("no verdict");
  }
}
