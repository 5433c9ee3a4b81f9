package paxoslab.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.CsvTable;
import paxoslab.course.Student;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.gradebook.CourseTotal.Lab;
import paxoslab.gradebook.CourseTotal.Row;
import paxoslab.intake.Intake;
import paxoslab.util.TextDecoder;

/**
 * Exports the students' totals for a course with several labs. {@link Gradebook} must have exported
 * each lab first, because this class copies and links to those pages. It writes:
 *
 * <ul>
 *   <li>{@code grades.csv}, with a row per student, a column per lab, and the total;
 *   <li>{@code html/index.html}, the same table for the staff, with links;
 *   <li>{@code html/students/NAME}, a folder with a student's total and their page for each lab.
 * </ul>
 *
 * @param results the course's folder, with each lab's results in {@code labs/NAME}
 * @param assignment the course's name in page titles
 * @param labBooks the exported labs, by name
 */
public record CourseBook(
    ResultFolder results, String assignment, CourseTotal total, Map<String, Gradebook> labBooks) {
  private static final String HTML_FOLDER = "html";
  private static final String NOT_SUBMITTED = "nothing handed in";

  /** The rows that {@code grades.csv} doesn't have yet. Call it before {@link #write}. */
  public Set<Row> changedRows() throws IOException {
    Path file = results.root().resolve("grades.csv");
    String written = Files.isRegularFile(file) ? TextDecoder.read(file) : "";
    Set<String> lines = written.lines().collect(Collectors.toSet());
    return total.rows().stream()
        .filter(row ->
            !new CsvTable().row(total.csvCells(row)).text().lines().allMatch(lines::contains))
        .collect(Collectors.toSet());
  }

  /** Writes all files; returns their paths. */
  public List<Path> write() throws IOException {
    ExportFiles files = new ExportFiles(results);
    List<Path> written =
        new ArrayList<>(files.writeTable("grades.csv", total.csv().bytesForExcel()));
    Map<Row, String> folders = studentFolderNames();
    SortedMap<String, byte[]> pages = new TreeMap<>();
    pages.put("index.html", utf8(staffIndex(folders)));
    for (Row row : total.rows()) {
      if (!row.isEmpty()) {
        studentPages(row)
            .forEach((name, page) -> pages.put("students/" + folders.get(row) + "/" + name, page));
      }
    }
    written.add(files.writeFolder(HTML_FOLDER, pages).resolve("index.html"));
    return written;
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Chooses a unique folder name for each student, adding an id or email for namesakes. */
  private Map<Row, String> studentFolderNames() {
    List<String> nameKeys =
        total.rows().stream().map(row -> collisionKey(row.student().name())).toList();
    Set<String> taken = new HashSet<>();
    Map<Row, String> folders = new LinkedHashMap<>();
    for (Row row : total.rows()) {
      Student student = row.student();
      boolean hasUniqueName = Collections.frequency(nameKeys, collisionKey(student.name())) == 1;
      String preferred =
          toFolderName(hasUniqueName ? student.name() : student.distinguishingName());
      String candidate = preferred;
      for (int i = 2; !taken.add(collisionKey(candidate)); i++) {
        candidate = preferred + "-" + i;
      }
      folders.put(row, candidate);
    }
    return folders;
  }

  /** Makes a valid folder name. Some systems don't allow a leading or trailing dot. */
  private static String toFolderName(String name) {
    return ExportFiles.safeFileName(name).replaceAll("^\\.|[. ]+$", "_");
  }

  /** A key that is equal for names that some file systems treat as the same folder. */
  private static String collisionKey(String name) {
    return Intake.foldCase(toFolderName(name));
  }

  private List<Grade> gradesIn(Lab lab) {
    return total.rows().stream().flatMap(row -> Stream.ofNullable(row.gradeIn(lab))).toList();
  }

  /** A student's pages by file name: the total, and a copy of their page for each lab. */
  private SortedMap<String, byte[]> studentPages(Row row) throws IOException {
    SortedMap<String, byte[]> pages = new TreeMap<>();
    HtmlTable table = new HtmlTable(/* cssClass= */ "adds");
    for (Lab lab : total.labs()) {
      Grade grade = row.gradeIn(lab);
      String title = GradeHtml.escape(lab.title());
      if (grade != null) {
        String file = lab.name() + ".html";
        TeamPages team = new TeamPages(grade.teamIn(gradesIn(lab)));
        Path page = labHtmlFolder(lab).resolve(team.pathOf(grade));
        if (Files.isRegularFile(page)) {
          pages.put(file, Files.readAllBytes(page));
          title = "<a href=\"%s\">%s</a>".formatted(GradeHtml.urlEncode(file), title);
        }
      }
      table.addRow(
          title + "<small>" + GradeHtml.escape(labStatus(row, lab)) + "</small>",
          weightedPointsText(row, lab));
    }
    String name = row.student().name();
    String totalPage =
        GradeHtml.page(
            assignment + ": " + name,
            assignment + " · " + name,
            totalHeading(row),
            /* belowHeading= */ "",
            table.html());
    pages.put("total.html", utf8(totalPage));
    return pages;
  }

  /**
   * A heading such as {@code 85 of 100 points so far}. It withholds the sum while a grade is on
   * hold or partly hidden.
   */
  private String totalHeading(Row row) {
    if (total.labs().stream().allMatch(row::isExcusedFrom)) {
      return "Excused from all labs";
    }
    boolean showsSum =
        row.isFinal() && total.labs().stream().noneMatch(lab -> isPartlyHidden(row, lab));
    String sum = showsSum ? total.totalText(row) : "Incomplete";
    BigDecimal maxSoFar = total.maxPointsSoFar(row);
    boolean hasFutureLabs = maxSoFar.compareTo(total.maxPoints()) < 0;
    return "%s of %s points%s"
        .formatted(sum, maxSoFar.toPlainString(), showsSum && hasFutureLabs ? " so far" : "");
  }

  /** A student's unweighted score in a lab, or the reason why none is shown. */
  private String labStatus(Row row, Lab lab) {
    Grade grade = row.gradeIn(lab);
    if (row.isExcusedFrom(lab)) {
      return "the other labs count more instead";
    } else if (grade == null) {
      return lab.futureDueDay() == null ? NOT_SUBMITTED : "due on " + lab.futureDueDay();
    } else if (!grade.isFinal()) {
      return "open until the staff have reviewed it";
    }
    return isPartlyHidden(row, lab)
        ? "includes results that are not shown"
        : "%s of %d points".formatted(grade.scoreText(), grade.result().points());
  }

  /** A lab's contribution to a student's total, such as {@code 17.5 of 20}. */
  private String weightedPointsText(Row row, Lab lab) {
    if (row.isExcusedFrom(lab)) {
      return PointChange.EXCUSED;
    }
    boolean isShown = CourseTotal.isSubmittedOrDue(row, lab) && !isPartlyHidden(row, lab);
    return (isShown ? CourseTotal.pointsText(row, lab) : "–")
        + " of "
        + lab.weight().toPlainString();
  }

  /** True if the grade includes results which students may not see yet. */
  private boolean isPartlyHidden(Row row, Lab lab) {

    Grade grade = row.gradeIn(lab);
    Gradebook book = labBooks.get(lab.name());
    return grade != null && book != null && !grade.isExcused() && !book.isFullyVisible(grade);
  }

  private Path labHtmlFolder(Lab lab) {
    return results.root().resolve("labs").resolve(lab.name()).resolve(HTML_FOLDER);
  }

  /** The staff's index page: the table of grades, with links to each lab's pages. */
  private String staffIndex(Map<Row, String> folders) {
    List<String> headings = new ArrayList<>(List.of("student"));
    for (CourseTotal.Heading head : total.headings()) {
      headings.add(HtmlTable.withSubtitle(head.name(), head.outOf()));
    }
    HtmlTable table = new HtmlTable(/* cssClass= */ "total", headings.toArray(String[]::new));
    for (Row row : total.rows()) {
      table.addRow(staffIndexCells(row, folders.getOrDefault(row, "")).toArray(String[]::new));
    }
    String labLinks =
        total.labs().stream()
            .filter(lab -> Files.isDirectory(labHtmlFolder(lab)))
            .map(lab ->
                "<a href=\"../labs/%s/html/index.html\">%s</a>"
                    .formatted(lab.name(), GradeHtml.escape(lab.title())))
            .collect(Collectors.joining(" · "));
    String navigation = "<p>" + labLinks + "</p>\n";
    return GradeHtml.page(
        assignment + ": total", "for the staff", assignment, navigation, table.html());
  }

  private List<String> staffIndexCells(Row row, String studentFolder) {
    List<String> cells = new ArrayList<>();
    String name = HtmlTable.withSubtitle(row.student().name(), row.student().email());
    String totalPage = "students/" + GradeHtml.urlEncode(studentFolder) + "/total.html";
    cells.add(row.isEmpty() ? name : "<a href=\"" + totalPage + "\">" + name + "</a>");
    for (Lab lab : total.labs()) {
      Grade grade = row.gradeIn(lab);
      if (grade == null) {
        cells.add(row.isExcusedFrom(lab) ? PointChange.EXCUSED : "–");
      } else {
        String staffPage =
            "../labs/%s/html/staff/%s.html"
                .formatted(lab.name(), GradeHtml.urlEncode(grade.name()));
        cells.add("<a href=\"%s\">%s</a>".formatted(staffPage, CourseTotal.pointsText(row, lab)));
      }
    }
    cells.add(total.totalText(row));
    return cells;
  }
}
