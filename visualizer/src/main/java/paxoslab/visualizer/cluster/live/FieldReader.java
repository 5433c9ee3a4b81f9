package paxoslab.visualizer.cluster.live;

import org.jspecify.annotations.Nullable;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.RunFields;
import paxoslab.visualizer.playback.Timeline;

/**
 * Reads the nodes' fields for a player's run in the background, so that no command waits for them.
 * Until they are ready, it returns the previous run's fields, up to the point where the two runs
 * diverge. Use it on the UI thread.
 */
public final class FieldReader {
  private final ClusterPlayer player;
  private final Opener debuggers;
  private RunFields fields = RunFields.missing("Reading the fields …");

  /** The run that {@link #fields} has been adapted to. */
  private @Nullable Timeline shownRun;

  /** The run whose fields were read last, or are being read. */
  private @Nullable Timeline lastReadRun;

  private boolean isReading;

  /** Opens a run's debugger, which decides whose fields may be shown. */
  public interface Opener {
    Debugger open(Trace run) throws DebugException;
  }

  public FieldReader(ClusterPlayer player, Opener debuggers) {
    this.player = player;
    this.debuggers = debuggers;
  }

  /** The fields as far as they are known. Starts reading them if the run is new. */
  public RunFields fields() {
    Timeline run = player.run().timeline();
    if (run != shownRun) {
      fields = fields.forBranch(run);
      shownRun = run;
    }
    if (run != lastReadRun && !isReading && player.isSettled()) {
      lastReadRun = run;
      isReading = true;
      ClusterPlayer.Host host = player.host();
      host.background()
          .execute(() -> {
            RunFields result = read(run);
            host.foreground().execute(() -> finishReading(run, result));
          });
    }
    return fields;
  }

  private RunFields read(Timeline run) {
    try {
      return RunFields.read(run, debuggers.open(run.trace()));
    } catch (DebugException e) {
      return RunFields.missing(e.notice().text());
    } catch (RuntimeException | OutOfMemoryError e) {
      return RunFields.missing("The fields can't be read: " + e);
    }
  }

  private void finishReading(Timeline run, RunFields result) {
    isReading = false;
    fields = result;
    shownRun = run;
    player.host().changed();
  }
}
