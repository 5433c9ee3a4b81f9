package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import paxoslab.cli.common.Lab;

/**
 * Runs a term's commands, answers the grader's questions, and checks the grades after each command.
 */
final class TermConsole {
  /** The output shortens longer lists of students. */
  private static final int LISTED_NAMES = 4;

  final PreparedWorkers workers = new PreparedWorkers();
  final List<String> commands = new ArrayList<>();

  /** One results folder, or one for each stage. */
  final List<ModelledResults> folders = new ArrayList<>();

  private final TermFiles term;
  private final Random random;
  private final Lab program;

  /** By results folder, the commands whose outcome was checked. */
  private final Map<ModelledResults, Set<String>> checked = new HashMap<>();

  /** The share of the earlier commands that are given again after each command. */
  private final int repeatedPercent;

  private int tables;

  TermConsole(TermFiles term, Random random, int repeatedPercent) {
    this.repeatedPercent = repeatedPercent;
    this.term = term;
    this.random = random;
    program = new Lab(term.root, workers);
  }

  String output() {
    return program.out() + program.err();
  }

  /** Runs {@code ./lab grade}. A plus stands for a space within an argument. */
  int run(String options) {
    int status =
        program.run(
            Stream.of(("grade " + options).split(" +"))
                .map(argument -> argument.replace('+', ' '))
                .toArray(String[]::new));
    commands.add("./lab grade " + options + "  # status " + status);
    workers.resultsLeft = Integer.MAX_VALUE;
    return status;
  }

  /** Runs a command, and answers its questions about who is who. */
  int runAndAnswer(String options, Path folder) throws IOException {
    String out = " --out " + folder.getFileName();
    int status = run(options + out);
    while (status == 1 && answerQuestion(folder)) {
      status = run(out.strip());
    }
    return status;
  }

  private boolean answerQuestion(Path folder) throws IOException {
    Path file = folder.resolve("people.csv");
    boolean isAnswered = false;
    StringBuilder text = new StringBuilder("student,may be,same person,question\n");
    for (CSVRecord row : ModelledResults.read(file)) {
      List<String> cells = new ArrayList<>(row.toList());
      if (cells.get(2).isEmpty() && !isAnswered) {
        cells.set(2, askedStudent(cells.get(0)) == askedStudent(cells.get(1)) ? "yes" : "no");
        isAnswered = true;
      }
      text.append(CSVFormat.DEFAULT.format(cells.toArray())).append('\n');
    }
    if (isAnswered) {
      Files.writeString(file, text);
    }
    return isAnswered;
  }

  private int askedStudent(String description) {
    Set<Integer> students = term.studentsByKey.get(description.replaceFirst(".*\\((.+)\\)", "$1"));
    assertThat(students)
        .as("the question about " + description)
        .hasSize(1)
        .allMatch(who ->
            term.people.mayBeAsked(who, term.platform)
                || term.studentsWithTwoFolders.contains(who));
    return students.iterator().next();
  }

  /** Runs a command, checks everything that it wrote, and gives earlier commands again. */
  void check(ModelledResults results, String options) throws IOException {
    String command = options;
    ModelledResults first = folders.getFirst();
    if (results != first && !first.given.isEmpty() && results.earlierStage == null) {
      command += " --after " + first.folder.getFileName();
      results.earlierStage = first;
    }
    int status = runAndAnswer(command, results.folder);
    assertThat(status).as("the exit status").isIn(0, 1);
    for (int lab = 0; lab < results.labCount; lab++) {
      checkGrades(results, lab);
    }

    boolean isSumOpen = results.earlierStage != null && results.earlierStage.expectsHolds();
    assertThat(status)
        .as("the exit status")
        .isEqualTo(results.expectsHolds() || results.expectsMissingUpload() || isSumOpen ? 1 : 0);
    new ExportCheck(results).run();
    new ExportCheck(folders.getLast()).checkStageSum();
    Set<String> earlier = checked.computeIfAbsent(results, _ -> new LinkedHashSet<>());
    // Unlike the files and tables that come with them, these options are new decisions.
    earlier.add(command.replaceAll(" --regrade \\S+", ""));
    for (String earlierCommand : earlier) {
      if (random.nextInt(100) < repeatedPercent) {
        checkRepetition(results, earlierCommand, status);
      }
    }
  }

  /** Giving anything again changes no grade, hold, upload or page. */
  private void checkRepetition(ModelledResults results, String command, int status)
      throws IOException {
    Map<String, String> before = contents(results.folder);
    assertThat(run(command + " --out " + results.folder.getFileName()))
        .as("the status of a repeated command")
        .isEqualTo(status);
    // Hidden files may list the same facts in another order, and the last download's files move.
    assertThat(changedFiles(results.folder, before))
        .as("changed by a repeated command")
        .allMatch(file -> file.matches("(.*/)?\\..*|handed-in/.*|(labs/\\w+/)?other-versions/.*"));
  }

  /** Stops repeating the merges of shards' folders, which are about to get another download. */
  void forgetMerges(ModelledResults results) {
    checked.getOrDefault(results, new HashSet<>()).removeIf(command -> command.contains("-part"));
  }

  private void checkGrades(ModelledResults results, int lab) throws IOException {
    for (int student = 0; student < term.people.count; student++) {
      Set<GradeModel.Hold> holds = results.models.get(lab).holds(student);
      assertThat(results.score(student, lab))
          .as("the grade of student %d in lab %d, with the holds %s", student, lab, holds)
          .isEqualTo(results.expected(student, lab));
      if (!holds.isEmpty() && term.people.count <= LISTED_NAMES) {
        assertThat(term.people.isNamedIn(output(), student))
            .as("student %d is listed for %s", student, holds)
            .isTrue();
      }
    }
  }

  /** Runs a command with a mistake, which must leave the folder as it was. */
  void checkRejected(Path folder, String options) throws IOException {
    Map<String, String> before = contents(folder);
    assertThat(run(options + " --out " + folder.getFileName())).as("the exit status").isEqualTo(2);
    assertThat(changedFiles(folder, before)).as("changed by a rejected command").isEmpty();
  }

  /** Writes one of the staff's own tables, and returns its name. */
  String table(String... rows) throws IOException {
    String file = "table-" + tables++ + ".csv";
    commands.add("# " + file + ": " + String.join(" | ", rows));
    return term.writeRows(file, List.of(rows));
  }

  static Set<String> changedFiles(Path folder, Map<String, String> before) throws IOException {
    Map<String, String> after = contents(folder);
    Set<String> changed = new TreeSet<>(before.keySet());
    changed.addAll(after.keySet());
    changed.removeIf(file -> Objects.equals(before.get(file), after.get(file)));
    return changed;
  }

  static Map<String, String> contents(Path folder) throws IOException {
    Map<String, String> contents = new HashMap<>();
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path file : paths.filter(Files::isRegularFile).toList()) {
        contents.put(
            folder.relativize(file).toString().replace('\\', '/'),
            Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }
}
