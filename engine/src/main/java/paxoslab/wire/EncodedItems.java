package paxoslab.wire;

import java.lang.ref.WeakReference;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the encodings of the immutable records in lists, for {@link Encoder}. Most servers write
 * their whole log for each new entry, and reflection on every old entry is slow.
 */
public final class EncodedItems {
  /** A record's encoding, with its size as {@link Value#letters} measures it. */
  record Item(Value value, long size) {}

  /** Weak, because a test may check that a peer has released a value. */
  private WeakReference<@Nullable Map<Object, Item>> cache = new WeakReference<>(null);

  /**
   * Returns the cache, whose keys are the original records. A garbage collection may empty it
   * between two calls.
   */
  Map<Object, Item> byIdentity() {
    Map<Object, Item> items = cache.get();
    if (items == null) {
      items = new IdentityHashMap<>();
      cache = new WeakReference<>(items);
    }
    return items;
  }
}
