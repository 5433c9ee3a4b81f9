package paxoslab.cli.run;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.Change;
import paxoslab.debug.Line;
import paxoslab.debug.Local;
import paxoslab.debug.Notice;
import paxoslab.debug.Step;
import paxoslab.debug.Variable;
import paxoslab.debug.Wait;
import paxoslab.report.Screen;
import paxoslab.solution.SourceLine;
import paxoslab.wire.Brief;
import paxoslab.wire.Place;

/**
 * Formats the debugger's lines, fields, changes and waits for 80 columns.
 *
 * @param sources lines by file name
 * @param named the line that the report names, which gets a mark
 * @param all true to leave nothing out
 */
record StepText(
    Map<String, List<String>> sources, @Nullable Place named, boolean all, String command) {
  private static final int WIDTH = 79;
  private static final int MAX_LINES = 70;

  /** The lines after the focus only fill a listing up to this length. */
  private static final int FILLED = 30;

  private static final int MAX_ROWS = 40;
  private static final int MAX_ITEMS = 8;
  private static final int MAX_ELEMENTS = 12;
  private static final int MAX_LEVELS = 4;
  private static final int MAX_INDENTS = 5;

  /**
   * How many of a line's first executions are shown, besides its last and those with new values.
   */
  private static final int MAX_REPEATS = 3;

  /** How many lines an overlong step keeps at its start, and after its focus. */
  private static final int CONTEXT = 5;

  private static final int NAME = 20;
  private static final String GAP = "     …\n";

  /**
   * A line that is shown.
   *
   * @param next where its method continued; null if it didn't
   * @param hidden the lines since the row before
   */
  private record Row(Line line, @Nullable Place next, List<Line> hidden) {}

  /**
   * The lines of a step in the order of execution, each with its values and changes.
   *
   * @param focus the line that matters: the listing begins with its task, and what follows it is
   *     abbreviated first. Null if the end of the step matters most
   */
  String lines(Step step, @Nullable Place focus) {
    List<Line> lines = Stream.concat(step.earlier().stream(), step.lines().stream()).toList();
    Line target =
        lines.stream().filter(line -> line.place().equals(focus)).reduce((a, b) -> b).orElse(null);
    if (target != null && !all) {
      lines =
          lines.stream()
              .filter(line -> line.event() == step.event() || line.task() == target.task())
              .toList();
    }
    List<Row> rows = folded(lines, local -> true);
    if (!all && end(rows, focus) > MAX_LINES) {
      // A long loop has new values in every round, and would crowd out the lines around it.
      rows = folded(lines, Local::isOutcome);
    }
    int repeats = rows.stream().mapToInt(row -> row.hidden.size()).sum();
    String shown = all ? rows(rows, step) : abbreviated(rows, step, focus);
    String hidden =
        repeats == 0
            ? ""
            : "  (… hides further executions, %d in all; --all of ./lab vars shows them)\n"
                .formatted(repeats);
    List<Change> unplaced =
        step.changes().stream().filter(change -> change.place() == null).toList();
    String others =
        unplaced.isEmpty()
            ? ""
            : "  Changed at an unknown line\n"
                + ends(
                    unplaced.stream()
                        .map(change -> wrap("       * ", "           ", change.text()))
                        .toList(),
                    MAX_ROWS,
                    "changes");
    String again = all || focus == null || !focus.equals(named) ? "" : markedAgain(rows, step);
    return notices(step.notices()) + others + hidden + shown + again;
  }

  /** Repeats the lines that led to the marked one, if later lines push them off the last screen. */
  private String markedAgain(List<Row> rows, Step step) {
    int marked = rows.stream().map(row -> row.line.place()).toList().lastIndexOf(named);
    int end = end(rows, named);
    if (marked < 0
        || marked + 1 == end
        || rows(rows.subList(Math.max(0, marked - 2), end), step).lines().count()
            <= Screen.CODE_ROWS) {
      return "";
    }
    return "\nAgain, up to the marked line\n"
        + rows(rows.subList(Math.max(0, marked - Screen.CODE_ROWS), marked + 1), step);
  }

  /** The index after the last row to show. */
  private static int end(List<Row> rows, @Nullable Place focus) {
    int target = rows.stream().map(row -> row.line.place()).toList().lastIndexOf(focus);
    int end = Math.max(FILLED, target + 1 + CONTEXT);
    return target < 0 || end + 1 >= rows.size() ? rows.size() : end;
  }

  private String abbreviated(List<Row> rows, Step step, @Nullable Place focus) {
    int end = end(rows, focus);
    int skipped = end - MAX_LINES;
    String upToEnd =
        skipped <= 1
            ? rows(rows.subList(0, end), step)
            : rows(rows.subList(0, CONTEXT), step)
                + moreLines(skipped)
                + rows(rows.subList(CONTEXT + skipped, end), step);
    return upToEnd + (end < rows.size() ? moreLines(rows.size() - end) : "");
  }

  private String moreLines(int count) {
    return "  … %d more lines; add --all to %s\n".formatted(count, command);
  }

  /** Hides a line's further executions, unless one has new values among those that count. */
  private List<Row> folded(List<Line> lines, Predicate<Local> counts) {
    Map<Place, Integer> times = new HashMap<>();
    Map<Place, Long> total =
        lines.stream().collect(Collectors.groupingBy(Line::place, Collectors.counting()));
    Set<List<?>> seen = new HashSet<>();
    List<Row> rows = new ArrayList<>();
    List<Line> hidden = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      int time = times.merge(line.place(), 1, Integer::sum);
      boolean changes = !line.changes().isEmpty();
      boolean isNew =
          seen.add(List.of(line.place(), line.locals().stream().filter(counts).toList()));
      if (!changes && line.locals().isEmpty() && code(line.place()).matches("[\\s});]*")) {
        continue;
      } else if (!all
          && time > MAX_REPEATS
          && time < total.getOrDefault(line.place(), 0L)
          && !changes
          && !isNew) {
        hidden.add(line);
        continue;
      }
      var next =
          lines.subList(i + 1, lines.size()).stream().filter(one -> one.depth() <= line.depth());
      rows.add(new Row(line, next.findFirst().map(Line::place).orElse(null), hidden));
      hidden = new ArrayList<>();
    }
    return rows;
  }

  /** Rows that rely on no earlier ones for their file and their values. */
  private String rows(List<Row> rows, Step step) {
    StringBuilder out = new StringBuilder();
    Map<String, String> known = new HashMap<>();
    Line before = null;
    for (Row row : rows) {
      // The first lines of an event are missing below its heading, not above it.
      int event = row.line.event();
      boolean begins = before == null || before.event() != event;
      long below = begins ? row.hidden.stream().filter(one -> one.event() == event).count() : 0;
      out.append(row.hidden.size() > below ? GAP : "")
          .append(heading(before, row.line, step))
          .append(below > 0 ? GAP : "")
          .append(line(row, notes(row.line, known)));
      row.line.locals().forEach(local -> known.put(local.name(), local.text()));
      before = row.line;
    }
    return out.toString();
  }

  private static String heading(@Nullable Line before, Line line, Step step) {
    // Hidden lines may include the heading that ended the earlier ones.
    boolean newStep =
        before == null
            ? !step.earlier().isEmpty() || line.event() != step.event()
            : before.event() != line.event();
    String file = line.place().file();
    if (line.asked() && (before == null || !before.asked())) {
      return "  %s, when the simulator then calls status, min or max\n".formatted(file);
    } else if (newStep) {
      String when =
          line.event() == step.event() ? "now, at %s" : "earlier, at %s, before the task waited";
      String moment = line.event() < 0 ? "the start" : "event " + line.event();
      return "  %s, %s\n".formatted(file, when.formatted(moment));
    }
    return before == null || !before.place().file().equals(file) ? "  " + file + "\n" : "";
  }

  private String line(Row row, List<String> notes) {
    Line line = row.line;
    Place place = line.place();
    // The compiler counts a part of a condition that calls nothing as the line before.
    String rest =
        SourceLine.restOfCondition(
            sources.getOrDefault(place.file(), List.of()),
            place.line(),
            next -> !new Place(place.file(), next).equals(row.next));
    String code = code(place) + Brief.oneLine(rest);
    String indent = " ".repeat(Math.min(line.depth(), MAX_INDENTS));
    String margin = " ".repeat(8) + indent;
    String mark = place.equals(named) ? ">" : " ";
    return wrap("%s%5d  %s".formatted(mark, place.line(), indent), margin + "    ", code)
        + notes.stream()
            .map(note -> wrap(margin + "  ", margin + "      ", note))
            .collect(Collectors.joining());
  }

  /** Short values share a row; a value that was just shown under its name is left out. */
  private List<String> notes(Line line, Map<String, String> known) {
    List<String> notes = new ArrayList<>();
    for (Local local : line.locals()) {
      if (all
          || line.place().equals(named)
          || local.isOutcome()
          || !local.differences().isEmpty()
          || !local.text().equals(known.get(local.name()))) {
        String note = local.describe();
        int last = notes.size() - 1;
        if (last >= 0 && notes.get(last).length() + note.length() < WIDTH - NAME) {
          notes.set(last, notes.get(last) + ", " + note);
        } else {
          notes.add("│ " + note);
        }
      }
    }
    line.changes().forEach(change -> notes.add("* " + change.text()));
    return notes;
  }

  String code(Place place) {
    List<String> lines = sources.getOrDefault(place.file(), List.of());
    return place.line() < 1 || place.line() > lines.size()
        ? ""
        : Brief.oneLine(lines.get(place.line() - 1).strip());
  }

  /** Variables as a tree; one that fits on its line stays closed, unless it holds objects. */
  String fields(List<Variable> fields) {
    StringBuilder out = new StringBuilder();
    fields.forEach(field -> field(out, field, 0));
    return out.toString();
  }

  private void field(StringBuilder out, Variable variable, int level) {
    String name =
        "  %c %s%s".formatted(variable.changed() ? '*' : ' ', "  ".repeat(level), variable.name());
    String head = ("%-" + (NAME + 4) + "s ").formatted(name);
    int mostLevels = all ? 2 * MAX_LEVELS : MAX_LEVELS;
    List<Variable> children = level < mostLevels ? variable.children() : List.of();
    boolean opens =
        !children.isEmpty()
            && (variable.isMutableObject() || head.length() + variable.text().length() > WIDTH);
    String margin = " ".repeat(6 + 2 * level);
    boolean isCycle =
        variable.notice().filter(notice -> notice.kind() == Notice.Kind.CYCLE).isPresent();
    out.append(opens || isCycle ? name + "\n" : wrap(head, " ".repeat(NAME + 7), variable.text()));
    variable.notice().ifPresent(notice -> out.append(wrap(margin, margin, notice.text())));
    if (opens) {
      boolean isCollection = children.get(0).name().startsWith("[");
      int mostElements = level < 2 ? MAX_ELEMENTS : MAX_ELEMENTS / 2;
      BitSet shown = chosen(children, all || !isCollection ? children.size() : mostElements);
      int next = 0;
      for (int i : shown.stream().toArray()) {
        if (i - next > 1) {
          out.append("%s… %d more; --all shows them\n".formatted(margin, i - next));
        } else if (i > next) {
          field(out, children.get(next), level + 1);
        }
        field(out, children.get(i), level + 1);
        next = i + 1;
      }
    }
  }

  /** The first and last elements that there is room for, and as many changed ones. */
  private static BitSet chosen(List<Variable> elements, int room) {
    BitSet chosen = new BitSet();
    int size = elements.size();
    int first = Math.min(size, room / 3);
    chosen.set(0, first);
    chosen.set(Math.max(first, size - room + first), size);
    IntStream.range(0, size)
        .filter(i -> elements.get(i).changed())
        .limit(room)
        .forEach(chosen::set);
    return chosen;
  }

  /** A row for each change, with its event and its line. */
  String history(List<Change> changes) {
    return ends(changes.stream().map(StepText::row).toList(), MAX_ROWS, "changes");
  }

  private static String row(Change change) {
    String head = "%6s  ".formatted(event(change.event()));
    String text = (change.restart() ? "after a restart: " : "") + change.text();
    String where = placeAndCaller(change);
    int gap = WIDTH - head.length() - text.length() - where.length();
    if (gap >= 2) {
      return (head + text + " ".repeat(gap) + where).stripTrailing() + "\n";
    }
    String wrapped = wrap(head, " ".repeat(12), text);
    return where.isEmpty() ? wrapped : wrapped + ("%" + WIDTH + "s\n").formatted(where);
  }

  private static String placeAndCaller(Change change) {
    Place place = change.place();
    Place caller = change.caller();
    if (place == null) {
      return "";
    } else if (caller == null || caller.equals(place)) {
      return place.toString();
    }
    return place + " from " + (caller.file().equals(place.file()) ? caller.line() : caller);
  }

  /** A row for each execution of one line, with its values. */
  String executions(List<Line> lines) {
    List<String> rows = new ArrayList<>();
    for (Line line : lines) {
      String head = "%6s  ".formatted(event(line.event()));
      StringBuilder row = new StringBuilder();
      notes(line, Map.of())
          .forEach(
              note -> row.append(wrap(row.isEmpty() ? head : " ".repeat(8), " ".repeat(12), note)));
      rows.add(row.isEmpty() ? head.stripTrailing() + "\n" : row.toString());
    }
    return ends(rows, MAX_ROWS, "executions");
  }

  /** The waiting tasks; those that wait at the same lines share an entry. */
  String waits(List<Wait> waits) {
    Map<List<?>, List<Wait>> alike =
        waits.stream()
            .collect(
                Collectors.groupingBy(
                    one -> List.of(one.kind(), one.stack()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    List<String> entries = new ArrayList<>();
    for (List<Wait> group : alike.values()) {
      Wait first = group.get(0);
      String more = group.size() == 1 ? "" : " (and %d more like it)".formatted(group.size() - 1);
      String since = first.since() < 0 ? "the start" : "event " + first.since();
      String callers =
          first.stack().stream()
              .skip(1)
              .limit(MAX_ITEMS)
              .map(Place::toString)
              .collect(Collectors.joining(", "));
      entries.add(
          wrap("  ", "    ", "%s: %s since %s%s".formatted(first.task(), first.text(), since, more))
              + wrap(
                  "    " + first.stack().get(0) + "  ", " ".repeat(8), code(first.stack().get(0)))
              + (callers.isEmpty() ? "" : wrap("    called from ", " ".repeat(8), callers)));
    }
    return ends(entries, MAX_ITEMS, "places");
  }

  static String notices(List<Notice> notices) {
    return notices.stream()
        .map(notice -> wrap("Note: ", "      ", notice.text()))
        .collect(Collectors.joining());
  }

  /** The beginning and the end of a long list. */
  private String ends(List<String> rows, int most, String what) {
    if (all || rows.size() <= most) {
      return String.join("", rows);
    }
    int first = most / 4;
    return String.join("", rows.subList(0, first))
        + "  … %d more %s; --all shows them\n".formatted(rows.size() - most, what)
        + String.join("", rows.subList(rows.size() - (most - first), rows.size()));
  }

  private static String event(int id) {
    if (id == Step.TWIN_CHECK) {
      return "check";
    }
    return id < 0 ? "start" : String.valueOf(id);
  }

  /** A text after a head, continued after a margin; ends with a line feed. */
  static String wrap(String head, String margin, String text) {
    StringBuilder out = new StringBuilder();
    String start = head;
    String rest = text;
    while (start.length() + rest.length() > WIDTH) {
      int room = Math.max(NAME, WIDTH - start.length());
      int space = rest.lastIndexOf(' ', room);
      int end = Math.min(rest.length(), space > 0 ? space : room);
      out.append(start).append(rest, 0, end).append('\n');
      rest = rest.substring(end).stripLeading();
      start = margin;
    }
    return rest.isEmpty() && !out.isEmpty()
        ? out.toString()
        : out + (start + rest).stripTrailing() + "\n";
  }
}
