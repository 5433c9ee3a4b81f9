package paxoslab.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.course.CourseException;
import paxoslab.course.CsvTable;
import paxoslab.course.RosterTable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.results.ResultFolder;

/**
 * Adds up the scores of a course's stages, which were graded into separate folders. An instance
 * holds one stage.
 *
 * @param scores by student; empty while a grade is on hold
 * @param most the stage's maximum points
 */
public record StageSum(String name, Map<Student, Optional<BigDecimal>> scores, BigDecimal most) {
  private static final List<String> COLUMNS =
      List.of("submission", "name", "email", "score", "points");

  /**
   * Writes {@code sum.csv}: a row per student, a column per stage, and the sum.
   *
   * @param results the folder that gets the file
   * @param folders the stages' results folders, in order; each needs a {@code grades.csv}
   * @param people the list of people of {@code results}, to which the stages' students are added
   * @return the file
   */
  public static Path write(ResultFolder results, List<Path> folders, CoursePeople people)
      throws IOException {
    List<StageSum> stages = read(folders);
    List<String> header = new ArrayList<>(List.of("name", "email"));
    stages.forEach(stage -> header.add(stage.name + " of " + stage.most));
    header.add(
        "sum of " + stages.stream().map(StageSum::most).reduce(BigDecimal.ZERO, BigDecimal::add));
    CsvTable sums = new CsvTable().row(header);
    // Add all stages first, because a later one may show that two people are the same.
    stages.forEach(stage -> people.people(List.copyOf(stage.scores.keySet())));
    List<Map<Integer, Optional<BigDecimal>>> scores = new ArrayList<>();
    for (StageSum stage : stages) {
      Map<Integer, Optional<BigDecimal>> its = new LinkedHashMap<>();
      List<Integer> who = people.people(List.copyOf(stage.scores.keySet()));
      int row = 0;
      for (Optional<BigDecimal> score : stage.scores.values()) {
        its.put(who.get(row++), score);
      }
      scores.add(its);
    }
    Set<Integer> all = new LinkedHashSet<>();
    scores.forEach(stage -> all.addAll(stage.keySet()));
    for (Student student : people.students(all)) {
      List<String> row = new ArrayList<>(List.of(student.name(), student.email()));
      BigDecimal sum = BigDecimal.ZERO;
      boolean isOpen = !student.doubt().isEmpty();
      for (Map<Integer, Optional<BigDecimal>> stage : scores) {
        Optional<BigDecimal> score =
            stage.getOrDefault(student.person(), Optional.of(BigDecimal.ZERO));
        isOpen |= score.isEmpty();
        sum = sum.add(score.orElse(BigDecimal.ZERO));
        row.add(score.map(BigDecimal::toPlainString).orElse(CourseTotal.OPEN));
      }
      row.add(isOpen ? CourseTotal.OPEN : sum.toPlainString());
      sums.row(row);
    }
    return new ExportFiles(results).file("sum.csv", sums.forExcel());
  }

  /** Reads and checks the grades in these results folders. */
  public static List<StageSum> read(List<Path> folders) throws IOException {
    List<StageSum> stages = new ArrayList<>();
    for (Path folder : folders) {
      Path file = folder.resolve("grades.csv");
      if (!Files.isRegularFile(file)) {
        throw new CourseException(file + ": no such file; grade that stage with the format csv");
      }
      RosterTable table = RosterTable.readTyped(file, COLUMNS::contains);
      Path kept = folder.resolve(".roster.csv");
      Roster roster = Files.isRegularFile(kept) ? Roster.written(kept) : Roster.EMPTY;
      Map<Student, Optional<BigDecimal>> scores = new LinkedHashMap<>();
      BigDecimal most = BigDecimal.ZERO;
      for (RosterTable.Row row : table.rows()) {
        List<String> cells = COLUMNS.stream().map(column -> table.cell(row, column)).toList();
        Student student = Student.of(cells.get(0), cells.get(1), cells.get(2));
        Student known =
            roster.students(student.submission()).stream()
                .filter(one -> one.name().equals(student.name()))
                .findFirst()
                .orElse(student);
        String score = cells.get(3);
        scores.put(
            known, score.isEmpty() ? Optional.empty() : Optional.of(number(score, file, row)));
        most = most.max(number(cells.get(4), file, row));
      }
      stages.add(new StageSum(String.valueOf(folder.getFileName()), scores, most));
    }
    return stages;
  }

  /** Parses a number that a spreadsheet may have saved with a decimal comma. */
  private static BigDecimal number(String cell, Path file, RosterTable.Row row) {
    try {
      return new BigDecimal(cell.replace(',', '.'));
    } catch (NumberFormatException e) {
      throw new CourseException("%s:%d: '%s' is not a number".formatted(file, row.line(), cell));
    }
  }
}
