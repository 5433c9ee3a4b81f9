package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import paxoslab.cli.common.Lab;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultTrial;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.junit.Peers;
import paxoslab.junit.Servers;
import paxoslab.junit.Service;
import paxoslab.junit.Store;
import paxoslab.junit.Topic;
import paxoslab.report.QuietPeer;
import paxoslab.report.Tiny;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.runner.StudentTests;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.util.files.WholeFile;

/** Lessons as JUnit tests: the engine is given properties, as Maven gives them. */
@Isolated("replaces System.out and system properties")
@Tag("slow")
class MavenReportTest {
  @TempDir private Path root;
  private final Map<String, String> before = new LinkedHashMap<>();
  private final Path project = ProjectRoot.ofProcess();
  private final PrintStream console = System.out;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  @BeforeEach
  void redirect() {
    System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
    set("lab.root", root.toString());
    set("lab.trace", "");
    set("lab.brief", "true");
    set(MavenOutput.SUREFIRE_PROPERTY, "classes");
  }

  @AfterEach
  void restore() {
    System.setOut(console);
    before.forEach((name, value) -> {
      if (value == null) {
        System.clearProperty(name);
      } else {
        System.setProperty(name, value);
      }
    });
  }

  private void set(String name, String value) {
    String old = System.getProperty(name);
    if (!before.containsKey(name)) {
      before.put(name, old);
    }
    System.setProperty(name, value);
  }

  private Events play(Map<String, String> sources) throws IOException {
    return play(Tiny.class, sources);
  }

  private Events play(Class<?> lessons, Map<String, String> sources) throws IOException {
    return play(lessons, new Lab(root).solution("peer", sources).toString());
  }

  private Events play(Class<?> lessons, String solution) {
    set("lab.solution", solution);
    return EngineTestKit.engine("junit-jupiter")
        .enableImplicitConfigurationParameters(true)
        .selectors(selectClass(lessons))
        .execute()
        .testEvents();
  }

  private String printed() {
    return printed.toString(StandardCharsets.UTF_8);
  }

  @Test
  void aPassingPeerPassesEveryLesson() throws IOException {
    play(QuietPeer.sources()).assertStatistics(s -> s.succeeded(2).failed(0));

    assertThat(printed()).contains("2 of 2 tests passed  5 / 5");
    assertThat(root.resolve("target/lab/results.json")).exists();
  }

  @Test
  void aFailingPeerFailsALessonWithOneLine() throws IOException {
    Events events = play(QuietPeer.with("Math.max(max, seq)", "seq + 1"));

    events.assertStatistics(s -> s.succeeded(1).failed(1));
    assertThat(printed()).contains("FAIL  T02").contains("\n1  T02: p0's max() was wrong");
    assertThat(root.resolve("target/lab/T02-1.jsonl")).exists();
    assertThat(message(events)).contains("max()").hasLineCount(1);
  }

  @Test
  void aReportIsPrintedEvenIfItsFilesCannotBeWritten() throws IOException {
    Files.createFile(root.resolve("target")); // Its folder can't be made.

    play(QuietPeer.with("Math.max(max, seq)", "seq + 1"));

    assertThat(printed()).contains("FAIL  T02").contains("\n1  T02: p0's max() was wrong");
  }

  static class OfTwoParts {
    @Lesson(id = "Z02")
    void store(@Servers(value = 1, clients = 1) Store store) {
      store.run(Duration.ofMillis(1));
    }

    @Lesson(id = "Z03")
    void peer(@Peers(1) Cluster cluster) {
      cluster.run(Duration.ofMillis(1));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"class Draft { int }", "class Draft { double id = Math.random(); }"})
  void errorInTheClientFailsOnlyTheStoresTests(String draft) throws IOException {
    Map<String, String> files =
        new LinkedHashMap<>(
            FaultTrial.student(SolutionFinder.sources("reference", project).files()));
    files.merge("KvStoreClient.java", draft, String::concat);

    Events events = play(OfTwoParts.class, files);

    events.assertStatistics(s -> s.succeeded(1).failed(1));
    assertThat(events.succeeded().list().get(0).getTestDescriptor().getDisplayName())
        .contains("Z03");
    assertThat(printed()).contains("KvStoreClient.java:", "Z03").doesNotContain("No test ran");
  }

  static class OfAnotherLab {
    @Lesson(id = "Z01")
    void add(@Servers(value = 1, clients = 1) Service<Runnable> service) {
      service.client(0).tell(Runnable::run);
    }
  }

