package paxoslab.cli.grade;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.scores.ScoreChange;
import paxoslab.course.versions.VersionDecision;
import paxoslab.course.versions.VersionVerdict;
import paxoslab.pipeline.Course;
import paxoslab.pipeline.CourseLab;
import paxoslab.pipeline.LabGrades;
import paxoslab.pipeline.SavedGradingInputs;
import paxoslab.pipeline.UngradedList;
import paxoslab.report.Shell;
import paxoslab.util.files.Folders;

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
      if (!course.hasTotal()) {
        printStaleSums(grades);
      }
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

  private void printStaleSums(LabGrades grades) throws IOException {
    Set<String> changedResults =
        grades.scoreChanges().stream().map(ScoreChange::submission).collect(Collectors.toSet());
    Set<String> students = new TreeSet<>();
    for (VersionDecision version : grades.outcome().decisions(VersionVerdict.COUNTS)) {
      if (version.previousVerdict != VersionVerdict.COUNTS
          || changedResults.contains(version.resultName)) {
        students.add(version.student.distinguishingName());
      }
    }
    grades.scoreChanges().stream()
        .filter(change -> change.cause() == ScoreChange.Cause.REMOVED)
        .forEach(change -> students.add(change.student()));
    List<String> remedies = students.isEmpty() ? List.of() : commandsForSums();
    if (remedies.isEmpty()) {
      return;
    }
    PrintWriter out = surroundings.out();
    out.printf("%nThe sum of the stages (sum.csv) lacks the new grades of:%n");
    students.forEach(student -> out.println("  " + PrintableNames.sanitize(student)));
    remedies.forEach(remedy -> out.println("  To update it: " + remedy));
  }

  /**
   * The commands that rewrite each {@code sum.csv} that includes this stage. Later stages are found
   * only if their folders are siblings of this one.
   */
  private List<String> commandsForSums() throws IOException {
    Path thisStage = course.results().root().toAbsolutePath().normalize();
    List<String> commands = new ArrayList<>();
    // Only the staff know the stages of a sum if the folder has no list of them.
    if (Files.exists(thisStage.resolve("sum.csv"))
        && course.savedInputs().earlierStages().isEmpty()) {
      commands.add("./lab grade --out " + shellArgument(thisStage) + " --after EARLIER_RESULTS");
    }
    Path parent = thisStage.getParent();
    if (parent != null && Files.isReadable(parent)) {
      for (Path sibling : Folders.entries(parent)) {
        if (new SavedGradingInputs(new ResultFolder(sibling)).earlierStages().contains(thisStage)) {
          commands.add("./lab grade --out " + shellArgument(sibling));
        }
      }
    }
    return commands;
  }

  private String shellArgument(Path folder) {
    return Shell.ofProcess().path(surroundings.named(folder));
  }
}
