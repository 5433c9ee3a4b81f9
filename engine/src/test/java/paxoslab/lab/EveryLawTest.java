package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.rules.RuleEntry;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;

/**
 * Every invariant of every lab has a run that violates it: that of a seeded bug, which {@code
 * LabsTest} runs, or of a bug in {@code src/test/violations}.
 */
@Tag("slow")
class EveryLawTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path VIOLATIONS = ROOT.resolve("engine/src/test/violations");

  /** The theorems of the papers. Each follows from other invariants, which report first. */
  private static final Set<String> MASKED = Set.of("one-leader", "committed-stays", "agreement");

  static List<String> labs() {
    return Labs.names(ROOT);
  }

  static Stream<Arguments> bugs() {
    return labs().stream()
        .flatMap(lab -> bugsOf(lab).stream().map(bug -> Arguments.of(lab, bug.rule(), bug)));
  }

  private static List<FaultFile> bugsOf(String lab) {
    Path folder = VIOLATIONS.resolve(lab);
    return Files.isDirectory(folder) ? FaultFile.all(folder) : List.of();
  }

  @ParameterizedTest
  @MethodSource("labs")
  void eachInvariantIsNamedByABug(String name) {
    InstalledLab lab = Labs.find(name, ROOT);
    // A lab that continues another inherits its invariants, and their bugs.
    List<String> named =
        Stream.of(lab, Labs.find(lab.kit().apiLab(), ROOT))
            .flatMap(installed ->
                Stream.concat(
                    FaultFile.all(installed.seededBugFolder()).stream(),
                    bugsOf(installed.name()).stream()))
            .map(FaultFile::rule)
            .toList();

    assertThat(lab.taughtLaws().stream().map(RuleEntry::id).filter(id -> !named.contains(id)))
        .as("invariants without a bug in %s or %s", lab.seededBugFolder(), VIOLATIONS.resolve(name))
        .isEmpty();
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("bugs")
  void bugViolatesItsInvariant(String name, String rule, FaultFile bug) {
    InstalledLab lab = Labs.find(name, ROOT);
    Solution wrong = new FaultTrial(lab.referenceInStudentPackage(ROOT), List.of()).broken(bug);
    Predicate<String> masks = other -> MASKED.contains(rule) && !other.equals(rule);
    LessonMethod test = FaultyRun.lesson(withWarnings(lab, masks), bug.lesson());

    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(wrong, pool);
      SeedRun failed =
          LongStream.rangeClosed(1, test.seeds())
              .mapToObj(seed -> runner.run(test, seed))
              .filter(run -> run.failure().map(Finding::ruleId).filter(rule::equals).isPresent())
              .findFirst()
              .orElseThrow(
                  () -> new AssertionError("no run of " + test.id() + " violates " + rule));
      DeclaredFacts.assertHaveTheHeadlinesServers(
          lab, failed.failure().orElseThrow(), failed.trace());
    }
  }

  /** The lab in which these invariants only warn, so that a run continues after them. */
  static InstalledLab withWarnings(InstalledLab lab, Predicate<String> ids) {
    InvocationHandler handler =
        (_, method, arguments) ->
            method.getName().equals("laws")
                ? lab.declaration().laws().stream()
                    .map(law -> ids.test(law.rule().id()) ? law.asAdvice() : law)
                    .toList()
                : method.invoke(lab.declaration(), arguments);
    Class<?>[] types = {Lab.class};
    return new InstalledLab(
        lab.name(),
        lab.title(),
        lab.folder(),
        lab.kit(),
        lab.model(),
        lab.client(),
        lab.classes(),
        (Lab) Proxy.newProxyInstance(Lab.class.getClassLoader(), types, handler),
        lab.crashableServers(),
        lab.baseLab());
  }
}
