package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.FileTrouble;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Evidence;
import paxoslab.visualizer.playback.Notes;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.TraceFile;

/**
 * Opens runs: a short one at once, a long one while the window goes on. All methods are called in
 * the window's thread, which alone sees the fields.
 */
final class Opener {
  /** A larger file takes so long that the window would seem to hang. */
  private static final long LONG_BYTES = 200_000;

  private final Window window;
  private final Settings settings;
  private final Executor background;
  private final Executor foreground;

  /** The file that is being read; its thread looks whether it is still wanted. */
  private volatile @Nullable Reading reading;

  interface Window {
    /** Tells how far it has got, or what is wrong; nothing if the text is empty. */
    void say(String text);

    /** Shows a run, at the event where its playhead is. */
    void show(RunScreen run);

    /**
     * The run that was shown last is this file's.
     *
     * @param anywhere true if nobody has said where to begin
     */
    void opened(Path path, boolean anywhere);

    void beside(RunScreen other);
  }

  /** Long files are read in the background. */
  Opener(Window window, Settings settings, Executor background, Executor foreground) {
    this.window = window;
    this.settings = settings;
    this.background = background;
    this.foreground = foreground;
  }

  /**
   * Opens a file; if it can't be read, says why, and what was open stays open.
   *
   * @param at the id of the event to begin at; {@link TraceEvent#NONE} for the first stop of its
   *     lecture, or else for where it fails
   */
  void open(Path path, int at) {
    start(new Reading(path, at, false));
  }

  /**
   * Reads a run to be shown beside the one that is shown, which must be whole; if it can't be read,
   * says why, and nothing else is shown. {@link #stop} and {@link #open} end that, too.
   */
  void openBeside(Path path) {
    if (reading != null && !reading.beside) {
      window.say("Still reading " + reading.path + ": compare when it is there.");
    } else {
      start(new Reading(path, TraceEvent.NONE, true));
    }
  }

  private void start(Reading started) {
    stop();
    reading = started;
    if (started.isLong()) {
      window.say(started.progress(0, 0));
      background.execute(started::run);
    } else {
      started.run();
    }
  }

  /** Reads no more of a long file; false if none was being read. */
  boolean stop() {
    Reading stopped = reading;
    reading = null;
    if (stopped != null) {
      window.say("Stopped reading " + stopped.path + "; shown is what was open before.");
    }
    return stopped != null;
  }

  private final class Reading {
    private final Path path;
    private final long bytes;
    private final int at;
    private final boolean beside;

    Reading(Path path, int at, boolean beside) {
      this.path = path;
      // Of a file that isn't there reading it tells more.
      this.bytes = path.toFile().length();
      this.at = at;
      this.beside = beside;
    }

    boolean isLong() {
      return bytes >= LONG_BYTES;
    }

    void run() {
      try {
        TraceFile file = isLong() ? TraceFile.open(path, this::read) : TraceFile.open(path);
        RunScreen screen = RunScreen.of(new Timeline(file.trace(), notes()));
        later(() -> whole(file, screen));
      } catch (CancellationException e) {
        // stop() has said so.
      } catch (IOException e) {
        later(() -> failed(e.getMessage() == null ? "can't read " + path : e.getMessage()));
      } catch (OutOfMemoryError e) {
        later(() -> failed(path + " doesn't fit into memory; LAB_JAVA_ARGS=-Xmx8g gives more"));
      } catch (RuntimeException | Error e) {
        later(() -> failed("reading " + path + " failed: " + e));
        throw e;
      }
    }

    /** The notes on the run; if they can't be read, the lecture tells why when it opens them. */
    private @Nullable Notes notes() {
      try {
        return Notes.of(path.toAbsolutePath());
      } catch (IOException e) {
        return null;
      }
    }

    private void later(Runnable work) {
      Executor window = isLong() ? foreground : Runnable::run;
      window.execute(
          () -> {
            if (reading == this) {
              work.run();
            }
          });
    }

    private boolean read(int events, long done) {
      later(() -> window.say(progress(events, done)));
      return reading == this;
    }

    private String progress(int events, long done) {
      long percent = 100 * done / Math.max(1, bytes);
      String far =
          events == 0 ? "" : String.format(Locale.ROOT, ": %,d events, %d %%", events, percent);
      return "Reading " + path + far + ". Esc stops.";
    }

    private void whole(TraceFile file, RunScreen screen) {
      reading = null;
      if (beside) {
        window.beside(screen);
        window.say(String.join("\n", file.problems()));
        return;
      }
      boolean anywhere = at == TraceEvent.NONE;
      Timeline run = screen.timeline();
      int broken = Evidence.main(run.trace()).map(run::indexOf).orElse(0);
      screen.playhead().seek(anywhere ? broken : run.indexAtOrBefore(at));
      window.show(screen);
      List<String> problems = new ArrayList<>(file.problems());
      int shown = screen.playhead().event().map(TraceEvent::id).orElse(at);
      if (!anywhere && shown != at) {
        problems.add("there is no event %d in %s; shown is %d".formatted(at, path, shown));
      }
      window.say(String.join("\n", problems));
      window.opened(path, anywhere);
      try {
        settings.addRecent(path);
      } catch (IOException e) {
        window.say("the list of runs opened last can't be kept: " + FileTrouble.inWords(e));
      }
    }

    private void failed(String why) {
      reading = null;
      window.say(why);
    }
  }
}
