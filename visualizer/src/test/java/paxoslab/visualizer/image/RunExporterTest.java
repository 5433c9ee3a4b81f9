package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.ImageReader;
import javax.imageio.metadata.IIOMetadataNode;
import javax.imageio.stream.ImageInputStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.image.EventRange.Excerpt;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.sample.LongSample;
import paxoslab.visualizer.sample.Samples;

@Tag("slow")
class RunExporterTest {
  @TempDir Path directory;

  @Test
  void aPictureHasTheSizeAskedForAndLeavesNothingElse() throws IOException {
    Path file = directory.resolve("new/run.png");
    new RunExporter(
            new Timeline(Samples.healthy()),
            new SnapshotOptions(TraceEvent.NONE, 1280, 720, Theme.LIGHT))
        .write(RunSources.NONE, ExportKind.PNG, file, percent -> {});

    BufferedImage image = ImageIO.read(file.toFile());
    assertThat(image.getWidth()).isEqualTo(1280);
    assertThat(image.getHeight()).isEqualTo(720);
    try (Stream<Path> files = Files.list(file.getParent())) {
      assertThat(files).containsExactly(file);
    }
  }

  @Test
  void withoutAnEventTheFirstFindingIsShown() {
    BufferedImage image =
        new RunExporter(new Timeline(Samples.brokenPromise()), SnapshotOptions.DEFAULT).image();
    assertThat(pixels(image, Theme.DARK.violation())).isGreaterThan(1000);
  }

  /** A copy of a lecture whose slides draw the lanes instead of the ring. */
  private Path inLanes(String lecture) throws IOException {
    Path original = ProjectRoot.ofProcess().resolve(lecture);
    String notes = Files.readString(Path.of(original + ".notes.json"));
    Files.writeString(
        directory.resolve("lecture.jsonl.notes.json"), notes.replace("\"cluster\"", "\"diagram\""));
    return Files.copy(original, directory.resolve("lecture.jsonl"));
  }

  @Test
  void aLecturesPdfHasAPageForEachQuestionAndOneForItsAnswer() throws IOException {
    Path run = ProjectRoot.ofProcess().resolve("docs/gallery/03-why-promises.jsonl");
    Path file = directory.resolve("talk.pdf");
    Note question = Notes.of(run).all().get(41);

    new RunExporter(
            new Timeline(TraceFile.open(run).trace(), Notes.of(run)), SnapshotOptions.DEFAULT)
        .write(RunSources.NONE, ExportKind.PDF, file, _ -> {});

    try (PDDocument document = Loader.loadPDF(file.toFile())) {
      assertThat(document.getNumberOfPages()).isEqualTo(Notes.of(run).all().size() + 1);
      assertThat(pageText(document, 3))
          .contains(question.ask())
          .contains(question.choices())
          .doesNotContain(question.answer());
      assertThat(pageText(document, 4)).contains(question.answer(), question.why().getFirst());
    }
  }

  private static String pageText(PDDocument document, int page) throws IOException {
    PDFTextStripper stripper = new PDFTextStripper();
    stripper.setStartPage(page);
    stripper.setEndPage(page);
    return stripper.getText(document).replaceAll("\\s+", " ");
  }

  @Test
  void aRunWithALectureIsShownAtItsLastStop() throws IOException {
    Path run = inLanes("docs/gallery/06-lost-reply.jsonl");
    SnapshotOptions end = new SnapshotOptions(TraceEvent.NONE, 1280, 720, Theme.LIGHT);

    String picture =
        new RunExporter(new Timeline(TraceFile.open(run).trace(), Notes.of(run)), end).svg();

    assertThat(picture)
        .contains(
            Notes.of(run).all().lastEntry().getValue().text().substring(0, 15),
            "no reply from p1, p2");
  }

  @Test
  void aLecturesQuestionIsDrawnWithItsChoicesAndWithoutTheAnswer() throws IOException {
    Path run = ProjectRoot.ofProcess().resolve("docs/gallery/03-why-promises.jsonl");
    SnapshotOptions asked = new SnapshotOptions(41, 1280, 720, Theme.LIGHT);

    String picture =
        new RunExporter(new Timeline(TraceFile.open(run).trace(), Notes.of(run)), asked).svg();

    assertThat(picture)
        .contains(
            Notes.of(run).all().get(41).ask().substring(0, 15),
            ">1<",
            "Accept: p0 proposed it itself")
        .doesNotContain("✓", "A promise holds", "to itself: accepted");
  }

