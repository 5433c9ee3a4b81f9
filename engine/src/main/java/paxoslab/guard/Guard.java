package paxoslab.guard;

import java.io.PrintStream;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The methods that rewritten student code calls at the ends of loops, method calls, monitors and
 * waits.
 *
 * <p>This class is a template: each peer's class loader defines its own copy from these class
 * bytes, so its static state belongs to one peer. It is static because rewritten code in any class
 * of that peer must reach it in a few instructions, and it is neither volatile nor locked because
 * only the thread that holds the baton runs a peer's code. Its one object is the host's control.
 */
public final class Guard implements GuardControl {
  /**
   * The limit on the nesting of a student's methods: well above need, well below a thread's stack.
   */
  public static final int MAX_DEPTH = 2_000;

  /** Enough for a turn of a short lesson. */
  private static final long FUEL_OF_CHANGED = 20_000;

  /** No step. */
  private static final int NOTHING = -1;

  private static @Nullable GuardRuntime runtime;
  private static long fuel = Long.MAX_VALUE;

  /** Exceeds {@link #fuel} by the steps that {@link #takeSteps} has not reported yet. */
  private static long granted = Long.MAX_VALUE;

  private static long lines = Long.MAX_VALUE;
  private static long conditions = Long.MAX_VALUE;
  private static long answers = Long.MAX_VALUE;
  private static boolean counts = true;
  private static long sought = Long.MAX_VALUE;

  /** The step that this peer takes otherwise, or NOTHING. */
  private static int changed = NOTHING;

  /** The steps that the host knows of already, if it wants to know; else null. */
  private static @Nullable BitSet survey;

  private static int depth;
  private static int hashes;
  private static @Nullable String line;
  private static @Nullable String lockLine;
  private static @Nullable String printLine;
  private static boolean relays;

  /** Weak, for the request's value may have to go. */
  private static WeakReference<Object> made = new WeakReference<>(null);

  private static @Nullable String madeAt;
  private static @Nullable String returnLine;
  private static @Nullable String returnType;

  /** Weak, too. */
  private static WeakReference<@Nullable Object> returned = new WeakReference<>(null);

  private static @Nullable String answerLine;
  private static @Nullable PrintStream out;
  private static @Nullable PrintStream err;

  /** For each static initializer that has begun and not returned, its next object's hash code. */
  private static final Deque<Integer> initializers = new ArrayDeque<>();

  private static @Nullable InitializerListener initializerListener;

  /** For each of these initializers, the fuel of the code that triggered it. */
  private static final Deque<Long> fuelOfTriggers = new ArrayDeque<>();

  private static long latestRefuel = Long.MAX_VALUE;
  private static boolean hasUnusualInitializer;

  /** Made once for each peer's class loader. */
  public Guard() {}

  /** Pays for one loop iteration, or for one call of a method that calls nothing. */
  public static void spend() {
    if (--fuel < 0) {
      runtime().outOfFuel();
    }
  }

  /** A line of the student's code begins: a peer that is played alone may stop before it. */
  public static void line() {
    if (--lines < 0 && runtime().stopped(false)) {
      Breakpoint.atEvent();
    }
  }

  /** The same where a method returns, to tell what it did from what its caller does next. */
  public static void end() {
    if (--lines < 0 && runtime().stopped(true)) {
      Breakpoint.atEvent();
    }
  }

  /** A number was computed. */
  public static void computed(int number) {
    if (number == sought) {
      runtime().located();
    }
  }

  /** A number that was computed, or one that differs by so much. */
  public static int shifted(int number, int by, int step) {
    return isChanged(step) ? number + by : number;
  }

  /** The outcome of a condition, or the other one. */
  public static boolean condition(boolean outcome, int step) {
    return outcome != isChanged(step);
  }

  /** True if this peer takes the step otherwise: a call is left out then. */
  public static boolean isChanged(int step) {
    BitSet passed = survey;
    if (passed != null && !passed.get(step)) {
      passed.set(step);
      runtime().passed(step);
    }
    if (step == changed) {
      markInitializerUnusual();
    }
    return step == changed;
  }

  /** A condition is decided: a peer that is played alone may see one come out the other way. */
  private static boolean decided(boolean outcome) {
    if (counts && --conditions == 0) {
      markInitializerUnusual();
      runtime().located();
      return !outcome;
    }
    return outcome;
  }

  public static boolean equal(int a, int b) {
    return decided(a == b);
  }

  public static boolean less(int a, int b) {
    return decided(a < b);
  }

