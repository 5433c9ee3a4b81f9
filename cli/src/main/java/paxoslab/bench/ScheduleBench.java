package paxoslab.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import paxoslab.explore.Exhaustive;
import paxoslab.explore.RunResult;
import paxoslab.explore.Schedules;
import paxoslab.explore.Scope;
import paxoslab.explore.Search;
import paxoslab.host.CarrierPool;
import paxoslab.rules.Rules;
import paxoslab.solution.Solution;

/** Measures the search for schedules that violate a rule. */
public record ScheduleBench(CarrierPool pool, Solution solution) {
  private static final int SCHEDULES = 20_000;
  private static final int SEARCHES = 200;
  private static final int MAX_RUNS = 2_000;
  private static final int SHRUNK = 10;
  private static final Set<String> AGREEMENT = Set.of(Rules.AGREEMENT.id(), Rules.STABLE.id());

  /** The speed at which schedules are found and run. */
  public List<Figure> speed() {
    List<Figure> figures = new ArrayList<>(peers());
    figures.add(
        random(
            "random schedules with delays, losses, retries and new ballots, to their decision",
            0,
            ""));
    // What came before has warmed the JVM up.
    figures.add(
        random(
            "random small schedules: 2 proposers, a ballot each until the network heals, warm",
            1,
            "10,000 a second on 2 processors"));
    return figures;
  }

  private List<Figure> peers() {
    Stopwatch watch = new Stopwatch();
    Exhaustive all = new Exhaustive(solution, pool, new Scope(3, 2, 1));
    Optional<RunResult> failing = all.run(() -> true, traces -> {});
    if (failing.isPresent()) {
      throw new IllegalStateException("a rule was violated: " + failing.get().failure());
    } else if (!all.isComplete()) {
      throw new IllegalStateException("the search is incomplete: " + all.gaps());
    }
    double perSecond = all.traces() / watch.cpuSeconds();
    String every = "all schedules of 2 proposers, 1 ballot, 3 acceptors";
    String small = "such small schedules, checked, the JVM's warm-up and all";
    return List.of(
        watch.figure(every, all.traces(), "schedules", ""),
        watch.figure(small, perSecond, "a CPU second", "10,000 a second"));
  }

  /** Measures random schedules of three peers and two proposers. */
  private Figure random(String what, int ballots, String target) {
    Search search = new Search(new Schedules(solution, pool, new Scope(3, 2, ballots)));
    Stopwatch watch = new Stopwatch();
    search.run(1, () -> search.coverage().runs() < SCHEDULES, coverage -> {});
    return watch.figure(what, SCHEDULES / watch.cpuSeconds(), "a CPU second", target);
  }

  /**
   * A solution with one seeded bug; {@code agreementOnly} if the only rule checked is that all
   * peers report one value.
   */
  public record Known(String name, Solution solution, boolean agreementOnly) {
    String words() {
      return agreementOnly ? name + " is found by agreement alone" : name + " is found";
    }
  }

  /** How many random schedules it takes to find a seeded bug, and how short its run becomes. */
  public List<Figure> search(List<Known> faults) {
    List<Figure> figures = new ArrayList<>();
    faults.forEach(fault -> search(fault, figures));
    return figures;
  }

  private void search(Known fault, List<Figure> figures) {
    // Two proposers are enough for two values; three competing ballots show what two never do.
    Scope scope = new Scope(3, fault.agreementOnly() ? 2 : 3, 0);
    Schedules schedules =
        new Schedules(
            fault.solution(),
            pool,
            scope,
            rule -> !fault.agreementOnly() || AGREEMENT.contains(rule));
    Stopwatch watch = new Stopwatch();
    List<RunResult> found = new ArrayList<>();
    long runs = 0;
    for (int i = 0; i < SEARCHES; i++) {
      Search search = new Search(schedules);
      Optional<RunResult> failing =
          search.run(1 + (long) i * MAX_RUNS, () -> search.coverage().runs() < MAX_RUNS, c -> {});
      runs += search.coverage().runs();
      failing.ifPresent(found::add);
    }
    double mean = (double) runs / SEARCHES;
    String what =
        "random schedules until %s, %d of %d searches"
            .formatted(fault.words(), found.size(), SEARCHES);
    figures.add(watch.figure(what, mean, "runs", ""));
    if (!found.isEmpty()) {
      figures.add(shrunk(schedules, found));
    }
  }

  private static Figure shrunk(Schedules schedules, List<RunResult> found) {
    Stopwatch watch = new Stopwatch();
    List<RunResult> some = found.subList(0, Math.min(SHRUNK, found.size()));
    double steps =
        some.stream().mapToInt(run -> schedules.shortest(run).steps()).average().orElse(0);
    String what = "its shortest run: starts and arrivals, %d runs".formatted(some.size());
    return watch.figure(what, steps, "steps", "");
  }
}
