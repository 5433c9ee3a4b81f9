package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.child.Jail;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.solution.SolutionFinder;

/** Runs each command on somebody else's peer, on a computer with a sandbox and on one without. */
@Tag("ci")
@EnabledOnOs(value = OS.LINUX, disabledReason = "a script stands in for bwrap")
class ForeignCodeTest {
  /** Runs the program unconfined, and leaves a mark. */
  private static final String STAND_IN =
      """
      #!/bin/sh
      echo started >>'%s'
      while [ "$1" != -- ]; do shift; done
      shift
      exec "$@"
      """;

  @TempDir private static Path root;

  private record Outcome(int status, String out, String err) {}

  @BeforeAll
  static void recordRunsOfABuggyPeer() throws IOException {
    Path project = ProjectRoot.ofProcess();
    Map<String, String> correct =
        FaultTrial.student(SolutionFinder.sources("reference", project).files());
    FaultFile bug =
        FaultFile.read(
            project.resolve("reference-solution/src/faults/acceptor-accept-ignores-promise.fault"));
    Lab lab = new Lab(root);
    String ada = lab.solution("ada", bug.apply(correct)).toString();
    lab.solution(SolutionFinder.SKELETON_SOURCES, correct);
    assertThat(lab.run("explore", "--solution", ada, "--jobs", "1")).isEqualTo(ExitStatus.FAILED);
    try (var traces = Files.newDirectoryStream(root.resolve("target/lab"), "explore-*.jsonl")) {
      Files.copy(traces.iterator().next(), root.resolve("explored.jsonl"));
    }
    assertThat(lab.run("test", "--solution", ada, "--only", "A01", "--seed", "1", "--trace-all"))
        .isZero();
    Files.copy(root.resolve("target/lab/A01-1.jsonl"), root.resolve("tested.jsonl"));

    Files.createDirectory(root.resolve("no-tools"));
    installStandIn("tools", "bwrap");
    installStandIn("other-user", "setpriv");
  }

  private static void installStandIn(String folder, String tool) throws IOException {
    Path script = Files.createDirectory(root.resolve(folder)).resolve(tool);
    Files.writeString(script, STAND_IN.formatted(root.resolve("starts")));
    assertThat(script.toFile().setExecutable(true)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test --only A01 --solution ada",
        "test --only A01 --solution ada --child",
        "replay tested.jsonl",
        "replay explored.jsonl --solution ada",
        "vars tested.jsonl",
        "vars explored.jsonl --solution ada",
        "explore --solution ada",
        "submit --solution ada --test",
        "grade ada --only A01 --out refused"
      })
  void withoutASandboxTheCommandStopsWithOneMessage(String command) throws Exception {
    Outcome outcome = lab("no-tools", command);

    assertThat(outcome.status).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(outcome.err.lines().filter(line -> line.contains("sandbox")))
        .singleElement()
        .asString()
        .contains("bubblewrap", SandboxPolicy.OPTION);
    assertThat(outcome.out).doesNotContain("passed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test --only A01 --solution ada --json",
        "replay tested.jsonl",
        "replay explored.jsonl",
        "explore --solution ada --exhaustive --budget 50"
      })
  void sandboxChangesNoResult(String command) throws Exception {
    Files.deleteIfExists(root.resolve("starts"));
    Outcome trusted = lab("tools", command + " " + SandboxPolicy.OPTION);
    assertThat(root.resolve("starts")).doesNotExist();

    Outcome sandboxed = lab("tools", command);

    assertThat(root.resolve("starts")).exists();
    assertThat(sandboxed.status).as(sandboxed.err).isEqualTo(trusted.status).isLessThan(2);
    assertThat(sandboxed.out.lines().findFirst()).isEqualTo(trusted.out.lines().findFirst());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "replay tested.jsonl --debug",
        "replay tested.jsonl --peer p0",
        "run --solution ada"
      })
  void debuggingAndLiveRunsNeedTheOptionEvenWithASandbox(String command) throws Exception {
    Outcome outcome = lab("tools", command);

    assertThat(outcome.status).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(outcome.err).contains(SandboxPolicy.OPTION);
  }

  @Test
  void optionGradesWithoutASandbox() throws Exception {
    Outcome outcome = lab("no-tools", "grade ada --only A01 --out graded " + SandboxPolicy.OPTION);

    assertThat(outcome.status).as(outcome.err).isZero();
    assertThat(root.resolve("graded/grades.csv")).content().contains("ada");
  }

  @Test
  void anotherUserIsEnoughOnlyForGradescope() throws Exception {
    assumeTrue(Jail.isRoot(), "only root can use setpriv");
    String grade = "grade ada --only A01 --out as-other-user";
    String forGradescope = grade + " --one-per-container";

    assertThat(lab("other-user", grade).status).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab("no-tools", forGradescope).status).isEqualTo(ExitStatus.CANNOT_RUN);
    assertThat(lab("other-user", forGradescope).status).isZero();
  }

  @Test
  void studentsOwnCodeNeedsNoSandbox() throws Exception {
    Outcome outcome = lab("no-tools", "test --only A01 --child");

    assertThat(outcome.status).as(outcome.err).isZero();
    assertThat(outcome.out + outcome.err).doesNotContainIgnoringCase("sandbox");
  }

  /** Runs a command in a process that finds only the programs in one folder. */
  private static Outcome lab(String tools, String command) throws Exception {
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Dlab.root=" + root));
    line.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    line.addAll(List.of(command.split(" ")));
    Path errors = root.resolve("errors.txt");
    ProcessBuilder builder =
        new ProcessBuilder(line).directory(root.toFile()).redirectError(errors.toFile());
    builder.environment().put("PATH", root.resolve(tools).toString());
    Process process = builder.start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Outcome(process.waitFor(), out, Files.readString(errors));
  }
}
