package paxoslab.cli.grade;

import java.io.PrintWriter;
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
import paxoslab.wire.Brief;

/** Shows grading progress: a row per finished submission and a status line for the rest. */
final class GradeProgress implements RoundListener {
  private static final int MAX_NAMED = 5;
  private static final int LONGEST_NAME = 32;

  private static final int COLUMNS = 80;

  private static final int SHORTEST_REASON = 20;

  private static final int PATIENCE_SECONDS = 5;

  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean terminal;
  private final Progress line;
  private final int jobs;
  private final Map<String, Work> running = new LinkedHashMap<>();
  private final List<Duration> took = new ArrayList<>();
  private int ended;
  private int begun;
  private int all;
  private @Nullable Interruption ctrlC;

  private record Work(long began, int done, int of) {
    TimeLeft.Running now() {
      return new TimeLeft.Running(
          Duration.ofNanos(System.nanoTime() - began), of == 0 ? 0 : (double) done / of);
    }
  }

  GradeProgress(Surroundings surroundings, int jobs) {
    this.out = surroundings.out();
    this.terminal = surroundings.outTerminal();
    this.err = surroundings.err();
    this.line = new Progress(surroundings);
    this.jobs = jobs;
  }

  @Override
  public void roundBegins(int submissions, Runnable stop) {
    all = submissions;
    ctrlC = new Interruption(stop, PATIENCE_SECONDS);
  }

  @Override
  public void stopped() {
    line.clear();
    err.println("lab grade: stopped; the same command continues from here");
  }

  @Override
  public void roundEnds() {
    line.close();
    if (ctrlC != null) {
      ctrlC.close();
    }
  }

  @Override
  public void begins(Submission submission) {
    begun++;
    running.put(submission.name(), new Work(System.nanoTime(), 0, 0));
    show();
  }

  @Override
  public void progresses(Submission submission, int done, int total) {
    running.computeIfPresent(submission.name(), (n, work) -> new Work(work.began(), done, total));
    show();
  }

  @Override
  public void ended(GradeResult result, Duration time) {
    running.remove(result.submission());
    ended++;
    if (result.parts().stream().anyMatch(GradeResult.PartResult::wasRun)) {
      took.add(time);
    }
    line.clear();
    out.println(row(result, time));
    out.flush();
    show();
  }

  private String row(GradeResult result, Duration time) {
    String row =
        "%-20s %5d / %-5d %4d s"
            .formatted(
                shown(result.submission()), result.earned(), result.points(), time.toSeconds());
    if (result.status() == GradeResult.Status.GRADED) {
      return row;
    }
    String status = result.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    String note = row + "  " + status + ": ";
    int room = Math.max(SHORTEST_REASON, COLUMNS - note.length());
    return note + shown(result.reasonInShort(), terminal ? room : Integer.MAX_VALUE);
  }

  /**
   * Shortens a name and replaces its control characters, which could move the terminal's cursor.
   */
  static String shown(String name) {
    return shown(name, LONGEST_NAME);
  }

  /** Lists the first few names and counts the rest. */
  static String some(List<String> names) {
    int more = names.size() - MAX_NAMED;
    return line(String.join("; ", more > 0 ? names.subList(0, MAX_NAMED) : names))
        + (more > 0 ? " and " + more + " more" : "");
  }

  /** Replaces the control characters in a line that contains student-supplied names. */
  static String line(String text) {
    return shown(text, Integer.MAX_VALUE);
  }

  private static String shown(String text, int longest) {
    return Brief.fit(text.replaceAll("\\p{Cntrl}", "?"), longest);
  }

  private void show() {
    List<TimeLeft.Running> now = running.values().stream().map(Work::now).toList();
    String left =
        TimeLeft.of(took, now, all - begun, jobs)
            .map(time -> "  " + format(time) + " left")
            .orElse("");
    String at =
        running.entrySet().stream()
            .limit(3)
            .map(e -> percent(shown(e.getKey(), 12), e.getValue()))
            .collect(Collectors.joining(", "));
    line.now("%d of %d%s  %s".formatted(ended, all, left, at));
  }

  private static String percent(String name, Work work) {
    return work.of() == 0 ? name : "%s %d%%".formatted(name, 100 * work.done() / work.of());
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
