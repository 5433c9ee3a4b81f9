package paxoslab.cli.explore;

import com.google.gson.JsonParseException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.UserError;
import paxoslab.explore.ExhaustiveSearch.Gap;
import paxoslab.explore.Scope;
import paxoslab.report.ResultsFile;

/**
 * The result of a search for violations in Paxos, as {@code ./lab explore --json} prints it. The
 * components' names are the JSON keys. A component that doesn't apply is null, and is omitted from
 * the JSON.
 *
 * <p>A search runs either random schedules or, if it is exhaustive, all of them. A random search
 * can be split into <i>shards</i> that each run every N-th seed. {@link ExploreMerge} reads their
 * results back and merges them.
 *
 * @param ballots the number of ballots that each proposer may use; 0 for no limit
 * @param runs the number of schedules run; an exhaustive search doesn't count a failing one
 * @param complete for an exhaustive search: true if every schedule was checked
 * @param gaps for an exhaustive search: the reasons why it isn't complete
 * @param abandoned for a random search: the number of runs that reached the limit on events, if any
 *     did
 * @param events for a random search: the number of events in all runs
 * @param acceptorStates for a random search: the number of distinct combined states of the
 *     acceptors that it reached
 * @param strategies for a random search: the number of runs that used each scheduling strategy
 * @param sometimes for a random search: the number of runs that reached each coverage goal ({@link
 *     RequiredCoverage})
 * @param seed the seed of the first run that violated a rule. The components from here to {@code
 *     trace} are those of its {@link ViolatingRun}
 * @param findings for a merge: the violation that each shard found, sorted by seed
 * @param missing for a merge: the shards that were not supplied, such as "2/8"
 * @param shard for a shard: the data that a merge needs
 */