  @Test
  void gradedTestOfAnotherLabFailsWithItsCommand() throws IOException {
    new Lab(root).solution("labs/counter/api", Map.of("CounterLab.java", "@Lesson(id = \"Z01\")"));

    Events events = play(OfAnotherLab.class, QuietPeer.sources());

    assertThat(message(events)).contains("lab test --only Z01");
    assertThat(root.resolve("target/lab/results.json")).doesNotExist();
  }

  @Test
  void testOfAnotherLabWithoutASourceIsSkippedWithTheFolderForIt() throws IOException {
    assertThat(skipMessage()).contains("Z01", StudentTests.FOLDER);
  }

  static class PlainTests {
    private int instance;

    @BeforeEach
    void propose(Cluster cluster) {
      instance += 3;
      cluster.peer(0).start(instance, "a");
    }

    @Test
    void wrongMax(@Peers(1) Cluster cluster) {
      Assertions.assertEquals(instance + 1, cluster.peer(0).max());
    }
  }

  @Test
  void aPlainTestWithAClusterRunsAfterItsSetupAndGetsALineATraceAndAnExplanation()
      throws IOException {
    Events events = play(PlainTests.class, QuietPeer.sources());

    assertThat(message(events)).contains("<4> but was: <3>", "MavenReportTest.java:");
    assertThat(root.resolve("target/lab/MavenReportTest.PlainTests.wrongMax-1.jsonl")).exists();
    assertThat(new Lab(root).run("why", "wrongMax")).isZero();
  }

  private String skipMessage() throws IOException {
    return firstException(play(OfAnotherLab.class, QuietPeer.sources()).aborted()).getMessage();
  }

  @Test
  void studentsSourcesAreTestedInsteadOfTheEditorsClasses() throws IOException {
    // The class path has the stub, which would fail.
    new Lab(root).solution(SolutionFinder.SKELETON_SOURCES, QuietPeer.sources());

    play(Tiny.class, "skeleton").assertStatistics(s -> s.succeeded(2).failed(0));
  }

  static class OfTheStore {
    @Lesson(id = "X01", seeds = 1)
    void put(@Servers(value = 3, clients = 1) Store store) {
      store.client(0).put("key", "value");
      store.await();
    }
  }

  @ParameterizedTest
  @CsvSource({"B, reference, 1", "A B, reference, 1", "A B, own, 0"})
  void storeRunsOnTheBaseThatTheCourseGrades(String labs, String base, int passed)
      throws IOException {
    Map<String, String> files =
        new LinkedHashMap<>(SolutionFinder.sources("reference", project).files());
    new Lab(root).solution(SolutionFinder.REFERENCE_SOURCES, files);
    files.replaceAll((name, text) -> text.replace("paxoslab.reference", "paxoslab.student"));
    files.putAll(QuietPeer.sources());
    Files.writeString(
        root.resolve("course.json"),
        "{\"labs\": \"%s\", \"paxos\": \"reference\", \"base\": \"%s\"}".formatted(labs, base));

    play(OfTheStore.class, files).assertStatistics(s -> s.succeeded(passed).failed(1 - passed));
    assertThat(printed()).contains(passed + " of 1 ");
  }

  @Test
  void digitsAreTheSameInEveryLocale() throws IOException {
    Locale here = Locale.getDefault();
    Locale.setDefault(Locale.forLanguageTag("ar-EG"));
    try {
      play(QuietPeer.with("Math.max(max, seq)", "seq + 1"));
    } finally {
      Locale.setDefault(here);
    }
    assertThat(printed()).contains("1 of 2 tests passed").doesNotContainPattern("[٠-٩]");
  }

  @Test
  void inAnIdeTheMessageIsTheWholeStory() throws IOException {
    // An editor passes on the pom's properties, but has none of those that Surefire adds.
    set(MavenOutput.SUREFIRE_PROPERTY, "");

    Events events = play(QuietPeer.with("Math.max(max, seq)", "seq + 1"));

    assertThat(message(events)).contains("What broke", "The rule", "Debug it");
  }

  @Test
  void whatIsNotImplementedIsOneShortLineEvenInAnIde() throws IOException {
    set("lab.brief", "false");

    Events events =
        play(
            QuietPeer.with(
                "{ return max; }",
                "{ throw new UnsupportedOperationException(\"not implemented yet: max\"); }"));

    assertThat(message(events))
        .endsWith("]: not implemented yet: max (PaxosPeer.java:14)")
        .hasLineCount(1);
  }

