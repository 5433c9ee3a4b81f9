package paxoslab.visualizer.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Trace;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.NamedMessage;
import paxoslab.visualizer.branch.RecordedWhatIfs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.branch.WhatIfChange;
import paxoslab.visualizer.branch.WhatIfDiagram;
import paxoslab.visualizer.branch.WhatIfOutcome;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;

@Tag("slow")
class WhatIfRecorderTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path GALLERY = ROOT.resolve(Exhibit.FOLDER);
  @TempDir private Path folder;
  private final List<String> failed = new ArrayList<>();

  private static Timeline open(Path file) throws IOException {
    Trace trace = TraceFile.open(file).trace();
    return new Timeline(trace, Notes.of(file, trace));
  }

  private Path copy(String name) throws IOException {
    Files.copy(GALLERY.resolve(name + ".notes.json"), folder.resolve(name + ".notes.json"));
    return Files.copy(GALLERY.resolve(name), folder.resolve(name));
  }

  private void record(Path file) throws IOException {
    new WhatIfRecorder(SandboxPolicy.of(ROOT), failed::add).record(file, file);
  }

  /** In the split vote, every peer has voted before any message arrives. */
  static List<String> lectures() {
    return LabContents.all(ROOT).stream()
        .filter(lab -> lab.name().equals("A"))
        .flatMap(lab -> lab.galleryTraces(ROOT).stream())
        .map(run -> run.getFileName().toString())
        .filter(name -> !name.equals("00c-split-vote.jsonl"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void shippedRecordingsMatchTheSimulatorAndRevealNoCode(String name) throws IOException {
    record(copy(name));
    assertThat(failed).isEmpty();
    Path shipped = GALLERY.resolve(name + ".what-if");
    Path fresh = folder.resolve(name + ".what-if");
    assertThat(shipped.toFile().list())
        .isNotEmpty()
        .containsExactlyInAnyOrder(fresh.toFile().list());
    for (String file : shipped.toFile().list()) {
      assertThat(shipped.resolve(file))
          .as("run ./lab gallery")
          .hasSameTextualContentAs(fresh.resolve(file))
          .content()
          .doesNotContain(".java", "\"solution");
    }
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void someWhatIfChangesTheOutcomeAndOnlyBuggyPeersViolateARule(String name) throws IOException {
    Timeline lecture = open(GALLERY.resolve(name));
    WhatIf tree = RecordedWhatIfs.of(lecture).tree().orElseThrow();
    List<WhatIfOutcome> outcomes = new ArrayList<>();
    for (NamedMessage named : NamedMessage.allIn(lecture, tree.original())) {
      for (WhatIfChange fate : named.message().otherFates()) {
        outcomes.add(
            WhatIfOutcome.of(tree.branchFrom(tree.original(), fate), lecture, RunSources.NONE));
      }
    }
    assertThat(outcomes)
        .anyMatch(outcome -> !outcome.isSameOutcome() || !outcome.remark().isEmpty())
        .allMatch(outcome ->
            outcome.branchSummary().hasViolation() == lecture.trace().failure().isPresent());
    if (!lecture.hasBallots()) {
      assertThat(outcomes.toString()).doesNotContain("ballot", "promise");
    }
  }

  @Test
  void aWhatIfAtAnyEventIsEitherOfferedOrReportedAsAnError() throws IOException {
    Path file = copy("02-adoption.jsonl");
    Set<Integer> counts = new HashSet<>();
    for (int event : new Random(1).ints(12, 0, 75).toArray()) {
      Notes.of(file).put(29, new Note("Mine").withEventIds(List.of(), event));
      failed.clear();
      record(file);
      Timeline lecture = open(file);
      int offered =
          NamedMessage.allIn(lecture, RecordedWhatIfs.of(lecture).tree().orElseThrow().original())
              .size();
      assertThat(offered + failed.size()).as("event %d", event).isEqualTo(2);
      counts.add(offered);
    }
    assertThat(counts).containsExactlyInAnyOrder(1, 2);
  }

  @Test
  void missingAndOutdatedRecordingsAreReportedAndNotOffered() throws IOException {
    Path file = copy("05-duel.jsonl");
    assertThat(RecordedWhatIfs.of(open(file)).problems()).hasSize(1);
    record(file);
    assertThat(RecordedWhatIfs.of(open(file)).tree()).isPresent();
    Files.writeString(file, Files.readString(file).replace("left", "other"));
    assertThat(RecordedWhatIfs.of(open(file)).tree()).isEmpty();
    record(file);
    assertThat(failed).hasSize(1);
  }

  @Test
  void recordingKeepsFilesThatTheRecorderDidNotWrite() throws IOException {
    Path file = copy("05-duel.jsonl");
    Path own =
        Files.copy(
            file, Files.createDirectory(Path.of(file + ".what-if")).resolve("38-drop.jsonl"));
    assertThatThrownBy(() -> record(file)).hasMessageContaining("38-drop.jsonl");
    assertThat(own).hasSameTextualContentAs(file);
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void aCrashThatAnOutcomeMentionsIsDrawn(String name) throws IOException {
    Timeline lecture = open(GALLERY.resolve(name));
    WhatIf tree = RecordedWhatIfs.of(lecture).tree().orElseThrow();
    for (NamedMessage named : NamedMessage.allIn(lecture, tree.original())) {
      for (WhatIfChange fate : named.message().otherFates()) {
        Branch branch = tree.branchFrom(tree.original(), fate);
        Timeline run = branch.timeline();
        WhatIfOutcome outcome = WhatIfOutcome.of(branch, lecture, RunSources.NONE);
        BitSet drawn = WhatIfDiagram.outcome(lecture, run, fate, outcome, false).content().events();
        for (int lane : run.peerLanes()) {
          if (!drawn.get(run.killedAt(lane))) {
            assertThat(outcome.detail() + outcome.branchSummary().steps())
                .doesNotContain(run.laneName(lane) + " has crashed");
          }
        }
      }
    }
  }
}
