package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;
import paxoslab.trace.Facts;
import paxoslab.trace.SeenValues;
import paxoslab.util.LineWrap;
import paxoslab.wire.Brief;

/** Lays an explanation out in columns. */
record Block(Explanation told) {
  static final int WIDTH = 80;
  static final int MOST_HISTORY = 6;
  private static final String MARGIN = "  ";
  private static final int LABEL = 14;
  private static final int TEXT = WIDTH - MARGIN.length() - LABEL - 2;
  private static final int MOST_TITLE = 56;
  private static final int HEADING_LINES = 1;

  private static final int MOST_OUTPUT = 5;
  private static final int MIN_OUTPUT = 2;
  private static final int ROWS_PER_OUTPUT = 3;
  private static final String SYMPTOM = "Only the symptom is known, so no line is blamed.";

  /** What a long block leaves out, the least useful first. */
  enum Cut {
    EVENTS_IN_HISTORY,
    TASKS_AFTER_TWO,
    TASKS_AFTER_ONE,
    /** Only if the values are those of a waiting task. */
    FIRST_TASK,
    THIRD_OPERATION,
    EARLIER_OUTPUT,
    QUESTION,
    OTHER_SERVERS_LOGS,
    FURTHER_VALUES,
    /** Only if the task neither waits nor has failed, and its fields have changes to show. */
    KEY_VALUES,
    /** Only if a proof or the whole run says more. */
    SPARE_CHANGES,
    KEY_EVENTS,
    SECOND_OPERATION,
    CHANGES
  }

  /** The lines below the heading, with the cuts that they need to fit. */
  String body() {
    if (told.hints != Hints.FULL) {
      return breach(false) + output(MOST_OUTPUT) + again();
    }
    String head = breach(true);
    String output = output(MOST_OUTPUT);
    String lastOutput = output.isEmpty() ? "" : output(MIN_OUTPUT);
    String commands = again();
    Function<Set<Cut>, String> text =
        cuts ->
            head
                + values(cuts)
                + run(cuts)
                + (cuts.contains(Cut.EARLIER_OUTPUT) ? lastOutput : output)
                + question(cuts)
                + commands;
    return text.apply(
        neededCuts(cuts -> HEADING_LINES + text.apply(cuts).lines().count() <= told.maxLines()));
  }

  /** The lines with only one task and the key values, and all else. */
  long lineCount() {
    Set<Cut> cuts = Set.of(Cut.TASKS_AFTER_ONE, Cut.CHANGES, Cut.FURTHER_VALUES);
    return HEADING_LINES
        + (breach(true) + values(cuts) + run(cuts) + output(MOST_OUTPUT) + question(cuts) + again())
            .lines()
            .count();
  }

  private static Set<Cut> neededCuts(Predicate<Set<Cut>> fits) {
    Set<Cut> cuts = EnumSet.noneOf(Cut.class);
    List<Cut> latestFirst = new ArrayList<>();
    for (Cut cut : Cut.values()) {
      if (fits.test(cuts)) {
        break;
      }
      cuts.add(cut);
      latestFirst.add(0, cut);
    }
    // A large cut may have made room for smaller parts again.
    for (Cut cut : latestFirst) {
      cuts.remove(cut);
      if (!fits.test(cuts)) {
        cuts.add(cut);
      }
    }
    return cuts;
  }

  /**
   * The same in steps, each of which tells more than a student may want to know yet: the rule and
   * the line; a question; the run; how to replay it. Empty ones are left out.
   */
  List<String> steps() {
    return Stream.of(
            heading() + "\n" + breach(false),
            question(Set.of()),
            run(Set.of()) + quotes() + values(Set.of()) + output(MOST_OUTPUT),
            again())
        .filter(s -> !s.isEmpty())
        .toList();
  }

  /** The quotes name events of the run, so lower hint levels have none. */
  private String breach(boolean withQuotes) {
    String broke =
        paragraph("Scenario", told.trace.scenarioOf(told.finding).orElse(""))
            + paragraph("What broke", told.hints.redact(told.finding));
    return told.hints == Hints.NONE
        ? broke
        : broke
            + paragraph("The rule", told.isAssertion() ? "" : told.rule())
            + (told.isSymptom ? paragraph("", SYMPTOM) : line(withQuotes));
  }

  private String line(boolean withQuotes) {
    return paragraph(told.label().text, told.where()) + (withQuotes ? told.quotes().text() : "");
  }

  private String quotes() {
    return told.isSymptom || told.quotes().text().isEmpty() ? "" : line(/* withQuotes= */ true);
  }

  private String values(Set<Cut> cuts) {
    SeenValues seen = told.finding.facts().seen();
    if (seen == null) {
      return "";
    }
    SeenValuesText text = new SeenValuesText(seen, told.index);
    if (cuts.contains(Cut.CHANGES) || (cuts.contains(Cut.SPARE_CHANGES) && !told.needsValues())) {
      return cuts.contains(Cut.FURTHER_VALUES) ? text.keyReadings() : text.readings();
    }
    boolean isPlainStep = seen.scene() == SeenValues.Scene.STEP && !told.finding.isStall();
    if (cuts.contains(Cut.KEY_VALUES) && isPlainStep && !seen.changes().isEmpty()) {
      return text.changesAlone();
    }
    return (cuts.contains(Cut.FURTHER_VALUES) ? text.keyReadings() : text.readings())
        + text.changes();
  }

