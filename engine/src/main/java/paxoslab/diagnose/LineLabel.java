package paxoslab.diagnose;

import java.util.List;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.trace.Finding;

/** The words before a violation's line, which say how certain it is. */
public enum LineLabel {
  /** A replay has proved it, and the line has not changed since. */
  CAUSE("Cause"),
  DETECTED("Detected at"),
  /** Found in the code, as one that uses a field which holds too much. It may never have run. */
  RELATED("Related code");

  final String words;

  LineLabel(String words) {
    this.words = words;
  }

  /** The label for a run of the present code. */
  public static LineLabel of(Finding finding) {
    boolean held =
        finding.law() == null
            && List.of(Rules.VALUES_RELEASED.id(), LabRules.MEMORY_RELEASED.id())
                .contains(finding.rule());
    return finding.origin().proved() ? CAUSE : held ? RELATED : DETECTED;
  }

  /** Such as {@code Detected at PaxosPeer.java:41}. */
  public String before(String line) {
    return words + (this == DETECTED ? " " : ": ") + line;
  }

  /** A saved explanation as it must read once its line has been edited. */
  public static String afterEdit(String explanation) {
    return explanation.replace(
        "\n" + Block.margin(CAUSE.words), "\n" + Block.margin(DETECTED.words));
  }
}
