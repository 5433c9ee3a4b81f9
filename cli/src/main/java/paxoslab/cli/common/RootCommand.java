package paxoslab.cli.common;

import java.io.PrintWriter;
import paxoslab.report.Report;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.solution.Solution;

/** The services that the top-level {@code lab} command provides to its subcommands. */
public interface RootCommand {
  /** The class that starts the command line in another process. */
  String MAIN_CLASS = "paxoslab.cli.Main";

  /** Receives the progress and results of {@code ./lab test}. */
  interface ResultListener {
    default void begins(LessonMethod test) {}

    /** Shows text while the tests run; it is no part of the report. */
    default void show(String text, PrintWriter err) {
      err.print(text);
      err.flush();
    }

    /** Receives a result as soon as its trace is written. */
    default void ended(LessonResult result, Solution solution, Report report) {}
  }

  Surroundings surroundings();

  WorkerCommands.Factory workers();

  ResultListener resultListener();

  /** True if there is such a command: some come from modules that may be missing. */
  boolean hasCommand(String command);

  /** Runs another command, and returns its exit status. */
  int run(String... args);
}
