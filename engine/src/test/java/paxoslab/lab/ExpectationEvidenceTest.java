package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.localize.BugKey;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.LabReply;

/** A failed expectation has the event that the test examined as its evidence, if there is one. */
@Tag("slow")
class ExpectationEvidenceTest {
  private static final String SERVER = "MultipaxosServer.java";
  private static final String LEARNS = "args.chosen().forEach(replica::learn);";

  @TempDir private Path folder;

  private SeedRun mutated(String file, String code, String replacement, String test)
      throws IOException {
    SeedRun run = FaultyRun.mutated(folder, "multipaxos", file, code, replacement, test);
    assertThat(run.failure().orElseThrow().kind()).isEqualTo(Finding.Kind.EXPECTATION);
    return run;
  }

  private static TraceEvent judged(SeedRun run) {
    Finding failure = run.failure().orElseThrow();
    TraceEvent event = new RunIndex(run.trace().events()).event(failure.at()).orElseThrow();
    assertThat(failure.evidence()).containsExactly(event.id());
    assertThat(failure.peer()).isEqualTo(event.peer());
    assertThat(failure.where()).isEqualTo(event.at());
    return event;
  }

  private static String type(TraceEvent reply) {
    return ((LabReply) ((TraceEvent.Reply) reply).msg()).body().type();
  }

  @Test
  void replyToAScriptedRequestIsTheEvidence() throws IOException {
    SeedRun run =
        mutated(
            SERVER, "return acceptor.accept(args);", "return new AcceptReply(false, 0);", "H07");

    assertThat(type(judged(run))).endsWith("AcceptReply");
    assertThat(judged(run).at()).asString().startsWith(SERVER);
  }

  @Test
  void arrivalOfAScriptedRequestIsTheEvidenceIfNoReplyComes() throws IOException {
    String late = "env.sleep(Duration.ofSeconds(9)); return acceptor.accept(args);";
    SeedRun run = mutated(SERVER, "return acceptor.accept(args);", late, "H07");

    assertThat(judged(run)).isInstanceOf(TraceEvent.Deliver.class);
  }

  @Test
  void messageThatTheTestLookedUpIsTheEvidence() throws IOException {
    SeedRun run = mutated(SERVER, LEARNS, "", "H03");
    Finding failure = run.failure().orElseThrow();

    assertThat(type(judged(run))).endsWith("HeartbeatReply");
    assertThat(BugKey.compute(failure)).isEqualTo(BugKey.compute(failure.withoutLines()));
  }

  @Test
  void writeThatTheTestLookedUpIsTheEvidence() {
    SeedRun run = FaultyRun.of("snapshots", "log-is-never-cut", "U01", 1);

    assertThat(judged(run)).isInstanceOf(TraceEvent.Disk.class);
  }

  @Test
  void missingMessageIsNotBlamedOnAnEarlierOne() throws IOException {
    SeedRun run = mutated(SERVER, "if (!isLeader()) {", "if (acceptor.promised() < 0) {", "H02");

    assertThat(run.failure().orElseThrow().evidence()).isEmpty();
    assertThat(run.failure().orElseThrow().line()).isNull();
  }

  @Test
  void durationIsNotBlamedOnTheMessageThatAnEarlierExpectationRead() throws IOException {
    String slow = "env.sleep(Duration.ofMillis(90)); leader.submit(command);";
    SeedRun run = mutated(SERVER, "leader.submit(command);", slow, "H04");

    assertThat(run.failure().orElseThrow().evidence()).isEmpty();
  }
}
