package paxoslab.visualizer.view.run;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.DoubleConsumer;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Cursor;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.ScrollEvent;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.DiagramLayout;
import paxoslab.visualizer.drawing.DiagramLayout.ArrowHit;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.panes.CodeDrawing;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.Styles;

/** The space-time diagram control. A tooltip describes the event under the mouse. */
public final class LanesView extends CanvasView {
  private static final String NAME = "Space-time diagram";

  /** The height that a diagram needs at the smallest font, without legend and times. */
  private static final double HIGH = 510;

  private static final double STRIP = 230;
  private static final double HALF = 260;
  private static final double LANE = 64;

  /** The heights that steps need at the smallest font: for a lane, and around the lanes. */
  private static final double STEP_LANE = 48;

  private static final double STEP_MARGINS = 100;

  /** The maximum scale of a whole run, which is lower so that more events fit. */
  private static final double DESK = 1.35;

  /** The width that a desk's diagram and its table need at the smallest font. */
  private static final double ROOM = 940;

  /** From this width on, a manual run shows more steps before its font grows. */
  public static final double HAND = 1150;

  private static final double TABLE = 160;

  /** Within this distance of an event, the mouse selects it rather than one of its messages. */
  private static final double DOT = 12;

  /** The opacity of the highlight on a message. */
  private static final int GLOW = 0x50000000;

  private static final double BUTTON = 32;

  /** The scrolled pixels that double the zoom. One notch of a mouse wheel scrolls about 40. */
  private static final double SCROLL_TO_DOUBLE = 80;

  private final Tooltip hint = new Tooltip();
  private Content content = Content.Run.PROOF;
  private @Nullable BitSet lit;
  private @Nullable Snippet code;
  private double zoom = 1;
  private DoubleConsumer zoomListener = newZoom -> {};
  private RunScreen run = RunScreen.NONE;
  private IntSupplier present = () -> 0;

  /** How far the user has dragged the diagram; it holds only for the event {@link #pannedAt}. */
  private double pan;

  private int pannedAt;
  private double grabbed;

  /** The message under the mouse. */
  private @Nullable ArrowHit hovered;

  private BiFunction<DiagramLayout, DrawingOptions, List<Mark>> overlay =
      (layout, frame) -> layout.drawing().marks();

  /** Unfolds the messages between a store's servers, which are otherwise hidden. */
  private final ToggleButton paxos = new ToggleButton();

  /** Draws the run with those messages; null while they are hidden. */
  private @Nullable Diagram opened;

  public LanesView() {
    super(NAME + "; no trace is open");
    setFocusTraversable(true);
    paxos.setId("messages");

    Styles.tooltip(paxos, "The messages between the servers (A)");
    paxos.setOnAction(e -> unfold());
    Styles.shown(paxos, false);
    getChildren().add(paxos);
    setAlignment(paxos, Pos.BOTTOM_RIGHT);
    setMargin(paxos, new Insets(0, 16, 4, 0));
    hint.setShowDelay(Duration.millis(250));
    hint.setShowDuration(Duration.seconds(20));
    hint.setWrapText(true);
    hint.setMaxWidth(520);
    setOnMouseMoved(mouse -> point(mouse.getX(), mouse.getY()));
    setOnMouseExited(
        e -> {
          hint(null);
          highlight(null);
        });
    setOnMousePressed(mouse -> grabbed = mouse.getX());
    setOnMouseDragged(
        mouse -> {
          setCursor(Cursor.CLOSED_HAND);
          panBy(grabbed - mouse.getX());
          grabbed = mouse.getX();
        });
    setOnMouseReleased(e -> setCursor(null));
    setOnScroll(this::scroll);
    setOnZoom(pinch -> zoomBy(pinch.getZoomFactor()));
  }

  private void scroll(ScrollEvent wheel) {
    if (wheel.isControlDown() || wheel.isMetaDown()) {
      zoomBy(Math.pow(2, wheel.getDeltaY() / SCROLL_TO_DOUBLE));
      wheel.consume();
    } else {
      panBy(-wheel.getDeltaX() - wheel.getDeltaY());
    }
  }

