package paxoslab.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.apache.commons.lang3.SystemUtils;
import paxoslab.bench.ChildBench;
import paxoslab.bench.DebuggerBench;
import paxoslab.bench.Figure;
import paxoslab.bench.HarnessBench;
import paxoslab.bench.HistoryBench;
import paxoslab.bench.JobBench;
import paxoslab.bench.LabBench;
import paxoslab.bench.RunBench;
import paxoslab.bench.ScheduleBench;
import paxoslab.bench.SeededBugBench;
import paxoslab.bench.WatchBench;
import paxoslab.bench.Workload;
import paxoslab.child.SandboxPolicy;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.Json;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.UserError;
import paxoslab.cli.common.WorkerCommands;
import paxoslab.cli.run.FaultsCommand;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultTrial;
import paxoslab.host.CarrierPool;
import paxoslab.os.JvmArguments;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.store.Assignment;
import paxoslab.util.files.Folders;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "bench",
    description = "Measure the speed and memory use of the simulator and the visualizer.",
    footer = {
      "",
      "Examples:",
      "  ./lab bench --quick          15 seconds, up to 10,000 instances",
      "  ./lab bench                  a minute, up to 100,000 instances",
      "  ./lab bench --only grading   what it costs to grade one submission",
      "  ./lab bench --only raft      runs per second in the Raft lab's tests",
      "  ./lab bench --only slowest   ten slow seeded bugs, against the reference",
      "  ./lab bench --only watch     from a save to the verdict (needs ps)",
      "  ./lab bench --only run       real processes, and etcd if it is installed",
      "  ./lab bench --only debugger  recording a node's variables, and stepping",
      "  ./lab bench --only window    the visualizer on a run of 200,000 events",
      "  ./lab bench --only cluster   a frame and a command of the cluster view",
      "",
      "Wall times depend on what else the machine is doing; compare CPU seconds."
    })
final class BenchCommand extends LabCommand {
  /** A file beside the catalogue with their names, which a student's tree must not contain. */
  private static final String CLASSIC = "bench.txt";

  private static final String RAFT_REFERENCE = "labs/raft/reference";
  private static final String POLLING_SOLUTION = "tests/src/test/bench/beginner";
  private static final String WATCH = "watch";
  private static final String SLOW_BUGS = "the slowest bugs";
  private static final int ROUNDS = 200;
  private static final int FEW_ROUNDS = 10;
  private static final int SEEDS = 8;
  private static final int FEW_SEEDS = 1;
  private static final int LONGEST = 100_000;
  private static final int LONGEST_QUICK = 10_000;
  private static final int FEW_LESSONS = 20;
  private static final int OPERATIONS = 500;
  private static final int FEW_OPERATIONS = 50;

  @Option(names = "--quick", description = "Leave out the longest runs.")
  private boolean quick;

  @Option(
      names = "--only",
      paramLabel = "WHAT",
      description = "Only measurements whose name contains this text.")
  private String only = "";

  @Option(names = "--json", description = "Print the figures as JSON.")
  private boolean json;

  @Override
  public Integer call() throws Exception {
    List<Figure> figures = new ArrayList<>();
    try (CarrierPool pool = new CarrierPool();
        Progress progress = progress()) {
      Map<String, Callable<List<Figure>>> benches = benches(pool);
      if (benches.keySet().stream().noneMatch(name -> name.contains(only))) {
        throw new UserError(
            "--only %s matches no measurement; there are: %s"
                .formatted(only, String.join(", ", benches.keySet())));
      }
      if (!SystemUtils.IS_OS_LINUX) {
        printNotice(
            "the CPU time and memory of child processes may count as 0, because this isn't Linux");
      }
      for (var bench : benches.entrySet()) {
        if (bench.getKey().contains(only)) {
          progress.now("measuring " + bench.getKey());
          List<Figure> measured = bench.getValue().call();
          progress.clear();
          figures.addAll(measured);
          if (!json) {
            measured.forEach(this::print);
          }
        }
      }
    }
    if (json) {
      print(Json.text(figures));
    }
    return ExitStatus.PASSED;
  }

