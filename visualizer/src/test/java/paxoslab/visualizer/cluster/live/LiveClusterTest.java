package paxoslab.visualizer.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static paxoslab.visualizer.cluster.live.Classroom.ROOT;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.child.SandboxPolicy;
import paxoslab.diagnose.Hints;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.LiveCluster;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.Flight;
import paxoslab.visualizer.cluster.ViolationText;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.ImagePainter;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.source.RunSources;

@Tag("slow")
class LiveClusterTest {
  @TempDir Path directory;

  static Stream<String> replicatingLabs() {
    return Stream.concat(Stream.of("A", "B", "D"), Labs.names(ROOT).stream())
        .filter(lab -> LiveCluster.replicates(Assignment.of(lab, ROOT)));
  }

  @ParameterizedTest
  @MethodSource("replicatingLabs")
  void theReferenceSurvivesTheOfferedFaultsAndItsSavedRunReplays(String lab) throws Exception {
    Classroom room = new Classroom(lab);
    Random random = new Random(lab.hashCode());
    room.passMillis(800);
    for (int round = 0; round < 2; round++) {
      room.commands.selectServer(round);
      room.request();
      room.stepUntil(() -> !room.commands.messagesInFlight().isEmpty());
      room.give(room.commands.selectNextMessage());
      room.give(
          round == 0 ? room.commands.dropSelectedMessage() : room.commands.delaySelectedMessage());
      room.passMillis(1 + random.nextInt(300));
      room.commands.selectServer(2);
      room.give(room.commands.isolateOrHeal());
      room.commands.selectServer(room.session().cluster().servers() - 1);
      if (room.commands.crashObstacle(room.commands.selectedServer()).isEmpty()) {
        room.give(room.commands.crashOrRestart());
      }
      room.passMillis(300);
    }
    room.give(room.commands.toggleLink(0, 2));
    room.commands.selectServer(1);
    room.give(room.commands.partition());
    if (room.commands.timeOutObstacle(1).isEmpty()) {
      room.give(room.commands.timeOut());
    }
    room.passMillis(600);
    room.give(room.commands.heal());
    room.passMillis(300);
    assertThat(room.timeline().trace().failure()).isEmpty();
    assertThat(texts(room)).containsAll(room.timeline().laneNames());

    Path file = directory.resolve("saved.jsonl");
    TraceWriter.write(file, room.saved());
    Trace read = TraceFile.open(file).trace();
    List<TraceEvent> watched =
        room.timeline().trace().events().subList(0, room.player.now().index() + 1);
    assertThat(read.events()).hasSizeGreaterThanOrEqualTo(watched.size());
    assertThat(WhatIf.of(read, null, SandboxPolicy.of(ROOT)).original().trace().events())
        .hasSameSizeAs(read.events());
    assertThat(
            LiveSession.resume(read, null, SandboxPolicy.of(ROOT))
                .run(room.player.micros())
                .events())
        .startsWith(watched.toArray(TraceEvent[]::new));
  }

  private static List<String> texts(Classroom room) {
    DrawingOptions frame = new DrawingOptions(1280, 584, Theme.DARK, 1);
    return new ClusterDrawing(room.timeline(), room.player.now(), frame, ImagePainter.measure())
            .draw(ClusterDrawing.Overlay.of(room.player.run().violation()))
            .marks(Mark.Words.class)
            .stream()
            .map(Mark.Words::text)
            .toList();
  }

  private static NodeState selected(Classroom room) {
    return Protocol.of(room.timeline())
        .node(room.player.now().index(), room.commands.selectedServer());
  }

  private static Classroom withAcceptsInFlight() {
    Classroom room = new Classroom("multipaxos");
    room.stepUntil(() -> selected(room).leads());
    room.request();
    room.stepUntil(() ->
        room.commands.messagesInFlight().stream()
            .anyMatch(
                flight -> Protocol.of(room.timeline()).phase(flight.arrow()) == Phase.ACCEPT));
    return room;
  }

  @Test
  void aNewLeaderRecoversTheSlotOfTheCrashedOne() {
    Classroom room = withAcceptsInFlight();
    String label =
        MessageLabel.of(room.commands.messagesInFlight().getFirst().arrow(), room.timeline())
            .text();
    // A broadcast's arrow goes without the label if that would cover another arrow.
    assertThat(room.commands.messagesInFlight()).hasSize(4);
    assertThat(texts(room)).filteredOn(label::equals).hasSizeBetween(3, 4);
    room.give(room.commands.crashOrRestart());
    assertThat(selected(room).down()).isTrue();
    room.passMillis(1_000);
    assertThat(room.news()).filteredOn(line -> line.contains("recovers slot 1")).hasSize(1);

    room.request();
    room.passMillis(1_500);
    assertThat(room.news()).filteredOn(line -> line.contains("recovers")).hasSize(1);
  }

  @Test
  void aMessageIsDroppedWhereItIsOrArrivesASecondLater() {
    Classroom room = withAcceptsInFlight();
    long now = room.player.micros();
    List<Flight> accepts = room.commands.messagesInFlight();
    room.commands.selectMessage(accepts.get(0));
    room.give(room.commands.dropSelectedMessage());
    room.commands.selectMessage(accepts.get(1));
    room.give(room.commands.delaySelectedMessage());

    Timeline run = room.timeline();
    Arrow dropped = run.arrows().leaving(accepts.get(0).arrow().start()).findFirst().orElseThrow();
    assertThat(dropped.isLost()).isTrue();
    assertThat(run.time(dropped.end())).isEqualTo(now);
    Arrow delayed = run.arrows().leaving(accepts.get(1).arrow().start()).findFirst().orElseThrow();
    assertThat(delayed.isHeard()).isTrue();
    assertThat(run.time(delayed.end())).isEqualTo(now + Arrow.DELAY);
  }

