package paxoslab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.MavenOutput.Section;

class MavenOutputTest {
  @TempDir private Path root;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(printed, true, UTF_8);

  private Path gradeFile() throws IOException {
    Path file = MavenOutput.file(root, ProcessHandle.current(), Section.GRADE);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "");
  }

  @Test
  void laterTextNeverReplacesTheGrade() throws IOException {
    Path file = gradeFile();

    MavenOutput.add(root, Section.GRADE, "grade\n", out);
    MavenOutput.add(root, Section.GRADE, "error\n", out);

    assertThat(Files.readString(file)).isEqualTo("grade\nerror\n");
    assertThat(printed.size()).isZero();
  }

  @Test
  void theFileOfAKilledBuildDoesNotSwallowTheGrade() throws IOException {
    Path file = gradeFile();
    String pid = String.valueOf(ProcessHandle.current().pid());
    Files.move(file, file.resolveSibling(file.getFileName().toString().replace(pid, "0")));

    MavenOutput.add(root, Section.GRADE, "grade", out);

    assertThat(printed.toString(UTF_8)).contains("grade");
  }
}
