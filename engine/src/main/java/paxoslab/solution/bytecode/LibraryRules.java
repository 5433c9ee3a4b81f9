package paxoslab.solution.bytecode;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Defines which types and members of the JDK a student's code may use, and what to use instead of
 * the others. Runs must be deterministic, so threads, clocks, unseeded randomness, I/O and
 * reflection are forbidden. {@link ClassScan} applies these rules.
 *
 * <p>A type is allowed if it is listed as allowed, or if its package is allowed and the type isn't
 * listed as forbidden. Single members can be exceptions in either direction.
 *
 * <p>The tables are in the format of {@link NameTable}. If a line has several words, the first is a
 * prefix of the others, so {@code java/io/ Reader Writer} lists two classes. In a table with
 * advice, each unindented line is the advice that students get for the names indented below it.
 */
final class LibraryRules {
  private static final String USE_ENV_NOW = "use env.now()";
  private static final String USE_ENV_FOR_IO =
      "a peer may reach the outside world only through Env";

  private static final Set<String> ALLOWED_PACKAGES =
      NameTable.names(
          """
          java/ lang lang/annotation math nio nio/charset text
          java/ time time/chrono time/format time/temporal time/zone
          java/util
          java/util/ concurrent concurrent/atomic concurrent/locks function regex stream
          paxoslab/api
          """);

  /**
   * Types that are allowed although their package isn't, or although they match a forbidden prefix.
   */
  private static final Set<String> ALLOWED_TYPES =
      NameTable.names(
          """
          java/io/ ByteArrayInputStream ByteArrayOutputStream Closeable IOException PrintStream
          java/io/ PrintWriter Serializable StringReader StringWriter UncheckedIOException Writer
          java/io/ BufferedInputStream BufferedOutputStream BufferedReader BufferedWriter
          java/io/ CharArrayReader CharArrayWriter DataInput DataInputStream DataOutput
          java/io/ DataOutputStream EOFException Flushable InputStream InputStreamReader
          java/io/ OutputStream OutputStreamWriter Reader UnsupportedEncodingException
          java/util/concurrent/locks/ Lock ReadWriteLock ReentrantLock ReentrantReadWriteLock
          java/util/concurrent/locks/ReentrantReadWriteLock$ ReadLock WriteLock
          java/util/random/RandomGenerator
          java/util/zip/ Adler32 CRC32 CRC32C Checksum
          """);

  /**
   * Advice for forbidden types, by a prefix of their names. The first match counts. A final dot
   * requires the name to end there, so that {@code Runtime.} doesn't match {@code
   * RuntimeException}.
   */
  private static final Map<String, String> FORBIDDEN_TYPES =
      NameTable.advice(
          """
          use a field: one task of a peer runs at a time
            java/lang/ ThreadLocal InheritableThreadLocal ClassValue ScopedValue
          use env.spawn(Runnable)
            java/lang/Thread
            java/util/concurrent/ AbstractExecutorService CountedCompleter CompletionService
            java/util/concurrent/ ExecutorCompletionService ExecutorService Executors ForkJoin
            java/util/concurrent/ Recursive RunnableFuture RunnableScheduledFuture
            java/util/concurrent/ ScheduledExecutorService ScheduledFuture
            java/util/concurrent/ ScheduledThreadPoolExecutor StructuredTaskScope
            java/util/concurrent/ SubmissionPublisher ThreadFactory ThreadPoolExecutor
          use an ArrayDeque or a PriorityQueue; to wait for an element, pass a CompletableFuture to env.await
            java/util/concurrent/ ArrayBlockingQueue BlockingDeque BlockingQueue DelayQueue
            java/util/concurrent/ LinkedBlockingDeque LinkedBlockingQueue LinkedTransferQueue
            java/util/concurrent/ PriorityBlockingQueue SynchronousQueue TransferQueue
          use a ReentrantReadWriteLock, or no lock: one task of a peer runs at a time
            java/util/concurrent/locks/StampedLock
          let the task wait for a CompletableFuture with env.await, and complete it elsewhere
            java/util/concurrent/ CountDownLatch CyclicBarrier Exchanger FutureTask Phaser Semaphore
            java/util/concurrent/locks/
          a peer may reach the outside world only through Env
            java/lang/ Process Runtime. SecurityManager
            java/ util/ResourceBundle time/zone/ZoneRulesProvider
          call it directly
            java/lang/ ClassLoader Module StackWalker
            java/util/ServiceLoader
          use env.spawn(Runnable) with env.sleep(Duration) in it
            java/util/Timer
          use env.log(String, Object...)
            java/lang/System$Logger
          use env.now() and java.time
            java/util/ Calendar GregorianCalendar
          use a LinkedHashSet, LinkedHashMap or TreeMap, whose order is the same in each run
            java/util/ IdentityHashMap WeakHashMap
          use env.random()
            java/util/concurrent/ThreadLocalRandom
          """);

