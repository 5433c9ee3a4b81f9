package paxoslab.cli.common;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import paxoslab.report.Palette;
import paxoslab.report.RunAgain;
import paxoslab.util.LineWrap;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The base class of the subcommands of {@code lab}, with access to the project's folders and the
 * terminal.
 */
public abstract class LabCommand implements Callable<Integer> {
  /** The help of the option {@code --hints}. */
  protected static final String HINTS_HELP =
      "How much a failure report reveals: none (only what went wrong), rule (also the violated rule and your line), steps (like rule, but each \"./lab why\" reveals more) or full (also the run and a question). Default: the course's setting, or full.";

  @Spec protected CommandSpec spec;

  protected final RootCommand rootCommand() {
    return (RootCommand) spec.root().userObject();
  }

  protected final Surroundings surroundings() {
    return rootCommand().surroundings();
  }

  protected final Path root() {
    return surroundings().root();
  }

  protected final Path output() {
    return surroundings().output();
  }

  /** Resolves a path that the user typed against the user's working directory. */
  protected final Path file(Path named) {
    return surroundings().file(named);
  }

  protected final PrintWriter out() {
    return surroundings().out();
  }

  protected final PrintWriter err() {
    return surroundings().err();
  }

  protected final Palette palette() {
    return surroundings().palette();
  }

  protected final Progress progress() {
    return new Progress(surroundings());
  }

  /** Builds the commands that replay or show a run of this solution. */
  protected final RunAgain rerunCommands(String solution) {
    return new RunAgain(root(), surroundings().directory(), solution);
  }

  /** True if the program runs from a package, not in a checkout of its repository. */
  protected final boolean isPackaged() {
    return Files.exists(root().resolve("lib/jars.txt"));
  }

  /** The folder with JavaFX for all systems, which a checkout fetches once. */
  protected final Path fetchJavaFx() throws IOException, InterruptedException {
    return new Build(root(), surroundings().environment(), System.err).fetchJavaFx();
  }

  /** Prints a whole report. */
  protected final void print(String report) {
    out().print(report);
    out().flush();
  }

  /** Prints a whole report, and first wraps its long lines. */
  protected final void printWrapped(String report) {
    print(String.join("\n", LineWrap.wrap(report, LineWrap.WIDTH)) + "\n");
  }

  /** Prints a notice about this command, separately from its results. */
  protected final void printNotice(Object line) {
    surroundings().tell(spec.qualifiedName() + ": " + line);
  }
}
