package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import paxoslab.visualizer.drawing.canvas.Box;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.drawing.canvas.Point;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;

/**
 * Draws a what-if on the ring, for a lecture that hasn't shown the lanes. It is the slide of a note
 * that points to the message in question, the <em>target</em>.
 */
public final class WhatIfRing {
  /** Stands for the index of the target's send if there is no open question. */
  private static final int NO_QUESTION = -1;

  private final RingSlide slide;
  private final int askedSend;

  private WhatIfRing(Timeline run, int last, List<Integer> marks, int numbered, int askedSend) {
    Note note =
        new Note("", "", Collections.nCopies(numbered, ""), /* right= */ 0, "")
            .withEventIds(marks, /* newWhatIf= */ null);
    NavigableMap<Integer, Note> notes = new TreeMap<>(Map.of(last, note));
    this.slide =
        new RingSlide(run, new LectureStops(notes, notes), last, /* questionIsOpen= */ false);
    this.askedSend = askedSend;
  }

  /** The ring after the event {@code last}, with a question mark at the target, if there is one. */
  public static WhatIfRing question(Timeline run, int last, int targetSend) {
    return new WhatIfRing(run, last, List.of(targetSend), /* numbered= */ 0, targetSend);
  }

  /** The ring at the end of an outcome, with the target and the numbered events. */
  public static WhatIfRing outcome(Timeline run, int last, int targetSend, List<Integer> numbered) {
    List<Integer> marks = new ArrayList<>(numbered);
    marks.add(targetSend);
    return new WhatIfRing(run, last, marks, numbered.size(), NO_QUESTION);
  }

  public Drawing draw(DrawingOptions frame, TextMeasure measure) {
    Drawing ring = slide.draw(frame, measure);
    Pen pen = new Pen(frame.theme(), measure, /* scale= */ 1);
    pen.marks.addAll(ring.marks());
    for (ClickableMessage message : slide.messages(frame, measure)) {
      if (message.arrow().start() == askedSend) {
        drawQuestionMark(message.box(), pen);
      }
    }
    return new Drawing(ring.width(), ring.height(), ring.ground(), pen.marks);
  }

  private static void drawQuestionMark(Box label, Pen pen) {
    double radius = 0.55 * label.height();
    Point centre = new Point(label.centre().x(), label.y() - 0.8 * radius);
    pen.disc(centre, radius, pen.theme.text());
    pen.text(
        "?", centre, new Mark.Font(1.5 * radius, /* bold= */ true), pen.theme.ground(), Pen.CENTRE);
  }
}
