package paxoslab.cli.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.cli.common.UserError;
import paxoslab.debug.Change;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.FailingStep;
import paxoslab.debug.Line;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.debug.Step;
import paxoslab.debug.Variable;
import paxoslab.debug.Wait;
import paxoslab.diagnose.EventText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.report.Shell;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/** Formats the sections that {@code ./lab vars} and {@code ./lab why} print about a run. */
final class VarsReport {
  private static final Set<String> WAITS_FOREVER =
      Set.of(HostRules.STUCK.id(), HostRules.HANDLER_DEADLOCK.id(), HostRules.TASK_LEAK.id());

  private final Trace trace;
  private final Debugger debugger;
  private final TraceIndex index;
  private final StepText text;

  VarsReport(Trace trace, Debugger debugger, boolean all, String command) {
    this.trace = trace;
    this.debugger = debugger;
    this.index = new TraceIndex(trace);
    this.text = new StepText(debugger.sources(), debugger.failingLine().orElse(null), all, command);
  }

  /** The node at which an event happens; for an event of the network, the one that failed. */
  int nodeOf(int event) {
    int own = index.event(event).map(TraceEvent::peer).orElse(TraceEvent.NONE);
    return own >= 0 ? own : Math.max(0, trace.failure().map(Finding::peer).orElse(0));
  }

  /** True if the run failed because something didn't happen in time. */
  boolean madeNoProgress() {
    return trace
        .failure()
        .filter(
            failure ->
                failure.kind() == Finding.Kind.PROGRESS
                    || failure.facts().waited() > 0
                    || failure.severity() == Severity.BOUND
                    || WAITS_FOREVER.contains(failure.rule()))
        .isPresent();
  }

  /**
   * The addition of {@code ./lab why --code}: the failing step's lines, and the waits if nothing
   * progresses.
   *
   * @param file the trace as an argument of a command
   */
  String failingStep() throws DebugException {
    Finding failure = trace.failure().orElse(null);
    if (failure == null || isMeasured(failure) || namesNoStep(failure)) {
      return "";
    }
    FailingStep step = debugger.failingStep().orElse(null);
    if (step == null) {
      return "";
    }
    Position at = step.at();
    if (failure.rule().equals(LabRules.SAVE_RESTORE.id()) && at.event() != Step.TWIN_CHECK) {
      return "";
    }
    Recording recording = debugger.record(at.node());
    if (!recording.covers(at.event())) {
      throw new DebugException(recording.notices().get(0));
    }
    // A wait that ended before a deadline isn't stuck.
    int waitsAfter =
        failure.facts().waited() > 0 ? lastEvent() : Math.max(failure.at(), at.event());
    String waits = madeNoProgress() ? waits(new Position(at.node(), waitsAfter, null)) : "";
    if (step.arbitrary()) {
      return waits;
    }
    return historiesOf(step, text.command())
        + waits
        + "\nThe bug may be on another line. Here is the code that ran, with its variables.\n"
        + StepText.notices(debugger.notices())
        + lines(step);
  }

  /** Offers the history of each field that the failing line read, unless it never changes. */
  String historiesOf(FailingStep step, String command) throws DebugException {
    Recording recording = debugger.record(step.at().node());
    StringBuilder out = new StringBuilder();
    for (String field : step.fields()) {
      // Each restart repeats the constructor's entry.
      if (recording.history(field).stream().map(Change::text).distinct().count() > 1) {
        out.append("  %s %s\n".formatted(command, Shell.ofProcess().path(field)));
      }
    }
    return out.isEmpty()
        ? ""
        : "\nEvery change of a field that was read at or before %s\n%s"
            .formatted(step.at().line(), out);
  }

  /**
   * The lines of the failing step, and of the restart or restore that belongs to it. They end near
   * the marked line.
   */
  String lines(FailingStep step) throws DebugException {
    Position restore = step.restore();
    Position at = step.at();
    boolean runsMarked =
        debugger.record(at.node()).step(at.event()).stream()
            .flatMap(own -> Stream.concat(own.earlier().stream(), own.lines().stream()))
            .anyMatch(line -> line.place().equals(text.named()));
    String failing = lines(runsMarked ? new Position(at.node(), at.event(), text.named()) : at);
    if (restore == null) {
      return failing;
    }
    return runsMarked || restore.event() < at.event()
        ? lines(restore) + "\n" + failing
        : failing + "\n" + lines(restore);
  }

