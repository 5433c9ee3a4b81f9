package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;

/**
 * Correct stores pass these rare schedules of the swarm tests. Each is stored as a trace without
 * events, because its seed gives another run whenever the swarm gains a fault.
 */
@Tag("ci")
class SwarmOnBasesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path STORED = ROOT.resolve("engine/src/test/resources/paxoslab/lab");
  private static final String REFERENCE = InstalledLab.REFERENCE;

  @TempDir private Path folder;

  /** Only g3a learns that a shard has arrived, and is then cut off. The others submit nothing. */
  @Test
  void idleServersLearnTheLastDecisionOfPaxos() throws IOException {
    assertThat(run("shards", "paxos", REFERENCE, "W19", 225).failure()).isEmpty();
  }

  @Test
  void anIdleRaftCommitsTheLastEntriesOfItsOldLeader() throws IOException {
    assertThat(run("shards", "raft", REFERENCE, "W19", 4047).failure()).isEmpty();
  }

  /** A follower acknowledges entries that its leader then loses in a crash. */
  @Test
  void aSnapshotMayCoverEntriesThatReplacedAcknowledgedOnes() throws IOException {
    assertThat(run("kv", "raft", REFERENCE, "J11", 428).failure()).isEmpty();
  }

  @Tag("nightly")
  @Test
  void aBareMajorityCatchesUpOnHundredsOfInstances() throws IOException {
    assertThat(run("kv", "paxos", style("kv/plain-gets"), "J11", 4290).failure()).isEmpty();
  }

  @Tag("nightly")
  @Test
  void aHistoryThatIsTooHardToCheckIsOnlyAWarning() throws IOException {
    SeedRun run = run("shards", "multipaxos", REFERENCE, "W19", 3041);
    assertThat(run.failure()).isEmpty();
    assertThat(run.advice()).extracting(Finding::ruleId).contains("undecided");
  }

  /** 300 writes on a bare majority take more events than one wait may have. */
  @Tag("nightly")
  @Test
  void hundredsOfSlowWritesStayWithinTheLimits() throws IOException {
    SeedRun run = run("shards", "paxos", style("shards/pulls"), "W19", 463);
    assertThat(run.failure()).isEmpty();
    assertThat(run.events()).isGreaterThan(200_000);
  }

  private static String style(String name) {
    return ROOT.resolve("engine/src/test/labs").resolve(name).toString();
  }

  private SeedRun run(String name, String base, String solution, String test, long seed)
      throws IOException {
    Path course = Files.writeString(folder.resolve("course.json"), "{\"on\": \"" + base + "\"}");
    InstalledLab lab = Labs.find(name, ROOT, course);
    Solution store =
        SolutionCompiler.compile(lab.sourcesWithoutBase(solution, ROOT))
            .onPeersOf(lab.compileBase(REFERENCE, ROOT));
    Path file = STORED.resolve("%s-%s-%d.jsonl.gz".formatted(name, test, seed));
    Trace stored = TraceReader.read(file).trace();
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(store, pool).replay(FaultyRun.lesson(lab, test), stored);
    }
  }
}
