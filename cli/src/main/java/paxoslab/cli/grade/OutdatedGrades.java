package paxoslab.cli.grade;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.versions.VersionDecision;
import paxoslab.course.versions.VersionVerdict;
import paxoslab.pipeline.Course;
import paxoslab.pipeline.CourseLab;
import paxoslab.pipeline.LabGrades;
import paxoslab.pipeline.UngradedList;
import paxoslab.report.Shell;

/**
 * Reports the grades that this command couldn't bring up to date, and the command that can. There
 * are two causes: a submitted version that may count has no result, or a {@code sum.csv}, which
 * adds up the stages (milestones) of a lab, still has this stage's old scores.
 */
record OutdatedGrades(Surroundings surroundings, Course course) {
  /**
   * Prints the report; returns true if a result is missing. A stale sum is only a notice, because a
   * script may be about to update it.
   */
  boolean printIfAny(List<LabGrades> labs) throws IOException {
    boolean isOutdated = false;
    for (LabGrades grades : labs) {
      isOutdated |= printUngraded(grades);
    }
    return isOutdated;
  }

  private boolean printUngraded(LabGrades grades) {
    List<VersionDecision> ungraded = grades.outcome().decisions(VersionVerdict.UNGRADED);
    if (ungraded.isEmpty()) {
      return false;
    }
    CourseLab lab = grades.lab();
    PrintWriter out = surroundings.out();
    out.printf(
        "%n%s: these versions may count, but have no result, so don't upload yet:%n", lab.title());
    ungraded.forEach(
        version ->
            out.println(
                "  "
                    + PrintableNames.sanitize(
                        UngradedList.describe(version, lab.rubric().zone()))));
    // For a download that came without --lab, that option would change which versions count.
    boolean namesLab =
        lab.isGradedAlone() || ungraded.stream().anyMatch(VersionDecision::wasGivenWithLab);
    out.printf(
        "  Grade their download: ./lab grade %s--in DOWNLOAD --out %s%n",
        namesLab ? "--lab " + lab.name() + " " : "", shellArgument(course.results().root()));
    out.println(
        "  To drop them instead, delete "
            + surroundings.named(new UngradedList(lab.results()).file()));
    return true;
  }

  private String shellArgument(Path folder) {
    return Shell.ofProcess().path(surroundings.named(folder));
  }
}
