package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.restart.RestartSuite;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Finding;

/** No rule fails a peer that recovers correctly, however it uses its disk. */
@Tag("slow")
class DurablePeersTest {
  private static final Path ROOT = Path.of(System.getProperty("lab.root", "."));
  private static final Scope CRASHES = new Scope(3, 3, 0, true);
  private static final int RUNS = Integer.getInteger("lab.random.runs", 100);
  private static final RunOptions SEEDS = new RunOptions(TestLevel.NIGHTLY ? 50 : 1, null, true);

  @ParameterizedTest
  @MethodSource("paxoslab.correct.Styles#durable")
  void durablePeerPassesEveryTestWithoutWarnings(String style) {
    Solution solution =
        SolutionFinder.find(ROOT.resolve("tests/src/test/durable/" + style).toString(), ROOT);
    List<String> alarms = new ArrayList<>();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(solution, pool);
      for (LessonMethod lesson : RestartSuite.lessons()) {
        for (SeedRun run : runner.run(lesson, SEEDS).runs()) {
          for (Finding finding : run.trace().findings()) {
            alarms.add(Styles.describeFailure(style, lesson.id(), run.seed(), finding));
          }
        }
      }
      ScheduleRunner search = new ScheduleRunner(solution, pool, CRASHES);
      for (long seed = 600; seed < 600 + RUNS / 2; seed++) {
        long played = seed;
        search
            .run(seed)
            .failure()
            .ifPresent(f -> alarms.add(Styles.describeFailure(style, "explore", played, f)));
      }
    }
    assertThat(alarms).isEmpty();
  }

  /** The search crashes peers between two writes, and between a request and its duplicate. */
  @Tag("ci")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          i.accepted = new Vote(                 | if (args.n() == i.accepted.n) return new AcceptReply(true, args.n());
          env.disk().write("accepted/" + args.seq(), i.accepted); | env.disk().delete("accepted/" + args.seq());
          """)
  void searchFindsAWriteThatComesTooLate(String line, String before) throws IOException {
    String source = Files.readString(ROOT.resolve("tests/src/test/durable/names/PaxosPeer.java"));
    assertThat(source).containsOnlyOnce(line);
    Solution wrong =
        SolutionCompiler.compile(
            "wrong", Map.of("PaxosPeer.java", source.replace(line, before + line)));
    try (CarrierPool pool = new CarrierPool()) {
      ScheduleRunner search = new ScheduleRunner(wrong, pool, CRASHES);
      // The seeds that are known to find the bug come first, to save time.
      LongStream seeds = LongStream.concat(LongStream.of(14, 96), LongStream.rangeClosed(1, 400));
      assertThat(seeds.mapToObj(search::run))
          .anyMatch(r -> r.failure().filter(f -> f.ruleId().equals("promise-honest")).isPresent());
    }
  }

  /** A student begins part D with such a peer from part A. */
  @Test
  void peerWithoutADiskFailsTheFirstTestWithAnExplanation() {
    Solution solution = Styles.solution("votesfirst");
    try (CarrierPool pool = new CarrierPool()) {
      SeedRun run = new LessonRunner(solution, pool).run(RestartSuite.lessons().getFirst(), 1);
      Finding failure = run.failure().orElseThrow();
      assertThat(failure.ruleId()).isEqualTo("promise-honest");
      assertThat(failure.text())
          .containsPattern("p1 crashed at event \\d+\\. It had not written to its disk between");
      assertThat(failure.where()).asString().startsWith("PaxosPeer.java:");
    }
  }
}
