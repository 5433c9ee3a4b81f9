package paxoslab.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import paxoslab.explore.ExhaustiveSearch;
import paxoslab.explore.RandomSearch;
import paxoslab.explore.RunResult;
import paxoslab.explore.ScheduleRunner;
import paxoslab.explore.Scope;
import paxoslab.host.CarrierPool;
import paxoslab.host.local.LocalHosts;
import paxoslab.rules.Rules;
import paxoslab.solution.Solution;

/** Measures the search for schedules that violate a rule. */
public record ScheduleBench(CarrierPool pool, Solution solution) {
  private static final int SCHEDULES = 20_000;
  private static final int SEARCHES = 200;
  private static final int MAX_RUNS = 2_000;
  private static final int MAX_SHRUNK_RUNS = 10;
  private static final Set<String> AGREEMENT = Set.of(Rules.AGREEMENT.id(), Rules.STABLE.id());

  /** The speed at which schedules are found and run. */
  public List<Figure> measureSpeed() {
    List<Figure> figures = new ArrayList<>(measureExhaustive());
    figures.add(
        measureRandom(
            "random schedules with delays, losses, retries and new ballots, to their decision",
            /* ballots= */ 0,
            ""));
    // The earlier measurements have warmed up the JVM.
    figures.add(
        measureRandom(
            "random small schedules: 2 proposers, a ballot each until the network heals, warm",
            /* ballots= */ 1,
            "10,000 a second on 2 processors"));
    return figures;
  }

  private List<Figure> measureExhaustive() {
    Stopwatch watch = new Stopwatch();
    ExhaustiveSearch search =
        new ExhaustiveSearch(solution, pool, new LocalHosts(solution), new Scope(3, 2, 1));
    Optional<RunResult> failing = search.run(() -> true, _ -> {});
    if (failing.isPresent()) {
      throw new IllegalStateException("a rule was violated: " + failing.get().failure());
    } else if (!search.isComplete()) {
      throw new IllegalStateException("the search is incomplete: " + search.gaps());
    }
    double perSecond = search.completedSchedules() / watch.cpuSeconds();
    String countLabel = "all schedules of 2 proposers, 1 ballot, 3 acceptors";
    String speedLabel = "such small schedules, checked, the JVM's warm-up and all";
    return List.of(
        watch.figure(countLabel, search.completedSchedules(), "schedules", ""),
        watch.figure(speedLabel, perSecond, "a CPU second", "10,000 a second"));
  }

  /**
   * Measures random schedules of three peers and two proposers. {@code ballots} is the limit for
   * each proposer, or 0 for none.
   */
  private Figure measureRandom(String label, int ballots, String target) {
    RandomSearch search =
        new RandomSearch(new ScheduleRunner(solution, pool, new Scope(3, 2, ballots)));
    Stopwatch watch = new Stopwatch();
    search.run(1, () -> search.coverage().runs() < SCHEDULES, _ -> {});
    return watch.figure(label, SCHEDULES / watch.cpuSeconds(), "a CPU second", target);
  }

  /**
   * A solution with one seeded bug; {@code agreementOnly} if the only rule checked is that all
   * peers report one value.
   */
  public record BuggySolution(String name, Solution solution, boolean agreementOnly) {
    String describeGoal() {
      return agreementOnly ? name + " is found by agreement alone" : name + " is found";
    }
  }

  /** How many random schedules it takes to find a seeded bug, and how short its run becomes. */
  public List<Figure> measureBugSearches(List<BuggySolution> bugs) {
    List<Figure> figures = new ArrayList<>();
    bugs.forEach(bug -> measureBugSearch(bug, figures));
    return figures;
  }

  private void measureBugSearch(BuggySolution bug, List<Figure> figures) {
    // Two proposers can violate agreement, but some other bugs need three competing ballots.
    Scope scope = new Scope(3, bug.agreementOnly() ? 2 : 3, 0);
    ScheduleRunner schedules =
        new ScheduleRunner(
            bug.solution(), pool, scope, rule -> !bug.agreementOnly() || AGREEMENT.contains(rule));
    Stopwatch watch = new Stopwatch();
    List<RunResult> failingRuns = new ArrayList<>();
    long runs = 0;
    for (int i = 0; i < SEARCHES; i++) {
      RandomSearch search = new RandomSearch(schedules);
      Optional<RunResult> failing =
          search.run(1 + (long) i * MAX_RUNS, () -> search.coverage().runs() < MAX_RUNS, _ -> {});
      runs += search.coverage().runs();
      failing.ifPresent(failingRuns::add);
    }
    double mean = (double) runs / SEARCHES;
    String label =
        "random schedules until %s, %d of %d searches"
            .formatted(bug.describeGoal(), failingRuns.size(), SEARCHES);
    figures.add(watch.figure(label, mean, "runs", ""));
    if (!failingRuns.isEmpty()) {
      figures.add(measureShrinking(schedules, failingRuns));
    }
  }

  private static Figure measureShrinking(ScheduleRunner schedules, List<RunResult> failingRuns) {
    Stopwatch watch = new Stopwatch();
    List<RunResult> sample = failingRuns.subList(0, Math.min(MAX_SHRUNK_RUNS, failingRuns.size()));
    double steps =
        sample.stream().mapToInt(run -> schedules.findShortest(run).steps()).average().orElse(0);
    String label = "its shortest run: starts and arrivals, %d runs".formatted(sample.size());
    return watch.figure(label, steps, "steps", "");
  }
}
