package paxoslab.visualizer.cluster;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;

/**
 * A panel beside the ring that shows one node's fields, and buttons for the commands on that node.
 *
 * @param lane the node's index
 * @param controls the buttons beside the title, such as the one that closes the card
 * @param actions the command buttons below the title, such as "Crash"
 * @param firstRow the number of rows that are scrolled out of view
 * @param expandedPaths the paths of the fields that are expanded to show their parts
 * @param scroll applies a function to the scroll position. The position is in rows, and may be
 *     fractional because a touchpad scrolls by pixels.
 * @param toggle expands or collapses the field with the given path
 */
public record NodeCard(
    int lane,
    List<Button> controls,
    List<Button> actions,
    int firstRow,
    Set<String> expandedPaths,
    Consumer<DoubleUnaryOperator> scroll,
    Consumer<String> toggle) {
  /** A button on a card. */
  public record Button(String label, Runnable action) {}
}
