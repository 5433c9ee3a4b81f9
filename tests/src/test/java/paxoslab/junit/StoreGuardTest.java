package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.host.CarrierPool;
import paxoslab.host.GoodPeer;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.store.StoreSuite;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;

/** A store's server or client that misuses the API fails its test with the matching rule. */
@Tag("slow")
class StoreGuardTest {
  private static final Path TESTS = Path.of(System.getProperty("lab.root", "."), "tests/src/test");
  private static final String START = "paxos.start(seq, op);";

  private final CarrierPool pool = new CarrierPool();
  private final Map<String, String> sources = new TreeMap<>();

  StoreGuardTest() throws IOException {
    for (String file :
        new String[] {
          "stores/eachhandler/KvServer.java",
          "stores/batching/KvStoreClient.java",
          "peers/callbacks/PaxosPeer.java"
        }) {
      Path source = TESTS.resolve(file);
      sources.put(source.getFileName().toString(), Files.readString(source));
    }
  }

  @AfterEach
  void close() {
    pool.close();
  }

  @Test
  void correctStorePasses() {
    assertThat(new LessonRunner(solution(), pool).run(lesson(), 1).failure()).isEmpty();
  }

  @Test
  void serverMayNotCallItsPeersHandlers() {
    change("KvServer.java", START, "paxos.prepare(new paxoslab.api.PrepareArgs(seq, 1));");

    assertThat(failure().ruleId()).isEqualTo("refused");
    assertThat(failure().text()).contains("a server calls its peer's prepare").contains("start");
    assertThat(failure().where()).asString().startsWith("KvServer.java:");
  }

  @Test
  void startMayNotWaitThoughAServersTaskCallsIt() {
    change(
        "PaxosPeer.java",
        "public void start(int seq, Object value) {",
        "public void start(int seq, Object value) { env.sleep(java.time.Duration.ofMillis(1));");

    assertThat(failure().ruleId()).isEqualTo("start-returns");
  }

  @Test
  void endlessCallsOfStartAreReportedAsABusyLoop() {
    change("KvServer.java", START, "while (seq >= 0) " + START);

    assertThat(failure().ruleId()).isEqualTo("busy-loop");
    assertThat(failure().text())
        .matches("the server called start\\(0, .*\\) [\\d,]+ times while no time passed");
    assertThat(failure().where()).asString().startsWith("KvServer.java:");
  }

  @Test
  void instanceBelowZeroHasNoStatus() {
    change("KvServer.java", START, "paxos.start(-1, op); " + START);

    SeedRun run = new LessonRunner(solution(), pool).run(lesson(), 1);
    assertThat(run.failure()).isEmpty();
    assertThat(run.trace().events())
        .noneMatch(e -> e instanceof TraceEvent.StatusIs r && r.seq() < 0);
  }

  @Test
  void proposingAnUnsendableValueFails() {
    change("KvServer.java", START, "paxos.start(seq, new Object());");

    assertThat(failure().ruleId()).isEqualTo("unsendable-value");
    assertThat(failure().where()).asString().startsWith("KvServer.java:");
  }

  @Test
  void replyWithANullResultFails() {
    change(
        "KvServer.java",
        "return new PutReply(done ? KvResult.DONE : KvResult.RETRY);",
        "return new PutReply(null);");

    assertThat(failure().ruleId()).isEqualTo("unsendable-value");
    assertThat(failure().text()).contains("DONE or RETRY");
  }

  @Test
  void clientThatSendsAPaxosRequestFails() {
    change(
        "KvStoreClient.java",
        "number += 7;",
        "number += 7; env.call(server(), new paxoslab.api.PrepareArgs(0, 1));");

    assertThat(failure().ruleId()).isEqualTo("refused");
    assertThat(failure().text()).contains("a client sends PrepareArgs");
  }

  @Test
  void exceptionOfAClientNamesItsLine() {
    change("KvStoreClient.java", "number += 7;", "number += 7 / (number * 0);");

    assertThat(failure().ruleId()).isEqualTo("exception-escaped");
    assertThat(failure().where()).asString().contains("KvStoreClient.java:");
  }

  @Test
  void solutionWithoutAStoreFailsAsNotImplemented() {
    Finding failure =
        new LessonRunner(GoodPeer.solution(), pool).run(lesson(), 1).failure().orElseThrow();

    assertThat(failure.ruleId()).isEqualTo("not-implemented");
    assertThat(failure.text()).contains("paxoslab.student.KvServer").contains("KvStoreClient");
  }

  @Test
  void serversAndClientsHaveTheirRolesInTheHeader() {
    assertThat(new LessonRunner(solution(), pool).run(lesson(), 3).trace().header().nodes())
        .extracting(node -> node.name() + " " + node.role())
        .containsExactly("s0 server", "s1 server", "s2 server", "c0 client");
  }

  @Test
  void timeLimitAppliesToEachOperationSeparately() {
    change(
        "KvStoreClient.java",
        "return servers.get(",
        "env.sleep(java.time.Duration.ofSeconds(20)); return servers.get(");

    assertThat(run(TwoInARow.class).failure()).isEmpty();

    change("KvStoreClient.java", "ofSeconds(20)", "ofSeconds(31)");
    assertThat(run(TwoInARow.class).failure().orElseThrow().text())
        .contains("c0's put(k, \"a\") is still not complete after 30 s");
  }

  /** Its second operation is called while the bound for the first one runs. */
  @Topic(value = "Small", stage = 1)
  static final class TwoInARow {
    @Lesson(id = "T01", title = "Two in a row", points = 1, seeds = 1)
    void twoInARow(@Servers(value = 3, clients = 1) Store store) {
      store.client(0).put("k", "a");
      store.client(0).append("k", "b");
      store.await();
    }
  }

  static final class WithAQuestion {
    @Lesson(id = "T02", seeds = 1)
    void expects(@Servers(value = 3, clients = 1) Store store) {
      store.client(0).put("k", "a");
      store.await();
      store.expect(false, "the value was not kept", "Where does the server keep it?");
    }
  }

  static final class WithARule {
    @Lesson(id = "T03", seeds = 1)
    void expects(@Servers(value = 3, clients = 1) Store store) {
      store.expect(false, "agreement", "two values");
    }
  }

  @Test
  void expectationTakesAQuestionOrARule() {
    Finding asked = run(WithAQuestion.class).failure().orElseThrow();
    assertThat(asked.ruleId()).isEqualTo("lesson");
    assertThat(asked.text()).isEqualTo("the value was not kept");
    assertThat(asked.toString()).contains("Where does the server keep it?");

    assertThat(run(WithARule.class).failure().orElseThrow().ruleId()).isEqualTo("agreement");
  }

  private SeedRun run(Class<?> lessons) {
    return new LessonRunner(solution(), pool).run(LessonMethod.in(List.of(lessons)).getFirst(), 1);
  }

  private void change(String file, String from, String to) {
    String text = sources.get(file);
    assertThat(text).contains(from);
    int at = text.indexOf(from);
    sources.put(file, text.substring(0, at) + to + text.substring(at + from.length()));
  }

  private Finding failure() {
    return new LessonRunner(solution(), pool).run(lesson(), 1).failure().orElseThrow();
  }

  private Solution solution() {
    return SolutionCompiler.compile("store", sources);
  }

  private static LessonMethod lesson() {
    return StoreSuite.lessons().getFirst();
  }
}
