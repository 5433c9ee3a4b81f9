package paxoslab.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.diagnose.Hints;
import paxoslab.diagnose.LineLabel;
import paxoslab.diagnose.SeenValuesText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.diagnose.ViolationHeadline;
import paxoslab.runner.LessonMethod;
import paxoslab.trace.RunIndex;
import paxoslab.trace.SeenValues;
import paxoslab.util.LineWrap;
import paxoslab.util.Phrases;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;

/**
 * Formats the numbered list of bugs at the end of a test report. A {@link Mistake} is one bug with
 * all the tests that it fails. Its {@code told()} is the trace that the report describes, and
 * {@code lost()} the points that it costs. A full entry looks like this:
 *
 * <pre>
 * 1  A07: p1 broke its promise
 *    (the description of the violation, in a few lines)
 *    Detected at PaxosPeer.java:41  return new AcceptReply(true, n);
 *    95 points, 16 tests                           more: ./lab why 1
 * </pre>
 *
 * <p>Unimplemented and forbidden code get <i>brief</i> entries, which have no test id and no
 * separate headline.
 *
 * @param palette the terminal's colours
 * @param commands supplies the command that explains a bug in detail
 * @param hints how much the instructor lets the report reveal
 * @param code the student's source code, from which lines are quoted
 * @param notes gives an additional remark on the tests that a bug fails, if there is one
 */