  private String run(Set<Cut> cuts) {
    List<String> tasks = told.finding.facts().tasks();
    int shownTasks = shownTasks(cuts);
    List<Step> steps = told.rowsBesideHistory(cuts);
    StoryTable table = new StoryTable(steps, told.pointer());
    String stars = table.hasStars() ? "; * marks the evidence" : "";
    return paragraph("Scripted", told.played())
        + runHeading(stars, !told.whole && !steps.isEmpty())
        + table.text()
        + paragraph("In detail", told.numbers())
        + paragraph("Handling", told.operations().handling())
        + lines("Quorums", told.quorums().stream().flatMap(Block::wrap))
        + lines("Budget", new BudgetTable(told.finding.facts().budget()).lines().stream())
        + told.histories(cuts)
        + lines(
            "Tasks",
            tasks.stream().limit(shownTasks).flatMap(String::lines).flatMap(Block::hanging))
        + paragraph(
            "", 0 < shownTasks && shownTasks < tasks.size() ? "(./lab vars lists more tasks)" : "");
  }

  private int shownTasks(Set<Cut> cuts) {
    Facts facts = told.finding.facts();
    if (cuts.contains(Cut.FIRST_TASK) && facts.seen() != null && facts.seen().waitsAt() != null) {
      return 0;
    } else if (cuts.contains(Cut.TASKS_AFTER_ONE)) {
      return 1;
    }
    return cuts.contains(Cut.TASKS_AFTER_TWO) ? 2 : facts.tasks().size();
  }

  private String runHeading(String stars, boolean hasOnlyKeyEvents) {
    if (told.run.isEmpty()) {
      return hasOnlyKeyEvents ? MARGIN + told.keyEvents() + "\n" : "";
    }
    String rows = hasOnlyKeyEvents ? ". " + told.keyEvents() + ":" : "";
    return paragraph("Shortest run", told.run + stars + rows);
  }

  /** Wraps a row, and indents its further lines. */
  private static Stream<String> hanging(String row) {
    return LineWrap.wrapColumn(row, TEXT - MARGIN.length())
        .collect(Collectors.joining("\n" + MARGIN))
        .lines();
  }

  /** A history below its heading, without its middle if it is long; empty if it has no rows. */
  static String history(String heading, List<String> rows) {
    return rows.isEmpty() ? "" : paragraph("History", heading) + rows(rows);
  }

  /** Indented rows, without their middle if they are many. */
  static String rows(List<String> rows) {
    List<String> shown = new ArrayList<>(rows);
    if (rows.size() > MOST_HISTORY) {
      int omitted = rows.size() - MOST_HISTORY + 1;
      shown.subList(2, 2 + omitted).clear();
      shown.add(2, "… " + omitted + " more");
    }
    StringBuilder out = new StringBuilder();
    for (String row : shown) {
      List<String> lines =
          LineWrap.wrapColumn(Brief.fitWords(row, 2 * TEXT), StoryTable.WIDTH - 2).toList();
      out.append(StoryTable.INDENT)
          .append(String.join("\n  " + StoryTable.INDENT, lines))
          .append('\n');
    }
    return out.toString();
  }

  /** The last lines that the failing node logged or printed. */
  private String output(int most) {
    List<String> all = new PrintedLines(told.trace).linesBefore(told.finding);
    int hidden = Math.max(0, all.size() - most);
    String which =
        hidden == 0
            ? ""
            : String.format(
                Locale.ROOT, "the last %d of %,d lines; a replay prints all", most, all.size());
    return all.isEmpty()
        ? ""
        : lines("Your output", Stream.of(which))
            + all.stream()
                .skip(hidden)
                .map(line -> Brief.fit(line, ROWS_PER_OUTPUT * StoryTable.WIDTH))
                .flatMap(line ->
                    line.length() <= StoryTable.WIDTH
                        ? Stream.of(line)
                        : LineWrap.wrapColumn(line, StoryTable.WIDTH))
                .map(row -> StoryTable.INDENT + row + "\n")
                .collect(Collectors.joining());
  }

  private String question(Set<Cut> cuts) {
    return paragraph("Ask yourself", cuts.contains(Cut.QUESTION) ? "" : told.question());
  }

  private String again() {
    return lines("The test", Stream.ofNullable(told.source))
        + (told.hints == Hints.NONE ? "" : lines("Watch it", told.watch.stream()))
        + lines("Variables", told.variables.stream())
        + lines(
            "Debug it",
            Stream.concat(
                told.debug.stream().limit(1), told.debug.stream().skip(1).flatMap(Block::wrap)));
  }

  /** The first line, without a line feed. */
  String heading() {
    Heading h = told.heading;
    String right = "%8s     %s".formatted(h.points(), h.run());
    int room = WIDTH - right.length() - 2;
    String left = Brief.fit(h.lesson() + MARGIN + h.title(), room);
    return StringUtils.rightPad(left, Math.min(room, MOST_TITLE)) + MARGIN + right;
  }

  static String paragraph(String label, String text) {
    return text.isEmpty() ? "" : lines(label, wrap(text));
  }

  private static String margin(String label) {
    return MARGIN + StringUtils.rightPad(label, LABEL) + MARGIN;
  }

  /** The label stands before the first line. */
  private static String lines(String label, Stream<String> lines) {
    StringBuilder out = new StringBuilder();
    lines
        .map(line -> margin(out.isEmpty() ? label : "") + line)
        .forEach(line -> out.append(line.stripTrailing()).append('\n'));
    return out.toString();
  }

  private static Stream<String> wrap(String text) {
    return LineWrap.wrapColumn(text, TEXT);
  }
}