  /** Advice for types whose packages aren't in {@link #ALLOWED_PACKAGES}. */
  private static final Map<String, String> ADVICE_FOR_OTHER_PACKAGES =
      NameTable.advice(
          """
          copy the fields yourself; env.call and env.disk() take records and lists, and copy them
            java/io/ Externalizable Object
          use String.hashCode or java.util.zip.CRC32
            java/security/MessageDigest
          a peer may reach the outside world only through Env
            java/ io/ nio/ net/ sql/
            javax/
          use an ordinary reference
            java/lang/ref/
          call it directly
            java/lang/ reflect/ invoke/
          use env.log(String, Object...)
            java/util/logging/
          use env.random()
            java/ util/random/ security/SecureRandom
          move the class into the peer's own package: no other package is graded
            paxoslab/student/
          a peer uses paxoslab.api alone
            paxoslab/
          """);

  /** Members that are allowed although their type, or their other overloads, are forbidden. */
  private static final Set<String> ALLOWED_MEMBERS =
      NameTable.names(
          """
          java/lang/Thread. currentThread()Ljava/lang/Thread; interrupt()V
          java/lang/Thread. interrupted()Z isInterrupted()Z
          java/util/Scanner.<init>(Ljava/lang/String;)V
          """);

  /**
   * Advice for forbidden members, by {@code owner.name}. A descriptor follows the name if only that
   * overload is forbidden.
   */
  private static final Map<String, String> FORBIDDEN_MEMBERS =
      NameTable.advice(
          """
          use env.now()
            java/lang/System. nanoTime currentTimeMillis
            java/util/Date.<init>()V
            java/time/Clock. systemUTC systemDefaultZone system tickMillis tickSeconds tickMinutes
            java/time/InstantSource. systemUTC systemDefaultZone system tickMillis
          use env.sleep(Duration)
            java/lang/Thread.sleep
            java/util/concurrent/TimeUnit. sleep timedJoin timedWait
          wait with env.await or env.sleep
            java/lang/Thread. yield onSpinWait
          use env.random()
            java/lang/ Math.random StrictMath.random
            java/util/ Random.<init>()V SplittableRandom.<init>()V UUID.randomUUID
            java/util/random/RandomGenerator. getDefault of
          use Collections.shuffle(list, env.random())
            java/util/Collections.shuffle(Ljava/util/List;)V
          number the objects yourself: an identity hash differs from run to run
            java/lang/System.identityHashCode
            java/util/Objects.toIdentityString
          number the objects yourself: an identity hash differs from run to run; use name().hashCode()
            java/lang/Enum.hashCode
          number the objects yourself: an identity hash differs from run to run; use getName().hashCode()
            java/lang/Class.hashCode
          leave out "parallel": one task of a peer runs at a time
            java/util/ Collection.parallelStream stream/BaseStream.parallel
            java/util/Arrays. parallelSort parallelSetAll
            java/math/BigInteger.parallelMultiply
          use a loop
            java/util/Arrays.parallelPrefix
          give false for "parallel"
            java/util/stream/StreamSupport. stream doubleStream intStream longStream
          a peer may reach the outside world only through Env
            java/lang/IO.readln
          use env.spawn(Runnable)
            java/util/stream/Gatherers.mapConcurrent
            java/util/concurrent/CompletableFuture.supplyAsync(Ljava/util/function/Supplier;)Ljava/util/concurrent/CompletableFuture;
            java/util/concurrent/CompletableFuture.runAsync(Ljava/lang/Runnable;)Ljava/util/concurrent/CompletableFuture;
          let the task wait for a CompletableFuture with env.await, and complete it elsewhere
            java/lang/Object. wait notify notifyAll
            java/util/concurrent/locks/Lock.newCondition
          use a static final constant
            java/lang/ Integer.getInteger Long.getLong Boolean.getBoolean
            java/lang/System. getenv getProperty getProperties
          use env.log(String, Object...)
            java/lang/System.getLogger
          throw an exception
            java/lang/System.exit
          leave it out: it is enough to drop all references to an object
            java/lang/System. gc runFinalization
          use ByteBuffer.allocate
            java/nio/ByteBuffer.allocateDirect
          use ByteOrder.BIG_ENDIAN
            java/nio/ByteOrder.nativeOrder
          use ZoneOffset.UTC
            java/util/TimeZone. getDefault setDefault
            java/time/ZoneId.systemDefault
          use Locale.ROOT
            java/util/Locale. getDefault setDefault
          use StandardCharsets.UTF_8
            java/ nio/charset/Charset.defaultCharset io/PrintStream.charset
          """);

