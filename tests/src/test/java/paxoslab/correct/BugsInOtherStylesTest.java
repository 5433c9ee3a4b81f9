package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.config.ProjectRoot;
import paxoslab.graded.BuiltInLabs;
import paxoslab.host.CarrierPool;
import paxoslab.lab.LabStyles;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.store.Assignment;
import paxoslab.trace.Finding;

/** Graded tests detect these bugs with every seed, in solutions that differ from the reference. */
@Tag("nightly")
class BugsInOtherStylesTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final int SEEDS = 4;

  @Test
  void storeThatKeepsItsLongestPauseCatchesUpTooSlowly() throws IOException {
    Map<String, String> files = CorrectStoresTest.sources("patient");
    edit(files, "KvServer.java", "for (int pause = 10;", "for (;");
    edit(files, "KvServer.java", "Math.min(1000,", "Math.min(10_000,");
    edit(
        files,
        "KvServer.java",
        "private String run(Op op) {",
        """
        private boolean busy;

        private String run(Op op) {
          if (busy) return null;
          busy = true;
          String result = agree(op);
          busy = false;
          return result;
        }

        private String agree(Op op) {
          int pause = 10;
        """);

    assertAlwaysFails(Assignment.of("B", ROOT), "N04", files, "kv-progress");
  }

  @Test
  void pullingServerThatReadsAfterSubmitReturnsAStaleValue() throws IOException {
    Map<String, String> files = LabStyles.files("shards/pulls");
    edit(
        files,
        "ShardServer.java",
        "get(GetArgs a) {\n    return log.submit(a);",
        """
        get(GetArgs a) {
          if (!log.submit(a).ok()) return NO;
          Data shard = m.shards.get(Config.shardOf(a.key()));
          return new StoreReply(true, shard == null ? "" : shard.values.getOrDefault(a.key(), ""));
        """);

    assertAlwaysFails(Assignment.of("shards", ROOT), "W06", files, "linearizable");
  }

  private static void edit(
      Map<String, String> files, String file, String find, String replacement) {
    assertThat(files.get(file)).containsOnlyOnce(find);
    files.put(file, files.get(file).replace(find, replacement));
  }

  private static void assertAlwaysFails(
      Assignment lab, String id, Map<String, String> files, String rule) {
    Solution buggy = SolutionCompiler.compile(BuiltInLabs.reference(lab).with("buggy", files));
    LessonMethod test = lab.lesson(id, ROOT).orElseThrow();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(buggy, pool);
      for (int seed = 1; seed <= SEEDS; seed++) {
        assertThat(runner.run(test, seed).failure().map(Finding::ruleId))
            .as("seed %d", seed)
            .contains(rule);
      }
    }
  }
}