record ExploreResult(
    int peers,
    int proposers,
    int ballots,
    long runs,
    @Nullable Boolean complete,
    @Nullable List<String> gaps,
    @Nullable Long abandoned,
    @Nullable Long events,
    @Nullable Integer acceptorStates,
    @Nullable Map<String, Integer> strategies,
    @Nullable Map<String, Integer> sometimes,
    @Nullable Long seed,
    @Nullable String rule,
    @Nullable String text,
    @Nullable String where,
    @Nullable Integer steps,
    @Nullable String trace,
    @Nullable List<ViolatingRun> findings,
    @Nullable List<String> missing,
    @Nullable ShardData shard) {

  /**
   * A run that violated a rule.
   *
   * @param rule the rule's id
   * @param text the description of the violation
   * @param where its location in the solution's code, if known
   * @param steps the number of message deliveries and application calls in the shrunk run
   * @param trace the file of the shrunk run
   */
  record ViolatingRun(
      long seed, String rule, String text, @Nullable String where, int steps, String trace) {}

  /**
   * The data on a shard that is needed to combine it with the others.
   *
   * @param index the shard's number, from 1
   * @param of the total number of shards
   * @param firstSeed the first seed of the whole search
   * @param lab the build of this program that ran the shard
   * @param solution the solution's name as the user gave it
   * @param states the 64-bit hashes of the acceptor states, in Base64. They let a merge count
   *     distinct states
   */
  record ShardData(
      int index,
      int of,
      long firstSeed,
      String lab,
      String solution,
      String solutionSha256,
      String states) {
    static String encodeHashes(long[] hashes) {
      ByteBuffer bytes = ByteBuffer.allocate(hashes.length * Long.BYTES);
      bytes.asLongBuffer().put(hashes);
      return Base64.getEncoder().encodeToString(bytes.array());
    }

    long[] decodeHashes() {
      ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(states));
      if (bytes.remaining() % Long.BYTES != 0) {
        throw new IllegalArgumentException("the states are cut off");
      }
      long[] hashes = new long[bytes.remaining() / Long.BYTES];
      bytes.asLongBuffer().get(hashes);
      return hashes;
    }
  }

  /** Groups the components of {@link ExploreResult} that only a random search has. */
  record CoverageCounts(
      long abandoned,
      long events,
      int acceptorStates,
      Map<String, Integer> strategies,
      Map<String, Integer> sometimes) {}

  /**
   * The result of random schedules; {@code violation} is the first run that violated a rule, if
   * any.
   */
  static ExploreResult ofRandomSearch(
      Scope scope,
      long runs,
      CoverageCounts coverage,
      @Nullable ViolatingRun violation,
      @Nullable ShardData shard) {
    return flatten(
        scope,
        runs,
        /* gaps= */ null,
        coverage,
        violation,
        /* findings= */ List.of(),
        /* missing= */ List.of(),
        shard);
  }

  /** The result of all schedules, or of those that the budget allowed. */
  static ExploreResult ofExhaustiveSearch(
      Scope scope, long runs, Set<Gap> gaps, @Nullable ViolatingRun violation) {
    return flatten(
        scope,
        runs,
        gaps,
        /* coverage= */ null,
        violation,
        /* findings= */ List.of(),
        /* missing= */ List.of(),
        /* shard= */ null);
  }

  /** The merged result of several shards; {@code missing} names those that weren't supplied. */
  static ExploreResult ofShards(
      Scope scope,
      long runs,
      CoverageCounts coverage,
      List<ViolatingRun> findings,
      List<String> missing) {
    ViolatingRun first = findings.isEmpty() ? null : findings.getFirst();
    return flatten(
        scope, runs, /* gaps= */ null, coverage, first, findings, missing, /* shard= */ null);
  }

  /**
   * Spreads each group of values over the flat JSON fields. An absent group makes all its fields
   * null.
   */
  private static ExploreResult flatten(
      Scope scope,
      long runs,
      @Nullable Set<Gap> gaps,
      @Nullable CoverageCounts coverage,
      @Nullable ViolatingRun violation,
      List<ViolatingRun> findings,
      List<String> missing,
      @Nullable ShardData shard) {
    return new ExploreResult(
        scope.peers(),
        scope.proposers(),
        scope.ballots(),
        runs,
        gaps == null ? null : gaps.isEmpty(),
        gaps == null ? null : gaps.stream().map(Gap::name).toList(),
        coverage == null || coverage.abandoned == 0 ? null : coverage.abandoned,
        coverage == null ? null : coverage.events,
        coverage == null ? null : coverage.acceptorStates,
        coverage == null ? null : coverage.strategies,
        coverage == null ? null : coverage.sometimes,
        violation == null ? null : violation.seed,
        violation == null ? null : violation.rule,
        violation == null ? null : violation.text,
        violation == null ? null : violation.where,
        violation == null ? null : violation.steps,
        violation == null ? null : violation.trace,
        findings.isEmpty() ? null : findings,
        missing.isEmpty() ? null : missing,
        shard);
  }

  Scope scope() {
    return new Scope(peers, proposers, ballots);
  }

  /** The first run that violated a rule, or null. */
  @Nullable ViolatingRun firstViolation() {
    return seed == null || rule == null || text == null || steps == null || trace == null
        ? null
        : new ViolatingRun(seed, rule, text, where, steps, trace);
  }

  /** Reads the output of a shard. */
  static ExploreResult read(Path file) throws IOException {
    try {
      ExploreResult result = ResultsFile.GSON.fromJson(Files.readString(file), ExploreResult.class);
      if (result == null || !result.hasFieldsForMerge()) {
        throw notAShard(file);
      }
      return result;
    } catch (NoSuchFileException _) {
      throw new UserError(file + ": no such file");
    } catch (JsonParseException _) {
      throw notAShard(file);
    }
  }

  private boolean hasFieldsForMerge() {
    return shard != null
        && shard.states != null
        && strategies != null
        && sometimes != null
        && events != null;
  }

  private static UserError notAShard(Path file) {
    return new UserError(
        file + ": not the whole output of a shard; write it with --shard I/N --json");
  }
}
