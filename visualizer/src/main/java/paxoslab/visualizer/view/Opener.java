package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.RunScreen;

/**
 * Opens trace files: short ones immediately, and long ones in the background. Call all methods on
 * the UI thread, which owns the fields.
 */
final class Opener {
  /** A larger file takes so long that the UI would seem to hang. */
  private static final long LONG_BYTES = 200_000;

  private final Target window;
  private final Executor background;
  private final Executor foreground;

  /** The file being read. The reading thread polls this to detect cancellation. */
  private volatile @Nullable Reading wanted;

  /** The UI that shows the opened run. */
  interface Target {
    /** Shows a run, at the event where its playhead is. */
    void show(RunScreen run);

    /**
     * Reports the file of the run just shown. {@code anywhere} is true if no event was requested.
     */
    void opened(Path path, boolean anywhere);

    void say(String text);

    /** Shows a text until the next one replaces it. */
    void progress(String text);
  }

  /** Long files are read in the background. */
  Opener(Target window, Executor background, Executor foreground) {
    this.window = window;
    this.background = background;
    this.foreground = foreground;
  }

  /**
   * Opens a file. If it can't be read, reports why and keeps the current run.
   *
   * @param at the id of the event to start at; {@link TraceEvent#NONE} for the first stop of its
   *     lecture, or else for its violation
   */
  void open(Path path, int at) {
    stop();
    // A missing file isn't checked here, because reading it gives a better error.
    Reading started = new Reading(path, path.toFile().length(), at);
    wanted = started;
    if (started.isLong()) {
      window.progress(started.progress(0, 0));
      background.execute(() -> read(started));
    } else {
      read(started);
    }
  }

  /** Cancels reading a long file; false if none was being read. */
  boolean stop() {
    Reading stopped = wanted;
    wanted = null;
    if (stopped != null) {
      window.say("Stopped reading " + stopped.path + "; shown is what was open before.");
    }
    return stopped != null;
  }

  private record Reading(Path path, long bytes, int at) {
    boolean isLong() {
      return bytes >= LONG_BYTES;
    }

    String progress(int events, long done) {
      long percent = 100 * done / Math.max(1, bytes);
      String far =
          events == 0 ? "" : String.format(Locale.ROOT, ": %,d events, %d %%", events, percent);
      return "Reading " + path + far + ". Esc stops.";
    }
  }

  private void read(Reading reading) {
    Path path = reading.path;
    try {
      TraceFile file =
          TraceFile.open(path, (events, done) -> reportProgress(reading, events, done));
      RunScreen screen = RunScreen.of(new Timeline(file.trace(), notes(path, file.trace())));
      // Finding the steps of a long run is too slow for the UI thread.
      Steps.of(screen.timeline(), LectureStops.of(screen.timeline()), screen.quotable());
      later(reading, () -> whole(reading, file, screen));
    } catch (CancellationException e) {
      // stop() has already reported this.
    } catch (IOException e) {
      String why = e.getMessage() == null ? "can't read " + path : e.getMessage();
      later(reading, () -> failed(why));
    } catch (OutOfMemoryError e) {
      String why = path + " doesn't fit into memory; LAB_JAVA_ARGS=-Xmx8g gives more";
      later(reading, () -> failed(why));
    } catch (RuntimeException | Error e) {
      later(reading, () -> failed("reading " + path + " failed: " + e));
      throw e;
    }
  }

  /**
   * The notes on a run, or null if they can't be read. The lecture reports the error when it opens
   * them.
   */
  private static @Nullable Notes notes(Path trace, Trace run) {
    try {
      return Notes.of(trace.toAbsolutePath(), run);
    } catch (IOException e) {
      return null;
    }
  }

  private void later(Reading reading, Runnable work) {
    Executor thread = reading.isLong() ? foreground : Runnable::run;
    thread.execute(
        () -> {
          if (wanted == reading) {
            work.run();
          }
        });
  }

  private boolean reportProgress(Reading reading, int events, long done) {
    later(reading, () -> window.progress(reading.progress(events, done)));
    return wanted == reading;
  }

  private void whole(Reading reading, TraceFile file, RunScreen screen) {
    wanted = null;
    int at = reading.at;
    boolean anywhere = at == TraceEvent.NONE;
    Timeline run = screen.timeline();
    int broken = Findings.main(run.trace()).map(run::indexOf).orElse(0);
    screen.playhead().seek(anywhere ? broken : run.indexAtOrBefore(at));
    window.show(screen);
    List<String> problems = new ArrayList<>(file.problems());
    int shown = screen.playhead().event().map(TraceEvent::id).orElse(at);
    if (!anywhere && shown != at) {
      problems.add("there is no event %d in %s; shown is %d".formatted(at, reading.path, shown));
    }
    window.say(String.join("\n", problems));
    window.opened(reading.path, anywhere);
  }

  private void failed(String why) {
    wanted = null;
    window.say(why);
  }
}
