package paxoslab.faults;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.Shrinker;
import paxoslab.faults.FaultVerdict.Noticed;
import paxoslab.host.CarrierPool;
import paxoslab.rules.Severity;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonRunner;
import paxoslab.runner.SeedRun;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionCompiler;
import paxoslab.solution.Sources;
import paxoslab.trace.Finding;
import paxoslab.util.TextDecoder;

/**
 * Puts a known fault into a correct solution, and sees whether a suite notices.
 *
 * <pre>{@code
 * FaultTrial trial = FaultTrial.of(directory, GradedSuite.lessons());
 * boolean noticed = trial.run(fault, trial.broken(fault), Extent.ALL_RUNS).asDemanded();
 * }</pre>
 */
public final class FaultTrial {

  private final Sources correct;
  private final List<LessonMethod> lessons;
  private @Nullable List<Turn> cheapFirst;

  /** One run to make; seeds begin at 1. */
  public record Turn(LessonMethod lesson, long seed) {
    public SeedRun runWith(LessonRunner runner) {
      return seed == 1 ? runner.runFirst(lesson, seed) : runner.run(lesson, seed);
    }
  }

  /**
   * A trial of many faults.
   *
   * @param sources a correct solution: text by file name, all of package {@code paxoslab.student}
   * @param lessons the suite
   */
  public FaultTrial(Map<String, String> sources, List<LessonMethod> lessons) {
    this(new Sources("correct", SolutionCompiler.STUDENT_PACKAGE, sources, List.of()), lessons);
  }

  /** A trial of the faults of any lab. */
  public FaultTrial(Sources correct, List<LessonMethod> lessons) {
    this.correct = correct;
    this.lessons = List.copyOf(lessons);
  }

