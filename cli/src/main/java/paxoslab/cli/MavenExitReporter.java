package paxoslab.cli;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.StringJoiner;
import paxoslab.cli.MavenOutput.Section;
import paxoslab.cli.common.Terminal;

/**
 * Prints the report of {@code mvn test} after Maven's last line, which would otherwise push it off
 * the screen. The build starts this class in Maven's own process, before the tests run. It creates
 * an empty file for each section of the report, the tests append to these files ({@link
 * MavenOutput}), and a shutdown hook prints them.
 */
public final class MavenExitReporter {
  private MavenExitReporter() {}

  /** The only argument is the project's directory. */
  public static void main(String[] args) throws IOException, URISyntaxException {
    MavenVerdict.reset(Path.of(args[0]));
    // The Maven daemon doesn't exit after a build, so the hook would not run.
    if (System.getProperties().stringPropertyNames().stream()
        .noneMatch(property -> property.startsWith("mvnd."))) {
      Runtime.getRuntime().addShutdownHook(new Printer(Path.of(args[0])));
    }
  }

  /**
   * Returns the grader's compile errors, if any. The compiler reads "java.class.path", which lists
   * Maven's jars in this process, so this replaces it temporarily.
   */
  private static String compileLikeGrader(Path root) throws IOException, URISyntaxException {
    StringJoiner classPath = new StringJoiner(File.pathSeparator);
    for (URL entry : ((URLClassLoader) MavenExitReporter.class.getClassLoader()).getURLs()) {
      classPath.add(Path.of(entry.toURI()).toString());
    }
    String mavenClassPath = System.setProperty("java.class.path", classPath.toString());
    try {
      return MavenWarnings.graderCompileErrors(root);
    } finally {
      System.setProperty("java.class.path", mavenClassPath);
    }
  }

  /** Loads what it needs in its constructor, because our classes can't be loaded as Maven exits. */
  private static final class Printer extends Thread {
    private final Path ownTests;
    private final Path grade;
    private final Path ownFailures;
    private final String compileErrors;
    private final String warnings;
    private final Terminal terminal = Terminal.ofProject();

    Printer(Path root) throws IOException, URISyntaxException {
      compileErrors = compileLikeGrader(root);
      warnings = MavenWarnings.ambiguousSelection(System.getProperty("test", ""));
      ownTests = createEmptyFile(root, Section.OWN_TESTS);
      grade = createEmptyFile(root, Section.GRADE);
      ownFailures = createEmptyFile(root, Section.OWN_FAILURES);
    }

    private static Path createEmptyFile(Path root, Section section) throws IOException {
      Path file = MavenOutput.file(root, ProcessHandle.current(), section);
      Files.createDirectories(file.getParent());
      return Files.writeString(file, "");
    }

    @Override
    public void run() {
      try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
        String gradeReport = readAndDelete(grade);
        String text =
            warnings
                + readAndDelete(ownTests)
                + (gradeReport.isEmpty() ? compileErrors : gradeReport)
                + readAndDelete(ownFailures);
        out.write(terminal.adapt(text).getBytes(terminal.charset()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** If "clean" deleted the file, the tests have printed their text themselves. */
    private static String readAndDelete(Path file) throws IOException {
      if (!Files.exists(file)) {
        return "";
      }
      String text = Files.readString(file);
      // Ignore a failed deletion: on Windows, a virus scanner may hold the file open.
      file.toFile().delete();
      return text;
    }
  }
}