  /** True for checks that measure the servers between steps, so the last step is irrelevant. */
  private static boolean isMeasured(Finding failure) {
    return failure.kind() == Finding.Kind.EXPECTATION
        ? failure.peer() == TraceEvent.NONE && failure.evidence().isEmpty()
        : failure.law() == null
            && !failure.rule().equals(LabRules.SAVE_RESTORE.id())
            && (LabRules.isOptIn(failure.rule())
                || failure.rule().equals(Rules.VALUES_RELEASED.id()));
  }

  /** True if the violation's event is merely the latest one, which may belong to any peer. */
  private boolean namesNoStep(Finding failure) {
    return failure.peer() == TraceEvent.NONE
        && failure.evidence().isEmpty()
        && failure.line() == null
        && !madeNoProgress();
  }

  /** The lines of the step at a position; if it has none, of the node's last step that has any. */
  String lines(Position at) throws DebugException {
    Recording recording = debugger.record(at.node());
    Step own = recording.step(at.event()).orElse(null);
    int latest =
        recording.steps().stream()
            .filter(step -> step <= at.event())
            .reduce((a, b) -> b)
            .orElse(at.event());
    Step step = own != null && own.lines().isEmpty() ? recording.step(latest).orElse(own) : own;
    String name = index.name(at.node());
    if (step == null || (step.lines().isEmpty() && step.notices().isEmpty())) {
      return "None of your code has run at %s by event %d.\n".formatted(name, at.event());
    }
    String title =
        step.events().contains(at.event()) || step.event() == at.event()
            ? "Lines that %s ran"
            : "Lines that %s last ran before event " + at.event();
    return sentence(step.event())
        + (step.events().contains(at.event()) && at.event() != step.event()
            ? sentence(at.event())
            : "")
        + "\n"
        + title.formatted(name)
        + " (│ values, * changed fields)\n"
        + text.lines(step, at.line());
  }

  private String sentence(int event) {
    if (event == Step.TWIN_CHECK) {
      return "In the separate check, another state machine restores a snapshot\n";
    }
    return index
        .event(event)
        .map(
            own ->
                StepText.wrap(
                    "Event %d: ".formatted(event), "  ", new EventText(index).sentence(own)))
        .orElse("The start of the run\n");
  }

  String fields(Position at) throws DebugException {
    List<Variable> fields = debugger.record(at.node()).fields(at.event());
    String whose =
        at.event() == Step.TWIN_CHECK
            ? "that state machine"
            : index.name(at.node()) + " after event " + at.event();
    return fields.isEmpty()
        ? ""
        : "\nFields of %s (* changed in this step)\n%s".formatted(whose, text.fields(fields));
  }

  String waits(Position at) throws DebugException {
    List<Wait> waits = debugger.record(at.node()).waits(at.event());
    return waits.isEmpty() || at.event() == Step.TWIN_CHECK
        ? ""
        : "\nTasks of %s that wait after event %d\n%s"
            .formatted(index.name(at.node()), at.event(), text.waits(waits));
  }

  /** Where the tasks of every node wait at the end of the run. */
  String waitsOfAllNodes() throws DebugException {
    StringBuilder out = new StringBuilder();
    for (int node = 0; node < trace.header().nodes().size(); node++) {
      out.append(waits(new Position(node, lastEvent(), null)));
    }
    return out.toString();
  }

  private int lastEvent() {
    return trace.events().get(trace.events().size() - 1).id();
  }

