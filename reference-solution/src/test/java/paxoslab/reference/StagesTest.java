package paxoslab.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.faults.FaultVerdict;
import paxoslab.graded.GradedSuite;
import paxoslab.runner.LessonMethod;

/** The suite can be passed topic by topic, as the handout says. */
class StagesTest {
  private static final Path MODULE = Path.of(System.getProperty("lab.root"), "reference-solution");

  @Test
  @Tag("ci")
  void noTopicBeforeForgettingNeedsForgetting() throws IOException {
    int forgetting =
        GradedSuite.lessons().stream()
            .filter(lesson -> lesson.topic().equals("Forgetting"))
            .mapToInt(LessonMethod::stage)
            .findFirst()
            .orElseThrow();
    List<LessonMethod> before =
        GradedSuite.lessons().stream().filter(lesson -> lesson.stage() < forgetting).toList();
    FaultFile neverForgets =
        FaultFile.read(MODULE.resolve("src/faults/forgetting-done-not-told.fault"));

    FaultTrial trial = FaultTrial.of(MODULE.resolve("src/main/java/paxoslab/reference"), before);
    FaultVerdict verdict =
        trial.run(neverForgets, trial.broken(neverForgets), FaultTrial.Extent.ALL_RUNS);

    assertThat(verdict.lesson()).as("the lesson that fails without forgetting").isNull();
    assertThat(verdict.noticed()).isEqualTo(FaultVerdict.Noticed.NO);
  }
}
