package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.course.rubric.Base;
import paxoslab.lab.NewLab;
import paxoslab.report.QuietPeer;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;

@Tag("slow")
class SubmitCommandTest {
  private static final String SKELETON = "lab-skeleton/src/main/java/paxoslab/student";

  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void open() throws IOException {
    lab = new Lab(root);
    lab.solution(SKELETON, QuietPeer.sources());
  }

  private void assertRefused(String reason, String... args) {
    assertThat(lab.run(args)).isEqualTo(2);
    assertThat(lab.err()).startsWith("lab submit: ").contains(reason);
    assertThat(lab.out()).isEmpty();
    assertThat(root.resolve("target/lab/submission.zip")).doesNotExist();
  }

  @Test
  void packsWhatWillBeGradedAndListsTheRest() throws IOException {
    lab.solution(
        SKELETON,
        Map.of(
            "Helper.java", "package paxoslab.student; class Helper {}",
            "Other.java", "package elsewhere; class Other {}",
            "notes.txt", "remember"));

    assertThat(lab.run("submit")).as(lab::err).isZero();

    assertThat(lab.out())
        .containsPattern("\\Atarget/lab/submission.zip: \\d\\.\\d KB\\R")
        .contains("  in   Helper.java, 41 bytes\n", "  in   PaxosPeer.java, ")
        .contains("  out  Other.java: in package elsewhere, not paxoslab.student\n")
        .contains("  out  notes.txt: not a .java file\n")
        .containsPattern("sha256 [0-9a-f]{64}\\R.*target/lab/submission.zip\\R\\z");
    Path zip = root.resolve("target/lab/submission.zip");
    Sources read = SolutionFinder.sources(zip.toString(), root);
    assertThat(read.files()).containsOnlyKeys("Helper.java", "PaxosPeer.java");
    assertThat(read.files()).containsAllEntriesOf(QuietPeer.sources());
    assertThat(read.leftOut()).isEmpty();
  }

  @Test
  void aStoreWithoutItsClientIsPackedWithAWarning() throws IOException {
    Path store = Path.of(System.getProperty("lab.root"), "tests/src/test/stores/batching");
    lab.solution(
        SKELETON, Map.of("KvServer.java", Files.readString(store.resolve("KvServer.java"))));

    assertThat(lab.run("submit")).isZero();

    assertThat(lab.err())
        .contains("KvStoreClient.java is missing or still the stub, so part B earns nothing");
  }

  @Test
  void theSameSourcesGiveTheSameBytes() throws IOException {
    lab.run("submit");
    byte[] first = Files.readAllBytes(root.resolve("target/lab/submission.zip"));
    Path copy = lab.solution("copy", QuietPeer.sources());

    assertThat(lab.run("submit", "--solution", copy.toString())).isZero();
    assertThat(root.resolve("target/lab/submission.zip")).hasBinaryContent(first);
  }

  @Test
  void saysThePointsWhereThatIsAskedFor() {
    lab.run("submit");
    assertThat(lab.out()).doesNotContain("tests passed");

    assertThat(lab.run("submit", "--test")).isZero();
    assertThat(lab.out()).containsPattern("\\d+ of \\d+ tests passed +\\d+ / \\d+");
  }

  @Test
  void showsEachBegunPartsLastScoreUntilTheNextEdit() throws IOException {
    Files.writeString(
        root.resolve("course.json"),
        """
        {"labs": [
          {"lab": "A", "leaveOut": "B C D E F G"},
          {"lab": "B", "leaveOut": "L M N O S K03 K04 K05"},
          "D"]}
        """);
    Path store = Path.of(System.getProperty("lab.root"), "tests/src/test/stores/batching");
    for (String file : List.of("KvServer.java", "KvStoreClient.java")) {
      lab.solution(SKELETON, Map.of(file, Files.readString(store.resolve(file))));
    }
    lab.run("submit");
    assertThat(lab.out()).contains("Part A: untested", "Part B: untested").doesNotContain("Part D");

    assertThat(lab.run("test", "--lab", "all")).as(lab::err).isOne();
    assertThat(lab.out())
        .containsPattern("(?m)^A +\\d+ of +11 .*\\RB +0 of +2 ")
        .doesNotContain("\nD ");
    lab.run("submit");
    assertThat(lab.out()).containsPattern("(?s)Part A: \\d+ / 55 .*Part B: 0 / 10 ");

    lab.solution(SKELETON, QuietPeer.with("max = -1;", "max = -2;"));
    lab.run("submit");
    assertThat(lab.out()).contains("Part A: untested", "Part B: untested");
    lab.run("submit", "--test", "--part", "A");
    assertThat(lab.out()).contains("Part B: untested").doesNotContain("Part A: ");
    lab.run("submit");
    assertThat(lab.out()).contains("Part B: untested").containsPattern("Part A: \\d+ / 55 ");
  }