  /** The options that lead from a position to related steps. */
  String neighbours(Position at) throws DebugException {
    Recording recording = debugger.record(at.node());
    int event = recording.step(at.event()).map(Step::event).orElse(at.event());
    List<String> rows = new ArrayList<>();
    List<Integer> steps =
        recording.steps().stream().filter(step -> step >= 0 && step <= lastEvent()).toList();
    steps.stream()
        .filter(step -> step < event)
        .reduce((a, b) -> b)
        .ifPresent(
            step ->
                rows.add(
                    option(
                        step,
                        "the previous step of %s that ran your code"
                            .formatted(index.name(at.node())))));
    steps.stream()
        .filter(step -> step > event)
        .findFirst()
        .ifPresent(step -> rows.add(option(step, "the next such step")));
    index
        .event(event)
        .flatMap(own -> index.event(own.send()))
        .filter(sent -> !TraceEvent.PLAYED.equals(sent.at()))
        .ifPresent(
            sent ->
                rows.add(
                    option(
                        sent.id(),
                        "where %s sent this message".formatted(index.name(sent.peer())))));
    debugger
        .applied(at.event())
        .filter(applied -> nodeOf(at.event()) == at.node() && applied.event() != event)
        .ifPresent(
            applied ->
                rows.add(
                    option(
                        applied.event(),
                        "where %s applied this operation".formatted(index.name(applied.node())))));
    rows.add("  %-14s%s\n".formatted("NAME", "every change of a field; --peer chooses the node"));
    rows.add("  %-14s%s\n".formatted("FILE:LINE", "every execution of a line, with its values"));
    return "\nAdd to the command\n" + String.join("", rows);
  }

  private static String option(int event, String what) {
    return "  %-14s%s\n".formatted("--at " + event, what);
  }

  /** Every execution of a line up to an event. */
  String executions(int node, int until, Place place) throws DebugException {
    if (text.code(place).isEmpty()) {
      throw new UserError(
          "%s is not a line of code; the files are %s"
              .formatted(place, String.join(", ", debugger.sources().keySet())));
    }
    List<Line> lines =
        debugger.record(node).executions(place).stream()
            .filter(line -> line.event() <= until)
            .toList();
    String name = index.name(node);
    String summary;
    if (!lines.isEmpty()) {
      summary = name + " ran this line at these events, and read or set these values";
    } else if (debugger.record(node).hasCode(place)) {
      summary = name + " never ran this line";
    } else {
      summary = "The compiler made no code for this line. Choose another one.";
    }
    return StepText.wrap(place + "  ", "    ", text.code(place))
        + "\n%s\n".formatted(summary)
        + text.executions(lines);
  }

  /** The changes of a variable up to an event, and its value then. */
  String history(Position until, String name) throws DebugException {
    Recording recording = debugger.record(until.node());
    Set<String> paths = pathsEndingIn(name, recording);
    if (!recording.history(name).isEmpty()) {
      paths.removeIf(path -> path.startsWith(name + ".") || path.startsWith(name + "["));
      paths.add(name);
    }
    String node = index.name(until.node());
    if (paths.isEmpty()) {
      String known =
          recording.fields(until.event()).stream()
              .map(Variable::name)
              .collect(Collectors.joining(", "));
      throw new UserError(
          "%s has no field %s; %s"
              .formatted(
                  node,
                  name,
                  known.isEmpty() ? "choose another node with --peer" : "its fields are " + known));
    }
    List<Change> changes =
        paths.stream()
            .flatMap(path -> recording.history(path).stream())
            .filter(change -> change.event() <= until.event())
            .sorted(Comparator.comparingInt(Change::event))
            .toList();
    List<Variable> now =
        find(recording.fields(until.event()), paths.size() > 1 ? name : paths.iterator().next())
            .toList();
    return "Changes of %s at %s, by event\n%s".formatted(name, node, text.history(changes))
        + (now.isEmpty() ? "" : "\nAfter event %d\n%s".formatted(until.event(), text.fields(now)));
  }

  /** Finds {@code promised} in {@code instances[3].acceptor.promised}. */
  private static Set<String> pathsEndingIn(String name, Recording recording) {
    Pattern ending = Pattern.compile(".*?\\." + Pattern.quote(name) + "(?=[.\\[]|$)");
    return recording.changedPaths().stream()
        .map(ending::matcher)
        .filter(Matcher::lookingAt)
        .map(Matcher::group)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static Stream<Variable> find(List<Variable> variables, String path) {
    return variables.stream()
        .filter(variable -> path.startsWith(variable.path()))
        .flatMap(
            variable ->
                variable.path().equals(path)
                    ? Stream.of(variable)
                    : find(variable.children(), path));
  }
}
