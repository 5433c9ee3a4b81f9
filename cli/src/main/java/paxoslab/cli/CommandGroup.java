package paxoslab.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;

/** The groups in which the help lists the commands, by who uses them. */
enum CommandGroup {
  STUDENTS("For students", "test why view vars replay export explore check run submit update"),
  INSTRUCTORS("For instructors", "demo bundle release grade autograder gallery"),
  AUTHORS("For lab authors and maintainers", "new faults bench");

  private final String heading;
  private final String commands;

  CommandGroup(String heading, String commands) {
    this.heading = heading;
    this.commands = commands;
  }

  private List<String> commands() {
    return List.of(commands.split(" "));
  }

  static boolean isForStaff(String command) {
    return INSTRUCTORS.commands().contains(command) || AUTHORS.commands().contains(command);
  }

  /** Lists the visible commands. Those in no group, such as {@code help}, come last. */
  static String list(Help help) {
    if (help.commandSpec().parent() != null) {
      return help.commandList();
    }
    Map<String, Help> rest = new LinkedHashMap<>(help.subcommands());
    StringBuilder text = new StringBuilder();
    for (CommandGroup group : values()) {
      Map<String, Help> members = new LinkedHashMap<>();
      for (String name : group.commands()) {
        Help command = rest.remove(name);
        if (command != null) {
          members.put(name, command);
        }
      }
      text.append(section(help, group.heading, members));
    }
    return text + section(help, "For everybody", rest);
  }

  private static String section(Help help, String heading, Map<String, Help> commands) {
    return commands.isEmpty()
        ? ""
        : help.createHeading("%n%s:%n", heading) + help.commandList(commands);
  }
}
