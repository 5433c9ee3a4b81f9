package paxoslab.cli.common;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code --jobs} of the commands that simulate many runs. */
public final class JobsOption {
  /** Jobs share the garbage collector and the JIT, so more of them gain little. */
  private static final int MAX_DEFAULT_JOBS = 8;

  @Option(
      names = "--jobs",
      paramLabel = "N",
      converter = Numbers.Count.class,
      defaultValue = "${sys:lab.jobs:-_NULL_}",
      description =
          "Use N processors; the results are the same for any N. Default: all, but at most "
              + MAX_DEFAULT_JOBS
              + " for tests and for a search of servers.")
  private @Nullable Integer jobs;

  /**
   * The number of jobs for running tests: the option's value, or one per processor up to {@link
   * #MAX_DEFAULT_JOBS}.
   */
  public int count() {
    return jobs != null ? jobs : Math.min(MAX_DEFAULT_JOBS, countOrAll());
  }

  /** The option's value, or one job per processor. */
  public int countOrAll() {
    return jobs != null ? jobs : Runtime.getRuntime().availableProcessors();
  }
}
