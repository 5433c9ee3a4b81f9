package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.rules.Rules;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;

/** The table of the handouts' rules names only rules, tests and seeded bugs that exist. */
@Tag("slow")
class HandoutRulesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path PAGE =
      ROOT.resolve("tests/src/test/resources/paxoslab/lab/handout-rules.md");

  /** A name in backticks, or a test's id. */
  private static final Pattern ID = Pattern.compile("(?<=`)[a-z0-9-]+(?=`)|\\b[A-Z]\\d\\d\\b");

  static Stream<String> labs() throws IOException {
    return Files.readAllLines(PAGE).stream()
        .filter(line -> line.startsWith("## "))
        .map(heading -> heading.substring("## ".length()));
  }

  @ParameterizedTest
  @MethodSource("labs")
  void eachRowNamesChecksAndBugsThatTheyDetect(String name) throws IOException {
    Assignment assignment = Assignment.of(name, ROOT);
    Path faults = assignment.seededBugFolder(ROOT);
    Set<String> known = new HashSet<>();
    assignment.lessons().forEach(test -> known.add(test.id()));
    if (assignment instanceof LabAssignment(InstalledLab lab)) {
      lab.laws().forEach(rule -> known.add(rule.id()));
    }

    List<String> rows = rows(name);
    assertThat(rows).isNotEmpty();
    for (String row : rows) {
      String[] cells = row.split("\\|");
      List<String> checks = ids(cells[2]);
      assertThat(checks).as(row).allMatch(id -> known.contains(id) || Rules.find(id).isPresent());
      assertThat(ids(cells[3])).as(row).isNotEmpty();
      for (String bug : ids(cells[3])) {
        FaultFile fault = FaultFile.read(faults.resolve(bug + ".fault"));
        assertThat(checks).as(bug).containsAnyOf(fault.rule(), fault.lesson());
      }
    }
  }

  /** The rows of a lab's table, without its two header lines. */
  private static List<String> rows(String lab) throws IOException {
    return Files.readAllLines(PAGE).stream()
        .dropWhile(line -> !line.equals("## " + lab))
        .dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|"))
        .skip(2)
        .toList();
  }

  private static List<String> ids(String cell) {
    return ID.matcher(cell).results().map(MatchResult::group).toList();
  }
}
