package paxoslab.course.grading;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.child.ChildCompiler;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.config.ProjectRoot;
import paxoslab.course.download.Submissions;
import paxoslab.course.results.GradeResult;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;

/**
 * Grades a correct store whose messages have code of their own, and whose claims are false. If the
 * grader's JVM loaded such a message, that code would run outside the sandbox.
 */
@Tag("slow")
class HostileMessagesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final InstalledLab LAB = Labs.find("design", ROOT);

  /** Part of the name of each request, reply and nested value, and of no other test's class. */
  private static final String MARK = "Contraband";

  /** I03 has network rules, which get decoded messages. I09 measures, and I13 checks claims. */
  private static final Set<String> TESTS = Set.of("I03", "I09", "I13");

  private static GradeResult result;

  @BeforeAll
  static void grade(@TempDir Path folder) throws IOException {
    Path submission = Files.createDirectory(folder.resolve("mallory"));
    for (Map.Entry<String, String> file : LAB.referenceInStudentPackage(ROOT).files().entrySet()) {
      String text =
          file.getValue()
              .replaceAll("\\b(Submit|Outcome|Vote|Granted|Extend|Ack|Entry|Kind)\\b", MARK + "$1")
              .replace("env.spawn(", "env.claim(\"the leader\", me); env.spawn(");
      Files.writeString(submission.resolve(file.getKey()), text);
    }
    List<LessonMethod> tests =
        LessonMethod.of(LAB).stream()
            .filter(test -> TESTS.contains(test.id()))
            .map(test -> test.with(test.points(), 1, false, test.bounds()))
            .toList();
    GradingSettings job = HandedIn.job("lab", tests, null, 600, null);
    ChildCompiler compiler = new ChildCompiler(Jail.best(), ChildLimits.DEFAULT);
    result =
        new SubmissionGrader(job, compiler, ChildLimits.DEFAULT, System::nanoTime)
            .grade(
                Submissions.fromPaths(List.of(submission)).getFirst(),
                Files.createDirectory(folder.resolve("results")),
                (_, _, _) -> {});
  }

  @Test
  void noStudentClassIsLoadedInTheGradersJvm() throws JMException {
    assertThat(result.earned()).isPositive();
    String loaded =
        (String)
            ManagementFactory.getPlatformMBeanServer()
                .invoke(
                    new ObjectName("com.sun.management:type=DiagnosticCommand"),
                    "vmClassHierarchy",
                    new Object[] {new String[0]},
                    new String[] {String[].class.getName()});
    assertThat(loaded.lines().filter(line -> line.contains("design.api.Store/"))).isNotEmpty();
    assertThat(loaded.lines().filter(line -> line.contains(MARK))).isEmpty();
  }

  @Test
  void falseClaimsFailNoTest() {
    assertThat(result.parts()).hasSameSizeAs(TESTS).allMatch(GradeResult.PartResult::passed);
  }

  @Test
  void measuredCostsAreOnTheLeaderboard() {
    assertThat(result.leaderboard()).singleElement().matches(cost -> cost.value() > 0);
  }
}
