package paxoslab.cli.grade;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.VersionDecision;
import paxoslab.course.versions.VersionVerdict;
import paxoslab.pipeline.LabGrades;

/** Reports whose grade is on hold until the staff decide something, and how to decide it. */
final class PeopleReport {
  private static final int MAX_NAMED = 5;

  private PeopleReport() {}

  /**
   * Prints the report.
   *
   * @param status the exit status to return if nothing needs a decision
   * @return the exit status
   */
  static int print(
      Surroundings surroundings,
      ResultFolder results,
      CoursePeople people,
      List<LabGrades> labs,
      int status) {
    List<String> open = people.open();
    List<String> duplicates = duplicates(labs);
    print(
        surroundings.out(),
        ("The grader can't tell some students apart, so they have no grade yet. Write yes or no"
                + " into%n%s, and run this command again:")
            .formatted(surroundings.named(people.file(results))),
        open);
    print(
        surroundings.out(),
        "Some students have several submissions, so they have no grade yet. Run this command again"
            + System.lineSeparator()
            + "with --regrade and the name of the one that counts:",
        duplicates);
    List<String> mixedUp = people.mixedUp();
    print(
        surroundings.out(),
        "Some students were treated as one person, so their results may be mixed up."
            + System.lineSeparator()
            + "They have no grade until you grade their submissions again:",
        mixedUp);
    return open.isEmpty() && duplicates.isEmpty() && mixedUp.isEmpty()
        ? status
        : Math.max(status, ExitStatus.FAILED);
  }

  /** Lists the students for whom several submissions count in one lab, and those submissions. */
  private static List<String> duplicates(List<LabGrades> labs) {
    Set<String> lines = new TreeSet<>();
    for (LabGrades lab : labs) {
      Map<Integer, List<VersionDecision>> byPerson =
          lab.outcome().decisions(VersionVerdict.COUNTS).stream()
              .collect(Collectors.groupingBy(version -> version.student.person()));
      for (List<VersionDecision> versions : byPerson.values()) {
        if (versions.stream().map(version -> version.resultName).distinct().count() > 1) {
          lines.add(
              versions.get(0).student.inFull()
                  + ": "
                  + versions.stream()
                      .map(version -> version.files().name())
                      .sorted()
                      .collect(Collectors.joining(" or ")));
        }
      }
    }
    return List.copyOf(lines);
  }

  /** Prints a heading and the first few lines; prints nothing if there are no lines. */
  static void print(PrintWriter out, String head, List<String> lines) {
    if (!lines.isEmpty()) {
      out.printf("%n%s%n", head);
    }
    lines.stream().limit(MAX_NAMED).forEach(line -> out.println("  " + GradeProgress.line(line)));
    if (lines.size() > MAX_NAMED) {
      out.println("  and " + (lines.size() - MAX_NAMED) + " more");
    }
  }
}
