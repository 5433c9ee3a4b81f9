package paxoslab.cli.grade;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.Interruption;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.Submission;
import paxoslab.course.grading.RoundListener;
import paxoslab.course.grading.TimeLeft;
import paxoslab.course.results.GradeResult;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.report.SafetyVerdict;

/** Shows grading progress: a row per finished submission and a status line for the rest. */
final class GradeProgress implements RoundListener {
  private static final int COLUMNS = 80;
  private static final int MIN_REASON_LENGTH = 20;
  private static final int MAX_STATUS_NAMES = 3;
  private static final int MAX_STATUS_NAME_LENGTH = 12;

  /** How long the grading may take to stop after Ctrl-C. */
  private static final int STOP_TIMEOUT_SECONDS = 5;

  private final Surroundings surroundings;
  private final Progress statusLine;
  private final int jobs;
  private final CourseRubric rubric;
  private final Map<String, RunningSubmission> running = new LinkedHashMap<>();

  /** How long each finished submission took, if it ran any test; used to estimate the time left. */
  private final List<Duration> durations = new ArrayList<>();

  private int finishedCount;
  private int startedCount;
  private int submissionCount;
  private @Nullable Interruption ctrlC;

  private record RunningSubmission(long startNanos, int testsDone, int testCount) {
    TimeLeft.Running progress() {
      return new TimeLeft.Running(
          Duration.ofNanos(System.nanoTime() - startNanos),
          testCount == 0 ? 0 : (double) testsDone / testCount);
    }
  }

  GradeProgress(Surroundings surroundings, int jobs, CourseRubric rubric) {
    this.rubric = rubric;
    this.surroundings = surroundings;
    this.statusLine = new Progress(surroundings);
    this.jobs = jobs;
  }

  @Override
  public void roundBegins(int submissions, Runnable stop) {
    submissionCount = submissions;
    ctrlC = new Interruption(stop, STOP_TIMEOUT_SECONDS);
  }

  @Override
  public void stopped() {
    statusLine.clear();
    surroundings.err().println("lab grade: stopped; the same command continues from here");
  }

  @Override
  public void roundEnds() {
    statusLine.close();
    if (ctrlC != null) {
      ctrlC.close();
    }
  }

  @Override
  public void begins(Submission submission) {
    startedCount++;
    running.put(submission.name(), new RunningSubmission(System.nanoTime(), 0, 0));
    updateStatusLine();
  }

  @Override
  public void progresses(Submission submission, int done, int total) {
    running.computeIfPresent(
        submission.name(), (_, old) -> new RunningSubmission(old.startNanos(), done, total));
    updateStatusLine();
  }

  @Override
  public void ended(GradeResult result, Duration time) {
    running.remove(result.submission());
    finishedCount++;
    if (result.parts().stream().anyMatch(GradeResult.PartResult::wasRun)) {
      durations.add(time);
    }
    statusLine.clear();
    surroundings.out().println(row(result, time));
    surroundings.out().flush();
    updateStatusLine();
  }

  private String row(GradeResult result, Duration time) {
    SafetyVerdict safety = result.safety(rubric);
    String row =
        "%-20s %5d / %-5d %4d s"
            .formatted(
                PrintableNames.shorten(result.submission()),
                safety.earned(),
                result.points(),
                time.toSeconds());
    if (result.status() == GradeResult.Status.GRADED) {
      String limit =
          safety.cost() == 0
              ? ""
              : ", limited to %d %% from %d".formatted(safety.share(), result.earned());
      return safety.isUnsafe() ? row + "  unsafe" + limit : row;
    }
    String status = result.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    String note = row + "  " + status + ": ";
    int room = surroundings.outTerminal() ? COLUMNS - note.length() : Integer.MAX_VALUE;
    return note + PrintableNames.shorten(result.shortReason(), Math.max(MIN_REASON_LENGTH, room));
  }

  private void updateStatusLine() {
    List<TimeLeft.Running> progress =
        running.values().stream().map(RunningSubmission::progress).toList();
    String timeLeft =
        TimeLeft.estimate(durations, progress, submissionCount - startedCount, jobs)
            .map(time -> "  " + format(time) + " left")
            .orElse("");
    String names =
        running.entrySet().stream()
            .limit(MAX_STATUS_NAMES)
            .map(entry -> nameWithPercent(entry.getKey(), entry.getValue()))
            .collect(Collectors.joining(", "));
    statusLine.now("%d of %d%s  %s".formatted(finishedCount, submissionCount, timeLeft, names));
  }

  private static String nameWithPercent(String name, RunningSubmission submission) {
    String shortName = PrintableNames.shorten(name, MAX_STATUS_NAME_LENGTH);
    return submission.testCount() == 0
        ? shortName
        : "%s %d%%".formatted(shortName, 100 * submission.testsDone() / submission.testCount());
  }

  /** Formats a duration, such as {@code 40 s}, {@code 12 min} or {@code 3 h 5 min}. */
  static String format(Duration time) {
    long seconds = time.toSeconds();
    if (seconds < 90) {
      return seconds + " s";
    }
    long minutes = (seconds + 30) / 60;
    return minutes < 60 ? minutes + " min" : minutes / 60 + " h " + minutes % 60 + " min";
  }
}
