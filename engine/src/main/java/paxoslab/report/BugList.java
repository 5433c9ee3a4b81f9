package paxoslab.report;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import paxoslab.diagnose.Hints;
import paxoslab.diagnose.LineLabel;
import paxoslab.diagnose.Verdict;
import paxoslab.runner.LessonMethod;
import paxoslab.trace.RunIndex;
import paxoslab.wire.Brief;

/** Formats the last screen of a report: the bugs to fix, and the points that each costs. */
record BugList(
    Palette palette,
    RunAgain again,
    Hints hints,
    CodeLines code,
    Function<LessonMethod, Optional<String>> notes) {
  private static final int MARGIN = 3;

  /** Leaves room for the command at the end of the line. */
  private static final int TESTS_WIDTH = 54;

  /**
   * Formats the headline and the bugs.
   *
   * @param full how many bugs to show in full
   * @param lines the most lines for each of their descriptions; a longer one is truncated
   * @param brief how many more bugs to show in one line each; the others are only counted
   */
  String text(Grading grading, int full, int lines, int brief) {
    List<Mistake> mistakes = grading.mistakes();
    StringBuilder out = heading(grading);
    int inFull = Math.min(full, mistakes.size());
    for (int i = 0; i < inFull; i++) {
      entry(out, i + 1, mistakes.get(i), lines, mistakes.get(i).cost());
    }
    int listed = Math.min(inFull + brief, mistakes.size());
    out.append(mistakes.size() > inFull ? "\n" : "");
    for (int i = inFull; i < listed; i++) {
      out.append(line(i + 1, mistakes.get(i))).append('\n');
    }
    if (mistakes.size() > listed) {
      out.append(more(mistakes.subList(listed, mistakes.size())));
    }
    return out.toString();
  }

  /** Every bug in full, with the tests that it fails. */
  String all(Grading grading) {
    List<Mistake> mistakes = grading.mistakes();
    if (mistakes.isEmpty()) {
      return "";
    }
    StringBuilder out = heading(grading);
    for (int i = 0; i < mistakes.size(); i++) {
      entry(out, i + 1, mistakes.get(i), Integer.MAX_VALUE, mistakes.get(i).cost());
      String tests = "Fails " + String.join(" ", mistakes.get(i).lessonIds());
      out.append(" ".repeat(MARGIN)).append(palette.faint(LineWrap.at(MARGIN, tests))).append('\n');
    }
    return out.toString();
  }

  /** The first bugs of an incomplete grading, whose cost in points is unknown. */
  String withoutPoints(Grading grading, int most, int lines) {
    List<Mistake> mistakes = grading.mistakes();
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < Math.min(most, mistakes.size()); i++) {
      String tests = "fails " + ScoredBug.named(mistakes.get(i).lessonIds());
      entry(out, i + 1, mistakes.get(i), lines, Brief.fitWords(tests, TESTS_WIDTH));
    }
    if (mistakes.size() > most) {
      String more = ScoredBug.counted(mistakes.size() - most, "more problem");
      out.append("\n%s: %s\n".formatted(more, again.why()));
    }
    return out.toString();
  }

  /** A bug in a few lines, without its cost. Its number may be empty. */
  String brief(Mistake mistake, String number) {
    StringBuilder out = new StringBuilder();
    describe(out, number, mistake, Screen.BRIEF_LINES);
    return out.toString();
  }

  private StringBuilder heading(Grading grading) {
    String lines = String.join("\n", LineWrap.wrap(headline(grading), Report.WIDTH));
    return new StringBuilder(palette.strong(lines)).append('\n');
  }

  /** Formats a bug and its cost in one line. */
  private String line(int number, Mistake mistake) {
    String cost = ScoredBug.counted(mistake.lost(), "point");
    int room = Report.WIDTH - MARGIN - cost.length() - 2;
    String text = test(mistake) + inShort(mistake, room - test(mistake).length());
    return palette.bad(("%-" + MARGIN + "s").formatted(number))
        + text
        + " ".repeat(room - text.length() + 2)
        + cost;
  }

  /** The test whose run an entry describes. */
  private static String test(Mistake mistake) {
    return mistake.isBrief() ? "" : mistake.first().lesson().id() + ": ";
  }

  private String verdict(Mistake mistake) {
    return hints.permitted(
        mistake.finding().rule(), Verdict.inFull(mistake.finding(), mistake.told()));
  }

  /** The bug's description if it fits; else its verdict, with the line to distinguish it. */
  private String inShort(Mistake mistake, int room) {
    String sentence = hints.permitted(mistake.finding());
    if (sentence.length() <= room) {
      return sentence;
    }
    String verdict = verdict(mistake);
    String place = mistake.line(hints);
    String both = "%s (%s)".formatted(verdict, place);
    return Brief.fitWords(place.isEmpty() || both.length() > room ? verdict : both, room);
  }

  private static String headline(Grading grading) {
    List<Mistake> mistakes = grading.mistakes();
    String begin = "";
    if (mistakes.stream().allMatch(Mistake::isUnwritten)) {
      begin = " " + grading.results().get(0).lesson().guide() + " says where to begin.";
    } else if (mistakes.size() > 1) {
      begin = " Begin with the first.";
    }
    return ScoredBug.headline(mistakes, grading.points()) + begin;
  }

  private String more(List<Mistake> rest) {
    long count = rest.stream().filter(mistake -> !mistake.isUnwritten()).count();
    String what;
    if (count == 0) {
      what = "Code that is not written yet";
    } else if (count < rest.size()) {
      what = ScoredBug.counted(count, "more problem") + ", and code that is not written yet";
    } else {
      what = ScoredBug.counted(count, "more problem");
    }

    int lost = rest.stream().mapToInt(Mistake::lost).sum();
    return "%s, %s: %s\n".formatted(what, ScoredBug.counted(lost, "point"), again.why());
  }

  /** The student's line with its code, which goes below if both don't fit. */
  private List<String> lines(Mistake mistake) {
    String line = mistake.line(hints);
    if (line.isEmpty()) {
      return List.of();
    }
    String place =
        LineLabel.of(mistake.finding(), new RunIndex(mistake.told().events())).before(line);
    String both = (place + "  " + code.at(line)).stripTrailing();
    return MARGIN + both.length() <= Report.WIDTH
        ? List.of(both)
        : List.of(place, Brief.fitWords("  " + code.at(line), Report.WIDTH - MARGIN));
  }

  /** Truncates a description at a nearby sentence end, or else with an ellipsis. */
  private static List<String> cut(List<String> sentence, int lines) {
    if (lines >= sentence.size()) {
      return sentence;
    }
    String kept = String.join(" ", sentence.subList(0, lines));
    int end = kept.lastIndexOf(". ") + 1;
    if (2 * end < kept.length()) {
      kept = kept.substring(0, Math.min(kept.length(), lines * (Report.WIDTH - MARGIN) - 2));
      return LineWrap.wrap(kept.substring(0, kept.lastIndexOf(' ')) + " …", Report.WIDTH - MARGIN);
    }
    return LineWrap.wrap(kept.substring(0, end), Report.WIDTH - MARGIN);
  }

  private void describe(StringBuilder out, String number, Mistake mistake, int lines) {
    String indent = " ".repeat(MARGIN);
    String text = hints.permitted(mistake.finding());
    String verdict = verdict(mistake);
    boolean alone = mistake.isBrief() || text.startsWith(verdict);
    List<String> sentence =
        LineWrap.wrap(alone ? test(mistake) + text : text, Report.WIDTH - MARGIN);
    List<String> shown = mistake.isBrief() ? sentence : cut(sentence, lines);
    out.append(palette.bad(("%-" + MARGIN + "s").formatted(number)));
    if (alone) {
      out.append(shown.stream().map(palette::strong).collect(Collectors.joining("\n" + indent)));
    } else {
      out.append(palette.strong(Brief.fitWords(test(mistake) + verdict, Report.WIDTH - MARGIN)))
          .append('\n')
          .append(indent);
      out.append(String.join("\n" + indent, shown));
    }
    out.append('\n');
    mistake
        .notes(notes)
        .forEach(note -> out.append(indent).append(LineWrap.at(MARGIN, note)).append('\n'));
    lines(mistake).forEach(line -> out.append(indent).append(line).append('\n'));
  }

  private void entry(StringBuilder out, int number, Mistake mistake, int lines, String effect) {
    describe(out.append('\n'), String.valueOf(number), mistake, lines);
    String cost = " ".repeat(MARGIN) + effect;
    out.append(cost);
    if (!mistake.isUnwritten()) {
      String more = "more: ";
      String why = again.why() + " " + number;
      out.append(
          " ".repeat(Math.max(2, Report.WIDTH - cost.length() - more.length() - why.length())));
      out.append(palette.faint(more)).append(why);
    }
    out.append('\n');
  }
}
