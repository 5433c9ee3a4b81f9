package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.DefaultLab;
import paxoslab.cli.common.LabEdits;
import paxoslab.cli.common.LessonChoice;
import paxoslab.cli.common.OptionSyntax;
import paxoslab.report.Grading;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.store.Assignment;
import paxoslab.util.LineWrap;

/** Chooses the lab of one round of {@code ./lab test}, and records what ran for the next choice. */
final class RoundLab {
  /** Whether earlier rounds matter. */
  enum Mode {
    /** For the student's own code. */
    FOLLOWS_EDITS,
    /** For other code, and for a program that reads the results and expects a fixed lab. */
    FIXED
  }

  /** The room for a notice behind the command's name. */
  private static final int NOTICE_WIDTH = LineWrap.WIDTH - "lab test: ".length();

  private final TestSelection selection;
  private final String solution;
  private final Mode mode;
  private final CourseFile course;
  private final Path root;

  /** The student's labs before the tests run; null if they haven't been needed yet. */
  private @Nullable LabEdits edits;

  RoundLab(TestSelection selection, String solution, Mode mode, CourseFile course, Path root) {
    this.selection = selection;
    this.solution = solution;
    this.mode = mode;
    this.course = course;
    this.root = root;
  }

  /** True if the user has named neither a lab nor tests. */
  boolean isDefault() {
    return selection.lab() == null && selection.only().isEmpty();
  }

  /** The lab to test; null if the user named all labs, or only tests that may belong to any. */
  @Nullable Assignment asked() throws IOException {
    if (TestCommand.ALL_LABS.equalsIgnoreCase(selection.lab())) {
      return null;
    } else if (selection.lab() != null) {
      return course.resolveLab(selection.lab(), root);
    } else if (selection.only().isEmpty()) {
      return defaultLab().lab();
    } else if (selection.only().stream().allMatch(LessonChoice::looksLikeId)) {
      return null;
    }
    // Several labs may have a topic of the same name, so the default lab comes first.
    Assignment current = defaultLab().lab();
    List<LessonMethod> tests = current.lessons();
    return selection.only().stream().anyMatch(name -> LessonMethod.named(name, tests).isEmpty())
        ? null
        : current;
  }

  /** Says why the default lab was chosen; empty if it is the only one that a user would expect. */
  Optional<String> explainDefault(OptionSyntax syntax) throws IOException {
    DefaultLab choice = defaultLab();
    if (course.listedLabs().size() < 2 && choice.lab().equals(course.labs().getFirst())) {
      return Optional.empty();
    }
    String reason =
        switch (choice.reason()) {
          case CHANGED -> "which you have changed";
          case TESTED_LAST -> "which you tested last";
          case LATEST -> "the latest that you have begun";
          case FIRST -> "the first of your course";
        };
    String chosen = "this is %s, %s;".formatted(choice.lab().label(), reason);
    String remedy = syntax.lab("NAME") + " selects another";
    boolean fits = chosen.length() + remedy.length() < NOTICE_WIDTH;
    return Optional.of(chosen + (fits ? " " : "\n  ") + remedy);
  }

  private DefaultLab defaultLab() throws IOException {
    return switch (mode) {
      case FOLLOWS_EDITS -> editsOfAllLabs().defaultLab();
      case FIXED -> DefaultLab.bySources(solution, course, root);
    };
  }

  private LabEdits editsOfAllLabs() throws IOException {
    if (edits == null) {
      edits = LabEdits.read(course, root);
    }
    return edits;
  }

  /** Notes the state of the files on which these tests are about to run. */
  void beforeTests(List<LessonMethod> tests) throws IOException {
    if (mode == Mode.FOLLOWS_EDITS && edits == null) {
      // Only the report on a whole lab names the others.
      edits =
          selection.only().isEmpty()
              ? LabEdits.read(course, root)
              : LabEdits.read(labsOf(tests), course, root);
    }
  }

  void afterTests(Grading grading) throws IOException {
    List<Assignment> tested =
        labsOf(
            grading.results().stream().map(LessonResult::lesson).filter(course::grades).toList());
    if (edits == null || tested.isEmpty() || grading.refused()) {
      return;
    }
    if (isDefault()) {
      edits.recordDefaultTested(tested.getFirst());
    } else {
      edits.recordTested(tested);
    }
  }

  private static List<Assignment> labsOf(List<LessonMethod> tests) {
    return tests.stream().map(Assignment::of).distinct().toList();
  }

  /** The report's line on the student's other labs; empty if there is none to name. */
  String describeOthers(Assignment tested, Grading grading) {
    return edits == null ? "" : UntestedLabs.describe(tested, edits, grading.isComplete());
  }
}
