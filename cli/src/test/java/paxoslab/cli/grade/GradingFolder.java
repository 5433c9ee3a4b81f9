package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.config.ProjectRoot;
import paxoslab.course.grading.HandedIn;
import paxoslab.trace.files.WholeFile;

/** A folder with a course of parts A and B, in which a test types grading commands. */
final class GradingFolder {
  private static final String COURSE =
      """
      {"late": {"percentPerDay": 10}, "labs": [
        {"lab": "A", "weight": 60, "due": "2020-10-29T23:59:00Z",
         "leaveOut": "A02 A03 A04 A05 A06 A07 A08 A09 A1 B01 B02 B03 B04 B06 B07 B08 B09 B1 B2 C D E F G"},
        {"lab": "B", "weight": 40, "due": "2020-11-30T23:59:00Z", "leaveOut": "L M N O S K02 K03 K04 K05"}]}
      """;

  private final Path root;
  private final Lab lab;

  GradingFolder(Path root) throws IOException {
    this.root = root;
    lab = new Lab(root, new VerdictWorkers());
    write("course.json", COURSE);
  }

  /** Runs {@code ./lab grade}, checks its exit status, and returns its output. */
  String grade(int status, String arguments) {
    int actual = lab.run(("grade " + arguments).split(" +"));
    String output = lab.out() + lab.err();
    assertThat(actual).as(output).isEqualTo(status);
    return output;
  }

  void handIn(String download, String... names) throws IOException {
    for (String name : names) {
      HandedIn.correct(root.resolve(download), name);
    }
  }

  void unpackReleased(String commit) throws IOException {
    Path released = ProjectRoot.ofProcess().resolve("engine/src/test/released");
    try (FileSystem zip = FileSystems.newFileSystem(released.resolve(commit + "/results.zip"))) {
      VerdictWorkers.copy(zip.getPath("/"), root);
    }
  }

  void write(String file, String text) throws IOException {
    WholeFile.write(root.resolve(file), text);
  }

  String read(String file) throws IOException {
    return Files.readString(root.resolve(file));
  }
}
