package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultTrial;
import paxoslab.lab.Labs;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.util.files.Folders;

/** An error in one part's code stops only the parts that need its file, in every command. */
@Tag("slow")
class UnfinishedPartTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();
  private static final String CLIENT = "KvStoreClient.java";

  @TempDir private Path root;

  /** Writes the reference as the student's code, with a line after one file's imports. */
  private String solutionWith(String file, String line) throws IOException {
    Map<String, String> files =
        new TreeMap<>(FaultTrial.student(SolutionFinder.sources("reference", PROJECT).files()));
    files.put(file, files.get(file).replaceFirst("(?s).*\\nimport [^;]*;", "$0" + line));
    return new Lab(root).solution(SolutionFinder.SKELETON_SOURCES, files).toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"class Ids { double id = Math.random(); }", "class {", "import org.x.Y;"})
  void partAIsTestedReplayedAndPackedDespiteTheClient(String line) throws IOException {
    solutionWith(CLIENT, line);
    Lab lab = new Lab(root);
    String trace = root.resolve("target/lab/A03-1.jsonl").toString();

    assertThat(lab.run("test", "--only", "A03", "--seed", "1", "--trace-all"))
        .as(lab::err)
        .isZero();
    assertThat(lab.err()).contains(CLIENT + ":");
    assertThat(lab.run("replay", trace)).as(lab::err).isZero();
    assertThat(lab.run("vars", trace, "--at", "5")).as(lab::err).isZero();
    assertThat(lab.run("submit")).as(lab::err).isZero();
    assertThat(lab.err()).contains(CLIENT + ":", "--lab B");
    assertThat(
            SolutionFinder.sources(root.resolve("target/lab/submission.zip").toString(), root)
                .files())
        .containsKey(CLIENT);

    assertThat(lab.run("test", "--lab", "B")).isNotZero();
    assertThat(lab.out() + lab.err()).contains(CLIENT + ":");
    assertThat(lab.run("submit", "--test", "--lab", "B")).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({"class Ids { double id = Math.random(); }, 1", "class {, 2"})
  void selectionOfBothPartsStillRunsPartA(String line, int status) throws IOException {
    solutionWith(CLIENT, line);
    Lab lab = new Lab(root);

    assertThat(lab.run("test", "--only", "K01,A01", "--seed", "1")).as(lab::err).isEqualTo(status);
    assertThat(lab.out()).containsPattern("ok +A01").doesNotContainPattern("ok +K01");
    assertThat(lab.out() + lab.err()).contains(CLIENT + ":");
  }

  @Tag("ci")
  @Test
  void graderGradesPartAWithANote() throws IOException {
    String folder = solutionWith(CLIENT, "class {");
    Lab lab = new Lab(root);

    lab.run("grade", folder, "--lab", "A", "--only", "A01", "--out", "results");

    assertThat(root.resolve("results/grades.csv")).content().contains(",graded,");
    assertThat(Folders.files(root.resolve("results")))
        .filteredOn(file -> file.endsWith("result.json"))
        .singleElement()
        .satisfies(file -> assertThat(file).content().contains(CLIENT + ":"));
  }

  @Test
  void partDAndALabOnPaxosDoNotNeedTheStore() throws IOException {
    String folder = solutionWith(CLIENT, "class {");
    LabAssignment shards = new LabAssignment(Labs.find("shards", PROJECT));
    new Lab(root)
        .solution(folder + "/shards", shards.lab().referenceInStudentPackage(PROJECT).files());

    for (Assignment assignment : new Assignment[] {Assignment.of("D", PROJECT), shards}) {
      Solution solution = assignment.solution(folder, PROJECT);

      assertThat(solution.refusals()).isEmpty();
      assertThat(solution.leftOut()).first().asString().contains(CLIENT + ":");
    }
  }

  @Test
  void storeOnTheReferenceDoesNotNeedThePeer() throws IOException {
    String folder = solutionWith("PaxosPeer.java", "class Draft { int }");

    Solution solution = Assignment.of("B", PROJECT).solution(folder, "reference", PROJECT);

    assertThat(solution.hasStore()).isTrue();
    assertThat(solution.classes()).doesNotContainKey("paxoslab.student.PaxosPeer");
  }
}
