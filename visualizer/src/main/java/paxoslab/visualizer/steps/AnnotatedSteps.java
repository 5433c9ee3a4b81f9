package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.visualizer.chapters.Chapter;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.NotePlace;
import paxoslab.visualizer.playback.file.NotePlace.Picture;
import paxoslab.visualizer.playback.narration.Slide;

/**
 * A run's slides with a lecturer's annotations. An annotation of one of those slides replaces its
 * caption, and one of any other picture adds that picture where it belongs in the run. A question
 * gets a slide before its answer's.
 */
final class AnnotatedSteps implements Steps {
  private final Steps plain;
  private final NotedPictures pictures;
  private final List<Entry> entries = new ArrayList<>();

  /** For each plain slide, the number of the first entry that shows it, or asks about it. */
  private final int[] firstEntries;

  private sealed interface Entry {}

  private record Unchanged(int plainNumber) implements Entry {}

  /** {@code plainNumber} is empty for an added picture. */
  private record Annotated(Step step, NotePlace place, OptionalInt plainNumber) implements Entry {}

  AnnotatedSteps(Steps plain, NavigableMap<NotePlace, Note> annotations, NotedPictures pictures) {
    this.plain = plain;
    this.pictures = pictures;
    Map<Integer, List<Entry>> replacements = new HashMap<>();
    Map<Integer, List<Entry>> additions = new HashMap<>();
    annotations.forEach((place, note) -> {
      OptionalInt number =
          pictures.sourceOf(place) == plain ? pictures.numberOf(place) : OptionalInt.empty();
      List<Entry> slides =
          number.isPresent()
              ? replacements.computeIfAbsent(number.getAsInt(), _ -> new ArrayList<>())
              : additions.computeIfAbsent(successorOf(place), _ -> new ArrayList<>());
      slidesOf(place, note).forEach(step -> slides.add(new Annotated(step, place, number)));
    });
    this.firstEntries = new int[plain.size()];
    for (int number = 0; number < plain.size(); number++) {
      entries.addAll(additions.getOrDefault(number, List.of()));
      firstEntries[number] = entries.size();
      entries.addAll(replacements.getOrDefault(number, List.of(new Unchanged(number))));
    }
    entries.addAll(additions.getOrDefault(plain.size(), List.of()));
  }

  /** The number of the plain slide before which an added picture goes. */
  private int successorOf(NotePlace place) {
    for (int number = 0; number < plain.size(); number++) {
      int order = Integer.compare(plain.index(number), place.event());
      if (order == 0) {
        order = NotedPictures.placeOf(plain, number, Picture.STEP).compareTo(place);
      }
      if (order > 0 && !plain.get(number).isOverview()) {
        return number;
      }
    }
    return plain.size();
  }

  private List<Step> slidesOf(NotePlace place, Note note) {
    Step picture = pictures.picture(place, note);
    Slide automatic = picture.text();
    if (note.ask().isEmpty()) {
      Slide caption =
          new Slide(
              note.text(),
              Slide.Kind.STATEMENT,
              automatic.violation(),
              automatic.boxes(),
              /* correctChoice= */ 0,
              note);
      return List.of(picture.saying(caption, picture.code()));
    }
    Slide question = Slide.at(pictures.run(), picture.index(), note, /* awaitsAnswer= */ true);
    String sentence =
        Stream.of(note.answer(), note.text())
            .filter(text -> !text.isEmpty())
            .findFirst()
            .orElse(automatic.sentence());
    // Without choices, the boxes are free for the points that the picture numbers.
    Slide answer =
        note.choices().isEmpty() && !automatic.boxes().isEmpty()
            ? new Slide(
                sentence,
                Slide.Kind.STATEMENT,
                automatic.violation(),
                automatic.boxes(),
                /* correctChoice= */ 0,
                note)
            : new Slide(
                sentence,
                Slide.Kind.ANSWER,
                /* violation= */ null,
                question.boxes(),
                note.right(),
                note);
    Step before = pictures.pictureBefore(place, note);
    return List.of(before.saying(question, before.code()), picture.saying(answer, picture.code()));
  }

  /** The place of a slide's annotation, or the one that it would get. */
  NotePlace placeOf(int number) {
    return switch (entries.get(number)) {
      case Annotated annotated -> annotated.place();
      case Unchanged(int plainNumber) -> NotedPictures.placeOf(plain, plainNumber, Picture.STEP);
    };
  }

  @Override
  public OptionalInt slideOf(NotePlace place) {
    return IntStream.range(0, size())
        .filter(
            number -> entries.get(number) instanceof Annotated slide && slide.place().equals(place))
        .reduce((_, answer) -> answer);
  }

  @Override
  public OptionalInt plainNumber(int number) {
    return switch (entries.get(number)) {
      case Annotated annotated -> annotated.plainNumber();
      case Unchanged(int plainNumber) -> OptionalInt.of(plainNumber);
    };
  }

  @Override
  public boolean unfolds(Step step) {
    return annotated()
        .anyMatch(slide -> slide.step().equals(step) && pictures.unfolds(slide.place()));
  }

  private Stream<Annotated> annotated() {
    return entries.stream().filter(Annotated.class::isInstance).map(Annotated.class::cast);
  }

  @Override
  public int size() {
    return entries.size();
  }

  @Override
  public Step get(int number) {
    return switch (entries.get(number)) {
      case Annotated annotated -> annotated.step();
      case Unchanged(int plainNumber) -> plain.get(plainNumber);
    };
  }

  @Override
  public int index(int number) {
    return switch (entries.get(number)) {
      case Annotated annotated -> annotated.step().index();
      case Unchanged(int plainNumber) -> plain.index(plainNumber);
    };
  }

  @Override
  public Step atEvent(int index) {
    return plain.atEvent(index);
  }

  @Override
  public int firstStepFrom(int index) {
    int number = plain.firstStepFrom(index);
    return number < plain.size() ? firstEntries[number] : size();
  }

  @Override
  public OptionalInt stepForJumpTo(int index) {
    OptionalInt target = plain.stepForJumpTo(index);
    // The slide of a question is at an earlier event than its answer.
    return IntStream.range(0, size())
        .filter(number -> index(number) == index)
        .filter(number ->
            target.isPresent()
                ? plainNumber(number).equals(target)
                : entries.get(number) instanceof Annotated slide && slide.place().event() == index)
        .findFirst();
  }

  @Override
  public NavigableMap<Integer, Integer> instances() {
    NavigableMap<Integer, Integer> instances = new TreeMap<>();
    plain.instances().forEach((number, instance) -> instances.put(firstEntries[number], instance));
    return instances;
  }

  @Override
  public OptionalInt firstStepOf(Chapter chapter) {
    return plain.firstStepOf(chapter).stream().map(number -> firstEntries[number]).findFirst();
  }

  @Override
  public List<Slide> tallestTexts() {
    return Stream.concat(
            plain.tallestTexts().stream(), annotated().map(slide -> slide.step().text()))
        .toList();
  }

  @Override
  public boolean isLecture() {
    return plain.isLecture();
  }

  @Override
  public String listLabel(int number) {
    return plainNumber(number).stream().mapToObj(plain::listLabel).findFirst().orElse("");
  }

  @Override
  public String describePosition(int number) {
    return plainNumber(number).stream()
        .mapToObj(plain::describePosition)
        .findFirst()
        .orElse("note");
  }
}
