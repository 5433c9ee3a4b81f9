package paxoslab.pipeline;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.people.Worksheet;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.scores.ScoreHistory;
import paxoslab.course.versions.CourseTables.Use;
import paxoslab.gradebook.CourseBook;
import paxoslab.gradebook.CourseTotal;
import paxoslab.gradebook.ExportFormat;
import paxoslab.gradebook.Gradebook;

/**
 * Applies lateness and manual changes to results, and writes the grades.
 *
 * @param formats those that the user asked for; a folder also keeps those that it has
 * @param publish true to show students the results that the rubric still hides
 * @param stages the results folders of earlier stages, to be added up with this one
 */
public record GradeExport(Set<ExportFormat> formats, boolean publish, List<Path> stages) {
  LabGrades lab(Course course, CourseLab lab, Roster students, CoursePeople people, List<Use> uses)
      throws IOException {
    ResultFolder folder = lab.results();
    lab.saved().keep(students);
    if (course.hasTotal()) {
      CourseBook.removeStale(course.results(), folder, uses);
    }
    List<Worksheet> sheets =
        uses.stream().filter(use -> use.labs().equals(List.of(lab.key()))).map(Use::sheet).toList();
    Set<ExportFormat> all = Gradebook.written(folder);
    all.addAll(formats);
    Roster roster = students;
    for (Worksheet sheet : sheets) {
      all.add(ExportFormat.of(sheet.platform()));
      if (sheet.isMoodles() || sheets.size() == 1) {
        roster = students.numbered(sheet, people);
      }
    }
    Map<Student, List<PointChange>> changes = PointChange.in(folder, roster, people, lab.key());
    List<GradeResult> results = folder.all();
    List<Grade> grades = new ArrayList<>();
    for (GradeResult result : results) {
      for (Student student : roster.students(result.submission())) {
        grades.add(
            Grade.of(result, student, lab.rubric(), changes.getOrDefault(student, List.of())));
      }
    }
    Instant now = Instant.now();
    List<ResultFolder> replaced = folder.earlier().recent();
    ScoreHistory history = ScoreHistory.of(folder, replaced.isEmpty() ? null : replaced.get(0));
    Gradebook book =
        new Gradebook(
            folder, lab.rubric(), now, publish, lab.rubric().closes(roster.students()), sheets);
    List<Path> files = book.write(all, grades);
    List<ScoreChange> changed =
        history.add(grades, lab.rubric().zone().at(now), System.getProperty("user.name"));
    folder.earlier().closeRecent();
    return new LabGrades(lab, roster, results, grades, book, all, files, changed, replaced);
  }

  /** Adds up each student's labs. */
  CourseBook total(Course course, List<LabGrades> labs, CoursePeople people, List<Use> uses) {
    Map<Integer, Map<String, Grade>> byPerson = new LinkedHashMap<>();
    Set<Grade> partlyHidden = new HashSet<>();
    for (LabGrades lab : labs) {
      for (Grade grade : lab.grades()) {
        byPerson
            .computeIfAbsent(grade.student().person(), person -> new HashMap<>())
            .put(lab.lab().key(), grade);
        if (!lab.book().isWhole(grade)) {
          partlyHidden.add(grade);
        }
      }
    }
    List<CourseTotal.Row> rows = new ArrayList<>();
    for (Student student : people.students(byPerson.keySet())) {
      Map<String, Grade> its = byPerson.getOrDefault(student.person(), Map.of());
      List<@Nullable Grade> row = new ArrayList<>();
      course.labs().forEach(lab -> row.add(its.get(lab.key())));
      rows.add(new CourseTotal.Row(student, row));
    }
    List<CourseTotal.Lab> columns = new ArrayList<>();
    for (CourseLab lab : course.labs()) {
      Instant due = lab.rubric().due();
      String dueLater =
          due == null || due.isBefore(Instant.now()) ? "" : course.rubric().zone().day(due);
      columns.add(
          new CourseTotal.Lab(lab.name(), lab.title(), BigDecimal.valueOf(lab.weight()), dueLater));
    }
    return new CourseBook(
        course.results(),
        course.rubric().assignment(),
        new CourseTotal(columns, rows),
        partlyHidden,
        uses,
        people::person);
  }
}
