package paxoslab.debug;

import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Place;

/**
 * A change of a variable, or of a part of it.
 *
 * @param differences the parts of the variable that differ, or a single difference for all of it
 * @param place the line that made the change; null if it is unknown
 * @param caller the line that called that line's method, or null
 * @param restart true if this is the variable's initial value after a restart
 */
public record VariableChange(
    int event,
    String path,
    List<Difference> differences,
    @Nullable Place place,
    @Nullable Place caller,
    boolean restart) {

  /**
   * Returns text such as {@code log[2].term 1 → 3, .command "a" → "b"}, or {@code log[2] removed}.
   */
  public String text() {
    return path + Difference.text(differences);
  }

  /** The {@link #text}, with a remark if it follows a restart. */
  public String describe() {
    return (restart ? "after a restart: " : "") + text();
  }

  /** This change with only its first difference, for narrow displays. */
  public VariableChange firstDifference() {
    return new VariableChange(event, path, differences.subList(0, 1), place, caller, restart);
  }

  /** The text relative to an enclosing variable, such as {@code [2] removed} within {@code log}. */
  public String textWithin(String variable) {
    return text().substring(HeapValue.containsPath(variable, path) ? variable.length() : 0).strip();
  }
}
