package paxoslab.visualizer.branch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.OtherVersion;
import paxoslab.explore.LiveRun;
import paxoslab.explore.LiveStep;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SolutionName;
import paxoslab.store.Assignment;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceDiff;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Change.Kind;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * A tree of what-if branches. Its root is a recorded run whose solution is available, or a manual
 * run of new peers.
 */
public final class WhatIf {
  private static final String REMEDY =
      "; open the trace with --solution DIR, reference or skeleton";

  /** In virtual microseconds: if nothing happens for so long, nothing will. */
  private static final long LONGEST_WAIT = 3_600_000_000L;

  private static final long FIRST_WAIT = 1_000_000;

  private final Scenario scenario;
  private final List<Branch> branches = new CopyOnWriteArrayList<>();

  /** Starts a tree. {@code recorded} limits the choices, unless it is null. */
  WhatIf(Scenario scenario, Trace trace, @Nullable List<InFlight> recorded) {
    this.scenario = scenario;
    branches.add(new Branch(0, null, null, trace, recorded));
  }

  /**
   * True if a run has recorded what-ifs, or if it has a message to change, and its test and its
   * unchanged code are at hand. This doesn't run the code, which may be anybody's.
   *
   * @param spec the solution that the user named, or null
   */
  public static boolean isPossible(
      Timeline run, RunSources code, @Nullable String spec, Path root) {
    Header header = run.trace().header();
    if (run.arrows().stream().allMatch(Arrow::loopback)) {
      return false;
    } else if (RecordedWhatIfs.of(run).tree().isPresent()) {
      return true;
    } else if (spec == null && header.solution() == null) {
      // A lecture was recorded with the reference, which students don't have.
      return SolutionFinder.hasDurable(root);
    }
    return (spec != null || (!code.files().isEmpty() && !code.changed()))
        && Scenario.exists(header, root);
  }

  /**
   * Replays a trace to check that the solution reproduces it.
   *
   * @param spec the solution, as for {@link SolutionFinder#find}; null for the trace's own
   * @throws NoWhatIfException if there is no such solution, or it produces a different run
   */
  public static WhatIf of(Trace trace, @Nullable String spec, Path root) throws NoWhatIfException {
    String wanted = spec == null ? trace.header().solution() : spec;
    if (wanted == null && Files.isDirectory(root.resolve(SolutionFinder.REFERENCE_SOURCES))) {
      // Gallery traces don't name their solution.
      wanted = "reference";
    }
    if (wanted == null) {
      throw new NoWhatIfException("No what-if: the trace doesn't say whose run it is" + REMEDY);
    }
    try {
      // Servers may have run on another solution's base.
      SolutionName both = SolutionName.parse(wanted);
      return of(
          trace, Assignment.of(trace.header(), root).solution(both.servers(), both.base(), root));
    } catch (SolutionException e) {
      throw new NoWhatIfException(
          "No what-if: the solution is not at hand (" + e.getMessage() + ")" + REMEDY);
    }
  }

  public static WhatIf of(Trace trace, Solution solution) throws NoWhatIfException {
    return of(trace, solution, Scenario.of(trace.header(), solution));
  }

  /** Like {@link #of(Trace, Solution)}, for a scenario that the header doesn't name. */
  public static WhatIf of(Trace trace, Solution solution, Scenario scenario)
      throws NoWhatIfException {
    Trace again = scenario.run(trace);
    Optional<TraceDiff.Difference> difference =
        TraceDiff.first(new Trace(again.header(), List.of(), trace.events(), List.of()), again)
            // A search records extra choices, which a replay doesn't repeat.
            .filter(d -> d.part() == TraceDiff.Part.EVENT)
            .filter(d -> d.leftId() != TraceEvent.NONE || trace.header().omitted().events() == 0);
    if (difference.isPresent()) {
      int left = difference.get().leftId();
      int event = left == TraceEvent.NONE ? difference.get().rightId() : left;
      if (OtherVersion.explains(trace, again)) {
        throw new NoWhatIfException(
            "No what-if: the replay differs from event %d on. %s Run the test again for a new trace."
                .formatted(event, OtherVersion.CAUSE));
      }
      String why = "No what-if: %s produces another run, from event %d on";
      throw new NoWhatIfException(why.formatted(solution.name(), event) + REMEDY);
    }
    // Source and log lines may have moved. If not, keep the recorded run's violations.
    boolean same = again.events().equals(trace.events());
    List<Finding> findings = same ? trace.findings() : again.findings();
    return new WhatIf(
        scenario, new Trace(again.header(), again.choices(), again.events(), findings), null);
  }

