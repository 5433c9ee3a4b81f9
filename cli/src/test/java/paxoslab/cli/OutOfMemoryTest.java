package paxoslab.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.PrimitiveIterator;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.common.Surroundings;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceWriter;

@Tag("slow")
class OutOfMemoryTest {
  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(strings = {"check", "replay", "vars"})
  void traceThatExceedsTheHeapIsRejectedInOneLine(String command)
      throws IOException, InterruptedException {
    Path trace = root.resolve("large.jsonl.gz");
    String text = "x".repeat(100_000);
    TraceWriter.write(
        trace,
        sink -> {
          sink.header(new Header("A01", "Large", 1, Map.of(), List.of(), null, null, 1));
          for (int id = 0; id < 200; id++) {
            sink.event(new TraceEvent.Caption(id, id, text));
          }
        });
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx16m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dlab.root=" + root,
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            command,
            trace.toString());
    builder.environment().keySet().removeAll(List.of("LAB_DEBUG", "JAVA_TOOL_OPTIONS"));
    Process process = builder.redirectErrorStream(true).start();

    String output = new String(process.getInputStream().readAllBytes(), UTF_8);

    assertThat(output).hasLineCount(1).contains("lab " + command, "large.jsonl.gz", "-Xmx");
    assertThat(process.waitFor()).isEqualTo(2);
  }

  @Test
  void thrashingIsDetectedInTheFirstWindowDominatedByGarbageCollection()
      throws InterruptedException {
    // The collector's total time before and after each window.
    PrimitiveIterator.OfLong millis = LongStream.of(5, 5, 5, 5, 5, 1_000_000, 7).iterator();

    OutOfMemory.awaitThrashing(millis::nextLong, 1);

    assertThat(millis.nextLong()).isEqualTo(7);
  }

  @Test
  void otherThreadsReportAFullHeapOnceAndOtherErrorsInFull() {
    StringWriter err = new StringWriter();
    PrintWriter writer = new PrintWriter(err, true);
    OutOfMemory handler =
        new OutOfMemory(
            new Surroundings(root, root, writer, writer, false, false, Map.of(), List.of()));

    handler.uncaughtException(
        Thread.currentThread(), new CompletionException(new OutOfMemoryError()));
    handler.uncaughtException(Thread.currentThread(), new OutOfMemoryError());
    assertThat(err.toString()).hasLineCount(1).contains("-Xmx");

    handler.uncaughtException(Thread.currentThread(), new IllegalStateException("a bug"));
    assertThat(err.toString()).contains("a bug", "\tat ");
  }
}
