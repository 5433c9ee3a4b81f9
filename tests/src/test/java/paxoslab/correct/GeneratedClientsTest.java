package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.correct.ClientStyle.Order;
import paxoslab.graded.BuiltInLabs;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.store.Assignment;

/** Every lab's reference passes with any {@link ClientStyle}. */
@Tag("ci")
class GeneratedClientsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  /** Each order, with and without backoff. */
  private static final int STYLES = 6;

  /** In CI each lab gets one style, which runs one test in this many. */
  private static final int SAMPLE_STEP = 4;

  static List<Arguments> styles() {
    List<Arguments> styles = new ArrayList<>();
    int count = TestLevel.NIGHTLY ? STYLES : 1;
    for (Assignment lab : BuiltInLabs.all()) {
      if (lab.lessons().getFirst().clients() > 0) {
        for (int i = 0; i < count; i++) {
          styles.add(Arguments.of(lab.name(), styles.size() + 1));
        }
      }
    }
    return styles;
  }

  @ParameterizedTest
  @MethodSource("styles")
  void referencePassesWithAnyClient(String name, int seed) {
    Assignment lab = Assignment.of(name, ROOT);
    List<LessonMethod> all = lab.lessons();
    List<LessonMethod> tests =
        IntStream.range(0, all.size())
            .filter(i -> TestLevel.NIGHTLY || (i + seed) % SAMPLE_STEP == 0)
            .mapToObj(all::get)
            .toList();
    assertPasses(lab, ClientStyle.seeded(name, seed), tests, seed, seed);
  }

  @ParameterizedTest
  @CsvSource({"raft, T15, 10, FORWARD", "B, K04, 2000, RANDOM"})
  void clientWithUnluckyRetriesStillPasses(String name, String id, int longestMillis, Order order) {
    Assignment lab = Assignment.of(name, ROOT);
    assertPasses(
        lab,
        new ClientStyle(10, longestMillis, false, order),
        List.of(lab.lesson(id, ROOT).orElseThrow()),
        1,
        20);
  }

  private static void assertPasses(
      Assignment lab, ClientStyle style, List<LessonMethod> tests, int firstSeed, int lastSeed) {
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(style.compile(lab), pool);
      assertThat(Styles.failures(runner, tests, firstSeed, lastSeed))
          .as(style.toString())
          .isEmpty();
    }
  }
}
