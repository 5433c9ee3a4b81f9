package paxoslab.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.diagnose.GuidingQuestion;
import paxoslab.diagnose.TraceIndex;
import paxoslab.diagnose.ViolationHeadline;
import paxoslab.host.PeerSource;
import paxoslab.runner.SeedRun;
import paxoslab.trace.Finding;

/** Peers that break the law in a step: locks, exceptions, messages, what is refused. */
@Tag("slow")
class BrokenPeersTest extends MisbehavingPeers {
  static Stream<Case> cases() {
    return Stream.of(locks(), exceptions(), messages(), answers(), refusals())
        .flatMap(List::stream);
  }

  @ParameterizedTest
  @ValueSource(strings = {"handlerReturnsNull", "statusNull", "unknownPeer", "ballotBelowZero"})
  void noExceptionIsReportedIfThePeerThrewNone(String fact) {
    Case broken = cases().filter(c -> c.fact().equals(fact)).findFirst().orElseThrow();
    SeedRun run = play(PeerSource.peer(broken.construct(), broken.code()));
    Finding failure = run.failure().orElseThrow();

    assertThat(
            List.of(
                failure.text(),
                ViolationHeadline.shortText(failure, run.trace()),
                failure.ruleInWords().orElseThrow().sentence(),
                GuidingQuestion.compose(failure, new TraceIndex(run.trace()))))
        .noneMatch(words -> words.matches("(?i).*(exception|throw).*"));
  }

  private static List<Case> locks() {
    String says =
        "waits at PaxosPeer.java:*while it holds the lock that it took at PaxosPeer.java:";
    String sleep = "env.sleep(Duration.ofMillis(1)); // here";
    return List.of(
        task(
            "waitInSynchronizedBlock",
            "lock-held-while-waiting",
            says,
            "synchronized (env) {",
            sleep,
            "}"),
        task(
            "waitInSynchronizedMethod",
            "lock-held-while-waiting",
            says,
            "held();",
            "}); }",
            "synchronized void held() {",
            sleep,
            "} void more() { env.spawn(() -> {"),
        task(
            "waitUnderReentrantLock",
            "lock-held-while-waiting",
            says,
            "ReentrantLock lock = new ReentrantLock();",
            "lock.lock();",
            "try {",
            sleep,
            "} finally { lock.unlock(); }"),
        handler(
            "waitForReplyInSynchronizedHandler",
            "lock-held-while-waiting",
            says,
            "synchronized (this) {",
            "  ask(1 - me, 2).await(); // here",
            "}",
            "return super.prepare(args);"),
        task(
            "lockNeverGivenBack",
            "lock-held-while-waiting",
            "a task ended while it held the lock that it took at PaxosPeer.java:5",
            "new ReentrantLock().lock(); // here"),
        task(
            "waitUnderLockTakenThroughMethodReference",
            "lock-held-while-waiting",
            "waits at PaxosPeer.java:9 while it holds the lock that it took at PaxosPeer.java:7",
            "ReentrantLock lock = new ReentrantLock();",
            "Runnable take = lock::lock;",
            "take.run();",
            "env.now();",
            sleep),
        start(
            "lockTakenByNoLineOfTheStudents",
            "lock-held-while-waiting",
            "a task ended while it held the lock that it took through a method reference to lock()",
            "env.spawn(new ReentrantLock()::lock);"));
  }

