package paxoslab.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import paxoslab.host.CarrierPool;
import paxoslab.host.NodeList;
import paxoslab.host.Stage;
import paxoslab.host.local.LocalHost;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.RunOptions;
import paxoslab.sim.Channel;
import paxoslab.sim.Choices;
import paxoslab.sim.Latency;
import paxoslab.sim.Rule;
import paxoslab.sim.World;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.store.Part;
import paxoslab.wire.Value;

/** The harness on one solution: its suite, calls and instances. */
public record HarnessBench(CarrierPool pool, Solution solution) {
  private static final int CONTENDED = 500;
  private static final int SEQUENTIAL = 2_000;
  private static final int WARM_UPS = 10;
  private static final int DONE_EVERY = 10;
  private static final int CALLS = 200_000;
  private static final int CALL_WARM_UPS = 3;

  /** Start(seq, n) makes a task that calls the next peer n times. */
  private static final String CALLER =
      """
      package paxoslab.student;
      import java.util.List;
      import paxoslab.api.*;
      public class PaxosPeer implements Paxos {
        private final List<String> peers;
        private final int me;
        private final Env env;
        public PaxosPeer(List<String> peers, int me, Env env) {
          this.peers = peers;
          this.me = me;
          this.env = env;
        }
        public void start(int seq, Object n) {
          String next = peers.get((me + 1) % peers.size());
          env.spawn(() -> {
            for (int i = 0; i < (Integer) n; i++) {
              env.call(next, new PrepareArgs(seq, i)).await();
            }
          });
        }
        public Status status(int seq) { return new Status(Fate.PENDING, null); }
        public void done(int seq) {}
        public int max() { return 0; }
        public int min() { return 0; }
        public void kill() {}
        public PrepareReply prepare(PrepareArgs a) { return new PrepareReply(true, a.n(), -1, null); }
        public AcceptReply accept(AcceptArgs a) { return new AcceptReply(false, 0); }
        public ChooseReply choose(ChooseArgs a) { return new ChooseReply(false); }
        public SeqReply updateDoneSeqs(SeqArgs a) { return new SeqReply(true); }
      }
      """;

  /**
   * The wall time of the whole graded suite of each part at default seeds, JVM start not included.
   * Call before anything else is warm.
   */
  public List<Figure> suite() {
    Figure first = suite(Part.A, "cold", "MIT's suite: 63.7 s, 9.6 CPU-s");
    return solution.hasStore()
        ? List.of(first, suite(Part.B, "after part A", "MIT's suite: 86 s, 17 CPU-s"))
        : List.of(first);
  }

  private Figure suite(Part part, String heat, String other) {
    Stopwatch watch = new Stopwatch();
    LessonRunner runner = new LessonRunner(solution, pool);
    int runs = 0;
    for (LessonMethod lesson : part.lessons()) {
      runs += runner.run(lesson, RunOptions.defaults()).runs().size();
    }
    String what = "part %s on %s, %s (%d runs)".formatted(part, solution.name(), heat, runs);
    return watch.figure(what, watch.wallSeconds(), "s", other);
  }

  /** Calls a second and switches a call, with one client and with a hundred. */
  public static List<Figure> calls(CarrierPool pool) {
    Solution caller = SolutionCompiler.compile("bench caller", Map.of("PaxosPeer.java", CALLER));
    List<Figure> figures = new ArrayList<>();
    for (int clients : new int[] {1, 100}) {
      for (int i = 0; i < CALL_WARM_UPS; i++) {
        run(pool, caller, clients);
      }
      figures.addAll(run(pool, caller, clients));
    }
    return figures;
  }

  private static List<Figure> run(CarrierPool pool, Solution caller, int clients) {
    try (BenchWorld bench = new BenchWorld(pool, caller, 3, Channel.reliable())) {
      Stopwatch watch = new Stopwatch();
      for (int client = 0; client < clients; client++) {
        bench.world.start(0, 0, new Value.Scalar(CALLS / clients));
      }
      bench.world.run(3_600_000_000L);
      long calls = bench.world.remoteCalls();
      double perSecond = calls / watch.wallSeconds();
      double switches = (double) bench.stage.switches() / calls;
      String who = clients == 1 ? "one client" : clients + " clients";
      String target = clients == 1 ? "at least 70,000" : "";
      return List.of(
          watch.figure("calls, " + who, perSecond, "RPC/s", target),
          watch.figure("switches a call, " + who, switches, "switches", "at most 2"));
    }
  }

