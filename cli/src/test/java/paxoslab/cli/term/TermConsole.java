package paxoslab.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVRecord;
import paxoslab.cli.common.Lab;

/**
 * Runs a term's commands, answers the grader's questions, and checks the grades after each command.
 */
final class TermConsole {
  final PreparedWorkers workers = new PreparedWorkers();
  final List<String> commands = new ArrayList<>();

  /** One results folder, or one for each stage. */
  final List<ModelledResults> folders = new ArrayList<>();

  private final TermFiles term;
  private final Random random;
  private final Lab program;

  TermConsole(TermFiles term, Random random) {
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

  /** Runs a command, and repeats it after each answer to a question about who is who. */
  int runAndAnswer(String options, Path folder) throws IOException {
    String command = options + " --out " + folder.getFileName();
    int status = run(command);
    while (status == 1 && answerQuestion(folder)) {
      status = run(command);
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
      assertThat(ModelledResults.read(folder.resolve("grades.csv")))
          .as("open totals while the grader asks")
          .filteredOn(
              row ->
                  row.toList().contains("open")
                      && !output().contains("Nivose")
                      && !row.get("email").isEmpty())
          .allMatch(
              row ->
                  term.people.mayBeAsked(
                      term.studentsByKey.get(row.get("email")).iterator().next(), term.platform));
      Files.writeString(file, text);
    }
    return isAnswered;
  }

  private int askedStudent(String description) {
    Set<Integer> students = term.studentsByKey.get(description.replaceFirst(".*\\((.+)\\)", "$1"));
    assertThat(students)
        .as("the question about " + description)
        .hasSize(1)
        .allMatch(who -> term.people.mayBeAsked(who, term.platform));
    return students.iterator().next();
  }

  /** Runs a command, sometimes twice, and checks everything that it wrote. */
  void check(ModelledResults results, String options) throws IOException {
    String command = options;
    ModelledResults first = folders.get(0);
    ModelledResults last = folders.get(folders.size() - 1);
    if (results != first && !first.given.isEmpty() && results.earlierStage == null) {
      command += " --after " + first.folder.getFileName();
      results.earlierStage = first;
    }
    Set<Integer> staleBefore = results == last ? Set.of() : staleSums(last);
    int status = runAndAnswer(command, results.folder);
    results.isSettled = status == 0;
    assertThat(status).as("the exit status").isEqualTo(lacksResults(results) ? 1 : 0);
    for (int student : staleSums(last)) {
      assertThat(staleBefore.contains(student) || (results != last && isNamedWithRemedy(student)))
          .as("a notice of the stale sum of student " + student)
          .isTrue();
    }
    List<List<String>> scores = new ArrayList<>();
    for (int student = 0; student < term.people.count; student++) {
      scores.add(checkStudent(results, student));
    }
    new ExportCheck(results, scores).run();
    if (random.nextInt(8) == 0) {
      Map<String, String> before = contents(results.folder);
      runAndAnswer(command, results.folder);
      // Hidden files may list the same facts in another order.
      assertThat(changedFiles(results.folder, before))
          .as("changed by a repeated command")
          .allMatch(file -> file.startsWith("."));
    }
  }

  private boolean lacksResults(ModelledResults results) {
    return output().contains("Incomplete:")
        || IntStream.range(0, results.labCount)
            .anyMatch(
                lab ->
                    Files.exists(results.labFolder(results.folder, lab).resolve("ungraded.txt")));
  }

  /** Checks a student's score in each lab, and returns the scores. */
  private List<String> checkStudent(ModelledResults results, int student) throws IOException {
    List<String> scores = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int lab = 0; lab < results.labCount; lab++) {
      scores.add(results.score(student, lab));
      expected.add(results.expected(student, lab));
      results.unchanged.check(student, lab, scores.get(lab));
    }
    if (results.isSettled || !isNamedWithRemedy(student)) {
      assertThat(scores).as("the grades of student " + student).isEqualTo(expected);
      results.unchanged.settle(student);
    }
    return scores;
  }

  private Set<Integer> staleSums(ModelledResults results) throws IOException {
    Set<Integer> students = new HashSet<>();
    for (int student = 0; student < term.people.count; student++) {
      if (!results.hasCurrentSum(student)) {
        students.add(student);
      }
    }
    return students;
  }

  /** True if a paragraph of the output has the student's name and a command. */
  private boolean isNamedWithRemedy(int student) {
    return Stream.of(program.out().split("\\R\\R"))
        .anyMatch(
            paragraph ->
                term.people.isNamedIn(paragraph, student) && paragraph.contains("lab grade"));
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
