package paxoslab.visualizer.cluster.live;

import org.jspecify.annotations.Nullable;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debugger;
import paxoslab.trace.Trace;
import paxoslab.visualizer.cluster.RunFields;
import paxoslab.visualizer.playback.Timeline;

/**
 * Reads the fields of a player's run in the background, so that no command waits for them.
 * Meanwhile it shows those of the previous run, as far as the two agree. Use it on the UI thread.
 */
public final class FieldReader {
  private final ClusterPlayer player;
  private final Opener debuggers;
  private RunFields fields = RunFields.missing("Reading the fields …");

  /** The run that the fields are shown with, and the run that was read last or is being read. */
  private @Nullable Timeline shown;

  private @Nullable Timeline read;
  private boolean reading;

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
    if (run != shown) {
      fields = fields.forBranch(run);
      shown = run;
    }
    if (run != read && !reading && player.isSettled()) {
      read = run;
      reading = true;
      ClusterPlayer.Host host = player.host();
      host.background()
          .execute(
              () -> {
                RunFields result = read(run);
                host.foreground().execute(() -> adopt(run, result));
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

  private void adopt(Timeline run, RunFields result) {
    reading = false;
    fields = result;
    shown = run;
    player.host().changed();
  }
}
