package paxoslab.visualizer.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import paxoslab.config.ProjectRoot;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.drawing.canvas.Theme;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.FindingCaptions;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.sample.StoreSample;
import paxoslab.visualizer.sample.TraceBuilder;
import paxoslab.visualizer.steps.Steps;

/** The page that replays a run, in a real browser where there is one. */
@Tag("slow")
class ReplayPageTest {
  private static final List<Path> BROWSERS =
      List.of(
          Path.of("/usr/bin/chromium"),
          Path.of("/usr/bin/chromium-browser"),
          Path.of("/usr/bin/google-chrome"));

  private final Trace run = Samples.brokenPromise();
  private final Timeline timeline = new Timeline(run);
  private @Nullable Notes lecture;
  @TempDir Path directory;

  private String page() throws IOException {
    return page(run);
  }

  private String page(Trace run) throws IOException {
    Path file = directory.resolve("run.html");
    new RunExporter(
            new Timeline(run, lecture),
            new SnapshotOptions(TraceEvent.NONE, 1280, 720, Theme.LIGHT))
        .write(RunSources.NONE, ExportKind.HTML, file, _ -> {});
    return Files.readString(file);
  }

  @Test
  void pageLoadsNothingAndNamesItsRun() throws IOException {
    assertThat(page())
        .contains("<title>A07 ")
        .contains("<html lang=\"en\" class=\"light\">")
        .doesNotContain("@PAGE@", "src=", "href=", "url(", "import ");
  }

  @Test
  void studentTextCannotCloseTheScriptElement() throws IOException {
    List<TraceEvent> events = new java.util.ArrayList<>(run.events());
    events.add(
        new TraceEvent.Log(
            events.size(), 9_000_000, 0, "</script><b>", null, null, TraceEvent.NONE, null));
    Trace evil = new Trace(run.header(), List.of(), events, List.of());
    Path file = directory.resolve("evil.html");
    new RunExporter(new Timeline(evil), SnapshotOptions.DEFAULT)
        .write(RunSources.NONE, ExportKind.HTML, file, _ -> {});
    assertThat(Files.readString(file)).doesNotContain("</script><b>");
    assertThat(Pattern.compile("</script>").matcher(Files.readString(file)).results()).hasSize(2);
  }

  @Test
  void aPlaceholderInStudentTextIsNotReplaced() throws IOException {
    String text = "@PAGE@ and @INKS@";
    List<Finding> findings =
        List.of(
            new Finding(
                ViolatedRule.withId("promise-kept"), Severity.HARD, 0, 0, text, List.of(), null));

    assertThat(page(new Trace(run.header(), List.of(), run.events(), findings))).contains(text);
  }

  /** The page of the broken promise when it opens, and after some keys. */
  private static List<String> seen = List.of();

  private String seen(int step) throws Exception {
    if (seen.isEmpty()) {
      seen =
          domsAfter(
              run,
              "",
              "",
              press("Home ArrowRight ArrowRight ArrowRight ArrowLeft"),
              press("End"),
              press("Home v"),
              "slider.value = 1; slider.oninput();");
    }
    return seen.get(step);
  }

  @Test
  void thePageOpensAtTheViolation() throws Exception {
    assertThat(caption(seen(0))).isEqualTo(Evidence.of(timeline).verdict());
  }

  @Test
  void keysStepToTheEndAndBackAndToTheBrokenRule() throws Exception {
    Steps steps = Steps.of(timeline, LectureStops.NONE, RunSources.NONE);
    assertThat(caption(seen(1))).isEqualTo(steps.get(2).text().sentence());
    assertThat(caption(seen(2))).isEqualTo(Evidence.of(timeline).verdict());
    assertThat(caption(seen(3))).isEqualTo(Evidence.of(timeline).verdict());
  }

  @Test
  void browserDrawsTheMarksOfTheEvent() throws Exception {
    String svg = picture(seen(1));
    assertThat(Pattern.compile("<(rect|path|text|circle) ").matcher(svg).results())
        .hasSizeGreaterThan(20);
    assertThat(svg).contains(">p0</text>", ">p2</text>", ">accept 3 \"a\"</text>");
  }

