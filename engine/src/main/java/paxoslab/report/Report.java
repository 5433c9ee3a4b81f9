package paxoslab.report;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Hints;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Brief;

/**
 * A grading in words: the mistakes and what each costs, and a table of the points.
 *
 * @param again the commands that it names
 * @param traces the file with the failing run of a lesson, if it was written
 * @param hints how much to reveal about a failure
 * @param code the student's lines that findings name
 * @param notes a sentence to show before the line of a failed test
 */
public record Report(
    Palette palette,
    RunAgain again,
    Function<LessonMethod, Optional<Path>> traces,
    Hints hints,
    CodeLines code,
    Function<LessonMethod, Optional<String>> notes) {
  /** Longer lines would not fit a terminal of 80 columns. */
  static final int WIDTH = 79;

  /** The first screen: a small terminal's lines, less that of the next prompt. */
  private static final int SCREEN = 23;

  /** The mistakes that the first screen tells in full, and the lines of a sentence there. */
  private static final int MOST_MISTAKES = 3;

  private static final int MOST_LINES = 9;
  private static final int FEWEST_LINES = 3;

  /** A longer list of lessons would push the mistakes off the screen. */
  private static final int MOST_ROWS = 12;

  /** In the table of topics: the least width of a name, and that of its tests and points. */
  private static final int TOPIC_WIDTH = 21;

  private static final int POINTS_WIDTH = 24;

  /** The steps of a run that fit a screen. */
  private static final int MOST_STEPS = 40;

  /** A report without notes. */
  public Report(
      Palette palette,
      RunAgain again,
      Function<LessonMethod, Optional<Path>> traces,
      Hints hints,
      CodeLines code) {
    this(palette, again, traces, hints, code, test -> Optional.empty());
  }

  /** A report that reveals all, and shows no code. */
  public Report(Palette palette, RunAgain again, Function<LessonMethod, Optional<Path>> traces) {
    this(palette, again, traces, Hints.FULL, CodeLines.NONE);
  }

  public String text(Grading grading) {
    return text(grading, "");
  }

  /**
   * The same with a remark below the points.
   *
   * @param remark lines that each end with a line feed, or empty
   */
  public String text(Grading grading, String remark) {
    if (!grading.isComplete()) {
      return incomplete(grading, MOST_MISTAKES, FEWEST_LINES);
    }
    List<Mistake> mistakes = grading.mistakes();
    GradedFile graded = new GradedFile(again, code);
    if (grading.refused()) {
      return refusals(mistakes) + graded.solution();
    }
    boolean unwritten = !mistakes.isEmpty() && mistakes.stream().allMatch(Mistake::isUnwritten);
    String file = unwritten ? graded.remark(mistakes.get(0).finding().text()) : "";
    String solution = file.isEmpty() ? graded.solution() : file;
    return text(
        grading,
        mistakes,
        partialCredit(grading.results()) + remark,
        solution + CostTable.of(grading, palette));
  }

  /** Explains why failed tests have points; empty if none has. */
  private static String partialCredit(List<LessonResult> results) {
    List<String> shares = new ArrayList<>();
    for (LessonResult result : results) {
      if (!result.passed() && result.earned() > 0) {
        int seeds = result.runs().size();
        shares.add(
            "%s %d of %d".formatted(result.lesson().id(), seeds - result.failedRuns(), seeds));
      }
    }
    String line = "Partial credit for the seeds that pass: " + String.join(", ", shares);
    return shares.isEmpty() ? "" : LineWrap.at(0, line) + "\n";
  }

  /** The report on an incomplete grading. It has no points, so that nobody takes it for a grade. */
  private String incomplete(Grading grading, int mistakes, int lines) {
    if (grading.refused()) {
      return refusals(grading.mistakes());
    }
    String counts =
        "%d passed, %d failed, %d not run. There is no grade until all tests run."
            .formatted(
                grading.passed(), grading.results().size() - grading.passed(), grading.notRun());
    String text = list().withoutPoints(grading, mistakes, lines) + "\n" + palette.strong(counts);
    return text.stripLeading() + "\n";
  }

  /** A failed test's headline and line, to show while the other tests run. */
  String early(LessonResult result, String number) {
    return list().early(Mistake.of(result), number, FEWEST_LINES);
  }

  private String text(Grading grading, List<Mistake> mistakes, String remark, String end) {
    boolean inFull = grading.results().size() == 1 || grading.points() == 0;
    if (inFull && !grading.numbered().isEmpty()) {
      // The details would push the failure off the screen, and its number leads to them.
      return list().withoutPoints(grading, MOST_MISTAKES, MOST_LINES).stripLeading()
          + total("Total", grading)
          + remark
          + end;
    }
    if (inFull) {
      // A user who asks for one lesson wants to know all about it. Without points there is no
      // cost to list, so the reasons are the report.
      return inFull(grading) + total("Total", grading) + remark + end;
    }
    if (mistakes.isEmpty()) {
      String passed = "All %d tests passed.\n".formatted(grading.passed());
      return palette.good(passed) + table(grading) + advice(grading) + end;
    }
    int advice = AdviceList.count(grading);
    String noticed =
        advice == 0
            ? ""
            : "%s (no points lost): %s\n"
                .formatted(ScoredBug.counted(advice, "warning"), again.why());
    String rest = table(grading) + remark + noticed + end;
    int all = mistakes.size();
    for (int full = Math.min(MOST_MISTAKES, all); full > 0; full--) {
      // One sentence may be cut short to make room for other mistakes, but not several.
      for (int lines = MOST_LINES; lines > (full == 1 ? 1 : FEWEST_LINES); lines--) {
        String text = list().text(grading, full, lines, all) + rest;
        if (text.lines().count() <= SCREEN) {
          return text;
        }
      }
    }
    String text = "";
    for (int brief = all - 1; brief >= 0; brief--) {
      text = list().text(grading, 1, 2, brief) + rest;
      if (text.lines().count() <= SCREEN) {
        return text;
      }
    }
    return text;
  }

  /** The section of a report for tests without points. It has no total that looks like a grade. */
  public String ownTests(Grading grading) {
    return grading.refused()
        ? refusals(grading.mistakes())
        : inFull(grading) + total("Your own tests (no points)", grading);
  }

  private String inFull(Grading grading) {
    String why =
        grading.mistakes().stream()
            .map(mistake -> "\n" + failure(mistake.first()).strip() + "\n")
            .collect(Collectors.joining());
    return lessons(grading) + why + advice(grading);
  }

  private BugList list() {
    return new BugList(palette, again, hints, code, notes);
  }

  private String advice(Grading grading) {
    return new AdviceList(palette, hints).text(grading);
  }

  /** Nothing was played, and all there is to say is which lines to change. */
  private static String refusals(List<Mistake> mistakes) {
    Finding refused = mistakes.get(0).finding();
    List<String> each = refused.facts().values();
    return (each.isEmpty() ? Stream.of(refused.text()) : each.stream())
        .map(refusal -> LineWrap.at(2, refusal) + "\n")
        .collect(Collectors.joining());
  }

  /** Every problem with the tests that it fails, and every warning. */
  public String everything(Grading grading) {
    if (!grading.isComplete()) {
      return incomplete(grading, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }
    return grading.refused()
        ? refusals(grading.mistakes())
        : (list().all(grading) + advice(grading) + total("Total", grading)).stripLeading();
  }

  /**
   * The explanation of each mistake, in the steps in which a student learns of it; keyed by the
   * lessons that it costs.
   */
  Map<String, WhyFile.Steps> steps(Grading grading) {
    Map<String, WhyFile.Steps> steps = new LinkedHashMap<>();
    for (Mistake mistake : grading.mistakes()) {
      steps.put(String.join(" ", mistake.lessonIds()), steps(mistake));
    }
    return steps;
  }

  /** The same for the run of one lesson that failed. */
  public WhyFile.Steps steps(LessonResult result) {
    return steps(Mistake.of(result));
  }

  /** The trace whose failing step {@code ./lab why} adds, if the hints allow that. */
  Optional<Path> listed(Mistake mistake) {
    boolean showsRuns = hints == Hints.FULL || hints == Hints.STEPS;
    return showsRuns && !mistake.isBrief()
        ? traces.apply(mistake.first().lesson())
        : Optional.empty();
  }

  /** The trace of a bug whose line is proved faulty, as long as nobody edits it. */
  Optional<Path> proved(Mistake mistake) {
    return hints != Hints.NONE && mistake.finding().origin().proved()
        ? traces.apply(mistake.first().lesson())
        : Optional.empty();
  }

  private WhyFile.Steps steps(Mistake mistake) {
    return new WhyFile.Steps(
        steps(mistake, false), proved(mistake).isPresent() ? steps(mistake, true) : null);
  }

  private List<String> steps(Mistake mistake, boolean edited) {
    if (mistake.isBrief()) {
      String guide = mistake.first().lesson().guide();
      String begin = mistake.isUnwritten() ? "\n" + guide + " says where to begin.\n" : "";
      return List.of(refusals(List.of(mistake)) + begin);
    }
    Optional<Path> trace = traces.apply(mistake.first().lesson());
    List<String> steps =
        new ArrayList<>(new FailureBlock(again, hints).steps(mistake, trace, edited));
    steps.set(0, noteOn(mistake.first()) + steps.get(0) + partialCredit(List.of(mistake.first())));
    return steps;
  }

  /** The table alone: by lesson if there are few or all of one topic, else by topic. */
  public String table(Grading grading) {
    return grading.results().size() <= MOST_ROWS || grading.byTopic().size() == 1
        ? lessons(grading) + total("Total", grading)
        : topics(grading);
  }

  /** The points earned by topic, and those that each of the first mistakes costs there. */
  private String topics(Grading grading) {
    List<Mistake> mistakes = grading.mistakes();
    int longest =
        grading.results().stream().mapToInt(r -> r.lesson().topicTitle().length()).max().orElse(0);
    int costs = mistakes.isEmpty() ? 0 : 15 + 5 * Math.min(MOST_MISTAKES + 1, mistakes.size());
    int width = Math.max(TOPIC_WIDTH, Math.min(longest, WIDTH - POINTS_WIDTH - costs));
    StringBuilder head =
        new StringBuilder(("%-" + width + "s%10s %13s").formatted("Topic", "tests", "points"));
    for (int i = 1; i <= Math.min(MOST_MISTAKES, mistakes.size()); i++) {
      head.append(i == 1 ? "%20s".formatted("lost to problem 1") : "%5d".formatted(i));
    }
    head.append(mistakes.size() > MOST_MISTAKES ? "%5s".formatted("more") : "");
    StringBuilder out = new StringBuilder("\n");
    out.append(palette.faint(head.toString())).append('\n');
    grading
        .byTopic()
        .forEach(
            (topic, some) -> out.append(topic(title(some), width, some, mistakes)).append('\n'));
    String total = topic("Total", width, grading.results(), mistakes);
    out.append(grading.allPassed() ? palette.good(total) : palette.strong(total)).append('\n');
    return out.toString();
  }

  private static String topic(
      String topic, int width, List<LessonResult> results, List<Mistake> mistakes) {
    Grading part = new Grading("", "", results);
    StringBuilder line = new StringBuilder();
    line.append(
        ("%-" + width + "s%3d of %3d %7d / %3d")
            .formatted(
                Brief.fit(topic, width),
                part.passed(),
                results.size(),
                part.earned(),
                part.points()));
    for (int i = 0; i < Math.min(MOST_MISTAKES, mistakes.size()); i++) {
      line.append(lost(mistakes.subList(i, i + 1), results, i == 0 ? 20 : 5));
    }
    return mistakes.size() > MOST_MISTAKES
        ? line + lost(mistakes.subList(MOST_MISTAKES, mistakes.size()), results, 5)
        : line.toString();
  }

  private static String title(List<LessonResult> topic) {
    return topic.get(0).lesson().topicTitle();
  }

  private static String lost(List<Mistake> mistakes, List<LessonResult> results, int width) {
    int points = mistakes.stream().mapToInt(mistake -> mistake.lostIn(results)).sum();
    return ("%" + width + "s").formatted(points == 0 ? "." : points);
  }

  private String lessons(Grading grading) {
    StringBuilder out = new StringBuilder();
    List<Mistake> mistakes = grading.mistakes();
    grading.byTopic().forEach((topic, results) -> topic(out, title(results), results, mistakes));
    return out.toString();
  }

  public String total(String name, Grading grading) {
    String points = points(grading.earned(), grading.points());
    String lessons = "%d of %d tests passed".formatted(grading.passed(), grading.results().size());
    String line = line(name, lessons, points);
    return "\n" + (grading.allPassed() ? palette.good(line) : palette.strong(line)) + "\n";
  }

  /** The reason why one lesson failed: in full, or in one line if there is no more to say. */
  public String failure(LessonResult result) {
    Mistake mistake = Mistake.of(result);
    if (mistake.isBrief()) {
      return mistake.finding().text();
    }
    String text = new FailureBlock(again, hints).text(mistake, traces.apply(result.lesson()));
    int head = text.indexOf('\n');
    return noteOn(result) + palette.bad(text.substring(0, head)) + text.substring(head);
  }

  private String noteOn(LessonResult failed) {
    return notes.apply(failed.lesson()).map(note -> LineWrap.at(0, note) + "\n").orElse("");
  }

  public String story(LessonResult result) {
    List<String> lines = Explanation.story(result.runs().get(0).trace()).lines().toList();
    int more = lines.size() - MOST_STEPS;
    String watch =
        traces.apply(result.lesson()).map(trace -> again.watch(trace, TraceEvent.NONE)).orElse("");
    return "\nWhat happened with seed %d\n%s\n%s\n%s"
        .formatted(
            result.runs().get(0).seed(),
            lines.stream().limit(MOST_STEPS).collect(Collectors.joining("\n")),
            more > 0 ? "    and %d more steps\n".formatted(more) : "",
            watch.isEmpty() ? "" : "Watch it: " + watch + "\n");
  }

  public String reason(LessonResult result) {
    Finding finding = Mistake.of(result).finding();
    return CodeLines.located(hints.permitted(finding), finding.line(), hints);
  }

  private void topic(
      StringBuilder out, String topic, List<LessonResult> results, List<Mistake> mistakes) {
    Grading part = new Grading("", "", results);
    out.append('\n');
    out.append(palette.strong(line(topic, "", points(part.earned(), part.points()))));
    out.append('\n');
    results.forEach(result -> out.append(row(result, mistakes)).append('\n'));
  }

  private String row(LessonResult result, List<Mistake> mistakes) {
    LessonMethod lesson = result.lesson();
    String mark = result.passed() ? palette.good("ok  ") : palette.bad("FAIL");
    String note = result.passed() ? "" : note(result, mistakes);
    String points = points(result.earned(), lesson.points());
    int room = WIDTH - 13 - (note.isEmpty() ? 0 : note.length() + 2) - 10;
    String title = ("%-" + room + "s").formatted(Brief.fit(lesson.title(), room));
    String row = title + (note.isEmpty() ? "" : "  " + note);
    return "  %s  %-4s %s%10s".formatted(mark, lesson.id(), row, points).stripTrailing();
  }

  /** The mistake that a lesson ran into, if there is more than one. */
  private static String note(LessonResult result, List<Mistake> mistakes) {
    for (int i = 0; i < mistakes.size(); i++) {
      if (mistakes.get(i).lessons().contains(result)) {
        return mistakes.get(i).isUnwritten()
            ? "not written"
            : mistakes.size() == 1 ? "" : "problem " + (i + 1);
      }
    }
    return "";
  }

  private static String line(String left, String note, String points) {
    int room = WIDTH - points.length() - left.length();
    return (left + " ".repeat(Math.max(1, room - note.length() - 2)) + note + "  " + points)
        .stripTrailing();
  }

  /** Nothing for a lesson without points: one of the student's own. */
  private static String points(int earned, int points) {
    return points == 0 ? "" : earned + " / " + points;
  }
}
