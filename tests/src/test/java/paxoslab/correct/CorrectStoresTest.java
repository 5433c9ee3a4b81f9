package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.api.PrepareArgs;
import paxoslab.host.CarrierPool;
import paxoslab.junit.HonestServer;
import paxoslab.junit.Lesson;
import paxoslab.junit.Servers;
import paxoslab.junit.Store;
import paxoslab.junit.Swarm;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.store.StoreSuite;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/**
 * No test of part B fails a correct store, whatever its style.
 *
 * <p>Each test but the longest runs with one style and its first seed. The nightly build uses all
 * styles and seeds.
 */
@Tag("slow")
class CorrectStoresTest {
  private static final Path ROOT = Path.of(System.getProperty("lab.root", "."));
  private static final Path TESTS = ROOT.resolve("tests/src/test");
  private static final RunOptions SEEDS =
      TestLevel.NIGHTLY ? RunOptions.defaults() : new RunOptions(1, null, false);
  private static final Set<String> LONGEST = Set.of("N07", "N08", "N12", "N13");
  private static final int STORMS = 5;
  private static final List<String> STYLES =
      List.of("batching", "eachhandler", "askall", "patient", "abovemax");

  /**
   * By style: the test that it must fail, with the rule. A client that sends each operation to all
   * servers is correct, but makes them contend for each instance.
   */
  private static final Map<String, Map<String, String>> TOO_MUCH =
      Map.of("askall", Map.of("O04", "rpc-budget"));

  private final CarrierPool pool = new CarrierPool();

  @AfterEach
  void close() {
    pool.close();
  }

  static List<String> styles() {
    return STYLES;
  }

  static boolean mustFail(String style, String lesson) {
    return TOO_MUCH.getOrDefault(style, Map.of()).containsKey(lesson);
  }

  private static List<LessonMethod> lessons(String style) {
    List<LessonMethod> all = StoreSuite.lessons();
    int share = STYLES.indexOf(style);
    return IntStream.range(0, all.size())
        .filter(i ->
            TestLevel.NIGHTLY || i % STYLES.size() == share && !LONGEST.contains(all.get(i).id()))
        .mapToObj(all::get)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("styles")
  void stylePassesEveryTest(String style) throws IOException {
    LessonRunner runner = new LessonRunner(solution(style), pool);
    Map<String, String> tooMuch = TOO_MUCH.getOrDefault(style, Map.of());
    List<String> alarms = new ArrayList<>();
    for (LessonMethod lesson : lessons(style)) {
      List<SeedRun> runs = runner.run(lesson, SEEDS).runs();
      if (tooMuch.containsKey(lesson.id())) {
        assertThat(runs.getFirst().failure().map(Finding::ruleId))
            .contains(tooMuch.get(lesson.id()));
      } else {
        runs.forEach(run -> add(alarms, lesson, run));
      }
    }
    assertThat(alarms).isEmpty();
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("styles")
  void stylePassesUnderConstantlyChangingFaults(String style) throws IOException {
    LessonRunner runner = new LessonRunner(solution(style), pool);
    LessonMethod lesson =
        StoreSuite.lessons().stream().filter(l -> l.id().equals("N12")).findFirst().orElseThrow();
    List<String> alarms = new ArrayList<>();
    for (int seed = 101; seed <= 100 + STORMS; seed++) {
      add(alarms, lesson, runner.run(lesson, seed));
    }
    assertThat(alarms).isEmpty();
  }

  static class Played {
    /** s2 never answers, and only ever asks for promises. */
    @Lesson(id = "played")
    void storm(@Servers(value = 3, clients = 2) Store store) {
      HonestServer mute =
          new HonestServer() {
            @Override
            public @Nullable Record answer(Record request) {
              return null;
            }

            @Override
            public void act(Random random) {
              store.say(2, random.nextInt(2), new PrepareArgs(random.nextInt(5), 802));
            }
          };
      store.storm(List.of(0, 1), (_, _) -> mute).play();
    }
  }

  @Test
  void storeServesItsClientsBesideAScriptedServer() throws IOException {
    LessonMethod lesson = LessonMethod.in(List.of(Played.class)).getFirst();
    SeedRun run = new LessonRunner(solution("batching"), pool).run(lesson, 1);
    assertThat(run.failure()).isEmpty();
    assertThat(run.trace().events())
        .anyMatch(event -> event instanceof TraceEvent.Send send && send.from() == 2)
        .anyMatch(event -> event instanceof TraceEvent.Result && event.peer() == 3);
  }

  static class Swarmed {
    @Lesson(id = "swarmed")
    void swarm(@Servers(value = 4, clients = 2) Store store) {
      Swarm.of(store).play();
    }
  }

  @Test
  void storeServesItsClientsWithABareMajority() throws IOException {
    LessonMethod lesson = LessonMethod.in(List.of(Swarmed.class)).getFirst();
    SeedRun run = new LessonRunner(solution("batching"), pool).run(lesson, 1);
    assertThat(run.failure()).isEmpty();
    assertThat(run.trace().events()).anyMatch(TraceEvent.Partition.class::isInstance);
  }

  private static void add(List<String> alarms, LessonMethod lesson, SeedRun run) {
    Styles.violation(run)
        .ifPresent(finding ->
            alarms.add(
                "%s seed %d: %s: %s"
                    .formatted(lesson.id(), run.seed(), finding.ruleId(), finding.text())));
  }

  private static Solution solution(String style) throws IOException {
    return SolutionCompiler.compile(style, sources(style));
  }

  /**
   * The store runs on a correct peer. If the style lacks a client or server, that of "batching" is
   * used.
   */
  static Map<String, String> sources(String style) throws IOException {
    Map<String, String> sources = new TreeMap<>();
    for (String directory : new String[] {"batching", style}) {
      try (Stream<Path> files = Files.list(TESTS.resolve("stores").resolve(directory))) {
        for (Path file : files.toList()) {
          sources.put(file.getFileName().toString(), Files.readString(file));
        }
      }
    }
    sources.put(
        "PaxosPeer.java", Files.readString(TESTS.resolve("peers/callbacks/PaxosPeer.java")));
    return sources;
  }
}
