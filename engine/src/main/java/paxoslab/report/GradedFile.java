package paxoslab.report;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.SolutionFinder;
import paxoslab.util.TextDecoder;
import paxoslab.wire.Place;

/**
 * Names the graded solution in a report. For unimplemented code it names the folder, because the
 * student may have edited another copy.
 *
 * @param paths provides the solution's location
 * @param code the graded sources
 */
record GradedFile(RunAgain paths, CodeLines code) {
  /** The interface that the class of a file implements. */
  private static final Pattern INTERFACE = Pattern.compile("\\bimplements\\s+([\\w$.]+)");

  /** Project folders in which students don't write solutions. */
  private static final Set<String> SKIPPED_FOLDERS =
      Set.of(
          "target",
          "lib",
          "docs",
          "labs",
          "lessons",
          "engine",
          "course",
          "cli",
          "tests",
          "visualizer",
          "reference-solution");

  private static final String GRADED_LABEL = "graded      ";
  private static final int MAX_FILES = 20_000;
  private static final int MAX_OTHER_FILES = 2;

  /** Returns a line that names the solution, such as {@code graded your code}, with a line feed. */
  String describeSolution() {
    String name =
        switch (paths.solution()) {
          case "skeleton" -> "your code";
          case "reference", SolutionFinder.DURABLE -> "the reference solution";
          default -> paths.solution();
        };
    return GRADED_LABEL + name + "\n";
  }

  /**
   * Returns lines that name the folder of the graded file, and any ungraded copies of that file,
   * each with a line feed; empty if the file isn't found.
   *
   * @param unwritten the line that reached unimplemented code
   */
  String describeFile(Place unwritten) {
    Path folder = solutionPath();
    if (folder == null) {
      return "";
    }
    String name = unwritten.file();
    String text = code.files().getOrDefault(name, "");
    if (Files.isRegularFile(folder)) {
      return GRADED_LABEL + paths.name(folder) + "\n";
    }
    List<Path> matches =
        sources(folder).stream()
            .filter(file -> file.endsWith(name) && readOrEmpty(file).equals(text))
            .toList();
    return matches.isEmpty()
        ? ""
        : GRADED_LABEL
            + paths.name(Objects.requireNonNull(matches.getFirst().getParent()))
            + "/\n"
            + describeUngradedCopies(matches.getFirst(), text, folder);
  }

  /**
   * Returns a "not graded" line for other files that declare the same class or implement the same
   * interface.
   */
  private String describeUngradedCopies(Path graded, String text, Path folder) {
    Matcher implemented = INTERFACE.matcher(text);
    String name = String.valueOf(graded.getFileName()).replace(".java", "");
    Pattern declaration =
        Pattern.compile(
            "\\bclass\\s+%s\\b%s"
                .formatted(
                    Pattern.quote(name),
                    implemented.find()
                        ? "|\\bimplements\\s[^{]*\\b" + Pattern.quote(implemented.group(1)) + "\\b"
                        : ""));
    StringBuilder out = new StringBuilder();
    Stream.concat(sources(folder).stream(), sources(paths.root()).stream())
        .distinct()
        .filter(file -> !file.equals(graded))
        .filter(file ->
            !readOrEmpty(file).equals(text) && declaration.matcher(readOrEmpty(file)).find())
        .limit(MAX_OTHER_FILES)
        .forEach(file -> out.append("not graded  ").append(paths.name(file)).append('\n'));
    return out.toString();
  }

  private @Nullable Path solutionPath() {
    if (paths.solution().equals("skeleton")) {
      return paths.root().resolve("lab-skeleton");
    }
    try {
      Path solutionPath = paths.directory().resolve(paths.solution()).normalize();
      return Files.exists(solutionPath) ? solutionPath : null;
    } catch (InvalidPathException _) {
      return null;
    }
  }

  private static String readOrEmpty(Path file) {
    try {
      return TextDecoder.read(file);
    } catch (IOException _) {
      return ""; // Skip a file that is gone.
    }
  }

  /** The Java files below a folder, as far as it can be read. */
  private static List<Path> sources(Path folder) {
    List<Path> found = new ArrayList<>();
    Queue<File> pending = new ArrayDeque<>(List.of(folder.toFile()));
    for (int seen = 0; !pending.isEmpty() && seen < MAX_FILES; seen++) {
      File file = pending.remove();
      String name = file.getName();
      boolean skipped = name.startsWith(".") || SKIPPED_FOLDERS.contains(name);
      if (name.endsWith(".java")) {
        found.add(file.toPath());
      } else if (seen == 0 || !(skipped || Files.isSymbolicLink(file.toPath()))) {
        pending.addAll(List.of(Objects.requireNonNullElse(file.listFiles(), new File[0])));
      }
    }
    found.sort(null);
    return found;
  }
}
