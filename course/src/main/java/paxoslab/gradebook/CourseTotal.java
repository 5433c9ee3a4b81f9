package paxoslab.gradebook;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CsvTable;
import paxoslab.course.Student;
import paxoslab.course.scores.Grade;

/**
 * The grade table of a course with several labs: a row per student, with a weighted total.
 *
 * @param labs the course's labs, in order; an {@code int lab} parameter is an index into this list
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
   * @param grades one per lab; null where nothing was submitted
   */
  public record Row(Student student, List<@Nullable Grade> grades) {
    /**
     * False while a grade is on hold or the student's identity is unclear, because the total could
     * be wrong.
     */
    public boolean isFinal() {
      return student.holds().isEmpty()
          && grades.stream().filter(Objects::nonNull).allMatch(Grade::isFinal);
    }

    public boolean isEmpty() {
      return grades.stream().allMatch(Objects::isNull);
    }
  }

  /** This table with only the named labs. */
  public CourseTotal restrictedTo(List<String> names) {
    List<Integer> indices =
        IntStream.range(0, labs.size())
            .filter(i -> names.contains(labs.get(i).name))
            .boxed()
            .toList();
    return new CourseTotal(
        indices.stream().map(labs::get).toList(),
        rows.stream()
            .map(row -> new Row(row.student, indices.stream().map(row.grades::get).toList()))
            .toList());
  }

  /** A student's weighted points for a lab; empty if they have no grade in it. */
  Optional<BigDecimal> weightedPoints(Row row, int lab) {
    Grade grade = row.grades().get(lab);
    if (grade == null) {
      return Optional.empty();
    }
    int maxPoints = Math.max(1, grade.result().points());
    return Optional.of(
        grade
            .score()
            .multiply(labs.get(lab).weight())
            .divide(BigDecimal.valueOf(maxPoints), 2, RoundingMode.HALF_UP));
  }

  /** The sum over all labs. A lab without a submission counts as 0. */
  public BigDecimal total(Row row) {
    BigDecimal total = BigDecimal.ZERO;
    for (int lab = 0; lab < labs.size(); lab++) {
      total = total.add(weightedPoints(row, lab).orElse(BigDecimal.ZERO));
    }
    return total;
  }

  /**
   * True if a lab already counts for a student: they submitted it, or it has no future due date.
   */
  boolean isSubmittedOrDue(Row row, int lab) {
    return row.grades().get(lab) != null || labs.get(lab).futureDueDay() == null;
  }

  /** The most points that a student can have so far. */
  BigDecimal maxPointsSoFar(Row row) {
    return IntStream.range(0, labs.size())
        .filter(lab -> isSubmittedOrDue(row, lab))
        .mapToObj(lab -> labs.get(lab).weight())
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  /** The maximum total at the end of the course. */
  public BigDecimal maxPoints() {
    return labs.stream().map(Lab::weight).reduce(BigDecimal.ZERO, BigDecimal::add);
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
    for (int lab = 0; lab < labs.size(); lab++) {
      Grade grade = row.grades().get(lab);
      boolean isOpen = grade != null && !grade.isFinal();
      cells.add(isOpen ? OPEN : weightedPoints(row, lab).map(CourseTotal::formatPoints).orElse(""));
    }
    if (!row.isFinal()) {
      cells.add(OPEN);
    } else {
      cells.add(row.isEmpty() ? "" : formatPoints(total(row)));
    }
    return cells;
  }

  static String formatPoints(BigDecimal points) {
    return points.signum() == 0 ? "0" : points.stripTrailingZeros().toPlainString();
  }

  CsvTable csv() {
    List<String> header = new ArrayList<>(List.of("name", "email"));
    headings().forEach(head -> header.add(head.name() + " " + head.outOf()));
    CsvTable table = new CsvTable().row(header);
    Map<String, Long> nameCounts =
        rows.stream()
            .collect(Collectors.groupingBy(row -> row.student.name(), Collectors.counting()));
    for (Row row : rows) {
      Student student = row.student;
      // Canvas exports no emails, so namesakes need another identifier.
      boolean isUnambiguous =
          !student.email().isEmpty() || nameCounts.getOrDefault(student.name(), 0L) == 1;
      List<String> cells =
          new ArrayList<>(
              List.of(
                  isUnambiguous ? student.name() : student.distinguishingName(), student.email()));
      cells.addAll(cells(row));
      table.row(cells);
    }
    return table;
  }
}
