package paxoslab.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.CsvTable;
import paxoslab.course.RosterTable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.results.StageLinks;
import paxoslab.course.scores.PointChange;

/**
 * The scores of one stage (milestone), read from the folder into which it was graded. {@link
 * #write} adds up several stages for each student.
 *
 * @param name the name of the stage's folder
 * @param roster the stage's class, with those who have no score
 * @param scores each student's score, which is empty while their grade is on hold
 * @param excused those of the students for whom the stage doesn't count
 * @param maxPoints the stage's maximum points
 * @param isIncomplete true if a student without a score may yet get one
 */
public record StageSum(
    String name,
    Roster roster,
    Map<Student, Optional<BigDecimal>> scores,
    Set<Student> excused,
    BigDecimal maxPoints,
    boolean isIncomplete) {
  private static final List<String> COLUMNS =
      List.of("submission", "name", "email", "score", "points");

  /**
   * Writes {@code sum.csv}: a row per student, a column per stage, and the sum.
   *
   * @param results the folder that gets the file
   * @param folders the stages' results folders, in order; each needs a {@code grades.csv}
   * @param people identifies a student across the stages; unknown students are added to it
   * @return the file
   */
  public static Path write(ResultFolder results, List<Path> folders, CoursePeople people)
      throws IOException {
    List<StageSum> stages = new ArrayList<>();
    for (Path folder : folders) {
      stages.add(read(folder));
    }
    List<String> header = new ArrayList<>(List.of("name", "email"));
    stages.forEach(stage -> header.add(stage.name + " of " + stage.maxPoints));
    BigDecimal maximum =
        stages.stream().map(StageSum::maxPoints).reduce(BigDecimal.ZERO, BigDecimal::add);
    header.add("sum of " + maximum);
    CsvTable sums = new CsvTable().row(header);
    // Register the students of all stages first, because a later stage may show that two records
    // are the same person.
    stages.forEach(stage -> people.addPeople(List.copyOf(stage.scores.keySet())));
    // A class list also shows that namesakes who each missed a stage are two people.
    stages.forEach(stage -> people.addPeople(stage.roster.students()));
    List<Map<Integer, Optional<BigDecimal>>> scoresByStageAndPerson = new ArrayList<>();
    List<Set<Integer>> excusedByStage = new ArrayList<>();
    for (StageSum stage : stages) {
      scoresByStageAndPerson.add(stage.registerAndKeyByPerson(people));
      excusedByStage.add(stage.excusedPeople(people));
    }
    Set<Integer> allPeople = new LinkedHashSet<>();
    scoresByStageAndPerson.forEach(stage -> allPeople.addAll(stage.keySet()));
    for (Student student : people.students(allPeople)) {
      List<String> row = new ArrayList<>(List.of(student.name(), student.email()));
      BigDecimal sum = BigDecimal.ZERO;
      BigDecimal counting = maximum;
      // A sum is on hold if the student's identity is in doubt, or if any stage's grade is on hold.
      boolean isOnHold = !student.holds().isEmpty();
      for (int i = 0; i < stages.size(); i++) {
        if (excusedByStage.get(i).contains(student.person())) {
          counting = counting.subtract(stages.get(i).maxPoints);
          row.add(PointChange.EXCUSED);
          continue;
        }
        Optional<BigDecimal> score =
            scoresByStageAndPerson
                .get(i)
                .getOrDefault(
                    student.person(),
                    stages.get(i).isIncomplete ? Optional.empty() : Optional.of(BigDecimal.ZERO));
        isOnHold |= score.isEmpty();
        sum = sum.add(score.orElse(BigDecimal.ZERO));
        row.add(score.map(BigDecimal::toPlainString).orElse(CourseTotal.OPEN));
      }
      boolean isAllExcused =
          excusedByStage.stream().allMatch(excused -> excused.contains(student.person()));
      String sumText =
          isAllExcused
              ? PointChange.EXCUSED
              : CourseTotal.scale(sum, counting, maximum).toPlainString();
      row.add(isOnHold ? CourseTotal.OPEN : sumText);
      sums.row(row);
    }
    return new ExportFiles(results).writeFile("sum.csv", sums.bytesForExcel());
  }

  /**
   * Adds this stage's students to {@code people} unless they are known, and returns the scores by
   * {@link Student#person} number.
   */
  private Map<Integer, Optional<BigDecimal>> registerAndKeyByPerson(CoursePeople people) {
    List<Student> students = List.copyOf(scores.keySet());
    List<Integer> personNumbers = people.addPeople(students);
    Map<Integer, Optional<BigDecimal>> byPerson = new LinkedHashMap<>();
    for (int i = 0; i < students.size(); i++) {
      byPerson.put(personNumbers.get(i), scores.get(students.get(i)));
    }
    return byPerson;
  }

  private Set<Integer> excusedPeople(CoursePeople people) {
    List<Student> students = List.copyOf(scores.keySet());
    List<Integer> personNumbers = people.addPeople(students);
    return excused.stream()
        .map(student -> personNumbers.get(students.indexOf(student)))
        .collect(Collectors.toSet());
  }

  public boolean hasOpenGrades() {
    return isIncomplete || scores.containsValue(Optional.<BigDecimal>empty());
  }

  /** Reads and checks the grades in a results folder. */
  public static StageSum read(Path folder) throws IOException {
    Path file = folder.resolve("grades.csv");
    if (!Files.isRegularFile(file)) {
      throw new CourseException(file + ": no such file; grade that stage with the format csv");
    }
    RosterTable table = RosterTable.readHandEdited(file, COLUMNS::contains);
    Roster roster = Roster.readSaved(folder.resolve(".roster.csv"));
    Map<Student, Optional<BigDecimal>> scores = new LinkedHashMap<>();
    Set<Student> excused = new HashSet<>();
    BigDecimal maxPoints = BigDecimal.ZERO;
    for (RosterTable.Row row : table.rows()) {
      Student student =
          Student.of(
              table.cell(row, "submission"), table.cell(row, "name"), table.cell(row, "email"));
      // Prefer the roster's entry, whose ids distinguish students with the same name.
      Student known =
          Stream.concat(
                  roster.students(student.submission()).stream(), roster.students("").stream())
              .filter(listed -> listed.name().equals(student.name()) && !scores.containsKey(listed))
              .sorted(Comparator.comparing(listed -> !listed.email().equals(student.email())))
              .findFirst()
              .orElse(student);
      String score = table.cell(row, "score");
      if (!score.isEmpty() && table.cell(row, "status").equals(PointChange.EXCUSED)) {
        excused.add(known);
        score = "0";
      }
      scores.put(
          known, score.isEmpty() ? Optional.empty() : Optional.of(parseNumber(score, file, row)));
      maxPoints = maxPoints.max(parseNumber(table.cell(row, "points"), file, row));
    }
    boolean isIncomplete = new StageLinks(new ResultFolder(folder)).isIncomplete();
    return new StageSum(
        String.valueOf(folder.getFileName()), roster, scores, excused, maxPoints, isIncomplete);
  }

  /** Parses a number that a spreadsheet may have saved with a decimal comma. */
  private static BigDecimal parseNumber(String cell, Path file, RosterTable.Row row) {
    try {
      return new BigDecimal(cell.replace(',', '.'));
    } catch (NumberFormatException _) {
      throw new CourseException("%s:%d: '%s' is not a number".formatted(file, row.line(), cell));
    }
  }
}