  /**
   * A trial with the sources of a directory, whatever their package.
   *
   * @throws IOException if they can't be read
   */
  public static FaultTrial of(Path directory, List<LessonMethod> lessons) throws IOException {
    Map<String, String> sources = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.java")) {
      for (Path file : files) {
        sources.put(file.getFileName().toString(), TextDecoder.read(file));
      }
    }
    return new FaultTrial(student(sources), lessons);
  }

  /** The reference's sources in the student's package. */
  public static Map<String, String> student(Map<String, String> reference) {
    Map<String, String> sources = new TreeMap<>(reference);
    sources.replaceAll(
        (file, text) -> text.replace("paxoslab.reference", SolutionCompiler.STUDENT_PACKAGE));
    return sources;
  }

  /** The correct sources: text by file name. */
  public Map<String, String> sources() {
    return correct.files();
  }

  /**
   * The solution with the fault in it.
   *
   * @throws FaultFileException if the fault doesn't fit the sources
   * @throws paxoslab.solution.SolutionException if what comes of it doesn't compile
   */
  public Solution broken(FaultFile fault) {
    return SolutionCompiler.compile(brokenSources(fault));
  }

  /** The sources that {@link #broken} compiles. */
  public Sources brokenSources(FaultFile fault) {
    return correct.with(fault.name(), fault.apply(sources()));
  }

  /** What a trial completes once the bug is detected. */
  public enum Extent {
    ALL_RUNS,
    DETECTING_TEST,
    /** The verdict then has no detection rate. */
    DETECTING_RUN
  }

  /**
   * Plays the suite under its default seeds, with what {@link #broken} made of the fault. Unless
   * all runs are asked for, the lesson that the fault names goes first, and then cheap runs.
   */
  public FaultVerdict run(FaultFile fault, Solution broken, Extent extent) {
    Tally tally = new Tally(fault, extent);
    try (CarrierPool pool = new CarrierPool()) {
      LessonRunner runner = new LessonRunner(broken, pool);
      if (extent == Extent.ALL_RUNS) {
        tally.play(runner, turns());
      } else {
        Predicate<Turn> named = turn -> turn.lesson.id().equals(fault.lesson());
        tally.play(runner, turns().stream().filter(named).toList());
        if (!tally.hasHeardTheRule()) {
          // Only now, because the order of the others costs a run of each.
          tally.play(runner, cheapFirst().stream().filter(named.negate()).toList());
        }
      }
    }
    return tally.verdict();
  }

  /** All runs, lesson by lesson. */
  private List<Turn> turns() {
    List<Turn> turns = new ArrayList<>();
    for (LessonMethod lesson : lessons) {
      for (long seed = 1; seed <= lesson.seeds(); seed++) {
        turns.add(new Turn(lesson, seed));
      }
    }
    return turns;
  }

  /**
   * The same runs, cheap ones first; the order is found out once. A run's turn comes when its
   * lesson has cost less, with this run, than what comes later: a short lesson's tenth seed goes
   * before a long lesson's first.
   *
   * <p>What a lesson costs is counted in events of its first seed with a correct solution, and not
   * measured in time, so that the order is the same on every machine.
   */
  public synchronized List<Turn> cheapFirst() {
    if (cheapFirst == null) {
      Map<LessonMethod, Long> prices = new HashMap<>();
      try (CarrierPool pool = new CarrierPool()) {
        LessonRunner runner = new LessonRunner(SolutionCompiler.compile(correct), pool);
        lessons.forEach(
            lesson -> prices.put(lesson, Shrinker.replayCost(runner.run(lesson, 1).trace())));
      }
      cheapFirst = turns();
      // A stable sort: what costs the same stays in the suite's order.
      cheapFirst.sort(
          Comparator.comparingLong(turn -> turn.seed * prices.getOrDefault(turn.lesson, 0L)));
    }
    return List.copyOf(cheapFirst);
  }

  /** A finding and where it was made. */
  private record Sighting(LessonMethod lesson, SeedRun run, Finding finding) {}

  /** The findings that the runs of one fault have made so far. */
  private static final class Tally {
    private final FaultFile fault;
    private final Extent extent;
    private final Map<LessonMethod, Integer> runsOf = new HashMap<>();

    /** The first finding of each kind, the best first. */
    private final EnumMap<Noticed, Sighting> first = new EnumMap<>(Noticed.class);

    private int itsRuns;
    private int failed;
    private int runs;

    Tally(FaultFile fault, Extent extent) {
      this.fault = fault;
      this.extent = extent;
    }

    void play(LessonRunner runner, List<Turn> turns) {
      for (Turn turn : turns) {
        if (needs(turn.lesson)) {
          add(turn.lesson, turn.runWith(runner));
        }
      }
    }

    boolean hasHeardTheRule() {
      return first.containsKey(Noticed.BY_ITS_RULE);
    }

    /** Once the rule has spoken it is only asked in how many runs of that lesson it does. */
    private boolean needs(LessonMethod lesson) {
      Sighting its = first.get(Noticed.BY_ITS_RULE);
      return switch (extent) {
        case ALL_RUNS -> true;
        case DETECTING_TEST -> its == null || its.lesson == lesson;
        case DETECTING_RUN -> its == null;
      };
    }

    private void add(LessonMethod lesson, SeedRun run) {
      runs++;
      runsOf.merge(lesson, 1, Integer::sum);
      failed += run.passed() ? 0 : 1;
      List<Finding> findings = run.trace().findings();
      findings.forEach(one -> first.putIfAbsent(by(one), new Sighting(lesson, run, one)));
      itsRuns += findings.stream().anyMatch(one -> by(one) == Noticed.BY_ITS_RULE) ? 1 : 0;
    }

    private Noticed by(Finding finding) {
      // A law that is only noted in this lesson has cost the faulty peer nothing yet.
      boolean costs = finding.severity() != Severity.ADVICE;
      if (finding.ruleId().equals(fault.rule()) && (costs || fault.severity() == Severity.ADVICE)) {
        return Noticed.BY_ITS_RULE;
      }
      return switch (finding.severity()) {
        case HARD -> Noticed.BY_ANOTHER_RULE;
        case BOUND -> Noticed.BY_A_BOUND_ONLY;
        case ADVICE -> Noticed.NO;
      };
    }

    FaultVerdict verdict() {
      first.remove(Noticed.NO);
      if (first.isEmpty()) {
        return new FaultVerdict(fault, Noticed.NO, null, null, null, 0, runs);
      }
      Noticed how = first.keySet().iterator().next();
      Sighting seen = first.values().iterator().next();
      boolean its = how == Noticed.BY_ITS_RULE;
      return new FaultVerdict(
          fault,
          how,
          seen.lesson.id(),
          seen.finding,
          seen.run,
          its ? itsRuns : failed,
          its && extent != Extent.ALL_RUNS ? runsOf.getOrDefault(seen.lesson, 0) : runs);
    }
  }
}
