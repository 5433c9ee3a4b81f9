package paxoslab.visualizer.gallery;

import static java.util.Comparator.comparingInt;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareReply;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceReader;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.drawing.layout.Content;
import paxoslab.visualizer.image.SvgPainter;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.narration.Slide;

/** The shipped lectures work for a student who takes them alone. */
class LecturesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path PAXOS = ROOT.resolve(Exhibit.FOLDER);

  static List<Path> lectures() {
    return LabContents.all(ROOT).stream().flatMap(lab -> lab.galleryTraces(ROOT).stream()).toList();
  }

  private static List<Note> questions(Path lecture) throws IOException {
    return Notes.of(lecture).all().values().stream().filter(note -> !note.ask().isEmpty()).toList();
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void eachQuestionHasChoicesAndExplainsTheWrongOnes(Path lecture) throws IOException {
    for (Note question : questions(lecture)) {
      String name = lecture.getFileName() + ": " + question.ask();
      assertThat(question.answer()).as(name).isNotBlank();
      assertThat(question.choices()).as(name).hasSizeGreaterThan(1).hasSameSizeAs(question.why());
      assertThat(IntStream.rangeClosed(1, question.choices().size()))
          .filteredOn(choice -> question.why().get(choice - 1).isBlank())
          .as(name)
          .containsExactly(question.right());
    }
  }

  /** Each follows the number of its key or of its mark. */
  @ParameterizedTest
  @MethodSource("lectures")
  void noChoiceOrLabelBeginsWithADigit(Path lecture) throws IOException {
    assertThat(Notes.of(lecture).all().values())
        .flatMap(Note::choices)
        .noneMatch(choice -> choice.matches("\\d.*"));
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void aLectureEmphasizesFewTerms(Path lecture) throws IOException {
    assertThat(Notes.of(lecture).all().values()).flatMap(Note::terms).hasSizeLessThanOrEqualTo(6);
  }

  @Test
  void aHandoutsFirstLectureIsALinkToItsGallery() throws IOException {
    for (LabContents lab : LabContents.all(ROOT)) {
      assertThat(Files.readString(ROOT.resolve(lab.handout())))
          .doesNotContainPattern("Begin with [^.]*lecture]\\((?!gallery/README.md#)");
    }
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void eachStopAndMarkIsInItsRun(Path lecture) throws IOException {
    assertThat(Notes.of(lecture).warnings(TraceReader.read(lecture).trace())).isEmpty();
  }

  @Test
  void thePositionsOfCorrectChoicesFollowNoPattern() throws IOException {
    List<Integer> right = new ArrayList<>();
    for (Path lecture : lectures()) {
      questions(lecture).forEach(question -> right.add(question.right()));
    }
    int half = right.size() / 2;
    for (int position : right) {
      assertThat(Collections.frequency(right, position)).as("choice %d", position).isLessThan(half);
    }
    for (int period : List.of(1, 2, 3, 4)) {
      assertThat(IntStream.range(period, right.size()))
          .filteredOn(i -> right.get(i).equals(right.get(i - period)))
          .as("questions with the same right choice as %d earlier", period)
          .hasSizeLessThan(half);
    }
  }

  @Test
  void theGalleryPageHasTheLecturesInOrder() throws IOException {
    List<String> names =
        lectures().stream()
            .filter(run -> run.startsWith(PAXOS))
            .map(GalleryFolders::baseName)
            .toList();
    assertThat(Files.readString(PAXOS.resolve("README.md"))).containsSubsequence(names);
  }

  @Test
  void eachPaxosLectureIsLinkedFromItsHandout() throws IOException {
    for (LabContents lab : LabContents.all(ROOT)) {
      for (Path run :
          lab.galleryTraces(ROOT).stream().filter(trace -> trace.startsWith(PAXOS)).toList()) {
        String page = Files.readString(PAXOS.resolve("README.md"));
        int heading = page.lastIndexOf("### ", page.indexOf(run.getFileName().toString())) + 4;
        String title =
            page.substring(heading, page.indexOf('\n', heading)).toLowerCase(Locale.ROOT);
        String anchor = title.replaceAll("[^\\w -]", "").replace(' ', '-');
        assertThat(ROOT.resolve(lab.handout())).content().contains("README.md#" + anchor + ")");
      }
    }
  }

  @Test
  void onlyTheHighestBallotGivesTheChosenValue() throws IOException {
    List<TraceEvent> run =
        TraceReader.read(PAXOS.resolve("04b-no-other-rule.jsonl")).trace().events();
    Start start = only(Start.class, run.stream()).max(comparingInt(Start::id)).orElseThrow();
    Object chosen = firstRequest(ChooseArgs.class, run.subList(0, start.id())).v();
    List<TraceEvent> ballot = run.subList(start.id(), run.size());
    List<PrepareReply> promises =
        only(
                PrepareReply.class,
                only(DeliverReply.class, ballot.stream())
                    .map(arrival -> ((Reply) run.get(arrival.send())).msg()))
            .toList();
    List<Object> values = promises.stream().map(PrepareReply::va).toList();

    assertThat(promises).hasSize(3).allMatch(PrepareReply::ok);
    assertThat(Collections.max(promises, comparingInt(PrepareReply::na)).va()).isEqualTo(chosen);
    assertThat(firstRequest(AcceptArgs.class, ballot).v()).isEqualTo(chosen);

    assertThat(start.value()).as("its own value").hasSameClassAs(chosen).isNotEqualTo(chosen);
    assertThat(values)
        .as("any value but its own")
        .anyMatch(value -> !value.equals(start.value()) && !value.equals(chosen));
    assertThat(Collections.min(promises, comparingInt(PrepareReply::na)).va())
        .as("the lowest ballot")
        .isNotEqualTo(chosen);
    assertThat(values).first().as("the first reply").isNotEqualTo(chosen);
    assertThat(values).last().as("the last reply").isNotEqualTo(chosen);
    assertThat(values)
        .as("the most frequent value")
        .anyMatch(
            value -> Collections.frequency(values, value) > Collections.frequency(values, chosen));
  }

  private static <T> T firstRequest(Class<T> type, List<TraceEvent> events) {
    return only(type, only(Send.class, events.stream()).map(Send::msg)).findFirst().orElseThrow();
  }

  private static <T> Stream<T> only(Class<T> type, Stream<?> all) {
    return all.filter(type::isInstance).map(type::cast);
  }

  @ParameterizedTest
  @MethodSource("lectures")
  void eachTermIsEmphasizedOnItsSlide(Path lecture) throws IOException {
    for (Note note : Notes.of(lecture).all().values()) {
      String words = note.ask().isEmpty() ? note.text() : note.ask() + " " + note.answer();
      Slide slide = new Slide(words, Slide.Kind.STATEMENT, null, List.of(), 0, note);
      assertThat(slide.spans())
          .filteredOn(Slide.Span::isTerm)
          .as(words)
          .hasSameSizeAs(note.terms());
      assertThat(slide.spans().stream().map(Slide.Span::text).collect(Collectors.joining()))
          .isEqualTo(slide.sentence());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "shards, append-twice, 544, g2 has shard 0",
    "shards, append-twice, 205, not received",
    "shards, half-a-swap, 457, From g1 to c1",
    "design, two-leaders, 62, s2 claims"
  })
  void aDiagramAndItsTextAlternativeShowWhatTheCaptionNames(
      String lab, String name, int event, String fact) throws IOException {
    Path file = ROOT.resolve("labs/%s/gallery/%s.jsonl".formatted(lab, name));
    Trace trace = TraceReader.read(file).trace();
    Labs.tryLoadForDisplay(trace.header(), ROOT);
    Timeline run = new Timeline(trace, Notes.of(file, trace));
    LectureStops stops = LectureStops.of(run);
    int index = event;
    Content slide = Content.Lecture.at(stops.notes().get(index), false, stops, run);
    assertThat(
            new Diagram(run, SvgPainter.measure())
                .layOut(DrawingOptions.of(1200, 470, Theme.DARK), index, slide)
                .description())
        .contains(fact);
  }

  @Test
  void theFirstLectureOnPaxosLeadsFromTheRingToTheLanes() throws IOException {
    Path file = PAXOS.resolve("01-one-proposer.jsonl");
    Trace trace = TraceReader.read(file).trace();
    LectureStops stops = LectureStops.of(new Timeline(trace, Notes.of(file, trace)));

    assertThat(stops.notes().keySet())
        .map(stops::view)
        .startsWith(Note.View.CLUSTER)
        .contains(Note.View.DIAGRAM);
  }
}