  @Test
  void whatProvesAFindingIsPaleBeforeItHappens() {
    SnapshotOptions early = new SnapshotOptions(3, 1920, 1080, Theme.DARK);
    SnapshotOptions late = SnapshotOptions.DEFAULT;
    int before =
        pixels(new RunExporter(new Timeline(Samples.brokenPromise()), early).image(), violation());
    int after =
        pixels(new RunExporter(new Timeline(Samples.brokenPromise()), late).image(), violation());
    assertThat(before).isBetween(1, after * 9 / 10);
  }

  @Test
  void aSizeThatCannotBeDrawnIsRefused() {
    assertThatThrownBy(() -> new SnapshotOptions(0, 100_000, 720, Theme.DARK))
        .hasMessage("width is 100000; use 640 to 8192 pixels");
  }

  @Test
  void aGifHasAFrameForEachStepOfItsRangeAndNoEnd() throws IOException {
    Path file = directory.resolve("run.gif");
    SnapshotOptions some =
        new SnapshotOptions(TraceEvent.NONE, 640, 360, Theme.DARK, new EventRange(3, 10), 500);
    new RunExporter(new Timeline(Samples.brokenPromise()), some)
        .write(RunSources.NONE, ExportKind.GIF, file, percent -> {});

    ImageReader reader = ImageIO.getImageReadersByFormatName("gif").next();
    try (ImageInputStream in = ImageIO.createImageInputStream(file.toFile())) {
      reader.setInput(in);
      assertThat(reader.getNumImages(true)).isEqualTo(3);
      assertThat(reader.read(1).getWidth()).isEqualTo(640);
      assertThat(attribute(reader, 0, "GraphicControlExtension", "delayTime")).isEqualTo("50");
      assertThat(attribute(reader, 2, "GraphicControlExtension", "delayTime")).isEqualTo("150");
      assertThat(attribute(reader, 0, "ApplicationExtension", "applicationID"))
          .isEqualTo("NETSCAPE");
    } finally {
      reader.dispose();
    }
  }

  @Test
  void aRangeThatIsTheWholeRunGivesTheSameGifAsNone() throws IOException {
    List<byte[]> written = new ArrayList<>();
    for (EventRange range : List.of(EventRange.ALL, new EventRange(0, 99))) {
      Path file = directory.resolve("run.gif");
      SnapshotOptions whole =
          new SnapshotOptions(TraceEvent.NONE, 640, 360, Theme.DARK, range, 500);
      new RunExporter(new Timeline(Samples.brokenPromise()), whole)
          .write(RunSources.NONE, ExportKind.GIF, file, percent -> {});
      written.add(Files.readAllBytes(file));
    }
    assertThat(written.get(1)).isEqualTo(written.get(0));
  }

  @Test
  void aGifHasTheGroundsOfItsTheme() throws IOException {
    for (Theme theme : List.of(Theme.DARK, Theme.LIGHT)) {
      Path file = directory.resolve("run.gif");
      SnapshotOptions last =
          new SnapshotOptions(TraceEvent.NONE, 640, 360, theme, new EventRange(8, 8), 500);
      new RunExporter(new Timeline(Samples.brokenPromise()), last)
          .write(RunSources.NONE, ExportKind.GIF, file, percent -> {});
      assertThat(ImageIO.read(file.toFile()).getRGB(2, 2)).isEqualTo(theme.ground());
    }
  }

  @Test
  void manyLanesOfALectureHaveRoomForTheirWords() throws IOException {
    Labs.tryLoad("raft", ProjectRoot.ofProcess());
    Path run = inLanes("labs/raft/gallery/figure-8b-early-commit.jsonl");
    SnapshotOptions options = new SnapshotOptions(TraceEvent.NONE, 1280, 720, Theme.LIGHT);
    Path file = directory.resolve("run.svg");
    Trace trace = TraceFile.open(run).trace();
    new RunExporter(new Timeline(trace, Notes.of(run)), options)
        .write(RunSources.NONE, ExportKind.SVG, file, percent -> {});
    assertThat(file).content().contains("leads term 2, with votes from ");
  }

  private static String attribute(ImageReader reader, int frame, String node, String name)
      throws IOException {
    IIOMetadataNode root =
        (IIOMetadataNode) reader.getImageMetadata(frame).getAsTree("javax_imageio_gif_image_1.0");
    return ((Element) root.getElementsByTagName(node).item(0)).getAttribute(name);
  }

  @Test
  void aRangeWithoutEventsIsRefused() {
    Timeline timeline = new Timeline(Samples.brokenPromise());
    EventRange range = new EventRange(900, TraceEvent.NONE);
    assertThatThrownBy(() -> range.excerpt(timeline, 10, TraceEvent.NONE))
        .hasMessageStartingWith("no event is from 900 until the last; events are 0 to ");
  }

