package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.ReportOption;
import paxoslab.cli.common.UserError;
import paxoslab.history.History;
import paxoslab.history.HistoryReader;
import paxoslab.history.HistoryVerdict;
import paxoslab.history.Linearizability;
import paxoslab.history.SearchLimits;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.Labs;
import paxoslab.store.Assignment;
import paxoslab.trace.Finding;
import paxoslab.trace.JsonLines;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "check",
    description = {
      "Check a trace against its rules, or a history for linearizability.",
      "The file's first line says which it is."
    },
    footer = {
      "",
      "Examples:",
      "  ./lab check A07",
      "  ./lab check run.jsonl.gz --json",
      "  ./lab check history.jsonl --configurations 10000000",
      "",
      "docs/formats/history.md describes histories.",
      "Exit status: 0 no rule is violated, or the history is linearizable; 1 a rule is",
      "violated, or the history isn't linearizable; 2 the file is neither a trace nor a",
      "history; 3 the search ended before it could tell whether the history is",
      "linearizable, or the trace is cut short."
    })
public final class CheckCommand extends LabCommand {
  @Parameters(
      paramLabel = "FILE",
      description =
          "A trace or a history (.jsonl or .jsonl.gz), or a problem's number or a test's id.")
  private Path file;

  @Mixin private ReportOption reportOption = new ReportOption();

  @Option(names = "--json", description = "Print the violations as JSON.")
  private boolean json;

  @Option(
      names = "--configurations",
      paramLabel = "N",
      converter = Numbers.Count.class,
      description =
          "For histories: how many search states to try for each key before the verdict is"
              + " 'unknown'; default: 1000000.")
  private @Nullable Integer configurations;

  @Override
  public Integer call() throws IOException {
    Path path = reportOption.storedRuns(root()).trace(file, file(file));
    // Opened once: what comes through a pipe can't be read again.
    try (JsonLines lines = JsonLines.open(path)) {
      return switch (lines.format().orElse("")) {
        case HistoryReader.FORMAT -> history(lines);
        case TraceReader.FORMAT -> trace(lines);
        default ->
            throw new UserError(
                path
                    + (", line 1: expected the header of a trace, {\"format\":\"%s\",…},"
                            + " or of a history, {\"format\":\"%s\",\"version\":1}")
                        .formatted(TraceReader.FORMAT, HistoryReader.FORMAT));
      };
    }
  }

  private int history(JsonLines lines) throws IOException {
    try (Progress progress = progress()) {
      progress.now("reading " + file);
      String lab = HistoryReader.readLabName(lines);
      History history =
          lab.isEmpty() ? HistoryReader.readOperations(lines) : operations(lines, lab);
      if (history.operations().isEmpty()) {
        throw new UserError(file + " holds no operation, so there is nothing to check");
      }
      SearchLimits limits =
          configurations == null
              ? SearchLimits.DEFAULT
              : new SearchLimits(SearchLimits.DEFAULT.concurrent(), configurations);
      HistoryText text = new HistoryText(history);
      HistoryVerdict verdict =
          Linearizability.check(
              history,
              limits,
              (done, keys) -> progress.now("checking key " + (done + 1) + " of " + keys),
              tally -> {
                progress.clear();
                if (!json) {
                  printWrapped(text.summary(tally));
                }
              });
      if (json) {
        print(text.json(verdict, file.toString()));
      } else if (verdict.outcome() != HistoryVerdict.Outcome.LINEARIZABLE) {
        printWrapped(text.details(verdict, palette()));
      }
      return switch (verdict.outcome()) {
        case LINEARIZABLE -> ExitStatus.PASSED;
        case NOT_LINEARIZABLE -> ExitStatus.FAILED;
        case UNKNOWN -> ExitStatus.UNDECIDED;
      };
    }
  }

  private History operations(JsonLines lines, String lab) throws IOException {
    InstalledLab installed = Labs.find(lab, root());
    return HistoryReader.readOperations(lines, installed.model(), installed.client());
  }

  private int trace(JsonLines lines) throws IOException {
    if (configurations != null) {
      throw new UserError(file + " is a trace; --configurations is for histories");
    }
    TraceReader.Result read = TraceReader.read(lines);
    Trace trace = read.trace();
    if (trace.header().omitted().diskValues()) {
      // An invariant about saved state would take a placeholder for lost state.
      throw new UserError(
          file
              + " omits long values written to disk, so it can't be checked; ./lab replay checks the whole run");
    }
    read.warnings().forEach(w -> printNotice("warning: " + w));
    if (trace.events().isEmpty()) {
      throw new UserError(file + " holds no event, so there is nothing to check");
    }
    // A run ends at its first broken rule, before anybody could say what its end shows.
    boolean whole = read.warnings().isEmpty() && trace.failure().isEmpty();
    List<Finding> findings = Assignment.of(trace.header(), root()).checkRun(trace, whole);
    FindingsText text = new FindingsText(trace, findings, read.isCutShort());
    if (json) {
      print(text.json(file.toString(), read.warnings()));
    } else {
      printWrapped(text.text(palette()));
    }
    return text.status();
  }
}
