package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.people.Worksheet;
import paxoslab.course.scores.Grade;
import paxoslab.gradebook.ExportFormat;
import paxoslab.pipeline.LabGrades;
import paxoslab.pipeline.LabWorksheets;

/** Prints which file to upload to which assignment in Moodle or Canvas, and which are missing. */
record UploadReport(Surroundings surroundings, List<LabGrades> labs) {
  /** Lists the uploads of some of the labs under the platforms' menu items. */
  void print(Predicate<LabGrades> isListed) throws IOException {
    Map<String, List<String>> linesByMenu = new LinkedHashMap<>();
    for (LabGrades lab : labs.stream().filter(isListed).toList()) {
      for (Path file : lab.files()) {
        Optional<String> menu = UploadAdvice.menuFor(file);
        if (menu.isPresent()) {
          List<String> lines = linesByMenu.computeIfAbsent(menu.get(), _ -> new ArrayList<>());
          lines.add("  %-9s  %s".formatted(lab.lab().name(), surroundings.named(file)));
          for (Worksheet sheet : lab.worksheets().sheets()) {
            UploadAdvice.thingsToCheck(sheet, file)
                .forEach(line -> lines.add(" ".repeat(13) + line));
          }
        }
      }
    }
    linesByMenu.forEach((menu, lines) -> {
      note(menu);
      lines.forEach(this::note);
    });
    warnAboutSharedAssignments();
  }

  private void warnAboutSharedAssignments() {
    for (int i = 0; i < labs.size(); i++) {
      for (LabGrades earlier : labs.subList(0, i)) {
        if (!Collections.disjoint(targets(earlier), targets(labs.get(i)))) {
          surroundings.tell(
              "lab grade: warning: %s and %s have the same assignment on the platform, so one upload replaces the other; give each lab its own"
                  .formatted(earlier.lab().name(), labs.get(i).lab().name()));
        }
      }
    }
  }

  /** Canvas's column, or Moodle's numbers of the students, which are unique to an assignment. */
  private static Set<String> targets(LabGrades lab) {
    Set<String> targets = new HashSet<>();
    for (Worksheet sheet : lab.worksheets().sheets()) {
      targets.addAll(sheet.isFromMoodle() ? sheet.studentIds() : Set.of(sheet.gradeColumnName()));
    }
    return targets;
  }

  /** A line for each upload that a lab with grades should have, but that wasn't written. */
  List<String> missingUploads() {
    List<String> lines = new ArrayList<>();
    for (LabGrades lab : labs.stream().filter(UploadReport::hasWork).toList()) {
      String title = lab.lab().title();
      for (Worksheet other : lab.worksheets().ofOtherLabs()) {
        lines.add(
            other.isFromMoodle()
                ? "%s has no upload: give its Moodle worksheet as --roster, with --lab %s."
                    .formatted(title, lab.lab().name())
                : "%s has no upload: %s"
                    .formatted(title, LabWorksheets.describeMissingColumn(lab.lab(), other)));
      }
      for (ExportFormat format : List.of(ExportFormat.MOODLE, ExportFormat.CANVAS)) {
        String table = format + ".csv";
        if (lab.formats().contains(format)
            && lab.files().stream().noneMatch(file -> file.endsWith(table))) {
          lines.add("%s has no %s, because %s.".formatted(title, table, whyEmpty(lab)));
        }
      }
    }
    return lines;
  }

  /** False for a lab that has only excuses so far. */
  private static boolean hasWork(LabGrades lab) {
    return !lab.outcome().counting().isEmpty() || !lab.grades().stream().allMatch(Grade::isExcused);
  }

  private static String whyEmpty(LabGrades lab) {
    List<Grade> decided = lab.grades().stream().filter(Grade::isFinal).toList();
    if (decided.isEmpty()) {
      return "all its grades are open";
    }
    return decided.stream().anyMatch(lab.book()::awaitsPublication)
        ? "its grades include results that students can't see yet; add --publish to release them"
        : "the platform's table has no row that may get a grade";
  }

  private void note(String line) {
    surroundings.out().println("  " + line);
  }
}
