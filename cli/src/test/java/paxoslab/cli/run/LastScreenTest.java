package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.WatchingStudent;
import paxoslab.config.ProjectRoot;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.ViolationHeadline;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.junit.TestLevel;
import paxoslab.report.FailedTests;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;

/**
 * Whatever the bug, the last 24 rows of a summary or a step show what broke, and the marked line.
 */
@Tag("slow")
@Isolated("replaces System.in")
class LastScreenTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();
  private static final String START = "void start(int seq, Object value) {";

  /** With the bug's own test, these make the longest table that has a row for each test. */
  private static final String OTHERS = ",A01,A02,A03,A04,A05,A06,A07,A08,A09,A10,A11";

  @TempDir private Path root;

  static List<String> bugs() {
    List<String> names = new ArrayList<>();
    for (FaultFile bug : FaultFile.all(PROJECT.resolve("reference-solution/src/faults"))) {
      if (bug.part().equals("A") && bug.lesson() != null) {
        names.add(bug.name());
      }
    }
    Collections.shuffle(names, new Random(1));
    return names.subList(0, TestLevel.NIGHTLY ? 60 : 1);
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void summaryAndStepEndOnTheFailure(String name) throws IOException {
    Lab lab = new Lab(root);
    FaultFile bug = FaultsCommand.named(name, Part.A, PROJECT);
    Map<String, String> correct =
        FaultTrial.student(SolutionFinder.sources("reference", PROJECT).files());
    String only = bug.lesson() + OTHERS;
    lab.solution(SolutionFinder.SKELETON_SOURCES, correct);
    assertThat(lab.run("test", "--only", only)).isZero();
    Map<String, String> printing = new TreeMap<>(bug.apply(correct));
    printing.replaceAll((_, text) -> text.replace(START, START + " System.out.println(seq);"));
    lab.solution(SolutionFinder.SKELETON_SOURCES, printing);

    lab.run("test", "--only", only);
    List<Path> traces = FailedTests.in(root.resolve("target/lab")).traces();
    Assumptions.assumeFalse(traces.isEmpty(), "a warning, or forbidden code");
    Trace run = TraceReader.read(traces.getFirst()).trace();
    assertThat(lab.out()).contains("fewer than last time", "Your code printed");
    assertEndsOnTheFailure(lab.out(), run);

    WatchingStudent student = new WatchingStudent();
    student.types("vars target/lab/" + traces.getFirst().getFileName(), "q");
    student.watch(root, "--only", only);
    for (int step = 0; step <= 1; step++) {
      assertEndsOnTheFailure(student.screen(step), run);
    }
  }

  private static void assertEndsOnTheFailure(String output, Trace run) {
    List<String> rows = output.replaceAll("(.{80})(?=.)", "$1\n").lines().toList();
    // The cursor takes the last row.
    String screen = String.join("\n", rows.subList(Math.max(0, rows.size() - 23), rows.size()));
    Finding failure = run.failure().orElseThrow();
    String line =
        Explanation.isSymptom(failure, run) ? null : Objects.toString(failure.line(), null);

    String headline = ViolationHeadline.wideText(failure, run);
    assertThat(screen.replaceAll("\\s+", " "))
        .containsAnyOf(
            failure.text().substring(0, 25),
            headline.substring(0, Math.min(25, headline.length())));
    if (line != null) {
      assertThat(screen).contains(line.substring(line.lastIndexOf(' ') + 1));
    }
    if (output.contains("\n> ")) {
      assertThat(screen).containsPattern("(?m)^> ");
    }
  }
}
