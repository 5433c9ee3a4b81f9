package paxoslab.visualizer.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.store.Assignment;
import paxoslab.store.LiveCluster;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

@Tag("slow")
class ReenactmentTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static Timeline open(Path lecture) throws IOException {
    Path file = ROOT.resolve(lecture);
    Trace trace = TraceFile.open(file).trace();
    Labs.tryLoad(trace.header(), ROOT);
    return new Timeline(trace, Notes.of(file, trace));
  }

  private static Timeline open(String lecture) throws IOException {
    return open(Path.of(lecture + ".jsonl"));
  }

  private static LectureCode code(Trace run) {
    return GalleryRuns.findLectureCode(run.header(), ROOT).orElseThrow();
  }

  private static Reenactment ofEnd(String lecture) throws IOException {
    Timeline run = open(lecture);
    return Reenactment.of(run, run.size() - 1, code(run.trace()), null, ROOT);
  }

  /**
   * The sample has a simpler protocol, a duel, bugs, every kind of fault, clients, and other seeds.
   */
  static Stream<Path> lectures() {
    if (Boolean.getBoolean("lab.nightly")) {
      return LabContents.all(ROOT).stream()
          .filter(lab -> LiveCluster.replicates(Assignment.of(lab.name(), ROOT)))
          .flatMap(lab -> lab.galleryTraces(ROOT).stream());
    }
    return Stream.of(
            "docs/gallery/00a-one-server",
            "docs/gallery/03-why-promises",
            "docs/gallery/16-stale-get",
            "labs/multipaxos/gallery/03-deposed-leader",
            "labs/snapshots/gallery/late-snapshot")
        .map(name -> Path.of(name + ".jsonl"));
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void everySlideContinuesWithItsStateAndItsViolation(Path lecture) throws IOException {
    Timeline recorded = open(lecture);
    LectureCode code = code(recorded.trace());
    Set<Integer> slides = new TreeSet<>(Set.of(recorded.size() - 1));
    LectureStops.of(recorded)
        .notes()
        .forEach((index, note) -> {
          slides.add(index);
          slides.add(LectureStops.lastShownIndex(note, index, false, recorded));
        });
    for (int index : slides) {
      Reenactment reenactment = Reenactment.of(recorded, index, code, null, ROOT);
      // The player computes ahead too, and some of a state is inferred from the next replies.
      Timeline live = new Timeline(reenactment.session().run(reenactment.micros() + 20_000));
      assertThat(live.hasBallots()).isEqualTo(recorded.hasBallots());
      assertThat(violation(live, reenactment.index())).isEqualTo(violation(recorded, index));
      for (int lane : recorded.peerLanes()) {
        // Simultaneous steps of different servers may come in another order. Roles and the names of
        // entries are worded from the whole run, whose future differs.
        assertThat(
                recorded.where(event -> event.t() == reenactment.micros()).stream()
                    .flatMap(i -> IntStream.of(Math.max(0, i - 1), i))
                    .mapToObj(i -> Protocol.of(recorded).node(i, lane)))
            .as("%s at %d", lecture, index)
            .usingRecursiveFieldByFieldElementComparatorIgnoringFields(
                "role", "log.text", "log.request")
            .contains(Protocol.of(live).node(reenactment.index(), lane));
      }
    }
  }

  private static Optional<String> violation(Timeline run, int index) {
    return run.trace()
        .failure()
        .filter(failure -> run.eventOf(failure) <= index)
        .map(Finding::ruleId);
  }

  @Test
  void singleAcceptorProtocolChoosesNothingAfterItsAcceptorCrashes() throws IOException {
    Reenactment reenactment = ofEnd("docs/gallery/00a-one-server");
    Classroom room = new Classroom(reenactment.session());
    room.player.goTo(reenactment.micros());
    assertThat(room.commands.isDown(room.commands.selectedServer())).isFalse();

    room.request();
    room.passMillis(2_000);

    assertThat(room.player.run().violation()).isNull();
    assertThat(room.node(1).log())
        .filteredOn(NodeState.Cell::decided)
        .singleElement()
        .matches(cell -> cell.text().contains("x"));
  }

  @Test
  void aStaleReadEndsALiveRunOfPartB() throws IOException {
    Reenactment reenactment = ofEnd("docs/gallery/16-stale-get");
    PreparedRun longer = PreparedRun.of(reenactment.session().run(3_000_000), ROOT);
    assertThat(longer.violation()).isNotNull();
    assertThat(longer.end()).isEqualTo(reenactment.micros());
  }

  /** The receiver replies in the same microsecond, which would answer a question about it. */
  @Test
  void clusterOpenedAtAQuestionStopsBeforeTheAnswer() throws IOException {
    Timeline recorded = open("docs/gallery/11-out-of-order");
    int question =
        recorded.where(event -> event instanceof TraceEvent.Deliver && event.t() > 0).nextSetBit(0);
    Reenactment reenactment = Reenactment.of(recorded, question, null, "reference", ROOT);
    Classroom room = new Classroom(reenactment.session());
    room.player.goTo(reenactment.micros());
    room.compute();
    room.player.goTo(room.player.run().end());
    room.player.goToEvent(reenactment.index());
    room.compute();

    int now = room.player.now().index();
    assertThat(now).isEqualTo(reenactment.index());
    assertThat(room.timeline().event(now)).isInstanceOf(TraceEvent.Deliver.class);
    assertThat(room.timeline().event(now + 1)).isInstanceOf(TraceEvent.Reply.class);
    assertThat(room.timeline().time(now + 1)).isEqualTo(recorded.time(question));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/gallery/00c-split-vote",
        "docs/gallery/03-why-promises",
        "labs/raft/gallery/figure-8b-early-commit"
      })
  void lectureOnAFlawedProtocolNeverFallsBackToTheStudentsCode(
      String lecture, @TempDir Path students) throws IOException {
    Timeline run = open(lecture);
    assertThat(GalleryRuns.findLectureCode(run.trace().header(), students)).isEmpty();
    assertThatThrownBy(() -> Reenactment.of(run, 0, null, null, students))
        .hasMessageContaining("code that you don't have");
  }

  @Test
  void otherCodeThatTheUserNamesComesWithACaveat() throws IOException {
    Timeline run = open("docs/gallery/03-why-promises");
    assertThat(Reenactment.of(run, run.size() - 1, null, "reference", ROOT).caveat())
        .contains("differs");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"docs/gallery/00a-one-server", "labs/multipaxos/gallery/03-deposed-leader"})
  void aSavedContinuationKeepsTheLecturesCodeAndSeed(String lecture, @TempDir Path folder)
      throws Exception {
    Reenactment reenactment = ofEnd(lecture);
    Path file = folder.resolve("saved.jsonl");
    Trace live = reenactment.run().timeline().trace();
    TraceWriter.write(file, live);
    Trace saved = TraceFile.open(file).trace();

    assertThat(
            LiveSession.resumeLecture(saved, code(saved), ROOT).run(reenactment.micros()).events())
        .isEqualTo(live.events());
    assertThat(GalleryRuns.whatIf(saved, null, SandboxPolicy.of(ROOT)).original().trace().events())
        .isEqualTo(live.events());
    assertThat(
            GalleryRuns.debugger(saved, null, SandboxPolicy.of(ROOT))
                .record(1)
                .fields(saved.events().size() - 1))
        .isNotEmpty();
  }
}
