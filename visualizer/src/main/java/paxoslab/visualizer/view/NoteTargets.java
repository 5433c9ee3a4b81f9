package paxoslab.visualizer.view;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import paxoslab.visualizer.cluster.ClusterDrawing;
import paxoslab.visualizer.cluster.PlaybackMoment;
import paxoslab.visualizer.cluster.live.ClusterPlayer;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.file.NotePlace.Picture;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.steps.Step;

/** Finds out what a note that is written now is about: the picture on the screen. */
record NoteTargets(LabPane window) {
  /** Opens the editor, or says why no note can be kept. */
  void openEditor() {
    (window.cluster.isShown() ? onRing() : onMainScreen()).ifPresent(window.notes::openEditor);
  }

  private Optional<NoteTarget> onMainScreen() {
    PlaybackController player = window.player;
    Notes notes = player.run().timeline().size() == 0 ? null : window.lecture.editableNotes();
    if (notes == null) {
      return Optional.empty();
    }
    player.pause();
    int event = player.index();
    NotePlace place = player.notePlace();
    Note own = notes.ownNote(event);
    boolean isOnLectureSlide = player.cursor().current().isLectureSlide();
    boolean hasLectureNote =
        own != null && !own.equals(new Note("")) && !notes.annotations().containsKey(place);
    if (isOnLectureSlide || (hasLectureNote && !player.cursor().isOnStep())) {
      Note note = Objects.requireNonNullElse(own, new Note(""));
      return Optional.of(
          new NoteTarget(
              "Note on event " + event,
              note,
              /* allowsQuestion= */ true,
              edited -> window.lecture.saveNote(event, edited)));
    }
    return Optional.of(annotation(place, notes, new Note("")));
  }

  private NoteTarget annotation(NotePlace place, Notes notes, Note blank) {
    return new NoteTarget(
        "Note on this slide",
        notes.annotations().getOrDefault(place, blank),
        place.picture() != Picture.OVERVIEW,
        edited -> window.lecture.saveAnnotation(place, edited));
  }

  private Optional<NoteTarget> onRing() {
    ClusterPlayer player = window.cluster.player();
    player.pause();
    Timeline run = player.run().timeline();
    PlaybackMoment now = player.now();
    if (now.index() < 0) {
      window.showNotice("A note needs an event, and nothing has happened yet.");
      return Optional.empty();
    }
    int micros =
        Math.clamp(
            Math.round(now.micros() - run.time(now.index())), Integer.MIN_VALUE, Integer.MAX_VALUE);
    NotePlace place = new NotePlace(now.index(), Picture.RING, /* ordinal= */ 0, micros);
    if (player.session().isPresent()) {
      return Optional.of(window.cluster.liveNotes.targetAt(place, player));
    }
    Optional<Step> step = player.currentStep();
    List<Integer> sends =
        step.map(shown -> ClusterDrawing.messagesOf(shown, run)).orElse(List.of()).stream()
            .map(Arrow::start)
            .distinct()
            .toList();
    Note blank = new Note("").withEventIds(sends, /* newWhatIf= */ null);
    boolean isAnnotated = step.filter(shown -> shown.diagram() instanceof Content.Ring).isPresent();
    return Optional.ofNullable(window.lecture.editableNotes())
        .map(notes -> annotation(isAnnotated ? window.player.notePlace() : place, notes, blank));
  }
}
