package paxoslab.visualizer.view.debugger;

import java.util.List;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import paxoslab.visualizer.view.debugger.Row.Span;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Lays out the pieces of text in a {@link Row}'s body and notes from left to right. A piece that
 * doesn't fit moves to the next line.
 */
final class SpanFlow extends Region {
  private static final double GAP = 14;

  /** The fraction of the width at which the notes begin, if they fit there. */
  private final double notesColumn;

  private int bodySpanCount;
  private int spanCount;

  SpanFlow(double notesColumn) {
    this.notesColumn = notesColumn;
    setMinWidth(0);
    setPrefWidth(0);
  }

  /** Reuses the labels, because styling new ones would make each step slow. */
  void show(Row row) {
    bodySpanCount = row.body().size();
    spanCount = bodySpanCount + row.notes().size();
    List<Node> labels = getChildren();
    while (labels.size() < spanCount) {
      labels.add(new Label());
    }
    for (int i = 0; i < labels.size(); i++) {
      Label label = label(i);
      Styles.setShown(label, i < spanCount);
      if (i < spanCount) {
        Span span = i < bodySpanCount ? row.body().get(i) : row.notes().get(i - bodySpanCount);
        label.setText(span.text());
        label.setWrapText(row.hasStyle("wraps"));
        if (!label.getStyleClass().contains(span.style())) {
          label.getStyleClass().setAll("label", span.style());
        }
      }
    }
    requestLayout();
  }

  boolean isCutOff() {
    for (int i = 0; i < spanCount; i++) {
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
    return flow(width < 0 ? Double.MAX_VALUE : width, /* moveLabels= */ false);
  }

  @Override
  protected void layoutChildren() {
    flow(getWidth(), /* moveLabels= */ true);
  }

  /** Returns the height; moves the labels only if {@code moveLabels} is true. */
  private double flow(double width, boolean moveLabels) {
    double notesWidth = -GAP;
    for (int i = bodySpanCount; i < spanCount; i++) {
      notesWidth += GAP + Math.ceil(label(i).prefWidth(-1));
    }
    double notesLeft = Math.max(GAP, Math.floor(Math.min(notesColumn * width, width - notesWidth)));
    double x = 0;
    double y = 0;
    double bottom = 0;
    for (int i = 0; i < spanCount; i++) {
      Label label = label(i);
      double preferredWidth = Math.ceil(label.prefWidth(-1));
      double margin = i < bodySpanCount ? 0 : notesLeft;
      // The notes stay together, beside the body or below it.
      if (x > 0 && x + (i == bodySpanCount ? notesWidth : preferredWidth) > width) {
        x = 0;
        y = bottom;
      }
      x = Math.max(x, margin);
      double labelWidth = Math.max(1, Math.min(preferredWidth, width - x));
      double height = Math.ceil(label.prefHeight(labelWidth));
      if (moveLabels) {
        label.resizeRelocate(x, y, labelWidth, height);
      }
      x += labelWidth + GAP;
      bottom = Math.max(bottom, y + height);
    }
    return bottom;
  }
}
