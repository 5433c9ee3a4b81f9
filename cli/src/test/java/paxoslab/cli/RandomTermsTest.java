package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import paxoslab.cli.TermWorld.Command;
import paxoslab.cli.common.TermGrading;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.config.ProjectRoot;
import paxoslab.junit.TestLevel;
import paxoslab.trace.files.Folders;

/**
 * In all grades of a term, whatever changes and whatever staff type: a person stays one person, two
 * stay two, no deduction rests on a date that wasn't understood, and a submission lowers no grade
 * of another lab.
 */
@Tag("slow")
class RandomTermsTest {
  private static final int TERMS = Integer.getInteger("lab.terms", TestLevel.NIGHTLY ? 5 : 1);
  private static final int FIRST_SEED = Integer.getInteger("lab.terms.from", 1);
  private static final int MAX_PEOPLE =
      Integer.getInteger("lab.terms.people", TestLevel.NIGHTLY ? 20 : 8);

  /** All terms share this project, so that each lab is compiled once. */
  @TempDir private static Path project;

  @ParameterizedTest
  @EnumSource(TermPlatform.class)
  void eachStudentKeepsOneRowAndTheRightPointsThroughoutARandomTerm(TermPlatform platform)
      throws IOException {
    List<String> broken = new ArrayList<>();
    for (int seed = FIRST_SEED; seed < FIRST_SEED + TERMS; seed++) {
      for (String wrong : play(RandomTerm.upTo(seed, platform, MAX_PEOPLE))) {
        broken.add("seed " + seed + ", " + wrong);
      }
    }
    assertThat(broken).isEmpty();
  }

  @Tag("nightly")
  @Test
  void termOfSevenLabsIsGradedCorrectlyOnceStaffAnswerTheQuestions() throws IOException {
    VerdictWorkers.copy(ProjectRoot.ofProcess().resolve("labs"), project.resolve("labs"));
    int people = 40;

    assertThat(play(RandomTerm.of(FIRST_SEED, TermPlatform.MOODLE, people, 7))).isEmpty();
  }

  /** Runs a term until a command violates an invariant, and returns the violations. */
  private static List<String> play(RandomTerm term) throws IOException {
    Path root = project.resolve("term");
    Folders.delete(root);
    TermWorld world = new TermWorld(term);
    TermGrading grading = new TermGrading(project, root, term);
    List<String> commandsSoFar = new ArrayList<>();
    for (RandomTerm.Event event : term.events()) {
      Command command = world.next(event);
      commandsSoFar.add(command == null ? event.toString() : command.inWords());
      List<String> wrong =
          command == null ? List.of() : wrong(term, world, grading, command, event);
      if (!wrong.isEmpty()) {
        return List.of("after %s: %s%n%s".formatted(commandsSoFar, wrong.get(0), grading.said()));
      }
    }
    return List.of();
  }

  /**
   * Runs a grading command, and repeats it after answering each question. A lab's first grading is
   * tried with garbled dates beforehand.
   */
  private static List<String> wrong(
      RandomTerm term,
      TermWorld world,
      TermGrading grading,
      Command command,
      RandomTerm.Event event)
      throws IOException {
    for (TermWorld.Change change : command.changes()) {
      grading.change(change);
    }
    Set<Integer> late = command.late();
    if (event instanceof RandomTerm.Due due
        && term.platform().writesDatesAsText()
        && !late.isEmpty()) {
      int status = grading.grade(command.garbled(late));
      List<String> wrong =
          status == 1
              ? new TermCheck(world, grading, term.platform(), true).wrongWhileOpen(due.lab(), late)
              : List.of("status " + status + " with dates that can't be read");
      if (!wrong.isEmpty()) {
        return wrong;
      }
    }
    while (true) {
      int status = grading.grade(command);
      boolean isAsking = status == 1 && grading.answer();
      if (status != 0 && !isAsking) {
        return List.of("status " + status);
      }
      List<String> wrong = new TermCheck(world, grading, term.platform(), isAsking).wrong();
      if (!wrong.isEmpty()) {
        return wrong;
      } else if (!isAsking) {
        break;
      }
    }
    // Without times, what the staff regrade by name counts as on time.
    if (!(event instanceof RandomTerm.Due due) || due.lab() != 1 || !term.platform().hasTimes()) {
      return List.of();
    }
    int status = grading.regrade(command);
    return status == 0
        ? new TermCheck(world, grading, term.platform(), false).wrong()
        : List.of("status " + status + " with --regrade");
  }
}
