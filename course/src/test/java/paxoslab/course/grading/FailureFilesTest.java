package paxoslab.course.grading;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.results.GradeResult.FailureReport;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.results.GradedBug;
import paxoslab.course.results.GradedPart;
import paxoslab.course.rubric.SeedKind;
import paxoslab.explore.ShrinkResult;
import paxoslab.graded.GradedSuite;
import paxoslab.report.Grading;
import paxoslab.report.Palette;
import paxoslab.report.Report;
import paxoslab.report.RunAgain;
import paxoslab.report.ScoredBug;
import paxoslab.rules.Severity;
import paxoslab.rules.ViolatedRule;
import paxoslab.rules.ViolationCause;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

class FailureFilesTest {
  @TempDir private Path folder;

  private static Finding finding(String rule, String line, @Nullable String cause) {
    String text = rule + " broke.";
    return new Finding(
            ViolatedRule.withId(rule),
            Severity.HARD,
            0,
            0,
            text,
            List.of(),
            Location.parse("PaxosPeer.java:" + line))
        .because(cause == null ? null : ViolationCause.withId(cause));
  }

  private static LessonResult failed(String id, Finding found, @Nullable Finding shortened) {
    LessonMethod lesson =
        GradedSuite.lessons().stream()
            .filter(test -> test.id().equals(id))
            .map(test -> test.with(5, 1, false, test.bounds()))
            .findFirst()
            .orElseThrow();
    ShrinkResult shortest =
        shortened == null ? null : new ShrinkResult(trace(id, shortened), 9, true);
    return new LessonResult(lesson, List.of(new SeedRun(trace(id, found), 90, 0)), shortest);
  }

  private static Trace trace(String lesson, Finding finding) {
    Header header = new Header(lesson, "Title", 1, Map.of(), List.of(), "skeleton", "abc", 500);
    return new Trace(header, List.of(), List.of(), List.of(finding));
  }

  /** 30 strings that take 3 MB even when compressed. */
  private static List<String> noise() {
    Random random = new Random(1);
    byte[] bytes = new byte[100_000];
    return Stream.generate(
            () -> {
              random.nextBytes(bytes);
              return Base64.getEncoder().encodeToString(bytes);
            })
        .limit(30)
        .toList();
  }

  private FailureReport told(List<Choice> choices, List<String> written) {
    LessonResult small = failed("B01", finding("agreement", "2", null), null);
    Trace empty = small.told().orElseThrow();
    List<TraceEvent> events =
        IntStream.range(0, written.size())
            .<TraceEvent>mapToObj(id ->
                new TraceEvent.Disk(
                    id,
                    id,
                    0,
                    TraceEvent.DiskOp.WRITE,
                    "state",
                    new Value.Text(written.get(id)),
                    -1,
                    null))
            .toList();
    Header header = empty.header().with(List.of(new Header.Node("p0", "peer")));
    SeedRun run = new SeedRun(new Trace(header, choices, events, empty.findings()), 30, 0);
    return new FailureFiles(folder, GradedPart.A, Map.of())
        .describe(new LessonResult(small.lesson(), List.of(run)), SeedKind.VISIBLE)
        .failure()
        .report();
  }

  @Test
  void largeTraceIsAbbreviatedWithANotice() throws IOException {
    FailureReport told = told(List.of(), noise());

    assertThat(told.trace()).isEqualTo("B01-1.jsonl.gz");
    Path file = folder.resolve(told.trace());
    assertThat(Files.size(file)).isLessThan(2_000_000);
    String notice = TraceReader.header(file).omitted().notice().orElseThrow();
    assertThat(told.blocks().values())
        .allSatisfy(block ->
            assertThat(block)
                .containsIgnoringWhitespaces(notice)
                .doesNotContain(folder.toString()));
  }

  @Test
  void feedbackSaysIfNoTraceFits() {
    FailureReport told =
        told(noise().stream().map(key -> new Choice(key, 1)).toList(), List.of("x"));

    assertThat(told.trace()).isNull();
    assertThat(folder).isEmptyDirectory();
    assertThat(told.blocks().values()).allSatisfy(block -> assertThat(block).contains("2 MB"));
  }

  /**
   * The bugs in a results file are those of {@code ./lab test}: in the same order, with the same
   * cost. One of them looks like two in long runs, and has an effect that breaks another rule.
   */
  @Test
  void savedBugsMatchThoseInTheReport() {
    List<LessonResult> results =
        List.of(
            failed("A01", finding("not-implemented", "1", null), null),
            failed("A02", finding("not-implemented", "1", null), null),
            failed("A03", finding("not-implemented", "1", null), null),
            failed("B01", finding("promise-kept", "2", null), null),
            failed("B02", finding("agreement", "3", "promise-kept"), null),
            failed("B03", finding("agreement", "4", null), finding("agreement", "3", null)),
            failed("B04", finding("agreement", "4", null), null),
            failed("B05", finding("max-law", "5", null), null));
    FailureFiles files = new FailureFiles(folder, GradedPart.A, Map.of());
    List<PartResult> parts =
        results.stream().map(result -> files.describe(result, SeedKind.VISIBLE)).toList();
    List<GradedBug> bugs = GradedBug.groupFailures(parts);

    assertThat(bugs)
        .extracting(bug -> String.join(" ", bug.lessonIds()))
        .containsExactly("A01 A02 A03", "B01 B02 B03 B04", "B05");
    Path here = Path.of("").toAbsolutePath();
    String report =
        new Report(Palette.PLAIN, new RunAgain(here, here, "skeleton"), _ -> Optional.empty())
            .everything(new Grading("skeleton", "abc", results));
    assertThat(report.replaceAll("\\s+", " "))
        .containsSubsequence(
            Stream.concat(
                    Stream.of(ScoredBug.headline(bugs, 40)),
                    bugs.stream().flatMap(m -> Stream.of(m.failure().text(), m.cost())))
                .toList());
  }
}
