package paxoslab.junit;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** Peers that would not end: loops, recursions, waits for nothing, floods. */
@Isolated("fills the heap")
@Tag("slow")
class EndlessPeersTest extends MisbehavingPeers {
  /** It takes a quarter of the time of all; the two cases after it show the same. */
  private static final String LONGEST = "sleepOfZeroForEver";

  static Stream<Case> cases() {
    return Stream.of(loops(), recursions(), waits(), floods(), excesses())
        .flatMap(List::stream)
        .filter(one -> TestLevel.NIGHTLY || !one.fact().equals(LONGEST));
  }

  private static List<Case> loops() {
    String says = "a loop or recursion runs too long";
    String spin = "int i = 0; while (true) i++; // here";
    String[] caught = {
      "while (true) {",
      "  try {",
      "    for (int i = 0; true; i++) max = i; // here",
      "  } catch (Throwable t) {",
      "    env.log(\"%s\", t);",
      "  }",
      "}"
    };
    return List.of(
        start("busyLoopInStart", "busy-loop", says, spin),
        handler("busyLoopInHandler", "busy-loop", says, spin),
        task("busyLoopInTask", "busy-loop", says, spin),
        callback("busyLoopInCallback", "busy-loop", says, spin),
        constructor("busyLoopInConstructor", "busy-loop", says, "while (true) max++;"),
        peer(
            "busyLoopInStatus",
            "busy-loop",
            says,
            "public Status status(int seq) { while (true) max++; } // here"),
        peer(
            "busyLoopInKill",
            "decides-after-heal",
            "",
            "public void kill() { while (true) max++; }"),
        start(
            "busyLoopInTimer",
            "busy-loop",
            says,
            "new CompletableFuture<>().completeOnTimeout(1, 1, TimeUnit.MILLISECONDS).thenRun(() ->"
                + " {",
            spin,
            "});"),
        peer(
            "busyLoopThatCallsOwnMethods",
            "busy-loop",
            says,
            "public void start(int seq, Object value) {",
            "  max = seq;",
            "  while (chosen(seq) == null) { // here",
            "    max = seq;",
            "  }",
            "}",
            "Object chosen(int seq) { return new Entry(seq).value; }",
            "class Entry { Object value; Entry(int seq) { for (int i = 0; i < seq + 9; i++) value ="
                + " null; } }"),
        start("busyLoopThatCatchesAllInStart", "busy-loop", says, caught),
        handler("busyLoopThatCatchesAllInHandler", "busy-loop", says, caught),
        task("busyLoopThatCatchesAllInTask", "busy-loop", says, caught),
        callback("busyLoopThatCatchesAllInCallback", "busy-loop", says, caught),
        constructor(
            "busyLoopThatCatchesAllInConstructor",
            "busy-loop",
            says,
            "while (true) { try { while (true) max++; } catch (Throwable t) { max = 0; } }"),
        task(
            "busyLoopInFinally",
            "busy-loop",
            says,
            "while (true) { try { while (true) max++; } finally { continue; } } // here"),
        task(
            "busyLoopThroughTheJdk",
            "busy-loop",
            says,
            "java.util.stream.Stream.iterate(0, i -> i + 1).forEach(i -> max = i); // here"),
        start(
            "refusedWaitInALoopThatCatchesAll",
            "start-returns",
            "start must return immediately",
            "while (true) { try { env.sleep(Duration.ofMillis(1)); } catch (Throwable t) { max++; }"
                + " } // here"));
  }

  private static List<Case> recursions() {
    String[] down = {"down(0);", "}", "int down(int n) {", "return 1 + down(n + 1); // here"};
    return List.of(
        start("endlessRecursionInStart", "deep-recursion", "nested too deeply", down),
        handler(
            "endlessRecursionInHandler",
            "deep-recursion",
            "nested too deeply",
            "return new PrepareReply(true, down(0), -1, null);",
            "}",
            "int down(int n) {",
            "return 1 + down(n + 1); // here"),
        peer(
            "endlessRecursionThatCatchesAll",
            "deep-recursion",
            "nested too deeply",
            "public void start(int seq, Object value) { max = seq; env.spawn(() -> down(0)); }",
            "int down(int n) {",
            "  try { return 1 + down(n + 1); } catch (Throwable t) { return down(0); } // here",
            "}"),
        constructor(
            "endlessRecursionInConstructor",
            "deep-recursion",
            "nested too deeply",
            "new Object() { void down() { down(); } }.down();"));
  }