  public void show(RunScreen newRun) {
    // A longer or shorter version of the same run has the same header.
    if (!run.timeline().trace().header().equals(newRun.timeline().trace().header())) {
      paxos.setSelected(false);
    }
    run = newRun;
    present = newRun::index;
    content = Content.Run.PROOF;
    zoom = 1;
    pan = 0;
    Optional<String> hidden = Protocol.of(newRun.timeline()).hiddenMessages();
    Styles.shown(paxos, hidden.isPresent());
    paxos.setText(hidden.orElse(""));
    opened = paxos.isSelected() ? unfolded() : null;
  }

  private DiagramLayout laidOut() {
    return diagram().layOut(frame(), present.getAsInt(), content(), lit);
  }

  private Drawing draw(DrawingOptions frame) {
    if (code != null) {
      return CodeDrawing.of(code, frame, CanvasPainter.measure());
    }
    DiagramLayout layout = laidOut();
    Drawing lanes = layout.drawing();
    List<Mark> marks = new ArrayList<>(overlay.apply(layout, frame));
    if (hovered != null) {
      int glow = (frame.theme().text() & 0xffffff) | GLOW;
      marks.add(new Mark.Path(hovered.points(), 7 * frame.scale(), 0, glow));
    }
    return new Drawing(lanes.width(), lanes.height(), lanes.ground(), marks);
  }

  /** Installs a function that turns the layout into the marks to draw. */
  public void overlay(BiFunction<DiagramLayout, DrawingOptions, List<Mark>> marks) {
    overlay = marks;
  }

  /** Shows or hides the messages between the servers, in a run that hides them at first. */
  public void toggleHiddenMessages() {
    if (paxos.isVisible()) {
      paxos.fire();
    }
  }

  /** Shows or hides the messages between a store's servers, according to the toggle button. */
  private void unfold() {
    opened = paxos.isSelected() ? unfolded() : null;
    repaint();
  }

  private Diagram unfolded() {
    return new Diagram(run.timeline().unfolded(), CanvasPainter.measure());
  }

  /** The current diagram, with or without the messages between a store's servers. */
  public Diagram diagram() {
    return opened == null ? run.diagram() : opened;
  }

  /** Draws a what-if or a manual run, up to an event. */
  public void strip(RunScreen strip, int last, Content newContent) {
    run = strip;
    present = () -> last;
    content = newContent;
    paint(this::draw);
    setAccessibleText(NAME + ". " + strip.captions().at(last));
  }

  /** The diagram's legend, scaled to fit a row of buttons. */
  public Drawing legend(DrawingOptions frame) {
    return run.diagram().drawLegend(frame.scaled(Math.max(1, frame.height() / BUTTON)), content);
  }

  /** The drawing options. Text is larger if there is room. */
  @Override
  public DrawingOptions frame() {
    boolean whole = content.equals(Content.Run.WHOLE);
    double most = whole ? DESK : DrawingOptions.PRESENT;
    boolean two = content instanceof Content.WhatIf whatIf && whatIf.layout().isOneOfTwoClusters();
    double lanes = two ? HALF : Math.max(STRIP, LANE * run.timeline().peerLanes().size());
    double needs = HIGH;
    if (isWhatIf()) {
      needs = lanes;
    } else if (!whole) {
      // Idle clients are hidden, which usually leaves two and the object that they use.
      int rows = run.timeline().peerLanes().size() + (run.timeline().hasClients() ? 3 : 0);
      needs = STEP_MARGINS + STEP_LANE * rows;
    }
    double room = ROOM;
    if (two) {
      room = ROOM - TABLE;
    } else if (content instanceof Content.WhatIf whatIf && whatIf.layout().isManual()) {
      room = HAND;
    }
    double scale = Math.max(1, Math.min(most, Math.min(getHeight() / needs, getWidth() / room)));
    return new DrawingOptions(
        getWidth(),
        getHeight(),
        super.frame().theme(),
        scale,
        zoom,
        pannedAt == present.getAsInt() ? pan : 0);
  }

  /** Doubles the step width, or halves it if negative. Zero resets it to a legible width. */
  public void zoom(int by) {
    pan = 0;
    zoomBy(by == 0 ? 1 / zoom : Math.pow(2, by));
  }

  private void zoomBy(double factor) {
    zoomTo(diagram().zoom(frame(), factor));
    zoomListener.accept(zoom);
  }

  /** Reports each zoom that the user chooses with a key or a gesture. */
  public void whenZoomed(DoubleConsumer listener) {
    zoomListener = listener;
  }

