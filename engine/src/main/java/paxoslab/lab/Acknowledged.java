package paxoslab.lab;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks which servers have acknowledged something, and how far: votes, state transfers or log
 * entries. Invariants use it to count servers, for example for a majority.
 *
 * <pre>{@code
 * Acknowledged<Integer> entries = new Acknowledged<>(); // by the leader's term
 *
 * law.receivesAnswer(EntriesArgs.class, (now, args, answer) -> {
 *   if (answer.ok()) {
 *     entries.add(args.term(), args.lastIndex(), now);
 *   }
 * }).sends(EntriesArgs.class, (now, args) -> {
 *   if (args.committed() > entries.upTo(args.term(), now.majority() - 1)) {
 *     now.breaks(now.node() + " …", entries.evidence(args.term()));
 *   }
 * });
 * }</pre>
 *
 * @param <K> what is acknowledged; a list such as {@code List.of(server, client)} will do
 */
public final class Acknowledged<K> {
  private record Latest(long upTo, Moment since) {}

  private final Map<K, Map<String, Latest>> acknowledgements = new HashMap<>();

  /**
   * Records that the {@linkplain Moment#other other node} acknowledges everything up to a number. A
   * lower number than before changes nothing.
   */
  public void add(K key, long upTo, Moment now) {
    acknowledgements
        .computeIfAbsent(key, _ -> new HashMap<>())
        .merge(
            now.other(), new Latest(upTo, now), (old, next) -> next.upTo > old.upTo ? next : old);
  }

  /** The highest number that at least this many nodes have acknowledged; 0 if there is none. */
  public long upTo(K key, int nodes) {
    if (nodes == 0) {
      return Long.MAX_VALUE;
    }
    Collection<Latest> latest = latestByNode(key).values();
    long[] numbers = new long[latest.size()];
    int next = 0;
    for (Latest acknowledgement : latest) {
      numbers[next++] = acknowledgement.upTo;
    }
    Arrays.sort(numbers);
    return nodes > numbers.length ? 0 : numbers[numbers.length - nodes];
  }

  /** The moments of the latest acknowledgements, which may be none. */
  public List<Moment> evidence(K key) {
    return latestByNode(key).values().stream().map(Latest::since).toList();
  }

  private Map<String, Latest> latestByNode(K key) {
    return acknowledgements.getOrDefault(key, Collections.emptyMap());
  }
}
