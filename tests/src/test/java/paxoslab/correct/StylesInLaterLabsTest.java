package paxoslab.correct;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.junit.TestLevel;
import paxoslab.lab.InstalledLab;
import paxoslab.lab.LabStyles;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Part;
import paxoslab.trace.Finding;

/**
 * Every correct consensus protocol serves as the base of every correct service: the stores of part
 * B, {@code kv} and {@code shards}. The peers of part D also pass part A.
 *
 * <p>All tests on all pairs would take hours. So each pair runs a share of its lab's tests with one
 * seed, and the shares rotate from one base to the next. Each service thus meets each test. CI runs
 * only the pairs in {@link #SAMPLE}.
 */
@Tag("ci")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StylesInLaterLabsTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path PAXOS_STYLES = ROOT.resolve("tests/src/test");
  private static final String PEER = "PaxosPeer.java";
  private static final String REFERENCE = InstalledLab.REFERENCE;
  private static final String PAXOS = "paxos";

  private static final Set<String> SAMPLE =
      Set.of(
          "B/patient on durable/whole",
          "B/batching on durable/direct",
          "kv/reference on durable/direct",
          "kv/plain-gets on multipaxos/stop-and-wait",
          "shards/pulls on raft/lazy");

  /** The later stages of part A have its long runs. */
  private static final int SAMPLED_STAGES = 2;

  /**
   * A test whose stated limit a service exceeds on one base with seed 1, and the rule that says so.
   */
  private record OverALimit(String service, String base, String test, String rule) {}

  private static final List<OverALimit> OVER_A_LIMIT =
      Stream.of(
              // It never stops sending its done number, and an idle store must be quiet.
              over(
                  "peers/gossip",
                  "O06",
                  "rpc-budget",
                  "B/reference",
                  "B/batching",
                  "B/eachhandler",
                  "B/askall",
                  "B/patient"),
              // These call peers in turn, so with two dead peers their rounds outlast their
              // backoff.
              over("peers/sequential", "N09", "kv-progress", "B/eachhandler"),
              over("durable/onerecord", "N09", "kv-progress", "B/eachhandler", "B/patient"),
              // It waits for every peer, which fails part A too, so clients get their replies late.
              over(
                  "peers/waitall",
                  "J05 J06",
                  "progress",
                  "kv/reference",
                  "kv/plain-gets",
                  "kv/plain-gets/unnumbered-gets.txt"),
              over(
                  "peers/waitall",
                  "W04 W11",
                  "progress",
                  "shards/pulls",
                  "shards/retries-through-log",
                  "shards/retries-through-log/retries-from-memory.txt"))
          .flatMap(List::stream)
          .toList();

  private static List<OverALimit> over(String base, String tests, String rule, String... services) {
    return Stream.of(tests.split(" "))
        .flatMap(
            test -> Stream.of(services).map(service -> new OverALimit(service, base, test, rule)))
        .toList();
  }

  /** A service on a base, which runs every {@code step}th test, beginning with {@code first}. */
  private record Pair(String service, String base, int first, int step) {
    @Override
    public String toString() {
      return service + " on " + base;
    }
  }

  private final CarrierPool pool = new CarrierPool();
  private final Map<String, Solution> bases = new HashMap<>();
  private final Map<List<String>, Solution> services = new HashMap<>();

  @AfterAll
  void close() {
    pool.close();
  }

  static List<String> durablePeers() {
    return TestLevel.NIGHTLY ? Styles.durable() : List.of("whole");
  }

  @ParameterizedTest
  @MethodSource("durablePeers")
  void peerOfPartDPassesPartA(String style) throws IOException {
    List<LessonMethod> lessons = new ArrayList<>(Part.A.lessons());
    if (!TestLevel.NIGHTLY) {
      lessons.removeIf(test -> test.stage() > SAMPLED_STAGES);
    }
    assertPasses(base("durable/" + style), lessons);
  }

  static List<Pair> pairs() {
    List<String> peers =
        Stream.concat(
                Styles.durable().stream().map("durable/"::concat),
                Styles.names().stream().map("peers/"::concat))
            .toList();
    List<String> logs = new ArrayList<>(List.of("durable/" + REFERENCE));
    logs.addAll(peers);
    Stream.of("raft", "snapshots", "multipaxos").forEach(lab -> logs.addAll(stylesOf(lab)));

    List<Pair> all = new ArrayList<>();
    List<String> stores = new ArrayList<>(List.of(REFERENCE));
    stores.addAll(CorrectStoresTest.styles());
    all.addAll(pairs(stores.stream().map("B/"::concat).toList(), peers, 2));
    all.addAll(pairs(stylesOf("kv"), logs, 1));
    all.addAll(pairs(stylesOf("shards"), logs, 4));
    if (TestLevel.NIGHTLY) {
      return all;
    }
    assertThat(all).map(Pair::toString).containsAll(SAMPLE);
    return all.stream().filter(pair -> SAMPLE.contains(pair.toString())).toList();
  }

  /** All pairs; the services on one base together run every {@code thinning}th test. */
  private static List<Pair> pairs(List<String> services, List<String> bases, int thinning) {
    List<Pair> pairs = new ArrayList<>();
    int step = services.size() * thinning;
    for (int base = 0; base < bases.size(); base++) {
      for (int service = 0; service < services.size(); service++) {
        int first = (base + service * thinning) % step;
        pairs.add(new Pair(services.get(service), bases.get(base), first, step));
      }
    }
    return pairs;
  }

  private static List<String> stylesOf(String lab) {
    Stream<String> others =
        LabStyles.names().stream().filter(styleName -> folder(styleName).equals(lab));
    return Stream.concat(Stream.of(lab + "/" + REFERENCE), others).toList();
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void servicePassesOnTheBase(Pair pair, @TempDir Path folder) throws IOException {
    Setup setup = setup(pair.service, pair.base, folder);
    List<LessonMethod> lessons = new ArrayList<>(share(setup.tests, pair.first, pair.step));
    lessons.removeIf(test -> CorrectStoresTest.mustFail(name(pair.service), test.id()));
    for (OverALimit known : OVER_A_LIMIT) {
      if (known.service.equals(pair.service) && known.base.equals(pair.base)) {
        lessons.removeIf(test -> test.id().equals(known.test));
      }
    }
    if (folder(pair.base).equals("peers")) {
      // The peers of part A keep nothing on disk.
      lessons.removeIf(
          test -> test.method().getDeclaringClass().getName().endsWith("CrashLessons"));
    }
    assertPasses(setup.solution, lessons);
  }

  /** Those of the later labs take seconds each. */
  static Stream<OverALimit> exemptions() {
    return OVER_A_LIMIT.stream()
        .filter(candidate -> TestLevel.NIGHTLY || folder(candidate.service).equals("B"));
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("exemptions")
  void exemptedCombinationStillFails(OverALimit known, @TempDir Path folder) throws IOException {
    Setup setup = setup(known.service, known.base, folder);
    LessonMethod test =
        setup.tests.stream()
            .filter(candidate -> candidate.id().equals(known.test))
            .findFirst()
            .orElseThrow();

    assertThat(new LessonRunner(setup.solution, pool).run(test, 1).failure())
        .map(Finding::ruleId)
        .contains(known.rule);
  }

  private record Setup(Solution solution, List<LessonMethod> tests) {}

  private Setup setup(String service, String base, Path folder) throws IOException {
    if (folder(service).equals("B")) {
      return new Setup(store(name(service), base), Part.B.lessons());
    }
    String protocol = protocol(base);
    Path course =
        Files.writeString(folder.resolve("course.json"), "{\"on\": \"" + protocol + "\"}");
    InstalledLab lab = Labs.find(folder(service), ROOT, course);
    return new Setup(service(service, lab, protocol).onPeersOf(base(base)), LessonMethod.of(lab));
  }

  private void assertPasses(Solution solution, List<LessonMethod> lessons) {
    LessonRunner runner = new LessonRunner(solution, pool);
    List<String> failures = new ArrayList<>();
    for (LessonMethod lesson : lessons) {
      Styles.violation(runner.run(lesson, 1))
          .ifPresent(failure ->
              failures.add(Styles.describeFailure(solution.name(), lesson.id(), 1, failure)));
    }
    assertThat(failures).isEmpty();
  }

  private static List<LessonMethod> share(List<LessonMethod> all, int first, int step) {
    return IntStream.range(0, all.size())
        .filter(i -> i % step == first)
        .mapToObj(all::get)
        .toList();
  }

  private static String protocol(String base) {
    return switch (folder(base)) {
      case "peers", "durable" -> PAXOS;
      default -> LabStyles.labOf(base).kit().apiLab();
    };
  }

  private Solution base(String style) throws IOException {
    if (!bases.containsKey(style)) {
      bases.put(style, compileBase(style));
    }
    return bases.get(style);
  }

  private static Solution compileBase(String style) throws IOException {
    if (!protocol(style).equals(PAXOS)) {
      return LabStyles.compile(style, LabStyles.labOf(style));
    }
    String folder = PAXOS_STYLES.resolve(style).toString();
    return SolutionFinder.find(
        name(style).equals(REFERENCE) ? SolutionFinder.DURABLE : folder, ROOT);
  }

  private Solution store(String style, String peer) throws IOException {
    if (style.equals(REFERENCE)) {
      return SolutionFinder.find(REFERENCE, ROOT).onPeersOf(base(peer));
    }
    // Both are in the students' package, so they must be compiled together.
    Map<String, String> sources = CorrectStoresTest.sources(style);
    sources.put(PEER, Files.readString(PAXOS_STYLES.resolve(peer).resolve(PEER)));
    return SolutionCompiler.compile(style, sources);
  }

  private Solution service(String style, InstalledLab lab, String protocol) throws IOException {
    List<String> key = List.of(style, protocol);
    if (!services.containsKey(key)) {
      services.put(key, LabStyles.withoutBase(style, lab));
    }
    return services.get(key);
  }

  private static String folder(String style) {
    return style.substring(0, style.indexOf('/'));
  }

  private static String name(String style) {
    return style.substring(style.indexOf('/') + 1);
  }
}