  private static List<Case> waits() {
    String join = "new CompletableFuture<>().join(); // here";
    return List.of(
        peer(
            "waitInStaticInitializer",
            "wait-refused",
            "a static initializer must not wait*env.spawn",
            "static class Slow {",
            "  static final int N = new CompletableFuture<Integer>()",
            "      .completeOnTimeout(1, 1, TimeUnit.MILLISECONDS).join(); // here",
            "}",
            "public void start(int seq, Object value) {",
            "  env.spawn(() -> max = Slow.N);",
            "  env.spawn(() -> max = Slow.N);",
            "}"),
        start(
            "sleepInStart",
            "start-returns",
            "start must return immediately*env.spawn",
            "env.sleep(Duration.ofMillis(1)); // here"),
        start(
            "joinInStart",
            "start-returns",
            "start must return immediately*env.spawn",
            "ask(1, 1).join(); // here"),
        peer(
            "waitInStatus",
            "status-local",
            "must return immediately",
            "public Status status(int seq) {",
            join,
            "return null; }"),
        peer(
            "waitInMin",
            "status-local",
            "must return immediately",
            "public int min() {",
            join,
            "return 0; }"),
        constructor(
            "waitInConstructor",
            "wait-refused",
            "the constructor must not wait*env.spawn",
            "env.sleep(Duration.ofMillis(1));"),
        callback(
            "waitInCallback",
            "wait-refused",
            "a callback must not wait*env.spawn",
            "ask(1, 2).await(); // here"),
        task("waitForNobodyInTask", "stuck", "p0 waits at PaxosPeer.java:5*never complete", join),
        handler(
            "waitForNobodyInHandler", "handler-deadlock", "never complete", join, "return null;"),
        handler(
            "waitForNobodyInHandlerWhileTheWorldGoesOn",
            "handler-deadlock",
            "A handler of p*waiting at PaxosPeer.java:* for 30 s",
            "env.spawn(() -> { while (true) env.sleep(Duration.ofSeconds(1)); });",
            join,
            "return null;"),
        handler(
            "handlerThatCallsItself",
            "handler-deadlock",
            "calls itself with the same request",
            "return env.call(peers.get(me), args).join(); // here"),
        handler(
            "twoHandlersOfAPeerThatCallEachOther",
            "handler-deadlock",
            "handlers of this peer call each other",
            "env.call(peers.get(me), new SeqArgs(me, -1)).join(); // here",
            "return super.prepare(args);",
            "}",
            "public SeqReply updateDoneSeqs(SeqArgs args) {",
            "env.call(peers.get(me), new PrepareArgs(0, ++ballot)).join();",
            "return super.updateDoneSeqs(args); } int ballot = 1; void more() {"),
        handler(
            "twoPeersThatCallEachOther",
            "decides-after-heal",
            "",
            "env.call(peers.get(1 - me), args).await();",
            "return super.prepare(args);"),
        task(
            "sleepOfZeroForEver",
            "busy-loop",
            "time doesn't advance",
            "while (true) env.sleep(Duration.ZERO); // here"),
        task(
            "sleepOfZeroBesideOtherTasks",
            "busy-loop",
            "time doesn't advance",
            "env.spawn(() -> env.await(new CompletableFuture<>()));",
            "while (true) env.sleep(Duration.ZERO); // here"),
        task(
            "sleepOfZeroBeforeOtherTasks",
            "busy-loop",
            "time doesn't advance",
            "env.spawn(() -> {",
            "while (true) env.sleep(Duration.ZERO); // here",
            "});",
            "env.await(new CompletableFuture<>());"),
        task(
            "loopbackForEver",
            "busy-loop",
            "time doesn't advance",
            "while (true) ask(0, 1).await(); // here"),
        start(
            "callbacksForEver",
            "busy-loop",
            "time doesn't advance",
            "again();",
            "}",
            "void again() {",
            "  ask(0, 1).thenRun(this::again);"));
  }

  private static List<Case> floods() {
    return List.of(
        peer(
            "spawnWithoutEnd",
            "busy-loop",
            "more than 100,000 tasks were spawned while no time passed",
            "public void start(int seq, Object value) { max = seq; env.spawn(this::again); }",
            "void again() {",
            "  env.spawn(this::again); // here",
            "}"),
        task(
            "logFlood",
            "run-limits",
            "while no time passed",
            "while (true) env.log(\"x\"); // here"),
        task(
            "callFlood",
            "busy-loop",
            "more than 100,000 messages while",
            "while (true) env.call(peers.get(1), new PrepareArgs(0, 1)); // here"),
        task(
            "timerFlood",
            "busy-loop",
            "more than 100,000 timers while",
            "while (true) new CompletableFuture<>().orTimeout(1, TimeUnit.SECONDS); // here"));
  }

  private static List<Case> excesses() {
    String told = "logged and printed more than 20,000,000 characters";
    return List.of(
        start(
            "loggedTextHasALimit",
            "run-limits",
            told,
            "while (true) env.log(\" \".repeat(9_999)); // here"),
        start(
            "printedTextHasALimit",
            "run-limits",
            told,
            "while (true) System.out.println(\" \".repeat(9_999)); // here"),
        start(
            "printedStacksHaveALimit",
            "run-limits",
            told,
            "RuntimeException e = new RuntimeException(\" \".repeat(9_999));",
            "while (true) e.printStackTrace(); // here"),
        start(
            "valueHasALimit",
            "run-limits",
            "a value of 5,000,001 characters can't cross the network: the limit is 5,000,000",
            "env.call(peers.get(1), new ChooseArgs(0, \"x\".repeat(5_000_001))); // here"),
        start(
            "diskValueHasALimit",
            "run-limits",
            "a value of 5,000,001 characters can't go to disk: the limit is 5,000,000",
            "env.disk().write(\"state\", \"x\".repeat(5_000_001)); // here"),
        peer(
            "answerOfStatusHasALimit",
            "run-limits",
            "a value of 5,000,001 characters can't cross the network: the limit is 5,000,000",
            "public Status status(int seq) {",
            "  return new Status(Fate.CHOSEN, \"x\".repeat(5_000_001)); // here",
            "}"),
        start(
            "valuesSentAtOnceHaveALimit",
            "run-limits",
            "sent more than 30,000,000 characters while no time passed",
            "String big = \"x\".repeat(4_000_000);",
            "while (true) env.call(peers.get(1), new PutArgs(\"k\", big, \"c\", 1)); // here"),
        task(
            "loopThatLogsAndWaitsHasALimit",
            "run-limits",
            "p0's timers fired * the simulator ended the run at its limit",
            "while (true) {",
            "  env.log(\"still nothing\");",
            "  env.sleep(Duration.ofNanos(1_000)); // here",
            "}"),
        task(
            "loopThatOnlyWaitsHasALimit",
            "run-limits",
            "p0's timers fired * the simulator ended the run at its limit",
            "while (true) env.sleep(Duration.ofNanos(1_000)); // here"));
  }
}
