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
import paxoslab.trace.Sentence;
import paxoslab.trace.TraceEvent;
import paxoslab.util.LineWrap;
import paxoslab.util.Phrases;
import paxoslab.wire.Brief;
import paxoslab.wire.Place;

/**
 * A grading in words: the mistakes and what each costs, and a table of the points.
 *
 * @param again the commands that it names
 * @param traces the file with the failing run of a lesson, if it was written
 * @param hints how much to reveal about a failure
 * @param code the student's lines that findings name
 * @param notes a sentence to show before the line of a problem that fails these tests
 */
public record Report(
    Palette palette,
    RunAgain again,
    Function<LessonMethod, Optional<Path>> traces,
    Hints hints,
    CodeLines code,
    Function<List<LessonMethod>, Optional<String>> notes) {
  /** Longer lines would not fit a terminal of 80 columns. */
  static final int WIDTH = 79;

  /** The problems that the last screen shows in full, and the lines of a sentence there. */
  private static final int MOST_MISTAKES = 3;

  /** More tests than this are listed by topic. */
  private static final int MOST_ROWS = 12;

  /** In the table of topics: the least width of a name, and that of its tests and points. */
  private static final int TOPIC_WIDTH = 21;

  private static final int POINTS_WIDTH = 24;

  /** The steps of a run that fit a screen. */
  private static final int MOST_STEPS = 40;

  private static final int MOST_FAILED_STEPS = 12;

  private static final String UNCHECKED_UNDER_DEBUGGER =
      """
      Not your grade: a debugger turns off the limit on processor time, and the
      checks that need further runs, such as the rule "deterministic".
      """;

  /** A report without notes. */
  public Report(
      Palette palette,
      RunAgain again,
      Function<LessonMethod, Optional<Path>> traces,
      Hints hints,
      CodeLines code) {
    this(palette, again, traces, hints, code, tests -> Optional.empty());
  }

  /** A report that reveals all, and shows no code. */
  public Report(Palette palette, RunAgain again, Function<LessonMethod, Optional<Path>> traces) {
    this(palette, again, traces, Hints.FULL, CodeLines.NONE);
  }

  /** For one test's failure: a note is about a whole problem, whose other tests are unknown. */
  private Report withoutNotes() {
    return new Report(palette, again, traces, hints, code);
  }

  public String text(Grading grading) {
    return text(grading, "");
  }

  /**
   * The same with a remark on the points.
   *
   * @param remark lines that each end with a line feed, or empty
   */
  public String text(Grading grading, String remark) {
    if (!grading.isComplete()) {
      String several = incomplete(grading, MOST_MISTAKES);
      return Screen.fits(several) ? several : incomplete(grading, 1);
    }
    List<Mistake> mistakes = grading.mistakes();
    GradedFile graded = new GradedFile(again, code);
    if (grading.refused()) {
      return forbidden(grading);
    }
    boolean unwritten = !mistakes.isEmpty() && mistakes.stream().allMatch(Mistake::isUnwritten);
    String file =
        unwritten
            ? Place.of(mistakes.get(0).finding().where()).map(graded::describeFile).orElse("")
            : "";
    String solution = file.isEmpty() ? graded.describeSolution() : file;
    return text(grading, mistakes, partialCredit(grading.results()) + remark, solution);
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
    return shares.isEmpty() ? "" : LineWrap.hangingIndent(0, line) + "\n";
  }

  /** The report on an incomplete grading. It has no points, so that nobody takes it for a grade. */
  private String incomplete(Grading grading, int mistakes) {
    if (grading.refused()) {
      return forbidden(grading);
    }
    String counts =
        "%d passed, %d failed, %d not run. There is no grade until all tests run."
            .formatted(
                grading.passed(), grading.results().size() - grading.passed(), grading.notRun());
    String text = list().formatWithoutPoints(grading, mistakes) + "\n" + palette.strong(counts);
    return text.stripLeading() + "\n";
  }

  /** A failed test's headline and line, to show while the other tests run. */
  String early(LessonResult result, boolean isFirst) {
    return palette.bad(isFirst ? "First failure" : "Next failure")
        + "\n"
        + withoutNotes().list().formatBrief(Mistake.of(result));
  }

  private String text(Grading grading, List<Mistake> mistakes, String remark, String solution) {
    String costs = CostTable.format(grading, palette);
    String total = total("Total", grading);
    if (grading.results().size() == 1 || grading.points() == 0) {
      // A user who asks for one lesson wants to know all about it. Without points there is no
      // cost to list, so the reasons are the report.
      return inFull(grading) + costs + total + remark + solution;
    }
    if (mistakes.isEmpty()) {
      String passed = "All %d tests passed.\n".formatted(grading.passed());
      return palette.good(passed) + table(grading) + advice(grading) + solution + costs;
    }
    int advice = AdviceList.count(grading);
    String noticed =
        advice == 0
            ? ""
            : "%s (no points lost): %s\n".formatted(Phrases.count(advice, "warning"), again.why());
    String above = (table(grading, false) + costs).stripLeading() + "\n";
    return above + lastScreen(grading, (remark + "\n").stripLeading(), total + noticed + solution);
  }

  /** As much of the problems as fits. The remark scrolls away if even the first has no room. */
  private String lastScreen(Grading grading, String remark, String end) {
    int all = grading.mistakes().size();
    // One line says all there is to say about a further stub.
    int most = grading.mistakes().stream().allMatch(Mistake::isUnwritten) ? 1 : MOST_MISTAKES;
    for (int full = Math.min(most, all); full > 0; full--) {
      String text = remark + list().formatSummary(grading, full, all) + end;
      if (Screen.fits(text)) {
        return text;
      }
    }
    for (int brief = all - 1; ; brief--) {
      String text = remark + list().formatSummary(grading, 1, brief) + end;
      if (brief == 0 || Screen.fits(text)) {
        return text;
      }
    }
  }

  /** The section of a report for tests without points. It has no total that looks like a grade. */
  public String ownTests(Grading grading) {
    return grading.refused()
        ? forbidden(grading)
        : inFull(grading) + total("Your own tests (no points)", grading);
  }

  /** The tests, their warnings and each problem in full, without a total. */
  public String inFull(Grading grading) {
    String why =
        grading.mistakes().stream()
            .map(mistake -> "\n" + failure(mistake).strip() + "\n")
            .collect(Collectors.joining());
    return lessons(grading) + advice(grading) + why;
  }

  private BugList list() {
    return new BugList(palette, again, hints, code, notes);
  }

  private String advice(Grading grading) {
    return new AdviceList(palette, hints).text(grading);
  }

  private static String forbidden(Grading grading) {
    return refusals(grading.mistakes()) + "No test ran, because of the forbidden code above.\n";
  }

  /** Nothing was played, and all there is to say is which lines to change. */
  private static String refusals(List<Mistake> mistakes) {
    Finding refused = mistakes.get(0).finding();
    List<String> each = refused.facts().values();
    return (each.isEmpty() ? Stream.of(refused.text()) : each.stream())
        .map(refusal -> LineWrap.hangingIndent(2, refusal) + "\n")
        .collect(Collectors.joining());
  }

  /** Every problem with the tests that it fails, and every warning. */
  public String everything(Grading grading) {
    if (!grading.isComplete()) {
      return incomplete(grading, Integer.MAX_VALUE);
    }
    String bugs =
        grading.points() == 0
            ? list().formatWithoutPoints(grading, Integer.MAX_VALUE)
            : list().formatAll(grading);
    return grading.refused()
        ? forbidden(grading)
        : (bugs + advice(grading) + total("Total", grading)).stripLeading();
  }

  /**
   * The explanation of each mistake, in the steps in which a student learns of it; keyed by the
   * lessons that it costs.
   */
  Map<String, List<String>> steps(Grading grading) {
    Map<String, List<String>> steps = new LinkedHashMap<>();
    for (Mistake mistake : grading.mistakes()) {
      steps.put(String.join(" ", mistake.lessonIds()), steps(mistake));
    }
    return steps;
  }

  /** The same for the run of one lesson that failed. */
  public List<String> steps(LessonResult result) {
    return withoutNotes().steps(Mistake.of(result));
  }

  /** The trace whose failing step {@code ./lab why} adds, if the hints allow that. */
  Optional<Path> listed(Mistake mistake) {
    boolean showsRuns = hints == Hints.FULL || hints == Hints.STEPS;
    return showsRuns && !mistake.isBrief()
        ? traces.apply(mistake.first().lesson())
        : Optional.empty();
  }

  private List<String> steps(Mistake mistake) {
    if (mistake.isBrief()) {
      String guide = mistake.first().lesson().guide();
      String begin = mistake.isUnwritten() ? "\n" + guide + " says where to begin.\n" : "";
      return List.of(refusals(List.of(mistake)) + begin);
    }
    Optional<Path> trace = traces.apply(mistake.first().lesson());
    List<String> steps =
        new ArrayList<>(new FailureBlock(again, hints, code).steps(mistake, trace));
    steps.set(0, notesOn(mistake) + steps.get(0) + partialCredit(List.of(mistake.first())));
    return steps;
  }

  /** The table alone: by lesson if there are few or all of one topic, else by topic. */
  public String table(Grading grading) {
    return table(grading, true);
  }

  private String table(Grading grading, boolean withTotal) {
    if (grading.results().size() > MOST_ROWS && grading.byTopic().size() > 1) {
      return topics(grading, withTotal);
    }
    return lessons(grading) + (withTotal ? total("Total", grading) : "");
  }

  /**
   * The points earned by topic, or by lab if there are several, and those that each of the first
   * mistakes costs there.
   */
  private String topics(Grading grading, boolean withTotal) {
    List<Mistake> mistakes = grading.mistakes();
    boolean isOneLab = grading.byLab().size() == 1;
    Map<String, Grading> rows = new LinkedHashMap<>(isOneLab ? Map.of() : grading.byLab());
    if (isOneLab) {
      grading.byTopic().values().forEach(some -> rows.put(title(some), new Grading("", "", some)));
    }
    int longest = rows.keySet().stream().mapToInt(String::length).max().orElse(0);
    int later = 5 * Math.min(MOST_MISTAKES, Math.max(0, mistakes.size() - 1));
    int room = WIDTH - POINTS_WIDTH - later;
    String lostTo = longest + 20 < room ? "   lost to problem 1" : " lost to 1";
    int first = mistakes.isEmpty() ? 0 : lostTo.length();
    int width = Math.max(TOPIC_WIDTH, Math.min(longest + 1, room - first));
    StringBuilder head =
        new StringBuilder(
            ("%-" + width + "s%10s %13s")
                .formatted(isOneLab ? "Topic" : "Part", "tests", "points"));
    for (int i = 1; i <= Math.min(MOST_MISTAKES, mistakes.size()); i++) {
      head.append(i == 1 ? lostTo : "%5d".formatted(i));
    }
    head.append(mistakes.size() > MOST_MISTAKES ? "%5s".formatted("more") : "");
    StringBuilder out = new StringBuilder("\n");
    out.append(palette.faint(head.toString())).append('\n');
    rows.forEach(
        (name, some) -> out.append(topic(name, width, first, some, mistakes)).append('\n'));
    String total = topic("Total", width, first, grading, mistakes);
    return out + (withTotal ? highlighted(total, grading) + unsafeLabs(grading) : "");
  }

  private String highlighted(String total, Grading grading) {
    boolean isFlawless = grading.allPassed() && !grading.safety().isUnsafe();
    String line = (isFlawless ? palette.good(total) : palette.strong(total)) + "\n";
    return grading.debugged() ? line + UNCHECKED_UNDER_DEBUGGER : line;
  }

  private static String topic(
      String topic, int width, int first, Grading part, List<Mistake> mistakes) {
    List<LessonResult> results = part.results();
    // A long name gets its own line, because some terminals need three columns for an ellipsis.
    String name = topic.length() > width ? topic + "\n" + " ".repeat(width) : topic;
    StringBuilder line = new StringBuilder();
    line.append(
        ("%-" + width + "s%3d of %3d %13s")
            .formatted(
                name,
                part.passed(),
                results.size(),
                "%d / %3d".formatted(part.earned(), part.points())));
    for (int i = 0; i < Math.min(MOST_MISTAKES, mistakes.size()); i++) {
      line.append(lost(mistakes.subList(i, i + 1), results, i == 0 ? first : 5));
    }
    return mistakes.size() > MOST_MISTAKES
        ? line + lost(mistakes.subList(MOST_MISTAKES, mistakes.size()), results, 5)
        : line.toString();
  }

  private static String lost(List<Mistake> mistakes, List<LessonResult> results, int width) {
    int points = mistakes.stream().mapToInt(mistake -> mistake.lostIn(results)).sum();
    return ("%" + width + "s").formatted(points == 0 ? "." : points);
  }

  private static String title(List<LessonResult> topic) {
    return topic.get(0).lesson().topicTitle();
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
    return "\n" + highlighted(line(name, lessons, points), grading) + unsafeLabs(grading);
  }

  /** The verdict on each lab whose solution is unsafe, and the violations that failed no test. */
  private String unsafeLabs(Grading grading) {
    Map<String, Grading> labs = grading.byLab();
    StringBuilder out = new StringBuilder();
    labs.forEach((lab, graded) -> {
      if (graded.safety().isUnsafe() && graded.points() > 0) {
        String verdict = (labs.size() == 1 ? "" : lab + ". ") + graded.safety().describe();
        out.append(palette.bad(LineWrap.hangingIndent(0, verdict))).append('\n');
        graded.notedSafetyViolations().forEach((noted, test) -> out.append(evidence(noted, test)));
      }
    });
    return out.toString();
  }

  private String evidence(NotedViolation noted, LessonMethod test) {
    String run = "%s (seed %d)".formatted(test.id(), noted.seed());
    return "  " + LineWrap.hangingIndent(2, noted.describe(run, hints)) + "\n";
  }

  /** The reason why one lesson failed: in full, or in one line if there is no more to say. */
  public String failure(LessonResult result) {
    return withoutNotes().failure(Mistake.of(result));
  }

  private String failure(Mistake mistake) {
    if (mistake.isBrief()) {
      return mistake.finding().text();
    }
    return notesOn(mistake) + block(mistake).text(palette::bad);
  }

  /** The block of a failure that isn't brief, for a reader who has been given its heading. */
  String failureBelowHeading(Mistake mistake) {
    return block(mistake).textBelowHeading();
  }

  private Explanation block(Mistake mistake) {
    return new FailureBlock(again, hints, code).of(mistake, traces.apply(mistake.first().lesson()));
  }

  private String notesOn(Mistake mistake) {
    return mistake.notes(notes).stream()
        .map(note -> LineWrap.hangingIndent(0, note) + "\n")
        .collect(Collectors.joining());
  }

  public String story(LessonResult result) {
    List<String> lines = Explanation.story(result.runs().get(0).trace()).lines().toList();
    // A failure is at the end of its run, and its explanation follows.
    int shown = Math.min(lines.size(), result.passed() ? MOST_STEPS : MOST_FAILED_STEPS);
    int more = lines.size() - shown;
    String watch =
        traces
            .apply(result.lesson())
            .map(trace -> again.watch(again.nameOfRun(result.lesson(), trace), TraceEvent.NONE))
            .orElse("");
    String omitted = more == 0 ? "" : "    (%s)\n".formatted(Phrases.count(more, "earlier row"));
    return "\nWhat happened with seed %d\n%s%s\n\n%s"
        .formatted(
            result.runs().get(0).seed(),
            omitted,
            String.join("\n", lines.subList(more, lines.size())),
            watch.isEmpty() ? "" : "Watch it: " + watch + "\n");
  }

  public String reason(LessonResult result) {
    Mistake mistake = Mistake.of(result);
    Finding finding = mistake.finding();
    String reason =
        CodeLines.appendLocation(
            hints.redact(finding), mistake.isSymptom() ? null : finding.line(), hints);
    return mistake
        .ownTestAfter(reason)
        .map(note -> new Sentence(reason).withFullStop() + " " + note)
        .orElse(reason);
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
    if (!lesson.hasDeclaredId()) {
      // Its id is long, and it has no points.
      String name = Brief.fit(lesson.displayName(), room + 15);
      return "  %s  %s".formatted(mark, name) + (note.isEmpty() ? "" : "  " + note);
    }
    String title = ("%-" + room + "s").formatted(Brief.fit(lesson.title(), room));
    String row = title + (note.isEmpty() ? "" : "  " + note);
    return "  %s  %-4s %s%10s".formatted(mark, lesson.id(), row, points).stripTrailing();
  }

  /** The mistake that a lesson ran into, if there is more than one. */
  private static String note(LessonResult result, List<Mistake> mistakes) {
    for (int i = 0; i < mistakes.size(); i++) {
      if (mistakes.get(i).lessons().contains(result)) {
        return mistakes.get(i).isUnwritten()
            ? "hits a stub"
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
