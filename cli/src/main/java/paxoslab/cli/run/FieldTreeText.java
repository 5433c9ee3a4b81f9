package paxoslab.cli.run;

import static paxoslab.cli.run.DebuggerLayout.MAX_WIDTH;
import static paxoslab.cli.run.DebuggerLayout.wrap;

import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import paxoslab.cli.run.DebuggerLayout.Detail;
import paxoslab.debug.DebugNotice;
import paxoslab.debug.Variable;

/**
 * Formats a node's fields as an indented tree, for {@code ./lab vars}. A variable is expanded into
 * one row per child if it is a mutable object or too long for one line. A {@code *} marks a changed
 * variable.
 */
record FieldTreeText(Detail detail) {
  /** The width to which a name is padded, including its indent and its mark. */
  private static final int NAME_WIDTH = 24;

  private static final int MAX_ABBREVIATED_DEPTH = 4;
  private static final int MAX_FULL_DEPTH = 8;

  /**
   * How many elements of a collection are shown besides changed ones; half as many deep in the
   * tree.
   */
  private static final int MAX_ELEMENTS = 12;

  String format(List<Variable> fields) {
    StringBuilder out = new StringBuilder();
    fields.forEach(field -> appendVariable(out, field, /* depth= */ 0));
    return out.toString();
  }

  private void appendVariable(StringBuilder out, Variable variable, int depth) {
    String name =
        "  %c %s%s".formatted(variable.changed() ? '*' : ' ', "  ".repeat(depth), variable.name());
    String paddedName = ("%-" + NAME_WIDTH + "s ").formatted(name);
    int maxDepth = detail == Detail.FULL ? MAX_FULL_DEPTH : MAX_ABBREVIATED_DEPTH;
    List<Variable> children = depth < maxDepth ? variable.children() : List.of();
    boolean isExpanded =
        !children.isEmpty()
            && (variable.isMutableObject()
                || paddedName.length() + variable.text().length() > MAX_WIDTH);
    boolean isCycle =
        variable.notice().filter(notice -> notice.kind() == DebugNotice.Kind.CYCLE).isPresent();
    if (isExpanded || isCycle) {
      out.append(name).append('\n');
    } else {
      out.append(wrap(paddedName, " ".repeat(NAME_WIDTH + 3), variable.text()));
    }
    String margin = childMargin(depth);
    variable.notice().ifPresent(notice -> out.append(wrap(margin, margin, notice.text())));
    if (isExpanded) {
      appendChildren(out, children, depth);
    }
  }

  private void appendChildren(StringBuilder out, List<Variable> children, int parentDepth) {
    boolean isCollection = children.getFirst().name().startsWith("[");
    int limit = children.size();
    if (isCollection && detail == Detail.ABBREVIATED) {
      limit = parentDepth < 2 ? MAX_ELEMENTS : MAX_ELEMENTS / 2;
    }
    int next = 0;
    for (int index : selectChildren(children, limit).stream().toArray()) {
      int skipped = index - next;
      if (skipped > 1) {
        out.append("%s… %d more; --all shows them\n".formatted(childMargin(parentDepth), skipped));
      } else if (skipped == 1) {
        // Omitting a single element would save no space.
        appendVariable(out, children.get(next), parentDepth + 1);
      }
      appendVariable(out, children.get(index), parentDepth + 1);
      next = index + 1;
    }
  }

  private static String childMargin(int parentDepth) {
    return " ".repeat(6 + 2 * parentDepth);
  }

  /**
   * Returns the indexes of up to {@code limit} children from the two ends, and of up to {@code
   * limit} changed ones.
   */
  private static BitSet selectChildren(List<Variable> children, int limit) {
    BitSet selected = new BitSet();
    int size = children.size();
    int leading = Math.min(size, limit / 3);
    int trailing = limit - leading;
    selected.set(0, leading);
    selected.set(Math.max(leading, size - trailing), size);
    IntStream.range(0, size)
        .filter(i -> children.get(i).changed())
        .limit(limit)
        .forEach(selected::set);
    return selected;
  }
}
