package paxoslab.solution.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import paxoslab.solution.LabKit;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;

/**
 * Checks that each idiom that students commonly write is allowed, rewritten, or rejected with its
 * file, line and an alternative. Cases that {@link ClassScanTest} covers aren't repeated.
 */
class StudentHabitsTest {
  private static final String ALLOWED = "allowed";
  private static final String REWRITTEN = "rewritten: ";

  /** Each row has a declaration and its expected treatment. */
  private static final String DECLARATIONS =
      """
      class Code { static { System.setProperty("a", "b"); } } | System.setProperty is forbidden; a peer may reach the outside world only through Env
      class Code extends RecursiveTask<Integer> { protected Integer compute() { return 1; } } | extending RecursiveTask is forbidden; use env.spawn(Runnable)
      class Code extends ThreadLocal<Integer> { } | extending ThreadLocal is forbidden; use a field: one task of a peer runs at a time
      enum Code { A(1, 2); final List<Integer> l; Code(int... s) { l = IntStream.of(s).boxed().toList(); } } | allowed
      class Code { record P(int a) {} static final List<P> L = List.of(new P(1), new P(2)); } | allowed
      class Code { static final List<Integer> L = new ArrayList<>(List.of(1)).stream().toList(); } | allowed
      class Code { static final List<Object> L; static { List<Object> l = new ArrayList<>(); L = Collections.unmodifiableList(l); } } | allowed
      record Code(List<Integer> seen) { static final Code NONE = new Code(List.of()); } | allowed
      class Code { static final Optional<String> O = Optional.of("a"); static final OptionalInt N = OptionalInt.empty(); } | allowed
      class Code { static final java.util.logging.Logger LOG = java.util.logging.Logger.getGlobal(); } | Logger.getGlobal is forbidden; use env.log(String, Object...)
      class Code implements Runnable { public void run() {} } | allowed
      class Code extends CompletableFuture<Integer> { } | rewritten: paxoslab/guard/LocalFuture
      class Code extends ReentrantLock { } | rewritten: paxoslab/guard/LocalLock
      class Code extends HashMap<Integer, Integer> { } | rewritten: java/util/LinkedHashMap
      class Code { int n; } | rewritten: hashCode
      class Code { synchronized void f() { } } | rewritten: lock
      """;

