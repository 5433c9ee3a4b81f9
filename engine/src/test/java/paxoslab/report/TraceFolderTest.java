package paxoslab.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static paxoslab.report.Runs.failed;
import static paxoslab.report.Runs.finding;
import static paxoslab.report.Runs.lesson;
import static paxoslab.report.Runs.passed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;

class TraceFolderTest {
  @TempDir private Path directory;

  private final LessonMethod lesson = lesson("A01", "One proposer", 1);

  private List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(Files::isRegularFile)
          .map(f -> f.getFileName().toString())
          .sorted()
          .toList();
    }
  }

  @Test
  void keepsTheFailingRunThatTheReportTellsOf() throws IOException {
    TraceFolder folder = new TraceFolder(directory);

    folder.put(failed(lesson, finding("agreement", "x", null)), false);

    assertThat(names()).containsExactly("A01-2.jsonl");
    assertThat(folder.traceOf(lesson)).contains(directory.resolve("A01-2.jsonl"));
    assertThat(TraceReader.read(directory.resolve("A01-2.jsonl")).trace().header().seed())
        .isEqualTo(2);
  }

  /** Fails at the last of 100 events, which take about 100,000 bytes. */
  private static LessonResult large(LessonMethod test) {
    Trace small = Runs.run(test, 1, 100, finding("agreement", "x", null).at(99, 0)).trace();
    List<TraceEvent> events =
        IntStream.range(0, 100)
            .<TraceEvent>mapToObj(id -> new TraceEvent.Caption(id, id, "x".repeat(1_000)))
            .toList();
    Trace trace = new Trace(small.header(), List.of(), events, small.findings());
    return new LessonResult(test, List.of(new SeedRun(trace, 100, 0)));
  }

  @Test
  void tracesShareALimitAndTheReportSaysWhichAreAbbreviated() throws IOException {
    TraceFolder folder = new TraceFolder(directory, 220_000);
    LessonResult first = large(lesson);
    LessonResult second = large(lesson("A02", "One proposer", 1));

    folder.put(first, false);
    folder.put(second, false);

    Path abbreviated = directory.resolve("A02-1.jsonl");
    assertThat(Files.size(directory.resolve("A01-1.jsonl"))).isGreaterThan(100_000);
    assertThat(Files.size(abbreviated)).isLessThan(20_000);
    String notice = TraceReader.header(abbreviated).omitted().notice().orElseThrow();
    Report report =
        new Report(Palette.PLAIN, new RunAgain(directory, directory, "skeleton"), folder::traceOf);
    assertThat(report.failure(first)).contains("--at 99").doesNotContain("omits");
    assertThat(report.failure(second)).containsIgnoringWhitespaces(notice).doesNotContain("--at");
  }

  @Test
  void tracesOfAnyNumberOfFailuresStayWithinTheLimit() throws IOException {
    TraceFolder folder = new TraceFolder(directory, 220_000);
    for (int test = 10; test < 50; test++) {
      folder.put(large(lesson("A" + test, "One proposer", 1)), false);
    }

    assertThat(names().stream().mapToLong(name -> directory.resolve(name).toFile().length()).sum())
        .isBetween(200_000L, 220_000L);
  }

  @Test
  void keepsAllRunsWhereAsked() throws IOException {
    new TraceFolder(directory).put(passed(lesson), true);

    assertThat(names()).containsExactly("A01-1.jsonl", "A01-2.jsonl");
  }

  @Test
  void removesWhatEarlierRunsOfTheLessonLeft() throws IOException {
    new TraceFolder(directory).put(passed(lesson), true);
    for (String name : List.of(".A01-2.jsonl.77.partial", "A011-1.jsonl", "my.jsonl")) {
      Files.createFile(directory.resolve(name));
    }

    new TraceFolder(directory).put(passed(lesson), false);

    assertThat(names()).containsExactly("A011-1.jsonl", "my.jsonl");
  }

  @Test
  void keepsTheEarlierRunIfTheNewOneCannotBeWritten() throws IOException {
    new TraceFolder(directory).put(passed(lesson), true);
    Files.delete(directory.resolve("A01-2.jsonl"));
    // A file can't replace a folder that holds something.
    Files.createDirectories(directory.resolve("A01-2.jsonl/full"));

    LessonResult result = failed(lesson, finding("agreement", "x", null));
    assertThatThrownBy(() -> new TraceFolder(directory).put(result, false))
        .isInstanceOf(IOException.class);

    assertThat(directory.resolve("A01-1.jsonl")).exists();
  }
}
