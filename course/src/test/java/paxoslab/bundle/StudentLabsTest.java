package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.RuleWordings;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.util.files.WholeFile;

class StudentLabsTest {
  private static final String STUDENTS = SolutionFinder.SKELETON_SOURCES + "/counter/";

  @TempDir private Path tree;

  private static Map<String, byte[]> files() throws IOException {
    return files("counter");
  }

  private static Map<String, byte[]> files(String lab) throws IOException {
    return StudentLabs.files(
        List.of(Labs.find(lab, ProjectRoot.ofProcess())), ProjectRoot.ofProcess());
  }

  private void unpack() throws IOException {
    unpack(files());
  }

  private void unpack(Map<String, byte[]> files) throws IOException {
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      Path path = tree.resolve(file.getKey());
      Files.createDirectories(path.getParent());
      Files.write(path, file.getValue());
    }
  }

  @Test
  void studentsGetTheLabWithoutItsSolutionAndSeededBugs() throws IOException {
    assertThat(files().keySet())
        .contains("labs/counter/handout.md", "lab-skeleton/src/main/java/counter/api/AddArgs.java")
        .noneMatch(path -> path.contains("reference") || path.contains("faults"));
    assertThat(new String(files().get(STUDENTS + "CounterServer.java"), StandardCharsets.UTF_8))
        .startsWith("package paxoslab.student.counter;");
  }

  @Test
  @EnabledIf(value = InstalledGit.CONDITION, disabledReason = "needs git")
  void neitherSourcesNorClassesOfUntrackedOrHiddenFilesAreHandedOut() throws IOException {
    unpack();
    Path lab = tree.resolve("labs/counter");
    String server = "package %s; abstract class %s implements paxoslab.junit.HonestServer {}";
    WholeFile.write(lab.resolve("hidden/ExamA.java"), server.formatted("counter.hidden", "ExamA"));
    ProjectFiles.trackAll(tree);
    WholeFile.write(lab.resolve("ExamB.java"), server.formatted("counter", "ExamB"));
    for (String path : List.of("Exam.md", "gallery/Exam.md", "stub/Exam.txt", "lessons/Exam.txt")) {
      WholeFile.write(lab.resolve(path), "");
    }

    // A lab in the working directory lies outside the project.
    for (Path root : List.of(tree, ProjectRoot.ofProcess())) {
      assertThat(StudentLabs.files(List.of(Labs.find("counter", tree)), root).keySet())
          .contains("labs/counter/handout.md")
          .noneMatch(path -> path.contains("Exam") || path.endsWith(".jar"));
    }
  }

  @Test
  @EnabledIf(value = InstalledGit.CONDITION, disabledReason = "needs git")
  void untrackedLabIsRejected() throws IOException {
    ProjectFiles.trackAll(tree);
    unpack();

    assertThatThrownBy(() -> StudentLabs.files(List.of(Labs.find("counter", tree)), tree))
        .hasMessageContainingAll("labs/counter", "git add");
  }

  @Test
  void aRuleLinksToTheSectionThatItCites() throws IOException {
    InstalledLab raft = Labs.find("raft", ProjectRoot.ofProcess());
    Map<String, byte[]> files = StudentLabs.files(List.of(raft), ProjectRoot.ofProcess());

    assertThat(new String(files.get("labs/raft/rules.md"), StandardCharsets.UTF_8))
        .contains("[Raft handout §3](../raft/handout.md#3-execute-each-command-exactly-once)");
    assertThat(new String(files.get("labs/raft/handout.md"), StandardCharsets.UTF_8))
        .containsOnlyOnce("[`rules.md`](rules.md)");
  }

  @Test
  void handoutLinksToTheRulesPage() throws IOException {
    InstalledLab backup = Labs.find("backup", ProjectRoot.ofProcess());
    Map<String, byte[]> files = StudentLabs.files(List.of(backup), ProjectRoot.ofProcess());
    assertThat(new String(files.get("labs/backup/handout.md"), StandardCharsets.UTF_8))
        .contains("](rules.md)");
    assertThat(new String(files.get("labs/backup/rules.md"), StandardCharsets.UTF_8))
        .contains("### once\n\n**" + LabRules.ONCE.sentence() + "**\n\nsafety", "### stuck\n")
        .contains(backup.laws().stream().map(law -> "\n### " + law.id() + "\n").toList())
        .contains(LabRules.ALL.stream().map(RuleEntry::sentence).toList())
        .contains(RuleWordings.SLOW_PROGRESS, RuleWordings.MEMORY_KEPT.sentence())
        .doesNotContain("start-returns");
  }

  @Test
  void raftWithoutTheSnapshotsLabOmitsSnapshotSources() throws IOException {
    Map<String, byte[]> files = files("raft");
    assertThat(files.keySet()).noneMatch(path -> path.contains("Snapshot"));
    assertThat(new String(files.get("labs/raft/api/Raft.java"), StandardCharsets.UTF_8))
        .doesNotContainIgnoringCase("snapshot")
        .endsWith("WriteReply write(WriteArgs args);\n}\n");
  }

  @Tag("ci")
  @Test
  void scriptedServersAreShippedCompiledAndStillRun() throws IOException {
    Map<String, byte[]> files = files("raft");
    assertThat(files).containsKey("labs/raft/compiled.jar");
    assertThat(files.keySet())
        .filteredOn(path -> path.endsWith("HonestRaft.java"))
        .containsExactly("lib/src/raft/HonestRaft.java");
    assertThat(new String(files.get("lib/src/raft/HonestRaft.java"), StandardCharsets.UTF_8))
        .contains("class HonestRaft")
        .doesNotContain("private ", "return ");

    unpack(files);
    InstalledLab raft = Labs.find("raft", tree);
    LessonMethod storm =
        LessonMethod.of(raft).stream().filter(test -> test.id().equals("T19")).findFirst().get();
    InstalledLab staffs = Labs.find("raft", ProjectRoot.ofProcess());
    Solution correct =
        SolutionCompiler.compile(staffs.sources(InstalledLab.REFERENCE, ProjectRoot.ofProcess()));
    try (CarrierPool pool = new CarrierPool()) {
      assertThat(new LessonRunner(correct, pool).run(storm, 1).passed()).isTrue();
    }
  }

  @Test
  void labFindsTheStudentsOwnClasses() throws IOException {
    unpack();
    InstalledLab lab = Labs.find("counter", tree);
    Sources own = lab.sources("skeleton", tree);
    assertThat(own.packageName()).isEqualTo("paxoslab.student.counter");
    assertThat(own.files()).containsKeys("CounterClient.java", "CounterServer.java");
  }

  @Test
  void gradescopeGetsTheLabWithoutItsSolutionAndSeededBugs() throws IOException {
    InstalledLab counter = Labs.find("counter", ProjectRoot.ofProcess());
    assertThat(new Autograder(new TreeMap<>()).withLabs(List.of(counter)).files().keySet())
        .contains("labs/counter/CounterLessons.java", "labs/counter/api/AddArgs.java")
        .noneMatch(path -> path.contains("reference") || path.contains("faults"));
  }

  @Tag("ci")
  @Test
  void gradescopeGetsALabsPrerequisites() throws IOException {
    for (String name : List.of("snapshots", "kv")) {
      InstalledLab lab = Labs.find(name, ProjectRoot.ofProcess());
      assertThat(new Autograder(new TreeMap<>()).withLabs(List.of(lab)).files())
          .containsKey("labs/raft/RaftLab.java");
    }
  }

  @Test
  void paxosDoesNotReportAnotherLabsClassesAsIgnored() throws IOException {
    unpack();
    Path peer = tree.resolve(SolutionFinder.SKELETON_SOURCES + "/PaxosPeer.java");
    Files.writeString(peer, "package paxoslab.student;\n\npublic class PaxosPeer {}\n");
    assertThat(SolutionFinder.sources("skeleton", tree).leftOut()).isEmpty();
  }
}