  @Test
  void whatIsNotImplementedNamesItsLineOnce() throws IOException {
    Events events =
        play(
            QuietPeer.with(
                "{ return max; }",
                "{ throw new UnsupportedOperationException(\"not implemented yet: max\"); }"));

    assertThat(message(events))
        .endsWith("]: not implemented yet: max (PaxosPeer.java:14)")
        .hasLineCount(1);
  }

  @Test
  void aWrongPropertyIsToldOnceWithItsRemedy() throws IOException {
    Map<String, String> remedies =
        Map.of(
            "lab.seed", "use a whole number from 0 to",
            "lab.seeds", "use a whole number from 0 to 2147483647",
            "lab.trace", ": no such file: ");
    for (Map.Entry<String, String> remedy : remedies.entrySet()) {
      set(remedy.getKey(), remedy.getKey().equals("lab.seeds") ? "4294967296" : "gone.jsonl");

      Events events = play(QuietPeer.sources());

      events.assertStatistics(s -> s.failed(1).aborted(1));
      assertThat(message(events)).contains("-D" + remedy.getKey(), remedy.getValue());
      set(remedy.getKey(), "");
    }
  }

  @Test
  void aRunThatDoesNotNameItsSolutionIsNotReported() throws IOException {
    LessonMethod lesson = LessonMethod.in(List.of(Tiny.class)).get(0);
    Header nameless = new Header(lesson.id(), "t", 1, Map.of(), List.of(), null, null, 5);
    Trace trace = new Trace(nameless, List.of(), List.of(), List.of());
    MavenReport report = new MavenReport(new PrintStream(printed, true, StandardCharsets.UTF_8));
    report.finished(new LessonResult(lesson, List.of(new SeedRun(trace, 0, 0))));

    assertThatNullPointerException()
        .isThrownBy(report::allFinished)
        .withMessage("the replayed run has a name");
    assertThat(root.resolve("target/lab/results.json")).doesNotExist();
  }

  @Test
  void aRecordedRunIsPlayedAgainAndTheOtherLessonsAreSkipped() throws IOException {
    play(QuietPeer.with("Math.max(max, seq)", "seq + 1"));
    printed.reset();
    set("lab.trace", "target/lab/T02-1.jsonl");

    play(QuietPeer.with("Math.max(max, seq)", "seq + 1"))
        .assertStatistics(s -> s.failed(1).aborted(1).succeeded(0));

    assertThat(printed())
        .contains("one recorded run was replayed: target/lab/T02-1.jsonl\nsame trace (")
        .doesNotContain("Total");
  }

  @Test
  void aFailureHasTheStudentsFramesAndThenTheTests() throws IOException {
    Events events =
        play(
            QuietPeer.with(
                "{ max = Math.max(max, seq); }",
                "{\n max = size(null); }\n int size(List<?> none) { return none.size(); }"));

    assertThat(message(events))
        .startsWith("T02 Something is started")
        .contains("seed 1", "target/lab/T02-1.jsonl", "NullPointerException");
    assertThat(failure(events).getStackTrace())
        .extracting(StackTraceElement::toString)
        .containsExactly(
            "paxoslab.student.PaxosPeer.size(PaxosPeer.java:13)",
            "paxoslab.student.PaxosPeer.start(PaxosPeer.java:12)",
            "paxoslab.report.Tiny.unfinished(Tiny.java:20)");
  }

  @Test
  void aFailureBeforeTheTestStartsPointsAtItsFirstLine() throws IOException {
    set("lab.brief", "false");

    Events events = play(QuietPeer.with("Env env) {}", "Env env) { peers.get(9); }"));

    assertThat(message(events)).contains("T01 Nothing", "seed 1");
    assertThat(failure(events).getStackTrace())
        .extracting(StackTraceElement::toString)
        .containsExactly(
            "paxoslab.student.PaxosPeer.<init>(PaxosPeer.java:9)",
            "paxoslab.report.Tiny.nothing(Tiny.java:14)");
  }

  @Test
  void framesRevealNoLineThatTheHintsWithhold() throws IOException {
    set("lab.hints", "none");

    Events events = play(QuietPeer.with("Math.max(max, seq)", "1 / seq"));

    assertThat(failure(events).getStackTrace())
        .extracting(StackTraceElement::getFileName)
        .containsExactly("Tiny.java");
  }

