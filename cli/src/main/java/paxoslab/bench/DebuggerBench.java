package paxoslab.bench;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import paxoslab.child.Placement;
import paxoslab.debug.DebugException;
import paxoslab.debug.Debuggee;
import paxoslab.debug.Debugger;
import paxoslab.debug.Recording;
import paxoslab.debug.Variable;
import paxoslab.diagnose.Hints;
import paxoslab.host.CarrierPool;
import paxoslab.lab.Labs;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;
import paxoslab.trace.Trace;

/**
 * Measures the cost of recording a node's variables in runs of the reference, and of showing one
 * step.
 */
public record DebuggerBench(CarrierPool pool, Path root) {
  public List<Figure> measure() throws DebugException {
    List<Figure> figures = new ArrayList<>();
    if (Labs.names(root).contains("raft")) {
      figures.addAll(measure("raft", "T04", "at most 0.5 for 1,000 events"));
    }
    figures.addAll(measure("A", "G09", "at most 0.5 for 1,000 events"));
    figures.addAll(measure("A", "D12", "at most 3 for 10,000 events"));
    figures.addAll(measure("B", "O09", "at most 3 for 10,000 events"));
    return figures;
  }

  private List<Figure> measure(String lab, String testId, String target) throws DebugException {
    Assignment assignment = Assignment.of(lab, root);
    LessonMethod test = assignment.lesson(testId, root).orElseThrow();
    Sources sources = assignment.sources("reference", root);
    Solution solution = SolutionFinder.compile(sources, root);
    Trace trace = new LessonRunner(solution, pool).run(test, 1).trace();
    Debuggee.Scenario replay =
        (code, threads, hosts, listener) ->
            new LessonRunner(code, threads, hosts).replay(test, trace, listener);
    String run = String.format(Locale.ROOT, "%s, %,d events", testId, trace.events().size());

    Stopwatch watch = new Stopwatch();
    Debugger debugger =
        new Debugger(
            new Debuggee(
                trace, sources, false, Placement.THIS_JVM, Hints.FULL, () -> solution, replay));
    Recording recording = debugger.record(0);
    Figure recorded =
        watch.figure("replaying and recording a node of " + run, watch.cpuSeconds(), "s", target);
    double megabytes = HarnessBench.heapMegabytes();
    Reference.reachabilityFence(debugger);

    Stopwatch stepping = new Stopwatch();
    double slowest = slowestStepMillis(recording);
    return List.of(
        recorded,
        watch.figure("the whole heap with that recording", megabytes, "MB", "fits 512 MB"),
        stepping.figure("the slowest step of " + run, slowest, "ms", "at most 16"));
  }

  /** The thread's CPU time for everything that the visualizer requests about the slowest step. */
  private static double slowestStepMillis(Recording recording) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long slowest = 0;
    for (int event : recording.steps()) {
      long start = threads.getCurrentThreadCpuTime();
      recording.step(event);
      recording.waits(event);
      for (Variable field : recording.fields(event)) {
        field.text();
        field.changed();
      }
      slowest = Math.max(slowest, threads.getCurrentThreadCpuTime() - start);
    }
    return slowest / 1e6;
  }
}