  @Tag("ci")
  @Test
  void gradesPartBTooOnceItIsMoreThanTheStub() throws IOException {
    Path real = Path.of(System.getProperty("lab.root"));
    Path stubs = real.resolve(SKELETON);
    for (String stub : List.of("KvServer.java", "KvStoreClient.java")) {
      lab.solution(SKELETON, Map.of(stub, Files.readString(stubs.resolve(stub))));
    }
    lab.run("submit", "--test");
    assertThat(lab.out()).contains("Part A ").doesNotContain("Part B");

    Path store = real.resolve("tests/src/test/stores/batching/KvServer.java");
    lab.solution(SKELETON, Map.of("KvServer.java", Files.readString(store)));
    assertThat(lab.run("submit", "--test")).isZero();
    assertThat(lab.out()).containsSubsequence("Part A ", " tests passed", "Part B ", " / 310");
  }

  @Test
  void gradesThePartThatIsNamed() {
    assertThat(lab.run("submit", "--test", "--part", "B")).isZero();
    assertThat(lab.out()).contains("Part B ", " / 310", "Part A: untested");

    assertThat(lab.run("submit", "--test", "--part", "AB")).isZero();
    assertThat(lab.out()).containsSubsequence("Part A ", "Part B ");
  }

  @Test
  void gradesByTheCoursesPointsAndNamesItsBase() throws IOException {
    Files.writeString(
        root.resolve("course.json"),
        """
        {"base": "reference", "leaveOut": "L M N O S K02 K03 K04 K05",
         "lessons": [{"id": "K01", "points": 77}]}
        """);
    lab.solution(
        SKELETON,
        Map.of(
            "KvServer.java",
            Files.readString(
                Path.of(
                    System.getProperty("lab.root"),
                    "tests/src/test/stores/batching/KvServer.java"))));

    assertThat(lab.run("submit", "--test", "--part", "B")).isZero();
    assertThat(lab.out()).contains(" / 77", Base.REFERENCE.describe("Paxos"));
  }

  @Test
  void namesAFailureOfAPartialRunUntilTheNextEdit() throws IOException {
    lab.solution(SKELETON, QuietPeer.with("max = Math.max(max, seq);", "throw new Error();"));
    assertThat(lab.run("test", "--only", "A01,A02", "--fail-fast")).isOne();

    assertThat(lab.run("submit", "--lab", "A")).as(lab::err).isZero();
    assertThat(lab.out()).contains("A01", "--failed").doesNotContain("A02", "untested");

    lab.solution(SKELETON, QuietPeer.with("max = -1;", "max = -2;"));
    lab.run("submit");
    assertThat(lab.out()).contains("Part A: untested").doesNotContain("A01");
  }

