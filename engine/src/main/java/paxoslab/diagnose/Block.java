package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.wire.Brief;

/** Lays an explanation out in columns. */
record Block(Explanation told) {
  private static final int WIDTH = 80;
  private static final String MARGIN = "  ";
  private static final int LABEL = 14;
  private static final int TEXT = WIDTH - MARGIN.length() - LABEL - 2;
  private static final int MOST_TITLE = 56;
  private static final int MOST_WHAT = 36;
  private static final int MOST_OUTCOME = 20;
  private static final int MOST_OUTPUT = 5;

  /** The run needs the room below the labels. */
  private static final String STORY = MARGIN.repeat(2);

  private static final int STORY_TEXT = WIDTH - STORY.length();

  /** About how many lines one event of the proof may take. */
  private static final int MOST_LINES = 3;

  String text() {
    boolean full = told.hints == Hints.FULL;
    return breach() + (full ? run() + output() + question() : output()) + again();
  }

  /**
   * The same in steps, each of which tells more than a student may want to know yet: the rule and
   * the line; a question; the run; how to compare and replay it. Empty ones are left out.
   */
  List<String> steps() {
    return Stream.of(breach(), question(), run() + output(), again())
        .filter(s -> !s.isEmpty())
        .toList();
  }

  private String breach() {
    String broke = headline() + paragraph("What broke", told.hints.permitted(told.finding));
    return told.hints == Hints.NONE
        ? broke
        : broke
            + paragraph("The rule", told.rule())
            + paragraph(LineLabel.of(told.finding).words, told.where());
  }

  private String run() {
    List<Step> steps = told.story();

    String stars = isMarked() ? "; * marks the evidence" : "";
    return paragraph("Scripted", told.played())
        + (told.run.isEmpty() ? "" : paragraph("Shortest run", told.run + stars))
        + (told.whole || steps.isEmpty() ? "" : MARGIN + "Key events\n")
        + story()
        + (told.legend().isEmpty() ? "" : STORY + "(" + told.legend() + ")\n")
        + paragraph("In detail", told.numbers())
        + lines("Quorums", told.quorums().stream().flatMap(Block::wrap));
  }

  /** The last step is where the finding shows: a star there alone would mark nothing. */
  private boolean isMarked() {
    List<Step> steps = told.story();
    return steps.stream().limit(Math.max(0, steps.size() - 1)).anyMatch(Step::proves);
  }

  /** The last lines that the failing node logged or printed. */
  private String output() {
    List<String> all = new Output(told.trace).preferring(told.finding.peer());
    int hidden = Math.max(0, all.size() - MOST_OUTPUT);
    String which =
        hidden == 0
            ? ""
            : String.format(
                Locale.ROOT,
                "the last %d of %,d lines; a replay prints all",
                MOST_OUTPUT,
                all.size());
    return all.isEmpty()
        ? ""
        : lines("Your output", Stream.of(which))
            + all.stream()
                .skip(hidden)
                .map(line -> STORY + Brief.fit(line, STORY_TEXT) + "\n")
                .collect(Collectors.joining());
  }

  private String question() {
    return paragraph("Ask yourself", told.question());
  }

  private String again() {
    return (told.hints == Hints.FULL ? paragraph("Compare", told.nearest) : "")
        + (told.hints == Hints.NONE ? "" : lines("Watch it", told.watch.stream()))
        + lines("Variables", told.variables.stream())
        + lines("Debug it", told.debug.stream().flatMap(Block::command));
  }

  private String headline() {
    Heading h = told.heading;
    String right = "%8s     %s".formatted(h.points(), h.run());
    int room = WIDTH - right.length() - 2;
    String left = Brief.fit(h.lesson() + MARGIN + h.title(), room);
    return pad(left, Math.min(room, MOST_TITLE)) + MARGIN + right + "\n";
  }

  /** A command stays in one line, to be copied; what is said about it is wrapped. */
  private static Stream<String> command(String line) {
    return line.startsWith("(") ? wrap(line) : Stream.of(line);
  }

  private static String paragraph(String label, String text) {
    return text.isEmpty() ? "" : lines(label, wrap(text));
  }

