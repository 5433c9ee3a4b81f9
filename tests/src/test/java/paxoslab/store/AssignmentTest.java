package paxoslab.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import paxoslab.config.ProjectRoot;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionException;
import paxoslab.trace.Header;

class AssignmentTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static String reference(Assignment assignment) {
    return assignment.sources("reference", ROOT).name();
  }

  private static Assignment recorded(String solution, int version) {
    Header header =
        new Header(
            "R01",
            "",
            1,
            Map.of(),
            List.of(),
            solution,
            "",
            Header.RPC_TIMEOUT_MICROS,
            version,
            Header.Omitted.NOTHING,
            List.of());
    return Assignment.of(header, ROOT);
  }

  @Test
  void referenceSelectsEachPartsOwnSolution() {
    assertThat(reference(Part.A)).isEqualTo("reference");
    assertThat(reference(Part.B)).isEqualTo("reference");
    assertThat(reference(Part.D)).isEqualTo("durable");
  }

  @Test
  void recordedRunWithRestartsSelectsTheDurableReference() {
    assertThat(reference(recorded("skeleton", Header.SIMULATED))).isEqualTo("reference");
    assertThat(reference(recorded("skeleton", Header.DISKS))).isEqualTo("durable");
  }

  @Test
  void runRecordedByTheDisklessReferenceIsReplayedByIt() {
    assertThat(reference(recorded("reference", Header.REAL))).isEqualTo("reference");
  }

  @Test
  void aNameSelectsAPartInEitherCaseOrALab() {
    assertThat(Assignment.of("d", ROOT)).isEqualTo(Part.D);
    assertThat(Assignment.of("B", ROOT).name()).isEqualTo("B");
    assertThat(Assignment.of("counter", ROOT).name()).isEqualTo("counter");
    assertThatThrownBy(() -> Assignment.of("C", ROOT))
        .isInstanceOf(SolutionException.class)
        .hasMessageContainingAll("A, B, D", "counter");
  }

  @ParameterizedTest
  @EnumSource
  void eachTestOfAPartBelongsToItAndIsFoundFromAnyPart(Part part) {
    List<LessonMethod> tests = part.lessons();
    assertThat(tests).isNotEmpty().allMatch(test -> Part.of(test) == part);

    LessonMethod last = tests.getLast();
    String typed = last.id().toLowerCase(Locale.ROOT);
    assertThat(Part.A.lesson(typed, ROOT)).contains(last);
  }

  @Test
  void aTestNamesItsAssignment() {
    for (Assignment assignment : List.of(Part.A, Part.B, Part.D, Assignment.of("counter", ROOT))) {
      assertThat(assignment.lessons()).allMatch(test -> Assignment.of(test).equals(assignment));
    }
  }

  @Test
  void partsOfPaxosShareASolutionButNotWithALab() {
    Assignment counter = Assignment.of("counter", ROOT);

    assertThat(Part.B.sharesSolutionWith(Part.D)).isTrue();
    assertThat(Part.A.sharesSolutionWith(counter)).isFalse();
    assertThat(Assignment.ofRecordedName(Part.D.recordedName(), ROOT)).isEqualTo(Part.A);
    assertThat(Assignment.ofRecordedName(counter.recordedName(), ROOT)).isEqualTo(counter);
  }

  @Test
  void aLabFindsOnlyItsOwnTests() {
    Assignment counter = Assignment.of("counter", ROOT);

    assertThat(counter.lesson("z04", ROOT)).map(LessonMethod::id).contains("Z04");
    assertThat(counter.lesson("A01", ROOT)).isEmpty();
  }
}
