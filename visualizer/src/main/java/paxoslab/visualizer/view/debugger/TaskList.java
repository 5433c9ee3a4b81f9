package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import paxoslab.debug.DebugNotice;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.debug.Wait;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.wire.Place;

/** Lists where the tasks of every node are waiting at an event. */
final class TaskList extends RowList {
  private static final int FRAME_DEPTH = 3;

  TaskList(Consumer<Position> goTo) {
    super("tasks", "Waiting tasks", RIGHT_ALIGNED, goTo);
  }

  /** Lists each waiting task of the given nodes, with its stack. Nodes without one come last. */
  void show(Timeline run, int event, List<NodeRecording> nodes, Map<String, List<String>> sources) {
    List<Row> rows = new ArrayList<>();
    List<Row> idleRows = new ArrayList<>();
    for (NodeRecording node : nodes) {
      Recording recording = node.recording();
      String name = run.laneName(recording.node());
      List<Wait> waits = recording.waits(event);
      if (waits.isEmpty()) {
        String reason =
            recording.covers(event)
                ? "None of your tasks waits here."
                : recording.notices().stream().map(DebugNotice::text).findFirst().orElse("");
        idleRows.add(Row.of("task wraps", 0, name, new Span(reason, "quiet")));
      }
      for (Wait wait : waits) {
        rows.add(taskRow(recording.node(), name, wait));
        for (Place frame : wait.stack()) {
          rows.add(
              frameRow(frame, sources)
                  .withAction(
                      () -> goTo.accept(new Position(recording.node(), wait.since(), frame))));
        }
      }
    }
    rows.addAll(idleRows);
    show(rows);
  }

  private Row taskRow(int node, String nodeName, Wait wait) {
    Span description = new Span(wait.task() + " " + wait.text(), "strong");
    String since = wait.since() < 0 ? "the start" : Row.eventName(wait.since());
    Place topFrame = wait.stack().stream().findFirst().orElse(null);
    return Row.of("task", 0, nodeName, description, new Span("since " + since, "quiet"))
        .withAction(() -> goTo.accept(new Position(node, wait.since(), topFrame)));
  }

  private static Row frameRow(Place frame, Map<String, List<String>> sources) {
    List<String> lines = sources.getOrDefault(frame.file(), List.of());
    String code = lines.stream().skip(frame.line() - 1L).findFirst().orElse("").strip();
    Span location = new Span(frame.toString(), "quiet");
    return Row.of("frame", FRAME_DEPTH, "", new Span(code, "code"), location);
  }
}
