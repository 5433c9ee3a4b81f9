package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.history.OperationText;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.ShardRuns;

class ClausesTest {
  @TempDir Path folder;

  private Map<Integer, String> told(String reason) throws IOException {
    Trace run = ShardRuns.toldToOne(folder);
    Finding finding = run.findings().getFirst().saying("It is wrong: " + reason + ".");
    Trace told = new Trace(run.header(), List.of(), run.events(), List.of(finding));
    return FindingText.captionsUpTo(new Timeline(Samples.adapted(told)), run.events().size());
  }

  @Test
  void eachClauseCaptionsTheKeyEventAtTheSamePosition() throws IOException {
    assertThat(told("only g2a has \"a, b\", and c1's get(a, b) is refused"))
        .isEqualTo(Map.of(2, "Only g2a has \"a, b\"", 6, "c1's get(a, b) is refused"));
  }

  @Test
  void clausesThatDoNotMatchTheKeyEventsGiveNoCaptions() throws IOException {
    assertThat(told("g2a isn't told, and would do it again")).isEmpty();
    assertThat(told("g2a has it, c1 asks, and g2b refuses")).isEmpty();
    assertThat(told("g2a has it")).isEmpty();
  }

  @Test
  void callIsNotRelabelledInsideALongerName() throws IOException {
    Timeline run = new Timeline(ShardRuns.toldToOne(folder));
    TimelineOperation operation = Operations.of(run).all().getFirst();
    String call = OperationText.call(SerialReplay.toModelOperation(run, operation));
    FindingText text = new FindingText(run.trace().findings().getFirst(), run);

    assertThat(operation.label()).isNotEqualTo(call);
    assertThat(text.forDiagram("c1's " + call + ", un" + call))
        .isEqualTo("c1's " + operation.label() + ", un" + call);
  }
}
