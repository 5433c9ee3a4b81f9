package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.host.GoodPeer;

/** A student edits the code after a failing run, then asks why and replays it. */
@Tag("slow")
class EditAndReplayTest {
  private static final String CHECK = "if (args.n() < slot.np) return new AcceptReply(";
  private static final String WRONG = "if (args.n() < slot.na) return new AcceptReply(";
  private static final String BROKEN = GoodPeer.source().replace(CHECK, WRONG);

  @TempDir private static Path root;
  private static Lab lab;
  private static Path peer;

  @BeforeAll
  static void fail() throws IOException {
    lab = new Lab(root);
    Path solution = lab.solution("peer", Map.of("PaxosPeer.java", BROKEN));
    peer = solution.resolve("PaxosPeer.java");
    assertThat(lab.run("test", "--only", "B05", "--solution", solution.toString())).isEqualTo(1);
  }

  @Test
  void whyWarnsIfTheCodeChangedSinceTheCauseWasFound() throws IOException {
    Files.writeString(peer, BROKEN);
    lab.run("why", "1");
    assertThat(lab.out())
        .contains("\n  Cause ", "depends on")
        .doesNotContain("Detected at", "has changed");

    Files.writeString(peer, GoodPeer.source());
    lab.run("why", "1");
    assertThat(lab.out()).containsSubsequence("Cause", "has changed");
  }

  @Test
  void replayPrintsAddedLinesAndIsTheSameRun() throws IOException {
    Files.writeString(
        peer, BROKEN.replace(WRONG, "System.out.println(\"np \" + slot.np); " + WRONG));

    assertThat(lab.run("replay", "B05")).as(lab.out()).isZero();
    assertThat(lab.out()).containsPattern("(?m)^\\+ +[\\d.]+ ms  p\\d: np \\d+$");
  }

  @Test
  void eventToStopAtMustExistAndNeedsADebugger() {
    assertThat(lab.run("replay", "B05", "--debug", "--at", "99999")).isEqualTo(2);
    assertThat(lab.err()).contains("no event 99999");
    assertThat(lab.run("replay", "B05", "--at", "0")).isEqualTo(2);
    assertThat(lab.err()).contains("--debug");
  }
}
