package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;

/**
 * Every {@link Combination} of freedoms passes part A, part B beneath a correct store, and part D
 * if it is durable. Each runs a share of the tests, and the shares and stores rotate.
 */
@Tag("ci")
class GeneratedPeersTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final String REFERENCE = "reference";
  private static final List<String> STORES =
      List.of(REFERENCE, "batching", "eachhandler", "patient");

  /** Coprime with the number of stores, so that each store meets each share. */
  private static final int SHARES = 25;

  /** Only the nightly build has time for these. */
  private static final Set<String> LONGEST =
      Set.of("D08", "E03", "G08", "L04", "M07", "N07", "N08", "N12");

  /** Every combination runs these, because their scripted peers must suit any correct one. */
  private static final Set<String> SCRIPTED = Set.of("B19", "P11");

  private final CarrierPool pool = new CarrierPool();

  @AfterEach
  void close() {
    pool.close();
  }

  static IntStream seeds() {
    Integer only = Integer.getInteger("lab.random.seed");
    int combinations = TestLevel.NIGHTLY ? 200 : 8;
    return only == null ? IntStream.rangeClosed(1, combinations) : IntStream.of(only);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void combinationPassesItsShare(int seed) throws IOException {
    Combination combination = Combination.seeded(seed);
    List<LessonMethod> tests = new ArrayList<>(Part.A.lessons());
    tests.addAll(Part.B.lessons());
    if (combination.freedoms().contains(Freedom.DURABLE)) {
      tests.addAll(Part.D.lessons());
    }
    List<LessonMethod> share =
        IntStream.range(0, tests.size())
            .filter(i -> (i + seed) % SHARES == 0 || SCRIPTED.contains(tests.get(i).id()))
            .mapToObj(tests::get)
            .filter(test -> TestLevel.NIGHTLY || !LONGEST.contains(test.id()))
            .toList();
    assertPasses(combination, store(STORES.get(seed % STORES.size())), share, seed, seed);
  }

  @Test
  void acceptorMayRejectAProposalThatItHasStored() throws IOException {
    Combination rechecks = Combination.of(Freedom.DURABLE, Freedom.REJECTS_IF_OVERTAKEN);
    assertPasses(rechecks, store(REFERENCE), tests("P08"), 1, 2);
  }

  @Test
  void peerMayTakeABallotOfAScriptedPeer() throws IOException {
    assertPasses(Combination.seeded(3021), store(REFERENCE), tests("B19"), 1, 10);
    Combination unseen =
        Combination.of(
            Freedom.REPEATS_REPLIES, Freedom.BALLOTS_ROTATE_OWNERS, Freedom.CALLS_ITSELF_DIRECTLY);
    assertPasses(unseen, store(REFERENCE), tests("B19"), 1, 10);
  }

  @Test
  void proposerMayBeDownWhenTheCrashesEnd() throws IOException {
    Combination slow = Combination.of(Freedom.DURABLE, Freedom.DELAYS_FIRST_ROUND);
    assertPasses(slow, store(REFERENCE), tests("P04"), 1, 8);
  }

  @Test
  void doneNumbersMayTravelOnlyWithDecisions() throws IOException {
    Combination lazy =
        Combination.of(Freedom.RESENDS_DONE_WITH_DECISIONS, Freedom.SENDS_DONE_ONLY_WITH_DECISIONS);
    Map<String, String> store = CorrectStoresTest.sources("patient");
    // Idle servers that poll rarely call done long after the last decision.
    assertThat(store.get("KvServer.java")).containsOnlyOnce("ofMillis(100)");
    store.computeIfPresent(
        "KvServer.java", (_, text) -> text.replace("ofMillis(100)", "ofSeconds(1)"));
    assertPasses(lazy, store, tests("O01", "O02", "O03"), 1, 1);
    assertPasses(lazy, store(REFERENCE), tests("F03"), 1, 6);
  }

  @ParameterizedTest
  @FieldSource("STORES")
  void doneNumberMayBeSentInDoneAndAgainWithEachDecision(String store) throws IOException {
    Combination eager =
        Combination.of(Freedom.RESENDS_DONE_WITH_DECISIONS, Freedom.RESENDS_ACKNOWLEDGED_DONE);

    assertPasses(eager, store(store), tests("O04", "O05", "O06"), 1, 3);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("seeds")
  void referenceStoreKeepsItsLimitsOnEveryCombination(int seed) throws IOException {
    List<LessonMethod> limits = tests("O01", "O03", "O04", "O05", "O06", "O07", "O08");

    assertPasses(Combination.seeded(seed), store(REFERENCE), limits, seed, seed);
  }

  @Test
  void clientMayPickServersAtRandom() throws IOException {
    assertPasses(Combination.of(Freedom.RESENDS_CHOOSE), store("batching"), tests("K04"), 141, 141);
  }

  @Test
  void slowServerNeedNotCatchUpWithTheWholeSwarm() throws IOException {
    assertPasses(Combination.seeded(160), store(REFERENCE), tests("N13"), 160, 160);
  }

  /** A store's sources; none for the reference, which is compiled separately. */
  private static Map<String, String> store(String name) throws IOException {
    return name.equals(REFERENCE) ? Map.of() : CorrectStoresTest.sources(name);
  }

  private static List<LessonMethod> tests(String... ids) {
    return Stream.of(Part.values())
        .flatMap(part -> part.lessons().stream())
        .filter(test -> List.of(ids).contains(test.id()))
        .toList();
  }

  private void assertPasses(
      Combination combination,
      Map<String, String> store,
      List<LessonMethod> tests,
      int firstSeed,
      int lastSeed)
      throws IOException {
    Map<String, String> sources = combination.sources();
    store.forEach(sources::putIfAbsent);
    Solution solution = SolutionCompiler.compile("generated", sources);
    assertThat(solution.refusals()).isEmpty();
    if (!solution.hasStore()) {
      solution = SolutionFinder.find(REFERENCE, ROOT).onPeersOf(solution);
    }
    LessonRunner runner = new LessonRunner(solution, pool);
    List<String> failures = Styles.failures(runner, tests, firstSeed, lastSeed);
    if (!failures.isEmpty()) {
      throw new AssertionError(
          "%s\n%s\nsources: %s"
              .formatted(String.join("\n", failures), combination, saved(sources)));
    }
  }

  /** Writes a failing solution to a folder that {@code ./lab test --solution} accepts. */
  private static Path saved(Map<String, String> sources) throws IOException {
    Path folder =
        Files.createTempDirectory(Files.createDirectories(ROOT.resolve("tests/target")), "peer");
    for (Map.Entry<String, String> file : sources.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    return folder;
  }
}
