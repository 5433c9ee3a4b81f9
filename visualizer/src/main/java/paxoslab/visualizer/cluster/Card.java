package paxoslab.visualizer.cluster;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.DoubleUnaryOperator;

/**
 * An open card, which shows one node's fields and actions.
 *
 * @param controls the buttons beside its title
 * @param firstRow the number of rows that are scrolled out of view
 * @param opened the paths of the fields whose parts are listed
 * @param toggle opens or closes the field with a path
 * @param scroll changes the scroll position, in rows; it has a fraction, because a touchpad scrolls
 *     by pixels
 */
public record Card(
    int lane,
    List<Button> controls,
    List<Button> actions,
    int firstRow,
    Set<String> opened,
    Consumer<DoubleUnaryOperator> scroll,
    Consumer<String> toggle) {
  /** A button on a card. */
  public record Button(String label, Runnable action) {}
}
