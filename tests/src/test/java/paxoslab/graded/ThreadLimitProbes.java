package paxoslab.graded;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.host.CarrierPool;
import paxoslab.rules.HostRules;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SourceScope;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceHash;

/**
 * Runs the reference with code that comes near a limit of its threads, and prints each verdict with
 * the hash of its trace. A stuck task affects its whole JVM, so this is a program.
 *
 * <pre>{@code
 * java -cp … paxoslab.graded.ThreadLimitProbes ROOT THREADS PROBE...
 * }</pre>
 */
final class ThreadLimitProbes {
  static final String VIRTUAL = "virtual threads";
  static final String PLATFORM = "platform threads";
  static final String PASSES = "passes";

  /** Each has the statements that begin {@code start}, further members, and its verdict. */
  enum Probe {
    NOTHING("", "", PASSES),
    DEEP_BUT_LEGAL(
        "env.spawn(() -> descend(600));",
        """
        int descend(int depth) {
          if (depth == 0) { group.env().sleep(java.time.Duration.ofMillis(1)); return 0; }
          return java.util.stream.Stream.of(1).flatMap(java.util.stream.Stream::of)
              .mapToInt(any -> descend(depth - 1)).sum();
        }\
        """,
        PASSES),
    TOO_DEEP(
        "descend();", "int descend() { return descend() + 1; }", HostRules.DEEP_RECURSION.id()),
    MANY_TASKS(
        "for (int i = 0; i < 300; i++) env.spawn(() -> env.sleep(java.time.Duration.ofMillis(5)));",
        "",
        PASSES),
    TOO_MANY_TASKS(
        "for (int i = 0; i < 15_000; i++) env.spawn(() -> env.sleep(java.time.Duration.ofDays(1)));",
        "",
        HostRules.TASK_LEAK.id()),
    MEMORY(
        "while (true) hoard.add(new long[1 << 20]);",
        "java.util.List<long[]> hoard = new java.util.ArrayList<>();",
        HostRules.RUN_LIMITS.id()),
    WAIT_IN_SYNCHRONIZED(
        "env.spawn(() -> { synchronized (this) { env.sleep(java.time.Duration.ofMillis(1)); } });",
        "",
        HostRules.LOCK_HELD_WHILE_WAITING.id()),
    WAIT_IN_LOCK_OF_JDK(
        "for (int i = 0; i < 2; i++) env.spawn(() -> locked.computeIfAbsent(1, key -> {"
            + " env.sleep(java.time.Duration.ofMillis(1)); return key; }));",
        "java.util.Map<Integer, Integer> locked = java.util.Collections.synchronizedMap(new java.util.HashMap<>());",
        HostRules.LOCK_HELD_WHILE_WAITING.id()),
    WAIT_IN_STATIC_INITIALIZER(
        "env.spawn(() -> Lazy.use());",
        "static class Lazy { static { new java.util.concurrent.CompletableFuture<>().join(); } static void use() {} }",
        HostRules.WAIT_REFUSED.id()),
    LOOP_IN_JDK(
        "java.util.stream.LongStream.range(0, Long.MAX_VALUE).sum();",
        "",
        HostRules.BUSY_LOOP.id());

    private final String statements;
    private final String members;
    final String verdict;

    Probe(String statements, String members, String verdict) {
      this.statements = statements;
      this.members = members;
      this.verdict = verdict;
    }
  }

  private ThreadLimitProbes() {}

  public static void main(String[] args) {
    Path root = Path.of(args[0]);
    LessonMethod test = GradedSuite.lessons().get(0);
    try (CarrierPool pool = new CarrierPool()) {
      pool.quiet(args[1].equals(VIRTUAL)); // Runs that show their output use platform threads.
      System.out.println(pool.tryVirtual(() -> VIRTUAL).orElse(PLATFORM));
      for (String name : List.of(args).subList(2, args.length)) {
        SeedRun run = new LessonRunner(solution(Probe.valueOf(name), root), pool).run(test, 1);
        System.out.println(
            run.failure().map(Finding::rule).orElse(PASSES) + " " + TraceHash.of(run.trace()));
      }
    }
  }

  private static Solution solution(Probe probe, Path root) {
    Sources reference = SolutionFinder.sources("reference", root);
    Map<String, String> files = new TreeMap<>(reference.files());
    String start = "public void start(int seq, Object value) {";
    files.computeIfPresent(
        "PaxosPeer.java",
        (name, text) ->
            text.replace(start, start + " probe();")
                .replaceFirst(
                    "}\\s*$",
                    "void probe() { Env env = group.env();"
                        + probe.statements
                        + "}\n"
                        + probe.members
                        + "\n}"));
    return SolutionFinder.compile(
        new Sources(
            probe.name(),
            reference.packageName(),
            files,
            List.of(),
            reference.kit(),
            null,
            SourceScope.EVERY_FILE),
        root);
  }
}
