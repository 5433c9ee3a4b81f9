package paxoslab.runner;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The seeds to run.
 *
 * @param seeds the number of seeds, or 0 for each lesson's own default
 * @param seed the only seed to run, or null
 * @param keepTraces true to keep the events of passed runs too
 * @param chosen the seeds of some lessons, by id; they take precedence over the other options
 * @param debugged true to run each seed exactly once, because any further run would hit the user's
 *     breakpoints too
 */
public record RunOptions(
    int seeds,
    @Nullable Long seed,
    boolean keepTraces,
    Map<String, List<Long>> chosen,
    boolean debugged) {
  /** Says what {@link #debugged} leaves out. */
  public static final String DEBUGGER_NOTICE =
      """
      Under a debugger, each seed runs once. The search for a failure's explanation
      is left out, its run isn't shortened, and checks that need further runs are
      skipped. Run without the debugger for these and for your grade.\
      """;

  /** Copies the chosen seeds. */
  public RunOptions {
    chosen = Map.copyOf(chosen);
  }

  /** The same seeds for every lesson, or each lesson's own. */
  public RunOptions(int seeds, @Nullable Long seed, boolean keepTraces) {
    this(seeds, seed, keepTraces, Map.of(), /* debugged= */ false);
  }

  /** Each lesson's own seeds; the events of passed runs are dropped. */
  public static RunOptions defaults() {
    return new RunOptions(0, null, false);
  }

  /** These seeds for these lessons, by id. */
  public static RunOptions seeds(Map<String, List<Long>> chosen) {
    return new RunOptions(0, null, false, chosen, /* debugged= */ false);
  }

  /** True unless some test runs with other seeds than its own. */
  public boolean hasDefaultSeeds() {
    return seeds == 0 && seed == null && chosen.isEmpty();
  }

  /** These options with further seeds for some tests, after their present ones. */
  public RunOptions including(Map<LessonMethod, List<Long>> further) {
    Map<String, List<Long>> changed = new HashMap<>(chosen);
    further.forEach((test, more) -> {
      Set<Long> all = new LinkedHashSet<>(seedsOf(test));
      if (all.addAll(more)) {
        changed.put(test.id(), List.copyOf(all));
      }
    });
    return new RunOptions(seeds, seed, keepTraces, changed, debugged);
  }

  /** These options, with {@link #debugged} set if this JVM was started for a debugger. */
  public RunOptions inThisJvm() {
    return new RunOptions(seeds, seed, keepTraces, chosen, EventBreakpoint.isDebugged());
  }

  /** True if the user wants to see the seeds after a failing one too. */
  boolean wantsEverySeed() {
    return seeds > 0 || keepTraces;
  }

  public List<Long> seedsOf(LessonMethod lesson) {
    return Optional.ofNullable(chosen.get(lesson.id()))
        .or(() -> Optional.ofNullable(seed).map(List::of))
        .orElseGet(
            () -> LongStream.rangeClosed(1, seeds > 0 ? seeds : lesson.seeds()).boxed().toList());
  }
}
