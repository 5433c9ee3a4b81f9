package paxoslab.graded;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.store.Assignment;

/** Each graded test fails for the seeded bug that {@code title-bugs.txt} pairs it with. */
class TitleBugsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path TABLE =
      ROOT.resolve("tests/src/test/resources/paxoslab/graded/title-bugs.txt");

  /** CI runs one pair in this many. */
  private static final int SAMPLE_STEP = 30;

  /** CI also runs the tests of crash points, which pass everything if they crash nobody. */
  private static final Set<String> ALWAYS =
      Set.of("P11", "P12", "Q06", "H24", "H25", "T27", "T28", "U12", "I14");

  /** A bug is specific if it passes at least one in this many tests of its lab. */
  private static final int PASSES_ONE_IN = 5;

  /** A course may grade with secret seeds, so detection must not depend on the default ones. */
  private static final long FIRST_SEED = Long.getLong("lab.random.seed", 1);

  record Pair(String test, String bug, boolean basic) {}

  private static List<Pair> pairs() throws IOException {
    List<Pair> pairs = new ArrayList<>();
    for (String line : Files.readAllLines(TABLE)) {
      if (!line.isBlank() && !line.startsWith("#")) {
        List<String> words = List.of(line.split(" ", -1));
        pairs.add(new Pair(words.get(0), words.get(1), words.contains("basic")));
      }
    }
    return pairs;
  }

  static List<Pair> due() throws IOException {
    List<Pair> all = pairs();
    List<Pair> due = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      if (TestLevel.NIGHTLY || i % SAMPLE_STEP == 0 || ALWAYS.contains(all.get(i).test())) {
        due.add(all.get(i));
      }
    }
    return due;
  }

  private static final Map<String, Assignment> LAB_BY_TEST = new TreeMap<>();

  @BeforeAll
  static void findTests() {
    for (Assignment lab : BuiltInLabs.all()) {
      lab.lessons().forEach(test -> LAB_BY_TEST.put(test.id(), lab));
    }
  }

  @Test
  void everyGradedTestNamesASeededBug() throws IOException {
    assertThat(pairs()).extracting(Pair::test).hasSameElementsAs(LAB_BY_TEST.keySet());
    assertThat(pairs()).allSatisfy(pair -> assertThat(file(pair)).exists());
  }

  @Tag("ci")
  @ParameterizedTest
  @MethodSource("due")
  void failsForItsBug(Pair pair) {
    Assignment lab = LAB_BY_TEST.get(pair.test());
    LessonMethod test = lab.lesson(pair.test(), ROOT).orElseThrow();
    Solution buggy =
        new FaultTrial(BuiltInLabs.reference(lab), List.of()).broken(FaultFile.read(file(pair)));
    assertThat(buggy.refusals()).isEmpty();
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(buggy, pool);
      assertThat(LongStream.range(FIRST_SEED, FIRST_SEED + test.seeds()))
          .as("%s must fail with one of its seeds", pair)
          .anyMatch(seed -> !runner.run(test, seed).passed());
      if (TestLevel.NIGHTLY && !pair.basic()) {
        int enough = lab.lessons().size() / PASSES_ONE_IN;
        long passed =
            lab.lessons().stream()
                .filter(other -> runner.run(other, 1).passed())
                .limit(enough)
                .count();
        assertThat(passed).as("tests that the bug of %s passes", pair).isEqualTo(enough);
      }
    }
  }

  private static Path file(Pair pair) {
    Path folder = LAB_BY_TEST.get(pair.test()).seededBugFolder(ROOT);
    return folder.resolve(pair.bug() + ".fault");
  }
}
