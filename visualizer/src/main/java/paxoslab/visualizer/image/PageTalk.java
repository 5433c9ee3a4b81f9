package paxoslab.visualizer.image;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.steps.Step;
import paxoslab.visualizer.steps.Steps;

/** Adds the level of chapters to an exported page, with the steps that each chapter opens. */
final class PageTalk {
  /**
   * A slide or step as {@code replay.js} reads it; the components' names are its JSON keys.
   *
   * @param frame the position of its frame in {@link PageFrames#all}
   * @param place its position, such as "chapter 2 of 9"
   * @param chapter its chapter's number; 0 for the overview and for the slides after the chapters
   * @param first the first event of a chapter's slide; else its own event
   */
  record Stop(int frame, String place, int chapter, int first) {}

  /** The overview, the chapters, and a violation's proof; empty for a page without chapters. */
  final List<Stop> slides = new ArrayList<>();

  /** The steps of all chapters, as far as the page has them. */
  final List<Stop> steps = new ArrayList<>();

  /** By their numbers, the frames of the whole run's steps. */
  final Map<Integer, Integer> wholeRunFrames;

  /** For a page whose own steps are all that it has. */
  PageTalk(PageFrames frames) {
    this.wholeRunFrames = frames.frameByStep;
  }

  /**
   * Adds the frames that the page's own steps lack.
   *
   * @param own the page's own steps, which for a failing run only lead to its violation
   * @param wholeRun the steps of the whole run that fit the page
   */
  PageTalk(Timeline run, RunSources code, PageFrames frames, Steps own, ExportedSteps wholeRun) {
    this.wholeRunFrames = own == wholeRun.steps() ? frames.frameByStep : new HashMap<>();
    for (int number : wholeRun.numbers()) {
      wholeRunFrames.computeIfAbsent(number, _ -> frames.append(wholeRun.steps().get(number)));
    }

    Steps talk = Steps.talk(run, LectureStops.of(run), code);
    int plainSlides = Steps.talk(run, LectureStops.NONE, code).size();
    for (int number = 0; number < talk.size(); number++) {
      Step slide = talk.get(number);
      String place = talk.describePosition(number);
      int plainNumber = talk.plainNumber(number).orElse(-1);
      if (slide.isChapter() && !slide.asks()) {
        int first = RunChapters.of(run).spanAround(slide.index()).first();
        slides.add(new Stop(frames.append(slide), place, plainNumber, first));
        continue;
      }
      // Both sequences end with the proof and the code.
      Integer frame =
          slide.isOverview()
              ? wholeRunFrames.get(0)
              : frames.frameByStep.get(own.size() - plainSlides + plainNumber);
      int position = frame == null || slide.text().note() != null ? frames.append(slide) : frame;
      if (slide.isOverview()) {
        wholeRunFrames.put(0, position);
      }
      slides.add(new Stop(position, place, /* chapter= */ 0, slide.index()));
    }
    Steps byChapter = Steps.byChapter(run, code);
    for (int number = 1; number < byChapter.size(); number++) {
      Integer frame = wholeRunFrames.get(byChapter.numberInWholeRun(number));
      if (frame != null) {
        int event = byChapter.index(number);
        int chapter = RunChapters.of(run).containing(event).orElseThrow().number();
        steps.add(new Stop(frame, byChapter.describePosition(number), chapter, event));
      }
    }
  }
}
