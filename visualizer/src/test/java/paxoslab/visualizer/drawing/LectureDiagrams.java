package paxoslab.visualizer.drawing;

import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.narration.Slide;

/** Draws a lecture's slides in the lanes, whichever view their notes ask for. */
record LectureDiagrams(Diagram diagram, Timeline run, LectureStops stops) {
  /** The slide at a note, with the answer if the note has a question. */
  Drawing draw(DrawingOptions frame, int event) {
    Note note = stops.notes().get(event);
    return diagram.draw(
        frame,
        LectureStops.lastShownIndex(note, event, /* awaitsAnswer= */ false, run),
        Content.Lecture.at(note, /* asks= */ false, stops, run),
        Slide.at(run, event, note, /* awaitsAnswer= */ false),
        Slide.all(stops, run));
  }
}
