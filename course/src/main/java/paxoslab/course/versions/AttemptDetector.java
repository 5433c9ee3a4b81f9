package paxoslab.course.versions;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import paxoslab.bundle.StubCheck;
import paxoslab.course.Submission;
import paxoslab.intake.Intake;
import paxoslab.intake.SourceSpec;
import paxoslab.lab.Continuation;
import paxoslab.lab.InstalledLab;
import paxoslab.solution.SolutionCompiler;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.store.Part;

/**
 * Detects whether a submission contains an attempt at a lab. Many students submit the whole
 * project, including the stubs of labs that they haven't started.
 */
public record AttemptDetector(Assignment assignment) {

  /** The files of part B. */
  public static final List<String> STORE_FILES = List.of("KvServer.java", "KvStoreClient.java");

  /**
   * Matches {@code disk()} or {@code ::disk} in tokenized source, which shows that part D (crash
   * recovery) is begun.
   */
  private static final Pattern DISK_CALL = Pattern.compile(" disk \\( \\) | : : disk ");

  /** What a submission contains for one lab. */
  public enum Content {
    /** Classes that are more than stubs. */
    SOLUTION,
    /** The unchanged stubs. */
    STUBS,
    /** None of the lab's classes. */
    NOTHING,
    /** The submission can't be read as it is. */
    UNCLEAR
  }

  /** The name of the lab or part. */
  public String name() {
    return assignment.name();
  }

  /** The accepted sources by file name; empty if there are none or they were rejected. */
  private static Map<String, String> sources(Intake intake) {
    Map<String, String> texts = new TreeMap<>();
    if (intake instanceof Intake.Accepted accepted) {
      accepted.sources().forEach(source -> texts.put(source.fileName(), source.text()));
    }
    return texts;
  }

  Intake intake(Submission submission) {
    return switch (assignment) {
      case Part _ -> Intake.read(submission.path(), SolutionCompiler.STUDENT_PACKAGE);
      case LabAssignment(InstalledLab lab) ->
          Intake.read(
              submission.path(),
              new SourceSpec(lab.studentPackage(), lab.kit().files(), lab.kit().apiPackage()));
    };
  }

  /** True for a directory or archive with more than the lab's stubs. */
  public boolean isBegunIn(Path sources) {
    return detect(new Submission("", sources)) == Content.SOLUTION;
  }

  public Content detect(Submission submission) {
    return content(intake(submission));
  }

  Content content(Intake intake) {
    if (intake instanceof Intake.Refused refused) {
      return refused.isMissing() ? Content.NOTHING : Content.UNCLEAR;
    }
    return isBegun(sources(intake)) ? Content.SOLUTION : Content.STUBS;
  }

  private boolean isBegun(Map<String, String> sources) {
    return switch (assignment) {
      case Part.A -> isMoreThanStub("PaxosPeer.java", sources);
      case Part.B -> STORE_FILES.stream().anyMatch(file -> isMoreThanStub(file, sources));
      case Part.D ->
          sources.values().stream().anyMatch(text -> DISK_CALL.matcher(Intake.tokens(text)).find());
      case LabAssignment(InstalledLab lab) -> isBegun(lab, sources);
    };
  }

  private static boolean isBegun(InstalledLab lab, Map<String, String> sources) {
    return lab.kit().files().stream().anyMatch(file -> isMoreThanStub(file, sources))
        && Continuation.read(lab.folder())
            .map(continuation -> sources.values().stream().anyMatch(continuation::isBegunIn))
            .orElse(true);
  }

  private static boolean isMoreThanStub(String file, Map<String, String> sources) {
    return sources.containsKey(file) && !StubCheck.isStub(sources.getOrDefault(file, ""));
  }
}
