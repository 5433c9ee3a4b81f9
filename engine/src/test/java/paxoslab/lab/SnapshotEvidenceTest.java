package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;

/** A wrong snapshot is traced back to the one that the server installed. */
class SnapshotEvidenceTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  /** Without these, s2 installs s0's snapshot in term 3, and then rejects s1's of term 1. */
  private static List<Choice> omittedSteps() {
    String others = "await/1 heal/0 run/21 write/3/a0/2 await/2 run/22 partition/1 write/3/a0/3";
    return Stream.concat(
            IntStream.rangeClosed(12, 24).mapToObj("write/3/a%d/0"::formatted),
            Stream.of(others.split(" ")))
        .map(step -> new Choice("omit/" + step, 1))
        .toList();
  }

  @Test
  void rejectedSnapshotOfADeposedLeaderIsNotNamed() {
    InstalledLab lab = Labs.find("snapshots", PROJECT);
    Sources reference = lab.referenceInStudentPackage(PROJECT);
    Map<String, String> files = new TreeMap<>(reference.files());
    files.compute("RaftServer.java", (_, text) -> text.replace("text.restore(snapshot);", ""));
    LessonMethod test =
        LessonMethod.of(lab).stream()
            .filter(candidate -> candidate.id().equals("U02"))
            .findAny()
            .orElseThrow();

    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner =
          new LessonRunner(SolutionCompiler.compile(reference.with("unrestored", files)), pool);
      Header header = runner.run(test, 1).trace().header();
      Trace shortened = new Trace(header, omittedSteps(), List.of(), List.of());

      Finding wrong = runner.replay(test, shortened).failure().orElseThrow();

      assertThat(wrong.ruleId()).isEqualTo("snapshot-state");
      assertThat(wrong.text()).contains("s0's snapshot").doesNotContain("s1's snapshot");
    }
  }

  /** s2 applies entry 4, a second "a0", to an empty text, which then equals that after entry 2. */
  @Test
  @Tag("ci")
  void textThatEqualsAnEarlierOneByChanceIsQuoted() throws IOException {
    InstalledLab lab = Labs.find("snapshots", PROJECT);
    Sources reference = lab.referenceInStudentPackage(PROJECT);
    Map<String, String> files = new TreeMap<>(reference.files());
    String server =
        Files.readString(
            PROJECT.resolve("engine/src/test/labs/snapshots/callbacks/RaftServer.java"));
    files.put("RaftServer.java", server.replace("machine.restore(state.snapshot().text());", ""));
    LessonMethod test =
        LessonMethod.of(lab).stream()
            .filter(candidate -> candidate.id().equals("U02"))
            .findAny()
            .orElseThrow();

    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner =
          new LessonRunner(SolutionCompiler.compile(reference.with("unrestored", files)), pool);

      Finding wrong = runner.run(test, 1).failure().orElseThrow();

      assertThat(wrong.text()).contains("\"a0\"", "\"a0a1a0\"").doesNotContain("entry 2");
    }
  }
}
