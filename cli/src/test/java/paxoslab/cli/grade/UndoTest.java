package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.config.ProjectRoot;
import paxoslab.course.grading.HandedIn;

/** Merging a folder of earlier results restores them, also those of released versions. */
class UndoTest {
  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void open() {
    lab = new Lab(root, new VerdictWorkers());
  }

  private void unpack(String release) throws IOException {
    Path released = ProjectRoot.ofProcess().resolve("engine/src/test/released");
    try (FileSystem zip = FileSystems.newFileSystem(released.resolve(release + "/results.zip"))) {
      VerdictWorkers.copy(zip.getPath("/"), root);
    }
  }

  private void grade(String... arguments) {
    Stream<String> command = Stream.of("grade", "--out", "results");
    assertThat(lab.run(Stream.concat(command, Stream.of(arguments)).toArray(String[]::new)))
        .as(lab.out() + lab.err())
        .isZero();
  }

  private String text(String file) throws IOException {
    return Files.readString(root.resolve("results").resolve(file));
  }

  @Test
  void regradeWithATestThatWasSplitSinceIsUndoneAndRedone() throws IOException {
    unpack("3e9a8d03");
    String before = text("submissions/bob/result.json");
    HandedIn.correct(root.resolve("in"), "bob");
    HandedIn.correct(root.resolve("in"), "new");
    grade("--in", "in", "--rubric", "rubric.json");
    String regraded = text("submissions/bob/result.json");
    assertThat(regraded).contains("B24 B27");

    grade("--merge", "results/earlier/1");
    assertThat(text("submissions/bob/result.json")).isEqualTo(before);
    assertThat(text("grades.csv")).contains("bob,bob,,graded,0,").doesNotContain("new,new,,graded");

    grade("--merge", "results/earlier/2");
    assertThat(text("submissions/bob/result.json")).isEqualTo(regraded);
    assertThat(text("grades.csv")).contains("new,new,,graded,15,");
  }

  @Test
  void undoInACourseKeepsOtherLabsTeamsAndLateDays() throws IOException {
    unpack("751631b69");
    String table = text("grades.csv");
    String before = text("labs/A/submissions/pair/result.json");
    HandedIn.correct(root.resolve("in"), "ada");
    HandedIn.store(root.resolve("in"), "pair");
    grade("--in", "in");
    assertThat(text("grades.csv")).isEqualTo(table).contains("48,,48", "60,40,100");
    assertThat(text("labs/A/submissions/pair/result.json")).isNotEqualTo(before);

    grade("--merge", "results/labs/A/earlier/1");

    assertThat(text("labs/A/submissions/pair/result.json")).isEqualTo(before);
    assertThat(text("grades.csv")).isEqualTo(table);
  }

  @ParameterizedTest
  @ValueSource(strings = {"30db568f2", "cc2603f9b"})
  void undoInAnotherLabRestoresTheFailureWithItsTrace(String release) throws IOException {
    unpack(release);
    Files.createDirectory(root.resolve("labs"));
    VerdictWorkers.copy(
        ProjectRoot.ofProcess().resolve("labs/counter"), root.resolve("labs/counter"));
    String table = text("grades.csv");
    Path bob = Files.createDirectories(root.resolve("in/bob"));
    for (String file : List.of("CounterServer.java", "CounterClient.java")) {
      String source = Files.readString(root.resolve("labs/counter/reference").resolve(file));
      Files.writeString(
          bob.resolve(file), source.replace("counter.reference", "paxoslab.student.counter"));
    }
    grade("--in", "in", "--rubric", "rubric.json");
    assertThat(text("grades.csv")).isNotEqualTo(table);

    grade("--merge", "results/earlier/1");

    assertThat(text("grades.csv")).isEqualTo(table).contains("bob,bob,,graded,2,2,6,");
    assertThat(root.resolve("results/submissions/bob/Z04-1.jsonl.gz")).exists();
  }

  @Test
  void folderWithoutResultsOfTheCourseIsRejectedAndTheTotalsStay() throws IOException {
    unpack("751631b69");
    String table = text("grades.csv");

    assertThat(lab.run("grade", "--merge", "results/earlier/1", "--out", "results")).isEqualTo(2);

    assertThat(lab.err()).contains(Path.of("labs/LAB/earlier/1").toString());
    assertThat(text("grades.csv")).isEqualTo(table);
  }

  @Test
  void newPointsAreUndoneForAWholeTeam() throws IOException {
    HandedIn.correct(root.resolve("in"), "pair");
    Files.writeString(root.resolve("roster.csv"), "submission,name\npair,Ann Lee\npair,Bob Roe\n");
    Files.writeString(root.resolve("more.json"), "{\"lessons\":[{\"id\":\"A01\",\"points\":20}]}");
    grade("--in", "in", "--only", "A01", "--roster", "roster.csv");
    String table = text("grades.csv");
    grade("--in", "in", "--only", "A01", "--rubric", "more.json");
    assertThat(text("grades.csv")).isNotEqualTo(table);

    Files.writeString(root.resolve("usual.json"), "{}");
    grade("--merge", "results/earlier/1", "--rubric", "usual.json");

    assertThat(text("grades.csv")).isEqualTo(table).contains("Ann Lee", "Bob Roe");
  }
}
