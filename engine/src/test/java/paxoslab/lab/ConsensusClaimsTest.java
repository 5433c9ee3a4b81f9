package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent.Send;

/** The sentences of the consensus labs claim only what the run shows. */
@Tag("ci")
class ConsensusClaimsTest {
  @TempDir private Path folder;

  @Test
  void silenceBeginsAfterTheLastVoteRequest() throws IOException {
    String asksOnceInVain =
        "others().forEach(other -> env.call(other, new VoteArgs(-1, me, 0, 0))); env.sleep(Duration.ofHours(1));";
    SeedRun run =
        FaultyRun.mutated(
            folder, "raft", "RaftServer.java", "startElection();", asksOnceInVain, "T10");
    Finding failure = run.failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("overdue-election");
    assertThat(run.trace().events())
        .filteredOn(event -> event instanceof Send && event.peer() == failure.peer())
        .isNotEmpty()
        .allMatch(send -> send.id() <= failure.at());
  }

  @Test
  void diskWithoutASnapshotIsNotSaidToHaveOne() throws IOException {
    String originalCode = "entries, commitIndex);";
    SeedRun run =
        FaultyRun.mutated(
            folder, "snapshots", "RaftServer.java", originalCode, "entries, 0);", "U01");

    assertThat(run.failure().orElseThrow().text()).contains("disk").doesNotContain("entry 0");
  }

  @Test
  void lateResendIsNotShownAsTheOnlyOne() {
    SeedRun run = FaultyRun.of("snapshots", "leader-repeats-its-snapshot", "U02", 1);
    Finding failure = run.failure().orElseThrow();
    RunIndex index = new RunIndex(run.trace().events());
    Send last = (Send) index.event(failure.at()).orElseThrow();
    long between =
        index
            .eventsBefore(last.id(), Send.class)
            .filter(send -> send.id() > failure.evidence().getFirst() && send.to() == last.to())
            .filter(send -> send.msg().equals(last.msg()))
            .count();

    assertThat(failure.steps()).anyMatch(step -> step.text().contains(" " + between + " times"));
  }

  @Test
  void earlyAnnouncementShowsTheCommitIndexOnItsArrows() throws IOException {
    String originalCode = "entries, commitIndex);";
    SeedRun run =
        FaultyRun.mutated(
            folder, "raft", "RaftServer.java", originalCode, "entries, log.size());", "T09");
    Finding failure = run.failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("majority-first");
    assertThat(failure.facts().fields()).contains("leaderCommit");
  }

  @Test
  void promiseWithoutASnapshotIsNotSaidToReportOne() throws IOException {
    SeedRun run =
        FaultyRun.mutated(
            folder, "multipaxos", "Replica.java", "return executed;", "return -1;", "H03");
    Finding failure = run.failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("highest-ballot");
    assertThat(failure.text()).doesNotContain("snapshot");
  }
}