  private static List<Case> exceptions() {
    String fail = "throw new IllegalStateException(\"oh\"); // here";
    String orNot = "if (max >= -1) " + fail;
    String says = "IllegalStateException (oh) escaped from ";
    return List.of(
        start("exceptionInStart", "exception-escaped", says + "start", orNot),
        handler(
            "exceptionInHandler",
            "exception-escaped",
            says + "the handler for PrepareArgs requests",
            fail),
        task("exceptionInTask", "exception-escaped", says + "a task", orNot),
        callback("exceptionInThenAccept", "exception-escaped", says + "a callback", orNot),
        start(
            "exceptionInWhenComplete",
            "exception-escaped",
            says + "a callback",
            "ask(1, 1).whenComplete((reply, lost) -> {",
            orNot,
            "});"),
        start(
            "exceptionInThenAcceptAsync",
            "exception-escaped",
            says,
            "ask(1, 1).thenAcceptAsync(reply -> {",
            orNot,
            "});"),
        start(
            "exceptionInTimer",
            "exception-escaped",
            says,
            "new CompletableFuture<>().completeOnTimeout(1, 1, TimeUnit.MILLISECONDS).thenRun(() ->"
                + " {",
            orNot,
            "});"),
        constructor(
            "exceptionInConstructor",
            "exception-escaped",
            says + "the constructor",
            "if (me == 0) throw new IllegalStateException(\"oh\");"),
        peer(
            "exceptionInStatus",
            "exception-escaped",
            says + "status",
            "public Status status(int seq) {",
            fail,
            "}"),
        peer(
            "statusNull",
            "exception-escaped",
            "status(0) returned null",
            "public Status status(int seq) { return null; }"),
        start(
            "nullPointerInStart",
            "exception-escaped",
            "NullPointerException",
            "Map<Integer, Integer> map = new HashMap<>();",
            "int n = map.get(seq); // here"),
        task(
            "noReplyThatNobodyCaught",
            "exception-escaped",
            "no reply to PrepareArgs to p1",
            "env.sleep(Duration.ofMillis(1));",
            "while (true) ask(1, 1).join(); // here",
            "}); }",
            "public PrepareReply prepare(PrepareArgs args) {",
            "  env.sleep(Duration.ofSeconds(5));",
            "  return super.prepare(args); } void more() { env.spawn(() -> {"),
        task(
            "noReplyToOneOfSeveralCalls",
            "exception-escaped",
            "CompletionException (paxoslab.api.NoReplyException: no reply to PrepareArgs to p1",
            "while (true)",
            "  env.await(CompletableFuture.allOf(ask(0, 1), ask(1, 1))); // here",
            "}); }",
            "public PrepareReply prepare(PrepareArgs args) {",
            "  if (me == 1) env.sleep(Duration.ofSeconds(5));",
            "  return super.prepare(args); } void more() { env.spawn(() -> {"),
        task(
            "noReplyInTime",
            "exception-escaped",
            "TimeoutException",
            "new CompletableFuture<Integer>().orTimeout(1, TimeUnit.MILLISECONDS).join(); // here"),
        task(
            "exceptionThatFailsToSayItsMessage",
            "exception-escaped",
            "RuntimeException escaped from a task",
            "throw new RuntimeException() { // here",
            "  public String getMessage() { throw new IllegalStateException(); } };"),
        task(
            "castToAnotherClass",
            "exception-escaped",
            "(class paxoslab.student.PaxosPeer cannot be cast to class java.lang.String) escaped",
            "Object peer = this;",
            "String text = (String) peer; // here"),
        task(
            "exceptionWithALongMessageOfManyLines",
            "exception-escaped",
            "IllegalStateException (oh oh oh *oh oh …) escaped from a task",
            "throw new IllegalStateException(\"oh\\n\".repeat(100_000)); // here"),
        task(
            "classThatCannotBeInitialized",
            "exception-escaped",
            "ExceptionInInitializerError (java.lang.NumberFormatException: For input",
            "env.log(\"%d\", Size.MOST);",
            "}); }",
            "static class Size {",
            "  static final int MOST = Integer.parseInt(\"many\"); // here",
            "} void more() { env.spawn(() -> {"),
        handler(
            "handlerReturnsNull",
            "exception-escaped",
            "the handler for PrepareArgs requests returned null",
            "return null; // here"),
        start(
            "notImplemented",
            "not-implemented",
            "not implemented yet: start (PaxosPeer.java:4)",
            "throw new UnsupportedOperationException(\"not implemented yet: start\"); // here"));
  }

