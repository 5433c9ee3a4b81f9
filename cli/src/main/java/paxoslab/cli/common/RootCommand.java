package paxoslab.cli.common;

import paxoslab.report.Report;
import paxoslab.runner.LessonResult;
import paxoslab.solution.Solution;

/** The services that the top-level {@code lab} command provides to its subcommands. */
public interface RootCommand {
  /** The class that starts the command line in another process. */
  String MAIN_CLASS = "paxoslab.cli.Main";

  /** Receives each result of the command {@code test} as soon as its trace is written. */
  interface ResultListener {
    void ended(LessonResult result, Solution solution, Report report);
  }

  Surroundings surroundings();

  WorkerCommands.Maker workers();

  ResultListener results();

  /** True if there is such a command: some come from modules that may be missing. */
  boolean has(String command);

  /** Runs another command, and returns its exit status. */
  int run(String... args);
}
