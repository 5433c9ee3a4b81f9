package paxoslab.cli.explore;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.UserError;
import paxoslab.cli.explore.ExploreResult.CoverageCounts;
import paxoslab.cli.explore.ExploreResult.ShardData;
import paxoslab.cli.explore.ExploreResult.ViolatingRun;
import paxoslab.diagnose.Hints;
import paxoslab.report.Palette;
import paxoslab.report.Shell;
import paxoslab.util.Phrases;

/**
 * Combines the JSON results of the shards of one random search. Each shard ran every N-th seed.
 *
 * @param result the combined result
 * @param anyShard supplies the settings that all shards have in common
 */
record ExploreMerge(ExploreResult result, ShardData anyShard) {
  /** A shard's result, and the file that it was read from. */
  private record ShardFile(Path file, ExploreResult result, ShardData shard) {
    static ShardFile read(Path file) throws IOException {
      ExploreResult result = ExploreResult.read(file);
      return new ShardFile(
          file, result, requireNonNull(result.shard(), "was looked at when it was read"));
    }

    boolean belongsToSameSearch(ShardFile other) {
      return result.scope().equals(other.result.scope())
          && shard.of() == other.shard.of()
          && shard.firstSeed() == other.shard.firstSeed()
          && shard.lab().equals(other.shard.lab())
          && shard.solutionSha256().equals(other.shard.solutionSha256());
    }

    LongStream states() {
      try {
        return LongStream.of(shard.decodeHashes());
      } catch (IllegalArgumentException _) {
        throw new UserError(file + ": the file is damaged; run that shard again");
      }
    }
  }

  static ExploreMerge read(List<Path> files) throws IOException {
    SortedMap<Integer, ShardFile> shardFiles = new TreeMap<>();
    ShardFile first = ShardFile.read(files.getFirst());
    for (Path file : files) {
      ShardFile shardFile = ShardFile.read(file);
      if (!shardFile.belongsToSameSearch(first)) {
        throw new UserError(
            "%s and %s belong to different searches: scope, first seed, shards, solution or lab differ"
                .formatted(files.getFirst(), file));
      }
      ShardFile duplicate = shardFiles.put(shardFile.shard.index(), shardFile);
      if (duplicate != null) {
        throw new UserError(
            "shard %d/%d is in both %s and %s"
                .formatted(shardFile.shard.index(), shardFile.shard.of(), duplicate.file, file));
      }
    }
    return new ExploreMerge(merge(shardFiles), first.shard);
  }

  private static ExploreResult merge(SortedMap<Integer, ShardFile> shards) {
    Collection<ShardFile> shardFiles = shards.values();
    List<ExploreResult> results = shardFiles.stream().map(ShardFile::result).toList();
    CoverageCounts coverage =
        new CoverageCounts(
            results.stream().mapToLong(ExploreMerge::abandoned).sum(),
            results.stream().mapToLong(result -> requireNonNull(result.events())).sum(),
            (int) shardFiles.stream().flatMapToLong(ShardFile::states).distinct().count(),
            sum(results, ExploreResult::strategies),
            sum(results, ExploreResult::sometimes));
    List<ViolatingRun> findings =
        results.stream()
            .flatMap(result -> Stream.ofNullable(result.firstViolation()))
            .sorted(Comparator.comparingLong(ViolatingRun::seed))
            .toList();
    int shardCount = shardFiles.iterator().next().shard.of();
    List<String> missing =
        IntStream.rangeClosed(1, shardCount)
            .filter(index -> !shards.containsKey(index))
            .mapToObj(index -> index + "/" + shardCount)
            .toList();
    long runs = results.stream().mapToLong(ExploreResult::runs).sum();
    return ExploreResult.ofShards(results.getFirst().scope(), runs, coverage, findings, missing);
  }

  private static Map<String, Integer> sum(
      List<ExploreResult> results, Function<ExploreResult, @Nullable Map<String, Integer>> counts) {
    Map<String, Integer> totals = new LinkedHashMap<>();
    for (ExploreResult result : results) {
      requireNonNull(counts.apply(result))
          .forEach((name, runs) -> totals.merge(name, runs, Integer::sum));
    }
    return totals;
  }

  private static long abandoned(ExploreResult result) {
    return Objects.requireNonNullElse(result.abandoned(), 0L);
  }

  CheckedRuns checkedRuns() {
    return new CheckedRuns(result.runs(), abandoned(result));
  }

  String report(Palette palette, Hints hints) {
    ViolatingRun first = result.firstViolation();
    List<String> missing = Objects.requireNonNullElse(result.missing(), List.of());
    StringBuilder out = new StringBuilder();
    out.append(
        "%s: %s, %s of the acceptors, in %s; %s\n"
            .formatted(
                ExploreText.describe(result.scope()),
                Phrases.count(result.runs(), "schedule"),
                Phrases.count(requireNonNull(result.acceptorStates()), "state"),
                Phrases.count(anyShard.of() - missing.size(), "shard"),
                first == null
                    ? palette.good("no rule was violated")
                    : palette.bad("seed " + first.seed() + " is the first that violated a rule")));
    if (!missing.isEmpty()) {
      out.append("missing: ").append(String.join(", ", missing)).append('\n');
    }
    if (first == null) {
      out.append(checkedRuns().caveat());
    } else {
      out.append('\n');
      for (ViolatingRun run : requireNonNull(result.findings())) {
        String where = run.where() == null ? "" : "  " + run.where();
        String description =
            hints == Hints.NONE
                ? hints.redact(run.rule(), run.text())
                : run.rule() + ": " + run.text() + where;
        out.append("  seed %-10d %s\n".formatted(run.seed(), description));
      }
      out.append("\n  Again           ").append(reproduceCommand(first)).append('\n');
    }
    return out + ExploreText.coverageTables(result);
  }

  /** Returns the command that runs only the failing seed, and so prints its full report. */
  private String reproduceCommand(ViolatingRun first) {
    String ballots = result.ballots() == 0 ? "" : " --ballots " + result.ballots();
    return "./lab explore --solution %s --peers %d --proposers %d%s --seed %d --budget 1"
        .formatted(
            Shell.ofProcess().path(anyShard.solution()),
            result.peers(),
            result.proposers(),
            ballots,
            first.seed());
  }
}
