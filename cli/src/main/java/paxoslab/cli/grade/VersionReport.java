package paxoslab.cli.grade;

import java.io.PrintWriter;
import java.util.List;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.LabPlan;

/** Reports which resubmissions of a lab count and which don't. */
final class VersionReport {
  private VersionReport() {}

  static void print(Surroundings surroundings, LabPlan plan, ResultFolder trials) {
    PrintWriter out = surroundings.out();
    print(
        out,
        plan.renewed,
        "%s changed since the last grading. The new version counts, because this lab%nhas no due date in course.json");
    print(out, plan.raising, "%s raised a grade of this lab");
    print(out, plan.notBetter, "%s would raise no grade of this lab, so nothing changes");
    if (!plan.notBetter.isEmpty()) {
      out.println("  their results are in " + surroundings.named(trials.root()));
    }
    print(
        out,
        plan.forLaterLab,
        "%s for a later lab changed this lab after its due date; earlier grades stay");
    print(out, plan.late, "%s arrived again after the due date, so earlier grades stay");
    if (!plan.late.isEmpty()) {
      out.println("  --regrade NAME accepts a new version; one without a time is treated as late");
    }
  }

  private static void print(PrintWriter out, List<String> names, String sentence) {
    if (!names.isEmpty()) {
      out.println(sentence.formatted(Numbers.counted(names.size(), "submission")) + ":");
      out.println("  " + GradeProgress.some(names));
    }
  }
}
