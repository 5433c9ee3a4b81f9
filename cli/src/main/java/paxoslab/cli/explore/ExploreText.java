package paxoslab.cli.explore;

import static java.util.Objects.requireNonNull;
import static paxoslab.cli.common.Numbers.counted;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.UserError;
import paxoslab.cli.explore.ExploreResult.Covered;
import paxoslab.cli.explore.ExploreResult.FoundRun;
import paxoslab.cli.explore.ExploreResult.ShardData;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.Hints;
import paxoslab.explore.Coverage;
import paxoslab.explore.Exhaustive;
import paxoslab.explore.Exhaustive.Gap;
import paxoslab.explore.RequiredCoverage;
import paxoslab.explore.RunResult;
import paxoslab.explore.Scope;
import paxoslab.explore.ShrinkResult;
import paxoslab.report.Palette;
import paxoslab.report.RunAgain;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;

/**
 * Formats the result of a random search, or of an exhaustive one if {@code exhaustive} isn't null.
 */
record ExploreText(
    Scope scope, Coverage coverage, @Nullable Exhaustive exhaustive, @Nullable FailingRun broken) {
  /** A run that violated a rule. */
  record FailingRun(RunResult failing, ShrinkResult shrunk, Path file) {
    /** Writes the short run to {@code explore-NAME.jsonl}. */
    static FailingRun write(RunResult failing, ShrinkResult shrunk, Path output, String name)
        throws IOException {
      Path file = output.resolve("explore-" + name + ".jsonl");
      TraceWriter.write(file, shrunk.trace());
      return new FailingRun(failing, shrunk, file);
    }

    Finding finding() {
      return shrunk.trace().failure().orElseThrow();
    }
  }

  static String progress(Coverage coverage) {
    return counted(coverage.runs(), "schedule")
        + ", "
        + counted(coverage.acceptorStates(), "state")
        + " of the acceptors";
  }

  String report(Palette palette, RunAgain again, Hints hints) {
    StringBuilder out = new StringBuilder();
    if (broken != null) {
      String block = block(broken, again, hints);
      int head = block.indexOf('\n');
      out.append('\n').append(palette.bad(block.substring(0, head)));
      out.append(block.substring(head)).append('\n');
    }
    out.append(describe(scope)).append(": ").append(covered()).append("; ");
    if (broken == null) {
      out.append(palette.good("no rule was violated"));
    } else {
      String rule = hints == Hints.NONE ? "a rule" : broken.finding().rule();
      out.append(palette.bad("the last one violated " + rule));
    }
    out.append("\n");
    if (broken == null) {
      out.append(caveats());
    }
    return exhaustive == null ? out + tables(result(null)) : out.toString();
  }

  private String covered() {
    if (exhaustive == null) {
      return progress(coverage);
    }
    // The count of completed schedules excludes the failing run.
    String count = counted(exhaustive.traces() + (broken == null ? 0 : 1), "schedule");
    return exhaustive.isComplete() ? "all orders, complete: " + count : count;
  }

  int status() {
    if (broken != null) {
      return ExitStatus.FAILED;
    } else if (exhaustive == null) {
      return CheckedRuns.of(coverage).status();
    }
    Set<Gap> gaps = exhaustive.gaps();
    boolean neverDecides = gaps.contains(Gap.NO_DECISION) && !gaps.contains(Gap.SCHEDULES_LEFT);
    return neverDecides ? ExitStatus.UNDECIDED : ExitStatus.PASSED;
  }

  private String caveats() {
    if (exhaustive == null) {
      return CheckedRuns.of(coverage).caveat();
    }
    return exhaustive.gaps().stream()
        .map(gap -> "incomplete: " + reason(gap) + "\n")
        .collect(Collectors.joining());
  }

  private static String reason(Gap gap) {
    return switch (gap) {
      case SCHEDULES_LEFT -> "the budget ended before all orders were tried";
      case TIMERS ->
          "a peer sends prepares, accepts or replies after a timer, so only some orders were tried; also run ./lab explore";
      case ABANDONED_RUNS -> "some runs had too many events to be checked to the end";
      case NO_DECISION -> "no peer decided a value in any schedule";
    };
  }

  /** Tables of the number of runs that used each strategy, and that reached each coverage goal. */
  static String tables(ExploreResult result) {
    Map<String, Integer> sometimes = new LinkedHashMap<>();
    requireNonNull(result.sometimes()).forEach((what, runs) -> sometimes.put(words(what), runs));
    sometimes.remove(RequiredCoverage.CAME_BACK.words(), 0);
    return "\n"
        + table("schedules", requireNonNull(result.strategies()))
        + table("sometimes", sometimes);
  }

  private static String words(String what) {
    try {
      return RequiredCoverage.valueOf(what).words();
    } catch (IllegalArgumentException e) {
      throw new UserError(
          what + " is unknown to this version; merge with the version that searched");
    }
  }

  private static String table(String label, Map<String, Integer> counts) {
    StringBuilder out = new StringBuilder();
    counts.forEach(
        (what, n) ->
            out.append(
                String.format(
                    Locale.ROOT,
                    "  %-10s  %-40s %,8d %s\n",
                    out.isEmpty() ? label : "",
                    what,
                    n,
                    n == 1 ? "run" : "runs")));
    return out.toString();
  }

  /** Such as {@code 3 peers, 2 proposers}. */
  static String describe(Scope scope) {
    String ballots =
        scope.ballots() == 0 ? "" : ", " + counted(scope.ballots(), "ballot") + " each";
    return counted(scope.peers(), "peer") + ", " + counted(scope.proposers(), "proposer") + ballots;
  }

  /** Explains a run that violated a rule. */
  String block(FailingRun run, RunAgain again, Hints hints) {
    Trace whole = run.failing().trace();
    Trace made = run.shrunk().trace();
    Finding finding = run.finding();
    long number = exhaustive == null ? coverage.runs() : exhaustive.traces() + 1;
    String which =
        exhaustive == null
            ? "seed " + whole.header().seed()
            : String.format(Locale.ROOT, "schedule %,d", number);
    Heading heading = new Heading(Scope.SCENARIO, "A schedule of " + describe(scope), "", which);
    String length =
        Explanation.length(
            made, whole.length(), String.format(Locale.ROOT, "found in run %,d", number));
    return Explanation.of(finding, made, heading)
        .withRun(length)
        .withWholeStory()
        .withWatch(again.watch(run.file(), finding.at()))
        .withVariables(again.vars(run.file()))
        .withDebug(again.replay(run.file()), "(exactly this run, every time)")
        .at(hints)
        .text();
  }

  /** The result for a program; {@code shard} is null for a whole search. */
  ExploreResult result(@Nullable ShardData shard) {
    FoundRun first = broken == null ? null : found(broken);
    if (exhaustive != null) {
      return ExploreResult.ofAll(scope, exhaustive.traces(), exhaustive.gaps(), first);
    }
    Map<String, Integer> sometimes = new LinkedHashMap<>();
    coverage.sometimes().forEach((what, runs) -> sometimes.put(what.name(), runs));
    Covered covered =
        new Covered(
            coverage.abandoned(),
            coverage.events(),
            coverage.acceptorStates(),
            coverage.strategies(),
            sometimes);
    return ExploreResult.ofSome(scope, coverage.runs(), covered, first, shard);
  }

  private static FoundRun found(FailingRun broken) {
    Finding finding = broken.finding();
    return new FoundRun(
        broken.failing().trace().header().seed(),
        finding.rule(),
        finding.text(),
        finding.where(),
        broken.shrunk().steps(),
        broken.file().toString());
  }
}
