package paxoslab.visualizer.view.debugger;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.scene.control.skin.VirtualFlow;
import paxoslab.debug.Position;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.wire.Place;

/** Everything that the nodes printed with {@code env.log} or {@code System.out}, in full. */
final class OutputList extends RowList {
  private List<TraceEvent.Log> logs = List.of();

  OutputList(Consumer<Position> goTo) {
    super("output", "Output", RIGHT_ALIGNED, goTo);
    // Long lines wrap, so the rows' heights are known only once the list has its width.
    widthProperty().addListener((_, _, _) -> Platform.runLater(this::revealSelected));
  }

  void show(Timeline run) {
    logs = RunIndex.eventsOfType(run.trace().events(), TraceEvent.Log.class).toList();
    show(
        logs.isEmpty()
            ? List.of(
                Row.remark(
                    0,
                    "This run printed nothing. Call env.log(…) or System.out.println(…), and run the test again."))
            : logs.stream().map(log -> row(run, log)).toList());
  }

  private Row row(Timeline run, TraceEvent.Log log) {
    Optional<Place> place = Place.of(log.at());
    Span location = new Span(place.map(Place::toString).orElse(""), "quiet");
    String head = VirtualTime.formatPrecise(log.t()) + "  " + run.laneName(log.peer());
    return Row.of("printed wraps", 0, head, new Span(log.text(), "code"), location)
        .withAction(() -> goTo.accept(new Position(log.peer(), log.id(), place.orElse(null))));
  }

  int count() {
    return logs.size();
  }

  /** Returns the printed lines among the events with the given ids. */
  List<TraceEvent.Log> printedAt(Collection<Integer> events) {
    Set<Integer> ids = new HashSet<>(events);
    return logs.stream().filter(log -> ids.contains(log.id())).toList();
  }

  /** Selects the last line that was printed at or before the event with the given id. */
  void moveTo(int event) {
    int last = (int) logs.stream().filter(log -> log.id() <= event).count() - 1;
    getSelectionModel().clearAndSelect(last);
    revealSelected();
  }

  private void revealSelected() {
    // The rows above may be tall, so it scrolls no further than it must.
    if (lookup(".virtual-flow") instanceof VirtualFlow<?> flow) {
      flow.scrollTo(Math.max(0, getSelectionModel().getSelectedIndex()));
    }
  }
}
