package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIf(value = InstalledGit.CONDITION, disabledReason = "needs git")
class ProjectFilesTest {
  private static final Instant COMMITTED = Instant.parse("2026-09-01T12:00:00Z");

  @TempDir private Path root;

  @BeforeEach
  void commit() throws IOException, InterruptedException {
    Files.writeString(root.resolve("handout.md"), "# Lab");
    Files.writeString(root.resolve(".gitignore"), "hidden/");
    ProjectFiles.trackAll(root);
    String command =
        "git -c user.name=A -c user.email=a@example.org -c commit.gpgSign=false commit -qanm Begin";
    ProcessBuilder commit = new ProcessBuilder(List.of(command.split(" ", -1)));
    commit.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    commit.environment().put("GIT_COMMITTER_DATE", COMMITTED.toString());
    assertThat(commit.directory(root.toFile()).start().waitFor()).isZero();
  }

  @Test
  void aCheckoutHasItsCommitsTimeEvenAfterABuild() throws IOException {
    Files.writeString(Files.createDirectory(root.resolve("target")).resolve("build.log"), "");

    assertThat(ProjectFiles.commitTime(root)).contains(COMMITTED);
  }

  /** Otherwise a correction would not count as newer than the zip before it. */
  @ParameterizedTest
  @ValueSource(strings = {"handout.md", "course.json", "labs/kv/hidden/Exam.java"})
  void aChangeThatIsNotCommittedEndsThat(String path) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), "changed");

    assertThat(ProjectFiles.commitTime(root)).isEmpty();
  }
}
