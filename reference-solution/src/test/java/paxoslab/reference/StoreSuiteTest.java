package paxoslab.reference;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.report.Grader;
import paxoslab.report.Grading;
import paxoslab.report.GradingListener;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;

/** Part B on the reference; the module {@code lessons} grades part A. */
@Tag("slow")
class StoreSuiteTest {
  @Test
  void theReferenceGetsAllPoints() {
    Solution reference = SolutionFinder.find("reference", ProjectRoot.ofProcess());

    Grading grading =
        new Grader(reference, RunOptions.defaults())
            .grade(Part.B.lessons(), GradingListener.SILENT);

    assertThat(grading.results())
        .filteredOn(result -> !result.passed())
        .map(result -> result.lesson().id())
        .isEmpty();
    assertThat(grading.earned()).isEqualTo(310);
  }
}
