package paxoslab.gradebook;

import java.util.List;
import paxoslab.course.scores.Grade;
import paxoslab.intake.Intake;

/**
 * Names the students' pages of one submission. Members share a page only if it is the same for all
 * of them, because nobody may see a partner's extension, penalty or appeal.
 */
record TeamPages(List<Grade> members) {
  boolean areAlike() {
    return members.stream().map(TeamPages::personalDetails).distinct().count() == 1;
  }

  private static List<Object> personalDetails(Grade grade) {
    String lateness =
        grade.daysLate() == 0
            ? ""
            : grade.student().submitted() + " " + grade.due() + " " + grade.student().lateDays();
    return List.of(grade.scoreText(), grade.changes(), grade.isFinal(), lateness);
  }

  /** The path of the page with a member's grade, within the lab's {@code html} folder. */
  String pathOf(Grade member) {
    if (areAlike()) {
      return "students/" + member.name() + ".html";
    }
    List<Integer> namesakes =
        members.stream()
            .filter(
                other -> Intake.foldCase(fileName(other)).equals(Intake.foldCase(fileName(member))))
            .map(other -> other.student().person())
            .sorted()
            .toList();
    String number =
        namesakes.size() == 1 ? "" : "-" + (1 + namesakes.indexOf(member.student().person()));
    return "students/" + member.name() + "/" + fileName(member) + number + ".html";
  }

  private static String fileName(Grade member) {
    return ExportFiles.safeFileName(member.student().name());
  }
}
