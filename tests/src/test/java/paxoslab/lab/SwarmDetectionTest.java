package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;

/** Bugs that need an aimed fault fail a swarm test at its default seeds. */
@Tag("slow")
class SwarmDetectionTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @ParameterizedTest
  @ValueSource(strings = {"leader-takeover-sent-once", "acceptor-repeated-accept-skips-sync"})
  void multiPaxosBugFails(String bug) {
    InstalledLab lab = Labs.find("multipaxos", ROOT);
    Sources reference = lab.referenceAsStudents(ROOT);
    Path fault = lab.faults().resolve(bug + ".fault");

    assertFails(
        new Assignment(null, lab),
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
    files.compute("Acceptor.java", (name, text) -> text.replace("disk.sync();", deletesOld));

    assertFails(partD, "S07", reference.with("ring", files));
  }

  private static void assertFails(Assignment assignment, String id, Sources sources) {
    LessonMethod test = assignment.lesson(id, ROOT).orElseThrow();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(SolutionCompiler.compile(sources), pool);

      boolean fails =
          LongStream.rangeClosed(1, test.seeds())
              .anyMatch(seed -> !runner.run(test, seed).passed());

      assertThat(fails).as("a default seed of %s fails", id).isTrue();
    }
  }
}
