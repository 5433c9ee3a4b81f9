package paxoslab.visualizer.playback.source;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultFileException;
import paxoslab.faults.FaultTrial;
import paxoslab.lab.InstalledLab;
import paxoslab.solution.SolutionException;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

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
   * The lines that a bug adds and removes, by file name. A file is left out if the run used a
   * different version of it, because the difference could reveal lines of an earlier reference
   * solution.
   *
   * @param lab null for Paxos
   */
  static Map<String, Snippet> find(
      String name, Sources runSources, @Nullable InstalledLab lab, Path root) {
    Path catalogue = lab == null ? FaultsCommand.catalogue(root) : lab.seededBugFolder();
    Map<String, String> reference;
    Map<String, String> buggy;
    try {
      FaultFile bug = FaultFile.read(catalogue.resolve(name + ".fault"));
      reference =
          lab == null
              ? FaultTrial.student(
                  Assignment.of(Part.valueOf(bug.part())).sources("reference", root).files())
              : lab.referenceInStudentPackage(root).files();
      buggy = bug.apply(reference);
    } catch (FaultFileException | SolutionException e) {
      // A run can be viewed after its bug was removed, and in a tree without the reference.
      return Map.of();
    }
    Map<String, Snippet> lines = new TreeMap<>();
    buggy.forEach(
        (file, text) -> {
          String correct = reference.getOrDefault(file, "");
          if (!text.equals(correct) && text.equals(runSources.files().get(file))) {
            lines.put(file, difference(correct.lines().toList(), text.lines().toList()));
          }
        });
    lines.values().removeIf(snippet -> snippet.rows().isEmpty());
    return lines;
  }

  /** The lines outside a longest common subsequence, ignoring indentation. */
  private static Snippet difference(List<String> before, List<String> after) {
    int[][] common = new int[before.size() + 1][after.size() + 1];
    for (int i = before.size() - 1; i >= 0; i--) {
      for (int j = after.size() - 1; j >= 0; j--) {
        boolean same = before.get(i).strip().equals(after.get(j).strip());
        common[i][j] =
            same ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
    List<Snippet.Row> rows = new ArrayList<>();
    List<Snippet.Row> unchanged = new ArrayList<>();
    int i = 0;
    int j = 0;
    while (i < before.size() || j < after.size()) {
      if (i < before.size()
          && j < after.size()
          && before.get(i).strip().equals(after.get(j).strip())) {
        i++;
        j++;
        String same = after.get(j - 1);
        unchanged.add(
            new Snippet.Row(
                j, Snippet.indent(same), same.strip(), /* marked= */ false, /* gap= */ false));
        continue;
      }
      boolean isAdded = i == before.size() || common[i + 1][j] < common[i][j];
      String line = isAdded ? after.get(j++) : before.get(i++);
      if (!line.isBlank()) {
        // One line between two changes is often their point, as inside a new condition.
        boolean gap = !rows.isEmpty() && unchanged.size() > 1;
        if (!rows.isEmpty() && !gap) {
          unchanged.stream().filter(row -> !row.text().isEmpty()).forEach(rows::add);
        }
        rows.add(
            new Snippet.Row(
                isAdded ? j : Snippet.Row.REMOVED,
                Snippet.indent(line),
                line.strip(),
                isAdded,
                gap));
        unchanged.clear();
      }
    }
    int minIndent = rows.stream().mapToInt(Snippet.Row::indent).min().orElse(0);
    rows.replaceAll(
        row ->
            new Snippet.Row(
                row.number(), row.indent() - minIndent, row.text(), row.marked(), row.gap()));
    return new Snippet(rows);
  }
}
