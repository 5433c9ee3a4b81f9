package paxoslab.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import paxoslab.bundle.TreeUpdate;
import paxoslab.cli.common.CourseFile;
import paxoslab.lab.Labs;
import paxoslab.report.TraceFolder;
import paxoslab.report.WhyFile;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;

/** Warns about differences between a student's Maven build and what the grader would do. */
final class MavenWarnings {
  private static final int MIN_JUNIT = 6;

  private MavenWarnings() {}

  /**
   * The error for a pom that selects an older JUnit, with which Surefire would crash without a
   * reason.
   *
   * @param version such as {@code 5.14.5}
   */
  static Optional<String> unusableJUnit(String version) {
    return Integer.parseInt(version.split("\\.", 2)[0]) >= MIN_JUNIT
        ? Optional.empty()
        : Optional.of(
            ("JUnit %s is selected, but the lab needs %d or later; remove that version from pom.xml"
                    + " or the command. Tests for JUnit 5 run unchanged.")
                .formatted(version, MIN_JUNIT));
  }

  /**
   * Compiles the labs that the student has edited as the grader would, and describes the errors of
   * the first that fails; empty if all compile. Maven's own errors can mislead, because it takes
   * its options from the pom, sees more classes, and advises a newer Java.
   */
  static String graderCompileErrors(Path root) throws IOException {
    Set<String> labs = new LinkedHashSet<>();
    String sources = SolutionFinder.SKELETON_SOURCES + "/";
    for (String path : TreeUpdate.editedFiles(root)) {
      if (path.startsWith(sources)) {
        int slash = path.indexOf('/', sources.length());
        // Each lab has a subfolder, except for Paxos, whose name here is the empty string.
        labs.add(slash < 0 ? "" : path.substring(sources.length(), slash));
      }
    }
    for (String lab : labs) {
      try {
        SolutionFinder.compile(Labs.sources(lab, "skeleton", root), root);
      } catch (SolutionException e) {
        // Maven may stop before the tests, and "./lab why" must not explain older code.
        WhyFile.in(TraceFolder.of(root)).delete();
        return "\nYour code for %s doesn't compile with the grader's settings.\n%s\n%s"
            .formatted(
                lab.isEmpty() ? "Paxos" : "the lab " + lab,
                e.inFull(),
                suggestLabsThatCompile(root));
      }
    }
    return "";
  }

  /** The commands for the begun labs that do compile; empty if there are none. */
  private static String suggestLabsThatCompile(Path root) throws IOException {
    StringBuilder commands = new StringBuilder();
    for (Assignment lab : CourseFile.ofProject(root).begunLabs("skeleton", root)) {
      if (compiles(lab, root)) {
        commands.append("  ./lab test --lab ").append(lab.name()).append('\n');
      }
    }
    return commands.isEmpty()
        ? ""
        : "Maven compiles all labs together, but the grader doesn't. You can still run:\n"
            + commands;
  }

  private static boolean compiles(Assignment lab, Path root) {
    try {
      lab.solution("skeleton", root);
      return true;
    } catch (SolutionException _) {
      return false;
    }
  }

  /**
   * Returns a warning if Surefire will read as class names what the user probably meant as test
   * ids; otherwise no text.
   *
   * @param tests the value of {@code -Dtest}
   */
  static String ambiguousSelection(String tests) {
    List<String> parts = List.of(tests.split(","));
    List<String> ids = parts.stream().filter(part -> part.matches("[A-Za-z](\\d+\\*?)?")).toList();
    if (tests.matches("[A-Za-z]\\*")) {
      return "\n-Dtest=%1$s* selects classes; -Dtest=%1$s selects the tests whose ids begin with %1$s.\n"
          .formatted(tests.charAt(0));
    }
    if (ids.isEmpty() || ids.size() == parts.size()) {
      return "";
    }
    return "\nNot run: %s. -Dtest takes either ids or classes; run them separately.\n"
        .formatted(String.join(", ", ids));
  }
}
