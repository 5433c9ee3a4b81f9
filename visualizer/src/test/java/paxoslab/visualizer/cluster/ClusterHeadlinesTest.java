package paxoslab.visualizer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.protocol.Protocol;

class ClusterHeadlinesTest {
  private static Timeline run(String name) throws IOException {
    return new Timeline(
        TraceFile.open(ProjectRoot.ofProcess().resolve("docs/gallery/" + name + ".jsonl")).trace());
  }

  private static List<String> headlines(Timeline run) {
    return ClusterHeadlines.findAll(run).stream().map(ClusterHeadlines.Item::text).toList();
  }

  @Test
  void aProposerThatCatchesUpRetriesAndAdoptsTheChosenValue() throws IOException {
    assertThat(headlines(run("07-partition")))
        .filteredOn(text -> text.matches(".*(majority|retries|adopts).*"))
        .containsExactly(
            "A majority has accepted \"together\" in instance 0: it is chosen",
            "p0, preempted by p1, retries with ballot 6",
            "p0 adopts \"together\" instead of its own \"alone\"");
  }

  @Test
  void aProposerThatHearsOfItsOwnValueAdoptsNothing() throws IOException {
    assertThat(headlines(run("06-lost-reply")))
        .anyMatch(text -> text.contains("retries"))
        .noneMatch(text -> text.contains("adopts"));
  }

  @Test
  void aProposerThatIsStartedTwiceAdoptsNothing() {
    assertThat(headlines(new Timeline(Runs.of("A08", Runs.reference()))))
        .isNotEmpty()
        .noneMatch(text -> text.contains("p1 adopts"));
  }

  @Test
  void aProposersCaptionNamesTheValueThatItSends() throws IOException {
    Timeline run = run("02-adoption");

    assertThat(Protocol.of(run).node(54, 2).role()).contains("second");
    assertThat(Protocol.of(run).node(58, 2).role()).contains("first");
  }

  @Test
  void aClientsRetryAfterATimeoutIsAHeadline() throws IOException {
    assertThat(headlines(run("14-another-server"))).contains("c0 has no reply, and retries at s1");
  }

  @Test
  void aValueIsChosenWhenAMajorityHasAcceptedItInOneBallot() throws IOException {
    Timeline run = run("04-why-the-highest");

    assertThat(Majority.findAll(run))
        .filteredOn(Majority::choosesValue)
        .map(majority -> majority.value() + majority.members() + majority.ballot())
        .containsExactly("v2[1, 2]5", "v0[0, 2]6");
    assertThat(Majority.findAll(run("10-why-a-majority"))).noneMatch(Majority::choosesValue);
  }
}