  @Test
  void theHeadingHasNumberedProofPointsAndTheQuestionAppearsBelow() throws Exception {
    String question = "<h2>What is the highest ballot";
    assertThat(seen(3))
        .containsSubsequence(
            ">p1 broke its promise<",
            "1</i> p1 promised ballot 5",
            "2</i> p1 then accepted ballot 3",
            question);
    assertThat(seen(1)).doesNotContain(question);
  }

  @Test
  void theSliderCountsSteps() throws Exception {
    Steps steps = Steps.of(timeline, LectureStops.NONE, RunSources.NONE);
    assertThat(seen(4)).contains("max=\"" + (steps.size() - 1) + "\"");
    assertThat(caption(seen(4))).isEqualTo(steps.get(1).text().sentence());
  }

  @Test
  void theVerdictDoesNotMoveThePicture() throws Exception {
    Matcher top = Pattern.compile("data-top=\"\\d+\"").matcher(seen(4));
    assertThat(top.find()).isTrue();
    assertThat(seen(0)).contains(top.group());
  }

  @Test
  void theBarFitsIntoANarrowWindow() throws Exception {
    assertThat(seen(0)).contains("data-overflows=\"false\"");
  }

  // ---- what clients do with a key ----

  @Test
  void aStoresPageShowsTheOperationsAndTheAddressNamesTheEventToOpenAt() throws Exception {
    Timeline run = new Timeline(StoreSample.staleRead());
    int asks = Operations.of(run).all().get(1).call();
    List<String> doms = domsAfter(run.trace(), "#" + asks, "", press("v"));
    assertThat(caption(doms.get(0))).isEqualTo(new Captions(run).at(asks));
    assertThat(doms.get(1))
        .contains(">append(k, \"a\")</text>", "s result equals this stale value<");
  }

  /**
   * Makes a lecture of the broken promise: a statement, a question, and a statement before the
   * run's end.
   */
  private void writeLecture(Note.View view) throws IOException {
    lecture = Notes.of(directory.resolve("run.jsonl"));
    lecture.put(
        2,
        new Note("First", "", List.of(), 0, List.of(), "", List.of(), view, null, List.of(), null));
    lecture.put(
        14,
        new Note(
            "",
            "Who?",
            List.of("p0", "p1"),
            2,
            List.of("It is <b>slow", ""),
            "p1 is",
            List.of(),
            null,
            null,
            List.of(),
            null));
    lecture.put(24, new Note("Last"));
  }

  @Test
  void aStandaloneLectureAdvancesBySlidesAndExplainsAWrongAnswer() throws Exception {
    writeLecture(Note.View.DIAGRAM);
    List<String> doms =
        domsAfter(
            run,
            "#slide-2",
            "",
            press("1"),
            press("ArrowRight ".repeat(9)),
            click("#next"),
            click("#forward"),
            click("#shortcuts") + press("v"));

    assertThat(caption(doms.get(0))).contains("Who?", "p0", "p1").doesNotContain("slow");
    assertThat(caption(doms.get(1)))
        .contains("p1 is", "Wrong: p0 (your choice)", "It is <b>slow", "Right: p1");
    assertThat(caption(doms.get(2))).contains("Last");
    assertThat(caption(doms.get(3))).isEqualTo(new Captions(timeline).at(25));
    assertThat(caption(doms.get(4))).contains("First");
    assertThat(caption(doms.get(5))).as("with the letter keys turned off").contains("First");
  }

  @ParameterizedTest
  @EnumSource(Note.View.class)
  void forwardPlaysToTheNextSlideWithinSeconds(Note.View view) throws Exception {
    writeLecture(view);
    String byHand = "window.requestAnimationFrame = frame => { window.frame = frame; return 1; };";
    List<String> doms =
        domsAfter(run, "", byHand + click("#picture") + "frame(0); frame(100);", "frame(5000);");

    assertThat(doms.get(0)).contains("class=\"lecture\"", "id=\"head\">Who?<");
    assertThat(doms.get(1)).contains("class=\"lecture\"", "id=\"head\">Who?<");
    assertThat(picture(doms.get(0))).isNotEqualTo(picture(doms.get(1)));
  }

