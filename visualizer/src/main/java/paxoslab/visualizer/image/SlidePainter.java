package paxoslab.visualizer.image;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.cluster.ChapterSlide;
import paxoslab.visualizer.cluster.RingSlide;
import paxoslab.visualizer.cluster.StepRing;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Sketch;
import paxoslab.visualizer.drawing.canvas.TextMeasure;
import paxoslab.visualizer.drawing.panes.TitleLines;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.Snippet;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** Draws any step of a run as a whole slide, with its title and its sentence. */
final class SlidePainter {
  private final Timeline run;
  private final Steps steps;
  private final DrawingOptions frame;
  private final TextMeasure measure;
  private final Diagram diagram;
  private final LectureStops stops;

  /** The texts for which every slide keeps room, so that the picture doesn't move. */
  private final List<Slide> tallestTexts;

  SlidePainter(Timeline run, Steps steps, DrawingOptions frame, TextMeasure measure) {
    this.run = run;
    this.steps = steps;
    this.frame = frame;
    this.measure = measure;
    this.diagram = new Diagram(run, measure);
    this.stops = LectureStops.of(run);
    this.tallestTexts = steps.tallestTexts();
  }

  Drawing draw(Step step) {
    List<Slide> texts =
        Stream.concat(
                tallestTexts.stream().filter(step.text()::sharesRoomWith), Stream.of(step.text()))
            .toList();
    Snippet code = step.code();
    if (step.isOverview()) {
      return diagram.drawOverview(frame, step.text());
    } else if (code != null) {
      return diagram.drawCode(frame, step.shown(), code, step.text());
    } else if (step.isChapter() && step.text().note() == null) {
      ChapterSlide slide = ChapterSlide.at(run, step.index());
      return stack(chapterHeader(slide.chapter(), step.text()), size -> slide.draw(size, measure));
    } else if (step.diagram().isRing()) {
      return stack(
          noteHeading(step),
          size -> StepRing.draw(run, step.index(), step.diagram(), size, measure));
    } else if (step.isLectureSlide() && stops.view(step.index()) == Note.View.CLUSTER) {
      RingSlide slide = new RingSlide(run, stops, step.index(), step.asks());
      return stack(noteHeading(step), size -> slide.draw(size, measure));
    } else if (step.isLectureSlide()) {
      return stack(
          noteHeading(step),
          size ->
              diagram
                  .layOutSlide(
                      size, step.shown(), step.diagram(), /* timed= */ false, /* lit= */ null)
                  .drawing());
    }
    Diagram lanes = steps.unfolds(step) ? new Diagram(run.unfolded(), measure) : diagram;
    return lanes.draw(frame, step.shown(), step.diagram(), step.text(), texts);
  }

  private Drawing noteHeading(Step step) {
    String title =
        run.trace().header().title() + run.scenarioAt(step.index()).map(" › "::concat).orElse("");
    List<Slide> alike =
        tallestTexts.stream()
            .filter(text -> text.note() != null && text.sharesRoomWith(step.text()))
            .toList();
    return NoteHeading.draw(title, step.text(), alike, frame, measure);
  }

  private Drawing chapterHeader(Chapter chapter, Slide text) {
    // Unlike the lanes, the ring needs no smaller type for many nodes.
    double scale =
        Math.max(1, DrawingOptions.SLIDE * frame.height() / SnapshotOptions.DEFAULT.height());
    Sketch sketch = new Sketch(frame.scaled(scale / frame.scale()), measure);
    String position =
        "chapter %d of %d".formatted(chapter.number(), RunChapters.of(run).all().size());
    new TitleLines(sketch).draw(run, run.scenarioAt(chapter.span().last()), text, position);
    double height = TitleLines.atHeaderScale(sketch).px(TitleLines.SENTENCE_BASELINE + 16);
    return new Drawing(frame.width(), height, frame.theme().ground(), sketch.marks());
  }

  /** Draws a picture into the room below a header. */
  private Drawing stack(Drawing header, Function<DrawingOptions, Drawing> picture) {
    return header.above(picture.apply(frame.withHeight(frame.height() - header.height())));
  }
}
