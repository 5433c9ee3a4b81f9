package paxoslab.visualizer.view.widgets;

import java.util.List;
import java.util.function.ToDoubleBiFunction;
import javafx.scene.Node;
import javafx.scene.layout.HBox;

/**
 * A row whose growing children share its spare width. An {@link HBox} lays them out so, but
 * measures their height at their preferred width, at which a text takes many more lines.
 */
public final class GrowingRow extends HBox {
  public GrowingRow(Node... children) {
    super(children);
  }

  @Override
  protected double computeMinHeight(double width) {
    return width > computePrefWidth(-1)
        ? heightWhenGrown(width, Node::minHeight)
        : super.computeMinHeight(width);
  }

  @Override
  protected double computePrefHeight(double width) {
    return width > computePrefWidth(-1)
        ? Math.max(computeMinHeight(width), heightWhenGrown(width, Node::prefHeight))
        : super.computePrefHeight(width);
  }

  private double heightWhenGrown(double width, ToDoubleBiFunction<Node, Double> heightAtWidth) {
    List<Node> children = getManagedChildren();
    long growing = children.stream().filter(child -> getHgrow(child) != null).count();
    double spare = width - computePrefWidth(-1);
    double height = 0;
    for (Node child : children) {
      double ownWidth = snapSizeX(Math.max(child.minWidth(-1), child.prefWidth(-1)));
      double share = getHgrow(child) == null ? 0 : Math.floor(spare / growing);
      height = Math.max(height, heightAtWidth.applyAsDouble(child, ownWidth + share));
    }
    return snappedTopInset() + snapSizeY(height) + snappedBottomInset();
  }
}
