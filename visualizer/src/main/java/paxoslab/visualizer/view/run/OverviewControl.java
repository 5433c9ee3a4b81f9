package paxoslab.visualizer.view.run;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.event.EventType;
import javafx.scene.Cursor;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import org.jspecify.annotations.Nullable;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Memo;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.overview.OverviewLayout;
import paxoslab.visualizer.overview.OverviewTarget;
import paxoslab.visualizer.overview.RunOverview;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.MoveDirection;

/** Draws a run's overview for a canvas, and takes over the canvas's mouse while it is shown. */
public final class OverviewControl {
  /** The ARGB alpha of the glow on the part under the mouse. */
  private static final int HOVER_ALPHA = 0x20000000;

  private static final int TOOLTIP_OFFSET = 16;

  private final CanvasView canvas;
  private final BooleanSupplier isShown;
  private final Supplier<DrawingOptions> frame;
  private final TextMeasure measure = CanvasPainter.measure();
  private final Memo<List<Object>, OverviewLayout> layouts = new Memo<>();
  private final Tooltip tooltip = new Tooltip();

  private Consumer<OverviewTarget> onChosen = _ -> {};
  private Timeline run = OpenRun.NONE.timeline();
  private @Nullable OverviewTarget hovered;
  private boolean holdsScrollBar;

  /** The first visible row. It has a fraction, because a touchpad scrolls by a few pixels. */
  private double scrolledRows;

  public OverviewControl(
      CanvasView canvas, BooleanSupplier isShown, Supplier<DrawingOptions> frame) {
    this.canvas = canvas;
    this.isShown = isShown;
    this.frame = frame;
    tooltip.setHideOnEscape(false); // It would swallow the key that ends a presentation.
    canvas.addEventFilter(MouseEvent.ANY, this::onMouse);
    canvas.addEventFilter(ScrollEvent.SCROLL, this::onScroll);
  }

  public void setOnChosen(Consumer<OverviewTarget> listener) {
    onChosen = listener;
  }

  public void show(Timeline newRun) {
    run = newRun;
    scrolledRows = 0;
    hover(null);
  }

  /** Removes the glow and the tooltip, which a key or a resize would leave in the wrong place. */
  public void clearHover() {
    hover(null);
  }

  public OverviewLayout layout() {
    DrawingOptions options = frame.get();
    int firstRow = (int) Math.round(scrolledRows);
    return layouts.get(
        List.of(run, options, firstRow),
        () -> OverviewLayout.ofScreen(RunOverview.of(run), options, measure, firstRow));
  }

  public Drawing draw() {
    Sketch sketch = new Sketch(frame.get(), measure);
    sketch.marks().addAll(layout().draw().marks());
    if (hovered != null) {
      sketch.box(hovered.box(), 4, (sketch.theme().text() & 0xffffff) | HOVER_ALPHA);
    }
    return sketch.finish();
  }

  /** True while an overview is shown that has more rows than fit. */
  public boolean canScroll() {
    return isShown.getAsBoolean() && hiddenRows() > 0;
  }

  public void scrollPage(MoveDirection direction) {
    scrollTo(layout().firstRow() + direction.sign() * layout().visibleRows());
  }

  private void onScroll(ScrollEvent wheel) {
    if (isShown.getAsBoolean() && !wheel.isControlDown() && !wheel.isMetaDown()) {
      scrollTo(scrolledRows - wheel.getDeltaY() / layout().rowHeight());
      wheel.consume();
    }
  }

  private int hiddenRows() {
    return RunOverview.of(run).rowCount() - layout().visibleRows();
  }

  private void scrollTo(double row) {
    scrolledRows = Math.max(0, Math.min(row, hiddenRows()));
    hover(null);
    canvas.repaint();
  }

  private void onMouse(MouseEvent mouse) {
    EventType<? extends MouseEvent> type = mouse.getEventType();
    if (!isShown.getAsBoolean()
        || type == MouseEvent.MOUSE_EXITED
        || mouse.getButton() == MouseButton.SECONDARY) {
      hover(null);
      return;
    }
    Box spot = new Box(mouse.getX(), mouse.getY(), 0.01, 0.01);
    Box scrollBar = layout().scrollBar().orElse(null);
    if (type == MouseEvent.MOUSE_PRESSED) {
      holdsScrollBar = scrollBar != null && scrollBar.overlaps(spot);
    }
    if (type == MouseEvent.MOUSE_MOVED) {
      hover(targetAt(spot).orElse(null));
      if (hovered != null && hovered.kind() != OverviewTarget.Kind.MOMENT) {
        // An installed tooltip would never appear, because this filter consumes the event.
        tooltip.setText(hovered.description());
        tooltip.show(canvas, mouse.getScreenX(), mouse.getScreenY() + TOOLTIP_OFFSET);
      }
    } else if (holdsScrollBar && scrollBar != null && mouse.isPrimaryButtonDown()) {
      scrollTo(hiddenRows() * (spot.y() - scrollBar.y()) / scrollBar.height());
    } else if (type == MouseEvent.MOUSE_CLICKED && mouse.isStillSincePress()) {
      hover(null);
      targetAt(spot).ifPresent(onChosen);
      canvas.requestFocus();
    }
    mouse.consume();
  }

  private Optional<OverviewTarget> targetAt(Box spot) {
    return layout().targets().stream()
        .filter(target -> target.box().overlaps(spot))
        .reduce((_, upper) -> upper);
  }

  private void hover(@Nullable OverviewTarget target) {
    if (Objects.equals(target, hovered)) {
      return;
    }
    hovered = target;
    canvas.setCursor(target == null ? null : Cursor.HAND);
    tooltip.hide();
    canvas.repaint();
  }
}
