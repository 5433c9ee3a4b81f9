package paxoslab.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.lab.Labs;
import paxoslab.lab.NewLab;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "new",
    description = "Create the files of a new lab, with tests that already pass.",
    footer = {
      "",
      "Examples:",
      "  ./lab new lock                                write the folder labs/lock",
      "  ./lab test --lab lock --solution reference    run its tests",
      "",
      "docs/author/new-lab.md explains the files.",
      "Exit status: 0 written, 2 there is such a lab, or the command could not run."
    })
final class NewCommand extends LabCommand {
  @Parameters(
      paramLabel = "NAME",
      description = "The lab's name, which is a Java package name: lowercase letters and digits.")
  private String name;

  @Override
  public Integer call() throws IOException {
    // The staff package may be read-only, and shared by many users.
    Path place = isPackaged() ? surroundings().directory() : root();
    List<Path> files = NewLab.write(name, root(), place);
    out().println("wrote " + Labs.FOLDER + "/" + name + ":");
    files.forEach(file -> out().println("  " + file));
    out().println();
    out().println("run it with ./lab test --lab " + name + " --solution reference");
    out().println("docs/author/new-lab.md explains the files");
    return ExitStatus.PASSED;
  }
}
