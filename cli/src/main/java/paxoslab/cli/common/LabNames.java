package paxoslab.cli.common;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import paxoslab.lab.Labs;
import paxoslab.util.TypedName;

/** Translates each name by which messages and pages call a lab into its name for {@code --lab}. */
public final class LabNames {
  /** The name of all parts of the Paxos lab together, and the title of the first. */
  public static final String PAXOS = "Paxos";

  private LabNames() {}

  /**
   * Returns the letter or folder for a name such as {@code Raft}, {@code part B} or {@code
   * Multi-Paxos}. Any other word is returned as it is, for its reader to accept or reject.
   */
  public static String canonical(String typed, Path root) {
    if (LabPrerequisites.isPart(typed) || Labs.names(root).contains(typed)) {
      return typed;
    }
    List<LabContents> labs = LabContents.all(root);
    // A lab's name comes before another's title.
    return Stream.concat(
            labs.stream().filter(lab -> TypedName.matches(typed, lab.name())),
            labs.stream()
                .filter(lab -> labels(lab).anyMatch(label -> TypedName.matches(typed, label))))
        .findFirst()
        .map(LabContents::name)
        .orElse(typed);
  }

  /** True if a name means the Paxos lab as a whole, and not one of its parts. */
  public static boolean isPaxos(String typed, Path root) {
    return TypedName.matches(typed, PAXOS) && LabPrerequisites.isPart(canonical(typed, root));
  }

  private static Stream<String> labels(LabContents lab) {
    return LabPrerequisites.isPart(lab.name())
        ? Stream.of(lab.title(), "part " + lab.name(), PAXOS + ", part " + lab.name())
        : Stream.of(lab.title(), "lab " + lab.name());
  }
}
