package paxoslab.visualizer.branch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.child.NoSandboxException;
import paxoslab.child.Placement;
import paxoslab.child.SandboxPolicy;
import paxoslab.debug.VersionMismatch;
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
import paxoslab.visualizer.branch.WhatIfChange.Kind;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.source.RunSources;

/**
 * A tree of alternative runs, which answers questions such as "what if this message had been
 * lost?".
 *
 * <p>The simulator is deterministic: a run follows from a scenario, a solution (the peers' code),
 * and a map of <em>choices</em> such as each message's latency. To create a {@link Branch}, this
 * class applies a {@link WhatIfChange} to the parent's choices, and runs the scenario again from
 * the start.
 *
 * <p>The root is either a recorded run or a <em>manual run</em>. A manual run starts with new
 * peers, and nothing happens in it until the user calls a peer, delivers a message or lets time
 * pass. Each such step creates a branch.
 */
public final class WhatIf {
  private static final String REMEDY =
      "; open the trace with --solution DIR, reference or skeleton";

  /** A manual run waits at most one virtual hour for its next event. */
  private static final long MAX_WAIT_MICROS = 3_600_000_000L;

  private static final long FIRST_WAIT_MICROS = 1_000_000;
  private static final int WAIT_GROWTH_FACTOR = 60;

  private final Scenario scenario;

  /** All runs in order of creation, beginning with the root. */
  private final List<Branch> branches = new CopyOnWriteArrayList<>();

  WhatIf(Scenario scenario, Branch root) {
    this.scenario = scenario;
    branches.add(root);
  }

  /**
   * True if a run can be branched. It needs a message to change, and either branches that were
   * recorded in advance, or its test and its unchanged code. This method doesn't run the code,
   * which may be untrusted.
   *
   * @param solutionSpec the solution that the user named, or null
   */
  public static boolean isPossible(
      Timeline run, RunSources code, @Nullable String solutionSpec, Path projectRoot) {
    Header header = run.trace().header();
    if (run.arrows().stream().allMatch(Arrow::loopback)) {
      return false;
    } else if (RecordedWhatIfs.of(run).tree().isPresent()) {
      return true;
    } else if (solutionSpec == null && header.solution() == null) {
      // Such a run is a lecture, recorded with the reference solution, which students don't have.
      return SolutionFinder.hasDurable(projectRoot);
    }
    boolean hasUnchangedCode = !code.files().isEmpty() && !code.changed();
    return (solutionSpec != null || hasUnchangedCode) && Scenario.exists(header, projectRoot);
  }

  /**
   * Starts a tree from a recorded run, after checking that the solution reproduces it.
   *
   * @param solutionSpec the solution, as for {@link SolutionFinder#find}; null for the trace's own
   * @throws NoWhatIfException if there is no such solution, or it produces a different run
   */
  public static WhatIf of(Trace trace, @Nullable String solutionSpec, SandboxPolicy sandbox)
      throws NoWhatIfException {
    Path projectRoot = sandbox.root();
    String solutionName = solutionSpec == null ? trace.header().solution() : solutionSpec;
    if (solutionName == null
        && Files.isDirectory(projectRoot.resolve(SolutionFinder.REFERENCE_SOURCES))) {
      // Gallery traces don't name their solution.
      solutionName = "reference";
    }
    if (solutionName == null) {
      throw new NoWhatIfException("No what-if: the trace doesn't say whose run it is" + REMEDY);
    }
    try {
      // The name may have two parts: the servers' solution, and the consensus that they build on.
      SolutionName name = SolutionName.parse(solutionName);
      Header header = trace.header();
      Placement placement = sandbox.place(name.servers(), name.base());
      Solution solution =
          Assignment.of(header, projectRoot)
              .solutionFor(header, name.servers(), name.base(), projectRoot, placement);
      return of(trace, solution, Scenario.of(header, solution, placement));
    } catch (NoSandboxException e) {
      throw new NoWhatIfException("No what-if: " + e.getMessage() + ".");
    } catch (SolutionException e) {
      throw new NoWhatIfException(
          "No what-if: the solution is not at hand (" + e.getMessage() + ")" + REMEDY);
    }
  }

  /** The same for trusted code. */
  public static WhatIf of(Trace trace, Solution solution) throws NoWhatIfException {
    return of(trace, solution, Scenario.of(trace.header(), solution, Placement.THIS_JVM));
  }

  /** Like {@link #of(Trace, Solution)}, for a scenario that the header doesn't name. */
  public static WhatIf of(Trace trace, Solution solution, Scenario scenario)
      throws NoWhatIfException {
    Trace replayed = scenario.run(trace);
    checkSameEvents(trace, replayed, solution);
    // That check ignores source and log lines, which may have moved. If they haven't, keep the
    // recorded run's violations.
    boolean isIdentical = replayed.events().equals(trace.events());
    List<Finding> findings = isIdentical ? trace.findings() : replayed.findings();
    return new WhatIf(
        scenario,
        Branch.root(new Trace(replayed.header(), replayed.choices(), replayed.events(), findings)));
  }

