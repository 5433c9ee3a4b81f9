package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;
import paxoslab.util.LineWrap;
import paxoslab.wire.Brief;

/**
 * Lays out the steps of a run as the table in a failure report. The columns are the event id, the
 * nodes, the message and its outcome. A star marks the evidence, which are the steps that prove the
 * violation. A long step continues on further lines.
 *
 * @param pointer a remark on the last step, or empty
 */
record StoryTable(List<Step> steps, String pointer) {
  static final String INDENT = "    ";
  static final int WIDTH = Block.WIDTH - INDENT.length();

  private static final String GAP = "  ";
  private static final int MAX_MESSAGE_WIDTH = 36;
  private static final int MAX_OUTCOME_WIDTH = 20;

  /** The most lines for the message, and for the outcome, of a step that is evidence. */
  private static final int MAX_EVIDENCE_LINES = 4;

  /** The same limit for all other steps. */
  private static final int MAX_OTHER_LINES = 2;

  /** True if evidence is starred. The last step is the violation, so it alone needs no star. */
  boolean hasStars() {
    return steps.stream().limit(Math.max(0, steps.size() - 1)).anyMatch(Step::proves);
  }

  String text() {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      lines.addAll(rows(steps.get(i), i == steps.size() - 1));
    }
    return lines.stream()
        .map(line -> (INDENT + line).stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  private List<String> rows(Step step, boolean isLast) {
    String head = leadingColumns(step);
    String indent = " ".repeat(head.length());
    // Where no step has a star, all of them are evidence.
    int maxLines = step.proves() || !hasStars() ? MAX_EVIDENCE_LINES : MAX_OTHER_LINES;
    List<String> rows = new ArrayList<>();
    for (String part : wrap(step.what(), WIDTH - head.length(), maxLines)) {
      rows.add((rows.isEmpty() ? head : indent) + part);
    }
    int column =
        Math.min(MAX_MESSAGE_WIDTH, widest(other -> other.who().isEmpty() ? "" : other.what()));
    String outcome = GAP + step.outcome();
    // Put the outcome in its column if it fits, else right after the message, else below it.
    if (!outcome.isBlank()
        && !tryAppend(rows, head.length() + column, outcome)
        && !tryAppend(rows, 0, outcome)) {
      wrap(step.outcome(), WIDTH - indent.length() - GAP.length(), maxLines)
          .forEach(part -> rows.add(indent + GAP + part));
    }
    if (isLast && !pointer.isEmpty()) {
      String remark = "   ← " + pointer;
      int end =
          head.length()
              + column
              + GAP.length()
              + Math.min(MAX_OUTCOME_WIDTH, widest(Step::outcome));
      if (!tryAppend(rows, end, remark) && !tryAppend(rows, 0, remark)) {
        rows.add(StringUtils.leftPad(remark, WIDTH));
      }
    }
    if (step.proves() && !step.line().isEmpty()) {
      tryAppend(rows, 0, "   " + step.line());
    }
    return rows;
  }

  private String leadingColumns(Step step) {
    String star = "";
    if (hasStars()) {
      star = step.proves() ? "* " : GAP;
    }
    String id = String.valueOf(step.id());
    return star
        + " ".repeat(widest(other -> String.valueOf(other.id())) - id.length())
        + String.join(GAP, id, StringUtils.rightPad(step.who(), widest(Step::who)), "");
  }

  /** Appends text to the last row, at or after a column. Returns false if it doesn't fit. */
  private static boolean tryAppend(List<String> rows, int column, String text) {
    String longer = StringUtils.rightPad(rows.getLast().stripTrailing(), column) + text;
    if (longer.length() <= WIDTH) {
      rows.set(rows.size() - 1, longer);
    }
    return longer.length() <= WIDTH;
  }

  /**
   * Wraps text to at most {@code maxLines} lines by cutting its middle, because a list often ends
   * with the newest item.
   */
  private static List<String> wrap(String text, int width, int maxLines) {
    List<String> lines = LineWrap.wrapColumn(text, width).toList();
    if (lines.size() <= maxLines) {
      return lines.isEmpty() ? List.of("") : lines;
    }
    List<String> kept = new ArrayList<>(lines.subList(0, maxLines - 2));
    kept.add(Brief.fitWords(lines.get(maxLines - 2) + " " + lines.get(maxLines - 1), width));
    kept.add(lines.getLast());
    return kept;
  }

  private int widest(Function<Step, String> column) {
    return steps.stream().mapToInt(step -> column.apply(step).length()).max().orElse(0);
  }
}
