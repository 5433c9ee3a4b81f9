package paxoslab.cli.run;

import java.util.List;
import java.util.stream.Collectors;
import paxoslab.cli.common.LabEdits;
import paxoslab.cli.common.OptionSyntax;
import paxoslab.store.Assignment;
import paxoslab.util.LineWrap;

/**
 * Names the labs that a report leaves out, so that the student doesn't assume that they pass too.
 */
final class UntestedLabs {
  private static final String LABEL = "not run     ";

  private UntestedLabs() {}

  /**
   * The line on the other labs that have changed since they last ran. If there is none, a report
   * with a total names the other begun labs.
   *
   * @return empty if there is no lab to name
   */
  static String describe(Assignment tested, LabEdits labs, boolean hasTotal) {
    List<Assignment> others =
        labs.begun().stream().filter(lab -> !lab.name().equals(tested.name())).toList();
    List<Assignment> changed = others.stream().filter(labs::isUntested).toList();
    if (!changed.isEmpty()) {
      return line(changed, "which you have changed but not tested");
    }
    return hasTotal && !others.isEmpty() ? line(others, "which you have also begun") : "";
  }

  private static String line(List<Assignment> labs, String reason) {
    String names = labs.stream().map(Assignment::name).collect(Collectors.joining(", "));
    String option = OptionSyntax.LAUNCHER.lab(labs.size() == 1 ? names : TestCommand.ALL_LABS);
    String text = "%s, %s: ./lab test %s".formatted(names, reason, option);
    return LABEL + LineWrap.hangingIndent(LABEL.length(), text) + "\n";
  }
}
