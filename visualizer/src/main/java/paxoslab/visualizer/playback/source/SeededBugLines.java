package paxoslab.visualizer.playback.source;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.faults.DemoBug;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultFileException;
import paxoslab.solution.SolutionException;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import paxoslab.trace.Header;

/**
 * Finds the source lines of a seeded bug, which is a deliberate bug that the option {@code --fault}
 * patches into a copy of the reference solution.
 */
final class SeededBugLines {
  /** Matches the folder of such a copy, which is {@code faults/NAME} in all releases. */
  private static final Pattern FOLDER =
      Pattern.compile("(?:^|[/\\\\])faults[/\\\\]([^/\\\\]+)[/\\\\]?$");

  private SeededBugLines() {}

  /** The name of a solution's seeded bug; empty for any other solution. */
  static Optional<String> nameIn(String solution) {
    return FOLDER.matcher(solution).results().map(match -> match.group(1)).findFirst();
  }

  /**
   * The description and the diff of a run's seeded bug; null if this tree lacks the bug.
   *
   * @param runFiles the sources that ran, by file name; empty if they are gone
   */
  static @Nullable BugDiff find(
      String name, Map<String, String> runFiles, Header header, Path root) {
    try {
      Assignment assignment = Assignment.of(header, root);
      Path file = assignment.seededBugFolder(root).resolve(name + ".fault");
      return diff(FaultFile.read(file), runFiles, assignment, root);
    } catch (FaultFileException | SolutionException _) {
      // A run can be viewed after its bug was removed, and in a tree without the reference.
      return null;
    }
  }

  /** The demo's bug, if a solution is the peer that the demo wrote; otherwise null. */
  static @Nullable BugDiff findInDemo(String solution, Map<String, String> runFiles, Path root) {
    if (!solution.endsWith(DemoBug.FOLDER)) {
      return null;
    }
    try {
      FaultFile bug = DemoBug.read(FaultsCommand.catalogue(root)).fault();
      BugDiff diff = diff(bug, runFiles, Part.A, root);
      return diff.pages().isEmpty() ? null : diff;
    } catch (IOException | FaultFileException | SolutionException _) {
      // A student's tree has no demo, but may have a folder of that name.
      return null;
    }
  }

  /** The diff is empty if the run used another version of a file that the bug changes. */
  private static BugDiff diff(
      FaultFile bug, Map<String, String> runFiles, Assignment assignment, Path root) {
    Assignment ofBug = assignment instanceof Part ? Part.valueOf(bug.part()) : assignment;
    Map<String, String> reference = ofBug.referenceInStudentPackage(root).files();
    List<LineDiff> changes = new ArrayList<>();
    for (Map.Entry<String, String> buggy : new TreeMap<>(bug.apply(reference)).entrySet()) {
      String correct = reference.getOrDefault(buggy.getKey(), "");
      if (buggy.getValue().equals(correct)) {
        continue;
      }
      if (!buggy.getValue().equals(runFiles.get(buggy.getKey()))) {
        return new BugDiff(bug.title(), List.of());
      }
      changes.add(LineDiff.between(buggy.getKey(), correct, buggy.getValue()));
    }
    return BugDiff.of(bug.title(), changes);
  }
}
