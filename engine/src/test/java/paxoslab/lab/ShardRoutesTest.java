package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;

/**
 * Correct solutions of the sharded store whose design differs from the reference. Their servers use
 * a Paxos themselves, as the lab has always allowed. Each is written as changes to one of them, in
 * the format of a seeded bug; its rule is not used. CI runs every third test with one of them.
 */
@Tag("ci")
class ShardRoutesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static final Path ROUTES = ROOT.resolve("engine/src/test/routes");

  static List<Path> routes() throws IOException {
    try (Stream<Path> files = Files.list(ROUTES.resolve("shards"))) {
      return files.sorted().limit(TestLevel.NIGHTLY ? Long.MAX_VALUE : 1).toList();
    }
  }

  /** The solution that the variants edit, on the reference Paxos. */
  private static Sources onPaxos(InstalledLab lab) throws IOException {
    Sources staff = lab.referenceInStudentPackage(ROOT);
    Map<String, String> files = new TreeMap<>(staff.files()); // the client is the same
    for (Path file :
        HarnessCompiler.sources(ROOT.resolve("engine/src/test/labs/shards/on-paxos"))) {
      files.put(file.getFileName().toString(), Files.readString(file));
    }
    return new Sources(
        staff.name(),
        staff.packageName(),
        files,
        List.of(),
        staff.kit(),
        staff.peers(),
        SourceScope.EVERY_FILE);
  }

  @ParameterizedTest
  @MethodSource("routes")
  void alternativeCorrectDesignsPassTheTests(Path route) throws IOException {
    InstalledLab lab = Labs.find("shards", ROOT);
    FaultTrial changes = new FaultTrial(onPaxos(lab), List.of());
    Solution other = changes.broken(FaultFile.read(route));
    RunOptions options =
        new RunOptions(Math.max(1, Integer.getInteger("lab.random.runs", 100) / 500), null, false);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(other, pool);
      List<LessonMethod> lessons = LessonMethod.of(lab);
      for (int i = 0; i < lessons.size(); i += TestLevel.NIGHTLY ? 1 : 3) {
        LessonMethod lesson = lessons.get(i);
        assertThat(runner.run(lesson, options).firstFailure().flatMap(SeedRun::failure))
            .as(lesson.id())
            .isEmpty();
      }
    }
  }
}