  public static boolean greater(int a, int b) {
    return decided(a > b);
  }

  public static boolean same(@Nullable Object a, @Nullable Object b) {
    return decided(a == b || (a != null && b != null && runtime().countsAsSame(a, b)));
  }

  /** The student's code is about to compare two objects with {@code equals} or the like. */
  public static void comparing(@Nullable Object a, @Nullable Object b) {
    runtime().comparesContents(a, b);
  }

  /** A method returns yes or no: a peer that is played alone may hear the opposite of one. */
  public static boolean answer(boolean found) {
    return denied() != found;
  }

  /** A method returns something or nothing: the same, where there is something. */
  public static @Nullable Optional<?> answer(@Nullable Optional<?> found) {
    return found != null && found.isPresent() && denied() ? Optional.empty() : found;
  }

  /** True for the answer to deny, and for those that the same line gives later in the turn. */
  private static boolean denied() {
    if (!counts || --answers > 0) {
      return false;
    }
    markInitializerUnusual();
    if (answers < 0) {
      return runtime().isLocated();
    }
    runtime().located();
    return true;
  }

  /**
   * Pays for a call of a student's method.
   *
   * @return how deeply this method is nested, for {@link #leave} and {@link #caught}
   */
  public static int enter() {
    if (--fuel < 0) {
      runtime().outOfFuel();
    }
    if (depth >= MAX_DEPTH) {
      runtime().tooDeep();
    }
    return ++depth;
  }

  /** The method that {@link #enter} numbered returns. */
  public static void leave(int entered) {
    depth = entered - 1;
  }

  /** The method that {@link #enter} numbered catches what methods below it have thrown. */
  public static void caught(int entered) {
    depth = entered;
  }

  /**
   * Throws an error again that unwinds a peer's code, and so skips the student's catch and finally
   * blocks.
   */
  public static void passOn(Throwable caught) {
    if (caught instanceof Unwind unwind) {
      throw unwind;
    } else if (caught.getCause() instanceof Unwind unwind) {
      throw unwind;
    }
  }

  /** A monitor is entered at a line. */
  public static void lock(Object monitor, @Nullable String at) {
    runtime().lock(Objects.requireNonNull(monitor), at);
  }

  /** A monitor is left. The runtime must not throw here: javac's own cleanup would loop. */
  public static void unlock(Object monitor) {
    runtime().unlock(monitor);
  }

  /** The line of an Env call, or of a wait, that is about to be made. */
  public static void at(@Nullable String at) {
    line = at;
  }

  /**
   * The line of a call in a method that only passes requests on. Whoever looks for a mistake wants
   * to see where its request was made.
   */
  public static void relayedAt(@Nullable String at) {
    line = at;
    relays = true;
  }

  /** A request was made at a line. */
  public static void made(Object request, @Nullable String at) {
    made = new WeakReference<>(request);
    madeAt = at;
  }

  /** The line of a lock that is about to be taken. */
  public static void lockAt(@Nullable String at) {
    lockLine = at;
  }

  /** A handler, or the method that it delegates to, begins. */
  public static void handling() {
    returnLine = null;
  }

  /**
   * A handler returns at a line; not kept if it passes on what a method that it called returned.
   */
  public static void returned(@Nullable Object reply, String type, @Nullable String at) {
    if (returnLine == null || !type.equals(returnType) || reply != returned.get()) {
      returnLine = at;
      returnType = type;
      returned = new WeakReference<>(reply);
    }
  }

  /** A peer's status, min or max returns at a line; the outermost method is the last to do so. */
  public static void answered(@Nullable String at) {
    answerLine = at;
  }

  /**
   * A hash code for an object whose class defines none: the number of the first call, which is the
   * same in each run, while the JVM's own hash code would differ.
   *
   * @param hash the hash code that the object has already, or 0
   */
  public static int hash(int hash) {
    return hash != 0 ? hash : ++hashes;
  }

  /**
   * The hash code of a new object, or 0 if {@link #hash} will number it. A static initializer's
   * objects outlive the run, so their hash codes depend only on that initializer.
   */
  public static int initialHash() {
    if (initializers.isEmpty()) {
      return 0;
    }
    int hash = initializers.pop();
    initializers.push(hash + 1);
    // The result is positive, and above the numbers of other objects.
    return (hash & Integer.MAX_VALUE) | (1 << 30);
  }

  /** Replaces {@link IO} in method references. */
  public static final class Printing {
    private Printing() {}