  /** Instances a second, of five peers that lose 20 % of all requests. */
  public List<Figure> throughput() {
    for (int i = 0; i < WARM_UPS; i++) {
      contended();
      sequential();
    }
    return List.of(sequential(), contended());
  }

  private static Channel lossy() {
    return new Channel(Latency.uniform(500, 2_000), List.of(Rule.loseRequests(0.2)));
  }

  private Figure sequential() {
    try (BenchWorld bench = new BenchWorld(pool, solution, 5, lossy())) {
      Stopwatch watch = new Stopwatch();
      for (int seq = 0; seq < SEQUENTIAL; seq++) {
        bench.start(seq % 5, seq);
        bench.awaitMajority(seq, 1);
        bench.doneEverywhere(seq);
      }
      return figure("instances one after the other (5 peers, 20 % loss)", SEQUENTIAL, watch, "");
    }
  }

  private Figure contended() {
    try (BenchWorld bench = new BenchWorld(pool, solution, 5, lossy())) {
      Stopwatch watch = new Stopwatch();
      for (int seq = 0; seq < CONTENDED; seq++) {
        for (int peer = 0; peer < 3; peer++) {
          bench.start(peer, seq);
        }
      }
      bench.awaitMajority(0, CONTENDED);
      String what = CONTENDED + " at once, three proposers each (5 peers, 20 % loss)";
      return figure(what, CONTENDED, watch, "at least 1,000");
    }
  }

  private static Figure figure(String what, int instances, Stopwatch watch, String target) {
    return watch.figure(what, instances / watch.wallSeconds(), "instances/s", target);
  }

  /** CPU time an instance, and the heap in use, for ever longer runs where done follows. */
  public List<Figure> growth(int longest) {
    List<Figure> figures = new ArrayList<>();
    run(1_000);
    for (int instances = 100; instances <= longest; instances *= 10) {
      figures.addAll(run(instances));
    }
    return figures;
  }

  private List<Figure> run(int instances) {
    try (BenchWorld bench = new BenchWorld(pool, solution, 3, Channel.reliable())) {
      Stopwatch watch = new Stopwatch();
      for (int seq = 0; seq < instances; seq++) {
        bench.start(seq % 3, seq);
        bench.awaitMajority(seq, 1);
        if (seq % DONE_EVERY == 0) {
          bench.doneEverywhere(seq);
        }
      }
      double micros = watch.cpuSeconds() * 1e6 / instances;
      String run = String.format(Locale.ROOT, "%,d instances, done follows", instances);
      return List.of(
          watch.figure("CPU an instance, " + run, micros, "µs", "flat"),
          watch.figure("heap in use, " + run, heapMegabytes(), "MB", "flat"));
    }
  }

  static double heapMegabytes() {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return (runtime.totalMemory() - runtime.freeMemory()) / 1e6;
  }

  /** A world that keeps no events. */
  private static final class BenchWorld implements AutoCloseable {
    private final Stage stage;
    final World world;
    private final List<LocalHost> hosts = new ArrayList<>();

    BenchWorld(CarrierPool pool, Solution solution, int peers, Channel channel) {
      stage = new Stage(pool);
      List<String> names = IntStream.range(0, peers).mapToObj(i -> "p" + i).toList();
      for (int peer = 0; peer < peers; peer++) {
        hosts.add(new LocalHost(stage, solution, NodeList.peers(names), peer, peer));
      }
      world = new World(stage, hosts, Choices.seeded(1), event -> {});
      world.begin();
      world.channel(channel);
    }

    void start(int peer, int seq) {
      world.start(peer, seq, new Value.Text("value " + peer + " of " + seq));
    }

    /** Lets time pass until a majority knows each of these instances. */
    void awaitMajority(int firstSeq, int count) {
      int majority = hosts.size() / 2 + 1;
      int[] next = {firstSeq};
      boolean decided =
          world.runUntil(
              () -> {
                while (next[0] < firstSeq + count
                    && world.knowledge().chosenCount(next[0]) >= majority) {
                  next[0]++;
                }
                return next[0] == firstSeq + count;
              },
              3_600_000_000L);
      if (!decided) {
        throw new IllegalStateException(
            "instance " + next[0] + " was not decided within an hour: " + world.fault());
      }
    }

    void doneEverywhere(int seq) {
      for (int peer = 0; peer < hosts.size(); peer++) {
        world.done(peer, seq);
      }
    }

    @Override
    public void close() {
      world.close();
      hosts.forEach(LocalHost::release);
    }
  }
}
