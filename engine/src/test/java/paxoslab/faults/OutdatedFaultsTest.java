package paxoslab.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.rules.Severity;
import paxoslab.runner.LessonMethod;

/** A course's fault files keep working when a lab names a cause, or turns a rule into a warning. */
@Tag("slow")
class OutdatedFaultsTest {
  @ParameterizedTest
  @CsvSource({
    "backup, view-service-names-no-backup, V02, lesson, true, true",
    "backup, view-service-names-no-backup, V02, view-ends, true, false",
    "backup, view-service-names-no-backup, V02, ready-first, false, false",
    "raft, entries-wait-for-the-heartbeat, T11, lesson, true, true",
    "raft, timeout-is-drawn-once, T06, random-timeout, true, true",
    "kv, saved-state-forgets-the-values, J02, progress, true, true",
    "kv, saved-state-forgets-the-values, J02, same-answer, true, true",
    "kv, saved-state-forgets-the-values, J02, message-budget, false, false",
    "counter, server-adds-each-time, Z04, progress, false, false",
    "multipaxos, server-reads-locally, H08, once, true, true",
    "counter, server-remembers-before-it-adds, Z01, once, false, false",
  })
  void oldFaultFileIsClassifiedAsDetectedOrOutdated(
      String name, String bug, String id, String rule, boolean noticed, boolean outdated) {
    Path root = ProjectRoot.ofProcess();
    InstalledLab lab = Labs.find(name, root);
    List<FaultFile.Edit> edits =
        FaultFile.read(lab.seededBugFolder().resolve(bug + ".fault")).edits();
    List<LessonMethod> lesson =
        LessonMethod.of(lab).stream().filter(candidate -> candidate.id().equals(id)).toList();

    FaultVerdict verdict =
        new FaultTrial(lab.referenceInStudentPackage(root), lesson)
            .run(new FaultFile(bug, "A bug", rule, Severity.HARD, id, edits), true);

    assertThat(verdict.asDemanded()).isEqualTo(noticed);
    assertThat(verdict.isOutdated()).isEqualTo(outdated);
  }
}
