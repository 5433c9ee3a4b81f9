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
import paxoslab.explore.Exhaustive.Gap;
import paxoslab.explore.Scope;
import paxoslab.report.ResultsFile;

/**
 * The output of {@code lab explore --json}. A field that doesn't apply is null, and left out.
 *
 * @param runs the number of schedules run
 * @param complete for all schedules: true if every order was checked
 * @param gaps for all schedules: the reasons why the search isn't complete
 * @param abandoned the number of runs that reached the limit on events, if any did
 * @param acceptorStates the number of different states of all acceptors together
 * @param strategies the number of runs of each strategy
 * @param sometimes the number of runs that showed each {@link RequiredCoverage}
 * @param seed the seed of the first run that violated a rule; the next fields come from its {@link
 *     FoundRun}
 * @param findings for a merge: the violation of each shard, by seed
 * @param missing for a merge: the shards that are not in it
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
    @Nullable List<FoundRun> findings,
    @Nullable List<String> missing,
    @Nullable ShardData shard) {

  /** A run that violated a rule, and the file with the shortest such run. */
  record FoundRun(
      long seed, String rule, String text, @Nullable String where, int steps, String trace) {}

  /**
   * The data on a shard that is needed to combine it with the others.
   *
   * @param index the shard's number, from 1
   * @param lab the lab's build
   * @param solution the solution's name as the user gave it
   * @param states hashes of the acceptors' states, 64 bits each, in Base64
   */
  record ShardData(
      int index,
      int of,
      long firstSeed,
      String lab,
      String solution,
      String solutionSha256,
      String states) {
    static String packed(long[] hashes) {
      ByteBuffer bytes = ByteBuffer.allocate(hashes.length * Long.BYTES);
      bytes.asLongBuffer().put(hashes);
      return Base64.getEncoder().encodeToString(bytes.array());
    }

    long[] hashes() {
      ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(states));
      if (bytes.remaining() % Long.BYTES != 0) {
        throw new IllegalArgumentException("the states are cut off");
      }
      long[] hashes = new long[bytes.remaining() / Long.BYTES];
      bytes.asLongBuffer().get(hashes);
      return hashes;
    }
  }

  /** The coverage of a random search. */
  record Covered(
      long abandoned,
      long events,
      int acceptorStates,
      Map<String, Integer> strategies,
      Map<String, Integer> sometimes) {}

  /**
   * The result of random schedules; {@code first} is the first run that violated a rule, if any.
   */
  static ExploreResult ofSome(
      Scope scope,
      long runs,
      Covered covered,
      @Nullable FoundRun first,
      @Nullable ShardData shard) {
    return of(scope, runs, null, covered, first, null, null, shard);
  }

  /** The result of all schedules, or of those that the budget allowed. */
  static ExploreResult ofAll(Scope scope, long runs, Set<Gap> gaps, @Nullable FoundRun first) {
    return of(scope, runs, gaps, null, first, null, null, null);
  }

  /** The merged result of several shards; {@code missing} names those that weren't supplied. */
  static ExploreResult ofShards(
      Scope scope, long runs, Covered covered, List<FoundRun> findings, List<String> missing) {
    boolean found = !findings.isEmpty();
    return of(
        scope,
        runs,
        null,
        covered,
        found ? findings.get(0) : null,
        found ? findings : null,
        missing.isEmpty() ? null : missing,
        null);
  }

  private static ExploreResult of(
      Scope scope,
      long runs,
      @Nullable Set<Gap> gaps,
      @Nullable Covered covered,
      @Nullable FoundRun first,
      @Nullable List<FoundRun> findings,
      @Nullable List<String> missing,
      @Nullable ShardData shard) {
    return new ExploreResult(
        scope.peers(),
        scope.proposers(),
        scope.ballots(),
        runs,
        gaps == null ? null : gaps.isEmpty(),
        gaps == null ? null : gaps.stream().map(Gap::name).toList(),
        covered == null || covered.abandoned == 0 ? null : covered.abandoned,
        covered == null ? null : covered.events,
        covered == null ? null : covered.acceptorStates,
        covered == null ? null : covered.strategies,
        covered == null ? null : covered.sometimes,
        first == null ? null : first.seed,
        first == null ? null : first.rule,
        first == null ? null : first.text,
        first == null ? null : first.where,
        first == null ? null : first.steps,
        first == null ? null : first.trace,
        findings,
        missing,
        shard);
  }

  Scope scope() {
    return new Scope(peers, proposers, ballots);
  }

  /** The first run that violated a rule, or null. */
  @Nullable FoundRun found() {
    return seed == null || rule == null || text == null || steps == null || trace == null
        ? null
        : new FoundRun(seed, rule, text, where, steps, trace);
  }

  /** Reads the output of a shard. */
  static ExploreResult read(Path file) throws IOException {
    try {
      ExploreResult part = ResultsFile.GSON.fromJson(Files.readString(file), ExploreResult.class);
      if (part != null
          && part.shard != null
          && part.strategies != null
          && part.sometimes != null
          && part.events != null
          && part.shard.states != null) {
        return part;
      }
    } catch (NoSuchFileException e) {
      throw new UserError(file + ": no such file");
    } catch (JsonParseException e) {
      throw notAShard(file);
    }
    throw notAShard(file);
  }

  private static UserError notAShard(Path file) {
    return new UserError(
        file + ": not the whole output of a shard; write it with --shard I/N --json");
  }
}
