package paxoslab.visualizer.view;

import java.util.List;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.layout.Pane;
import javafx.scene.layout.VBox;

/** Cards in rows: the fewer they are, the more room each has. */
final class Cards extends Pane {
  /** So few cards have a row each. */
  static final int FEW = 2;

  private static final double GAP = 12;

  /** A card needs so much of the width. */
  private static final double NARROWEST = 235;

  private static final int MOST = 3;

  Cards(List<? extends Node> cards) {
    getChildren().setAll(cards);
  }

  /** A part of the start page: its title, what it is for, and what it offers. */
  static VBox page(String title, String words, Node... content) {
    VBox page = new VBox(new VBox(Styles.label(title, "title"), Styles.text(words, "second")));
    page.getChildren().addAll(content);
    page.getStyleClass().add("page");
    return page;
  }

  /** Four cards make a square. */
  private int columns(double width) {
    int count = getChildren().size();
    return count <= FEW ? 1 : count == MOST + 1 || width < MOST * NARROWEST ? 2 : MOST;
  }

  /**
   * Gives each card its place.
   *
   * @param moves false to measure only
   * @return the height of all rows
   */
  private double arrange(double width, boolean moves) {
    int columns = columns(width);
    double wide = (width + GAP) / columns - GAP;
    double y = 0;
    for (int first = 0; first < getChildren().size(); first += columns) {
      List<Node> row =
          getChildren().subList(first, Math.min(getChildren().size(), first + columns));
      double high = row.stream().mapToDouble(card -> card.prefHeight(wide)).max().orElse(0);
      for (int i = 0; moves && i < row.size(); i++) {
        row.get(i).resizeRelocate(Math.rint(i * (wide + GAP)), y, Math.ceil(wide), high);
      }
      y += high + GAP;
    }
    return y - GAP;
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computeMinHeight(double width) {
    return arrange(width, false);
  }

  @Override
  protected double computePrefHeight(double width) {
    return arrange(width, false);
  }

  @Override
  protected void layoutChildren() {
    arrange(getWidth(), true);
  }
}
