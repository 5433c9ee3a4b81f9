package paxoslab.cli.common;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import paxoslab.report.TraceFolder;
import paxoslab.report.WhyFile;
import picocli.CommandLine.Option;

/**
 * The hidden option of every command that takes a problem's number. {@code ./lab test --watch}
 * gives it, because it keeps its report in a separate file.
 */
public final class ReportOption {
  public static final String NAME = "--report";

  @Option(names = NAME, hidden = true, description = "The report of one --watch.")
  private @Nullable Path file;

  public StoredRuns storedRuns(Path root) {
    return new StoredRuns(
        root, file == null ? WhyFile.in(TraceFolder.of(root)) : new WhyFile(file));
  }
}