  /** The constructors that open a file, which is their first parameter. */
  private static final Pattern OPENS_FILE =
      Pattern.compile(
          "java/(io/PrintStream|io/PrintWriter|util/Formatter|util/Scanner)\\.<init>"
              + "\\(Ljava/(lang/String|io/File|nio/file/Path);");

  private static final String USE_ALLOWED_PACKAGES =
      "use only paxoslab.api, java.util and java.time";
  private static final String OR_MOVE_CLASS =
      ", or move the class into the peer's package if it is yours";

  private static final Set<String> ALLOWED_SYSTEM_MEMBERS =
      Set.of("arraycopy", "lineSeparator", "out", "err");

  /** The methods of Class that a student may call. */
  private static final Set<String> ALLOWED_CLASS_METHODS =
      NameTable.names(
          """
          as Subclass
          get CanonicalName ComponentType EnumConstants Name PackageName SimpleName Superclass TypeName
          is AnonymousClass Array AssignableFrom Enum Instance Interface Primitive Record Sealed
          cast
          componentType
          desiredAssertionStatus
          equals
          toString
          """);

  private LibraryRules() {}

  /** Advice on what to use instead of a forbidden type; empty if the type is allowed. */
  static Optional<String> adviceOnType(String type) {
    boolean isArray = type.startsWith("[");
    if (isArray || ALLOWED_TYPES.contains(type)) {
      return Optional.empty();
    }
    Optional<String> advice = firstMatch(FORBIDDEN_TYPES, type);
    if (advice.isPresent()) {
      return advice;
    }
    String packageName = type.substring(0, Math.max(0, type.lastIndexOf('/')));
    if (ALLOWED_PACKAGES.contains(packageName)) {
      return Optional.empty();
    }
    String generalAdvice =
        type.startsWith("java/") ? USE_ALLOWED_PACKAGES : USE_ALLOWED_PACKAGES + OR_MOVE_CLASS;
    return Optional.of(firstMatch(ADVICE_FOR_OTHER_PACKAGES, type).orElse(generalAdvice));
  }

  private static Optional<String> firstMatch(Map<String, String> adviceByPrefix, String type) {
    String terminatedName = type + ".";
    return adviceByPrefix.entrySet().stream()
        .filter(entry -> terminatedName.startsWith(entry.getKey()))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** True for a member that is explicitly allowed, whatever the rules say about its type. */
  static boolean permits(String owner, String name, String descriptor) {
    return ALLOWED_MEMBERS.contains(owner + "." + name + descriptor);
  }

  /**
   * Advice on what to use instead of a forbidden member; empty if no rule forbids this member of
   * {@code owner}. The caller must also check the owner's supertypes, and the type itself.
   */
  static Optional<String> adviceOnMember(String owner, String name, String descriptor) {
    String member = owner + "." + name;
    if (permits(owner, name, descriptor)) {
      return Optional.empty();
    }
    String listedAdvice =
        FORBIDDEN_MEMBERS.getOrDefault(member, FORBIDDEN_MEMBERS.get(member + descriptor));
    if (listedAdvice != null) {
      return Optional.of(listedAdvice);
    } else if (OPENS_FILE.matcher(member + descriptor).lookingAt()
        || (owner.equals("java/lang/System") && !ALLOWED_SYSTEM_MEMBERS.contains(name))) {
      return Optional.of(USE_ENV_FOR_IO);
    } else if (owner.equals("java/lang/Class") && !ALLOWED_CLASS_METHODS.contains(name)) {
      return Optional.of("call it directly");
    } else if (owner.startsWith("java/time/") && (name.equals("now") || name.equals("dateNow"))) {
      // now(Clock) is safe, because the methods that return a system clock are forbidden.
      return descriptor.startsWith("(Ljava/time/Clock;)")
          ? Optional.empty()
          : Optional.of(USE_ENV_NOW);
    } else if (owner.equals("java/lang/Thread")
        && name.matches("(get|set|is|holds|dump|active).*")) {
      return Optional.of("leave it out: the thread belongs to the simulator");
    }
    // A method whose first parameter is a long, the parallelism threshold, may use other threads.
    boolean isParallelBulkOperation =
        owner.equals("java/util/concurrent/ConcurrentHashMap") && descriptor.startsWith("(J");
    return isParallelBulkOperation ? Optional.of("use entrySet() in a loop") : Optional.empty();
  }
}
