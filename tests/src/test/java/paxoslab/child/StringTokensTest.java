package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.GoodPeer;
import paxoslab.host.Host;
import paxoslab.host.HostFactory;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.Stimulus;
import paxoslab.host.local.LocalHosts;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * During grading, peers get unguessable tokens instead of a test's strings. The simulator sees the
 * originals.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StringTokensTest {
  private final CarrierPool pool = new CarrierPool();

  @AfterAll
  void end() {
    pool.close();
  }

  /** Hosts peers in this JVM, and records what they receive. */
  private static final class Overheard implements HostFactory {
    private final HostFactory peers;
    private final List<Stimulus> stimuli = new ArrayList<>();

    Overheard(Solution solution) {
      peers = new LocalHosts(solution);
    }

    @Override
    public List<Host> hosts(Stage stage, NodeList cast, List<Long> seeds, ClassCopy copy) {
      List<Host> hosts = new ArrayList<>(peers.hosts(stage, cast, seeds, copy));
      hosts.replaceAll(this::overheard);
      return hosts;
    }

    private Host overheard(Host host) {
      return (Host)
          Proxy.newProxyInstance(
              Host.class.getClassLoader(),
              new Class<?>[] {Host.class},
              (proxy, method, arguments) -> {
                if (method.getName().equals("begin")) {
                  stimuli.add((Stimulus) arguments[1]);
                }
                return method.invoke(host, arguments);
              });
    }
  }

  private SeedRun play(Solution solution, HostFactory peers, int secret, String lesson, long seed) {
    GradedHosts hosts =
        new GradedHosts(
            peers, new Hmac(new byte[] {(byte) secret}), (any, run) -> OptionalInt.empty(), peers);
    return new LessonRunner(solution, pool, hosts).run(lesson(lesson), seed);
  }

  private SeedRun play(Solution solution, String lesson) {
    return play(solution, new LocalHosts(solution), 1, lesson, 1);
  }

  private String whatStartWasToldWith(int secret, long seed) {
    Solution good = GoodPeer.solution();
    Overheard peers = new Overheard(good);
    assertThat(play(good, peers, secret, "A01", seed).failure()).isEmpty();
    return peers.stimuli.stream()
        .filter(Stimulus.Start.class::isInstance)
        .map(s -> ((Value.Text) ((Stimulus.Start) s).value()).text())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void noOriginalStringReachesAPeer() {
    Solution good = GoodPeer.solution();
    Overheard peers = new Overheard(good);
    SeedRun run = play(good, peers, 1, "B05", 1);
    assertThat(run.failure()).isEmpty();
    List<String> given =
        run.trace().events().stream()
            .filter(TraceEvent.Call.class::isInstance)
            .map(e -> ((TraceEvent.Call) e).value())
            .filter(Value.Text.class::isInstance)
            .map(v -> ((Value.Text) v).text())
            .toList();
    assertThat(given).hasSizeGreaterThan(2);
    String all = peers.stimuli.toString();
    assertThat(all).contains("AcceptArgs").containsPattern("\"~[a-z2-7]{16}\"");
    assertThat(given).noneMatch(text -> all.contains('"' + text + '"'));
  }

  @Test
  void tokensAreDeterminedBySecretAndRun() {
    String token = whatStartWasToldWith(1, 1);
    assertThat(token).matches("~[a-z2-7]{16}");
    assertThat(whatStartWasToldWith(1, 1)).isEqualTo(token);
    assertThat(whatStartWasToldWith(1, 2)).isNotEqualTo(token);
    assertThat(whatStartWasToldWith(2, 1)).isNotEqualTo(token);
  }

  /** This peer hard-codes the value that A01 proposes, so it passes unless tokens are used. */
  @Test
  void peerThatProposesAGuessedValueIsCaught() {
    Solution guesses = GoodPeer.but("Object[] wish = {value};", "Object[] wish = {\"hello\"};");
    SeedRun plainRun = new LessonRunner(guesses, pool).run(lesson("A01"), 1);
    assertThat(plainRun.failure()).as("where values are told as they are").isEmpty();

    Finding failure = play(guesses, "A01").failure().orElseThrow();
    assertThat(failure.rule()).isEqualTo("value-proposed");
    assertThat(failure.text()).contains("\"guessed: hello\"", "nobody passed that value to start");
  }

  @Test
  void logsAndViolationsShowTheOriginalStrings() {
    Solution logs =
        GoodPeer.but(
            "slot(seq).chosen = v;\n    spread",
            "slot(seq).chosen = v; env.log(\"it is %s!\", v);\n    spread");
    SeedRun run = play(logs, "A01");
    assertThat(run.trace().events())
        .filteredOn(TraceEvent.Log.class::isInstance)
        .extracting(e -> ((TraceEvent.Log) e).text())
        .contains("it is hello!");

    Solution throwing =
        GoodPeer.but(
            "Object[] wish = {value};",
            "Object[] wish = {value}; if (me == 0) throw new IllegalStateException(\"no \" +"
                + " value);");
    assertThat(play(throwing, "A01").failure().orElseThrow().text()).contains("no hello");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "guessed: x", "~aaaaaaaaaaaaaaaa", "ü\ud83d", "a\nb"})
  void everyStringSurvivesARoundTrip(String text) {
    StringTokens tokens = new StringTokens(new Hmac(new byte[] {1}));
    String token = tokens.tokenFor(text);
    assertThat(tokens.tokenFor(text)).isEqualTo(token);
    assertThat(tokens.toParent(token)).isEqualTo(text);
    assertThat(tokens.toChild(text)).isEqualTo(token);
    assertThat(token.isEmpty()).isEqualTo(text.isEmpty());

    String heard = tokens.toParent(text);
    assertThat(heard.equals(text)).as("uttered without having been told").isEqualTo(text.isEmpty());
    assertThat(tokens.toChild(heard)).isEqualTo(text);
  }

  @Test
  void stringThatAPeerInventsIsNotTranslated() {
    StringTokens tokens = new StringTokens(new Hmac(new byte[] {1}));
    assertThat(tokens.toParent("no-op")).isEqualTo("no-op");
    assertThat(tokens.toChild("no-op")).isEqualTo("no-op");
    String token = tokens.tokenFor("no-op");
    assertThat(token).isNotEqualTo("no-op");
    assertThat(tokens.toParent("no-op")).as("a test has it now").isEqualTo("guessed: no-op");
  }

  /** Short tokens would make a test of memory use too easy. */
  @Test
  void tokensKeepLongLengthsAndUnusualCharacters() {
    StringTokens tokens = new StringTokens(new Hmac(new byte[] {1}));
    String big = "x".repeat(1 << 20);
    assertThat(tokens.tokenFor(big)).hasSameSizeAs(big).isNotEqualTo(big);
    assertThat(tokens.tokenFor(big + "y")).hasSize(big.length() + 1);
    assertThat(tokens.tokenFor("ü\ud83d")).startsWith("ü\ud83d").hasSizeGreaterThan(2);
  }

  @Test
  void stringsInListsAndRecordsAreTokensToo() {
    StringTokens tokens = new StringTokens(new Hmac(new byte[] {1}));
    Value nested =
        new Value.Sequence(
            List.of(
                new Value.Scalar(1),
                new Value.Struct("Op", List.of(new Value.Field("key", new Value.Text("k"))))));
    Value tokenized = nested.withTexts(tokens::tokenFor);
    assertThat(tokenized.toString()).matches("\\[1, Op\\[key=\"~[a-z2-7]{16}\"]]");
    assertThat(tokenized.withTexts(tokens::toParent)).isEqualTo(nested);
  }

  private static LessonMethod lesson(String id) {
    List<LessonMethod> lessons = GradedSuite.lessons();
    return lessons.stream().filter(l -> l.id().equals(id)).findFirst().orElseThrow();
  }
}
