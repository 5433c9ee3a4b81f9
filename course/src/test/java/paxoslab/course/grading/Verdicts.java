package paxoslab.course.grading;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import paxoslab.course.Submission;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.FailureReport;
import paxoslab.course.results.GradeResult.PartFailure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradeResult.Status;
import paxoslab.course.rubric.LabPoints.PartPlan;
import paxoslab.intake.Digest;
import paxoslab.lab.InstalledLab;
import paxoslab.runner.LessonMethod;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.LabAssignment;

/**
 * Fakes the results for the submissions of {@link HandedIn} by inspecting their sources. They match
 * what {@link SubmissionGraderTest} finds by running them.
 */
public final class Verdicts {
  private Verdicts() {}

  public static GradeResult of(GradingSettings job, Submission submission) {
    String path = submission.path().toString();
    Sources sources;
    try {
      sources = sources(job, submission);
    } catch (SolutionException e) {
      String reason = String.valueOf(e.getMessage()).replace(path + ": ", "");
      return job.notRun(submission, Status.NEEDS_A_LOOK, reason);
    }
    String code = String.join("\n", sources.files().values());
    String refusal = refusal(code);
    if (!refusal.isEmpty()) {
      return job.notRun(submission, Status.REFUSED, refusal);
    }
    boolean keepsPromises =
        !code.contains("class PaxosPeer") || code.contains("args.n() >= memory.np");
    List<PartResult> parts = new ArrayList<>();
    for (PartPlan plan : job.parts()) {
      boolean passed = keepsPromises || !plan.test().id().equals("B05");
      parts.add(part(plan, passed, parts));
    }
    return graded(job, submission, sources, parts);
  }

  /** Why the grader would reject this code; empty if it would run it. */
  private static String refusal(String code) {
    if (code.contains("<b>")) {
      return "does not compile\n  PaxosPeer.java:1: illegal start of type";
    }
    if (code.contains("System.exit")) {
      return "PaxosPeer.java:69: new Thread is forbidden; use env.spawn (and 1 more)";
    }
    return "";
  }

  private static GradeResult graded(
      GradingSettings job, Submission submission, Sources sources, List<PartResult> parts) {
    return new GradeResult(
        submission.name(),
        job.inputs(submission),
        job.gradedPart(),
        Status.GRADED,
        null,
        Digest.ofTexts(sources.files()),
        List.of(),
        "sandboxed by a test",
        0,
        parts,
        List.of(),
        /* leftOutTests= */ null);
  }

  public static Sources sources(GradingSettings job, Submission submission) {
    Path path = submission.path();
    return job.assignment() instanceof LabAssignment(InstalledLab lab)
        ? lab.sources(path.toString(), path)
        : SolutionFinder.sources(path.toString(), path);
  }

  /** A result with the points that the sources name for a lab, of 1000. */
  public static GradeResult pointsIn(GradingSettings job, Submission submission, String lab) {
    Sources sources = sources(job, submission);
    Matcher points =
        Pattern.compile("points_" + lab + "_(\\d+)")
            .matcher(String.join("\n", sources.files().values()));
    LessonMethod lesson = job.lessons().getFirst();
    PartResult part =
        new PartResult(
            lesson.id(),
            lesson.title(),
            lesson.topic(),
            job.parts().getFirst().seedKind(),
            1000,
            points.find() ? Integer.parseInt(points.group(1)) : 0,
            true,
            List.of(1L),
            List.of(),
            null,
            List.of(),
            false,
            lesson.topicTitle(),
            /* hardViolations= */ null,
            /* notedViolations= */ null);
    return graded(job, submission, sources, List.of(part));
  }

  private static PartResult part(PartPlan plan, boolean passed, List<PartResult> before) {
    LessonMethod lesson = plan.test();
    List<Long> seeds = LongStream.rangeClosed(1, lesson.seeds()).boxed().toList();
    PartResult earlier =
        before.stream().filter(part -> part.failure() != null).findFirst().orElse(null);
    PartFailure failure =
        new PartFailure(
            "promise-kept",
            "hard",
            "p1 promised ballot 5 for instance 0, then accepted ballot 4.",
            "PaxosPeer.java:88",
            1,
            earlier == null ? null : earlier.label(),
            earlier == null
                ? new FailureReport(Map.of("full", "What broke"), null, null, null)
                : null,
            false,
            null,
            null);
    return new PartResult(
        lesson.id(),
        lesson.title(),
        lesson.topic(),
        plan.seedKind(),
        lesson.points(),
        passed ? lesson.points() : 0,
        passed,
        seeds,
        passed ? List.of() : seeds,
        passed ? null : failure,
        List.of(),
        lesson.attested(),
        lesson.topicTitle(),
        passed ? null : List.of(failure.rule()),
        /* notedViolations= */ null);
  }
}
