package paxoslab.course.versions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import paxoslab.course.Digests;
import paxoslab.course.Submission;
import paxoslab.course.versions.AttemptDetector.Content;
import paxoslab.intake.Intake;

/**
 * The facts about a submission's files that decide whether it counts. When several machines grade,
 * each saves these, so that merging their results doesn't need the files.
 *
 * @param digest from {@link Digests#ofSubmission}
 * @param labs the labs to grade it for
 * @param hasSolution true if it has more than the stubs of some lab
 * @param whyUnclear why some lab's sources are unreadable; empty if none are
 */
public record InspectedSubmission(
    String name,
    String digest,
    boolean isFolder,
    Set<String> labs,
    boolean hasSolution,
    String whyUnclear) {

  /** A submission that is graded for one lab, whatever it contains. */
  public static InspectedSubmission forLab(String lab, Submission submission) {
    return of(submission, Set.of(lab), /* hasSolution= */ true, /* whyUnclear= */ "");
  }

  private static InspectedSubmission of(
      Submission submission, Set<String> labs, boolean hasSolution, String whyUnclear) {
    Path path = submission.path();
    return new InspectedSubmission(
        submission.name(),
        Digests.ofSubmission(path),
        Files.isDirectory(path),
        labs,
        hasSolution,
        whyUnclear);
  }

  /**
   * Finds the labs that each submission contains. An unreadable one is assigned to every lab that
   * the others contain, because it could be meant for any of them.
   */
  public static List<InspectedSubmission> inspectAll(
      List<AttemptDetector> labs, List<Submission> submissions) {
    List<InspectedSubmission> inspected = new ArrayList<>();
    Set<String> labsWithSolutions = new HashSet<>();
    for (Submission submission : submissions) {
      Set<Content> contents = EnumSet.noneOf(Content.class);
      Set<String> contained = new TreeSet<>();
      String whyUnclear = "";
      for (AttemptDetector lab : labs) {
        Intake intake = lab.intake(submission);
        Content content = lab.content(intake);
        contents.add(content);
        if (content == Content.SOLUTION) {
          contained.add(lab.name());
          labsWithSolutions.add(lab.name());
        } else if (intake instanceof Intake.Refused refused && !refused.isMissing()) {
          contained.add(lab.name());
          whyUnclear = refused.reason();
        }
      }
      boolean hasSolution = contents.contains(Content.SOLUTION);
      if (!hasSolution && !contents.contains(Content.STUBS)) {
        labs.forEach(lab -> contained.add(lab.name()));
      }
      inspected.add(of(submission, contained, hasSolution, whyUnclear));
    }
    Set<String> intendedLabs =
        labsWithSolutions.isEmpty() ? Set.of(labs.getFirst().name()) : labsWithSolutions;
    inspected.forEach(submission -> submission.labs.retainAll(intendedLabs));
    return inspected;
  }

  InspectedSubmission withLab(String lab) {
    Set<String> all = new TreeSet<>(labs);
    all.add(lab);
    return new InspectedSubmission(name, digest, isFolder, all, hasSolution, whyUnclear);
  }

  public SubmissionId id() {
    return new SubmissionId(name, digest);
  }
}