  @Test
  void allEventsAreShownWhereThereIsRoom() {
    Timeline timeline = new Timeline(Samples.brokenPromise());
    Excerpt all = EventRange.ALL.excerpt(timeline, timeline.size(), TraceEvent.NONE);
    assertThat(all).isEqualTo(new Excerpt(0, timeline.size(), 0, Optional.empty()));
  }

  /** A long run in which a rule breaks at event 6,000, as some others prove. */
  private static Timeline provenBy(Integer... evidence) {
    return found("p1 broke it", evidence);
  }

  private static Timeline found(String text, Integer... evidence) {
    Trace run = LongSample.of(10_000);
    Finding finding =
        new Finding(
            ViolatedRule.withId("promise-kept"),
            Severity.HARD,
            6_000,
            1,
            text,
            List.of(evidence),
            null);
    return new Timeline(new Trace(run.header(), List.of(), run.events(), List.of(finding)));
  }

  private static Excerpt part(Timeline run, EventRange range, int at) {
    return range.excerpt(run, 1_000, at);
  }

  @Test
  void ofALongRunTheProofIsShownInTheMiddle() {
    Excerpt part = part(provenBy(5_800, 5_900, 6_000), EventRange.ALL, TraceEvent.NONE);
    assertThat(part.first()).isEqualTo(5_401);
    assertThat(part.end()).isEqualTo(6_401);
    assertThat(part.focus()).isEqualTo(6_000);
    assertThat(part.truncatedTo())
        .hasValue("events 5401 to 6400 of 10,000, around the violation at event 6000");
  }

  @Test
  void ofWhatNeverCameTheReasonIsShownAndNotTheEnd() {
    Timeline run = found("instance 0 is still undecided after 30 s of virtual time: why", 6_000);
    assertThat(part(run, EventRange.ALL, TraceEvent.NONE).focus()).isEqualTo(6_000);
  }

  @Test
  void ofALongProofItsEndIsShown() {
    Excerpt part = part(provenBy(3, 6_000), EventRange.ALL, TraceEvent.NONE);
    assertThat(part.first()).isEqualTo(5_101);
    assertThat(part.end()).isEqualTo(6_101);
  }

  @Test
  void whoAsksForAnEventSeesWhatIsAroundIt() {
    Excerpt part = part(provenBy(6_000), EventRange.ALL, 2_000);
    assertThat(part.indexes()).hasSize(1_000).contains(1_501, 2_499);
    assertThat(part.truncatedTo().orElseThrow()).contains("around event 2000");
    assertThat(part(provenBy(6_000), EventRange.ALL, 9_999).end()).isEqualTo(10_000);
    assertThat(part(provenBy(6_000), EventRange.ALL, 0).first()).isZero();
  }

  @Test
  void withoutAFindingTheEndOfTheRangeIsShownOrItsBeginningIfItHasNoEnd() {
    Timeline run = provenBy(6_000);
    assertThat(part(run, new EventRange(TraceEvent.NONE, 4_000), TraceEvent.NONE).end())
        .isEqualTo(4_001);
    Excerpt first = part(run, new EventRange(7_000, TraceEvent.NONE), TraceEvent.NONE);
    assertThat(first.first()).isEqualTo(7_000);
    assertThat(first.truncatedTo().orElseThrow()).contains("events 7000 to 7999");
  }

  @Tag("ci")
  @Test
  void onlyTheAuthorIsAdvisedOnThePartOfALongRun() throws IOException {
    Path file = directory.resolve("long.html");
    SnapshotOptions small = new SnapshotOptions(TraceEvent.NONE, 640, 360, Theme.DARK);
    Optional<String> said =
        new RunExporter(new Timeline(provenBy(5_990, 6_000).trace()), small)
            .write(RunSources.NONE, ExportKind.HTML, file, percent -> {});
    assertThat(said.orElseThrow()).contains("events 5496 to 6495 of 10,000", "--from");
    assertThat(file)
        .content()
        .doesNotContain("--from")
        .contains("What is the highest ballot that p1 had already promised")
        .contains("\"id\":5496,", "\"id\":6495,")
        .doesNotContain("\"id\":6496,");
  }

  private static int violation() {
    return Theme.DARK.violation();
  }

  private static int pixels(BufferedImage image, int argb) {
    int count = 0;
    for (int y = 0; y < image.getHeight(); y++) {
      for (int x = 0; x < image.getWidth(); x++) {
        count += image.getRGB(x, y) == argb ? 1 : 0;
      }
    }
    return count;
  }
}
