package paxoslab.cli.grade;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.Student;
import paxoslab.gradebook.CourseTotal;

/** Prints what has changed in a course's table of grades, and the paths of its exported files. */
record CourseReport(Surroundings surroundings, CourseTotal total) {
  private static final int MAX_ROWS = 40;

  /** Prints the changed rows, the sandboxes that were used, and the course-wide files. */
  void print(Set<CourseTotal.Row> changed, Collection<String> sandboxes, List<Path> written) {
    List<CourseTotal.Row> all = total.rows().stream().filter(row -> !row.isEmpty()).toList();
    List<CourseTotal.Row> rows = all.stream().filter(changed::contains).limit(MAX_ROWS).toList();
    surroundings.out().println();
    if (!rows.isEmpty()) {
      printTable(rows);
    }
    if (rows.size() < all.size()) {
      surroundings
          .out()
          .println(
              rows.isEmpty()
                  ? "no total has changed"
                  : "and " + (all.size() - rows.size()) + " more in grades.csv");
    }
    surroundings.out().println();

    String futureLabs =
        total.labs().stream()
            .filter(lab -> lab.futureDueDay() != null)
            .map(lab -> lab.name() + " on " + lab.futureDueDay())
            .collect(Collectors.joining("; "));
    if (!futureLabs.isEmpty()) {
      surroundings.out().println("  not due yet: " + futureLabs);
    }
    sandboxes.forEach(sandbox -> surroundings.out().println("  " + sandbox));
    written.forEach(path -> surroundings.out().println("  " + surroundings.named(path)));
  }

  private void printTable(List<CourseTotal.Row> rows) {
    List<List<String>> lines = new ArrayList<>();
    // Each lab's weight goes below its name, so that a term's labs fit side by side.
    lines.add(line("", total.headings().stream().map(CourseTotal.Heading::name).toList()));
    lines.add(line("", total.headings().stream().map(CourseTotal.Heading::outOf).toList()));
    rows.forEach(row -> lines.add(line(name(row.student()), total.cells(row))));
    int[] widths = new int[lines.getFirst().size()];
    for (List<String> line : lines) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], line.get(i).length());
      }
    }
    for (List<String> line : lines) {
      StringBuilder text =
          new StringBuilder(("%-" + Math.max(1, widths[0]) + "s").formatted(line.getFirst()));
      for (int i = 1; i < widths.length; i++) {
        text.append(("  %" + widths[i] + "s").formatted(line.get(i)));
      }
      surroundings.out().println(text.toString().stripTrailing());
    }
  }

  /** The student's name, plus an identifier if another student has the same name. */
  private String name(Student student) {
    long namesakes =
        total.rows().stream().filter(row -> row.student().name().equals(student.name())).count();
    return namesakes > 1 ? student.distinguishingName() : student.name();
  }

  private static List<String> line(String student, List<String> cells) {
    List<String> line = new ArrayList<>(List.of(PrintableNames.shorten(student)));
    cells.forEach(cell -> line.add(cell.isEmpty() ? "–" : cell));
    return line;
  }
}
