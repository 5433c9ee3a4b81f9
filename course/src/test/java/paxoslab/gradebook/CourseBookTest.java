package paxoslab.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.Student;
import paxoslab.course.UnicodeFileNames;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.diagnose.Hints;

class CourseBookTest {
  @TempDir private Path folder;

  private static CourseTotal.Row row(String name, String id) {
    Student student = Student.undated(id, name, "", id, "", "", "");
    Grade grade = Grade.of(Graded.result(id), student, Graded.rubric(Hints.FULL), List.of());
    return new CourseTotal.Row(student, Map.of("A", grade), Set.of());
  }

  private void write(CourseTotal.Row... rows) throws IOException {
    CourseTotal.Lab lab = new CourseTotal.Lab("A", "Part A", BigDecimal.TEN, null);
    CourseTotal total = new CourseTotal(List.of(lab), List.of(rows));
    var unused = new CourseBook(new ResultFolder(folder), "Course", total, Map.of()).write();
  }

  @Test
  void labThatIsNotDueYetSaysSoAndCostsNothing() throws IOException {
    CourseTotal.Row ada = row("Ada", "17");

    CourseTotal total =
        new CourseTotal(
            List.of(
                new CourseTotal.Lab("A", "Part A", BigDecimal.TEN, null),
                new CourseTotal.Lab("B", "Part B", BigDecimal.TEN, null),
                new CourseTotal.Lab("D", "Part D", BigDecimal.TEN, "28 February 2027")),
            List.of(ada));

    var unused = new CourseBook(new ResultFolder(folder), "Course", total, Map.of()).write();

    assertThat(folder.resolve("html/students/Ada/total.html"))
        .content()
        .contains("of 20 points so far</h1>", "Part B<small>nothing handed in</small>", "0 of 10")
        .contains("Part D<small>due on 28 February 2027</small>", "– of 10");
  }

  /** On Windows and macOS one would replace the other's page. */
  @Test
  @EnabledIf(value = UnicodeFileNames.CONDITION, disabledReason = "needs a UTF-8 locale")
  void namesThatCollideOnSomeFileSystemsGetSeparateFolders() throws IOException {
    write(
        row("Ada Lee", "17"), row("ada lee", "18"), row("Zo\u00eb", "19"), row("Zoe\u0308", "20"));

    try (Stream<Path> folders = Files.list(folder.resolve("html/students"))) {
      assertThat(
              folders.map(
                  path -> Normalizer.normalize(path.getFileName().toString(), Normalizer.Form.NFC)))
          .containsExactlyInAnyOrder(
              "Ada Lee (17)", "ada lee (18)", "Zo\u00eb (19)", "Zo\u00eb (20)");
    }
  }

  @Test
  void placeholdersInAStudentsNameAreNotExpanded() throws IOException {
    write(row("@STYLE@ %s", "17"));

    assertThat(folder.resolve("html/students/@STYLE@ %s/total.html"))
        .content()
        .contains("<title>Course: @STYLE@ %s</title>", "Course · @STYLE@ %s</p>");
  }
}
