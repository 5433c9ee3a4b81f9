package paxoslab.cli.grade;

import java.io.PrintWriter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import paxoslab.course.Hold.Reason;
import paxoslab.course.Student;

/** Lists the grades that are open because of a change by hand or an upload, with their remedies. */
final class UploadHoldReport {
  private static final Map<Reason, String> REMEDIES =
      new EnumMap<>(
          Map.of(
              Reason.CHANGED_RESULT,
              "These results have changed since their row in changes.csv was written. Delete the row, or confirm it by editing it, for example its cell \"by\":",
              Reason.CHANGED_ON_PLATFORM,
              "The platform has grades that the grader didn't write. To keep one, add the difference to changes.csv. To replace it, add or edit a row there now (its points may be 0); for a total, clear it on the platform and give a new export:",
              Reason.UNEQUAL_GROUP,
              "Canvas would give one grade to all members of these groups. Tick \"Assign Grades to Each Student Individually\", and grade a new download:"));

  private UploadHoldReport() {}

  /** Returns true if there was anything to report. */
  static boolean print(PrintWriter out, List<Student> students) {
    REMEDIES.forEach(
        (reason, remedy) ->
            PeopleReport.printList(
                out,
                remedy,
                students.stream()
                    .flatMap(
                        student ->
                            student.holds().stream()
                                .filter(hold -> hold.reason() == reason)
                                .map(hold -> student.distinguishingName() + ": " + hold.detail()))
                    .toList()));
    return students.stream()
        .anyMatch(student -> REMEDIES.keySet().stream().anyMatch(student::isHeldFor));
  }
}
