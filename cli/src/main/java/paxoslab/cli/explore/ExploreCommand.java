package paxoslab.cli.explore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.CourseFile;
import paxoslab.cli.common.ExitStatus;
import paxoslab.cli.common.JobsOption;
import paxoslab.cli.common.Json;
import paxoslab.cli.common.LabCommand;
import paxoslab.cli.common.LabVersion;
import paxoslab.cli.common.Numbers;
import paxoslab.cli.common.Progress;
import paxoslab.cli.common.TaughtLabs;
import paxoslab.cli.common.UserError;
import paxoslab.cli.explore.ExploreResult.ShardData;
import paxoslab.cli.explore.ExploreText.FailingRun;
import paxoslab.course.CourseException;
import paxoslab.course.grading.Shard;
import paxoslab.diagnose.Hints;
import paxoslab.explore.Coverage;
import paxoslab.explore.Exhaustive;
import paxoslab.explore.RunResult;
import paxoslab.explore.Schedules;
import paxoslab.explore.Scope;
import paxoslab.explore.Search;
import paxoslab.explore.ShrinkResult;
import paxoslab.graded.GradedSuite;
import paxoslab.host.CarrierPool;
import paxoslab.host.Processors;
import paxoslab.lab.InstalledLab;
import paxoslab.report.CodeLines;
import paxoslab.report.Grading;
import paxoslab.report.Report;
import paxoslab.report.TraceFolder;
import paxoslab.runner.AnyOperations;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.LessonResult;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.store.Assignment;
import paxoslab.store.Part;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

@Command(
    name = "explore",
    description = "Search random runs for one that violates a rule.",
    footer = {
      "",
      "Without --lab, it tests part A: several peers propose different values in one",
      "instance. Each seed gives one schedule (an order of deliveries and faults), with",
      "long delays, reordering, partitions or stalled links. Then the network heals,",
      "and all peers must learn the decision. The first run that violates a rule is",
      "shortened, explained, and written to target/lab/explore-SEED.jsonl.",
      "With --exhaustive, it tries every order in which starts, prepares, accepts and",
      "their replies can arrive at a peer, on a network without other faults. If a peer",
      "sends them after a timer, it tries only some orders, and says so.",
      "",
      "Examples:",
      "  ./lab explore                            try 5,000 schedules with your peer",
      "  ./lab explore --budget 2m --proposers 3  try schedules for two minutes",
      "  ./lab explore --peers 5 --seed 7000      start from another seed",
      "  ./lab explore --exhaustive               every order of 2 proposers x 1 ballot",
      "  ./lab explore --exhaustive --ballots 2 --budget 1m",
      "                                           as many orders as fit in a minute",
      "  ./lab explore --budget 1000000 --shard 2/8 --json",
      "                                           one eighth of a long search",
      "  ./lab explore --lab counter              random runs of another lab",
      "  ./lab explore --lab lock --crashes       the same while its servers crash",
      "  ./lab explore --merge part1.json part2.json",
      "                                           combine the results of all shards",
      "",
      "Exit status: 0 no violation, 1 a rule was violated, 2 the command could not run,",
      "3 no run could be checked to its end."
    })
public final class ExploreCommand extends LabCommand {
  private static final SearchBudget USUAL = new SearchBudget(5_000, SearchBudget.YEAR);

  /** Runs of a lab with many servers take long. */
  private static final SearchBudget USUAL_OF_LAB = new SearchBudget(5_000, Duration.ofSeconds(90));

  private static final String[] SEARCH_OPTIONS =
      "--solution --lab --peers --proposers --ballots --budget --seed --crashes --jobs".split(" ");

  @Option(
      names = "--solution",
      paramLabel = "WHICH",
      description =
          "skeleton[[, reference]], a directory or an archive; default: ${DEFAULT-VALUE}.")
  private String solution = "skeleton";

  @Option(
      names = "--lab",
      paramLabel = "LAB",
      description =
          "Search this lab instead of part A, with random operations and faults. Combines only with --solution, --budget, --seed, --crashes, --jobs and --hints.")
  private @Nullable String lab;

  @Option(
      names = "--peers",
      paramLabel = "N",
      converter = Numbers.Count.class,
      description = "How many peers, 1 to 9; default: ${DEFAULT-VALUE}.")
  private int peers = 3;

  @Option(
      names = "--proposers",
      paramLabel = "N",
      converter = Numbers.Count.class,
      description = "How many peers propose; default: 3, or all if there are fewer.")
  private @Nullable Integer proposers;

  @Option(
      names = "--ballots",
      paramLabel = "N",
      converter = Numbers.Count.class,
      description =
          "Let each proposer use N ballots, and lose all messages of later ones;"
              + " default: no limit.")
  private @Nullable Integer ballots;

