package paxoslab.gradebook;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.ZipFile;
import paxoslab.course.Student;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.Worksheet.Platform;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.course.versions.CourseTables.Use;
import paxoslab.gradebook.CourseTotal.Row;
import paxoslab.intake.Intake;

/**
 * Exports the grades of a course with several labs: a CSV table, pages that account for every
 * point, and the worksheets for learning platforms.
 *
 * @param results the course's folder, with each lab's results in {@code labs/NAME}
 * @param later the grades that have parts still hidden from students
 * @param uses the platforms' assignments; those for a single lab are filled in by that lab
 * @param person maps a worksheet row to its {@link Student#person} number
 */
public record CourseBook(
    ResultFolder results,
    String assignment,
    CourseTotal total,
    Set<Grade> later,
    List<Use> uses,
    ToIntFunction<Student> person) {
  private static final String PAGES = "html";
  private static final String NOTHING = "nothing handed in";

  /** Writes all files; returns their paths. */
  public List<Path> write() throws IOException {
    ExportFiles files = new ExportFiles(results);
    List<Path> written = new ArrayList<>(files.table("grades.csv", total.csv().forExcel()));
    Map<Row, String> folders = folders();
    SortedMap<String, byte[]> pages = new TreeMap<>();
    pages.put("index.html", bytes(index(folders)));
    for (Row row : total.rows()) {
      if (!row.isEmpty()) {
        pages(row)
            .forEach((name, page) -> pages.put("students/" + folders.get(row) + "/" + name, page));
      }
    }
    written.add(files.folder(PAGES, pages).resolve("index.html"));
    for (Use use : uses) {
      if (use.labs().size() != 1) {
        CourseTotal sum = use.isTotal() ? total : total.only(use.labs());
        written.addAll(
            new CourseBook(results, assignment, sum, later, uses, person).upload(files, use));
      }
    }
    return written;
  }

  /**
   * Deletes filled worksheets that no longer belong to an assignment, so that nobody uploads them.
   *
   * @param folder the results folder of the course or of one of its labs
   */
  public static void removeStale(ResultFolder course, ResultFolder folder, List<Use> uses)
      throws IOException {
    List<Path> files =
        uses.stream().map(use -> course.root().resolve(use.file() + ".csv")).toList();
    for (Platform platform : uses.stream().map(use -> use.sheet().platform()).distinct().toList()) {
      new ExportFiles(folder).removeUploads(ExportFormat.of(platform), files::contains);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Chooses a unique folder name for each student, adding an id or email for namesakes. */
  private Map<Row, String> folders() {
    List<String> names = total.rows().stream().map(row -> alike(row.student().name())).toList();
    Set<String> taken = new HashSet<>();
    Map<Row, String> folders = new LinkedHashMap<>();
    for (Row row : total.rows()) {
      Student student = row.student();
      boolean isAlone = Collections.frequency(names, alike(student.name())) == 1;
      String own = folder(isAlone ? student.name() : student.inFull());
      String free = own;
      for (int i = 2; !taken.add(alike(free)); i++) {
        free = own + "-" + i;
      }
      folders.put(row, free);
    }
    return folders;
  }

  /** Makes a valid folder name. Some systems don't allow a leading or trailing dot. */
  private static String folder(String name) {
    return ExportFiles.plain(name).replaceAll("^\\.|[. ]+$", "_");
  }

  /** A key that is equal for names that some file systems treat as the same folder. */
  private static String alike(String name) {
    return Intake.folded(folder(name));
  }

  /** A student's pages by file name: the total and one for each lab. */
  private SortedMap<String, byte[]> pages(Row row) throws IOException {
    SortedMap<String, byte[]> pages = new TreeMap<>();
    HtmlTable table = new HtmlTable("adds");
    for (int lab = 0; lab < total.labs().size(); lab++) {
      CourseTotal.Lab its = total.labs().get(lab);
      Grade grade = row.grades().get(lab);
      String title = Html.text(its.title());
      if (grade != null) {
        String file = its.name() + ".html";
        Path page = labPages(its).resolve("students").resolve(grade.name() + ".html");
        if (Files.isRegularFile(page)) {
          pages.put(file, Files.readAllBytes(page));
          title = "<a href=\"%s\">%s</a>".formatted(Html.link(file), title);
        }
      }
      table.row(title + "<small>" + Html.text(how(row, lab)) + "</small>", cell(row, lab));
    }
    boolean isWhole = row.isFinal() && row.grades().stream().noneMatch(this::isLater);
    String sum = isWhole ? CourseTotal.plain(total.total(row)) : "Incomplete";
    BigDecimal most = total.most(row);
    String soFar = isWhole && most.compareTo(total.most()) < 0 ? " so far" : "";
    String name = row.student().name();
    pages.put(
        "total.html",
        bytes(
            Html.page(
                assignment + ": " + name,
                assignment + " · " + name,
                "%s of %s points%s".formatted(sum, most.toPlainString(), soFar),
                "",
                table.html())));
    return pages;
  }

  private String how(Row row, int lab) {
    Grade grade = row.grades().get(lab);
    if (grade == null) {
      return total.counts(row, lab) ? NOTHING : "due on " + total.labs().get(lab).due();
    } else if (!grade.isFinal()) {
      return "open until the staff have reviewed it";
    }
    return isLater(grade)
        ? "its points are shown later"
        : "%s of %d points".formatted(grade.scoreText(), grade.result().points());
  }

  private String cell(Row row, int lab) {
    Grade grade = row.grades().get(lab);
    boolean isOpen = !total.counts(row, lab) || isLater(grade);
    String points = "–";
    if (!isOpen) {
      points = grade == null ? "0" : total.cells(row).get(lab);
    }
    return points + " of " + total.labs().get(lab).weight().toPlainString();
  }

  private boolean isLater(@Nullable Grade grade) {
    return grade != null && later.contains(grade);
  }

  private Path labPages(CourseTotal.Lab lab) {
    return results.root().resolve("labs").resolve(lab.name()).resolve(PAGES);
  }

  /** The staff's index page: the table of grades, with links to each lab's pages. */
  private String index(Map<Row, String> folders) {
    List<String> heads = new ArrayList<>(List.of("student"));
    total
        .heads()
        .forEach(head -> heads.add(Html.text(head.name()) + "<small>" + head.outOf() + "</small>"));
    HtmlTable table = new HtmlTable("total", heads.toArray(String[]::new));
    for (Row row : total.rows()) {
      List<String> cells = new ArrayList<>();
      String name = HtmlTable.two(row.student().name(), row.student().email());
      String page = "students/" + Html.link(folders.getOrDefault(row, "")) + "/total.html";
      cells.add(row.isEmpty() ? name : "<a href=\"" + page + "\">" + name + "</a>");
      List<String> points = total.cells(row);
      for (int lab = 0; lab < total.labs().size(); lab++) {
        Grade grade = row.grades().get(lab);
        String staff =
            grade == null
                ? ""
                : "../labs/%s/html/staff/%s.html"
                    .formatted(total.labs().get(lab).name(), Html.link(grade.name()));
        cells.add(grade == null ? "–" : "<a href=\"%s\">%s</a>".formatted(staff, points.get(lab)));
      }
      cells.add(points.get(points.size() - 1));
      table.row(cells.toArray(String[]::new));
    }
    String labs =
        total.labs().stream()
            .filter(lab -> Files.isDirectory(labPages(lab)))
            .map(
                lab ->
                    "<a href=\"../labs/%s/html/index.html\">%s</a>"
                        .formatted(lab.name(), Html.text(lab.title())))
            .collect(Collectors.joining(" · "));
    String below = "<p>" + labs + "</p>\n";
    return Html.page(assignment + ": total", "for the staff", assignment, below, table.html());
  }

  private List<Path> upload(ExportFiles files, Use use) throws IOException {
    Worksheet sheet = use.sheet();
    Map<String, FilledWorksheet.Entry> entries = new HashMap<>();
    SortedMap<String, byte[]> feedback = new TreeMap<>();
    Map<Integer, Row> rows = new HashMap<>();
    total.rows().forEach(row -> rows.put(row.student().person(), row));
    for (Student listed : sheet.people()) {
      Row row = rows.get(person.applyAsInt(listed));
      if (row != null && !row.isEmpty() && row.isFinal()) {
        entries.put(
            listed.id(), new FilledWorksheet.Entry(total.total(row), total.most(), comment(row)));
        for (Map.Entry<String, byte[]> page : pages(row).entrySet()) {
          feedback.put(ExportFiles.forMoodle(listed, page.getKey()), page.getValue());
        }
      }
    }
    List<Path> written =
        new ArrayList<>(
            files.table(use.file() + ".csv", new FilledWorksheet(sheet, entries).bytes()));
    // Canvas accepts feedback files only for a submission, and a total has none.
    if (sheet.isMoodles() && !feedback.isEmpty()) {
      written.add(files.file(use.file() + "-feedback.zip", ZipFile.pack(feedback, Set.of())));
    }
    return written;
  }

  private String comment(Row row) {
    List<String> parts = new ArrayList<>();
    for (int lab = 0; lab < total.labs().size(); lab++) {
      CourseTotal.Lab its = total.labs().get(lab);
      parts.add(
          its.name() + ": " + (row.grades().get(lab) == null ? how(row, lab) : cell(row, lab)));
    }
    return String.join("; ", parts);
  }
}
