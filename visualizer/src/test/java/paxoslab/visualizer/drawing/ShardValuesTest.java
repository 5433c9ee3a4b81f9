package paxoslab.visualizer.drawing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.faults.FaultFile;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.WrongValue;
import paxoslab.visualizer.sample.ShardRuns;

class ShardValuesTest {
  private static final String FAULT =
      """
      title: A swap commits although the other group has rejected it
      rule: linearizable
      severity: hard
      lesson: W16
      file: ShardServer.java
      --- find
      reply.ok() && openSwaps().contains(swap)
      --- replace
      reply.ok() || openSwaps().contains(swap)
      --- end
      """;

  @Test
  void aValueStaysWhenTheOperationThatWroteItIsOutOfSight() throws IOException {
    Timeline run = LabPictureTest.run("shards", "half-a-swap");
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);
    DrawingOptions frame = DrawingOptions.of(900, 600, Theme.DARK).zoomed(8);
    DiagramLayout layout = diagram.layOut(frame, run.size() - 1, Content.Run.PROOF);
    ShardHistory history = ShardHistory.of(run).orElseThrow();

    assertThat(history.effects()).allMatch(effect -> layout.x(effect.index()) < 0);
    assertThat(LabPictureTest.texts(layout.drawing()))
        .contains("(a = \"" + history.correctValue("a", run.size()) + "\")");
  }

  @Test
  void aRepetitionThatNoReplyShowsEndsTheImpliedValue(@TempDir Path folder) throws IOException {
    ShardRuns.withoutKeys(folder);
    Timeline run = edited(folder, "\"linearizable\"", "\"once\"");

    assertThat(WrongValue.of(run, ShardHistory.of(run).orElseThrow())).isPresent();
  }

  /** The next owner is sent the value, but never shows that it has kept it. */
  @ParameterizedTest
  @CsvSource({"1, 1, '\"1\"'", "2, 1, '(\"1\")'", "1, 2, '(\"1\")'"})
  void aValueIsInDoubtUnlessItsGroupReportsItAndNoOther(
      String read, String handed, String drawn, @TempDir Path folder) throws IOException {
    Timeline run = new Timeline(ShardRuns.readAndHandedOver(read, handed, folder));

    assertThat(values(run)).containsExactly(drawn, "(\"" + handed + "\")");
  }

  @Test
  void theRecordOfAnOpenSwapIsNotTheValueOfItsKey(@TempDir Path folder) throws IOException {
    ShardRuns.readAndHandedOver("1", "2", folder);
    Timeline run = edited(folder, "\"value\":\"2\"", "\"other\":\"b\",\"value\":\"2\"");

    assertThat(ShardHistory.of(run).orElseThrow().moves().getFirst().values())
        .containsEntry("a", "");
  }

  @Test
  void aStrandArrivesWithItsHandOverAtAnyDiagramWidth(@TempDir Path folder) throws IOException {
    Timeline run = new Timeline(ShardRuns.readAndHandedOver("1", "1", folder));
    DiagramLayout layout =
        new Diagram(run, (text, font) -> text.length() * font.size() * 0.5)
            .layOut(DrawingOptions.of(300, 600, Theme.DARK), run.size() - 1, Content.Run.PROOF);
    int arrives = ShardHistory.of(run).orElseThrow().moves().getFirst().arrives();
    var outline = layout.drawing().marks(Mark.Area.class).getFirst().points();
    double lowest = outline.stream().mapToDouble(Point::y).max().orElseThrow();

    assertThat(outline.stream().filter(at -> at.y() == lowest).mapToDouble(Point::x).min())
        .hasValueCloseTo(layout.x(arrives), within(0.5));
  }

  /** Nobody has sent the shard to the group that hands it over. */
  @Test
  void aStrandLeavesFromItsSender(@TempDir Path folder) throws IOException {
    ShardRuns.readAndHandedOver("1", "1", folder);
    edited(folder, "\"rpc\":3,\"from\":3", "\"rpc\":3,\"from\":0");
    Timeline run = edited(folder, "\"from\":6,\"to\":3", "\"from\":6,\"to\":0");

    assertThat(ShardHistory.of(run).orElseThrow().moves().getFirst().from()).isZero();
    assertThat(draw(run).marks(Mark.Area.class)).as("a strand in two pieces").hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"\"ok\":true, \"ok\":false", "'true,\"value\":\"\"', 'true,\"value\":\"1\"'"})
  void aResultThatNoGroupGaveIsNotDrawnAsAGroupsValue(
      String reply, String other, @TempDir Path folder) throws IOException {
    ShardRuns.withoutKeys(folder);
    Timeline run = edited(folder, reply, other);

    assertThat(WrongValue.of(run, ShardHistory.of(run).orElseThrow())).isEmpty();
  }

  @Test
  void acknowledgedWritesShowNoValue(@TempDir Path folder) throws IOException {
    Timeline run = new Timeline(ShardRuns.twoAppends(folder));

    assertThat(values(run)).containsExactly("(\"1\")", "(\"12\")");
    assertThat(LabPictureTest.texts(draw(run))).doesNotContain("a = \"\"");
  }

  /** A write that nobody has answered yet may be in the shard already. */
  @ParameterizedTest
  @CsvSource({"12, false", "2, true"})
  void aHandOverIsWrongOnlyIfItLacksAnAnsweredWrite(
      String handed, boolean wrong, @TempDir Path folder) throws IOException {
    ShardRuns.readAndHandedOver("1", handed, folder);
    Timeline run = edited(folder, "\"at\":14", "\"at\":12");

    assertThat(WrongValue.of(run, ShardHistory.of(run).orElseThrow()).isPresent()).isEqualTo(wrong);
  }

  @Test
  void aShardThatIsSentToTheWrongGroupDoesNotReachTheNamedOne(@TempDir Path folder)
      throws IOException {
    ShardRuns.readAndHandedOver("1", "1", folder);
    Timeline run = edited(folder, "(\"from\"|\"to\"):6", "$1:4");

    assertThat(ShardHistory.of(run).orElseThrow().moves()).isEmpty();
  }

  @Test
  void aShardThatAGroupHandsToItselfIsDrawnAndThenInDoubt(@TempDir Path folder) throws IOException {
    ShardRuns.readAndHandedOver("1", "1", folder);
    edited(folder, "(\"from\"|\"to\"):6", "$1:4");
    Timeline run = edited(folder, "(\"to\":\\{[^}]*)2", "$11");

    assertThat(LabPictureTest.texts(draw(run))).contains("g1 hands shard 0 to g1");
    assertThat(values(run)).containsExactly("\"1\"", "(\"1\")");
  }

  @Test
  void aValueIsInDoubtWhereItsGroupRejectsTheKeyForGood(@TempDir Path folder) throws IOException {
    ShardRuns.readAndHandedOver("1", "1", folder);
    edited(folder, "true,\"value\":\"1\"", "false,\"value\":\"\"");
    edited(folder, "\\[3,14]", "[3,9,14]");
    Timeline run = edited(folder, "\"hard\"", "\"bound\"");

    assertThat(values(run)).containsExactly("(\"1\")", "(\"1\")");
  }

  /** A run that ends at a wrong result leaves other operations open, too. */
  @ParameterizedTest
  @CsvSource({"hard, 0", "bound, 1"})
  void aRejectedSwapIsBlamedOnlyIfTheRunIsStuck(String severity, int waits, @TempDir Path folder)
      throws IOException {
    ShardRuns.halfASwap(folder);
    edited(folder, "true,\"value\":\"2\"", "false,\"value\":\"\"");
    Timeline run = edited(folder, "\"hard\"", '"' + severity + '"');

    assertThat(ShardHistory.of(run).orElseThrow().waits()).hasSize(waits);
  }

  private static Drawing draw(Timeline run) {
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);
    DrawingOptions frame = DrawingOptions.of(1600, 900, Theme.DARK);
    return diagram.layOut(frame, run.size() - 1, Content.Run.PROOF).drawing();
  }

  /** The values in the strands; those in the clients' bars have smaller type. */
  private static List<String> values(Timeline run) {
    List<Mark.Words> quoted =
        draw(run).marks(Mark.Words.class).stream()
            .filter(w -> w.text().matches("\\(?\".*"))
            .toList();
    return quoted.stream()
        .filter(words -> words.font().equals(quoted.getLast().font()))
        .map(Mark.Words::text)
        .toList();
  }

  private static Timeline edited(Path folder, String regex, String replacement) throws IOException {
    Path file = folder.resolve("run.jsonl");
    Files.writeString(file, Files.readString(file).replaceAll(regex, replacement));
    return new Timeline(TraceFile.open(file).trace());
  }

  /** The test swaps three keys and appends "+" to the third, but a diagram has room for two. */
  @Tag("ci")
  @Test
  void aSwapBringsTheValueOfAKeyThatIsNotDrawn(@TempDir Path folder) throws IOException {
    FaultFile fault = FaultFile.read(Files.writeString(folder.resolve("own.fault"), FAULT));
    Timeline run = new Timeline(new SeededBug("shards", fault).run(2));
    ShardHistory history = ShardHistory.of(run).orElseThrow();

    assertThat(history.objects()).containsExactly("a", "b");
    assertThat(history.effects()).extracting(ShardHistory.Effect::object).containsOnly("a", "b");
    assertThat(history.effects()).anyMatch(effect -> effect.value().contains("+"));
  }
}
