package paxoslab.trace;

import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Translates between the ids that a trace file stores and those of the {@link Trace} that was read
 * from it. They differ only if the stored ids have gaps, as when somebody has deleted lines.
 */
public final class StoredIds {
  /** For the first event after each gap, its id by its stored id. */
  private final TreeMap<Integer, Integer> idsAfterGaps = new TreeMap<>(Map.of(0, 0));

  /** The inverse of {@link #idsAfterGaps}. */
  private final TreeMap<Integer, Integer> storedIdsAfterGaps = new TreeMap<>(Map.of(0, 0));

  private int count;
  private int nextStoredId;

  /** Creates the translation for a file without gaps, which changes no id. */
  public StoredIds() {}

  /** Enters the file's next event. */
  void add(int storedId) {
    if (storedId != nextStoredId) {
      idsAfterGaps.put(storedId, count);
      storedIdsAfterGaps.put(count, storedId);
    }
    nextStoredId = storedId + 1;
    count++;
  }

  /** The number of events so far, which is the id of the next one. */
  int count() {
    return count;
  }

  /** True if an event with this stored id has been entered. */
  boolean hasEvent(int storedId) {
    return storedId < nextStoredId && id(storedId).isPresent();
  }

  /** True if some event's id differs from its stored one. */
  public boolean hasGaps() {
    return nextStoredId != count;
  }

  /**
   * Returns the id of the event with this stored id; empty if that is in a gap. Ids after the last
   * event continue its numbering, so they still name no event.
   */
  public OptionalInt id(int storedId) {
    int id = idAtOrAfter(storedId);
    return storedId(id) == storedId ? OptionalInt.of(id) : OptionalInt.empty();
  }

  /** Returns the id of the first event whose stored id is at least the given one. */
  int idAtOrAfter(int storedId) {
    Map.Entry<Integer, Integer> nextGapEnd = idsAfterGaps.higherEntry(storedId);
    int id = translate(idsAfterGaps, storedId);
    return nextGapEnd == null ? id : Math.min(id, nextGapEnd.getValue());
  }

  /** Returns the id that the file stores for an event. */
  public int storedId(int id) {
    return translate(storedIdsAfterGaps, id);
  }

  private static int translate(TreeMap<Integer, Integer> afterGaps, int id) {
    Map.Entry<Integer, Integer> gapEnd = afterGaps.floorEntry(id);
    return gapEnd == null ? id : gapEnd.getValue() + (id - gapEnd.getKey());
  }
}