  /** Each row has a statement and its expected treatment. */
  private static final String STATEMENTS =
      """
      ZonedDateTime.now() | ZonedDateTime.now is forbidden; use env.now()
      Clock.systemDefaultZone().millis() | Clock.systemDefaultZone is forbidden; use env.now()
      Supplier<Instant> s = Instant::now | Instant.now is forbidden; use env.now()
      Supplier<Long> s = () -> System.currentTimeMillis() | System.currentTimeMillis is forbidden; use env.now()
      new Random(System.nanoTime()) | System.nanoTime is forbidden; use env.now()
      new SplittableRandom() | new SplittableRandom is forbidden; use env.random()
      Supplier<UUID> s = UUID::randomUUID | UUID.randomUUID is forbidden; use env.random()
      DoubleSupplier s = Math::random | Math.random is forbidden; use env.random()
      Collections.shuffle(l, new Random()) | new Random is forbidden; use env.random()
      Thread.currentThread().getId() | Thread.getId is forbidden; leave it out: the thread belongs to the simulator
      Thread.currentThread().setName("x") | Thread.setName is forbidden; leave it out: the thread belongs to the simulator
      Thread.dumpStack() | Thread.dumpStack is forbidden; leave it out: the thread belongs to the simulator
      Thread t = new Thread(() -> {}); t.join() | new Thread is forbidden; use env.spawn(Runnable)
      Function<Runnable, Thread> f = Thread::new | new Thread is forbidden; use env.spawn(Runnable)
      Executors.newScheduledThreadPool(1).schedule(() -> {}, 1, TimeUnit.SECONDS) | Executors.newScheduledThreadPool is forbidden; use env.spawn(Runnable)
      new Timer().schedule(null, 3) | new Timer is forbidden; use env.spawn(Runnable) with env.sleep(Duration) in it
      new HashMap<>().keySet().parallelStream() | Set.parallelStream is forbidden; leave out "parallel": one task of a peer runs at a time
      Function<List<Object>, Stream<Object>> f = Collection::parallelStream | Collection.parallelStream is forbidden; leave out "parallel": one task of a peer runs at a time
      notify() | Object.notify is forbidden; let the task wait for a CompletableFuture with env.await, and complete it elsewhere
      Runnable r = o::notifyAll | Object.notifyAll is forbidden; let the task wait for a CompletableFuture with env.await, and complete it elsewhere
      Lock k = new ReentrantLock(); k.newCondition() | Lock.newCondition is forbidden; let the task wait for a CompletableFuture with env.await, and complete it elsewhere
      BlockingQueue<Object> q = null; q.take() | BlockingQueue.take is forbidden; use an ArrayDeque or a PriorityQueue; to wait for an element, pass a CompletableFuture to env.await
      Runtime.getRuntime().availableProcessors() | Runtime.getRuntime is forbidden; a peer may reach the outside world only through Env
      Runnable r = () -> System.exit(1) | System.exit is forbidden; throw an exception
      new java.net.ServerSocket(1) | new ServerSocket is forbidden; a peer may reach the outside world only through Env
      java.lang.reflect.Proxy.newProxyInstance(null, null, null) | Proxy.newProxyInstance is forbidden; call it directly
      o.getClass().getDeclaredField("x").setAccessible(true) | Class.getDeclaredField is forbidden; call it directly
      ThreadLocal.withInitial(() -> 1) | ThreadLocal.withInitial is forbidden; use a field: one task of a peer runs at a time
      java.lang.ref.Cleaner.create() | Cleaner.create is forbidden; use an ordinary reference
      new WeakHashMap<>() | new WeakHashMap is forbidden; use a LinkedHashSet, LinkedHashMap or TreeMap, whose order is the same in each run
      Function<Object, Integer> f = System::identityHashCode | System.identityHashCode is forbidden; number the objects yourself: an identity hash differs from run to run
      new Random(3).nextInt() | allowed
      EnumSet.copyOf(EnumSet.of(Fate.CHOSEN, Fate.PENDING)) | allowed
      java.util.random.RandomGenerator g = env.random(); g.nextLong(1, 5) | allowed
      new java.util.zip.CRC32().update(java.nio.ByteBuffer.allocate(4).putInt(1).flip()) | allowed
      new java.io.DataOutputStream(new java.io.ByteArrayOutputStream()).writeInt(1) | allowed
      new java.io.BufferedReader(new java.io.StringReader("a")).readLine() | allowed
      new java.io.PrintWriter(System.out, true).println(new Scanner("1 2").nextInt()) | allowed
      new Formatter(new StringBuilder()).format("%s", o.getClass().getCanonicalName()) | allowed
      Instant.now(Clock.fixed(Instant.EPOCH.plus(env.now()), ZoneOffset.UTC)) | allowed
      ZoneOffset.UTC.getRules().isFixedOffset() | allowed
      Flow.Subscriber<Object> s = null; s.onNext(o) | allowed
      new ReentrantReadWriteLock().readLock().lock() | rewritten: paxoslab/guard/LocalReadWriteLock
      new ConcurrentLinkedQueue<>().poll() | allowed
      new EnumMap<Fate, Integer>(Fate.class) | allowed
      System.out.println(o) | allowed
      Object s = "x" + o | allowed
      o.hashCode() | allowed
      new ConcurrentHashMap<>() | allowed
      Thread.currentThread().interrupt() | allowed
      new HashSet<>(l) | rewritten: java/util/LinkedHashSet
      Supplier<Map<Object, Object>> f = HashMap::new | rewritten: java/util/LinkedHashMap
      l.stream().collect(Collectors.toSet()) | rewritten: paxoslab/guard/LocalCollectors
      l.stream().collect(Collectors.groupingBy(x -> x)) | rewritten: paxoslab/guard/LocalCollectors
      CompletableFuture.supplyAsync(() -> 1, env::spawn) | rewritten: paxoslab/guard/LocalFuture
      CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS) | rewritten: paxoslab/guard/LocalFuture
      CompletableFuture.allOf().join() | rewritten: paxoslab/guard/LocalFuture
      Supplier<Object> f = CompletableFuture::new | rewritten: paxoslab/guard/LocalFuture
      new ReentrantLock().lock() | rewritten: paxoslab/guard/LocalLock
      synchronized (l) { } | rewritten: lock
      for (;;) { if (l.isEmpty()) { break; } } | rewritten: spend
      """;

