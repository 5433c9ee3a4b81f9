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
import javafx.scene.Cursor;
import javafx.scene.control.Tooltip;
import javafx.scene.input.ScrollEvent;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.cluster.StepRing;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.DiagramLayout;
import paxoslab.visualizer.drawing.DiagramLayout.ArrowHit;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.drawing.panes.CodeDrawing;
import paxoslab.visualizer.overview.RunOverview;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.selection.VerdictEvents;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.StepCursor;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.ZoomCommand;

/**
 * The control that shows a run's space-time diagram, which has a horizontal lane for each node and
 * an arrow for each message.
 *
 * <p>{@link Diagram} computes the layout, and a {@link Content} says which part of the run to draw.
 * This class holds the state of the user's interaction: the zoom, the dragged offset, the
 * highlighted events, and the message under the mouse. It also finds the event at a point, for
 * clicks and tooltips. Events are given by id.
 */
public final class LanesView extends CanvasView {
  private static final String ACCESSIBLE_NAME = "Space-time diagram";

  /** Within this distance of an event, the mouse selects it rather than one of its messages. */
  private static final double EVENT_HIT_RADIUS = 12;

  /** The ARGB alpha of the glow on the message under the mouse. */
  private static final int HOVER_ALPHA = 0x50000000;

  /** A legend that gets more height than this is scaled up. */
  private static final double BASE_LEGEND_HEIGHT = 32;

  /** The scrolled pixels that double the zoom. One notch of a mouse wheel scrolls about 40. */
  private static final double SCROLL_TO_DOUBLE = 80;

  /** Fingers can't return to a zoom of exactly 1, so a zoom this close to it counts as 1. */
  private static final double ZOOM_SNAP = 0.08;

  public final OverviewControl overview =
      new OverviewControl(this, this::showsOverview, this::frame);

  private final Tooltip tooltip = new Tooltip();
  private Content content = Content.Run.PROOF;

  /** The events that are not dimmed; null if nothing is dimmed. */
  private @Nullable BitSet highlightedEvents;

  /**
   * The student's lines that replace the diagram at the end of a failed run; null at other steps.
   */
  private @Nullable Snippet codeSnippet;

  private double zoom = 1;

  /** The zoom before snapping, in which the small factors of a gesture add up. */
  private double gestureZoom = 1;

  private DoubleConsumer zoomListener = _ -> {};
  private OpenRun run = OpenRun.NONE;

  /** Supplies the last event that the diagram shows as having happened. */
  private IntSupplier currentIndex = () -> 0;

  /** How many pixels the user has dragged the diagram, which holds only at one current event. */
  private record Pan(double pixels, int event) {
    static final Pan NONE = new Pan(0, 0);

    Pan at(int currentEvent) {
      return currentEvent == event ? this : NONE;
    }

    Pan scaled(double factor) {
      return new Pan(pixels * factor, event);
    }
  }

  private Pan pan = Pan.NONE;
  private double lastDragX;

  private @Nullable ArrowHit hoveredArrow;

  /**
   * Turns the layout into the shapes to draw. The debugger uses this to add a variable's values.
   */
  private BiFunction<DiagramLayout, DrawingOptions, List<Mark>> overlay =
      (layout, _) -> layout.drawing().marks();

  private Diagram diagram = run.diagram();

  public LanesView() {
    super(ACCESSIBLE_NAME + "; no trace is open");
    setFocusTraversable(true);

    tooltip.setShowDelay(Duration.millis(250));
    tooltip.setShowDuration(Duration.seconds(20));
    tooltip.setWrapText(true);
    tooltip.setMaxWidth(520);
    installMouseHandlers();
  }

