package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.wire.Place;

/** A student's work may be in another file than the one that is graded. */
class GradedFileTest {
  private static final String STUB = "public class PaxosPeer implements Paxos { /* not yet */ }";
  private static final Place UNWRITTEN = new Place("PaxosPeer.java", 57);
  private static final String STUDENT = "lab-skeleton/src/main/java/paxoslab/student/";

  @TempDir private Path root;

  @BeforeEach
  void createProject() throws IOException {
    put(STUDENT + "PaxosPeer.java", STUB);
  }

  private Path put(String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private String remark(String solution) {
    CodeLines code = new CodeLines(Map.of("PaxosPeer.java", STUB));
    return new GradedFile(new RunAgain(root, root, solution), code).describeFile(UNWRITTEN);
  }

  @Test
  void gradedFolderIsNamedAsTheUserWouldTypeIt() {
    assertThat(remark("skeleton")).isEqualTo("graded      " + STUDENT + "\n");
  }

  @Test
  void workInOtherFilesIsNamed() throws IOException {
    put(STUDENT + "MyPeer.java", "class MyPeer extends Base implements Log, Paxos {");
    put("src/PaxosPeer.java", "public class PaxosPeer { int max; }");
    put(STUDENT + "Acceptor.java", "class Acceptor { PaxosPeer peer; }");
    put("backup/PaxosPeer.java", STUB);
    put("reference-solution/PaxosPeer.java", "public class PaxosPeer implements Paxos {}");

    assertThat(remark("skeleton").lines())
        .containsExactly(
            "graded      " + STUDENT,
            "not graded  " + STUDENT + "MyPeer.java",
            "not graded  src/PaxosPeer.java");
  }

  @Test
  void workInAnotherFileOfAFolderOutsideTheProjectIsNamed(@TempDir Path own) throws IOException {
    Files.writeString(own.resolve("PaxosPeer.java"), STUB);
    Path other = Files.writeString(own.resolve("Mine.java"), "class Mine implements Paxos {}");

    assertThat(remark(own.toString()))
        .endsWith("not graded  " + other.toString().replace('\\', '/') + "\n");
  }

  @Test
  void fileOfNamedFolderIsFound() throws IOException {
    put("work/deep/PaxosPeer.java", STUB);

    assertThat(remark("work")).startsWith("graded      work/deep/\n");
    assertThat(remark("nowhere")).isEmpty();
  }
}
