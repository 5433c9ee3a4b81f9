package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.HostRules;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ShardHistory;

/** A diagram shows a role from when it begins, and a failure with the request that led to it. */
class MomentOfEventsTest {
  private static final Theme THEME = Theme.DARK;

  private static Path recorded(String lab, String name) {
    Path root = ProjectRoot.ofProcess();
    Labs.tryLoad(lab, root);
    return root.resolve("labs").resolve(lab).resolve("gallery").resolve(name + ".jsonl");
  }

  private static Drawing draw(Trace trace, int present) {
    return new Diagram(new Timeline(trace), (text, font) -> text.length() * font.size() * 0.5)
        .draw(DrawingOptions.of(1920, 1080, THEME), present);
  }

  @Test
  void thePrimaryOfViewZeroLeadsOnlyAfterItLearnsTheView(@TempDir Path folder) throws IOException {
    String text =
        Files.readAllLines(recorded("backup", "one-deposit")).getFirst()
            + """

            {"id":0,"t":0,"kind":"send","rpc":0,"from":1,"to":0,\
            "msg":{"type":"PingArgs","fields":{"server":"b0","ready":{"type":"int","value":0}}}}
            {"id":1,"t":1000,"kind":"deliver","rpc":0,"from":1,"to":0,"send":0}
            {"id":2,"t":1000,"kind":"reply","rpc":0,"from":0,"to":1,"cause":1,\
            "msg":{"type":"PingReply","fields":{"view":{"type":"View","fields":\
            {"number":{"type":"int","value":0},"primary":"b0","backup":""}}}}}
            {"id":3,"t":2000,"kind":"deliver-reply","rpc":0,"from":0,"to":1,"send":2}
            """;
    Trace trace = TraceFile.open(Files.writeString(folder.resolve("run.jsonl"), text)).trace();

    Drawing drawing = draw(trace, 3);

    double start =
        drawing.marks(Mark.Line.class).stream()
            .filter(lane -> lane.to().x() - lane.from().x() > 1000)
            .mapToDouble(lane -> lane.from().x())
            .max()
            .orElseThrow();
    assertThat(drawing.marks(Mark.Path.class))
        .filteredOn(path -> path.ink() == THEME.term(0) && path.points().size() > 3)
        .flatExtracting(Mark.Path::points)
        .extracting(Point::x)
        .isNotEmpty()
        .allMatch(x -> x > start + 10);
  }

  @Test
  void aStateTransferChangesTheReceiversViewOnlyIfAcknowledged(@TempDir Path folder)
      throws IOException {
    String text =
        Files.readAllLines(recorded("backup", "one-deposit")).getFirst()
            + """

            {"id":0,"t":0,"kind":"send","rpc":0,"from":2,"to":1,\
            "msg":{"type":"CopyArgs","fields":{"view":{"type":"int","value":4}}}}
            {"id":1,"t":1000,"kind":"deliver","rpc":0,"from":2,"to":1,"send":0}
            {"id":2,"t":1000,"kind":"reply","rpc":0,"from":1,"to":2,"cause":1,\
            "msg":{"type":"CopyReply","fields":{"ok":%b}}}
            """;
    for (boolean ok : new boolean[] {true, false}) {
      Path file = Files.writeString(folder.resolve("run.jsonl"), text.formatted(ok));
      Timeline run = new Timeline(TraceFile.open(file).trace());

      assertThat(Roles.of(run).at(2, 1).epoch()).isEqualTo(ok ? 4 : -1);
    }
  }

  @Test
  void aRequestWhoseHandlerFailsIsDrawnFromItsClientToTheGroup() throws IOException {
    Trace whole = TraceFile.open(recorded("shards", "append-twice")).trace();
    Timeline run = new Timeline(whole);
    int last =
        run.where(e -> e instanceof TraceEvent.Deliver d && run.isClient(d.from()) && d.to() > 2)
            .nextSetBit(0);
    TraceEvent arrives = run.event(last);
    Finding thrown =
        new Finding(
            ViolatedRule.withId(HostRules.EXCEPTION_ESCAPED.id()),
            Severity.HARD,
            arrives.id(),
            arrives.peer(),
            "An exception escaped.",
            List.of(arrives.id()),
            null);
    List<TraceEvent> events = whole.events().subList(0, last + 1);

    Drawing drawing = draw(new Trace(whole.header(), List.of(), events, List.of(thrown)), last);

    assertThat(drawing.marks(Mark.Line.class))
        .filteredOn(line -> line.ink() == THEME.violation())
        .anyMatch(line -> line.from().x() == line.to().x() && line.from().y() < line.to().y());
  }

  @Test
  void aShardLeavesWhenItIsSentAndDoesNotEnterAGroupThatNeverAcceptsIt(@TempDir Path folder)
      throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(recorded("shards", "append-twice")));
    int id = (int) lines.stream().filter(line -> line.startsWith("{\"id\"")).count();
    // g2 offers shard 0 to g1 without a reply, and then accepts another shard.
    lines.addAll(
        id + 1,
        List.of(
            give(id, 6, 3, 0),
            give(id + 1, 3, 6, 9),
            """
            {"id":%d,"t":99000000,"kind":"deliver","rpc":%d,"from":3,"to":6,"send":%<d}\
            """
                .formatted(id + 2, id + 1),
            """
            {"id":%d,"t":99000000,"kind":"reply","rpc":%d,"from":6,"to":3,"cause":%d,\
            "msg":{"type":"GiveReply","fields":{"ok":true}}}\
            """
                .formatted(id + 3, id + 1, id + 2)));
    Trace trace = TraceFile.open(Files.write(folder.resolve("run.jsonl"), lines)).trace();

    List<Point> edge =
        draw(trace, id + 3).marks(Mark.Path.class).stream()
            .filter(path -> path.ink() == THEME.muted() && path.points().size() > 40)
            .findFirst()
            .orElseThrow()
            .points();

    assertThat(edge.getLast().y()).isGreaterThan(edge.getFirst().y() + 10);
    assertThat(ShardHistory.of(new Timeline(trace)).orElseThrow().moves(0))
        .last()
        .extracting(ShardHistory.Move::leaves)
        .isEqualTo(id);
  }

  /** Servers 3 to 5 are group 1, and 6 to 8 are group 2. */
  private static String give(int id, int from, int to, int shard) {
    return """
    {"id":%d,"t":99000000,"kind":"send","rpc":%<d,"from":%d,"to":%d,\
    "msg":{"type":"GiveArgs","fields":{"from":{"type":"int","value":%d},\
    "to":{"type":"int","value":%d},"shards":{"type":"list","items":\
    [{"type":"Shard","fields":{"number":{"type":"int","value":%d}}}]}}}}\
    """
        .formatted(id, from, to, from / 3, to / 3, shard);
  }
}