  private static void checkSameEvents(Trace recorded, Trace replayed, Solution solution)
      throws NoWhatIfException {
    Trace expected = new Trace(replayed.header(), List.of(), recorded.events(), List.of());
    TraceDiff.Difference difference = TraceDiff.first(expected, replayed).orElse(null);
    // Only events must match, because a search records extra choices that a replay doesn't repeat.
    if (difference == null || difference.part() != TraceDiff.Part.EVENT) {
      return;
    }
    boolean replayIsLonger = difference.leftId() == TraceEvent.NONE;
    boolean wasTruncated = recorded.header().omitted().events() != 0;
    // A test may have gained steps at its end, but a run must still stop at its violation.
    if (replayIsLonger && (wasTruncated || recorded.failure().isEmpty())) {
      return;
    }
    int eventId = replayIsLonger ? difference.rightId() : difference.leftId();
    if (VersionMismatch.explains(recorded, replayed)) {
      throw new NoWhatIfException(
          "No what-if: the replay differs from event %d on. %s Run the test again for a new trace."
              .formatted(eventId, VersionMismatch.CAUSE));
    }
    throw new NoWhatIfException(
        "No what-if: %s produces another run, from event %d on, so the code or the test has changed"
                .formatted(solution.name(), eventId)
            + REMEDY);
  }

  /** The root of the tree. */
  public Branch original() {
    return branches.getFirst();
  }

  /** All runs in depth-first order, with siblings in order of creation. */
  public List<Branch> tree() {
    return subtree(original()).toList();
  }

  private Stream<Branch> subtree(Branch run) {
    return Stream.concat(Stream.of(run), children(run).flatMap(this::subtree));
  }

  /** The direct children of a run, in order of creation. */
  public Stream<Branch> children(Branch run) {
    return branches.stream().filter(other -> other.parent().equals(Optional.of(run)));
  }

  /** Creates a branch by applying a change. May take seconds, so don't call it on the UI thread. */
  public Branch branchFrom(Branch from, WhatIfChange change) {
    if (!from.isManual()) {
      return addBranch(from, change);
    }
    return addBranch(from, change.advancingTo(now(from) + durationMicros(from, change)));
  }

  /** The time by which a change advances the clock of a manual run. */
  private static long durationMicros(Branch from, WhatIfChange change) {
    if (change.kind() == Kind.DELAY) {
      return 0; // The message arrives only when the user lets time pass.
    }
    // Each message takes a microsecond, and a batch may contain all messages in flight.
    boolean isBatch = change.messageId() == TraceEvent.NONE;
    return isBatch ? from.optionsAt(from.lastStep()).waiting().size() : 1;
  }

  private Branch addBranch(Branch from, WhatIfChange change) {
    Trace trace = replay(change.applyTo(from.trace()));
    synchronized (this) {
      Branch branch = from.child(branches.size(), change, trace);
      branches.add(branch);
      return branch;
    }
  }

  /** Runs the scenario with the given choices, without adding a branch. */
  Trace replay(Map<String, Long> choices) {
    List<Choice> choiceList =
        choices.entrySet().stream()
            .map(entry -> new Choice(entry.getKey(), entry.getValue()))
            .toList();
    return scenario.run(new Trace(original().trace().header(), choiceList, List.of(), List.of()));
  }

  // ---- manual runs ----

  /** Starts a manual run of new peers, in which the user decides every step. */
  public static WhatIf startManualRun(Solution solution, int peers) throws NoWhatIfException {
    if (!solution.refusals().isEmpty()) {
      throw new NoWhatIfException(
          "No live run: " + solution.name() + " is rejected: " + solution.refusals().getFirst());
    }
    return of(Scenario.runWithPool(pool -> LiveRun.begin(solution, pool, peers)), solution);
  }

  private static long now(Branch run) {
    return LiveRun.now(run.trace());
  }

  /** Continues a manual run with a step that takes no time, such as a proposal or a crash. */
  public Branch branchFrom(Branch run, LiveStep step) {
    Choice next = LiveRun.stepChoice(run.trace(), step);
    Map<String, Long> edits = Map.of(next.key(), next.value());
    return addBranch(
        run,
        WhatIfChange.atEndOf(
                run, Kind.STEP, step.description(), ManualRunCaptions.describeAloud(step), edits)
            .advancingTo(now(run)));
  }

  /**
   * Lets virtual time pass until the next timer or timeout; empty if there is none within an hour.
   */
  public Optional<Branch> waitForNextEvent(Branch run) {
    // Grow the wait gradually, because peers that keep retrying do a lot in an hour.
    for (long wait = FIRST_WAIT_MICROS; wait <= MAX_WAIT_MICROS; wait *= WAIT_GROWTH_FACTOR) {
      WhatIfChange change = waitFor(run, wait);
      Stream<TraceEvent> added =
          replay(change.applyTo(run.trace())).events().stream().skip(run.timeline().size());
      Optional<TraceEvent> next = added.filter(event -> event.t() > now(run)).findFirst();
      if (next.isPresent()) {
        return Optional.of(addBranch(run, waitFor(run, next.get().t() - now(run))));
      }
    }
    return Optional.empty();
  }

  private static WhatIfChange waitFor(Branch run, long micros) {
    String time = micros < 1_000 ? micros + " µs" : Math.round(micros / 1e3) + " ms";
    String text = time + " pass";
    return WhatIfChange.atEndOf(run, Kind.WAIT, text, text, Map.of())
        .advancingTo(now(run) + micros);
  }
}
