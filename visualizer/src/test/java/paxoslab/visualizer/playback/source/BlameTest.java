package paxoslab.visualizer.playback.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.solution.SolutionName;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Location;

class BlameTest {
  private static final String WRONG = "return yes >= size / 2;";
  private static final String FIXED = "return yes > size / 2;";
  private static final Finding DETECTED =
      new Finding(
          ViolatedRule.withId("quorum-before-accept"),
          Severity.HARD,
          0,
          0,
          "Too few.",
          List.of(),
          Location.parse("Group.java:2"));

  private static RunSources code(String line, boolean changed) {
    return new RunSources(
        Map.of("Group.java", List.of("public void done(int seq) {", "  " + line, "}")),
        changed,
        false);
  }

  private static Blame blame(Finding finding, RunSources code) {
    return Blame.of(finding, new Timeline(new TraceBuilder("T", "test", 2).build()), code)
        .orElseThrow();
  }

  @Test
  void onlyALineThatAReplayHasProvedIsTheCause() {
    assertThat(blame(DETECTED.withSource(WRONG), code(WRONG, false)).isCause()).isFalse();
    assertThat(blame(DETECTED.withSource(WRONG).proved(), code(WRONG, false)).isCause()).isTrue();
  }

  @Test
  void aLineEditedSinceTheRunIsNeitherBlamedNorQuoted() {
    Blame fixed = blame(DETECTED.withSource(WRONG).proved(), code(FIXED, true));

    assertThat(fixed.isCause()).isFalse();
    assertThat(fixed.changed()).isTrue();
    assertThat(fixed.text()).isEqualTo(WRONG);
  }

  @Test
  void anEditElsewhereKeepsTheCause() {
    assertThat(blame(DETECTED.withSource(WRONG).proved(), code(WRONG, true)).isCause()).isTrue();
  }

  @Test
  void withoutTheLinesTextAnyEditCountsAsAChange() {
    Blame edited = blame(DETECTED.proved(), code(FIXED, true));

    assertThat(edited.isCause()).isFalse();
    assertThat(edited.text()).isEmpty();
    assertThat(blame(DETECTED.proved(), code(WRONG, false)).isCause()).isTrue();
    assertThat(blame(DETECTED.proved(), RunSources.NONE).isCause()).isFalse();
  }

  @Test
  void sourcesAreFoundForServersThatRunOnAnotherSolutionsPeers() {
    List<Header.Node> nodes = List.of(new Header.Node("s0", Header.Node.SERVER));
    String solution = new SolutionName("skeleton", "reference").stored();
    Header header =
        new Header("J06", "", 1, Map.of("lab", "kv", "on", "raft"), nodes, solution, null, 1);

    assertThat(RunSources.find(header).files()).containsKey("StoreClient.java");
  }
}
