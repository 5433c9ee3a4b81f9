package paxoslab.visualizer.playback.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.wire.Value;

/** Checks the proof steps, blamed line and state table for Raft's seeded bugs. */
@Tag("slow")
class RaftProofsTest {
  private static final String DELETION = "log.subList(index - 1, log.size()).clear();";

  private Solution wrong;
  private Timeline run;
  private Finding finding;
  private List<ProofPoint> steps;

  private void play(String fault, String lesson, long seed) {
    play(Path.of(fault + ".fault"), lesson, seed);
  }

  /** A relative path names one of the lab's own seeded bugs. */
  private void play(Path fault, String lesson, long seed) {
    Path root = ProjectRoot.ofProcess();
    Labs.tryLoad("raft", root);
    InstalledLab lab = Labs.find("raft", root);
    wrong =
        new FaultTrial(lab.referenceInStudentPackage(root), List.of())
            .broken(FaultFile.read(lab.seededBugFolder().resolve(fault)));
    LessonMethod method =
        LessonMethod.of(lab).stream()
            .filter(candidate -> candidate.id().equals(lesson))
            .findFirst()
            .orElseThrow();
    try (CarrierPool pool = new CarrierPool()) {
      run = new Timeline(new LessonRunner(wrong, pool).run(method, seed).trace());
    }
    finding = run.trace().failure().orElseThrow();
    steps = ProofPoint.listFor(finding, run);
  }

  private void playEdited(Path folder, String line, String replacement, String lesson)
      throws IOException {
    String fault =
        """
        title: One line of the server is wrong
        rule: keeps-entries
        severity: hard
        lesson: %s
        file: RaftServer.java
        --- find
        %s
        --- replace
        %s
        --- end
        """
            .formatted(lesson, line, replacement);
    play(Files.writeString(folder.resolve("edited.fault"), fault), lesson, 1);
  }

  /** Each server's log is the one that survives on its disk. */
  private void assertLogsMatchDisks(int at) {
    for (int lane : run.peerLanes()) {
      Value.Struct disk =
          (Value.Struct) ReconstructedDisks.of(run).at(at, lane).getFirst().durable();
      assertThat(ServerTable.of(run).log().at(at, lane))
          .as(run.laneName(lane))
          .extracting(LogHistory.Entry::value)
          .isEqualTo(((Value.Sequence) disk.field("log").orElseThrow()).items());
    }
  }

  @Test
  void aLateVoteBlamesTheVoteRequestAndNotTheHeartbeat() {
    play("late-votes-count", "T07", 6);

    assertThat(steps).hasSize(3);
    assertThat(EventSelection.of(run).proofSteps().orElseThrow().stream())
        .as("the votes of both terms, of which three are under way")
        .filteredOn(ServerTable.of(run)::isVote)
        .hasSize(4);
    assertThat(ProofPoint.cause(steps, finding, run).caption()).contains("late vote of term 1");
    assertThat(Blame.of(finding, run, RunSources.NONE).orElseThrow().location())
        .isEqualTo(run.event(steps.getFirst().index()).at().toString());
  }

  @Test
  void aCrashIsAProofStepButIsNotMarkedWrong() {
    play("vote-is-not-on-disk", "T22", 2);

    assertThat(steps.get(2).caption()).isEqualTo("s1 crashed");
    assertThat(steps)
        .map(step -> ProofPoint.wrongStepFilter(finding, run).test(step.index()))
        .containsExactly(false, true, false, true);
    assertThat(Blame.of(finding, run, RunSources.NONE).orElseThrow().isCause())
        .as("the write itself is right")
        .isFalse();
  }

  @Test
  void aRestartedServersVoteIsUnknownUntilItSendsOrWritesOne() {
    play("entries-are-answered-before-sync", "T23", 10);

    assertThat(ServerTable.of(run).at(run.eventOf(finding), finding.peer(), 1))
        .isEqualTo(StateTable.UNKNOWN);
  }

  @Test
  void aWhatIfReportsAStallWhileTheClientStillWaits() throws Exception {
    play("client-stays-with-its-server", "T09", 1);
    WhatIf tree = WhatIf.of(run.trace(), wrong);
    WhatIfChange other = Runs.changes(tree.original(), finding.at()).getFirst();

    WhatIfOutcome came =
        WhatIfOutcome.of(tree.branchFrom(tree.original(), other), run, RunSources.NONE);

    assertThat(came.heading()).endsWith("c0's operation is still not done");
    assertThat(came.shortVerdict(false)).isEqualTo("Still not done");
  }

  @Test
  void aVoteThatOutlivesItsTermStaysInTheTable() {
    play("old-vote-in-a-new-term", "T03", 1);

    assertThat(ServerTable.of(run).at(run.eventOf(finding), finding.peer(), 1)).isEqualTo("s1");
  }

  @Test
  void ofThreeStepsInOneHandlerTheOneThatCutsTheLogIsTheCause() {
    play("old-message-cuts-the-log", "T13", 5);

    assertThat(ProofPoint.cause(steps, finding, run).caption()).contains("got an old message");
  }

