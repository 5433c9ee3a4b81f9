package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.host.GoodPeer;
import paxoslab.solution.SolutionFinder;

/** A command that checked nothing, or only a part, says so. */
@Tag("slow")
class UncheckedClaimsTest {
  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void open() {
    lab = new Lab(root);
  }

  private int explore(String beforeProposing, String options) throws IOException {
    String source =
        GoodPeer.source().replace("for (int round", beforeProposing + " for (int round");
    Path peer = lab.solution("peer", Map.of("PaxosPeer.java", source));
    List<String> line =
        new ArrayList<>(List.of("explore", "--solution", peer.toString(), "--peers", "2"));
    line.addAll(List.of(options.split(" ")));
    return lab.run(line.toArray(String[]::new));
  }

  @Test
  void exhaustiveSearchNamesTheTimersThatLimitedIt() throws IOException {
    assertThat(explore("env.sleep(Duration.ofMillis(5));", "--exhaustive")).isZero();
    assertThat(lab.out()).contains("incomplete", "timer").doesNotContain("all orders");
  }

  @Test
  void exhaustiveSearchOfASilentPeerHasNoVerdict() throws IOException {
    assertThat(explore("if (seq == 0) return;", "--exhaustive --json")).isEqualTo(3);
    assertThat(lab.out()).contains("\"complete\": false", "NO_DECISION");
  }

  @Test
  void abandonedRunsDoNotPassEvenAfterAMerge() throws IOException {
    String spin = "while (seq == 0) env.sleep(Duration.ofNanos(10_000));";
    assertThat(explore(spin, "--proposers 1 --jobs 1 --budget 1 --shard 1/1 --json")).isEqualTo(3);
    Files.writeString(root.resolve("1.json"), lab.out());

    assertThat(lab.run("explore", "--merge", "1.json")).isEqualTo(3);
    assertThat(lab.out()).contains("incomplete: 1 of 1 run");
  }

  @Test
  void emptyCatalogueOfBugsIsAnError() throws IOException {
    lab.solution(SolutionFinder.REFERENCE_SOURCES, Map.of());
    lab.solution("reference-solution/src/faults", Map.of());

    assertThat(lab.run("faults")).isEqualTo(2);
    assertThat(lab.err()).contains("no seeded bug");
  }

  @Test
  void unknownMeasurementIsAnError() {
    assertThat(lab.run("bench", "--only", "rafft")).isEqualTo(2);
    assertThat(lab.err()).contains("rafft", "histories");
  }
}
