package paxoslab.pipeline;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.people.CanvasGroups;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.WrittenGrades;
import paxoslab.course.scores.Grade;

/**
 * Holds the grades whose upload would replace a grade that it must not replace: a teacher's, or on
 * Canvas a partner's.
 *
 * @param confirmed the people who have a new or edited row in {@code changes.csv}
 */
record UploadGuard(WrittenGrades written, CoursePeople people, Set<Integer> confirmed) {
  /**
   * A lab's grades after the check.
   *
   * @param deducted the students whose lower grade on Canvas stays, without a hold
   */
  record Checked(List<Grade> grades, Set<Integer> deducted) {}

  /**
   * Checks a lab's grades against one worksheet.
   *
   * <p>Canvas's late policy deducts from an imported grade, which looks like a teacher's change.
   * The difference doesn't matter while there is nothing new to upload.
   *
   * @param mayBeDeducted the people whose late work only Canvas can have penalized
   */
  Checked check(Worksheet sheet, List<Grade> grades, Set<Integer> mayBeDeducted) {
    Map<Integer, Cell> cells = foreignCells(sheet);
    List<Grade> checked = new ArrayList<>();
    Set<Integer> deducted = new HashSet<>();
    for (Grade grade : grades) {
      int person = grade.student().person();
      Cell cell = cells.get(person);
      List<Hold> holds = List.of();
      if (cell != null && grade.isFinal() && !grade.isExcused()) {
        String own = cellFor(sheet, grade);
        boolean isLower =
            Worksheet.number(cell.grade)
                .filter(number -> number.compareTo(new BigDecimal(own)) < 0)
                .isPresent();
        if (isLower
            && !sheet.isFromMoodle()
            && mayBeDeducted.contains(person)
            && written.replaceable(sheet, cell.id).equals(Set.of(own))) {
          deducted.add(person);
        } else {
          holds = holds(sheet, cell, own, person, difference(sheet, cell, grade));
        }
      }
      checked.add(grade.withHolds(holds));
    }
    return new Checked(checked, deducted);
  }

  private static String cellFor(Worksheet sheet, Grade grade) {
    return sheet.cellFor(grade.score(), BigDecimal.valueOf(grade.result().points()));
  }

  private record Cell(String id, String grade) {}

  /** By person, the grades in a worksheet that are neither an excuse nor from an upload. */
  private Map<Integer, Cell> foreignCells(Worksheet sheet) {
    Map<String, String> grades = sheet.isChecked() ? sheet.grades() : Map.of();
    Map<Integer, Cell> cells = new HashMap<>();
    for (Student row : sheet.people()) {
      String grade = grades.get(row.id());
      if (grade != null
          && !sheet.isExcuse(grade)
          && !written.replaceable(sheet, row.id()).contains(grade)) {
        cells.put(people.findPerson(row), new Cell(row.id(), grade));
      }
    }
    return cells;
  }

  /** Says what a row of {@code changes.csv} needs to keep a teacher's grade, which is scaled. */
  private static String difference(Worksheet sheet, Cell cell, Grade grade) {
    BigDecimal maxPoints = BigDecimal.valueOf(grade.result().points());
    return Worksheet.number(cell.grade)
        .filter(_ -> sheet.maximum().signum() > 0)
        .map(number -> number.multiply(maxPoints).divide(sheet.maximum(), 2, RoundingMode.HALF_UP))
        .map(score ->
            "; the difference is %s test points"
                .formatted(score.subtract(grade.score()).stripTrailingZeros().toPlainString()))
        .orElse("");
  }

  private List<Hold> holds(Worksheet sheet, Cell cell, String own, int person, String suffix) {
    if (cell.grade.equals(own)
        || written.overrule(sheet, cell.id, cell.grade, confirmed.contains(person))) {
      return List.of();
    }
    String place = sheet.isFromMoodle() ? "Moodle" : sheet.gradeColumnName();
    return List.of(
        new Hold(
            Hold.Reason.CHANGED_ON_PLATFORM,
            "%s has %s, not %s%s".formatted(place, cell.grade, own, suffix)));
  }

  /**
   * Canvas gives an imported grade to the student's whole group, unless the assignment grades the
   * members individually. In that case, the download names the files after the members. An import
   * that changes no member's grade is harmless too.
   */
  static List<Grade> holdUnequalGroups(
      List<Grade> grades, CanvasGroups groups, List<Worksheet> sheets) {
    Set<Integer> unchanged = new HashSet<>();
    for (Worksheet sheet : sheets) {
      Map<String, String> exported = sheet.isFromMoodle() ? Map.of() : sheet.grades();
      grades.stream()
          .filter(grade ->
              grade.isFinal() && cellFor(sheet, grade).equals(exported.get(grade.student().id())))
          .forEach(grade -> unchanged.add(grade.student().person()));
    }
    List<Grade> ofCanvas =
        grades.stream()
            .filter(grade -> !grade.isExcused() && !grade.student().replyTo().isEmpty())
            .toList();
    Map<Set<Integer>, List<Grade>> byMembers =
        ofCanvas.stream().collect(Collectors.groupingBy(grade -> groups.members(grade.student())));
    byMembers.remove(Set.of());
    List<List<Grade>> sharing = new ArrayList<>(byMembers.values());
    sharing.addAll(
        ofCanvas.stream()
            .collect(Collectors.groupingBy(grade -> grade.student().replyTo()))
            .values());
    sharing.removeIf(members ->
        members.stream()
                    .map(member -> member.isFinal() ? member.scoreText() : "")
                    .distinct()
                    .count()
                == 1
            || members.stream().map(Grade::student).anyMatch(groups::isNamedAfter)
            || members.stream()
                .filter(Grade::isFinal)
                .allMatch(member -> unchanged.contains(member.student().person())));
    Set<Student> unequal =
        sharing.stream().flatMap(List::stream).map(Grade::student).collect(Collectors.toSet());
    return grades.stream()
        .map(grade ->
            grade.isFinal() && unequal.contains(grade.student())
                ? grade.withHolds(
                    List.of(new Hold(Hold.Reason.UNEQUAL_GROUP, "would get " + grade.scoreText())))
                : grade)
        .toList();
  }
}
