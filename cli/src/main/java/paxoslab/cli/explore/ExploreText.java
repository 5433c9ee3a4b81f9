package paxoslab.cli.explore;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.UserError;
import paxoslab.cli.explore.ExploreResult.CoverageCounts;
import paxoslab.cli.explore.ExploreResult.ShardData;
import paxoslab.cli.explore.ExploreResult.ViolatingRun;
import paxoslab.diagnose.Explanation;
import paxoslab.diagnose.Heading;
import paxoslab.diagnose.Hints;
import paxoslab.explore.Coverage;
import paxoslab.explore.ExhaustiveSearch;
import paxoslab.explore.ExhaustiveSearch.Gap;
import paxoslab.explore.RequiredCoverage;
import paxoslab.explore.RunResult;
import paxoslab.explore.Scope;
import paxoslab.explore.ShrinkResult;
import paxoslab.report.CodeLines;
import paxoslab.report.Palette;
import paxoslab.report.RunAgain;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;
import paxoslab.util.Phrases;

/**
 * Presents the outcome of a search for violations in Paxos, as text, as data for JSON, and as an
 * exit status.
 *
 * <p>A search runs <i>schedules</i>, which are orders of message deliveries and faults, until one
 * violates a rule. It either picks them at random or tries all of them. The text explains the
 * failing run, if any, and then gives a summary such as:
 *
 * <pre>
 * 3 peers, 3 proposers: 5,000 schedules, 812 states of the acceptors; no rule was violated
 * </pre>
 *
 * @param scope the numbers of peers, proposers and ballots
 * @param coverage the statistics of a random search; empty for an exhaustive one
 * @param exhaustive the finished exhaustive search; null for a random one
 * @param failure the run that ended the search; null if no rule was violated
 */
