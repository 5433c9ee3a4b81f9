package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Steps;
import paxoslab.visualizer.view.run.OpenRun;

/**
 * Opens trace files: short ones immediately, and long ones in the background. Call all methods on
 * the UI thread, which owns the fields.
 */
final class TraceOpener {
  /** A larger file takes so long that the UI would seem to hang. */
  private static final long MIN_LONG_FILE_BYTES = 200_000;

  private final LabPane window;
  private final Executor background;
  private final Executor foreground;

  /** The request being read, or null. The reading thread polls this to detect cancellation. */
  private volatile @Nullable OpenRequest currentRequest;

  /**
   * Creates an opener that reads long files on {@code background}, and returns to the UI thread
   * through {@code foreground}.
   */
  TraceOpener(LabPane window, Executor background, Executor foreground) {
    this.window = window;
    this.background = background;
    this.foreground = foreground;
  }

  /**
   * Opens a file. If it can't be read, reports why and keeps the current run.
   *
   * @param startEventId the id of the event to start at; {@link TraceEvent#NONE} for the first stop
   *     of its lecture, or else for its violation
   */
  void open(Path path, int startEventId) {
    cancel();
    // A missing file isn't checked here, because reading it gives a better error.
    OpenRequest request = new OpenRequest(path, path.toFile().length(), startEventId);
    currentRequest = request;
    if (request.isLong()) {
      window.showProgress(request.progress(0, 0));
      background.execute(() -> read(request));
    } else {
      read(request);
    }
  }

  /** Cancels reading a long file; false if none was being read. */
  boolean cancel() {
    OpenRequest stopped = currentRequest;
    currentRequest = null;
    if (stopped != null) {
      window.showNotice("Stopped reading " + stopped.path + "; shown is what was open before.");
    }
    return stopped != null;
  }

  private record OpenRequest(Path path, long bytes, int startEventId) {
    boolean isLong() {
      return bytes >= MIN_LONG_FILE_BYTES;
    }

    String progress(int events, long bytesRead) {
      long percent = 100 * bytesRead / Math.max(1, bytes);
      String soFar =
          events == 0 ? "" : String.format(Locale.ROOT, ": %,d events, %d %%", events, percent);
      return "Reading " + path + soFar + ". Esc stops.";
    }
  }

  private void read(OpenRequest request) {
    Path path = request.path;
    try {
      TraceFile file =
          TraceFile.open(path, (events, bytesRead) -> reportProgress(request, events, bytesRead));
      RunSources code = RunSources.find(file.trace().header(), window.cluster.solutionName);
      OpenRun screen = OpenRun.of(new Timeline(file.trace(), readNotes(path, file)), code);
      // Fill the cache of steps here, because for a long run that is too slow for the UI thread.
      Steps.talk(screen.timeline(), LectureStops.of(screen.timeline()), screen.quotableSources())
          .get(0);
      onUiThreadUnlessCancelled(request, () -> showRun(request, file, screen));
    } catch (CancellationException _) {
      // stop() has already reported this.
    } catch (IOException e) {
      reportFailure(request, e.getMessage() == null ? "can't read " + path : e.getMessage());
    } catch (OutOfMemoryError _) {
      reportFailure(request, path + " doesn't fit into memory; LAB_JAVA_ARGS=-Xmx8g gives more");
    } catch (RuntimeException | Error e) {
      reportFailure(request, "reading " + path + " failed: " + e);
      throw e;
    }
  }

  /**
   * The notes on a run, or null if they can't be read. The lecture reports the error when it opens
   * them.
   */
  private static @Nullable Notes readNotes(Path trace, TraceFile file) {
    try {
      return Notes.of(trace.toAbsolutePath(), file);
    } catch (IOException _) {
      return null;
    }
  }

  private void onUiThreadUnlessCancelled(OpenRequest request, Runnable work) {
    Executor thread = request.isLong() ? foreground : Runnable::run;
    thread.execute(() -> {
      if (currentRequest == request) {
        work.run();
      }
    });
  }

  /** Shows the progress, and returns false if reading should stop. */
  private boolean reportProgress(OpenRequest request, int events, long bytesRead) {
    onUiThreadUnlessCancelled(
        request, () -> window.showProgress(request.progress(events, bytesRead)));
    return currentRequest == request;
  }

  private void showRun(OpenRequest request, TraceFile file, OpenRun screen) {
    currentRequest = null;
    int startEventId = request.startEventId;
    boolean atDefaultEvent = startEventId == TraceEvent.NONE;
    Timeline run = screen.timeline();
    int violationIndex = Findings.mainViolation(run.trace()).map(run::eventOf).orElse(0);
    screen.playhead().seek(atDefaultEvent ? violationIndex : run.nearestEvent(startEventId));
    window.show(screen);
    List<String> problems = new ArrayList<>(file.problems());
    int shownEventId = screen.playhead().event().map(TraceEvent::id).orElse(startEventId);
    if (!atDefaultEvent && shownEventId != startEventId) {
      problems.add(
          "there is no event %d in %s; shown is %d"
              .formatted(startEventId, request.path, shownEventId));
    }
    window.showNotice(String.join("\n", problems));
    window.onFileOpened(request.path, file.storedIds(), atDefaultEvent);
  }

  private void reportFailure(OpenRequest request, String reason) {
    onUiThreadUnlessCancelled(
        request,
        () -> {
          currentRequest = null;
          window.showNotice(reason);
        });
  }
}
