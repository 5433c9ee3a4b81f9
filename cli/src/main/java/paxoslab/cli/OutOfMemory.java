package paxoslab.cli;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Surroundings;
import paxoslab.util.Daemons;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Reports a full heap in one line, whichever command or thread runs into it. */
final class OutOfMemory implements Thread.UncaughtExceptionHandler {
  /**
   * The commands that exit if garbage collection takes nearly all the time. Other commands may run
   * tests, where a full heap is a student's bug and should fail only one test.
   */
  private static final Set<String> TRACE_READING_COMMANDS =
      Set.of("check", "export", "replay", "vars", "view", "why");

  private static final long WINDOW_MILLIS = 10_000;

  private final Surroundings surroundings;
  private final AtomicBoolean reported = new AtomicBoolean();

  OutOfMemory(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /** Applies to the whole JVM, so only {@code main} may call it. */
  void install(String... args) {
    Thread.setDefaultUncaughtExceptionHandler(this);
    if (args.length > 0 && TRACE_READING_COMMANDS.contains(args[0])) {
      String line = "lab " + args[0] + ": " + text("");
      Daemons.start("heap watch", () -> exitWhenThrashing(line));
    }
  }

  /** If a trace almost fits, the JVM collects garbage for minutes instead of throwing an error. */
  private void exitWhenThrashing(String line) {
    // Concurrent collectors also report their cycles, during which the program runs.
    List<GarbageCollectorMXBean> collectors =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .filter(collector -> !collector.getName().endsWith("Cycles"))
            .toList();
    try {
      awaitThrashing(() -> collectionMillis(collectors), WINDOW_MILLIS);
    } catch (InterruptedException _) {
      return;
    }
    try {
      surroundings.tell(line);
    } finally {
      System.exit(ExitStatus.CANNOT_RUN);
    }
  }

  /** Blocks until garbage collection has taken more than 90 % of a time window. */
  static void awaitThrashing(LongSupplier collectionMillis, long windowMillis)
      throws InterruptedException {
    long collected;
    long elapsed;
    do {
      long before = collectionMillis.getAsLong();
      long start = System.nanoTime();
      Thread.sleep(windowMillis);
      collected = collectionMillis.getAsLong() - before;
      elapsed = (System.nanoTime() - start) / 1_000_000;
    } while (10 * collected <= 9 * elapsed);
  }

  /** Allocates nothing, because the heap may be full. */
  private static long collectionMillis(List<GarbageCollectorMXBean> collectors) {
    long millis = 0;
    for (int i = 0; i < collectors.size(); i++) {
      millis += collectors.get(i).getCollectionTime();
    }
    return millis;
  }

  /**
   * True if an {@link OutOfMemoryError} is in the chain of causes. Reflection, futures and class
   * initializers wrap it.
   */
  static boolean isCauseOf(Throwable thrown) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable cause = thrown; cause != null && seen.add(cause); cause = cause.getCause()) {
      if (cause instanceof OutOfMemoryError) {
        return true;
      }
    }
    return false;
  }

  /** Returns the error message, which names the command's file argument if it has one. */
  static String text(CommandSpec command) {
    for (PositionalParamSpec parameter : command.positionalParameters()) {
      if (parameter.getValue() instanceof Path file) {
        return text(" for " + file);
      }
    }
    return text("");
  }

  private static String text(String purpose) {
    long megabytes = Runtime.getRuntime().maxMemory() >> 20;
    long suggestedGigabytes = megabytes / 512 + 2;
    return "not enough memory%s (%s MB); set LAB_JAVA_ARGS to -Xmx%sg"
        .formatted(purpose, megabytes, suggestedGigabytes);
  }

  /**
   * Handles errors on other threads, such as the visualizer's. They may fail repeatedly, so a full
   * heap is reported only once.
   */
  @Override
  public void uncaughtException(Thread thread, Throwable thrown) {
    if (!isCauseOf(thrown)) {
      surroundings.err().print("Exception in thread \"" + thread.getName() + "\" ");
      thrown.printStackTrace(surroundings.err());
      surroundings.err().flush();
    } else if (!reported.getAndSet(true)) {
      surroundings.tell("lab: " + text(""));
    }
  }
}
