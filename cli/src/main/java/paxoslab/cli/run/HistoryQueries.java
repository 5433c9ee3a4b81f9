package paxoslab.cli.run;

import static paxoslab.cli.run.DebuggerLayout.wrap;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.cli.common.UserError;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.debug.ExecutedLine;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.debug.Variable;
import paxoslab.debug.VariableChange;
import paxoslab.diagnose.TraceIndex;
import paxoslab.wire.Place;

/**
 * Answers the two queries of {@code ./lab vars} that span a run rather than one step: every
 * execution of a source line, and every change of a field. Both read the {@link Debugger}'s
 * recording of one node.
 */
record HistoryQueries(Debugger debugger, TraceIndex index, StepText stepText) {
  /** Lists a node's executions of a source line, up to and including {@code lastEvent}. */
  String lineExecutions(int node, int lastEvent, Place place) throws DebugException {
    if (stepText.sourceAt(place).isEmpty()) {
      throw new UserError(
          "%s is not a line of code; the files are %s"
              .formatted(place, String.join(", ", debugger.sources().keySet())));
    }
    List<ExecutedLine> executions =
        debugger.record(node).executions(place).stream()
            .filter(line -> line.event() <= lastEvent)
            .toList();
    String nodeName = index.name(node);
    String summary;
    if (!executions.isEmpty()) {
      summary = nodeName + " ran this line at these events, and read or set these values";
    } else if (debugger.record(node).hasCode(place)) {
      summary = nodeName + " never ran this line";
    } else {
      summary = "The compiler made no code for this line. Choose another one.";
    }
    return wrap(place + "  ", "    ", stepText.sourceAt(place))
        + "\n%s\n".formatted(summary)
        + new DebuggerLists(stepText).executions(executions);
  }

  /** Lists the changes of a field up to an event, followed by its value after that event. */
  String fieldChanges(Position until, String name) throws DebugException {
    Recording recording = debugger.record(until.node());
    Set<String> paths = matchingPaths(name, recording);
    String nodeName = index.name(until.node());
    List<Variable> fields = recording.fields(until.event());
    if (paths.isEmpty()) {
      String fieldNames = fields.stream().map(Variable::name).collect(Collectors.joining(", "));
      String advice =
          fieldNames.isEmpty() ? "choose another node with --peer" : "its fields are " + fieldNames;
      throw new UserError(
          "%s has no field %s, and changed none of that name in its objects; %s"
              .formatted(nodeName, name, advice));
    }
    List<VariableChange> changes =
        paths.stream()
            .flatMap(path -> recording.history(path).stream())
            .filter(change -> change.event() <= until.event())
            .sorted(Comparator.comparingInt(VariableChange::event))
            .toList();
    String history =
        "Changes of %s at %s, by event\n%s"
            .formatted(name, nodeName, new DebuggerLists(stepText).changes(changes));

    // If several paths match, only the one that equals the name has its value shown.
    String valuePath = paths.size() > 1 ? name : paths.iterator().next();
    List<Variable> finalValue = findByPath(fields, valuePath).toList();
    if (finalValue.isEmpty()) {
      return history;
    }
    return history
        + "\nAfter event %d\n%s"
            .formatted(until.event(), new FieldTreeText(stepText.detail()).format(finalValue));
  }

  /**
   * Returns the paths of the changed variables that a name may mean. For example, {@code promised}
   * also matches {@code instances[3].acceptor.promised}.
   */
  private static Set<String> matchingPaths(String name, Recording recording) {
    Pattern pathUpToName = Pattern.compile(".*?\\." + Pattern.quote(name) + "(?=[.\\[]|$)");
    Set<String> paths =
        recording.changedPaths().stream()
            .map(pathUpToName::matcher)
            .filter(Matcher::lookingAt)
            .map(Matcher::group)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    if (!recording.history(name).isEmpty()) {
      // The name is itself a full path, whose history already includes the variables inside it.
      paths.removeIf(path -> path.startsWith(name + ".") || path.startsWith(name + "["));
      paths.add(name);
    }
    return paths;
  }

  private static Stream<Variable> findByPath(List<Variable> variables, String path) {
    return variables.stream()
        .filter(variable -> path.startsWith(variable.path()))
        .flatMap(variable ->
            variable.path().equals(path)
                ? Stream.of(variable)
                : findByPath(variable.children(), path));
  }
}
