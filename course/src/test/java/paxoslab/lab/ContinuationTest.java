package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.rules.RuleEntry;
import paxoslab.runner.LessonMethod;
import paxoslab.store.LabAssignment;

/** In the lab on snapshots, students extend their classes from the Raft lab. */
class ContinuationTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private final InstalledLab raft = Labs.find("raft", ROOT);
  private final InstalledLab snapshots = Labs.find("snapshots", ROOT);

  @Test
  void continuationHasItsOwnTestsAndTheEarlierLabsClasses() {
    assertThat(LessonMethod.of(snapshots)).isNotEmpty().allMatch(test -> test.id().startsWith("U"));
    assertThat(snapshots.studentPackage()).isEqualTo("paxoslab.student.raft");
  }

  @Test
  void onlyTheContinuationsRulesPageListsItsInvariants() {
    assertThat(raft.laws()).extracting(RuleEntry::id).contains("snapshot-state");
    assertThat(raft.taughtLaws()).extracting(RuleEntry::id).doesNotContain("snapshot-state");
    assertThat(snapshots.taughtLaws())
        .extracting(RuleEntry::id)
        .contains("snapshot-state", "one-vote");
  }

  @Test
  void finishedRaftDoesNotCountAsAnAttemptAtSnapshots() {
    AttemptDetector held = new AttemptDetector(new LabAssignment(snapshots));
    assertThat(held.isBegunIn(ROOT.resolve("engine/src/test/labs/raft/tasks"))).isFalse();
    assertThat(held.isBegunIn(ROOT.resolve("engine/src/test/labs/snapshots/tasks"))).isTrue();
  }

  @Test
  void missingEarlierLabIsReported(@TempDir Path labs) throws IOException {
    Path folder = Files.createDirectories(labs.resolve("more"));
    Files.writeString(folder.resolve(Continuation.FILE), "lab = gone\r\nbegunWith = More\r\n");
    assertThatThrownBy(() -> Continuation.read(folder))
        .hasMessageStartingWith("labs/more/continues.properties: there is no lab gone ");
  }
}
