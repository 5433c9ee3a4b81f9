package paxoslab.graded;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.Jail;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.local.LocalHosts;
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
 * the hash of its trace. It is a program, so that it has the launcher's heap and stack.
 *
 * <pre>{@code
 * java -cp … paxoslab.graded.ThreadLimitProbes ROOT PLACE PROBE...
 * }</pre>
 */
final class ThreadLimitProbes {
  static final String HERE = "here";
  static final String CHILD = "child";
  static final String PASSES = "passes";

  /** Each has the statements that begin {@code start}, further members, and its verdict. */
  enum Probe {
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
    ENDLESS_STREAM(
        "java.util.stream.Stream.generate(StringBuilder::new).toList();",
        "",
        HostRules.RUN_LIMITS.id()),
    GROWING_ARRAYS(
        "new java.util.Random(1).ints().boxed().toList();", "", HostRules.RUN_LIMITS.id()),
    HUGE_STRING("\"xy\".repeat(1_000_000_000);", "", HostRules.RUN_LIMITS.id()),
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
        HostRules.BUSY_LOOP.id()),
    /** Comes last, to show that the others leave nothing behind. */
    NOTHING("", "", PASSES);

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
    LessonMethod test = GradedSuite.lessons().getFirst();
    try (CarrierPool pool = new CarrierPool()) {
      for (String name : List.of(args).subList(2, args.length)) {
        Probe probe = Probe.valueOf(name);
        Solution solution = solution(probe, root);
        try (HostFactory hosts =
            args[1].equals(CHILD)
                ? new ChildHosts(solution, Jail.NONE, ChildLimits.DEFAULT)
                : new LocalHosts(solution)) {
          System.out.println(describe(probe, new LessonRunner(solution, pool, hosts).run(test, 1)));
        }
      }
    }
  }

  /** The rule and the trace's hash. Which limit on memory is noticed first depends on timing. */
  private static String describe(Probe probe, SeedRun run) {
    String detail =
        probe == Probe.MEMORY
            ? run.failure().map(Finding::line).orElseThrow().toString()
            : TraceHash.of(run.trace());
    return run.failure().map(Finding::ruleId).orElse(PASSES) + " " + detail;
  }

  private static Solution solution(Probe probe, Path root) {
    Sources reference = SolutionFinder.sources("reference", root);
    Map<String, String> files = new TreeMap<>(reference.files());
    String start = "public void start(int seq, Object value) {";
    files.computeIfPresent(
        "PaxosPeer.java",
        (_, text) ->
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
