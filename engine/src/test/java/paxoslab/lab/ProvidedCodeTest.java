package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.rules.HostRules;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;

/** The code that connects a service to its base keeps up, whatever the styles of the two. */
@Tag("slow")
class ProvidedCodeTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final String REFERENCE = InstalledLab.REFERENCE;
  private static final String REPLICATE = "values = group.replicate(new Values());";
  private static final int TASKS = 200;

  /** Each task of s0 reads or appends, and logs only if it gets its own result. */
  private static final String BURST =
      """
      for (int i = 0; me == 0 && i < %d; i++) {
        int id = 100 + i;
        env.spawn(() -> {
          String text = "a;\\n" + id;
          if (id %% 3 == 0) {
            values.catchUp();
          } else if (!values.submit(new Operation(id, 1, Operation.Kind.APPEND, "k" + id, text))
              .value().equals(text)) {
            return;
          }
          env.log("finished");
        });
      }
      """
          .formatted(TASKS);

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"paxos, reference", "raft, reference", "raft, raft/tasks", "multipaxos, reference"})
  void waitingCommandsShareEntriesAndGetTheirOwnResults(String protocol, String base)
      throws IOException {
    InstalledLab lab = on("kv", protocol);
    SeedRun run = run(lab, store(lab, BURST), base, "J04");
    SeedRun calm = run(lab, store(lab, ""), base, "J04");

    assertThat(run.failure()).isEmpty();
    assertThat(RunIndex.eventsOfType(run.trace().events(), TraceEvent.Log.class))
        .filteredOn(line -> line.text().equals("finished"))
        .hasSize(TASKS);
    assertThat(run.remoteCalls()).isLessThan(calm.remoteCalls() + TASKS / 2);
  }

  @Test
  void unsendableCommandIsReportedAtItsOwnLineAndNotAtThatOfItsBatch() throws IOException {
    String unsendable =
        "env.spawn(() -> ((Replicated) values).submit(new java.util.HashMap<String, String>()));";
    InstalledLab lab = on("kv", "paxos");
    Sources store = store(lab, BURST + unsendable);
    String text = store.files().get("StoreServer.java");
    long line = text.substring(0, text.indexOf(unsendable) + 1).lines().count();

    Finding failure = run(lab, store, REFERENCE, "J01").failure().orElseThrow();
    assertThat(failure.ruleId()).isEqualTo(HostRules.UNSENDABLE_VALUE.id());
    assertThat(failure.where()).asString().endsWith("StoreServer.java:" + line);
  }

  /** Nine servers poll through the master's log, faster than it decides on a lossy network. */
  @Test
  void queriesThatTimeOutDoNotPileUp() throws IOException {
    InstalledLab lab = on("shards", "paxos");
    SeedRun run = run(lab, LabStyles.withoutBase("shards/pulls", lab), REFERENCE, "W12");

    assertThat(run.failure()).isEmpty();
    assertThat(run.events()).isLessThan(100_000);
  }

  /** These clients wait for s0 in each operation, and the test cuts off each server in turn. */
  @ParameterizedTest
  @CsvSource({
    "raft, raft/reference/client-asks-all.txt",
    "multipaxos, multipaxos/reference/forgets-its-leader.txt"
  })
  void clientOfTheBaseNeedNotRememberTheLeader(String protocol, String base) throws IOException {
    InstalledLab lab = on("kv", protocol);

    assertThat(run(lab, store(lab, ""), base, "J06").failure()).isEmpty();
  }

  private InstalledLab on(String lab, String protocol) throws IOException {
    String course = "{\"on\": \"" + protocol + "\"}";
    return Labs.find(lab, ROOT, Files.writeString(folder.resolve("course.json"), course));
  }

  private static Sources store(InstalledLab lab, String inConstructor) {
    Sources reference = lab.sourcesWithoutBase(REFERENCE, ROOT);
    Map<String, String> files = new TreeMap<>(reference.files());
    files.compute(
        "StoreServer.java", (_, text) -> text.replace(REPLICATE, REPLICATE + inConstructor));
    return reference.with("busy", files);
  }

  private static SeedRun run(InstalledLab lab, Sources service, String base, String test)
      throws IOException {
    return run(lab, SolutionCompiler.compile(service), base, test);
  }

  private static SeedRun run(InstalledLab lab, Solution service, String base, String test)
      throws IOException {
    Solution peers =
        base.equals(REFERENCE)
            ? lab.compileBase(REFERENCE, ROOT)
            : LabStyles.compile(base, LabStyles.labOf(base));
    try (CarrierPool pool = new CarrierPool()) {
      return new LessonRunner(service.onPeersOf(peers), pool).run(FaultyRun.lesson(lab, test), 1);
    }
  }
}
