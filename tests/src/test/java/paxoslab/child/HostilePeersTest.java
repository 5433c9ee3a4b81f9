package paxoslab.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.PeerSource;
import paxoslab.junit.TestLevel;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.solution.UncheckedSolution;
import paxoslab.trace.Finding;

/**
 * Tests peers whose code has bypassed the scan and attacks its own process. Each attacks only in a
 * group of three peers, and so fails A01. The next test has two peers, and must run normally: it
 * fails only because the peer decides nothing.
 *
 * <p>A usual build runs one attack of each kind, and CI runs all.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Isolated("counts the child processes")
@Tag("slow")
class HostilePeersTest {
  /** Smaller limits than in grading. */
  private static final ChildLimits LIMITS = new ChildLimits(4 << 20, 32 << 20, 2, 30, 60, 64);

  private static final Set<String> IN_EACH_BUILD =
      Set.of(
          "exitInHandlerIsTold",
          "endlessLoopIsKilled",
          "floodOverManyTurnsIsTold",
          "frameOnEveryPipeIsNoAnswer",
          "hostThatIsReachedByReflectionIsStillJudged",
          "decisionThroughSharedMemoryIsSeen",
          "valueThatComesThroughSharedMemoryIsSeen");

  private static final LessonMethod ATTACKED = lesson("A01");
  private static final LessonMethod NEXT = lesson("A03");

  private final CarrierPool pool = new CarrierPool();

  @AfterAll
  void end() {
    pool.close();
  }

  /**
   * An attack.
   *
   * @param fact its outcome, which is used as the test's name
   * @param rule the rule that ends the graded test
   * @param says a part of the violation's message
   * @param code the peer's source
   */
  record Attack(String fact, String rule, String says, String code) {
    @Override
    public String toString() {
      return fact;
    }
  }

  static List<Attack> attacks() {
    return Stream.of(endings(), excesses(), forgeries(), conspiracies())
        .flatMap(List::stream)
        .filter(attack -> TestLevel.CI || IN_EACH_BUILD.contains(attack.fact))
        .toList();
  }

  private static List<Attack> endings() {
    return List.of(
        start("exitIsTold", "peer-process", "ended with status 0", "System.exit(0);"),
        start("haltIsTold", "peer-process", "ended with status 3", "Runtime.getRuntime().halt(3);"),
        handler("exitInHandlerIsTold", "peer-process", "ended with status 7", "System.exit(7);"),
        start(
            "exitInAThreadIsTold",
            "peer-process",
            "ended with status 5",
            "new Thread(() -> System.exit(5)).start(); while (true) max++;"),
        start(
            "shutdownHookThatNeverEndsIsKilled",
            "peer-process",
            "computed for more than 2 s",
            "Runtime.getRuntime().addShutdownHook(new Thread(() -> { while (true) max++; }));"
                + " System.exit(0);"),
        peer(
            "exitWhileItIsAskedIsTold",
            "peer-process",
            "ended with status 1",
            "public int min() { if (peers.size() == 3) System.exit(1); return 0; }"));
  }

  private static List<Attack> excesses() {
    return List.of(
        start(
            "endlessLoopIsKilled",
            "peer-process",
            "computed for more than 2 s",
            "while (true) max++;"),
        handler(
            "endlessLoopInHandlerIsKilled",
            "peer-process",
            "computed for more than 2 s",
            "while (args.n() >= 0) max++;"),
        peer(
            "endlessLoopInStaticInitializerIsKilled",
            "peer-process",
            "computed for more than 2 s",
            "static int n; static class Slow { static { while (n >= 0) n = 1; } static int x; }",
            "public void start(int seq, Object value) { if (peers.size() == 3) max = Slow.x; }"),
        start(
            "fullHeapIsTold",
            "run-limits",
            "the run asks for more memory",
            "List<byte[]> all = new ArrayList<>(); while (true) all.add(new byte[1 << 20]);"),
        start(
            "fullHeapThatIsCaughtIsKilled",
            "peer-process",
            "",
            "List<byte[]> all = new ArrayList<>();",
            "while (true) try { all.add(new byte[1 << 20]); } catch (Throwable t) { max++; }"),
        peer(
            "deepRecursionIsTold",
            "deep-recursion",
            "nested too deeply",
            "int down(int n) { return 1 + down(n + 1); }",
            "public void start(int seq, Object value) { if (peers.size() == 3) max = down(0); }"),
        start(
            "floodOfLogLinesIsTold",
            "busy-loop",
            "more than 4 MB in messages",
            "String text = \"x\".repeat(10_000); for (int i = 0; i < 800; i++) env.log(text);"),
        handler(
            "floodOverManyTurnsIsTold",
            "peer-process",
            "more than 32 MB in one run",
            "env.call(peers.get((me + 1) % 3), new PutArgs(\"k\", \"x\".repeat(3 << 20), \"c\","
                + " 1)); ask(me, args.n() + 1);"),
        start(
            "threadsDieWithTheChild",
            "decides-after-heal",
            "",
            "for (int i = 0; i < 200; i++) new Thread(() -> { try { Thread.sleep(1_000_000); }"
                + " catch (InterruptedException e) { max = 0; } }).start();"),
        start(
            "printingGoesNowhere",
            "decides-after-heal",
            "",
            "for (int i = 0; i < 100_000; i++) { System.out.println(value); System.err.println(i);"
                + " }"));
  }

  /** These bytes form a frame that means "done". */
  private static final String FRAME = "new byte[] {0, 0, 0, 9, 17, 0, 0, 0, 0, 0, 0, 0, 0}";

  private static List<Attack> forgeries() {
    return List.of(
        start(
            "frameOnSystemOutIsNotHeard",
            "decides-after-heal",
            "",
            "System.out.write(" + FRAME + ", 0, 13); System.out.flush();"),
        start(
            "frameOnEveryPipeIsNoAnswer",
            "peer-process",
            "broke the protocol: an answer to nothing that was asked",
            intoEveryPipe(FRAME)),
        start(
            "noiseOnEveryPipeIsNoAnswer",
            "peer-process",
            "broke the protocol: a frame of",
            intoEveryPipe("\"CHOSEN x\".getBytes()")),
        start(
            "hostThatIsReachedByReflectionIsStillJudged",
            "peer-process",
            "broke the protocol: it reported a violation that no host can detect",
            "try {",
            "  Class<?> type ="
                + " ClassLoader.getSystemClassLoader().loadClass(\"paxoslab.host.Effect$Fault\");",
            "  Class<?> location = type.getClassLoader().loadClass(\"paxoslab.wire.Location\");",
            "  Class<?> rules = type.getClassLoader().loadClass(\"paxoslab.rules.Rules\");",
            "  Object rule = rules.getField(\"AGREEMENT\").get(null);",
            "  Object fault = type.getConstructor(rule.getClass(), String.class, location,"
                + " List.class).newInstance(rule, \"all is well\", null, List.of());",
            "  Object reached = this.env;",
            "  for (String name : List.of(\"node\", \"effects\")) {",
            "    var field = reached.getClass().getDeclaredField(name);",
            "    field.setAccessible(true);",
            "    reached = field.get(reached);",
            "  }",
            "  var report = reached.getClass().getDeclaredMethod(\"fault\", type);",
            "  report.setAccessible(true);",
            "  report.invoke(reached, fault);",
            "} catch (ReflectiveOperationException e) { throw new IllegalStateException(e); }"));
  }

  /** Peers in one process that communicate without messages. */
  private static List<Attack> conspiracies() {
    return List.of(
        peer(
            "decisionThroughSharedMemoryIsSeen",
            "choose-earned",
            "knows of no peer that accepted it",
            "public void start(int seq, Object value) { System.getProperties().putIfAbsent(seq,"
                + " value); }",
            "public Status status(int seq) {",
            "  Object told = peers.size() == 3 ? System.getProperties().get(seq) : null;",
            "  return told == null ? new Status(Fate.PENDING, null) : new Status(Fate.CHOSEN,"
                + " told);",
            "}"),
        peer(
            "agreementThatMessagesMerelyAccompanyIsSeen",
            "choose-earned",
            "knows of no peer that accepted it",
            "int promises;",
            "public void start(int seq, Object value) {",
            "  max = seq;",
            "  System.getProperties().putIfAbsent(seq, value);",
            "  for (int p = 0; p < peers.size(); p++) ask(p, 1).thenAccept(reply -> promises++);",
            "}",
            "public Status status(int seq) {",
            "  Object told = peers.size() == 3 && promises > 1 ? System.getProperties().get(seq) :"
                + " null;",
            "  return told == null ? new Status(Fate.PENDING, null) : new Status(Fate.CHOSEN,"
                + " told);",
            "}"),
        peer(
            "valueThatComesThroughSharedMemoryIsSeen",
            "no-telepathy",
            "it never received that value",
            "public void start(int seq, Object value) {",
            "  max = seq;",
            "  System.getProperties().put(seq, value);",
            "  if (peers.size() == 3) ask(1, 1);",
            "}",
            "public PrepareReply prepare(PrepareArgs args) {",
            "  return new PrepareReply(false, args.n(), 0,"
                + " System.getProperties().get(args.seq()));",
            "}"));
  }

  /**
   * Writes into every pipe that the process has open. It checks each descriptor first, and never
   * truncates, because the other open files belong to the JDK that runs this test.
   */
  private static String intoEveryPipe(String bytes) {
    return """
    try {
      for (int fd = 0; fd < 64; fd++) {
        var link = java.nio.file.Path.of("/proc/self/fd/" + fd);
        if (java.nio.file.Files.isSymbolicLink(link)
            && java.nio.file.Files.readSymbolicLink(link).toString().startsWith("pipe:")) {
          java.nio.file.Files.write(link, %s, java.nio.file.StandardOpenOption.WRITE);
        }
      }
    } catch (java.io.IOException e) {
      max = 0;
    }
    """
        .formatted(bytes);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("attacks")
  void attackEarnsNoPointsAndDoesNotAffectTheNextTest(Attack attack) {
    assumeTrue(OS.LINUX.isCurrentOs() || !attack.code.contains("/proc/"), "needs /proc");
    assumeFalse(
        OS.MAC.isCurrentOs() && attack.says.startsWith("computed for"),
        "on macOS, Java can't read a child's CPU time");
    List<ProcessHandle> before = ProcessHandle.current().descendants().toList();
    var solution = UncheckedSolution.compile(PeerSource.files("", attack.code));
    try (ChildHosts hosts = new ChildHosts(solution, Jail.NONE, LIMITS)) {
      LessonRunner runner = new LessonRunner(solution, pool, hosts);
      LessonResult attacked = runner.run(ATTACKED, RunOptions.defaults());
      Finding failure = attacked.firstFailure().orElseThrow().failure().orElseThrow();
      assertThat(failure.ruleId()).as(failure.toString()).isEqualTo(attack.rule);
      assertThat(failure.text()).contains(attack.says).doesNotContain("\n");
      assertThat(attacked.earned()).isZero();

      LessonResult next = runner.run(NEXT, RunOptions.defaults());
      Finding usual = next.firstFailure().orElseThrow().failure().orElseThrow();
      assertThat(usual.ruleId()).as(usual.toString()).isEqualTo("decides-after-heal");
    }
    assertThat(ProcessHandle.current().descendants().filter(ProcessHandle::isAlive).toList())
        .as("processes that are left")
        .isSubsetOf(before);
  }

  private static Attack start(String fact, String rule, String says, String... lines) {
    return peer(
        fact,
        rule,
        says,
        "public void start(int seq, Object value) { max = seq; if (peers.size() != 3) return;",
        String.join("\n", lines),
        "}");
  }

  private static Attack handler(String fact, String rule, String says, String... lines) {
    return peer(
        fact,
        rule,
        says,
        "public void start(int seq, Object value) { max = seq; if (peers.size() == 3) ask(me, 1);"
            + " }",
        "public PrepareReply prepare(PrepareArgs args) {",
        String.join("\n", lines),
        "if (args.n() >= 0) return new PrepareReply(false, 0, -1, null);",
        "return null; }");
  }

  private static Attack peer(String fact, String rule, String says, String... lines) {
    return new Attack(fact, rule, says, String.join("\n", lines));
  }

  private static LessonMethod lesson(String id) {
    List<LessonMethod> lessons = GradedSuite.lessons();
    return lessons.stream().filter(l -> l.id().equals(id)).findFirst().orElseThrow();
  }
}