  private void installMouseHandlers() {
    setOnMouseMoved(mouse -> onMouseMoved(mouse.getX(), mouse.getY()));
    setOnMouseExited(_ -> {
      setTooltipText(null);
      setHoveredArrow(null);
    });
    setOnMousePressed(mouse -> lastDragX = mouse.getX());
    setOnMouseDragged(mouse -> {
      if (mouse.isSynthesized()) {
        return; // A finger on a touch screen also sends scroll events.
      }
      setCursor(Cursor.CLOSED_HAND);
      panBy(lastDragX - mouse.getX());
      lastDragX = mouse.getX();
    });
    setOnMouseReleased(_ -> setCursor(null));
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

  /** Switches to another run, and resets the zoom and the dragged offset. */
  public void show(OpenRun newRun) {
    run = newRun;
    diagram = newRun.diagram();
    currentIndex = newRun::index;
    overview.show(newRun.timeline());
    content = Content.Run.PROOF;
    zoom = 1;
    gestureZoom = 1;
    pan = Pan.NONE;
  }

  private DiagramLayout currentLayout() {
    return diagram().layOut(frame(), currentIndex.getAsInt(), content(), highlightedEvents);
  }

  private boolean showsOverview() {
    return content().equals(Content.Run.OVERVIEW);
  }

  /** False while the overview, a chapter's ring or the student's code replaces the diagram. */
  public boolean showsLanes() {
    return codeSnippet == null && !showsOverview() && !content().isRing();
  }

  private Drawing draw(DrawingOptions frame) {
    if (showsOverview()) {
      return overview.draw();
    } else if (content().isRing()) {
      return StepRing.draw(
          run.timeline(), currentIndex.getAsInt(), content(), frame, CanvasPainter.measure());
    } else if (codeSnippet != null) {
      return CodeDrawing.render(codeSnippet, frame, CanvasPainter.measure());
    }
    DiagramLayout layout = currentLayout();
    Drawing drawing = layout.drawing();
    List<Mark> marks = new ArrayList<>(overlay.apply(layout, frame));
    if (hoveredArrow != null) {
      int glow = (frame.theme().text() & 0xffffff) | HOVER_ALPHA;
      marks.add(
          new Mark.Path(
              hoveredArrow.points(), /* width= */ 7 * frame.scale(), /* dash= */ 0, glow));
    }
    return new Drawing(drawing.width(), drawing.height(), drawing.ground(), marks);
  }

  public void setOverlay(BiFunction<DiagramLayout, DrawingOptions, List<Mark>> marks) {
    overlay = marks;
  }

  public Diagram diagram() {
    return diagram;
  }

  /**
   * Draws a run up to the given event, regardless of its playhead. The what-if screen uses this
   * instead of steps.
   */
  public void showUpTo(OpenRun newRun, int lastIndex, Content newContent) {
    run = newRun;
    diagram = newRun.diagram();
    currentIndex = () -> lastIndex;
    content = newContent;
    setPainter(this::draw);
    setAccessibleText(ACCESSIBLE_NAME + ". " + newRun.captions().at(lastIndex));
  }

  /** The diagram's legend, scaled to fit a row of buttons. */
  public Drawing legend(DrawingOptions frame) {
    return run.diagram()
        .drawLegend(frame.scaled(Math.max(1, frame.height() / BASE_LEGEND_HEIGHT)), content);
  }

  /** Returns the current size, theme, scale, zoom and dragged offset. */
  @Override
  public DrawingOptions frame() {
    double scale = DiagramScale.toFit(content, run.timeline(), getWidth(), getHeight());
    return new DrawingOptions(
        getWidth(),
        getHeight(),
        super.frame().theme(),
        scale,
        zoom,
        pan.at(currentIndex.getAsInt()).pixels());
  }

  /** Doubles, halves or resets the horizontal zoom. */
  public void zoom(ZoomCommand command) {
    pan = Pan.NONE;
    gestureZoom = zoom;
    zoomBy(
        switch (command) {
          case IN -> 2;
          case OUT -> 0.5;
          case RESET -> 1 / zoom;
        });
  }

  private void zoomBy(double factor) {
    double wanted = diagram().zoom(frame().zoomed(gestureZoom), factor);
    zoomTo(Math.abs(wanted - 1) < ZOOM_SNAP ? 1 : wanted);
    zoomListener.accept(zoom);
    gestureZoom = wanted;
  }

  /** Reports each zoom that the user chooses with a key or a gesture. */
  public void setZoomListener(DoubleConsumer listener) {
    zoomListener = listener;
  }

  /** Sets the zoom. A dragged diagram stays at the same part of the run. */
  public void zoomTo(double newZoom) {
    pan = pan.scaled(newZoom / zoom);
    zoom = newZoom;
    gestureZoom = newZoom;
    repaint();
  }

  /** Returns the part of the run that is drawn. */
  public Content content() {
    if (content.equals(Content.Run.OVERVIEW) || content.isRing()) {
      return zoom == 1 ? content : Content.Run.WHOLE;
    }
    // The excerpt that a step shows has a fixed layout, so zooming switches to the whole run.
    boolean hasFixedLayout = !(content instanceof Content.Run) && !isWhatIf();
    return hasFixedLayout && zoom != 1 ? Content.Run.WHOLE : content;
  }

  private boolean isWhatIf() {
    return content instanceof Content.WhatIf;
  }

  public @Nullable BitSet highlightedEvents() {
    return highlightedEvents;
  }

  public void highlight(@Nullable BitSet events) {
    highlightedEvents = events;
    repaint();
  }

  /** Shows the cursor's current step, which is the group of events that one key press reveals. */
  public void show(StepCursor cursor, Diagram newDiagram, Content newContent) {
    overview.clearHover();
    Step step = cursor.current();
    // If the user clicks an event in the diagram that proves a violation, keep that diagram.
    boolean staysInProof =
        content.equals(Content.Run.PROOF)
            && !newContent.equals(Content.Run.WHOLE)
            && !cursor.isOnStep()
            && isInProof(step.index());
    currentIndex = step::shown;
    codeSnippet = step.code();

    if ((step.isOverview() || step.diagram().isRing()) && !content.equals(step.diagram())) {
      setTooltipText(null);
      zoomTo(1);
    }
    if (!staysInProof) {
      diagram = newDiagram;
      content = newContent;
    }
    setPainter(this::draw);
  }

  /** True if a violation is detected at the event, or the event is one of those that prove it. */
  private boolean isInProof(int index) {
    Timeline timeline = run.timeline();
    return Evidence.violationToShow(timeline, index)
        .filter(violation ->
            violation.at() == index || VerdictEvents.of(violation, timeline).events().get(index))
        .isPresent();
  }

  /** The event at a point; for a message, its arrival or loss. */
  public OptionalInt eventAt(double x, double y) {
    if (!showsLanes()) {
      return OptionalInt.empty();
    }
    return arrowAt(x, y)
        .map(arrow -> OptionalInt.of(arrow.index()))
        .orElseGet(() -> currentLayout().eventAt(x, y));
  }

  /** The Paxos instance whose cell in a store's log lies at a point. */
  public OptionalInt instanceAt(double x, double y) {
    boolean hasLog = showsLanes() && !isWhatIf();
    return hasLog ? currentLayout().instanceAt(x, y) : OptionalInt.empty();
  }

  /**
   * Returns the message at a point. A nearby event takes precedence, and makes the result empty.
   */
  private Optional<ArrowHit> arrowAt(double x, double y) {
    DiagramLayout layout = currentLayout();
    OptionalInt event = layout.eventAt(x, y);
    if (event.isPresent()) {
      double eventX = layout.x(event.getAsInt());
      double eventY = layout.y(run.timeline().lane(event.getAsInt())).orElse(y);
      if (Math.hypot(eventX - x, eventY - y) <= EVENT_HIT_RADIUS * frame().scale()) {
        return Optional.empty();
      }
    }
    return layout.arrowAt(x, y);
  }

  private void onMouseMoved(double x, double y) {
    String text = tooltipAt(x, y);
    setTooltipText(text);
    setCursor(text == null || isWhatIf() ? null : Cursor.HAND);
    setHoveredArrow(arrowAt(x, y).orElse(null));
  }

  private void setHoveredArrow(@Nullable ArrowHit arrow) {
    if (!Objects.equals(arrow, hoveredArrow)) {
      hoveredArrow = arrow;
      super.repaint(); // The override would clear the hovered arrow again.
    }
  }

  /** Moves the view towards later events, as far as the run reaches. */
  private void panBy(double pixels) {
    if (!showsLanes()) {
      return;
    }
    pan = new Pan(currentLayout().pan() + pixels, currentIndex.getAsInt());
    repaint();
  }

  /**
   * Moves the playhead to an event through {@code goTo}. If the diagram was dragged, pans it so
   * that the event stays under the mouse.
   */
  public void goToKeepingPosition(int index, IntConsumer goTo) {
    boolean dragged = currentLayout().pan() != 0;
    double oldX = currentLayout().x(index);
    goTo.accept(index);
    if (dragged) {
      panBy(currentLayout().x(index) - oldX);
    }
  }

  /** Shows a tooltip beside the mouse; null hides it. */
  private void setTooltipText(@Nullable String text) {
    if (text == null) {
      Tooltip.uninstall(this, tooltip);
      tooltip.hide();
      tooltip.setText("");
    } else if (!text.equals(tooltip.getText())) {
      tooltip.setText(text);
      Tooltip.install(this, tooltip);
    }
  }

  /** The tooltip for a point; null if nothing is there. */
  public @Nullable String tooltipAt(double x, double y) {
    OptionalInt instance = instanceAt(x, y);
    if (instance.isPresent()) {
      return "Click to see the ballots of instance " + instance.getAsInt();
    }
    OptionalInt event = eventAt(x, y);
    return event.isEmpty()
        ? null
        : "event %d: %s".formatted(event.getAsInt(), run.captions().at(event.getAsInt()));
  }

  @Override
  public void repaint() {
    hoveredArrow = null;
    pan = pan.at(currentIndex.getAsInt());
    super.repaint();
    if (run != OpenRun.NONE) {
      setAccessibleText(
          showsOverview()
              ? RunOverview.of(run.timeline()).summary()
              : ACCESSIBLE_NAME + ". " + run.caption());
    }
  }
}