  /** All measurements, in their order. */
  private Map<String, Callable<List<Figure>>> benches(CarrierPool pool) {
    Map<String, Callable<List<Figure>>> benches = new LinkedHashMap<>();
    if (Files.isDirectory(root().resolve(SolutionFinder.REFERENCE_SOURCES))) {
      Solution reference = SolutionFinder.find("reference", root());
      HarnessBench harness = new HarnessBench(pool, reference);
      ScheduleBench schedules = new ScheduleBench(pool, reference);
      int lessons = quick ? FEW_LESSONS : Integer.MAX_VALUE;
      // The suite first, because a student's run is a cold one too.
      benches.put("the graded suite", harness::suite);
      benches.put(
          "a grading in child JVMs", () -> new ChildBench(pool, reference, lessons).measure());
      benches.put("a grading of a submission", () -> inFolder(this::gradingJob));
      Path polling = root().resolve(POLLING_SOLUTION);
      if (Files.isDirectory(polling)) {
        benches.put(
            "the graded suite on a polling solution",
            () -> new HarnessBench(pool, SolutionFinder.find(polling.toString(), root())).suite());
        benches.put(
            "a grading of a polling solution",
            () -> inFolder(folder -> gradingJob(polling, folder)));
      }
      benches.put(
          "a run of real processes",
          () ->
              inFolder(folder ->
                  new RunBench(reference, folder, quick ? FEW_OPERATIONS : OPERATIONS).measure()));
      benches.put("the debugger", new DebuggerBench(pool, root())::measure);
      benches.put("schedules", schedules::measureSpeed);
      benches.put("searches", () -> schedules.measureBugSearches(classicFaults()));
      benches.put("instances", harness::throughput);
      benches.put("growth", () -> harness.growth(quick ? LONGEST_QUICK : LONGEST));
    }
    if (Files.isDirectory(root().resolve(RAFT_REFERENCE))) {
      LabBench raft = new LabBench(pool, root(), "raft", quick ? FEW_SEEDS : SEEDS);
      benches.put("the tests of raft", raft::measure);
      if (!only.isEmpty() && WATCH.contains(only)) {
        benches.put(WATCH, this::watch); // It takes minutes, so only on request.
      }
      if (!only.isEmpty() && SLOW_BUGS.contains(only)) {
        benches.put(SLOW_BUGS, this::slowBugs);
      }
    }
    benches.put("calls", () -> HarnessBench.calls(pool));
    benches.put("histories", new HistoryBench()::measure);
    for (Workload workload : ServiceLoader.load(Workload.class)) {
      benches.put(workload.name(), () -> workload.measure(quick));
    }
    return benches;
  }

  private List<Figure> gradingJob(Path folder) throws IOException, InterruptedException {
    FaultTrial correct = FaultTrial.of(FaultsCommand.sources(root()), List.of());
    return gradingJob(FaultsCommand.write(folder.resolve("correct"), correct.sources()), folder);
  }

  private List<Figure> gradingJob(Path submission, Path folder)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(WorkerCommands.javaCommand(surroundings(), "-Xmx256m"));
    command.addAll(
        List.of("grade", SandboxPolicy.OPTION, JvmArguments.encode(submission.toString())));
    command.addAll(List.of("--out", JvmArguments.encode(folder.resolve("out").toString())));
    return new JobBench(command).measure();
  }

  private List<Figure> watch() throws IOException, InterruptedException {
    List<Figure> figures = new ArrayList<>();
    for (String name : List.of("A", "raft")) {
      Assignment lab = Assignment.of(name, root());
      String bug = FaultsCommand.known(lab, root()).get(0).name();
      Path solution = FaultsCommand.written(bug, lab, surroundings());
      List<String> program = WorkerCommands.javaCommand(surroundings(), "-Xmx1g");
      figures.addAll(
          new WatchBench(program, name, solution, quick ? FEW_ROUNDS : ROUNDS).measure());
    }
    return figures;
  }

  private List<Figure> slowBugs() throws IOException, InterruptedException {
    List<String> program = WorkerCommands.javaCommand(surroundings(), "-Xmx2g");
    return new SeededBugBench(program, FaultsCommand.catalogue(root()).resolve("slowest.txt"))
        .measure();
  }

  private interface Measuring {
    List<Figure> in(Path folder) throws Exception;
  }

  private static List<Figure> inFolder(Measuring measuring) throws Exception {
    Path folder = Files.createTempDirectory("lab-bench");
    try {
      return measuring.in(folder);
    } finally {
      Folders.delete(folder);
    }
  }

  /** The faults used to compare searches; "agreement" before a name: no other rule counts. */
  private List<ScheduleBench.BuggySolution> classicFaults() throws IOException {
    List<ScheduleBench.BuggySolution> faults = new ArrayList<>();
    FaultTrial trial = FaultTrial.of(FaultsCommand.sources(root()), List.of());
    Path catalogue = FaultsCommand.catalogue(root());
    for (String line : Files.readAllLines(catalogue.resolve(CLASSIC))) {
      String name = line.substring(line.indexOf(' ') + 1);
      Solution broken = trial.broken(FaultFile.read(catalogue.resolve(name + ".fault")));
      faults.add(new ScheduleBench.BuggySolution(name, broken, line.startsWith("agreement ")));
    }
    return faults;
  }

  private void print(Figure figure) {
    String target = figure.target().isEmpty() ? "" : "  (" + figure.target() + ")";
    print(
        String.format(
            Locale.ROOT,
            "%s\n    %s %s, %.2f CPU-s%s\n",
            figure.what(),
            figure.shown(),
            figure.unit(),
            figure.cpuSeconds(),
            target));
  }
}
