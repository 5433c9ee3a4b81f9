package paxoslab.bench;

import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.GradedHosts;
import paxoslab.child.Jail;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.ClassCopy;
import paxoslab.host.HostFactory;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.local.LocalHosts;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.solution.Solution;

/** Measures the cost of grading a submission whose peers run in sandboxed child JVMs. */
public final class ChildBench {
  private static final int STARTS = 5;

  /**
   * The default number of solo replays, in which the grader repeats one peer in a separate process
   * to detect shared state.
   */
  private static final int REPLAYED_ALONE = 6;

  private static final RunOptions ONE_SEED = new RunOptions(1, null, false);

  private final CarrierPool pool;
  private final Solution solution;
  private final List<LessonMethod> tests;
  private final Jail jail = Jail.best();

  /** Prepares to run at most {@code maxTests} tests with a solution. */
  public ChildBench(CarrierPool pool, Solution solution, int maxTests) {
    this.pool = pool;
    this.solution = solution;
    this.tests = GradedSuite.lessons().stream().limit(maxTests).toList();
  }

  /** Runs the same tests in this JVM and in a child, and measures child starts and solo replays. */
  public List<Figure> measure() {
    Stopwatch localWatch = new Stopwatch();
    runTests(new LocalHosts(solution));
    double localCpu = localWatch.cpuSeconds();
    Stopwatch childWatch = new Stopwatch();
    ChildHosts hosts = newChildHosts();
    try (hosts) {
      runTests(hosts);
    }
    double childCpu = childWatch.cpuSeconds() + hosts.cpuSeconds();
    double wall = childWatch.wallSeconds();
    String label = tests.size() + " tests of a submission graded, visible seeds";
    String children =
        hosts.startedChildren() + (hosts.startedChildren() == 1 ? " child" : " children");
    String ratioLabel = "the same compared with peers in this JVM";
    return List.of(
        new Figure(label, childCpu, "CPU-s", childCpu, wall, children),
        new Figure(ratioLabel, childCpu / localCpu, "times the CPU time", localCpu, wall, ""),
        measureStartup(),
        measureSoloReplays());
  }

  private ChildHosts newChildHosts() {
    return new ChildHosts(solution, jail, ChildLimits.DEFAULT);
  }

  private Figure measureSoloReplays() {
    Stopwatch watch = new Stopwatch();
    ChildHosts soloHosts = newChildHosts();
    try (ChildHosts hosts = newChildHosts();
        soloHosts) {
      GradedHosts graded = new GradedHosts(hosts, (_, _) -> OptionalInt.of(0), soloHosts);
      LessonRunner runner = new LessonRunner(solution, pool, graded);
      for (int i = 0; i < REPLAYED_ALONE; i++) {
        runner.run(tests.get(i * tests.size() / REPLAYED_ALONE), ONE_SEED);
      }
    }
    double cpu = soloHosts.cpuSeconds();
    String label = REPLAYED_ALONE + " peers replayed alone, in a separate child";
    return new Figure(label, cpu, "CPU-s", cpu, watch.wallSeconds(), "");
  }

  private void runTests(HostFactory factory) {
    LessonRunner runner = new LessonRunner(solution, pool, factory);
    tests.forEach(test -> runner.run(test, RunOptions.defaults()));
  }

  /** Measures the time from starting a child until its peers' classes are loaded. */
  private Figure measureStartup() {
    double[] millis = new double[STARTS];
    double cpu = 0;
    Stopwatch totalWatch = new Stopwatch();
    for (int i = 0; i < STARTS; i++) {
      Stopwatch watch = new Stopwatch();
      ChildHosts hosts = newChildHosts();
      try (hosts) {
        hosts.hosts(new Stage(pool), NodeList.peers(3), List.of(1L, 2L, 3L), ClassCopy.ANY);
        millis[i] = watch.wallSeconds() * 1_000;
      }
      cpu += watch.cpuSeconds() + hosts.cpuSeconds();
    }
    Arrays.sort(millis);
    String label = "start of jail and child (median of " + STARTS + "); " + jail.describe();
    return new Figure(label, millis[STARTS / 2], "ms", cpu / STARTS, totalWatch.wallSeconds(), "");
  }
}
