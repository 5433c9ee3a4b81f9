package paxoslab.visualizer.steps;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.chapters.RunChapters;
import paxoslab.visualizer.playback.narration.Slide;

/**
 * All steps of a long run, chapter by chapter. They are the steps of {@link Steps#all}, whose order
 * differs only for Paxos peers, because it finishes one instance before it turns to the next.
 */
final class StepsByChapter implements Steps {
  private final ReplaySteps all;
  private final RunChapters chapters;

  /** For each step, its number in {@link #all}, and the reverse. */
  private final int[] numbersInAll;

  private final int[] ownNumbers;

  /** The chapters that have steps, by their first one. */
  private final NavigableMap<Integer, Chapter> chapterStarts = new TreeMap<>();

  StepsByChapter(ReplaySteps all, RunChapters chapters) {
    this.all = all;
    this.chapters = chapters;
    this.numbersInAll =
        IntStream.range(0, all.size())
            .boxed()
            .sorted(Comparator.comparingInt(this::chapterNumberOf))
            .mapToInt(Integer::intValue)
            .toArray();
    this.ownNumbers = new int[numbersInAll.length];
    int previousChapter = 0;
    for (int number = 0; number < numbersInAll.length; number++) {
      ownNumbers[numbersInAll[number]] = number;
      int chapter = chapterNumberOf(numbersInAll[number]);
      if (chapter > previousChapter) {
        chapterStarts.put(number, chapters.all().get(chapter - 1));
        previousChapter = chapter;
      }
    }
  }

  /** The overview precedes the chapters, and a violation's proof closes the last one. */
  private int chapterNumberOf(int numberInAll) {
    if (numberInAll >= all.endOfGroups()) {
      return chapters.all().size();
    }
    return numberInAll == 0
        ? 0
        : chapters.containing(all.index(numberInAll)).orElseThrow().number();
  }

  @Override
  public int size() {
    return all.size();
  }

  @Override
  public Step get(int number) {
    return all.get(numbersInAll[number]);
  }

  @Override
  public int index(int number) {
    return all.index(numbersInAll[number]);
  }

  @Override
  public Step atEvent(int index) {
    return all.atEvent(index);
  }

  @Override
  public int firstStepFrom(int index) {
    int numberInAll = all.firstStepFrom(index);
    return numberInAll < size() ? ownNumbers[numberInAll] : size();
  }

  @Override
  public OptionalInt stepForJumpTo(int index) {
    return all.stepForJumpTo(index).stream().map(number -> ownNumbers[number]).findFirst();
  }

  @Override
  public OptionalInt firstStepOf(Chapter chapter) {
    return chapterStarts.entrySet().stream()
        .filter(start -> start.getValue().number() == chapter.number())
        .mapToInt(Map.Entry::getKey)
        .findFirst();
  }

  @Override
  public int numberInWholeRun(int number) {
    return numbersInAll[number];
  }

  @Override
  public NavigableSet<Integer> sectionStarts() {
    return chapterStarts.navigableKeySet();
  }

  @Override
  public int instance(int number) {
    return number < size() ? all.instance(numbersInAll[number]) : -1;
  }

  @Override
  public List<Slide> tallestTexts() {
    return all.tallestTexts();
  }

  @Override
  public String describePosition(int number) {
    Map.Entry<Integer, Chapter> start = chapterStarts.floorEntry(number);
    String inChapter = Steps.super.describePosition(number);
    return start == null ? inChapter : "chapter " + start.getValue().number() + ", " + inChapter;
  }
}
