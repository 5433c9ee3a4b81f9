package paxoslab.course;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.StubCheck;
import paxoslab.intake.Digest;
import paxoslab.intake.Intake;
import paxoslab.intake.Wanted;
import paxoslab.lab.Continuation;
import paxoslab.lab.InstalledLab;
import paxoslab.solution.SolutionCompiler;

/**
 * Tells whether a submission holds a solution of a lab: many students hand in the whole project,
 * with the stubs of the labs that they haven't begun.
 *
 * @param name the part's letter, or the lab's name
 * @param lab null for a part of Paxos
 */
public record HeldLab(String name, @Nullable InstalledLab lab) {
  private static final List<String> STORE = List.of("KvServer.java", "KvStoreClient.java");
  private static final Pattern DISK = Pattern.compile("\\bdisk\\s*\\(\\s*\\)");

  /** The part of a submission that belongs to a lab. */
  public enum Content {
    /** Classes that are more than stubs. */
    SOLUTION,
    /** The classes as students get them. */
    STUBS,
    /** None of its classes. */
    NOTHING,
    /** It can't be read as it was handed in. */
    UNCLEAR
  }

  /** The sources that count, by file name; empty if there are none, or they are refused. */
  private static Map<String, String> sources(Intake intake) {
    Map<String, String> texts = new TreeMap<>();
    if (intake instanceof Intake.Accepted accepted) {
      accepted.sources().forEach(source -> texts.put(source.fileName(), source.text()));
    }
    return texts;
  }

  private Intake intake(Submission submission) {
    return lab == null
        ? Intake.of(submission.path(), SolutionCompiler.STUDENT_PACKAGE)
        : Intake.of(
            submission.path(),
            new Wanted(lab.studentPackage(), lab.kit().files(), lab.kit().apiPackage()));
  }

  /** The digest that a result has of the sources it was made from. */
  String digest(Submission submission) {
    return Digest.ofTexts(sources(intake(submission)));
  }

  /** True for a directory or archive with more than the lab's stubs. */
  public boolean isBegunIn(Path sources) {
    return in(new Submission("", sources)) == Content.SOLUTION;
  }

  public Content in(Submission submission) {
    Intake intake = intake(submission);
    if (intake instanceof Intake.Refused refused) {
      return refused.isMissing() ? Content.NOTHING : Content.UNCLEAR;
    }
    Map<String, String> sources = sources(intake);
    boolean begun =
        lab != null
            ? isBegun(lab, sources)
            : switch (name) {
              case "B" -> STORE.stream().anyMatch(file -> isWritten(file, sources));
              case "D" -> sources.values().stream().anyMatch(text -> DISK.matcher(text).find());
              default -> isWritten("PaxosPeer.java", sources);
            };
    return begun ? Content.SOLUTION : Content.STUBS;
  }

  private static boolean isBegun(InstalledLab lab, Map<String, String> sources) {
    String mark = Continuation.of(lab.folder()).map(Continuation::begunWith).orElse("");
    return lab.kit().files().stream().anyMatch(file -> isWritten(file, sources))
        && sources.values().stream().anyMatch(text -> text.contains(mark));
  }

  private static boolean isWritten(String file, Map<String, String> sources) {
    return sources.containsKey(file) && !StubCheck.isStub(sources.getOrDefault(file, ""));
  }
}
