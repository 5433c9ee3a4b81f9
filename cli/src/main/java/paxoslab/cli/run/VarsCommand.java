package paxoslab.cli.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.UserError;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.FailingStep;
import paxoslab.debug.Notice;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.debug.Step;
import paxoslab.diagnose.Hints;
import paxoslab.report.Screen;
import paxoslab.report.Shell;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.wire.Place;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "vars",
    description = "Show your lines and variables at any event of a run.",
    footer = {
      "",
      "Examples:",
      "  ./lab vars run.jsonl                   the failing step",
      "  ./lab vars run.jsonl --at 73           the step of another event",
      "  ./lab vars run.jsonl term --peer s1    every change of a field",
      "  ./lab vars run.jsonl Server.java:96    every execution of a line",
      "  ./lab vars run.jsonl --solution ada.zip --child    inspect a submission",
      "",
      "Exit status: 0 success, 2 the run could not be replayed up to the event."
    })
public final class VarsCommand extends LabCommand {
  @Parameters(index = "0", paramLabel = "TRACE", description = "A trace (.jsonl or .jsonl.gz).")
  private Path file;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description = "FILE:LINE, or a field or a part of one, such as log[2].term.")
  private @Nullable String name;

  @Option(
      names = "--at",
      paramLabel = "EVENT",
      description = "The event's number. Default: the failing step; with NAME, the end of the run.")
  private @Nullable Integer at;

  @Option(
      names = "--peer",
      paramLabel = "NODE",
      description = "The node to inspect. Default: the one at which the event happened.")
  private @Nullable String peer;

  @Option(
      names = "--solution",
      paramLabel = "WHICH",
      description =
          "skeleton[[, reference]], a directory or an archive. Default: the one recorded; if that is a path, --child is implied.")
  private @Nullable String solution;

  @Option(
      names = {"--base", "--paxos", "--raft"},
      paramLabel = "WHICH",
      description =
          "Run the servers on this solution's consensus protocol, without showing its code. Default: as recorded.")
  private @Nullable String below;

  @Option(
      names = "--child",
      description = "Compile and run the code in the sandbox, as grading does.")
  private boolean child;

  @Option(names = "--all", description = "Show every repetition, change and element.")
  private boolean all;

  @Option(
      names = "--hints",
      paramLabel = "LEVEL",
      description = "With none, you must choose the event yourself. Default: the course's setting.")
  private @Nullable Hints hints;

  @Override
  public Integer call() throws IOException {
    TraceReader.Result read = TraceReader.read(file(file));
    read.warnings().forEach(warning -> tell("warning: " + warning));
    Trace trace = read.trace();
    if (trace.events().isEmpty()) {
      throw new UserError(file + " has no events, so there is no step to show");
    }
    int last = trace.events().get(trace.events().size() - 1).id();
    if (at != null && new RunIndex(trace.events()).event(at).isEmpty()) {
      throw new UserError("%s has no event %d; its last one is %d".formatted(file, at, last));
    }
    try {
      print(
          text(
              trace,
              last,
              Debuggers.open(trace, new Debuggers.Options(solution, below, child, hints), root())));
    } catch (DebugException e) {
      throw new UserError(e.notice().text());
    }
    return ExitStatus.PASSED;
  }

  private String text(Trace trace, int last, Debugger debugger) throws DebugException {
    VarsReport report = new VarsReport(trace, debugger, all, command());
    int named = peer == null ? TraceEvent.NONE : node(trace, peer);
    boolean isChosen = at != null || (name != null && peer != null);
    FailingStep failing = isChosen ? null : debugger.failingStep().orElse(null);
    Position position = position(trace, report, failing, named, last);
    Recording recording = debugger.record(position.node());
    if (name != null && at == null) {
      // A history is useful as far as the recording goes.
      int end =
          trace.events().stream()
              .mapToInt(TraceEvent::id)
              .filter(recording::covers)
              .max()
              .orElse(last);
      position = new Position(position.node(), end, null);
    }
    if (!recording.covers(position.event())) {
      if (failing != null) {
        trace.failure().ifPresent(failure -> print(Screen.brief(failure, Hints.FULL)));
      }
      throw new UserError(recording.notices().get(0).text());
    }
    List<Notice> notices = new ArrayList<>(debugger.notices());
    notices.removeIf(notice -> notice.kind() == Notice.Kind.HINTS && (at != null || name != null));
    notices.addAll(recording.notices());
    String head = StepText.notices(notices) + (notices.isEmpty() ? "" : "\n");
    if (name != null) {
      Optional<Place> line = Place.of(name);
      if (line.isEmpty()) {
        return head + report.history(position, name);
      }
      int until = at == null ? Step.TWIN_CHECK : at;
      return head + report.executions(position.node(), until, line.get());
    }
    String lines = "";
    String histories = "";
    String broke = "";
    if (failing != null && failing.at().equals(position)) {
      lines = report.lines(failing);
      histories = report.historiesOf(failing, command());
      broke = trace.failure().map(failure -> "\n" + Screen.brief(failure, Hints.FULL)).orElse("");
    } else if (failing != null || at != null || trace.failure().isEmpty()) {
      lines = report.lines(position);
    }
    boolean everyNode = failing != null && peer == null && report.madeNoProgress();
    String state =
        report.neighbours(position)
            + histories
            + report.fields(position)
            + (everyNode ? report.waitsOfAllNodes() : report.waits(position));
    return head + state.stripLeading() + (lines.isEmpty() ? "" : "\n") + lines + broke;
  }

  /** This command with the options that choose the code. */
  private String command() {
    Shell shell = Shell.ofProcess();
    return "./lab vars "
        + shell.path(file)
        + (solution == null ? "" : " --solution " + shell.path(solution))
        + (below == null ? "" : " --base " + shell.path(below))
        + (child ? " --child" : "");
  }

  /** The position that the options choose; the failing step supplies what they leave open. */
  private Position position(
      Trace trace, VarsReport report, @Nullable FailingStep failing, int named, int last) {
    if (at != null) {
      int node = named >= 0 ? named : report.nodeOf(at);
      Optional<TraceEvent> own =
          new RunIndex(trace.events()).event(at).filter(event -> event.peer() == node);
      return new Position(node, at, own.flatMap(event -> Place.of(event.at())).orElse(null));
    } else if (failing == null) {
      return new Position(Math.max(0, named), last, null);
    } else if (named < 0 || named == failing.at().node()) {
      return failing.at();
    }
    return new Position(named, Math.min(last, failing.at().event()), null);
  }

  private static int node(Trace trace, String name) {
    List<String> names = trace.header().nodes().stream().map(Header.Node::name).toList();
    if (!names.contains(name)) {
      throw new UserError("no node " + name + "; this run has " + String.join(", ", names));
    }
    return names.indexOf(name);
  }
}
