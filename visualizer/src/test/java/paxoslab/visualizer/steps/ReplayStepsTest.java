package paxoslab.visualizer.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;

/** The facts that the steps of recorded runs state, and the way from an event to its step. */
class ReplayStepsTest {
  private static Steps steps(String name) throws IOException {
    Path root = ProjectRoot.ofProcess();
    Trace trace = TraceFile.open(root.resolve(name.replace(":", "/gallery/") + ".jsonl")).trace();
    Labs.tryLoadForDisplay(trace.header(), root);
    return Steps.of(new Timeline(trace), LectureStops.NONE, RunSources.NONE);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          docs:02-adoption | 23 | p0,2 promises,ballot 3,majority | lost
          docs:02-adoption | 33 | "first",chosen,ballot 3,p0,p1 | p2
          docs:02-adoption | 40 | p0,learns,"first" | p1
          docs:02-adoption | 44 | p0,crash | later
          docs:02-adoption | 45 | p2,"second" | forgotten
          docs:02-adoption | 56 | p2,adopts,"first","second",p1,ballot 3 | violation
          docs:02-adoption | 69 | no violation | lost
          docs:07-partition | 62 | heal | cut
          docs:09-forgetting | 73 | p2,forget,instance 0,heard | propose
          docs:14-another-server | 1 | c0,append,s0 | retries
          docs:14-another-server | 37 | Instance 0,s0,"a",chosen | later
          docs:14-another-server | 90 | times out,retries,s1 | later
          docs:14-another-server | 94 | append,completes | returns
          docs:14-another-server | 144 | get(k),returns "a" | completes
          docs:18-early-reply | 57 | p1,restart | resume
          docs:18-early-reply | 61 | partition changes,p0,p2 | heal
          labs/raft:03-next-leader | 69 | s1,times out,term 2 | lost
          labs/raft:03-next-leader | 84 | s1 leads term 2 | times out
          labs/raft:figure-8b-early-commit | 197 | s0 leads,s1 leads | down
          labs/raft:figure-8b-early-commit | 359 | s1,"old",s3 | all
          """)
  void aCaptionStatesItsStepsFacts(String run, int event, String facts, String untrue)
      throws IOException {
    Steps steps = steps(run);
    Step step = steps.get(steps.firstStepFrom(event));
    assertThat(step.index()).isEqualTo(event);
    assertThat(step.text().sentence())
        .containsSubsequence(facts.split(",", -1))
        .doesNotContain(untrue);
  }

  @Test
  void eachEventLeadsToItsStepAlthoughInstancesOverlap() throws IOException {
    Steps steps = steps("docs:11-out-of-order");
    assertThat(steps.instances()).isEqualTo(Map.of(1, 0, 5, 2));
    for (int number = 1; number < steps.size(); number++) {
      Step step = steps.get(number);
      assertThat(steps.firstStepFrom(step.index())).isEqualTo(number);
      assertThat(((Content.Replay) step.diagram()).instance()).isEqualTo(steps.instance(number));
      assertThat(step.events()).isNotEmpty().allMatch(event -> event <= step.index());
    }
  }
}
