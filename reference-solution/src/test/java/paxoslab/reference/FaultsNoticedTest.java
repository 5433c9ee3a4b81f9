package paxoslab.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.faults.FaultVerdict;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;

/**
 * The graded suite notices known faults by the rule that names the cause.
 *
 * <p>The whole catalogue takes longer than a build should: {@code ./lab faults} plays it. Here
 * stands one fault for each of many rules, noticed early.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class FaultsNoticedTest {
  private static final Path MODULE = Path.of(System.getProperty("lab.root"), "reference-solution");

  /**
   * Their first runs alone take as long as those of all other lessons; no fault here needs them.
   */
  private static final Set<String> LONGEST =
      Set.of("D08", "E03", "G08", "L04", "M07", "M08", "N07", "N08", "N12", "N13");

  private static final List<String> SPREAD =
      List.of(
          "acceptor-accept-ignores-promise",
          "acceptor-prepare-lowers-promise",
          "acceptor-promise-omits-accepted",
          "forgetting-deletes-one-too-many",
          "forgetting-max-of-starts-only",
          "forgetting-min-without-one",
          "forgetting-status-lags",
          "java-identity-hash-decides",
          "java-lock-held-while-waiting",
          "java-object-hash-decides",
          "learner-accepted-is-chosen",
          "learner-drops-choose-after-newer-promise",
          "proposer-always-own-value",
          "proposer-double-start-shares-ballot",
          "proposer-half-counts-as-majority",
          "proposer-shares-ballots",
          "disk-promise-unwritten",
          "store-done-one-too-high",
          "store-get-from-local-state",
          "store-log-kept",
          "store-no-duplicate-table");

  private final Map<Part, FaultTrial> trials = new EnumMap<>(Part.class);

  /** One for all of a part, as it finds out first in which order runs are cheap. */
  @BeforeAll
  void readTheReference() throws IOException {
    Path sources = MODULE.resolve("src/main/java/paxoslab/reference");
    for (Part part : Part.values()) {
      List<LessonMethod> lessons =
          part.lessons().stream().filter(lesson -> !LONGEST.contains(lesson.id())).toList();
      trials.put(
          part,
          part == Part.D
              ? new FaultTrial(FaultTrial.student(durable()), lessons)
              : FaultTrial.of(sources, lessons));
    }
  }

  private static Map<String, String> durable() {
    return SolutionFinder.sources("durable", MODULE.getParent()).files();
  }

  static List<FaultFile> faults() {
    return FaultFile.all(MODULE.resolve("src/faults")).stream()
        .filter(fault -> SPREAD.contains(fault.name()))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("faults")
  void isNoticedByItsRule(FaultFile fault) {
    FaultVerdict verdict = trials.get(Part.valueOf(fault.part())).runUntilDetected(fault);

    assertThat(verdict.noticed()).isEqualTo(FaultVerdict.Noticed.BY_ITS_RULE);
    assertThat(verdict.isOutdated()).isFalse();
  }

  @Test
  void everyFaultOfTheSpreadIsThere() {
    assertThat(faults()).hasSameSizeAs(SPREAD);
  }
}
