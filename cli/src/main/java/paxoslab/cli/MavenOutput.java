package paxoslab.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import paxoslab.cli.common.Terminal;
import paxoslab.report.TraceFolder;

/**
 * Carries the report of {@code mvn test} from the tests' JVM to {@link MavenExitReporter}. Text can
 * only be appended to a section, so no test can replace the grade, in whatever order they run.
 */
final class MavenOutput {
  /** The parts of the report, in the order in which they are printed. */
  enum Section {
    OWN_TESTS,
    GRADE,
    /** A grade without a failed test. A build that fails for another reason doesn't print it. */
    FULL_GRADE,
    /** The failures of the student's own tests, which make the build fail. */
    OWN_FAILURES;

    static Section ofGrade(boolean allPassed) {
      return allPassed ? FULL_GRADE : GRADE;
    }
  }

  /** Surefire itself sets this. Editors pass on only the properties that the pom lists. */
  static final String SUREFIRE_PROPERTY = "surefire.test.class.path";

  private MavenOutput() {}

  /** True in a JVM that Maven started with the pom of a course or of {@code lessons}. */
  static boolean isUsed() {
    return Boolean.getBoolean("lab.brief") && !System.getProperty(SUREFIRE_PROPERTY, "").isEmpty();
  }

  /** The name has Maven's process id, so nobody writes to a file that a killed build left. */
  static Path file(Path root, ProcessHandle maven, Section section) {
    return TraceFolder.of(root).resolve("maven-%d-%s.txt".formatted(maven.pid(), section));
  }

  /** True if Maven will print the report when it ends. An IDE or a Maven daemon won't. */
  static boolean isDeferred(Path root) {
    return findSectionFile(root, Section.GRADE).isPresent();
  }

  /** True if Maven will print a grade, or the error that prevented it. */
  static boolean hasGrade(Path root) {
    return hasText(root, Section.GRADE) || hasText(root, Section.FULL_GRADE);
  }

  /** True if Maven will print anything in this section. */
  static boolean hasText(Path root, Section section) {
    return findSectionFile(root, section).filter(file -> file.toFile().length() > 0).isPresent();
  }

  /** Adds text to the report, or prints it now if it can't wait for Maven's end. */
  static void add(Path root, Section section, String text, PrintStream out) {
    Optional<Path> file = findSectionFile(root, section);
    if (file.isPresent()) {
      try {
        Files.writeString(file.get(), text, StandardOpenOption.APPEND);
        return;
      } catch (IOException e) {
        out.println(file.get() + " can't be written: " + e.getMessage());
      }
    }
    out.println(Terminal.ofProject().adapt(text));
  }

  /**
   * Finds the file that Maven created for a section, by trying the ids of this process and its
   * ancestors.
   */
  private static Optional<Path> findSectionFile(Path root, Section section) {
    Optional<ProcessHandle> process = Optional.of(ProcessHandle.current());
    while (process.isPresent()) {
      Path file = file(root, process.get(), section);
      if (Files.exists(file)) {
        return Optional.of(file);
      }
      process = process.get().parent();
    }
    return Optional.empty();
  }
}
