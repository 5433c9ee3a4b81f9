package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Lab;
import paxoslab.host.GoodPeer;

/** {@code ./lab test} stops without a total once failing runs have taken long, unless it grades. */
@Tag("slow")
class LongFailuresTest {
  private static final String TESTS = "B01,B02,B03,B04,B05,B06,B07,B08";
  private static final String START = "public void start(int seq, Object value) {";

  @TempDir private Path root;
  private Lab lab;
  private String solution;

  @BeforeEach
  void writeAPeerThatLoopsInEveryTest() throws Exception {
    lab = new Lab(root);
    String peer = GoodPeer.source().replace(START, START + " while (seq >= 0) {}");
    solution = lab.solution("peer", Map.of("PaxosPeer.java", peer)).toString();
  }

  private int test(String... options) {
    return lab.run(
        Stream.concat(Stream.of("test", "--solution", solution), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void testsStopWithTheProblemAndWithoutATotal() {
    assertThat(test("--only", TESTS)).isEqualTo(ExitStatus.FAILED);

    assertThat(lab.out())
        .containsPattern("[1-7] not run")
        .contains("./lab why 1", "--keep-going")
        .doesNotContain("Total");
    assertThat(root.resolve("target/lab/results.json")).doesNotExist();
    assertThat(lab.run("why", "1")).isZero();
    assertThat(lab.out()).contains("PaxosPeer.java:");
  }

  @Test
  void testThatIsStoppedBetweenItsSeedsGivesNoTotalEither() {
    assertThat(test("--only", "A01,B01", "--seeds", "50")).isEqualTo(ExitStatus.FAILED);

    assertThat(lab.out()).contains("--keep-going").doesNotContain("Total");
  }

  @Test
  void keepGoingAndJsonAndMavenRunEveryTest() {
    assertThat(test("--only", TESTS, "--keep-going")).isEqualTo(ExitStatus.FAILED);
    assertThat(lab.out()).contains("0 of 8 tests passed");

    assertThat(test("--only", TESTS, "--maven")).isEqualTo(ExitStatus.FAILED);
    assertThat(lab.out()).contains("0 of 8 tests passed");

    assertThat(test("--only", TESTS, "--json")).isEqualTo(ExitStatus.FAILED);
    assertThat(lab.out()).contains("\"B08\"", "\"earned\"");
  }
}
