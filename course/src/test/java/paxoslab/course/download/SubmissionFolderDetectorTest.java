package paxoslab.course.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.results.ResultFolder;

class SubmissionFolderDetectorTest {
  private static final List<String> MAIN_CLASSES = List.of("CounterServer", "RaftServer");

  @TempDir Path folder;

  private void source(String path, String className) throws IOException {
    Path file = folder.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "public class " + className + " {}");
  }

  private List<Path> submissions() throws IOException {
    ResultFolder results = new ResultFolder(Path.of("unused"));
    return Submissions.findIn(
            folder, new HandedInFolder(results), CourseZone.MACHINE_DEFAULT, MAIN_CLASSES, _ -> 0)
        .paths();
  }

  @Test
  void looseFileBesideOtherStudentsFoldersIsASubmissionInAnyLab() throws IOException {
    source("ada/src/RaftServer.java", "RaftServer");
    source("Kim Lee.java", "RaftServer");

    assertThat(submissions())
        .containsExactlyInAnyOrder(folder.resolve("ada"), folder.resolve("Kim Lee.java"));
  }

  @Test
  void olderVersionBesideTheMainFileIsTheSameSubmission() throws IOException {
    source("RaftServer.java", "RaftServer");
    source("old/RaftServer.java", "RaftServer");

    assertThatThrownBy(this::submissions).isInstanceOf(CourseException.class);
  }

  @Test
  void foldersOfDifferentLabsAreOneSubmission() throws IOException {
    source("counter/CounterServer.java", "CounterServer");
    source("raft/RaftServer.java", "RaftServer");
    source("Helper.java", "Helper");

    assertThatThrownBy(this::submissions).isInstanceOf(CourseException.class);
  }

  @Test
  void errorNamesBothCopiesOfTheMainFile() throws IOException {
    source("RaftServer.java", "RaftServer");
    source("RaftServer (1).java", "RaftServer");

    assertThatThrownBy(this::submissions)
        .hasMessageContainingAll("RaftServer.java", "RaftServer (1).java");
  }
}
