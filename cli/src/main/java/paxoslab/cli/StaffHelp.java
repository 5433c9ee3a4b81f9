package paxoslab.cli;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Shows or hides the parts of the help that are only for staff. A command marks them {@code [[like
 * this]]}, in the description of an option or in a line of its footer. For students, an option or a
 * line with no other text disappears.
 *
 * @param shown true in a tree that has the reference solution
 */
record StaffHelp(boolean shown) {

  private static final Pattern STAFF_ONLY = Pattern.compile("\\[\\[(.*?)]]");

  /**
   * Adapts the help of a command and its subcommands. Staff commands are hidden rather than
   * removed, so that a student who calls one learns why it can't run.
   */
  void adapt(CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    if (!shown && CommandGroup.isForStaff(command.name())) {
      command.usageMessage().hidden(true);
    }
    command
        .usageMessage()
        .footer(
            Stream.of(command.usageMessage().footer())
                .filter(text -> text.isEmpty() || !resolveMarks(text).isEmpty())
                .map(this::resolveMarks)
                .toArray(String[]::new));
    for (OptionSpec option : List.copyOf(command.options())) {
      String text = String.join("", option.description());
      if (STAFF_ONLY.matcher(text).find()) {
        CourseHelp.replaceDescription(command, option.longestName(), resolveMarks(text));
      }
    }
    line.getSubcommands().values().forEach(this::adapt);
  }

  private String resolveMarks(String text) {
    return STAFF_ONLY.matcher(text).replaceAll(shown ? "$1" : "");
  }
}
