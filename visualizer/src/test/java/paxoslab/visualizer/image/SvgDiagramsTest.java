package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.course.grading.DiagramMaker;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.wire.Value;

class SvgDiagramsTest {
  private final DiagramMaker diagrams = DiagramMaker.find().orElseThrow();

  @Test
  void theGraderFindsTheSvgDiagramMaker() {
    String svg = diagrams.svg(Samples.brokenPromise());

    assertThat(diagrams).isInstanceOf(SvgDiagrams.class);
    assertThat(svg).startsWith("<svg ").endsWith("</svg>\n");
    assertThat(svg).contains("<circle").doesNotContain("<script", "href");
  }

  @Test
  void aStoryOnAGradePageEscapesTheStudentsCode() {
    String peer = "class PaxosPeer {\n  void <b>prepare</b> () {\t// \u202E\u0007\n".repeat(60);
    String story =
        diagrams.story(Samples.brokenPromise(), Map.of("PaxosPeer.java", peer)).orElseThrow();

    assertThat(story)
        .contains("p1 promised ballot 5", "PaxosPeer.java", "void &lt;b&gt;prepare&lt;/b&gt; () {")
        .doesNotContain("<script", "src=", "href", "<html", "\u202E", "\u0007");
  }

  @Test
  void aShortRunHasAStoryToo() {
    TraceBuilder run = new TraceBuilder("A07", "A short run", 3);
    int prepare = run.send(0, 1, new PrepareArgs(0, 3), run.start(0, 0, "a"));
    run.finding("lesson", prepare, 0, "p0 sent too early.", List.of(prepare));

    assertThat(diagrams.story(run.build(), Map.of()).orElse("")).contains("<svg ");
  }

  @Test
  void runsOfOnePeerAndOfManyFitTheirPictures() {
    for (int peers : new int[] {1, 3, 12}) {
      List<Header.Node> nodes =
          IntStream.range(0, peers).mapToObj(p -> new Header.Node("p" + p, "peer")).toList();
      Header header = new Header("A02", "Some peers", 1, Map.of(), nodes, "x", "abc", 500_000);
      List<TraceEvent> events = List.of(new TraceEvent.Start(0, 0, 0, 0, new Value.Text("v")));

      assertThat(diagrams.svg(new Trace(header, List.of(), events, List.of())))
          .as("%d peers", peers)
          .contains("start");
    }
  }
}