record ExploreText(
    Scope scope,
    Coverage coverage,
    @Nullable ExhaustiveSearch exhaustive,
    @Nullable FailingRun failure) {
  /** A run that violated a rule, its shrunk version, and the trace file of that version. */
  record FailingRun(RunResult original, ShrinkResult shrunk, Path file) {
    /** Writes the shrunk run to {@code explore-NAME.jsonl}. */
    static FailingRun write(RunResult original, ShrinkResult shrunk, Path output, String name)
        throws IOException {
      Path file = output.resolve("explore-" + name + ".jsonl");
      TraceWriter.write(file, shrunk.trace());
      return new FailingRun(original, shrunk, file);
    }

    Finding finding() {
      return shrunk.trace().failure().orElseThrow();
    }
  }

  static ExploreText ofRandomSearch(Scope scope, Coverage coverage, @Nullable FailingRun failure) {
    return new ExploreText(scope, coverage, /* exhaustive= */ null, failure);
  }

  static ExploreText ofExhaustiveSearch(
      Scope scope, ExhaustiveSearch search, @Nullable FailingRun failure) {
    return new ExploreText(scope, new Coverage(), search, failure);
  }

  /** Describes how far a random search has come. */
  static String progress(Coverage coverage) {
    return Phrases.count(coverage.runs(), "schedule")
        + ", "
        + Phrases.count(coverage.acceptorStates(), "state")
        + " of the acceptors";
  }

  String report(Palette palette, RunAgain rerunCommands, Hints hints, CodeLines code) {
    StringBuilder out = new StringBuilder();
    String summary = describe(scope) + ": " + describeExtent() + "; ";
    if (failure == null) {
      out.append(summary).append(palette.good("no rule was violated")).append('\n');
      out.append(caveats());
    } else {
      Explanation explanation = explainFailure(failure, rerunCommands, hints, code);
      out.append('\n').append(explanation.text(palette::bad)).append('\n');
      String rule = hints == Hints.NONE ? "a rule" : failure.finding().ruleId();
      out.append(summary).append(palette.bad("the last one violated " + rule)).append('\n');
    }
    if (exhaustive == null) {
      out.append(coverageTables(toJsonResult(/* shard= */ null)));
    }
    return out.toString();
  }

  private String describeExtent() {
    if (exhaustive == null) {
      return progress(coverage);
    }
    // The count of completed schedules excludes the failing run.
    String count =
        Phrases.count(exhaustive.completedSchedules() + (failure == null ? 0 : 1), "schedule");
    return exhaustive.isComplete() ? "all orders, complete: " + count : count;
  }

  int exitStatus() {
    if (failure != null) {
      return ExitStatus.FAILED;
    } else if (exhaustive == null) {
      return CheckedRuns.of(coverage).status();
    }
    Set<Gap> gaps = exhaustive.gaps();
    // A solution that decides nothing in any schedule is trivially safe, which must not count as a
    // pass.
    boolean neverDecides = gaps.contains(Gap.NO_DECISION) && !gaps.contains(Gap.SCHEDULES_LEFT);
    return neverDecides ? ExitStatus.UNDECIDED : ExitStatus.PASSED;
  }

  /** Returns a line for each reason why the search may have missed a violation. */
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

  /**
   * Tables of the number of runs that used each scheduling strategy, and that reached each coverage
   * goal. A goal is a situation that should occur "sometimes", such as a restart.
   */
  static String coverageTables(ExploreResult result) {
    Map<String, Integer> runsByGoal = new LinkedHashMap<>();
    requireNonNull(result.sometimes())
        .forEach((goal, runs) -> runsByGoal.put(describeGoal(goal), runs));
    // Only a search with crashes can restart a server, so omit that goal if no run reached it.
    String restartGoal = RequiredCoverage.CAME_BACK.description();
    runsByGoal.remove(restartGoal, /* value= */ 0);
    return "\n"
        + table("schedules", requireNonNull(result.strategies()))
        + table("sometimes", runsByGoal);
  }

  private static String describeGoal(String goal) {
    try {
      return RequiredCoverage.valueOf(goal).description();
    } catch (IllegalArgumentException _) {
      throw new UserError(
          goal + " is unknown to this version; merge with the version that searched");
    }
  }

  private static String table(String label, Map<String, Integer> counts) {
    StringBuilder out = new StringBuilder();
    counts.forEach((name, runs) ->
        out.append(
            String.format(
                Locale.ROOT,
                "  %-10s  %-40s %,8d %s\n",
                out.isEmpty() ? label : "",
                name,
                runs,
                runs == 1 ? "run" : "runs")));
    return out.toString();
  }

  /** Returns text such as {@code 3 peers, 2 proposers}. */
  static String describe(Scope scope) {
    boolean limitsBallots = scope.ballots() != 0;
    String ballots = limitsBallots ? ", " + Phrases.count(scope.ballots(), "ballot") + " each" : "";
    return Phrases.count(scope.peers(), "peer")
        + ", "
        + Phrases.count(scope.proposers(), "proposer")
        + ballots;
  }

  /**
   * Explains the shrunk version of a failing run: the violation, all events if they fit on a page,
   * and the commands that view and debug it. The hint level limits how much is revealed.
   */
  Explanation explainFailure(FailingRun run, RunAgain rerunCommands, Hints hints, CodeLines code) {
    String file = rerunCommands.name(run.file());
    Trace original = run.original().trace();
    Trace shrunk = run.shrunk().trace();
    Finding finding = run.finding();
    long runNumber = exhaustive == null ? coverage.runs() : exhaustive.completedSchedules() + 1;
    String runLabel =
        exhaustive == null
            ? "seed " + original.header().seed()
            : String.format(Locale.ROOT, "schedule %,d", runNumber);
    Heading heading =
        new Heading(Scope.SCENARIO, "A schedule of " + describe(scope), /* points= */ "", runLabel);
    String length =
        Explanation.length(
            shrunk, original.length(), String.format(Locale.ROOT, "found in run %,d", runNumber));
    return Explanation.of(finding, shrunk, heading)
        .withCode(code::codeAt)
        .withRun(length)
        .withWholeStory()
        .withWatch(rerunCommands.watch(file, finding.at()))
        .withVariables(rerunCommands.vars(file))
        .withDebug(rerunCommands.replay(file), "(exactly this run, every time)")
        .at(hints);
  }

  /**
   * Returns the data that {@code --json} prints. {@code shard} is null unless the search was run
   * with {@code --shard}.
   */
  ExploreResult toJsonResult(@Nullable ShardData shard) {
    ViolatingRun first = failure == null ? null : summarize(failure);
    if (exhaustive != null) {
      return ExploreResult.ofExhaustiveSearch(
          scope, exhaustive.completedSchedules(), exhaustive.gaps(), first);
    }
    Map<String, Integer> runsByGoal = new LinkedHashMap<>();
    coverage.runsBySituation().forEach((goal, runs) -> runsByGoal.put(goal.name(), runs));
    CoverageCounts covered =
        new CoverageCounts(
            coverage.abandoned(),
            coverage.events(),
            coverage.acceptorStates(),
            coverage.runsByStrategy(),
            runsByGoal);
    return ExploreResult.ofRandomSearch(scope, coverage.runs(), covered, first, shard);
  }

  private static ViolatingRun summarize(FailingRun failure) {
    Finding finding = failure.finding();
    return new ViolatingRun(
        failure.original().trace().header().seed(),
        finding.ruleId(),
        finding.text(),
        Objects.toString(finding.where(), null),
        failure.shrunk().steps(),
        failure.file().toString());
  }
}
