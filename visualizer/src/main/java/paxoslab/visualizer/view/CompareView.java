package paxoslab.visualizer.view;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.LiveRun;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.Axis;
import paxoslab.visualizer.drawing.Look;
import paxoslab.visualizer.drawing.Strip;
import paxoslab.visualizer.drawing.Strip.End;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.FirstDifference;
import paxoslab.visualizer.playback.Slide;
import paxoslab.visualizer.playback.Timeline;

/**
 * A run in which somebody chooses how it goes on; and once it parts from another run, both above
 * each other.
 */
final class CompareView extends BorderPane {
  /** Of a long run that keeps the rules, so many steps after the choice are drawn in any case. */
  private static final int AFTER = 5;

  /** So many columns are free for the ends of a message. */
  private static final double FREE = 9;

  /** With fewer columns a run would move with each step. */
  private static final double LEAST = 14;

  final HeadlinePane headline = new HeadlinePane();
  private final LanesView upper = new LanesView();
  final LanesView lower = new LanesView();
  private final Label upperCaption = Styles.label("", "heading");
  private final Label lowerCaption = Styles.label("", "heading");
  private final BorderPane above = titled(upperCaption, upper);

  Words said = new Words("", "", "", "");

  /** The run that is open, and the one above it; null unless the two differ. */
  private RunScreen run = RunScreen.NONE;

  private @Nullable RunScreen other;

  private FirstDifference parting = new FirstDifference(0, "", "");

  /** True if both runs were recorded, and step together. */
  private boolean together;

  /** True if the words speak of a rule that the open run breaks. */
  private boolean proves;

  record Words(String heading, String detail, String upper, String lower) {}

  /** An empty screen, with some tools at its foot. */
  CompareView(Node tools) {
    getStyleClass().add("compare");
    setTop(headline);
    setCenter(new VBox(above, titled(lowerCaption, lower)));
    setBottom(tools);
  }

  private static BorderPane titled(Label caption, Node lanes) {
    BorderPane pane = new BorderPane(lanes);
    pane.setTop(caption);
    caption.setMaxWidth(Double.MAX_VALUE);
    caption.getStyleClass().add("above");
    pane.setMinHeight(0);
    pane.setPrefHeight(0);
    VBox.setVgrow(pane, Priority.ALWAYS);
    return pane;
  }

  /** Shows the run that is open below another recorded one, from where they part. */
  void compare(RunScreen open, RunScreen recorded) {
    show(open, recorded, true);
    Words words = new Words("Both runs are the same from beginning to end", "", "", "");
    if (other != null) {
      run.playhead().seek(parting.index());
      String where =
          parting.index() < run.timeline().size()
              ? "event " + run.timeline().event(parting.index()).id()
              : "the end of the lower one";
      String both = "Above: %s  Below: %s".formatted(parting.left(), parting.right());
      words = new Words("The runs part at " + where, both, title(recorded), title(open));
    }
    tell(words, null, List.of());
  }

  private static String title(RunScreen run) {
    Header header = run.timeline().trace().header();
    return TopBar.title(header) + ", seed " + header.seed();
  }

  /** Shows the run that is open, and above it the run to compare it with, if that differs. */
  void show(RunScreen open, @Nullable RunScreen compared, boolean recorded) {
    run = open;
    together = recorded;
    parting = FirstDifference.of((compared == null ? open : compared).timeline(), open.timeline());
    other = parting.same() ? null : compared;
    Styles.shown(above, other != null);
    Styles.shown(lowerCaption, other != null);
    Styles.shown(getBottom(), !recorded);
  }

  /** Says what happens, and what one can choose, or which steps prove a mistake. */
  void tell(Words words, @Nullable Finding broken, List<Node> boxes) {
    said = words;
    proves = together || broken != null;
    headline.say(
        new Slide(words.heading(), Slide.Kind.TELLS, broken, List.of(), 0), words.detail());
    headline.boxes.show(boxes);
    upperCaption.setText(words.upper());
    lowerCaption.setText(words.lower());
  }

  /** Draws two recorded runs after the open one has moved. */
  void moved() {
    if (together) {
      draw(-1, false, Map.of());
    }
  }