  public Branch original() {
    return branches.get(0);
  }

  /** All runs in depth-first order, with siblings in order of creation. */
  public List<Branch> tree() {
    return below(original()).toList();
  }

  private Stream<Branch> below(Branch run) {
    return Stream.concat(Stream.of(run), children(run).flatMap(this::below));
  }

  /** The direct children of a run, in order of creation. */
  public Stream<Branch> children(Branch run) {
    return branches.stream().filter(other -> other.parent().equals(Optional.of(run)));
  }

  /** Creates a branch by applying a change. May take seconds, so don't call it on the UI thread. */
  public Branch branchFrom(Branch from, Change change) {
    if (!from.isManual()) {
      return keep(from, change);
    }
    // A delayed message arrives when time passes. In a batch, each message takes a microsecond.
    long takes = 0;
    if (change.kind() != Kind.DELAY) {
      boolean all = change.message() == TraceEvent.NONE;
      takes = all ? from.at(0).waiting().size() : 1;
    }
    return keep(from, change.until(now(from) + takes));
  }

  private Branch keep(Branch from, Change change) {
    Trace trace = replay(change.in(from.trace()));
    synchronized (this) {
      Branch branch =
          new Branch(branches.size(), from, change, trace, from.isPrerecorded() ? List.of() : null);
      branches.add(branch);
      return branch;
    }
  }

  Trace replay(Map<String, Long> choices) {
    List<Choice> made =
        choices.entrySet().stream().map(one -> new Choice(one.getKey(), one.getValue())).toList();
    return scenario.run(new Trace(original().trace().header(), made, List.of(), List.of()));
  }

  // ---- manual runs ----

  /** Starts a manual run of new peers, in which the user decides every step. */
  public static WhatIf begin(Solution solution, int peers) throws NoWhatIfException {
    if (!solution.refusals().isEmpty()) {
      throw new NoWhatIfException(
          "No live run: " + solution.name() + " is rejected: " + solution.refusals().get(0));
    }
    return of(Scenario.pooled(pool -> LiveRun.begin(solution, pool, peers)), solution);
  }

  private static long now(Branch run) {
    return LiveRun.now(run.trace());
  }

  public Branch branchFrom(Branch run, LiveStep step) {
    Choice next = LiveRun.next(run.trace(), step);
    Map<String, Long> edits = Map.of(next.key(), next.value());
    return keep(
        run,
        Change.of(run, Kind.STEP, step.text(), ManualRunCaptions.spoken(step), edits)
            .until(now(run)));
  }

  /**
   * Lets virtual time pass until the next timer or timeout; empty if there is none within an hour.
   */
  public Optional<Branch> passToNext(Branch run) {
    // Grow the wait gradually, because peers that keep retrying do a lot in an hour.
    for (long wait = FIRST_WAIT; wait <= LONGEST_WAIT; wait *= 60) {
      Change change = Change.of(run, Kind.WAIT, "", "", Map.of()).until(now(run) + wait);
      Stream<TraceEvent> added =
          replay(change.in(run.trace())).events().stream().skip(run.timeline().size());
      Optional<TraceEvent> next = added.filter(event -> event.t() > now(run)).findFirst();
      if (next.isPresent()) {
        long micros = next.get().t() - now(run);
        String time = micros < 1_000 ? micros + " µs" : Math.round(micros / 1e3) + " ms";
        Change passes = Change.of(run, Kind.WAIT, time + " pass", time + " pass", Map.of());
        return Optional.of(keep(run, passes.until(next.get().t())));
      }
    }
    return Optional.empty();
  }
}