  static String margin(String label) {
    return MARGIN + pad(label, LABEL) + MARGIN;
  }

  /** The label stands before the first line. */
  private static String lines(String label, Stream<String> lines) {
    StringBuilder out = new StringBuilder();
    lines
        .map(line -> margin(out.isEmpty() ? label : "") + line)
        .forEach(line -> out.append(line.stripTrailing()).append('\n'));
    return out.toString();
  }

  /** The steps of the run; stars mark those that prove the finding, if some do before its end. */
  String story() {
    List<Step> steps = told.story();
    int id = widest(steps, step -> String.valueOf(step.id()));
    int who = widest(steps, Step::who);
    int what = Math.min(MOST_WHAT, widest(steps, step -> step.who().isEmpty() ? "" : step.what()));
    int outcome = Math.min(MOST_OUTCOME, widest(steps, Step::outcome));
    boolean marked = isMarked();
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      boolean last = i == steps.size() - 1 && !told.finding.text().isEmpty();
      String head =
          (!marked ? "" : step.proves() ? "* " : MARGIN)
              + " ".repeat(id - String.valueOf(step.id()).length())
              + String.join(MARGIN, step.id() + "", pad(step.who(), who), "");
      // A long message gives way to its outcome.
      int room = STORY_TEXT - head.length() - MARGIN.length() - step.outcome().length();
      String message =
          step.outcome().isEmpty()
              ? step.what()
              : Brief.fit(step.what(), Math.max(MOST_WHAT, room));
      if (step.who().isEmpty() && !message.isBlank() && (last || step.proves())) {
        // The value that proves the violation may be at the end of a long disk write.
        int width = STORY_TEXT - head.length();
        List<String> parts = wrap(Brief.fit(message, MOST_LINES * width), width).toList();
        for (String part : parts.subList(0, parts.size() - 1)) {
          lines.add(head + part);
          head = " ".repeat(head.length());
        }
        message = parts.get(parts.size() - 1);
      }
      String start = head + pad(message, what) + MARGIN;
      if (start.length() + step.outcome().length() > STORY_TEXT
          && (last || step.proves())
          && !step.outcome().isEmpty()) {
        // The outcome is the evidence, so it must not be cut.
        lines.add(start);
        start = " ".repeat(head.length()) + MARGIN;
      }
      if (last) {
        String pointer = told.pointer().isEmpty() ? "" : "   ← " + told.pointer();
        add(lines, start + pad(step.outcome(), outcome), pointer, step);
      } else {
        add(lines, start + step.outcome(), "", step);
      }
    }
    return lines.stream()
        .map(line -> (STORY + line).stripTrailing() + "\n")
        .collect(Collectors.joining());
  }

  private static int widest(List<Step> steps, Function<Step, String> column) {
    return steps.stream().mapToInt(step -> column.apply(step).length()).max().orElse(0);
  }

  /** The pointer stands behind the last line, or below it where there is no room. */
  private static void add(List<String> lines, String line, String pointer, Step step) {
    boolean fits = line.length() + pointer.length() <= STORY_TEXT;
    String whole =
        (fits ? line + pointer : Brief.fit(line.stripTrailing(), STORY_TEXT)).stripTrailing();
    // The student's line stands behind what proves the finding, where there is room.
    String at = step.proves() && !step.line().isEmpty() ? "   " + step.line() : "";
    lines.add(whole.length() + at.length() <= STORY_TEXT ? whole + at : whole);
    if (!fits && !pointer.isEmpty()) {
      lines.add(" ".repeat(Math.max(0, STORY_TEXT - pointer.length())) + pointer);
    }
  }

  private static Stream<String> wrap(String text) {
    return wrap(text, TEXT);
  }

  private static Stream<String> wrap(String text, int width) {
    List<String> lines = new ArrayList<>();
    for (String line : text.lines().toList()) {
      String rest = line.strip();
      while (rest.length() > width) {
        int cut = rest.lastIndexOf(' ', width);
        int end = cut <= 0 ? width : cut;
        lines.add(rest.substring(0, end));
        rest = rest.substring(end).stripLeading();
      }
      lines.add(rest);
    }
    return lines.stream();
  }

  private static String pad(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }
}
