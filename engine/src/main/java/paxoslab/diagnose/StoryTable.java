package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.wire.Brief;

/**
 * Lays the steps of a run out in columns. A long step continues on further lines.
 *
 * @param pointer a remark on the last step, or empty
 */
record StoryTable(List<Step> steps, String pointer) {
  static final String INDENT = "    ";
  static final int WIDTH = Block.WIDTH - INDENT.length();

  private static final String GAP = "  ";
  private static final int MAX_WHAT = 36;
  private static final int MAX_OUTCOME = 20;

  /** Line limits for a step's message or outcome: for evidence, and for other steps. */
  private static final int OF_EVIDENCE = 4;

  private static final int OF_OTHERS = 2;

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

  private List<String> rows(Step step, boolean last) {
    String head = head(step);
    String below = " ".repeat(head.length());
    // Where no step has a star, all of them are evidence.
    int most = step.proves() || !hasStars() ? OF_EVIDENCE : OF_OTHERS;
    List<String> rows = new ArrayList<>();
    for (String part : wrapped(step.what(), WIDTH - head.length(), most)) {
      rows.add((rows.isEmpty() ? head : below) + part);
    }
    int column = Math.min(MAX_WHAT, widest(one -> one.who().isEmpty() ? "" : one.what()));
    String outcome = GAP + step.outcome();
    if (!outcome.isBlank()
        && !append(rows, head.length() + column, outcome)
        && !append(rows, 0, outcome)) {
      wrapped(step.outcome(), WIDTH - below.length() - GAP.length(), most)
          .forEach(part -> rows.add(below + GAP + part));
    }
    if (last && !pointer.isEmpty()) {
      String remark = "   ← " + pointer;
      int end =
          head.length() + column + GAP.length() + Math.min(MAX_OUTCOME, widest(Step::outcome));
      if (!append(rows, end, remark) && !append(rows, 0, remark)) {
        rows.add(" ".repeat(Math.max(0, WIDTH - remark.length())) + remark);
      }
    }
    if (step.proves() && !step.line().isEmpty()) {
      append(rows, 0, "   " + step.line());
    }
    return rows;
  }

  private String head(Step step) {
    String star = "";
    if (hasStars()) {
      star = step.proves() ? "* " : GAP;
    }
    String id = String.valueOf(step.id());
    return star
        + " ".repeat(widest(one -> String.valueOf(one.id())) - id.length())
        + String.join(GAP, id, Block.pad(step.who(), widest(Step::who)), "");
  }

  /** Appends text to the last row, at or after a column. Returns false if it doesn't fit. */
  private static boolean append(List<String> rows, int column, String text) {
    String longer = Block.pad(rows.get(rows.size() - 1).stripTrailing(), column) + text;
    if (longer.length() <= WIDTH) {
      rows.set(rows.size() - 1, longer);
    }
    return longer.length() <= WIDTH;
  }

  /**
   * Wraps text to at most {@code most} lines by cutting its middle, because a list often ends with
   * the newest item.
   */
  private static List<String> wrapped(String text, int width, int most) {
    List<String> all = Block.wrap(text, width).toList();
    if (all.size() <= most) {
      return all.isEmpty() ? List.of("") : all;
    }
    List<String> kept = new ArrayList<>(all.subList(0, most - 2));
    kept.add(Brief.fitWords(all.get(most - 2) + " " + all.get(most - 1), width));
    kept.add(all.get(all.size() - 1));
    return kept;
  }

  private int widest(Function<Step, String> column) {
    return steps.stream().mapToInt(step -> column.apply(step).length()).max().orElse(0);
  }
}
