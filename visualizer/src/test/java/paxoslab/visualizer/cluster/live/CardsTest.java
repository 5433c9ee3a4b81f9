package paxoslab.visualizer.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.visualizer.cluster.live.Classroom.ROOT;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.run.Debuggers;
import paxoslab.debug.NodeFields.Field;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.NodeCard;
import paxoslab.visualizer.cluster.RunFields;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;

/** The servers' real fields, on their cards and beside the ring. */
@Tag("slow")
class CardsTest {
  private static RunFields fields(Classroom room, Path root) {
    FieldReader reader =
        new FieldReader(room.player, run -> Debuggers.open(run, null, SandboxPolicy.of(root)));
    reader.fields();
    room.compute();
    return reader.fields();
  }

  private static List<String> texts(Classroom room, RunFields fields, OpenCards cards) {
    int message = room.commands.selectedMessage().map(flight -> flight.arrow().start()).orElse(-1);
    DrawingOptions frame = new DrawingOptions(1280, 720, Theme.DARK, 1);
    return new ClusterDrawing(room.timeline(), room.player.now(), frame, ImagePainter.measure())
            .withInspection(fields, cards.cards(), null)
            .draw(new ClusterDrawing.Overlay(-1, message, room.player.run().violation()))
            .marks(Mark.Words.class)
            .stream()
            .map(Mark.Words::text)
            .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "design|0|values|k=\"a\"",
        "kv|2|values|k=\"a\"",
        "backup|1|balances|k=1",
        "shards|3|shards|0–9"
      })
  void aLabsFieldsAppearWithoutAClick(String lab, int server, String heading, String value) {
    Classroom room = new Classroom(lab);
    room.request();
    room.passMillis(2_000);
    RunFields fields = fields(room, ROOT);
    assertThat(fields.columnValues(server, room.player.now().index()))
        .containsEntry(heading, value);
    assertThat(texts(room, fields, new OpenCards(room.player, room.commands)))
        .contains(heading, value)
        .noneMatch(text -> text.contains("$") || text.contains("Operation("));
  }

  @Test
  void aCardFollowsTheRunAndMarksWhatHasChanged() {
    Classroom room = new Classroom("raft");
    int follower = (room.leader() + 1) % 5;
    room.passMillis(1_000);
    OpenCards cards = new OpenCards(room.player, room.commands);
    cards.open(follower);
    RunFields before = fields(room, ROOT);
    assertThat(texts(room, before, cards)).containsSequence("role", "FOLLOWER");
    assertThat(before.fieldsAt(follower, room.player.now().index(), Set.of()))
        .extracting(Field::path)
        .containsSubsequence("currentTerm", "log", "role", "servers")
        .doesNotContain("env");

    press(cards.cards().getFirst().actions(), "Time out");
    room.compute();
    RunFields after = fields(room, ROOT);
    assertThat(texts(room, after, cards)).containsSequence("role", "FOLLOWER → CANDIDATE");
    // The server's clock has jumped, but its next timeout is still counted in virtual time.
    long left =
        after.countdown(follower, room.player.now().index()).orElseThrow().end()
            - room.player.micros();
    assertThat(left).isBetween(300_000L, 600_000L);

    press(cards.cards().getFirst().controls(), "Keep open");
    cards.open(5);
    cards.open(6);
    assertThat(cards.cards()).extracting(NodeCard::lane).containsExactly(follower, 6);
  }

  @Test
  void anAdvanceOfTheCommitIndexIsOnTheFirstPageOfACard() {
    Classroom room = new Classroom("raft");
    int leader = room.leader();
    room.request();
    RunFields fields = fields(room, ROOT);
    OpenCards cards = new OpenCards(room.player, room.commands);
    for (int lane : List.of(leader, (leader + 1) % 5)) {
      int index =
          IntStream.range(0, room.timeline().size())
              .filter(i ->
                  fields.fieldsAt(lane, i, Set.of()).stream()
                      .anyMatch(
                          field -> field.path().equals("commitIndex") && field.text().equals("1")))
              .findFirst()
              .orElseThrow();
      room.player.goTo(room.timeline().time(index));
      cards.open(lane);
      assertThat(texts(room, fields, cards)).containsSequence("commitIndex", "0 → 1");
    }
  }

  @Test
  void aCardScrollsByTheDistanceOfAGesture() {
    Classroom room = new Classroom("raft");
    OpenCards cards = new OpenCards(room.player, room.commands);
    cards.open(room.leader());
    DrawingOptions frame = new DrawingOptions(1280, 400, Theme.DARK, 1);
    ClusterDrawing drawing =
        new ClusterDrawing(room.timeline(), room.player.now(), frame, ImagePainter.measure());
    Point onCard =
        drawing
            .withInspection(fields(room, ROOT), cards.cards(), null)
            .draw(ClusterDrawing.Overlay.of(null))
            .marks(Mark.Words.class)
            .stream()
            .filter(words -> words.text().startsWith("↓"))
            .findFirst()
            .orElseThrow()
            .left();
    DoubleConsumer scroller = drawing.targets().scrollerAt(onCard).orElseThrow();

    for (int pixel = 0; pixel < 40; pixel++) {
      scroller.accept(1);
    }
    assertThat(cards.cards().getFirst().firstRow()).isEqualTo(2);
    scroller.accept(-1_000);
    assertThat(cards.cards().getFirst().firstRow()).isZero();
  }

  @Test
  void theSelectedMessageShowsItsFields() {
    Classroom room = new Classroom("A");
    room.request();
    room.give(room.commands.selectNextMessage());
    assertThat(texts(room, RunFields.missing(""), new OpenCards(room.player, room.commands)))
        .containsSequence("seq", "0", "n", "5");
  }

  private static void press(List<NodeCard.Button> buttons, String label) {
    buttons.stream()
        .filter(button -> button.label().equals(label))
        .findFirst()
        .orElseThrow()
        .action()
        .run();
  }

  @Test
  void aTreeWithoutTheReferencesSourcesShowsNoneOfItsFields(@TempDir Path students)
      throws Exception {
    Files.createDirectories(students.resolve("lab-skeleton/src"));
    Classroom room = new Classroom("A");
    room.request();
    room.passMillis(50);
    int now = room.player.now().index();
    assertThat(fields(room, ROOT).fieldsAt(1, now, Set.of()))
        .extracting(Field::path)
        .contains("instances[0].acceptor.promised");

    RunFields hidden = fields(room, students);
    assertThat(hidden.fieldsAt(1, now, Set.of())).isEmpty();
    assertThat(hidden.whyNoFields(1, now)).contains("private");
  }

  @Test
  void runOfTheUntouchedStubSaysWhatToWriteFirst() {
    LiveSession stub = LiveSession.start(new LiveSession.Setup("A", null, "skeleton", null), ROOT);
    Classroom room = new Classroom(stub);
    assertThat(room.player.isAtStub()).isTrue();
    assertThat(room.player.run().violation().toString()).contains("status", "max", "handout");
  }
}
