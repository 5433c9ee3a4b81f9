package paxoslab.cli.common;

import java.io.PrintWriter;
import java.util.Timer;
import java.util.TimerTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.report.GradingListener;
import paxoslab.rules.Rules;
import paxoslab.runner.LessonMethod;
import paxoslab.trace.Finding;
import paxoslab.util.LineWrap;

/**
 * One line on a terminal with the progress of a long command; it disappears when the command ends.
 */
public final class Progress implements GradingListener, AutoCloseable {
  private static final long PATIENCE_MILLIS = 2_000;
  private static final long TICK_MILLIS = 250;
  private static final String CLEAR = "\r\033[K";

  private final PrintWriter err;
  private final @Nullable Timer timer;
  private String now = "";
  private String shown = "";

  /** True if the latest state has not been shown yet. */
  private boolean stale = true;

  public Progress(Surroundings surroundings) {
    this(surroundings.err(), surroundings.errTerminal());
  }

  /** A line that appears if the command takes longer than two seconds, on a terminal. */
  public Progress(PrintWriter err, boolean terminal) {
    this.err = err;
    if (terminal) {
      timer = new Timer("lab-progress", true);
      TimerTask tick =
          new TimerTask() {
            @Override
            public void run() {
              tick();
            }
          };
      timer.schedule(tick, PATIENCE_MILLIS, TICK_MILLIS);
    } else {
      timer = null;
    }
  }

  @Override
  public void begins(LessonMethod lesson, int index, int of) {
    now("%d of %d  %s %s".formatted(index + 1, of, lesson.id(), lesson.title()));
  }

  public synchronized void now(String what) {
    now = what;
  }

  /** For a state that changes thousands of times a second: makes the text only when it is shown. */
  public synchronized void now(Supplier<String> what) {
    if (timer != null && stale) {
      now = what.get();
      stale = false;
    }
  }

  /** The line that reports a failure before the search for its explanation begins. */
  public static String verdict(String subject, Finding violation) {
    // A test's own assertion is no rule that the student could look up.
    String rule = violation.violates(Rules.LESSON) ? "" : " (" + violation.ruleId() + ")";
    String text = "%s fails%s. Looking for an explanation.".formatted(subject, rule);
    return LineWrap.hangingIndent(0, text) + "\n\n";
  }

  /** Prints the {@link #verdict} of a search, also if there is no terminal. */
  public synchronized void found(Finding violation) {
    clear();
    err.print(verdict("A run", violation));
    err.flush();
    now = "";
  }

  /** Removes the line, to make room for output; it comes back by itself. */
  public synchronized void clear() {
    if (!shown.isEmpty()) {
      err.print(CLEAR);
      err.flush();
      shown = "";
    }
  }

  private synchronized void tick() {
    stale = true;
    if (!now.equals(shown)) {
      // A line that wraps could not be cleared.
      err.print(CLEAR + now.substring(0, Math.min(now.length(), Surroundings.columns() - 1)));
      err.flush();
      shown = now;
    }
  }

  @Override
  public synchronized void close() {
    if (timer != null) {
      timer.cancel();
    }
    now = "";
    clear();
  }
}
