package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.host.PeerSource;
import paxoslab.report.WhyFile;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;

class StoredRunsTest {
  private static final String THROWS =
      "public void start(int seq, Object value) { throw new IllegalStateException(); }";

  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void failOneTest() throws IOException {
    lab = new Lab(root);
    lab.solution(SolutionFinder.SKELETON_SOURCES, PeerSource.files("", THROWS));
    assertThat(lab.run("test", "--only", "A01")).isEqualTo(ExitStatus.FAILED);
  }

  private Path trace(String name) throws IOException {
    return new StoredRuns(root, WhyFile.in(root.resolve("target/lab")))
        .trace(Path.of(name), root.resolve(name));
  }

  @Test
  void numberIdAndMethodNameTheRunOfTheReport() throws IOException {
    assertThat(lab.out()).contains("./lab view A01 ", "./lab vars A01\n", "./lab replay A01 ");

    String method = Part.A.lessons().getFirst().method().getName();
    for (String name : new String[] {"1", "A01", "a01", method, "target/lab/A01-1.jsonl"}) {
      assertThat(trace(name)).as(name).isEqualTo(root.resolve("target/lab/A01-1.jsonl"));
    }
    assertThat(lab.run("replay", "1")).as(lab.err()).isZero();
    assertThat(lab.run("check", "1")).as(lab.err()).isEqualTo(ExitStatus.FAILED);
  }

  @Test
  void numberFollowsTheReportAndAnIdItsTestsLatestRun() throws IOException {
    lab.run("test", "--only", "A02", "--seed", "7");

    assertThat(trace("1")).hasFileName("A02-7.jsonl");
    assertThat(trace("A01")).hasFileName("A01-1.jsonl");
  }

  @Test
  void fileHidesANameButAFolderDoesNot() throws IOException {
    Files.createFile(root.resolve("A01"));
    Files.createDirectory(root.resolve("1"));

    assertThat(trace("A01")).isEqualTo(root.resolve("A01"));
    assertThat(trace("1")).hasFileName("A01-1.jsonl");
    assertThat(trace("missing.jsonl")).isEqualTo(root.resolve("missing.jsonl"));
  }

  @Test
  void nameWithoutARunGetsItsRemedy() throws IOException {
    assertThatThrownBy(() -> trace("2")).hasMessageContainingAll("no problem 2", "./lab why");
    assertThatThrownBy(() -> trace("A02")).hasMessageContaining("./lab test --only A02");
    assertThatThrownBy(() -> trace("B")).hasMessageContaining("such as B01");

    Files.delete(trace("1"));
    assertThatThrownBy(() -> trace("1")).isInstanceOf(UserError.class).hasMessageContaining("A01");
  }
}