  /**
   * Draws the runs.
   *
   * @param message the index of the event at which the message leaves whose end is chosen, or was
   * @param open true if the lower run may still go on in several ways
   * @param ends those of the message to choose from
   */
  void draw(int message, boolean open, Map<End, String> ends) {
    BitSet kept = kept(run, message, open);
    BitSet others = other == null ? new BitSet() : kept(other, message, false);
    // Until they part, both have the same columns.
    kept.or(others.get(0, parting.index()));
    others.or(kept.get(0, other == null ? 0 : parting.index()));
    Set<Integer> marked = new HashSet<>(Evidence.of(run.timeline()).steps().values());
    marked.addAll(other == null ? Set.of() : Evidence.of(other.timeline()).steps().values());
    Axis axis = new Axis(run.timeline(), kept, marked);
    Axis theirs = other == null ? axis : new Axis(other.timeline(), others, marked);

    int present =
        together || open ? run.index() : run.timeline().lastOfStep(Math.max(0, kept.length() - 1));
    double place = run.timeline().size() == 0 ? 0 : axis.at(present);
    double length =
        Math.max(
            Math.max(axis.length(), theirs.length()),
            open ? Math.max(LEAST, ends.isEmpty() ? 0 : place + FREE) : 0);

    // Numbers in the picture need words that speak of them.
    Look plain = Look.ALL.marking(List.of());
    Look look = proves ? Look.ALL : plain;
    lower.strip(
        run,
        present,
        look.keeping(kept)
            .in(
                new Strip(
                    axis.until(length),
                    place,
                    message < 0 && other != null && !proves ? parting.index() : message,
                    open,
                    ends)));
    if (other != null) {
      int shown =
          together && !run.playhead().atEnd()
              ? theirs.firstFrom(Math.nextUp(place))
              : others.length();
      // Without a chosen message, the first one that differs is marked.
      int ringed =
          together || !ends.isEmpty()
              ? -1
              : message < 0 ? parting.index() : message < parting.index() ? message : -1;
      upper.strip(
          other,
          Math.max(0, shown - 1),
          (together ? Look.ALL : plain)
              .keeping(others)
              .in(new Strip(theirs.until(length), place, ringed, !together, Map.of())));
    }
  }

  /** The events to draw: all that matter, or of a long run those that show what came of it. */
  private BitSet kept(RunScreen screen, int message, boolean open) {
    Timeline timeline = screen.timeline();
    BitSet kept = timeline.selection().all();
    if (!together && !open && kept.stream().map(timeline::column).distinct().count() > Look.STEPS) {
      Set<Integer> topic = new HashSet<>(Evidence.of(timeline).steps().values());
      if (topic.isEmpty()) {
        kept.stream()
            .filter(i -> i >= parting.index())
            .map(timeline::lastOfStep)
            .distinct()
            .limit(AFTER)
            .forEach(topic::add);
        kept.stream()
            .filter(i -> timeline.event(i) instanceof TraceEvent.Result r && r.isChosen())
            .limit(1)
            .forEach(topic::add);
      }
      kept = timeline.selection().only(topic);
    }
    int now = open ? screen.index() : timeline.size();
    kept.clear(Math.min(now + 1, timeline.size()), timeline.size());
    for (Arrow arrow : timeline.arrows()) {
      boolean underway = open && arrow.start() <= now && (arrow.end() < 0 || arrow.end() > now);
      // By hand every step is somebody's choice.
      boolean chosen =
          timeline.trace().header().scenario().equals(LiveRun.SCENARIO) && !arrow.loopback();
      boolean idle = arrow.end() < 0 && arrow.start() < parting.index();
      if (other != null && idle && arrow.start() != message) {
        kept.clear(arrow.start()); // It has no part in what differs.
      } else if (arrow.start() == message || (underway && !arrow.loopback()) || chosen) {
        arrow.addTo(kept);
      }
    }
    return kept;
  }

  /** Both have the same columns. */
  void zoom(int by) {
    lower.zoom(by);
    upper.zoomTo(lower.zoom());
  }
}