  private static List<Case> messages() {
    return List.of(
        start(
            "unknownPeer",
            "exception-escaped",
            "there is no peer \"p7\"*[p0, p1]",
            "env.call(\"p7\", new PrepareArgs(0, 1)); // here"),
        start(
            "nullPeer",
            "exception-escaped",
            "there is no peer",
            "env.call(null, new PrepareArgs(0, 1)); // here"),
        start(
            "nullRequest",
            "unsendable-value",
            "the request of a call is null",
            "env.call(peers.get(1), (PrepareArgs) null); // here"),
        start(
            "nullValue",
            "unsendable-value",
            "AcceptArgs for instance 0 has no value",
            "env.call(peers.get(1), new AcceptArgs(0, 1, null)); // here"),
        start(
            "mapAsValue",
            "unsendable-value",
            "HashMap can't cross the network: use String",
            "env.call(peers.get(1), new ChooseArgs(0, new HashMap<>())); // here"),
        handler(
            "mapInReply",
            "unsendable-value",
            "HashMap can't cross the network: use String",
            "return new PrepareReply(true, 1, 1, new HashMap<>()); // here"),
        start(
            "ballotBelowZero",
            "exception-escaped",
            "ballot -2147483648 of PrepareArgs is below 0: did it overflow?",
            "env.call(peers.get(1), new PrepareArgs(0, Integer.MAX_VALUE + 1)); // here"),
        start(
            "firstBallotBelowZero",
            "exception-escaped",
            "ballot -1 of PrepareArgs is below 0: ballots begin at 0",
            "env.call(peers.get(1), new PrepareArgs(0, -1)); // here"),
        peer(
            "statusChosenWithoutAValue",
            "unsendable-value",
            "status(0) returned CHOSEN without a value",
            "public Status status(int seq) { return new Status(Fate.CHOSEN, null); }"),
        peer(
            "statusThatSpawnsAQuestion",
            "status-local",
            "status must not send messages, nor spawn tasks that do",
            "public Status status(int seq) {",
            "  for (int n = 1; n < 4; n++)",
            "    env.spawn(() ->",
            "        env.call(peers.get(1), new PrepareArgs(0, 1))); // here",
            "  return super.status(seq); }"),
        peer(
            "statusThatSends",
            "status-local",
            "must not send",
            "public Status status(int seq) {",
            "  env.call(peers.get(1), new PrepareArgs(0, 1)); // here",
            "  return super.status(seq); }"),
        start(
            "negativeSleep",
            "exception-escaped",
            "negative",
            "env.spawn(() -> env.sleep(Duration.ofMillis(-1))); // here"),
        start(
            "completionOfAReply",
            "refused",
            "complete of an RPC's future",
            "ask(1, 1).complete(null); // here"),
        start("spawnOfNull", "exception-escaped", "the task to spawn", "env.spawn(null); // here"));
  }

  private static List<Case> answers() {
    return List.of(
        peer(
            "wrongMax",
            "max-law",
            "returns max() = 99",
            "public int max() {",
            "  if (me < 0) return 0;",
            "  return 99; // here",
            "}"),
        peer(
            "wrongMin",
            "min-bound",
            "returns min() = 5",
            "public int min() {",
            "return 5; // here",
            "}"),
        peer(
            "wrongStatus",
            "value-proposed",
            "reports \"nobody's\" as chosen",
            "public Status status(int seq) {",
            "  max();",
            "  return new Status(Fate.CHOSEN, \"nobody's\"); // here",
            "}"));
  }

  private static List<Case> refusals() {
    return List.of(
        start(
            "realSleep",
            "refused",
            "Thread.sleep*env.sleep",
            "try { Thread.sleep(10); } catch (InterruptedException e) { } // here"),
        task("realThread", "refused", "Thread*env.spawn", "new Thread(() -> {}).start(); // here"),
        task(
            "realClock",
            "refused",
            "System.nanoTime*env.now",
            "long t = System.nanoTime(); // here"),
        task(
            "realChance", "refused", "Math.random*env.random", "double d = Math.random(); // here"),
        peer(
            "staticMutableState",
            "refused",
            "static",
            "static int ballot; { ballot++; } // here",
            "public void start(int seq, Object value) { ballot++; }"));
  }
}