  @Tag("ci")
  @Test
  void aLongWhatIfIsReadableOnAPhone() throws IOException {
    Path file = ProjectRoot.ofProcess().resolve("docs/gallery/04-why-the-highest.jsonl");
    Timeline lecture = new Timeline(TraceFile.open(file).trace(), Notes.of(file));
    PageParts parts =
        new PageParts(
            DrawingOptions.of(1200, 470, Theme.DARK), DrawingOptions.of(358, 400, Theme.DARK));

    List<PageWhatIfs.Fate> fates = PageWhatIfs.render(lecture, parts).getFirst().fates();

    List<String> shapes = List.copyOf(parts.shapeIds.keySet());
    assertThat(fates)
        .flatMap(fate -> fate.outcome().drawings().get(1))
        .map(shapes::get)
        .anyMatch(shape -> shape.contains("font-size"))
        .noneMatch(shape -> shape.matches(".*font-size=\"(\\d|10)[.\"].*"));
  }

  @Test
  void aRunWithManyLanesHasALargerPicture() throws IOException {
    Path many = ProjectRoot.ofProcess().resolve("labs/raft/gallery/figure-8b-early-commit.jsonl");
    assertThat(page()).contains("viewBox=\"0 0 1200 473\"");
    assertThat(page(TraceFile.open(many).trace())).contains("viewBox=\"0 0 1400 551\"");
  }

  @Test
  void aQuestionWithoutAnAnswerShowsTheViolationAsItsAnswer() throws IOException {
    lecture = Notes.of(directory.resolve("run.jsonl"));
    int broken = timeline.eventOf(run.findings().getFirst());
    Note question = new Note("", "Who errs?", List.of(), 0, "");
    lecture.put(broken, question);
    String answer = Slide.at(timeline, broken, null, false).sentence();

    assertThat(Slide.at(timeline, broken, question, true).sentence()).isEqualTo("Who errs?");
    assertThat(answer).startsWith(Slide.at(timeline, broken, question, false).sentence());
    SnapshotOptions end = new SnapshotOptions(TraceEvent.NONE, 1280, 720, Theme.LIGHT);
    assertThat(new RunExporter(new Timeline(run, lecture), end).svg()).contains(answer);
    assertThat(page())
        .doesNotContain(FindingCaptions.question(run.findings().getFirst(), timeline));
  }

  private static String caption(String dom) {
    Matcher caption = Pattern.compile("id=\"caption\"[^>]*>([^<]*)<").matcher(dom);
    assertThat(caption.find()).isTrue();
    return caption.group(1).replace("&gt;", ">").replace("&lt;", "<").replace("&amp;", "&");
  }

  private static String picture(String dom) {
    return dom.substring(dom.indexOf("<svg"), dom.indexOf("</svg>"));
  }

  private static String click(String selector) {
    return "document.querySelector('%s').click();".formatted(selector);
  }

  private static String press(String keys) {
    return "for (const key of \"%s\".split(\" \").filter(k => k))".formatted(keys)
        + " document.dispatchEvent(new KeyboardEvent(\"keydown\", {key}));";
  }

  /**
   * The page of a run as the browser has it after each of these actions. All are done in one
   * browser, whose start takes longer than they do.
   */
  private List<String> domsAfter(Trace shown, String address, String... actions) throws Exception {
    Optional<Path> browser = BROWSERS.stream().filter(Files::isExecutable).findFirst();
    assumeTrue(browser.isPresent(), "no Chromium is installed: the page is not tried in a browser");
    StringBuilder script = new StringBuilder("<script>");
    script.append("const bar = document.querySelector(\"footer\"); const doms = [];");
    for (String action : actions) {
      script.append("{").append(action).append("}");
      script.append("document.body.dataset.overflows = bar.scrollWidth > bar.clientWidth;");
      script.append("document.body.dataset.top = element('picture').offsetTop;");
      script.append("doms.push(document.documentElement.outerHTML);");
    }
    script.append("const bytes = new TextEncoder().encode(JSON.stringify(doms));");
    script.append("let text = \"\"; for (const b of bytes) text += String.fromCharCode(b);");
    script.append("document.body.textContent = \"DOMS \" + btoa(text) + \" \";</script>");
    Path file = directory.resolve("pressed.html");
    Files.writeString(file, page(shown).replace("</body>", script + "</body>"));
    Process process =
        new ProcessBuilder(
                browser.get().toString(),
                "--headless",
                "--window-size=500,700",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--user-data-dir=" + directory.resolve("profile"),
                "--dump-dom",
                file.toUri() + address)
            .redirectError(directory.resolve("browser.txt").toFile())
            .start();
    String dom = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as("the browser's status").isZero();
    Matcher doms = Pattern.compile("DOMS (\\S+) ").matcher(dom);
    assertThat(doms.find()).as(dom).isTrue();
    byte[] json = Base64.getDecoder().decode(doms.group(1));
    return List.of(new Gson().fromJson(new String(json, StandardCharsets.UTF_8), String[].class));
  }