  /** A course with the lab "lock", then Paxos; the student has the stubs of lock. */
  private void courseWithLock() throws IOException {
    Path template = Path.of("labs", "new-lab.txt");
    Files.createDirectories(root.resolve("labs"));
    Files.copy(Path.of(System.getProperty("lab.root")).resolve(template), root.resolve(template));
    NewLab.write("lock", root, root);
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"lock A B\"}");
    for (String name : List.of("LockClient.java", "LockServer.java")) {
      String stub = Files.readString(root.resolve("labs/lock/stub").resolve(name));
      lab.solution(
          SKELETON + "/lock",
          Map.of(name, stub.replace("package lock.stub", "package paxoslab.student.lock")));
    }
  }

  @Test
  void packsTheLabOfACourseThatIsBegun() throws IOException {
    courseWithLock();

    assertThat(lab.run("submit")).isZero();
    assertThat(lab.out())
        .startsWith("target/lab/submission-paxos.zip: ")
        .contains("  in   PaxosPeer.java, ")
        .doesNotContain("LockServer.java");

    Files.delete(root.resolve(SKELETON).resolve("PaxosPeer.java"));
    assertThat(lab.run("submit")).isZero();
    assertThat(lab.out())
        .startsWith("target/lab/submission.zip: ")
        .contains("  in   LockClient.java, ", "  in   LockServer.java, ");
    assertThat(lab.err()).contains("warning: the solution is still the stub");
  }

  @Test
  void gradingMeansTheLabThatIsBegunToo() throws IOException {
    courseWithLock();
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"A lock\"}");
    Path stub = Path.of(System.getProperty("lab.root")).resolve(SKELETON);
    Files.copy(
        stub.resolve("PaxosPeer.java"),
        root.resolve(SKELETON).resolve("PaxosPeer.java"),
        StandardCopyOption.REPLACE_EXISTING);
    Path server = root.resolve(SKELETON).resolve("lock/LockServer.java");
    Files.writeString(
        server, Files.readString(server).replace("Env env) {}", "Env env) { env.log(\"up\"); }"));

    assertThat(lab.run("test")).isEqualTo(1);
    assertThat(lab.err()).contains("this is lab lock, the latest that you have begun");
    assertThat(lab.out()).contains("H01").doesNotContain("A01");
  }

  @Test
  void asksWhichOfSeveralBegunLabsToPack() throws IOException {
    courseWithLock();
    Path server = root.resolve(SKELETON).resolve("lock/LockServer.java");
    Files.writeString(
        server, Files.readString(server).replace("Env env) {}", "Env env) { env.log(\"up\"); }"));

    assertRefused(
        "you have begun several labs: lock, Paxos; name the one to hand in, such as --lab Paxos",
        "submit");

    assertThat(lab.run("submit", "--lab", "lock")).isZero();
    assertThat(lab.out())
        .startsWith("target/lab/submission.zip: ")
        .contains("  in   LockServer.java, ")
        .doesNotContain("PaxosPeer.java");
    for (String name : List.of("Paxos", "A", "part B")) {
      assertThat(lab.run("submit", "--lab", name)).as(lab::err).isZero();
      assertThat(lab.out()).startsWith("target/lab/submission-paxos.zip: ");
    }
  }

  @Test
  void anUntouchedStubIsPackedWithAWarning() throws IOException {
    Path stub = Path.of(System.getProperty("lab.root")).resolve(SKELETON);
    lab.solution(
        SKELETON, Map.of("PaxosPeer.java", Files.readString(stub.resolve("PaxosPeer.java"))));

    assertThat(lab.run("submit")).isZero();
    assertThat(lab.err()).contains("warning: PaxosPeer.java is still the stub").hasLineCount(1);
    assertThat(root.resolve("target/lab/submission.zip")).exists();

    lab.solution(SKELETON, QuietPeer.sources());
    assertThat(lab.run("submit")).isZero();
    assertThat(lab.err()).isEmpty();
  }

  @Test
  void aFileOfTheUsersOwnIsReplacedOnlyByForce() throws IOException {
    Path file = Files.writeString(root.resolve("ada.zip"), "mine");

    assertRefused("exists; --force replaces it", "submit", "--out", file.toString());
    assertThat(file).hasContent("mine");
    assertThat(lab.run("submit", "--out", file.toString(), "--force")).isZero();
    assertThat(Files.readAllBytes(file)).startsWith(0x50, 0x4b);
  }

  @Test
  void whatDoesNotCompileIsNotPacked() throws IOException {
    lab.solution(SKELETON, QuietPeer.with("max = -1;", "max = none;"));

    assertRefused("PaxosPeer.java:7: error: cannot find symbol", "submit");
  }

  @Test
  void whatTheScanRefusesIsNotPacked() throws IOException {
    lab.solution(SKELETON, QuietPeer.with("max = -1;", "max = (int) System.nanoTime();"));

    assertRefused("PaxosPeer.java:7: System.nanoTime is forbidden; use env.now()", "submit");
  }

  @Test
  void aSolutionWithoutAPeerIsNotPacked() throws IOException {
    Path empty = lab.solution("empty", Map.of("A.java", "package paxoslab.student; class A {}"));

    assertRefused("no PaxosPeer.java", "submit", "--solution", empty.toString());
  }

  @Test
  void theReferenceIsNoSubmission() throws IOException {
    lab.solution(
        "reference-solution/src/main/java/paxoslab/reference",
        Map.of("PaxosPeer.java", "package paxoslab.reference; class PaxosPeer {}"));

    assertRefused(
        "a submission belongs to package paxoslab.student", "submit", "--solution", "reference");
  }

  @Test
  void tooManyFilesAreRefused() throws IOException {
    for (int i = 0; i < 200; i++) {
      lab.solution(SKELETON, Map.of("A" + i + ".java", "package paxoslab.student;"));
    }

    assertRefused("more than 200 sources", "submit");
  }
}
