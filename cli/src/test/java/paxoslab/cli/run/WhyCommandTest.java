package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.check.TraceBuilder;
import paxoslab.cli.Main;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.Surroundings;
import paxoslab.debug.FailureInspector;
import paxoslab.host.PeerSource;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;

class WhyCommandTest {
  private static final int EVENTS = 31_000;

  private final List<TraceEvent> events =
      IntStream.range(0, EVENTS).<TraceEvent>mapToObj(id -> new TraceEvent.Heal(id, 0)).toList();

  private int replayed(int at, int evidence) {
    Finding failure =
        Finding.of(Rules.LESSON, "Broken.").at(at, 0).shownBy(List.of(evidence), null);
    Trace run =
        new Trace(TraceBuilder.peers(1).trace().header(), List.of(), events, List.of(failure));
    return FailureInspector.upToTheViolation(run).length();
  }

  @Test
  void pipeGetsNoColoursOfAReportThatWasMadeForATerminal(@TempDir Path root) throws IOException {
    Lab lab = new Lab(root);
    Path solution = lab.solution("ada", PeerSource.files("", ""));
    StringWriter screen = new StringWriter();
    PrintWriter out = new PrintWriter(screen, true);
    Surroundings terminal =
        new Surroundings(root, root, out, out, true, false, Map.of(), List.of());
    new Main(terminal)
        .run("test", "--no-sandbox", "--only", "A01", "--solution", solution.toString());

    screen.getBuffer().setLength(0);
    assertThat(new Main(terminal).run("why")).isZero();
    assertThat(screen.toString()).contains("\033[");
    assertThat(lab.run("why")).isZero();
    assertThat(lab.out()).contains("A01").doesNotContain("\033");
  }

  @Test
  void longRunIsCutOnlyIfItsBeginningHasTheWholeViolation() {
    assertThat(replayed(7, 5)).isBetween(8, EVENTS - 1);
    assertThat(replayed(7, EVENTS - 1)).isEqualTo(EVENTS);
    assertThat(replayed(EVENTS - 1, 5)).isEqualTo(EVENTS);
  }
}
