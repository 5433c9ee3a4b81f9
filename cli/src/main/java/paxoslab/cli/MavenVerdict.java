package paxoslab.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import paxoslab.cli.common.ExitStatus;
import paxoslab.os.HeldFiles;
import paxoslab.report.TraceFolder;

/**
 * Fails a student's Maven build if a test has failed. Surefire would do that with advice on dump
 * files and XML reports, which no option turns off. The tests' JVM passes its verdict in a file.
 */
public final class MavenVerdict {
  private MavenVerdict() {}

  /** The only argument is the project's directory. */
  public static void main(String[] args) {
    Path root = Path.of(args[0]);
    if (hasFailed(root) && !Boolean.getBoolean("maven.test.failure.ignore")) {
      failBuild(root, "some tests failed");
    }
  }

  /** Ends the build from within Maven's process. */
  static void failBuild(Path root, String reason) {
    if (!MavenOutput.isDeferred(root)) {
      throw new IllegalStateException(reason + "; see the report"); // A daemon must live on.
    }
    // Maven would answer an exception with seven lines of advice on debugging its plugins.
    System.out.println("\nBUILD FAILURE: " + reason);
    System.exit(ExitStatus.FAILED);
  }

  static boolean hasFailed(Path root) {
    return Files.exists(failureFile(root));
  }

  /** Forgets the verdict of an earlier build. */
  static void reset(Path root) throws IOException {
    HeldFiles.delete(failureFile(root));
  }

  static void recordFailure(Path root) throws IOException {
    Files.createDirectories(TraceFolder.of(root));
    Files.writeString(failureFile(root), "");
  }

  static Path failureFile(Path root) {
    return TraceFolder.of(root).resolve("maven-failed.txt");
  }
}
