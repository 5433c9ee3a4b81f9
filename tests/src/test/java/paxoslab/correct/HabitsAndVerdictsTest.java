package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.faults.FaultVerdict;
import paxoslab.faults.FaultVerdict.Noticed;
import paxoslab.graded.BuiltInLabs;
import paxoslab.junit.TestLevel;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.LabStyles;
import paxoslab.report.Grader;
import paxoslab.report.GradingListener;
import paxoslab.rules.HostRules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * A {@link HarmlessHabit} neither hides a seeded bug nor costs a correct solution points.
 *
 * <p>The nightly build tries each bug with each habit, and each correct solution with all habits
 * together; only the references run all seeds. CI takes a sample, which {@code -Dlab.random.seed}
 * selects.
 */
@Tag("ci")
class HabitsAndVerdictsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final long SEED = Long.getLong("lab.random.seed", 1);
  private static final int SAMPLED_BUGS = 16;
  private static final int SAMPLED_SOLUTIONS = 5;
  private static final int SAMPLED_TESTS = 3;
  private static final RunOptions FIRST_SEED = new RunOptions(1, null, false);
  private static final RunOptions REFERENCE_SEEDS =
      TestLevel.NIGHTLY ? RunOptions.defaults() : FIRST_SEED;

  /** CI always has these with an idle loop, because a limit on events could hide them. */
  private static final Set<String> LONG_RUNNING_BUGS =
      Set.of(
          "proposer-loses-patience", "client-gives-up-after-minutes", "java-object-hash-decides");

  record BugWithHabit(Assignment lab, FaultFile bug, HarmlessHabit habit) {
    @Override
    public String toString() {
      return "%s/%s with %s".formatted(lab.name(), bug.name(), habit);
    }
  }

  record CorrectSolution(Assignment lab, Sources sources, RunOptions seeds) {
    @Override
    public String toString() {
      return lab.name() + ": " + sources.name();
    }
  }

  static List<BugWithHabit> bugsWithHabits() {
    List<BugWithHabit> always = new ArrayList<>();
    List<BugWithHabit> others = new ArrayList<>();
    for (Assignment lab : BuiltInLabs.all()) {
      for (FaultFile bug : BuiltInLabs.seededBugs(lab)) {
        for (HarmlessHabit habit : HarmlessHabit.values()) {
          boolean isAlways =
              habit == HarmlessHabit.IDLE_LOOP && LONG_RUNNING_BUGS.contains(bug.name());
          (isAlways ? always : others).add(new BugWithHabit(lab, bug, habit));
        }
      }
    }
    assertThat(always).map(combination -> combination.bug.name()).containsAll(LONG_RUNNING_BUGS);
    always.addAll(sample(others, SAMPLED_BUGS));
    return always;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("bugsWithHabits")
  void seededBugStillFailsItsTest(BugWithHabit combination) {
    FaultFile bug = combination.bug;
    LessonMethod test = combination.lab.lesson(bug.lesson(), ROOT).orElseThrow();
    FaultTrial trial = new FaultTrial(BuiltInLabs.reference(combination.lab), List.of(test));
    Sources buggy = HarmlessHabit.applyAll(List.of(combination.habit), trial.brokenSources(bug));

    FaultVerdict verdict =
        trial.run(bug, SolutionCompiler.compile(buggy), FaultTrial.Extent.DETECTING_RUN);

    // While a loop polls, nothing proves that a task is stuck, so the time limit reports it.
    boolean isLate =
        bug.rule().equals(HostRules.STUCK.id()) && verdict.noticed() == Noticed.BY_A_BOUND_ONLY;
    assertThat(verdict.asDemanded() || isLate)
        .as("%s reports %s, but found %s", test.id(), bug.rule(), verdict.finding())
        .isTrue();
  }

  static List<CorrectSolution> correctSolutions() throws IOException {
    List<CorrectSolution> all = new ArrayList<>();
    for (Assignment lab : BuiltInLabs.all()) {
      all.add(new CorrectSolution(lab, BuiltInLabs.reference(lab), REFERENCE_SEEDS));
    }
    for (String style : Styles.names()) {
      all.add(styleOf(Part.A, style, paxosFiles("peers/" + style)));
    }
    for (String style : Styles.durable()) {
      all.add(styleOf(Part.D, style, paxosFiles("durable/" + style)));
    }
    for (String style : CorrectStoresTest.styles()) {
      all.add(styleOf(Part.B, style, CorrectStoresTest.sources(style)));
    }
    for (Part part : Part.values()) {
      all.add(new CorrectSolution(part, Styles.atTheLimits(part), FIRST_SEED));
    }
    for (String style : LabStyles.names()) {
      InstalledLab lab = LabStyles.labOf(style);
      all.add(styleOf(new LabAssignment(lab), style, LabStyles.files(style)));
    }
    return sample(all, SAMPLED_SOLUTIONS);
  }

  private static CorrectSolution styleOf(Assignment lab, String name, Map<String, String> files) {
    return new CorrectSolution(lab, BuiltInLabs.reference(lab).with(name, files), FIRST_SEED);
  }

  private static Map<String, String> paxosFiles(String folder) {
    return SolutionFinder.sources(ROOT.resolve("tests/src/test/" + folder).toString(), ROOT)
        .files();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("correctSolutions")
  void correctSolutionKeepsItsPoints(CorrectSolution correct) {
    // A cycle prevents the reuse of classes, which the tables must not disturb either.
    EnumSet<HarmlessHabit> cycle = EnumSet.of(HarmlessHabit.INITIALIZER_CYCLE);
    assertKeepsPoints(correct, EnumSet.complementOf(cycle), correct.seeds);
    assertKeepsPoints(correct, cycle, FIRST_SEED);
  }

  private static void assertKeepsPoints(
      CorrectSolution correct, Set<HarmlessHabit> habits, RunOptions seeds) {
    Sources withHabits = HarmlessHabit.applyAll(List.copyOf(habits), correct.sources);

    List<LessonResult> failed =
        failures(withHabits, seeds, sample(correct.lab.lessons(), SAMPLED_TESTS));

    // A few styles are safe but too slow for one test, with or without the habits.
    List<LessonResult> failedAnyway =
        failures(correct.sources, seeds, failed.stream().map(LessonResult::lesson).toList());
    assertThat(failed)
        .map(HabitsAndVerdictsTest::describe)
        .isEqualTo(failedAnyway.stream().map(HabitsAndVerdictsTest::describe).toList());
  }

  private static List<LessonResult> failures(
      Sources sources, RunOptions seeds, List<LessonMethod> tests) {
    if (tests.isEmpty()) {
      return List.of();
    }
    Solution solution = SolutionCompiler.compile(sources);
    assertThat(solution.refusals()).isEmpty();
    return new Grader(solution, seeds)
        .score(tests, GradingListener.SILENT).results().stream()
            .filter(result -> !result.passed())
            .toList();
  }

  private static String describe(LessonResult failed) {
    String rule = failed.firstFailure().orElseThrow().failure().orElseThrow().ruleId();
    return "%s earns %d, because of %s".formatted(failed.lesson().id(), failed.earned(), rule);
  }

  private static <T> List<T> sample(List<T> all, int size) {
    if (TestLevel.NIGHTLY) {
      return all;
    }
    List<T> shuffled = new ArrayList<>(all);
    Collections.shuffle(shuffled, new Random(SEED));
    return shuffled.subList(0, size);
  }
}
