package paxoslab.cli.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.bundle.StubCheck;
import paxoslab.cli.common.CourseFile;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.lab.Labs;
import paxoslab.report.LineWrap;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;

/** Names the student's work that a report doesn't cover, so that a green run can't hide it. */
final class BegunLabs {
  private static final String LABEL = "not run     ";

  private BegunLabs() {}

  /** The report's last line; empty if the student has begun no lab but the tested one. */
  static String besides(Assignment tested, CourseFile course, Path root) throws IOException {
    List<String> names = new ArrayList<>();
    course.begun(TestCommand.STUDENTS, root).forEach(lab -> names.add(lab.name()));
    if (course.named().isEmpty()) {
      names.addAll(unlisted(root));
    }
    // Suggest the lab before this one, so that following the suggestions reaches every lab.
    int earlier = Math.max(0, names.indexOf(tested.name())) - 1;
    names.remove(tested.name());
    if (names.isEmpty()) {
      return "";
    }
    String text =
        "%s, which you have also begun: ./lab test --lab %s"
            .formatted(String.join(", ", names), names.get(Math.floorMod(earlier, names.size())));
    return LABEL + LineWrap.at(LABEL.length(), text) + "\n";
  }

  /** Loading a lab takes seconds, so only those with an edited file are asked. */
  private static List<String> unlisted(Path root) throws IOException {
    Path sources = root.resolve(SolutionFinder.SKELETON_SOURCES);
    List<String> begun = new ArrayList<>();
    for (String name : Labs.names(root)) {
      if (hasEditedFile(sources.resolve(name))
          && new AttemptDetector(name, Labs.find(name, root)).isBegunIn(sources)) {
        begun.add(name);
      }
    }
    return begun;
  }

  private static boolean hasEditedFile(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return false;
    }
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
        // Any bytes can be read in this charset, and a stub is ASCII.
        if (Files.isRegularFile(file)
            && !StubCheck.isStub(Files.readString(file, StandardCharsets.ISO_8859_1))) {
          return true;
        }
      }
    }
    return false;
  }
}
