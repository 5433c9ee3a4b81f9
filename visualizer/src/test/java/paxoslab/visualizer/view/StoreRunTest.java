package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import javafx.scene.control.ToggleButton;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.StoreSample;
import paxoslab.visualizer.view.run.LanesView;

/** A store's run is shown as its clients saw it, and the servers' messages appear on request. */
class StoreRunTest {
  @TempDir static Path shared;

  @Test
  void messagesButtonRevealsTheMessagesBetweenServers() throws Exception {
    Toolkit.inWindow(
        shared,
        pane -> {
          Toolkit.show(pane, StoreSample.staleRead());
          Toolkit.layout(pane);
          LanesView lanes = pane.screens.desk.diagram;
          ToggleButton paxos = (ToggleButton) lanes.lookup("#messages");
          assertThat(paxos.isVisible()).isTrue();
          paxos.fire();
          assertThat(lanes.diagram()).isNotSameAs(pane.run().diagram());
          Toolkit.show(pane, Samples.brokenPromise());
          assertThat(paxos.isVisible()).isFalse();
          assertThat(lanes.diagram()).isSameAs(pane.run().diagram());
        });
  }

  @Test
  void messagesButtonExpandsTheGroupsOfAShardedStore() throws Exception {
    Path run = ProjectRoot.ofProcess().resolve("labs/shards/gallery/append-twice.jsonl");
    Trace trace = TraceFile.open(run).trace();
    Toolkit.inWindow(
        shared,
        pane -> {
          Toolkit.show(pane, trace);
          LanesView lanes = pane.screens.desk.diagram;
          ToggleButton servers = (ToggleButton) lanes.lookup("#messages");
          assertThat(servers.isVisible()).isTrue();
          servers.fire();
          assertThat(lanes.diagram()).isNotSameAs(pane.run().diagram());
        });
  }
}