  @Test
  void aNotesTermsAndLinkStayTextAndOnlyWebAddressesAreLinked() throws IOException {
    Path notes = directory.resolve("run.jsonl.notes.json");
    String json =
"""
{"notes": [{"event": 2, "text": "A <i>(x", "terms": ["<i>(x"], "link": {"title": "<u>", "url": "%s"}}]}
""";
    Files.writeString(notes, json.formatted("https://example.org/a"));
    lecture = Notes.of(directory.resolve("run.jsonl"));
    Slide slide = Slide.at(timeline, 2, lecture.ownNote(2), false);
    assertThat(PageText.sentence(slide)).isEqualTo("A <dfn>&lt;i&gt;(x</dfn>");
    assertThat(PageText.link(slide.link().orElseThrow()))
        .contains("\"https://example.org/a\">&lt;u&gt;<");
    Files.writeString(notes, json.formatted("javascript:x"));
    assertThatThrownBy(() -> Notes.of(directory.resolve("run.jsonl")))
        .hasMessageContaining("https://");
  }

  @Test
  void theOverviewScrollsLeadsToAnInstanceAndReturnsWithHome() throws Exception {
    TraceBuilder builder = new TraceBuilder("T", "test", 3);
    IntStream.range(0, 60).forEach(seq -> builder.after(1_000).start(0, seq, "v" + seq));
    String clickLastRow =
        "[...document.querySelectorAll('.overview rect[role]')].at(-1).dispatchEvent(new MouseEvent('click', {bubbles: true}));";

    List<String> screens =
        domsAfter(
            builder.build(),
            "",
            "",
            "scroller.scrollTop = 1e6; scroller.onscroll();" + clickLastRow,
            press("Home"),
            clickLastRow);

    assertThat(caption(screens.get(1))).contains("v59").isEqualTo(caption(screens.get(3)));
    assertThat(caption(screens.get(2))).contains("60 instances").isEqualTo(caption(screens.get(0)));
  }

  @Test
  void downAndUpMoveBetweenInstancesWhoseStepsAreCountedSeparately() throws Exception {
    TraceBuilder builder = new TraceBuilder("T", "test", 3);
    IntStream.range(0, 3).forEach(seq -> builder.after(1_000).start(0, seq, "v" + seq));

    List<String> screens =
        domsAfter(
            builder.build(),
            "",
            press("ArrowDown"),
            press("ArrowDown ArrowDown"),
            press("ArrowUp"));

    assertThat(caption(screens.get(0))).contains("v0");
    assertThat(caption(screens.get(1))).contains("v2");
    assertThat(caption(screens.get(2))).contains("v1");
    assertThat(screens.get(2)).containsPattern("id=\"place\">\\D*1\\D+1\\D");
  }

  @Test
  void aShortenedPageKeepsItsOverviewAndNamesTheOmittedInstances() throws IOException {
    TraceBuilder builder = new TraceBuilder("T", "test", 3);
    List<Integer> starts =
        IntStream.range(0, 30).mapToObj(seq -> builder.after(1_000).start(0, seq, "x")).toList();
    Timeline many = new Timeline(builder.build());
    SnapshotOptions options = new SnapshotOptions(starts.get(15), 1280, 720, Theme.DARK);

    ExportedSteps kept =
        ExportedSteps.select(
            Steps.all(many, RunSources.NONE), many, RunSources.NONE, options, 4, "a page");
    HtmlExporter page =
        new HtmlExporter(
            many, RunSources.NONE, kept, EventRange.ALL.excerpt(many, 1, options.at()), options);

    assertThat(kept.numbers()).map(kept.steps()::instance).containsExactly(-1, 14, 15, 16);
    assertThat(page.page(LectureLinks.NONE, _ -> {}))
        .contains("instances 0 to 13", "instances 17 to 29");
  }
}
