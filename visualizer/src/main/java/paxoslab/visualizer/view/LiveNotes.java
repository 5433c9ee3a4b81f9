package paxoslab.visualizer.view;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.file.Notes;

/**
 * Keeps the notes on a live cluster. Notes lie beside a trace, so each saves the run as far as it
 * has been watched. They share one file as long as the run only grows.
 */
final class LiveNotes {
  private final ClusterScreen screen;
  private @Nullable Saved last;

  private record Saved(Trace run, Notes notes) {
    boolean isContinuedBy(Trace later) {
      int length = run.events().size();
      return run.header().hasSameOrigin(later.header())
          && length <= later.events().size()
          && later.events().subList(0, length).equals(run.events());
    }
  }

  LiveNotes(ClusterScreen screen) {
    this.screen = screen;
  }

  NoteTarget targetAt(NotePlace place, ClusterPlayer player) {
    LiveSession session = player.session().orElseThrow();
    long watchedMicros = (long) player.watchedUntil();
    Saved earlier =
        last != null && last.isContinuedBy(player.run().timeline().trace()) ? last : null;
    Note blank = new Note("");
    return new NoteTarget(
        "Note on this moment",
        earlier == null ? blank : earlier.notes().annotations().getOrDefault(place, blank),
        /* allowsQuestion= */ true,
        note ->
            screen.runner.submit(
                "Saving …",
                () ->
                    save(
                        session.run(watchedMicros),
                        earlier == null
                            ? screen.liveRuns.newFile(session)
                            : earlier.notes().trace(),
                        place,
                        note),
                this::announce));
  }

  private Saved save(Trace run, Path file, NotePlace place, @Nullable Note note)
      throws IOException {
    TraceWriter.write(file, run);
    Notes notes = Notes.of(file, run);
    notes.annotate(place, note == null || note.isBookmark() ? null : note);
    screen.liveRuns.addRecent(file);
    return new Saved(run, notes);
  }

  private void announce(Saved saved) {
    last = saved;
    screen.say(
        "The run is saved with your note. To present it: "
            + screen.liveRuns.command("view", saved.notes().trace()));
  }
}