record BugList(
    Palette palette,
    RunAgain commands,
    Hints hints,
    CodeLines code,
    Function<List<LessonMethod>, Optional<String>> notes) {
  /** The width of the column with the bugs' numbers. */
  private static final int MARGIN = 3;

  private static final int TEXT_WIDTH = Report.WIDTH - MARGIN;

  /** The least number of spaces before right-aligned text. */
  private static final int MIN_GAP = 2;

  /** A line is quoted whole, because the bug may be at its end, unless it would fill the screen. */
  private static final int MAX_QUOTE_LENGTH = 3 * TEXT_WIDTH;

  private static final String QUOTE_INDENT = "  ";

  private static final String ELLIPSIS = " …";

  /**
   * The width for a list of failed tests, which leaves room for the command at the end of the line.
   */
  private static final int TESTS_WIDTH = 54;

  /**
   * Formats a summary sentence and the bugs.
   *
   * @param maxFull how many bugs to show in full
   * @param maxOneLine how many more bugs to show in one line each; the others are only counted
   */
  String formatSummary(Grading grading, int maxFull, int maxOneLine) {
    List<Mistake> bugs = grading.mistakes();
    StringBuilder out = heading(grading);
    int inFull = Math.min(maxFull, bugs.size());
    for (int i = 0; i < inFull; i++) {
      appendEntry(out, i + 1, bugs.get(i), bugs.get(i).cost());
    }
    int listed = Math.min(inFull + maxOneLine, bugs.size());
    out.append(bugs.size() > inFull ? "\n" : "");
    for (int i = inFull; i < listed; i++) {
      out.append(oneLineEntry(i + 1, bugs.get(i))).append('\n');
    }
    if (bugs.size() > listed) {
      out.append(summarizeRest(bugs.subList(listed, bugs.size())));
    }
    return out.toString();
  }

  /** Every bug in full, with the tests that it fails. */
  String formatAll(Grading grading) {
    List<Mistake> bugs = grading.mistakes();
    if (bugs.isEmpty()) {
      return "";
    }
    StringBuilder out = heading(grading);
    for (int i = 0; i < bugs.size(); i++) {
      appendEntry(out, i + 1, bugs.get(i), bugs.get(i).cost());
      String tests = "Fails " + String.join(" ", bugs.get(i).lessonIds());
      out.append(" ".repeat(MARGIN))
          .append(palette.faint(LineWrap.hangingIndent(MARGIN, tests)))
          .append('\n');
    }
    return out.toString();
  }

  /** The first bugs of an incomplete grading, whose cost in points is unknown. */
  String formatWithoutPoints(Grading grading, int maxBugs) {
    List<Mistake> bugs = grading.mistakes();
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < Math.min(maxBugs, bugs.size()); i++) {
      String tests = "fails " + ScoredBug.formatTestIds(bugs.get(i).lessonIds());
      appendEntry(out, i + 1, bugs.get(i), Brief.fitWords(tests, TESTS_WIDTH));
    }
    if (bugs.size() > maxBugs) {
      String more = Phrases.count(bugs.size() - maxBugs, "more problem");
      out.append("\n%s: %s\n".formatted(more, commands.why()));
    }
    return out.toString();
  }

  /** Formats one bug in a few lines, without its number and cost. */
  String formatBrief(Mistake bug) {
    StringBuilder out = new StringBuilder();
    appendDescription(out, /* number= */ "", bug);
    return out.toString();
  }

  private StringBuilder heading(Grading grading) {
    String lines = String.join("\n", LineWrap.wrap(summarySentence(grading), Report.WIDTH));
    return new StringBuilder(palette.strong(lines)).append('\n');
  }

  /** Formats a bug and its cost in one line. */
  private String oneLineEntry(int number, Mistake bug) {
    String cost = Phrases.count(bug.lost(), "point");
    int width = TEXT_WIDTH - cost.length() - MIN_GAP;
    String text = testPrefix(bug) + shortDescription(bug, width - testPrefix(bug).length());
    return margin(String.valueOf(number))
        + text
        + " ".repeat(width - text.length() + MIN_GAP)
        + cost;
  }

  private String margin(String number) {
    return palette.bad(("%-" + MARGIN + "s").formatted(number));
  }

  /** Names the test whose run an entry describes, as in {@code "A07: "}. */
  private static String testPrefix(Mistake bug) {
    return bug.isBrief() ? "" : bug.first().lesson().id() + ": ";
  }

  private String bugHeadline(Mistake bug) {
    return hints.redact(
        bug.finding().ruleId(), ViolationHeadline.wideText(bug.finding(), bug.told()));
  }

  /**
   * The bug's description if it fits. Otherwise its headline, with the source line if that fits
   * too.
   */
  private String shortDescription(Mistake bug, int width) {
    String sentence = hints.redact(bug.finding());
    if (sentence.length() <= width) {
      return sentence;
    }
    String headline = bugHeadline(bug);
    String place = bug.line(hints).map(Location::toString).orElse("");
    String both = "%s (%s)".formatted(headline, place);
    return Brief.fitWords(place.isEmpty() || both.length() > width ? headline : both, width);
  }

  private static String summarySentence(Grading grading) {
    List<Mistake> bugs = grading.mistakes();
    String advice = "";
    if (bugs.stream().allMatch(Mistake::isUnwritten)) {
      advice = " " + grading.results().getFirst().lesson().guide() + " says where to begin.";
    } else if (bugs.size() > 1) {
      advice = " Begin with the first.";
    }
    return ScoredBug.headline(bugs, grading.points()) + advice;
  }

  /** Formats one line that counts the bugs for which the list has no room. */
  private String summarizeRest(List<Mistake> rest) {
    long count = rest.stream().filter(bug -> !bug.isUnwritten()).count();
    String subject;
    if (count == 0) {
      subject = "Code that is not written yet";
    } else if (count < rest.size()) {
      subject = Phrases.count(count, "more problem") + ", and code that is not written yet";
    } else {
      subject = Phrases.count(count, "more problem");
    }

    int lost = rest.stream().mapToInt(Mistake::lost).sum();
    return "%s, %s: %s\n".formatted(subject, Phrases.count(lost, "point"), commands.why());
  }

  /**
   * Formats the bug's file and line number with the code there. The code goes on further lines if
   * both don't fit on one.
   */
  private List<String> sourceLocation(Mistake bug) {
    Location line = bug.line(hints).orElse(null);
    if (line == null) {
      return List.of();
    }
    String place =
        LineLabel.choose(bug.finding(), new RunIndex(bug.told().events())).prependTo(line);
    String both = (place + "  " + code.codeAt(line)).stripTrailing();
    if (MARGIN + both.length() <= Report.WIDTH) {
      return List.of(both);
    }
    List<String> rows = new ArrayList<>(List.of(place));
    String quote = Brief.fitWords(code.codeAt(line), MAX_QUOTE_LENGTH);
    LineWrap.wrap(quote, TEXT_WIDTH - QUOTE_INDENT.length())
        .forEach(row -> rows.add(QUOTE_INDENT + row));
    return rows;
  }

  /** Wraps the leading sentences that fit an entry, or else the first words of the first. */
  private static List<String> leadingSentences(String text) {
    List<String> lines = LineWrap.wrap(text, TEXT_WIDTH);
    if (lines.size() <= Screen.BRIEF_LINES) {
      return lines;
    }
    String kept = String.join(" ", lines.subList(0, Screen.BRIEF_LINES));
    int sentenceEnd = (kept + " ").lastIndexOf(". ") + 1;
    if (sentenceEnd > 0) {
      return LineWrap.wrap(kept.substring(0, sentenceEnd), TEXT_WIDTH);
    }
    int wordEnd = kept.lastIndexOf(' ', kept.length() - ELLIPSIS.length());
    return LineWrap.wrap(kept.substring(0, wordEnd) + ELLIPSIS, TEXT_WIDTH);
  }

  /** Appends a bug's number, headline, description, notes and source location. */
  private void appendDescription(StringBuilder out, String number, Mistake bug) {
    String indent = " ".repeat(MARGIN);
    String description = hints.redact(bug.finding());
    String headline = bugHeadline(bug);
    out.append(margin(number));
    if (bug.isBrief() || description.startsWith(headline)) {
      // The description serves as its own headline.
      String text = testPrefix(bug) + description;
      List<String> shown = bug.isBrief() ? LineWrap.wrap(text, TEXT_WIDTH) : leadingSentences(text);
      out.append(shown.stream().map(palette::strong).collect(Collectors.joining("\n" + indent)));
    } else {
      out.append(palette.strong(Brief.fitWords(testPrefix(bug) + headline, TEXT_WIDTH)));
      List<String> shown = leadingSentences(description);
      out.append('\n').append(indent).append(String.join("\n" + indent, shown));
    }
    out.append('\n');
    List<String> remarks = new ArrayList<>();
    if (!bug.isBrief()) {
      bug.told().scenarioOf(bug.finding()).ifPresent(title -> remarks.add("Scenario: " + title));
    }
    remarks.addAll(bug.notes(notes));
    remarks.forEach(
        note -> out.append(indent).append(LineWrap.hangingIndent(MARGIN, note)).append('\n'));
    sourceLocation(bug).forEach(line -> out.append(indent).append(line).append('\n'));
    seenValues(bug)
        .ifPresent(
            text -> out.append(indent).append(LineWrap.hangingIndent(MARGIN, text)).append('\n'));
  }

  /** The values in the step of a wrong result are left to the explanation, like its line. */
  private Optional<String> seenValues(Mistake bug) {
    SeenValues seen = bug.finding().facts().seen();
    return seen == null || hints != Hints.FULL || (bug.isSymptom() && !bug.finding().isStall())
        ? Optional.empty()
        : new SeenValuesText(seen, new TraceIndex(bug.told())).summary(bug.line(hints));
  }

  /**
   * Appends a full entry. Its last line has the bug's impact (its cost or its failed tests) and the
   * command for more detail.
   */
  private void appendEntry(StringBuilder out, int number, Mistake bug, String impact) {
    appendDescription(out.append('\n'), String.valueOf(number), bug);
    String impactText = " ".repeat(MARGIN) + impact;
    out.append(impactText);
    if (!bug.isUnwritten()) {
      String label = "more: ";
      String command = commands.why() + " " + number;
      int gap = Report.WIDTH - impactText.length() - label.length() - command.length();
      out.append(" ".repeat(Math.max(MIN_GAP, gap)));
      out.append(palette.faint(label)).append(command);
    }
    out.append('\n');
  }
}
