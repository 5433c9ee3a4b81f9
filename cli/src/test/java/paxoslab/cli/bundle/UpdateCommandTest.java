package paxoslab.cli.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.UpdateLock;
import paxoslab.cli.common.Lab;

class UpdateCommandTest {
  private static final String PEER = "lab-skeleton/src/main/java/paxoslab/student/PaxosPeer.java";

  @Test
  void folderIsUnchangedWhileAnotherUpdateRuns(@TempDir Path parent) throws IOException {
    Path older = parent.resolve("older");
    Files.createDirectories(older.resolve(PEER).getParent());
    Files.writeString(older.resolve(PEER), "my work");
    Path tree = Files.createDirectories(parent.resolve("newer"));
    Lab lab = new Lab(tree);

    try (Closeable otherUpdate = UpdateLock.tryAcquire(tree).orElseThrow()) {
      assertThat(lab.run("update", "--from", older.toString())).isEqualTo(2);
      assertThat(tree.resolve(PEER)).doesNotExist();
    }
    assertThat(lab.run("update", "--from", older.toString())).as(lab::err).isZero();

    try (Closeable otherUpdate = UpdateLock.tryAcquire(tree).orElseThrow()) {
      assertThat(lab.run("update", "--undo")).isEqualTo(2);
    }
    assertThat(tree.resolve(PEER)).hasContent("my work");
  }
}