    public static void print(@Nullable Object text) {
      out().print(text);
    }

    public static void println(@Nullable Object text) {
      out().println(text);
    }

    public static void println() {
      out().println();
    }
  }

  public static PrintStream out() {
    markInitializerUnusual();
    printLine = null; // A print to another stream may have left its line.
    if (out == null) {
      out = runtime().printsTo(false);
    }
    return out;
  }

  public static PrintStream err() {
    markInitializerUnusual();
    printLine = null;
    if (err == null) {
      err = runtime().printsTo(true);
    }
    return err;
  }

  /** The line of a print that is about to be made, which saves the host a walk of the stack. */
  public static void printAt(@Nullable String at) {
    printLine = at;
  }

  /**
   * A static initializer begins. It has its own fuel, because a run that reuses the classes doesn't
   * pay for it, and must get the same verdict.
   */
  public static void initializing(int classNameHash) {
    fuelOfTriggers.push(fuel);
    setFuel(latestRefuel);
    initializers.push(classNameHash * 1_021); // Spreads the hashes of similar names.
  }

  /** A static initializer returns. One that throws doesn't: its class is lost for this peer. */
  public static void initialized(Class<?> type) {
    initializers.pop();
    setFuel(Math.min(fuelOfTriggers.pop(), latestRefuel));
    if (initializerListener != null) {
      initializerListener.initialized(type, hasUnusualInitializer);
    }
  }

  private static void markInitializerUnusual() {
    hasUnusualInitializer |= !initializers.isEmpty();
  }

  private static void setFuel(long iterations) {
    granted = granted - fuel + iterations;
    fuel = iterations;
  }

  /** The host that this peer belongs to. */
  static GuardRuntime runtime() {
    if (runtime == null) {
      throw new IllegalStateException("the solution's code ran outside a simulated run");
    }
    return runtime;
  }

  /** The line of the lock that is being taken, or null if a method reference takes it. */
  static @Nullable String takeLockLine() {
    String taken = lockLine;
    lockLine = null;
    return taken;
  }

  // ---- the host's control ----

  @Override
  public void connect(@Nullable GuardRuntime host) {
    runtime = host;
    fuel = Long.MAX_VALUE;
    granted = fuel;
    latestRefuel = fuel;
    probe(null);
    counts = true;
    changed = NOTHING;
    survey = null;
    depth = 0;
    hashes = 0;
    line = null;
    lockLine = null;
    returnLine = null;
    answerLine = null;
    out = null;
    err = null;
  }

  @Override
  public void refuel(long iterations) {
    // Many a changed step makes a loop endless.
    latestRefuel = changed == NOTHING ? iterations : Math.min(iterations, FUEL_OF_CHANGED);
    setFuel(latestRefuel);
  }

  @Override
  public long takeSteps() {
    long steps = granted - fuel;
    granted = fuel;
    return steps;
  }

  @Override
  public void probe(@Nullable Probe probe) {
    lines = Probe.number(Probe.Kind.STOP, probe);
    conditions = Probe.number(Probe.Kind.INVERT, probe);
    answers = Probe.number(Probe.Kind.DENY, probe);
    sought = Probe.number(Probe.Kind.SEEK, probe);
  }

  @Override
  public void count(boolean decisions) {
    counts = decisions;
  }

  @Override
  public void change(int step) {
    changed = step;
  }

  @Override
  public void survey() {
    survey = new BitSet();
  }

  @Override
  public int depth() {
    return depth;
  }

  @Override
  public void depth(int nested) {
    depth = nested;
  }

  @Override
  public boolean isInitializing() {
    return !initializers.isEmpty();
  }

  @Override
  public void watchInitializers(InitializerListener listener) {
    initializerListener = listener;
  }

  @Override
  public @Nullable String peekLine() {
    return line;
  }

  @Override
  public @Nullable String takeLine() {
    String taken = line;
    line = null;
    relays = false;
    return taken;
  }

  @Override
  public @Nullable String takeLineOf(Object request) {
    String source = relays && request == made.get() ? madeAt : null;
    String call = takeLine();
    return source != null ? source : call;
  }

  @Override
  public @Nullable String takePrintLine() {
    String taken = printLine;
    printLine = null;
    return taken;
  }

  @Override
  public @Nullable String takeReturnLine() {
    String taken = returnLine;
    returnLine = null;
    return taken;
  }

  @Override
  public @Nullable String takeAnswerLine() {
    String taken = answerLine;
    answerLine = null;
    return taken;
  }
}
