package paxoslab.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.report.QuietPeer;
import paxoslab.trace.Header;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;

/** The commands on a trace that exceeded its size limit. */
@Tag("slow")
class AbbreviatedTraceTest {
  private static final String TRACE = "small.jsonl";

  @TempDir private Path root;
  private Lab lab;

  /** Fails a test with peers that execute a statement every second, and stores half its trace. */
  private Header.Omitted record(String statement) throws IOException {
    lab = new Lab(root);
    String loop =
        "Env env) { env.spawn(() -> { while (true) { %s; env.sleep(java.time.Duration.ofSeconds(1)); } }); }";
    Path solution = lab.solution("busy", QuietPeer.with("Env env) {}", loop.formatted(statement)));
    assertThat(lab.run("test", "--solution", solution.toString(), "--only", "A01", "--seed", "1"))
        .isEqualTo(1);
    Path whole = root.resolve("target/lab/A01-1.jsonl");
    TraceWriter.writeWithin(
        root.resolve(TRACE), TraceReader.read(whole).trace(), Files.size(whole) / 2);
    return TraceReader.header(root.resolve(TRACE)).omitted();
  }

  @Test
  void traceWithoutDiskValuesReplaysButIsNotChecked() throws IOException {
    Header.Omitted omitted = record("env.disk().write(\"state\", \"x\".repeat(5_000))");
    assertThat(omitted.diskValues()).isTrue();
    assertThat(omitted.events()).isZero();

    assertThat(lab.run("replay", TRACE)).as(lab.out()).isZero();
    assertThat(lab.err()).contains(omitted.notice().orElseThrow()).hasLineCount(1);

    assertThat(lab.run("check", TRACE)).isEqualTo(2);
    assertThat(lab.err()).contains(TRACE).hasLineCount(1);
  }

  @Test
  void truncatedTraceReplaysToTheSameViolation() throws IOException {
    Header.Omitted omitted =
        record(
            "if (max >= 0 && env.now().getSeconds() > 9) throw new IllegalStateException(); env.log(\"x\".repeat(500))");
    assertThat(omitted.events()).isPositive();

    assertThat(lab.run("replay", TRACE)).as(lab.out()).isZero();
    assertThat(lab.err()).contains(omitted.notice().orElseThrow()).hasLineCount(1);

    assertThat(lab.run("vars", TRACE)).as(lab.err()).isZero();
    assertThat(lab.err()).contains(omitted.notice().orElseThrow());
  }
}
