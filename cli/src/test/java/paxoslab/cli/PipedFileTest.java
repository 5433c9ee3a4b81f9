package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;

/** Commands must accept a pipe such as {@code /dev/stdin}, which can be read only once. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows has no named pipes")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PipedFileTest {
  private static final String HISTORY =
      """
      {"format":"paxoslab-history","version":1}
      {"client":1,"op":"put","key":"x","value":"a","invoked":0,"completed":5}
      """;

  @TempDir private Path root;

  private Lab check(Path file) throws IOException, InterruptedException {
    Path pipe = root.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    String[] writes = {"sh", "-c", "cat \"$0\" > \"$1\"", file.toString(), pipe.toString()};
    Process writer = new ProcessBuilder(writes).start();
    Lab lab = new Lab(root);

    assertThat(lab.run("check", "pipe")).as(lab.err()).isZero();

    assertThat(writer.waitFor()).isZero();
    return lab;
  }

  @Test
  void aHistoryIsCheckedFromAPipe() throws IOException, InterruptedException {
    Path history = Files.writeString(root.resolve("history.jsonl"), HISTORY);

    assertThat(check(history).out()).contains("linearizable: 1 operation");
  }

  @Test
  void aTraceIsCheckedFromAPipe() throws IOException, InterruptedException {
    Path trace = ProjectRoot.ofProcess().resolve("docs/gallery/06-lost-reply.jsonl");

    assertThat(check(trace).out()).contains("no rule is violated");
  }
}