  @Test
  void aLeaderHasNoVotesForATermInWhichItWasNeverACandidate() {
    play("old-leader-goes-on", "T04", 4);

    assertThat(ServerTable.of(run).votesLabel(run.eventOf(finding), finding.peer())).isEmpty();
  }

  @Test
  void aLeaderThatIgnoresALaterTermKeepsItsTermInTheDiagram() {
    play("replys-term-is-ignored", "T22", 2);

    assertThat(Roles.of(run).at(run.eventOf(finding), finding.peer()).leaderTitle())
        .isEqualTo("leads term 1");
  }

  @Test
  void anEntryThatShouldHaveBeenReplacedStaysInTheLog() {
    play("conflicting-entries-stay", "T16", 3);

    assertThat(ServerTable.of(run).log().at(steps.get(1).index(), finding.peer()))
        .map(LogHistory.Entry::epoch)
        .containsOnly(1);
  }

  @Test
  void aDiagramUsesItsViolationsLabelsAndOmitsUninvolvedServers() {
    play("another-entry-is-answered", "T15", 8);

    List<String> otherLabels =
        run.trace().findings().stream()
            .filter(other -> !other.equals(finding))
            .flatMap(other -> other.steps().stream())
            .map(Finding.Step::label)
            .filter(label -> !label.isEmpty())
            .toList();
    assertThat(otherLabels).as("another invariant labels the same reply").isNotEmpty();
    assertThat(drawn())
        .contains("s0", "s2")
        .anyMatch(words -> words.startsWith("says that"))
        .anyMatch(words -> words.startsWith("not shown: s1, s3, s4"))
        .doesNotContain("s3")
        .doesNotContainAnyElementsOf(otherLabels);
  }

  @Test
  void aScriptedLeaderIsNotSaidToAddAnEntryOfAnEarlierTerm(@TempDir Path folder)
      throws IOException {
    playEdited(
        folder, "termAt(onMajority) == currentTerm", "termAt(onMajority) != currentTerm", "T19");

    var sends = run.where(TraceEvent.Send.class::isInstance).stream();
    assertThat(sends.mapToObj(ServerTable.of(run)::actionLabel))
        .isNotEmpty()
        .noneMatch(label -> label.contains("d0"));
  }

  @Test
  void aProofAboutAMajorityKeepsAllServers() {
    play("half-is-a-majority", "T04", 1);

    assertThat(drawn()).contains("s0", "s1", "s2", "s3", "got at most 2 of 4 votes");
  }

  @Test
  void aLongLogShowsTheEntryThatTheCauseNames() {
    play("leader-never-goes-back", "T12", 5);

    assertThat(steps.getFirst().caption()).contains("entry 8");
    assertThat(drawn()).contains("#8").doesNotContain("#20");
  }

  private List<String> drawn() {
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);
    DrawingOptions frame = new DrawingOptions(1024, 400, Theme.DARK, 1);
    Drawing lanes = diagram.drawLanes(frame, run.eventOf(finding), Content.Run.PROOF);
    return lanes.marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
  }

  @Test
  void aLogShowsWhatItsServerAppendedAfterConflictingEntries(@TempDir Path folder)
      throws IOException {
    playEdited(folder, DELETION, "// Deletes nothing.", "T15");
    int at = run.eventOf(finding);
    Value.Struct disk =
        (Value.Struct) ReconstructedDisks.of(run).at(at, finding.peer()).getFirst().durable();
    Diagram diagram = new Diagram(run, (text, font) -> text.length() * font.size() * 0.5);

    assertThat(ServerTable.of(run).log().at(at, finding.peer()))
        .extracting(LogHistory.Entry::value)
        .isEqualTo(((Value.Sequence) disk.field("log").orElseThrow()).items());
    assertThat(diagram.draw(DrawingOptions.of(1920, 1080, Theme.DARK), at).marks(Mark.Path.class))
        .as("two entries have the word, so only the one at the violation's index is marked")
        .filteredOn(frame -> frame.ink() == Theme.DARK.violation())
        .hasSize(1);
    assertThat(finding.facts().logIndex()).isEqualTo(1);
  }

  @Test
  void serversOutsideTheProofKeepTheirConflictingEntriesToo(@TempDir Path folder)
      throws IOException {
    playEdited(folder, DELETION, "// Deletes nothing.", "T20");

    assertLogsMatchDisks(run.eventOf(finding));
  }

  @Test
  void aServerThatOverwritesItsSavedLogLosesThoseEntries(@TempDir Path folder) throws IOException {
    playEdited(folder, "log = new ArrayList<>(kept.log());", "log = new ArrayList<>();", "T21");

    assertThat(ServerTable.of(run).log().at(run.eventOf(finding), finding.peer())).isEmpty();
    assertLogsMatchDisks(run.eventOf(finding));
  }

  @Test
  void aServerThatStaysDownLacksWhatItsDiskLost() {
    play("entries-are-answered-before-sync", "T21", 1);
    int firstRestart = run.where(TraceEvent.Restart.class::isInstance).nextSetBit(0);
    List<TraceEvent> events = run.trace().events().subList(0, firstRestart);
    run = new Timeline(new Trace(run.trace().header(), List.of(), events, List.of()));

    assertLogsMatchDisks(run.size() - 1);
  }
}