  private record Habit(String code, String outcome) {
    static Habit of(String line) {
      int bar = line.lastIndexOf(" | ");
      return new Habit(line.substring(0, bar).strip(), line.substring(bar + 3).strip());
    }
  }

  @TestFactory
  Stream<DynamicTest> eachDeclarationIsAllowedRewrittenOrRejectedAsListed() {
    return tests(DECLARATIONS, "interface C%d { %s }");
  }

  @TestFactory
  Stream<DynamicTest> eachStatementIsAllowedRewrittenOrRejectedAsListed() {
    return tests(
        STATEMENTS,
        "class C%d { void c(List<Object> l, Env env, Object o) throws Throwable { %s; } }");
  }

  /** All are compiled together, one a line. */
  private static Stream<DynamicTest> tests(String table, String frame) {
    List<Habit> habits = table.lines().map(Habit::of).toList();
    StringBuilder code = new StringBuilder();
    for (int i = 0; i < habits.size(); i++) {
      code.append(frame.formatted(i, habits.get(i).code)).append('\n');
    }
    Sources sources =
        new Sources("habits", "paxoslab.student", Peers.sources(code.toString()), List.of());
    StudentClasses student =
        StudentClasses.read(SolutionCompiler.classes(sources), Map.of(), LabKit.PAXOS.apiPackage());
    List<Refusal> refusals =
        new ClassScan(student, new SourceLines(sources.files()))
            .refusals(StaticState.unprovedFields(student));
    List<DynamicTest> tests = new ArrayList<>();
    for (int i = 0; i < habits.size(); i++) {
      Habit habit = habits.get(i);
      String at = "Code.java:" + (i + 2);
      List<String> messages =
          refusals.stream()
              .filter(r -> r.at().toString().equals(at))
              .map(Refusal::toString)
              .toList();
      String classes = rewritten(student, "paxoslab/student/C" + i);
      tests.add(DynamicTest.dynamicTest(habit.code, () -> judge(habit, at, messages, classes)));
    }
    return tests.stream();
  }

  private static void judge(Habit habit, String at, List<String> messages, String classes) {
    if (habit.outcome.startsWith(REWRITTEN)) {
      assertThat(messages).isEmpty();
      assertThat(classes).contains(habit.outcome.substring(REWRITTEN.length()));
    } else if (habit.outcome.equals(ALLOWED)) {
      assertThat(messages).isEmpty();
    } else {
      assertThat(messages).containsExactly(at + ": " + habit.outcome);
    }
  }

  /**
   * The rewritten class files of a class and its nested classes, as text in which names can be
   * searched.
   */
  private static String rewritten(StudentClasses student, String outer) {
    ClassRewriter rewriter = new ClassRewriter(student, true);
    StringBuilder bytes = new StringBuilder();
    student.all().stream()
        .filter(node -> (node.name + "$").startsWith(outer + "$"))
        .map(node -> rewriter.rewrite(node))
        .forEach(b -> bytes.append(new String(b, StandardCharsets.ISO_8859_1)));
    return bytes.toString();
  }
}
