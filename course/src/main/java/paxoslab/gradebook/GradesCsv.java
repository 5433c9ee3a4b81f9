package paxoslab.gradebook;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.course.CsvTable;
import paxoslab.course.Student;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradedPart;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.scores.Grade;
import paxoslab.course.scores.PointChange;

/** Formats grades as CSV files, with one row per student. */
record GradesCsv(CourseRubric rubric) {
  /**
   * The complete table. After the totals, it has a column for each leaderboard measure, one for
   * each test's visible or secret seeds, and two that name the lab and the consensus implementation
   * that it ran on.
   */
  CsvTable fullTable(List<Grade> grades) {
    Set<String> parts = new LinkedHashSet<>();
    Set<String> measures = new LinkedHashSet<>();
    for (Grade grade : grades) {
      grade.result().parts().forEach(part -> parts.add(part.label()));
      grade.result().leaderboard().forEach(measure -> measures.add(measure.name()));
    }
    List<String> header = new ArrayList<>();
    header.addAll(List.of("submission", "name", "email", "status", "score", "earned", "points"));
    header.addAll(List.of("days late", "passed", "comment"));
    header.addAll(measures);
    header.addAll(parts);
    header.addAll(List.of("part", "paxos"));
    CsvTable table = new CsvTable().row(header);
    for (Grade grade : grades) {
      GradeResult result = grade.result();
      Map<String, Object> row = new HashMap<>();
      row.put("submission", grade.name());
      row.put("name", grade.student().name());
      row.put("email", grade.student().email());
      row.put(
          "status",
          grade.isExcused()
              ? PointChange.EXCUSED
              : result.status().name().toLowerCase(Locale.ROOT).replace('_', '-'));
      // Empty for an open grade, so that staff who enter grades by hand don't mistake it for a 0.
      row.put("score", grade.scoreOr(""));
      row.put("earned", grade.safety().earned());
      row.put("points", result.points());
      row.put("days late", grade.daysLate());
      row.put("passed", grade.partsPassed());
      row.put("comment", grade.comment());
      result.leaderboard().forEach(measure -> row.put(measure.name(), measure.value()));
      result.parts().stream()
          .filter(PartResult::wasRun)
          .forEach(part -> row.put(part.label(), part.earned()));
      GradedPart graded = result.graded();
      if (graded != null) {
        row.put("part", graded.part());
        row.put("paxos", Objects.requireNonNullElse(graded.paxos(), ""));
      }
      table.row(header.stream().map(name -> row.getOrDefault(name, "").toString()).toList());
    }
    return table;
  }

  /** A table for importing into Canvas's gradebook. */
  byte[] canvas(List<Grade> grades, int maxPoints) {
    String column =
        grades.stream()
            .flatMap(grade -> Stream.ofNullable(grade.result().graded()))
            .filter(_ -> rubric.isAssignmentShared())
            .map(GradedPart::part)
            .findFirst()
            .orElse(rubric.assignment());
    CsvTable table = new CsvTable();
    table.row(List.of("Student", "ID", "SIS User ID", "SIS Login ID", "Section", column));
    table.row(List.of("    Points Possible", "", "", "", "", String.valueOf(maxPoints)));
    for (Grade grade : grades) {
      Student student = grade.student();
      table.row(
          List.of(
              student.name(),
              student.id(),
              student.sisId(),
              student.login(),
              student.section(),
              grade.scoreText()));
    }
    return table.bytes();
  }

  /**
   * A grading worksheet for a Moodle assignment.
   *
   * @param readers the audience of the comments
   */
  byte[] moodle(List<Grade> grades, Audience readers) {
    String header =
        "Identifier,Full name,Email address,Status,Grade,Maximum Grade,Grade can be changed,"
            + "Last modified (submission),Last modified (grade),Feedback comments";
    CsvTable table = new CsvTable().row(List.of(header.split(",")));
    for (Grade grade : grades) {
      Student student = grade.student();
      table.row(
          List.of(
              // Moodle strips as many characters as "Participant " has, whatever they are.
              student.id().matches("\\d+") ? "Participant " + student.id() : student.id(),
              student.name(),
              student.email(),
              "Submitted for grading",
              grade.scoreText(),
              String.valueOf(grade.result().points()),
              "Yes",
              "",
              "",
              MoodleComment.wrap(readers.visibleGrade(grade, rubric).comment())));
    }
    return table.bytes();
  }
}