  /** Sets the zoom. A dragged diagram stays at the same part of the run. */
  public void zoomTo(double newZoom) {
    pan *= newZoom / zoom;
    zoom = newZoom;
    repaint();
  }

  /** What is drawn. A page of steps can't be zoomed or unfolded, but the run can. */
  public Content content() {
    boolean paged = !(content instanceof Content.Run) && !isWhatIf();
    return paged && (zoom != 1 || opened != null) ? Content.Run.WHOLE : content;
  }

  private boolean isWhatIf() {
    return content instanceof Content.WhatIf;
  }

  /** The events that are not dimmed; null if none is. */
  public @Nullable BitSet lit() {
    return lit;
  }

  public void light(@Nullable BitSet events) {
    lit = events;
    repaint();
  }

  /**
   * Shows the current step.
   *
   * @param all true to draw the whole run around it
   */
  public void show(StepCursor cursor, boolean all) {
    Step step = cursor.current();
    boolean inProof =
        content.equals(Content.Run.PROOF) && !cursor.isOnStep() && isInProof(step.index());
    present = step::shown;
    code = step.code();

    if (all) {
      content = Content.Run.WHOLE;
    } else if (!inProof) {
      content = step.diagram();
    }
    paint(this::draw);
  }

  /** A click on an event of the proof must not replace its diagram. */
  private boolean isInProof(int index) {
    Timeline timeline = run.timeline();
    return Evidence.about(timeline, index)
        .filter(
            found ->
                timeline.indexOf(found.at()) == index
                    || Selection.of(timeline).proof(found).get(index))
        .isPresent();
  }

  /** The event at a point; for a message, its arrival or loss. */
  public OptionalInt eventAt(double x, double y) {
    if (code != null) {
      return OptionalInt.empty();
    }
    return arrowAt(x, y)
        .map(arrow -> OptionalInt.of(arrow.index()))
        .orElseGet(() -> laidOut().eventAt(x, y));
  }

  /** The message at a point, unless an event is so near that the user means that. */
  private Optional<ArrowHit> arrowAt(double x, double y) {
    DiagramLayout layout = laidOut();
    boolean onEvent =
        layout.eventAt(x, y).stream()
            .anyMatch(
                event ->
                    Math.hypot(
                            layout.x(event) - x, layout.y(run.timeline().lane(event)).orElse(y) - y)
                        <= DOT * frame().scale());
    return onEvent ? Optional.empty() : layout.arrowAt(x, y);
  }

  private void point(double x, double y) {
    String words = words(x, y);
    hint(words);
    setCursor(words == null || isWhatIf() ? null : Cursor.HAND);
    highlight(arrowAt(x, y).orElse(null));
  }

  private void highlight(@Nullable ArrowHit arrow) {
    if (!Objects.equals(arrow, hovered)) {
      hovered = arrow;
      super.repaint();
    }
  }

  /** Moves the view towards later events, as far as the run reaches. */
  private void panBy(double pixels) {
    pan = laidOut().pan() + pixels;
    pannedAt = present.getAsInt();
    repaint();
  }

  /** Goes to an event; in a dragged diagram it stays under the mouse. */
  public void holding(int index, IntConsumer goTo) {
    boolean dragged = laidOut().pan() != 0;
    double before = laidOut().x(index);
    goTo.accept(index);
    if (dragged) {
      panBy(laidOut().x(index) - before);
    }
  }

  /** Shows a tooltip beside the mouse; null hides it. */
  private void hint(@Nullable String words) {
    if (words == null) {
      Tooltip.uninstall(this, hint);
      hint.hide();
      hint.setText("");
    } else if (!words.equals(hint.getText())) {
      hint.setText(words);
      Tooltip.install(this, hint);
    }
  }

  /** The tooltip for a point; null if nothing is there. */
  public @Nullable String words(double x, double y) {
    int event = eventAt(x, y).orElse(-1);
    if (event < 0) {
      return null;
    }
    return "event %d: %s".formatted(run.timeline().event(event).id(), run.captions().at(event));
  }

  @Override
  public void repaint() {
    hovered = null;
    pan = pannedAt == present.getAsInt() ? pan : 0;
    super.repaint();
    if (run != RunScreen.NONE) {
      setAccessibleText(NAME + ". " + run.caption());
    }
  }
}
