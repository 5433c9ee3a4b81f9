package paxoslab.visualizer.steps;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * The talk of a long run: its overview, a slide for each chapter, and then the proof of its
 * violation, if it has one. A chapter's slide has the chapter's number.
 */
final class ChapterSteps implements Steps {
  private final Timeline run;
  private final RunSources code;
  private final RunChapters chapters;
  private final List<Step> closingSteps;

  ChapterSteps(Timeline run, RunSources code) {
    this.run = run;
    this.code = code;
    this.chapters = RunChapters.of(run);
    this.closingSteps = ViolationSteps.closing(run, code);
  }

  private int firstClosingStep() {
    return chapters.all().size() + 1;
  }

  @Override
  public int size() {
    return firstClosingStep() + closingSteps.size();
  }

  @Override
  public Step get(int number) {
    if (number == 0) {
      return OverviewStep.of(run);
    } else if (number >= firstClosingStep()) {
      return closingSteps.get(number - firstClosingStep());
    }
    Slide text = Slide.of(chapters.text(chapters.all().get(number - 1)).sentence());
    return new Step(index(number), index(number), List.of(), text, Content.Run.CHAPTER);
  }

  @Override
  public int index(int number) {
    if (number >= firstClosingStep()) {
      return closingSteps.getFirst().index();
    }
    return number == 0 ? 0 : chapters.all().get(number - 1).span().last();
  }

  @Override
  public Step atEvent(int index) {
    return Steps.of(run, LectureStops.NONE, code).atEvent(index);
  }

  @Override
  public int firstStepFrom(int index) {
    return chapters.containing(index).map(Chapter::number).orElseGet(this::size);
  }

  @Override
  public OptionalInt stepForJumpTo(int index) {
    if (!closingSteps.isEmpty() && index == closingSteps.getFirst().index()) {
      return OptionalInt.of(firstClosingStep());
    }
    return index == 0 ? OptionalInt.of(0) : OptionalInt.empty();
  }

  @Override
  public OptionalInt firstStepOf(Chapter chapter) {
    return OptionalInt.of(chapter.number());
  }

  @Override
  public List<Slide> tallestTexts() {
    return IntStream.range(0, firstClosingStep()).mapToObj(number -> get(number).text()).toList();
  }

  @Override
  public String describePosition(int number) {
    if (number >= firstClosingStep()) {
      return get(number).code() == null ? "proof" : "code";
    }
    return number == 0 ? "overview" : "chapter %d of %d".formatted(number, chapters.all().size());
  }

  @Override
  public String listLabel(int number) {
    return get(number).isChapter() ? String.valueOf(number) : "";
  }
}