  @Test
  void aCommandAfterARewindDiscardsTheLaterOnesAndUndoRestoresThem() {
    Classroom room = withAcceptsInFlight();
    room.give(room.commands.selectNextMessage());
    room.give(room.commands.dropSelectedMessage());
    room.passMillis(10);
    room.give(room.commands.crashOrRestart());
    Trace first = room.saved();

    room.player.goTo(1_000);
    room.give(room.commands.isolateOrHeal());
    assertThat(room.session().choices()).hasSize(1);
    assertThat(room.timeline().trace().events()).noneMatch(TraceEvent.Kill.class::isInstance);

    room.player.undo();
    room.compute();
    assertThat(room.saved()).isEqualTo(first);
  }

  @Test
  void messagesKeepMovingWhileACommandIsComputedButNoEventIsSkipped() {
    Classroom room = withAcceptsInFlight();
    int index = room.player.now().index();
    room.player.play();
    assertThat(room.commands.crashOrRestart()).isEmpty();
    double given = room.player.now().micros();
    for (int frame = 0; frame < 100; frame++) {
      room.player.tick(0.05);
    }
    assertThat(room.player.isBehind()).isTrue();
    assertThat(room.player.now().micros()).isGreaterThan(given);
    assertThat(room.player.now().index()).isEqualTo(index);

    room.player.whenComputed(room.commands::crashOrRestart);
    room.compute();
    assertThat(room.timeline().trace().events()).anyMatch(TraceEvent.Restart.class::isInstance);
  }

  @ParameterizedTest
  @CsvSource({
    "A,0,true,false",
    "B,0,true,false",
    "D,0,true,true",
    "backup,0,false,false",
    "backup,1,true,false",
    "raft,0,true,true",
    "snapshots,0,true,true",
    "shards,0,true,true"
  })
  void onlyTheFaultsOfTheModelAreOffered(String lab, int server, boolean crash, boolean restart) {
    Classroom room = new Classroom(lab);
    room.commands.selectServer(server);
    assertThat(room.commands.crashOrRestart().isEmpty()).isEqualTo(crash);
    assertThat(room.commands.crashOrRestart().isEmpty()).isEqualTo(restart);
  }

  @Test
  void aWrongSizeOrRequestIsRejectedWithTheAlternatives() {
    assertThatThrownBy(() -> LiveCluster.of(Assignment.of("kv", ROOT), 5))
        .isInstanceOf(SolutionException.class)
        .hasMessageContaining("use 3");
    assertThatThrownBy(() -> LiveCluster.withDefaultSize(Assignment.of("counter", ROOT)))
        .isInstanceOf(SolutionException.class);
    Classroom room = new Classroom("backup");
    assertThat(room.commands.request("withdraw k 1")).contains("deposit TEXT NUMBER");
    assertThat(room.commands.request("deposit k much")).contains("deposit TEXT NUMBER");
    assertThat(room.player.canUndo()).isFalse();
  }

  @Test
  void aViolationStopsTheRunAndRevealsOnlyWhatTheCourseAllows() throws Exception {
    InstalledLab raft = Labs.find("raft", ROOT);
    Solution buggy =
        new FaultTrial(raft.referenceInStudentPackage(ROOT), List.of())
            .broken(FaultFile.read(raft.seededBugFolder().resolve("any-log-wins.fault")));
    LiveCluster cluster = LiveCluster.of(new LabAssignment(raft), 3);
    Classroom room = new Classroom(new LiveSession(cluster, buggy, Map.of()));
    room.stepUntil(() -> selected(room).leads());
    int leader = room.commands.selectedServer();
    room.commands.selectNextServer(1);
    room.give(room.commands.isolateOrHeal());
    room.request();
    room.passMillis(1_500);
    room.give(room.commands.isolateOrHeal());
    // The server with the outdated log has the highest term, and asks for votes.
    room.commands.selectServer(leader);
    room.give(room.commands.crashOrRestart());
    room.stepUntil(room.player::isAtViolation);
    room.player.play();
    assertThat(room.player.isPlaying()).isFalse();
    assertThat(room.player.takesCommands()).isFalse();

    Trace trace = room.saved();
    Finding failure = trace.failure().orElseThrow();
    assertThat(texts(room)).anyMatch(text -> text.contains(failure.ruleId()));

    String line = failure.origin().source();
    RunSources own = new RunSources(Map.of("RaftServer.java", List.of()), false, false);
    RunSources staffs = new RunSources(own.files(), false, true);
    assertThat(shown(room, own, Hints.RULE)).contains(failure.ruleId(), "RaftServer", line);
    assertThat(shown(room, staffs, Hints.FULL)).doesNotContain(line);
    assertThat(shown(room, own, Hints.NONE)).doesNotContain("Rule", "RaftServer", line);
    Files.createDirectories(directory.resolve("labs"));
    Files.writeString(directory.resolve("course.json"), "{\"hints\": \"none\"}");
    assertThat(PreparedRun.hints(trace.header(), directory)).isEqualTo(Hints.NONE);

    // The trace names a solution that isn't the project's own.
    assertThatThrownBy(() -> LiveSession.resume(trace, null, SandboxPolicy.of(ROOT)))
        .hasMessageContaining(SandboxPolicy.OPTION);
    assertThat(
            LiveSession.resume(trace, "reference", SandboxPolicy.of(ROOT)).run(3_000_000).failure())
        .isEmpty();
  }

  private static String shown(Classroom room, RunSources code, Hints hints) {
    return ViolationText.of(room.timeline(), code, hints).orElseThrow().toString();
  }
}
