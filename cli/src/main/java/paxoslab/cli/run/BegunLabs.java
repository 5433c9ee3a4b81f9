package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import paxoslab.bundle.StubCheck;
import paxoslab.cli.common.CourseFile;
import paxoslab.course.versions.AttemptDetector;
import paxoslab.lab.Labs;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.util.LineWrap;
import paxoslab.util.TextDecoder;
import paxoslab.util.files.Folders;

/**
 * Reminds a student of the labs that they have begun but that this report didn't test, so that they
 * don't assume that those pass too.
 */
final class BegunLabs {
  private static final String LABEL = "not run     ";

  private BegunLabs() {}

  /** The report's last line; empty if the student has begun no lab but the tested one. */
  static String describeUntested(Assignment tested, CourseFile course, Path root)
      throws IOException {
    List<String> names = new ArrayList<>();
    course.begunLabs(TestCommand.STUDENTS, root).forEach(lab -> names.add(lab.name()));
    if (course.listedLabs().isEmpty()) {
      names.addAll(begunLabsBesidesPaxos(root));
    }
    // Suggest the lab before this one, so that following the suggestions reaches every lab.
    int suggestedIndex = Math.max(0, names.indexOf(tested.name())) - 1;
    names.remove(tested.name());
    if (names.isEmpty()) {
      return "";
    }
    String text =
        "%s, which you have also begun: ./lab test --lab %s"
            .formatted(
                String.join(", ", names), names.get(Math.floorMod(suggestedIndex, names.size())));
    return LABEL + LineWrap.hangingIndent(LABEL.length(), text) + "\n";
  }

  /**
   * Searches all of the project's lab folders. Loading a lab takes seconds, so it skips labs
   * without an edited file.
   */
  private static List<String> begunLabsBesidesPaxos(Path root) throws IOException {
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
    for (Path file : Folders.entries(folder)) {
      if (file.toString().endsWith(".java")
          && Files.isRegularFile(file)
          && !StubCheck.isStub(TextDecoder.read(file))) {
        return true;
      }
    }
    return false;
  }
}
