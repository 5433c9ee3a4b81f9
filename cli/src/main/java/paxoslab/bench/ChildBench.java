package paxoslab.bench;

import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.GradedHosts;
import paxoslab.child.Hmac;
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

  /** The number of peers that a course's rubric replays alone by default. */
  private static final int REPLAYED_ALONE = 6;

  private static final RunOptions ONE_SEED = new RunOptions(1, null, false);

  private final CarrierPool pool;
  private final Solution solution;
  private final List<LessonMethod> lessons;
  private final Jail jail = Jail.best();

  /** Prepares to run at most {@code most} tests with a solution. */
  public ChildBench(CarrierPool pool, Solution solution, int most) {
    this.pool = pool;
    this.solution = solution;
    this.lessons = GradedSuite.lessons().stream().limit(most).toList();
  }

  /** Runs the same tests in this JVM and in a child, and measures child starts and solo replays. */
  public List<Figure> measure() {
    Stopwatch here = new Stopwatch();
    runTests(new LocalHosts(solution));
    double local = here.cpuSeconds();
    Stopwatch there = new Stopwatch();
    ChildHosts hosts = children();
    try (hosts) {
      runTests(hosts);
    }
    double child = there.cpuSeconds() + hosts.cpuSeconds();
    double wall = there.wallSeconds();
    String what = lessons.size() + " tests of a submission graded, visible seeds";
    String children = hosts.started() + (hosts.started() == 1 ? " child" : " children");
    String same = "the same compared with peers in this JVM";
    return List.of(
        new Figure(what, child, "CPU-s", child, wall, children),
        new Figure(same, child / local, "times the CPU time", local, wall, ""),
        start(),
        alone());
  }

  private ChildHosts children() {
    return new ChildHosts(solution, jail, ChildLimits.DEFAULT);
  }

  /** The cost of replaying a rubric's usual number of peers, each alone. */
  private Figure alone() {
    Stopwatch watch = new Stopwatch();
    ChildHosts elsewhere = children();
    try (ChildHosts hosts = children();
        elsewhere) {
      GradedHosts graded =
          new GradedHosts(
              hosts, new Hmac(new byte[] {1}), (lesson, seed) -> OptionalInt.of(0), elsewhere);
      LessonRunner runner = new LessonRunner(solution, pool, graded);
      for (int i = 0; i < REPLAYED_ALONE; i++) {
        runner.run(lessons.get(i * lessons.size() / REPLAYED_ALONE), ONE_SEED);
      }
    }
    double cpu = elsewhere.cpuSeconds();
    String what = REPLAYED_ALONE + " peers replayed alone, in a separate child";
    return new Figure(what, cpu, "CPU-s", cpu, watch.wallSeconds(), "");
  }

  private void runTests(HostFactory factory) {
    LessonRunner runner = new LessonRunner(solution, pool, factory);
    lessons.forEach(lesson -> runner.run(lesson, RunOptions.defaults()));
  }

  /** Measures the time from starting a child until its peers' classes are loaded. */
  private Figure start() {
    double[] millis = new double[STARTS];
    double cpu = 0;
    Stopwatch all = new Stopwatch();
    for (int i = 0; i < STARTS; i++) {
      Stopwatch watch = new Stopwatch();
      ChildHosts hosts = children();
      try (hosts) {
        hosts.hosts(new Stage(pool), NodeList.peers(3), List.of(1L, 2L, 3L), ClassCopy.ANY);
        millis[i] = watch.wallSeconds() * 1_000;
      }
      cpu += watch.cpuSeconds() + hosts.cpuSeconds();
    }
    Arrays.sort(millis);
    String what = "start of jail and child (median of " + STARTS + "); " + jail.describe();
    return new Figure(what, millis[STARTS / 2], "ms", cpu / STARTS, all.wallSeconds(), "");
  }
}
