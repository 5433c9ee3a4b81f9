package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.sim.Choices;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.store.LabAssignment;
import paxoslab.trace.Choice;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceHash;

/** The swarm's aimed cycles replay, and detect the bugs that need them at the default seeds. */
@Tag("slow")
class AimedCyclesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private final CarrierPool pool = new CarrierPool();

  @AfterEach
  void closePool() {
    pool.close();
  }

  @Tag("ci")
  @ParameterizedTest
  @ValueSource(strings = {"leader-takeover-sent-once", "acceptor-repeated-accept-skips-sync"})
  void multiPaxosBugFails(String bug) {
    InstalledLab lab = Labs.find("multipaxos", ROOT);
    Sources reference = lab.referenceInStudentPackage(ROOT);
    Path fault = lab.seededBugFolder().resolve(bug + ".fault");

    assertFails(
        new LabAssignment(lab),
        "H21",
        reference.with(bug, FaultFile.read(fault).apply(reference.files())));
  }

  @Test
  void acceptorThatKeepsOnlyRecentInstancesFails() {
    Assignment partD = Assignment.of("D", ROOT);
    Sources reference = partD.sources("reference", ROOT);
    String deletesOld =
        """
        int seq = Integer.parseInt(name.substring(name.indexOf('/') + 1));
        disk.delete("acceptor/" + (seq - 32));
        disk.sync();
        """;
    Map<String, String> files = new TreeMap<>(reference.files());
    files.compute("Acceptor.java", (_, text) -> text.replace("disk.sync();", deletesOld));

    assertFails(partD, "S07", reference.with("ring", files));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "slow-syncs",
        "lost-type",
        "changing-majority",
        "late-messages",
        "pause",
        "volume"
      })
  void aimedCycleReplaysAndCanBeSkipped(String kind) {
    String name = kind.equals("volume") ? kind : kind + "-1";
    // The seed's choices don't depend on the run, so no run is needed to find one.
    long seed =
        LongStream.iterate(1, next -> next + 1)
            .filter(candidate ->
                Choices.seeded(candidate).drawn("swarm/" + name, u -> u < 0.1 ? 1 : 0) != 0)
            .findFirst()
            .orElseThrow();
    Assignment partD = Assignment.of("D", ROOT);
    LessonMethod test = partD.lesson("S07", ROOT).orElseThrow();
    LessonRunner runner = new LessonRunner(partD.solution("reference", ROOT), pool);
    Trace run = runner.run(test, seed).trace();
    List<Choice> skipping = new ArrayList<>(run.choices());
    skipping.add(new Choice("skip/cycle/" + name, 1));

    Trace replayed = runner.replay(test, run).trace();
    Trace without =
        runner.replay(test, new Trace(run.header(), skipping, List.of(), List.of())).trace();

    assertThat(run.failure()).isEmpty();
    assertThat(TraceHash.of(replayed)).isEqualTo(TraceHash.of(run));
    assertThat(without.failure()).isEmpty();
    assertThat(operations(without)).isLessThan(operations(run));
  }

  private static long operations(Trace run) {
    return run.events().stream().filter(TraceEvent.Call.class::isInstance).count();
  }

  private void assertFails(Assignment assignment, String id, Sources sources) {
    LessonMethod test = assignment.lesson(id, ROOT).orElseThrow();
    LessonRunner runner = new LessonRunner(SolutionCompiler.compile(sources), pool);

    boolean fails =
        LongStream.rangeClosed(1, test.seeds()).anyMatch(seed -> !runner.run(test, seed).passed());

    assertThat(fails).as("a default seed of %s fails", id).isTrue();
  }
}
