package paxoslab.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.report.QuietPeer;

/** Checks that error messages give a reason and a remedy where Java's message is only a path. */
class FileErrorsTest {
  @TempDir private Path root;
  private String file;

  @BeforeEach
  void name() {
    file = root.resolve("target/lab/results.json").toString();
  }

  @Test
  void messageNamesTheFileTheReasonAndTheRemedy() {
    assertThat(FileErrors.describe(new AccessDeniedException(file)))
        .as("the folder, as the file isn't there")
        .isEqualTo(
            "can't write to "
                + root
                + ": permission denied; change its permissions, or use your own folder");
    assertThat(FileErrors.describe(new NoSuchFileException(file)))
        .isEqualTo(file + ": no such file or directory");
    assertThat(FileErrors.describe(new FileAlreadyExistsException(file)))
        .isEqualTo("can't write " + file + ": another file has this name; rename or delete that");
    assertThat(FileErrors.describe(new FileSystemException(file, null, "Read-only file system")))
        .isEqualTo("can't write to " + root + ": read-only file system; use your own folder");
  }

  @Test
  void fullDiskIsRecognizedWithOrWithoutAFileName() {
    String full = "the disk is full; free some space, then try again";
    assertThat(FileErrors.describe(new IOException("No space left on device"))).isEqualTo(full);
    assertThat(FileErrors.describe(new FileSystemException(file, null, "No space left on device")))
        .isEqualTo(full);
  }

  /** Blocks the folder with a file, because permissions would not stop a test that runs as root. */
  @Test
  void reportIsPrintedThoughItsFilesCanNotBeWritten() throws IOException {
    Lab lab = new Lab(root);
    Path quiet = lab.solution("quiet", QuietPeer.sources());
    Path inTheWay = Files.writeString(root.resolve("target"), "");

    assertThat(lab.run("test", "--solution", quiet.toString(), "--only", "A01")).isEqualTo(2);

    assertThat(lab.out()).contains("FAIL  A01").doesNotContain("target/lab/A01-1.jsonl");
    assertThat(lab.err().lines())
        .filteredOn(line -> line.startsWith("lab test: "))
        .singleElement()
        .asString()
        .contains(inTheWay.toString());
  }
}
