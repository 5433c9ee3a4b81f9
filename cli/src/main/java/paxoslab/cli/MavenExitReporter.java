package paxoslab.cli;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import paxoslab.cli.MavenOutput.Section;
import paxoslab.cli.common.Terminal;
import paxoslab.util.LineWrap;

/**
 * Prints the report of {@code mvn test} after Maven's last line, which would otherwise push it off
 * the screen. The build starts this class in Maven's own process, before the tests run. It creates
 * an empty file for each section of the report, the tests append to these files ({@link
 * MavenOutput}), and a shutdown hook prints them.
 */
public final class MavenExitReporter {
  private MavenExitReporter() {}

  /** The only argument is the project's directory. */
  public static void main(String[] args) throws IOException {
    Path root = Path.of(args[0]);
    MavenVerdict.reset(root);

    // The Maven daemon doesn't exit after a build, so the hook would not run.
    if (System.getProperties().stringPropertyNames().stream()
        .noneMatch(property -> property.startsWith("mvnd."))) {
      Runtime.getRuntime().addShutdownHook(new Printer(root));
    }
    Optional<String> error =
        MavenWarnings.unusableJUnit(Test.class.getPackage().getImplementationVersion());
    if (error.isPresent()) {
      MavenOutput.add(
          root, Section.GRADE, "\n" + LineWrap.hangingIndent(0, error.get()) + "\n", System.out);
      MavenVerdict.failBuild(root, "no test ran");
    }
  }

  /** Loads what it needs in its constructor, because our classes can't be loaded as Maven exits. */
  static final class Printer extends Thread {
    private static final String ONLY_OTHERS_FAIL = "\nThe graded tests pass, but others fail.\n";

    private final Path root;
    private final Path ownTests;
    private final Path grade;
    private final Path fullGrade;
    private final Path ownFailures;
    private final Path verdict;
    private final String warnings;
    private final Terminal terminal = Terminal.ofProject();
    private final ClassLoader loader = Printer.class.getClassLoader();

    Printer(Path root) throws IOException {
      this.root = root;
      warnings = MavenWarnings.ambiguousSelection(System.getProperty("test", ""));
      ownTests = createEmptyFile(Section.OWN_TESTS);
      grade = createEmptyFile(Section.GRADE);
      fullGrade = createEmptyFile(Section.FULL_GRADE);
      ownFailures = createEmptyFile(Section.OWN_FAILURES);
      verdict = MavenVerdict.failureFile(root);
    }

    private Path createEmptyFile(Section section) throws IOException {
      Path file = MavenOutput.file(root, ProcessHandle.current(), section);
      Files.createDirectories(file.getParent());
      return Files.writeString(file, "");
    }

    @Override
    public void run() {
      try (OutputStream out = new FileOutputStream(FileDescriptor.out)) {
        String report = takeReport();
        String text = warnings + (report.isEmpty() ? compileLikeGrader() : report);
        out.write(terminal.adapt(text).getBytes(terminal.charset()));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    /** Joins the sections, so that their last lines agree with the build's exit status. */
    String takeReport() throws IOException {
      String success = readAndDelete(fullGrade);
      return readAndDelete(ownTests)
          + (!success.isEmpty() && Files.exists(verdict) ? ONLY_OTHERS_FAIL : success)
          + readAndDelete(grade)
          + readAndDelete(ownFailures);
    }

    /**
     * Returns the grader's compile errors, if any, for a build that ran no test. Maven has closed
     * our class loader by now, so this opens another. The compiler reads "java.class.path", which
     * lists Maven's jars in this process.
     */
    private String compileLikeGrader() throws IOException {
      URL[] entries = ((URLClassLoader) loader).getURLs();
      try (URLClassLoader fresh = new URLClassLoader(entries, ClassLoader.getSystemClassLoader())) {
        StringJoiner classPath = new StringJoiner(File.pathSeparator);
        for (URL entry : entries) {
          classPath.add(Path.of(entry.toURI()).toString());
        }
        System.setProperty("java.class.path", classPath.toString());
        setContextClassLoader(fresh);
        Method errors =
            fresh
                .loadClass(MavenWarnings.class.getName())
                .getDeclaredMethod("graderCompileErrors", Path.class);
        errors.setAccessible(true);
        return (String) errors.invoke(null, root);
      } catch (ReflectiveOperationException | URISyntaxException e) {
        throw new IllegalStateException("the grader's compiler can't be started", e);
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
