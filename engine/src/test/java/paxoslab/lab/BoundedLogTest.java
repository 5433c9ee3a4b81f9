package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.trace.DiskRecords;
import paxoslab.trace.TraceEvent;

/** A store that overwrites one key needs no more disk over time, whatever its base is. */
@Tag("slow")
class BoundedLogTest {
  private static final Path PROJECT = ProjectRoot.ofProcess();

  private static final String OVERWRITES =
      """
      package %s;

      import paxoslab.junit.*;

      class OverwriteLessons {
        @Lesson(id = "Z01", title = "One key is overwritten")
        void overwrite(@Servers(value = %d, clients = 1) Service<%s> store) {
          for (int i = 0; i < 150; i++) {
            String value = "value " + (1000 + i);
            store.client(0).tell(c -> c.put("a", value));
            store.await();
          }
        }
      }
      """;

  @TempDir private Path root;

  @Test
  void diskUseOfKvOnMultiPaxosStaysBounded() throws IOException {
    assertThat(growth("kv", "multipaxos", "multipaxos")).isLessThan(1.2);
  }

  @Tag("ci")
  @ParameterizedTest
  @CsvSource({"shards, multipaxos, multipaxos", "kv, raft, snapshots", "kv, paxos, paxos"})
  void diskUseOfOtherStoresAndBasesStaysBounded(String store, String base, String reference)
      throws IOException {
    assertThat(growth(store, base, reference)).isLessThan(1.2);
  }

  @Tag("ci")
  @Test
  void diskUseGrowsIfTheLogIsNeverCompacted() throws IOException {
    assertThat(growth("kv", "raft", "raft")).isGreaterThan(1.5);
  }

  /** The disks' peak size in the run's second half, divided by that in the first. */
  private double growth(String store, String base, String reference) throws IOException {
    InstalledLab lab = withOverwrites(store, base);
    Solution below =
        base.equals(Role.PAXOS)
            ? lab.compileBase(InstalledLab.REFERENCE, PROJECT)
            : SolutionCompiler.compile(
                Labs.find(reference, PROJECT).sources(InstalledLab.REFERENCE, PROJECT));
    Solution servers =
        SolutionCompiler.compile(lab.sourcesWithoutBase(InstalledLab.REFERENCE, root));
    LessonMethod test =
        LessonMethod.of(lab).stream()
            .filter(candidate -> candidate.id().equals("Z01"))
            .findAny()
            .orElseThrow();
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(servers.onPeersOf(below), pool).run(test, 1);
      assertThat(run.failure()).isEmpty();
      List<TraceEvent> events = run.trace().events();
      int nodes = run.trace().header().peers();
      int half = events.size() / 2;
      return peak(events, nodes, half, events.size()) / peak(events, nodes, 0, half);
    }
  }

  /** In characters, over forty samples. */
  private static double peak(List<TraceEvent> events, int nodes, int from, int to) {
    return IntStream.rangeClosed(1, 40)
        .mapToObj(sample -> new DiskRecords(events.subList(0, from + (to - from) * sample / 40)))
        .mapToInt(
            disks -> IntStream.range(0, nodes).map(n -> disks.values(n).toString().length()).sum())
        .max()
        .orElseThrow();
  }

  private InstalledLab withOverwrites(String store, String base) throws IOException {
    Path labs = Files.createDirectories(root.resolve(Labs.FOLDER));
    for (String name : base.equals(Role.PAXOS) ? List.of(store) : List.of(store, base)) {
      Path source = PROJECT.resolve(Labs.FOLDER).resolve(name);
      try (Stream<Path> files = Files.walk(source)) {
        for (Path file : files.toList()) {
          Files.copy(file, labs.resolve(name).resolve(source.relativize(file).toString()));
        }
      }
    }
    Files.writeString(
        labs.resolve(store).resolve("OverwriteLessons.java"),
        store.equals("kv")
            ? OVERWRITES.formatted(store, 1, "kv.api.Store")
            : OVERWRITES.formatted(store, 2, "shards.api.ShardedStore"));
    Files.writeString(root.resolve("course.json"), "{\"on\": \"" + base + "\"}");
    return Labs.find(store, root);
  }
}