  @Test
  void forbiddenCodeFailsOneTestAndIsPrintedOnce() throws IOException {
    Events events = play(QuietPeer.with("Math.max(max, seq)", "(int) System.nanoTime()"));

    events.assertStatistics(s -> s.failed(1).aborted(1));
    assertThat(message(events) + printed()).containsOnlyOnce("System.nanoTime");
    assertThat(failure(events).getSuppressed()[0].getStackTrace())
        .extracting(StackTraceElement::getLineNumber)
        .containsExactly(11);
  }

  /** Its later topic runs first, so only that test keeps the events of the bug. */
  @Topic(value = "Later", stage = 2)
  static class Later {
    @Lesson(id = "S01", points = 1, seeds = 1)
    void starts(@Peers(2) Cluster cluster) {
      cluster.peer(0).start(0, "x");
    }
  }

  @Test
  void aBugIsExplainedWithEventsInWhateverOrderItsTestsRan() throws IOException {
    set(
        "lab.solution",
        new Lab(root).solution("peer", QuietPeer.with("Math.max(max, seq)", "seq + 1")).toString());
    EngineTestKit.engine("junit-jupiter")
        .selectors(selectClass(Later.class), selectClass(Tiny.class))
        .execute();
    Lab lab = new Lab(root);

    assertThat(lab.run("why", "1")).isZero();
    assertThat(lab.out()).contains("T02", "S01", "start(0, \"x\")");
  }

  /** Through JUnit's launcher, as Maven and IDEs find tests. */
  private static List<String> discovered() {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(
                        selectClass(Tiny.class),
                        selectMethod(MavenReportTest.class, "digitsAreTheSameInEveryLocale"))
                    .build());
    return plan.getRoots().stream()
        .flatMap(engine -> plan.getDescendants(engine).stream())
        .filter(TestIdentifier::isTest)
        .map(TestIdentifier::getDisplayName)
        .toList();
  }

  @Test
  void gradedTestsAreShownByIdAndTitle() {
    assertThat(discovered()).contains("T01 Nothing happens", "digitsAreTheSameInEveryLocale()");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"T01|T01", "t|T01 T02", "t02, T01|T01 T02", "unfinished|T02", "Tiny#nothing|T01"})
  void testsAreSelectedByIdPrefixOrMethod(String only, String ids) {
    set("lab.only", only);

    assertThat(discovered())
        .map(name -> name.split(" ")[0])
        .containsExactlyInAnyOrder(ids.split(" "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"t02", "unfinished", "Tiny.unfinished", "paxoslab.report.Tiny#unfinished"})
  void whyAcceptsEachNameOfAFailedTest(String name) throws IOException {
    play(QuietPeer.with("Math.max(max, seq)", "seq + 1"));
    Lab lab = new Lab(root);

    assertThat(lab.run("why", name)).isZero();
    assertThat(lab.out()).contains("T02  Something is started");
  }

  private static String message(Events events) {
    return failure(events).getMessage();
  }

  private static Throwable failure(Events events) {
    return firstException(events.failed());
  }

  private static Throwable firstException(Events events) {
    return events.stream()
        .findFirst()
        .flatMap(e -> e.getPayload(TestExecutionResult.class))
        .flatMap(TestExecutionResult::getThrowable)
        .orElseThrow();
  }

  static class WrongMax {
    @Test
    void expectsSeven(@Peers(3) Cluster cluster) {
      Assertions.assertEquals(7, cluster.peer(0).max());
    }
  }

  @Test
  void anOwnTestsMessageNamesItsLineOnceAndTheFaults() throws IOException {
    assertThat(message(play(WrongMax.class, QuietPeer.sources())))
        .containsOnlyOnce("MavenReportTest.java:")
        .containsOnlyOnce("[")
        .endsWith("none.");
  }

  @Test
  void theCountOfOwnTestsNamesTheExampleThatDidNotRun() throws IOException {
    String path = StudentTests.FOLDER + "/ExampleTest.java";
    String example = "class ExampleTest { void decides(@Peers(3) Cluster cluster) {} }";
    WholeFile.write(root.resolve(path), example);
    Files.writeString(root.resolve(".lab-files"), DigestUtils.sha256Hex(example) + " " + path);

    LauncherFactory.create(
            LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    DiscoverySelectors.selectMethod(CourseLessons.class, CourseLessons.OWN_TESTS),
                    selectClass(OwnTestsReportTest.Students.class))
                .build(),
            new OwnTestsReport(root, System.out, true));

    assertThat(printed()).containsSubsequence("ExampleTest", "2 passed, 1 failed");
  }
}
