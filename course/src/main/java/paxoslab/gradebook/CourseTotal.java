package paxoslab.gradebook;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CsvTable;
import paxoslab.course.Student;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;

/**
 * The grade table of a course with several labs: a row per student, with a weighted total.
 *
 * @param labs the course's labs, in order
 */
public record CourseTotal(List<Lab> labs, List<Row> rows) {
  /** The cell for a grade that is on hold until the staff decide something. */
  public static final String OPEN = "open";

  /**
   * One lab.
   *
   * @param weight its points in the total
   * @param futureDueDay the formatted due day if that is in the future; otherwise null
   */
  public record Lab(String name, String title, BigDecimal weight, @Nullable String futureDueDay) {}

  /** A column heading: a lab or the total, and its points, such as {@code of 100}. */
  public record Heading(String name, String outOf) {
    Heading(String name, BigDecimal points) {
      this(name, "of " + points.toPlainString());
    }
  }

  /**
   * One student.
   *
   * @param grades by the names of the labs that they submitted
   * @param excusedOnPlatform the names of labs, which needn't have a grade
   */
  public record Row(Student student, Map<String, Grade> grades, Set<String> excusedOnPlatform) {
    boolean isExcusedFrom(Lab lab) {
      Grade grade = gradeIn(lab);
      return excusedOnPlatform.contains(lab.name) || (grade != null && grade.isExcused());
    }

    @Nullable Grade gradeIn(Lab lab) {
      return grades.get(lab.name);
    }

    /**
     * False while a grade is on hold or the student's identity is unclear, because the total could
     * be wrong.
     */
    public boolean isFinal() {
      return student.holds().isEmpty() && grades.values().stream().allMatch(Grade::isFinal);
    }

    public boolean isEmpty() {
      return grades.isEmpty();
    }
  }

  /** A student's weighted points for a lab; 0 without a submission. */
  private static BigDecimal weightedPoints(Row row, Lab lab) {
    Grade grade = row.gradeIn(lab);
    if (grade == null || grade.isExcused()) {
      return BigDecimal.ZERO;
    }
    BigDecimal maxPoints = BigDecimal.valueOf(Math.max(1, grade.result().points()));
    return grade.score().multiply(lab.weight).divide(maxPoints, 2, RoundingMode.HALF_UP);
  }

  /** The sum over all labs. An excused lab's weight goes to the others. */
  private BigDecimal total(Row row) {
    return withoutExcused(row, lab -> weightedPoints(row, lab));
  }

  private BigDecimal withoutExcused(Row row, Function<Lab, BigDecimal> points) {
    return scale(
        sum(lab -> row.isExcusedFrom(lab) ? BigDecimal.ZERO : points.apply(lab)),
        countingWeight(row),
        maxPoints());
  }

  private BigDecimal countingWeight(Row row) {
    return sum(lab -> row.isExcusedFrom(lab) ? BigDecimal.ZERO : lab.weight);
  }

  /** Converts points out of what counts for a student to points out of the whole maximum. */
  static BigDecimal scale(BigDecimal points, BigDecimal counting, BigDecimal maximum) {
    return counting.signum() == 0 || counting.compareTo(maximum) == 0
        ? points
        : points.multiply(maximum).divide(counting, 2, RoundingMode.HALF_UP).stripTrailingZeros();
  }

  private BigDecimal sum(Function<Lab, BigDecimal> points) {
    return labs.stream().map(points).reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  /**
   * True if a lab already counts for a student: they submitted it, or it has no future due date.
   */
  static boolean isSubmittedOrDue(Row row, Lab lab) {
    return row.gradeIn(lab) != null || lab.futureDueDay == null;
  }

  /** The most points that a student can have so far. */
  BigDecimal maxPointsSoFar(Row row) {
    return withoutExcused(row, lab -> isSubmittedOrDue(row, lab) ? lab.weight : BigDecimal.ZERO);
  }

  /** The maximum total at the end of the course. */
  public BigDecimal maxPoints() {
    return sum(Lab::weight);
  }

  /** The headings after the student's column: each lab, then the total. */
  public List<Heading> headings() {
    List<Heading> heads = new ArrayList<>();
    labs.forEach(lab -> heads.add(new Heading(lab.name(), lab.weight())));
    heads.add(new Heading("total", maxPoints()));
    return heads;
  }

  /** A row's cells under {@link #headings}; empty where nothing was submitted. */
  public List<String> cells(Row row) {
    List<String> cells = new ArrayList<>();
    labs.forEach(lab ->
        cells.add(row.gradeIn(lab) == null && !row.isExcusedFrom(lab) ? "" : pointsText(row, lab)));
    cells.add(totalText(row));
    return cells;
  }

  static String pointsText(Row row, Lab lab) {
    Grade grade = row.gradeIn(lab);
    if (grade != null && !grade.isFinal()) {
      return OPEN;
    }
    return row.isExcusedFrom(lab) ? PointChange.EXCUSED : formatPoints(weightedPoints(row, lab));
  }

  String totalText(Row row) {
    if (!row.isFinal()) {
      return OPEN;
    }
    if (labs.stream().allMatch(row::isExcusedFrom)) {
      return PointChange.EXCUSED;
    }
    return row.isEmpty() ? "" : formatPoints(total(row));
  }

  private static String formatPoints(BigDecimal points) {
    return points.stripTrailingZeros().toPlainString();
  }

  CsvTable csv() {
    List<String> header = new ArrayList<>(List.of("name", "email"));
    headings().forEach(head -> header.add(head.name() + " " + head.outOf()));
    CsvTable table = new CsvTable().row(header);
    rows.forEach(row -> table.row(csvCells(row)));
    return table;
  }

  List<String> csvCells(Row row) {
    Student student = row.student;
    // Canvas exports no emails, so namesakes need another identifier.
    boolean isUnambiguous =
        !student.email().isEmpty()
            || rows.stream().filter(other -> other.student.name().equals(student.name())).count()
                == 1;
    List<String> cells =
        new ArrayList<>(
            List.of(
                isUnambiguous ? student.name() : student.distinguishingName(), student.email()));
    cells.addAll(cells(row));
    return cells;
  }
}
