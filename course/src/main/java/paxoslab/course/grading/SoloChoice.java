package paxoslab.course.grading;

import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import paxoslab.child.SoloPlan;

/**
 * Picks the peers that the grader replays in isolation. The choice is derived from a secret, so it
 * is repeatable but can't be predicted without the secret.
 */
final class SoloChoice implements SoloPlan {
  private final Map<Run, Integer> peers = new HashMap<>();

  record Run(String lesson, long seed) {}

  private record Candidate(long rank, Run run, int peer) {}

  /**
   * Picks at most one peer per run.
   *
   * @param maxPeers the maximum number of peers to pick
   * @param runs every run with its number of peers; single-peer runs are skipped
   */
  SoloChoice(String secret, int maxPeers, Map<Run, Integer> runs) {
    HmacUtils hmac = new HmacUtils(HmacAlgorithms.HMAC_SHA_256, secret);
    runs.entrySet().stream()
        .filter(run -> run.getValue() > 1)
        .map(run -> draw(hmac, run.getKey(), run.getValue()))
        .sorted(Comparator.comparingLong(Candidate::rank))
        .limit(maxPeers)
        .forEach(candidate -> peers.put(candidate.run, candidate.peer));
  }

  private static Candidate draw(HmacUtils hmac, Run run, int peers) {
    ByteBuffer numbers = ByteBuffer.wrap(hmac.hmac("solo/" + run.lesson + "/" + run.seed));
    long rank = numbers.getLong();
    return new Candidate(rank, run, (int) Long.remainderUnsigned(numbers.getLong(), peers));
  }

  @Override
  public OptionalInt peer(String lesson, long seed) {
    Integer peer = peers.get(new Run(lesson, seed));
    return peer == null ? OptionalInt.empty() : OptionalInt.of(peer);
  }
}
