package paxoslab.visualizer.view.debugger;

import java.util.List;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.visualizer.view.widgets.Styles;

/** Lays out a row's body and notes like words: what doesn't fit moves to the next line. */
final class SpanFlow extends Region {
  private static final double GAP = 14;

  /** The share of the width at which the notes begin if they have room. */
  private final double column;

  private int bodySpans;
  private int spans;

  SpanFlow(double column) {
    this.column = column;
    setMinWidth(0);
    setPrefWidth(0);
  }

  /** Reuses the labels, because styling new ones would make each step slow. */
  void show(Row row) {
    bodySpans = row.body().size();
    spans = bodySpans + row.notes().size();
    List<Node> labels = getChildren();
    while (labels.size() < spans) {
      labels.add(new Label());
    }
    for (int i = 0; i < labels.size(); i++) {
      Label label = label(i);
      Styles.shown(label, i < spans);
      if (i < spans) {
        Span span = i < bodySpans ? row.body().get(i) : row.notes().get(i - bodySpans);
        label.setText(span.text());
        label.setWrapText(row.is("wraps"));
        if (!label.getStyleClass().contains(span.style())) {
          label.getStyleClass().setAll("label", span.style());
        }
      }
    }
    requestLayout();
  }

  boolean isCutOff() {
    for (int i = 0; i < spans; i++) {
      if (!label(i).isWrapText() && label(i).prefWidth(-1) > label(i).getWidth() + 1) {
        return true;
      }
    }
    return false;
  }

  private Label label(int index) {
    return (Label) getChildren().get(index);
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefHeight(double width) {
    return flow(width < 0 ? Double.MAX_VALUE : width, false);
  }

  @Override
  protected void layoutChildren() {
    flow(getWidth(), true);
  }

  /** Returns the height; moves the labels only if {@code place} is true. */
  private double flow(double width, boolean place) {
    double notes = -GAP;
    for (int i = bodySpans; i < spans; i++) {
      notes += GAP + Math.ceil(label(i).prefWidth(-1));
    }
    double notesBegin = Math.max(GAP, Math.floor(Math.min(column * width, width - notes)));
    double x = 0;
    double y = 0;
    double bottom = 0;
    for (int i = 0; i < spans; i++) {
      Label label = label(i);
      double wanted = Math.ceil(label.prefWidth(-1));
      double margin = i < bodySpans ? 0 : notesBegin;
      // The notes stay together, beside the body or below it.
      if (x > 0 && x + (i == bodySpans ? notes : wanted) > width) {
        x = 0;
        y = bottom;
      }
      x = Math.max(x, margin);
      double room = Math.max(1, Math.min(wanted, width - x));
      double height = Math.ceil(label.prefHeight(room));
      if (place) {
        label.resizeRelocate(x, y, room, height);
      }
      x += room + GAP;
      bottom = Math.max(bottom, y + height);
    }
    return bottom;
  }
}
