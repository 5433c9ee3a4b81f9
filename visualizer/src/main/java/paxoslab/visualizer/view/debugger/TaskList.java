package paxoslab.visualizer.view.debugger;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import paxoslab.debug.Notice;
import paxoslab.debug.Position;
import paxoslab.debug.Recording;
import paxoslab.debug.Wait;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.wire.Place;

/** Lists where the tasks of every node are waiting at an event. */
final class TaskList extends RowList {
  private final Consumer<Position> goTo;

  TaskList(Consumer<Position> goTo) {
    super("tasks", "Waiting tasks", 1);
    this.goTo = goTo;
  }

  /** Shows the nodes that have been recorded so far. */
  void show(Timeline run, int event, List<NodeRecording> nodes, Map<String, List<String>> sources) {
    List<Row> rows = new ArrayList<>();
    List<Row> idle = new ArrayList<>();
    for (NodeRecording node : nodes) {
      Recording recording = node.recording();
      String name = run.laneName(recording.node());
      List<Wait> waits = recording.waits(event);
      if (waits.isEmpty()) {
        String why =
            recording.covers(event)
                ? "None of your tasks waits here."
                : recording.notices().stream().map(Notice::text).findFirst().orElse("");
        idle.add(Row.of("task wraps", 0, name, List.of(new Span(why, "quiet")), List.of()));
      }
      for (Wait wait : waits) {
        Span what = new Span(wait.task() + " " + wait.text(), "strong");
        String since = wait.since() < 0 ? "the start" : Row.eventName(wait.since());
        rows.add(
            Row.of("task", 0, name, List.of(what), List.of(new Span("since " + since, "quiet")))
                .doing(
                    () ->
                        goTo.accept(
                            new Position(
                                recording.node(),
                                wait.since(),
                                wait.stack().stream().findFirst().orElse(null)))));
        for (Place place : wait.stack()) {
          String code =
              sources.getOrDefault(place.file(), List.of()).stream()
                  .skip(place.line() - 1L)
                  .findFirst()
                  .orElse("")
                  .strip();
          rows.add(
              Row.of(
                      "frame",
                      3,
                      "",
                      List.of(new Span(code, "code")),
                      List.of(new Span(place.toString(), "quiet")))
                  .doing(() -> goTo.accept(new Position(recording.node(), wait.since(), place))));
        }
      }
    }
    rows.addAll(idle);
    show(rows);
  }
}