  @Option(
      names = "--budget",
      paramLabel = "TIME|RUNS",
      converter = SearchBudget.Reader.class,
      description =
          "A time or a number of runs, such as 30s, 2m or 20000; default: 5000 runs, with --lab"
              + " at most 90 s, or all with --exhaustive. Shrinking a failing run takes extra time.")
  private @Nullable SearchBudget budget;

  @Option(
      names = "--seed",
      paramLabel = "S",
      converter = Numbers.Seed.class,
      description = "The first seed; default: ${DEFAULT-VALUE}.")
  private long seed = 1;

  @Option(
      names = "--exhaustive",
      description = "Try every schedule instead of random ones (by default 2 proposers, 1 ballot).")
  private boolean exhaustive;

  @Option(
      names = "--crashes",
      description =
          "Let servers crash after any message or write, and restart from their disks. Servers that"
              + " a lab's tests never restart don't crash.")
  private boolean crashes;

  @Mixin private JobsOption jobs = new JobsOption();

  @Option(names = "--hints", paramLabel = "LEVEL", description = LabCommand.HINTS)
  private @Nullable Hints hints;

  @Option(names = "--json", description = "Print the result as JSON.")
  private boolean json;

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description =
          "Run only every N-th seed, starting with the I-th. A budget in runs is the total of all shards.")
  private @Nullable String shard;

  @Option(
      names = "--merge",
      arity = "1..*",
      paramLabel = "FILE",
      description =
          "Combine the results that shards printed with --json, without running anything.")
  private List<Path> merge = List.of();

  @Override
  public Integer call() throws IOException {
    if (!merge.isEmpty()) {
      return merged();
    }
    Assignment assignment = lab == null ? usual() : CourseFile.in(root()).asked(lab, root());
    if (assignment.lab() != null) {
      return ofLab(assignment, assignment.lab());
    } else if (assignment.part() != Part.A) {
      throw new UserError(
          "only part A of Paxos can be searched, with --crashes as in part D; leave out --lab "
              + Objects.requireNonNullElse(lab, assignment.name()));
    }
    Shard part = shard == null ? Shard.WHOLE : Shard.parse(shard);
    if (exhaustive && shard != null) {
      throw new UserError("--shard splits seeds, but --exhaustive uses none; leave one out");
    }
    Scope scope = scope();
    if (exhaustive) {
      warnIfGiven("--exhaustive", "--seed", "--jobs");
    }
    if (json) {
      warnIfGiven("--json", "--hints");
    }
    Solution found = Assignment.of(crashes ? Part.D : Part.A).solution(solution, root());
    if (!found.refusals().isEmpty()) {
      throw new UserError(found.refusals().get(0) + "; \"./lab test\" lists all");
    }
    try (CarrierPool pool = new CarrierPool()) {
      ExploreText text = exhaustive ? all(found, pool, scope) : some(found, pool, scope, part);
      print(
          json
              ? Json.text(text.result(shardResult(text, part, found)))
              : text.report(palette(), again(solution), hints(assignment)));
      return text.status();
    }
  }

  /** Scripts may pass options that have no effect, so they are not an error. */
  private void warnIfGiven(String mode, String... options) {
    ParseResult line = spec.commandLine().getParseResult();
    List<String> given = Stream.of(options).filter(line::hasMatchedOption).toList();
    if (!given.isEmpty()) {
      tell("warning: ignoring %s, which %s doesn't use".formatted(String.join(", ", given), mode));
    }
  }

  /** The user's choice, or else the course's. A search needs nothing else of the course's file. */
  private Hints hints(Assignment assignment) throws IOException {
    try {
      return hints == null ? CourseFile.in(root()).hints(assignment.lessons()) : hints;
    } catch (CourseException | SolutionException e) {
      tell("warning: using the default hints: " + e.getMessage());
      return GradedSuite.hints();
    }
  }

  /**
   * The default lab: Paxos or, in a course without it, the latest lab that the student has begun.
   */
  private Assignment usual() throws IOException {
    return TaughtLabs.shows(Part.A, root())
        ? Assignment.of(Part.A)
        : CourseFile.in(root()).latest(solution, root());
  }

  /** Runs one seed after another, and reports the first that violates a rule. */
  private int ofLab(Assignment assignment, InstalledLab its) throws IOException {
    if (exhaustive || shard != null || json) {
      throw new UserError(
          "--exhaustive, --shard and --json are for Paxos; leave them out with --lab "
              + its.name());
    }
    warnIfGiven("lab " + its.name(), "--peers", "--proposers", "--ballots");
    Solution found = assignment.solution(solution, root());
    int count = jobs.count();
    Processors.pin(0);
    try (CarrierPool pool = new CarrierPool();
        Progress progress = progress()) {
      LessonRunner runner = new LessonRunner(found, pool);
      LessonMethod any = crashes ? withCrashes(its, runner) : AnyOperations.of(its);
      SeedSearch search = new SeedSearch(runner, any);
      SearchBudget most = budget == null ? USUAL_OF_LAB : budget;
      Optional<LessonResult> failure =
          search.firstFailure(seed, most.runs(), most.hasTimeLeft(), count, progress);
      progress.clear();
      if (failure.isEmpty()) {
        print(
            "no rule is violated in %,d runs\n%s%s\n"
                .formatted(
                    search.checked().runs(), search.checked().caveat(), search.reached().text()));
        return search.checked().status();
      }
      TraceFolder traces = new TraceFolder(TraceFolder.of(root()));
      traces.put(failure.get(), false);
      CodeLines code = new CodeLines(assignment.sources(solution, root()).quoted());
      Hints hintLevel = hints(assignment);
      Report report = new Report(palette(), again(solution), traces::traceOf, hintLevel, code);
      print(report.text(new Grading(found.name(), found.sha256(), List.of(failure.get()))));
      return ExitStatus.FAILED;
    }
  }

  private static LessonMethod withCrashes(InstalledLab its, LessonRunner runner) {
    Set<String> crashing = AnyOperations.crashing(its, runner);
    if (crashing.isEmpty()) {
      throw new UserError(
          ("--crashes affects only servers that the tests restart, and the tests of lab %s restarted none; see \"./lab test --lab %1$s\", or leave --crashes out")
              .formatted(its.name()));
    }
    return AnyOperations.withCrashes(its.crashing(crashing));
  }

  private int merged() throws IOException {
    if (shard != null || exhaustive) {
      throw new UserError("--merge runs nothing; leave --shard and --exhaustive out");
    }
    warnIfGiven("--merge", SEARCH_OPTIONS);
    if (json) {
      warnIfGiven("--json", "--hints");
    }
    ExploreMerge all = ExploreMerge.of(merge.stream().map(this::file).toList());
    print(json ? Json.text(all.result()) : all.report(palette(), hints(Assignment.of(Part.A))));
    return all.result().found() == null ? all.checked().status() : ExitStatus.FAILED;
  }

  private @Nullable ShardData shardResult(ExploreText text, Shard part, Solution found)
      throws IOException {
    return shard == null
        ? null
        : new ShardData(
            part.index(),
            part.of(),
            seed,
            LabVersion.build(),
            solution,
            found.sha256(),
            ShardData.packed(text.coverage().acceptorStateHashes()));
  }

  private Scope scope() {
    if (crashes && (exhaustive || shard != null)) {
      throw new UserError(
          "--crashes works only with unsharded random schedules; leave --exhaustive and --shard out");
    }
    int usualProposers = exhaustive ? 2 : 3;
    int usualBallots = exhaustive ? 1 : 0;
    try {
      int proposing = proposers == null ? Math.min(usualProposers, peers) : proposers;
      int each = ballots == null ? usualBallots : ballots;
      return new Scope(peers, proposing, each, crashes);
    } catch (IllegalArgumentException e) {
      throw new UserError(String.valueOf(e.getMessage()));
    }
  }

  private ExploreText some(Solution found, CarrierPool pool, Scope scope, Shard part)
      throws IOException {
    Schedules schedules = new Schedules(found, pool, scope);
    Search search = new Search(schedules, jobs.countOrAll());
    Coverage coverage = search.coverage();
    BooleanSupplier shouldContinue = (budget == null ? USUAL : budget).of(coverage::runs, part);
    RunResult failing;
    try (Progress progress = progress()) {
      failing =
          search
              .run(
                  seed + part.index() - 1,
                  part.of(),
                  shouldContinue,
                  c -> progress.now(() -> ExploreText.progress(c)))
              .orElse(null);
    }
    FailingRun broken = broken(failing, schedules::shortest);
    return new ExploreText(scope, coverage, null, broken);
  }

  private ExploreText all(Solution found, CarrierPool pool, Scope scope) throws IOException {
    Exhaustive search = new Exhaustive(found, pool, scope);
    // Without a budget, the search runs to its end, however long that takes.
    BooleanSupplier shouldContinue =
        budget == null ? () -> true : budget.of(search::traces, Shard.WHOLE);
    RunResult failing;
    try (Progress progress = progress()) {
      failing =
          search
              .run(
                  shouldContinue, traces -> progress.now(() -> Numbers.counted(traces, "schedule")))
              .orElse(null);
    }
    Schedules schedules = new Schedules(found, pool, scope);
    FailingRun broken = broken(failing, schedules::shrink);
    return new ExploreText(scope, new Coverage(), search, broken);
  }

  private @Nullable FailingRun broken(
      @Nullable RunResult failing, Function<RunResult, ShrinkResult> shorten) throws IOException {
    if (failing == null) {
      return null;
    }
    try (Progress progress = progress()) {
      progress.found(failing.failure().orElseThrow());
    }
    String name = exhaustive ? "all" : String.valueOf(failing.trace().header().seed());
    return FailingRun.write(failing, shorten.apply(failing), output(), name);
  }
}
