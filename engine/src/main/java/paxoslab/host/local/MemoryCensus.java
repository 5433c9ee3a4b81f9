package paxoslab.host.local;

import java.lang.reflect.Array;
import java.util.List;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;

/**
 * Measures the memory that a node's fields hold, as the number of objects plus the elements of
 * their collections and arrays. That shows a leak of small entries, which contain no followed
 * value.
 */
final class MemoryCensus {
  private int size;
  private int largestLength;
  private @Nullable Object largest;

  private MemoryCensus() {}

  @SuppressWarnings("ReferenceEquality") // An equal collection elsewhere is not the largest one.
  static Effect.MemorySize measure(
      NodeExecutor node, List<Object> objects, ReferencePath.FieldLineFinder lineFinder) {
    List<Object> roots = node.withStaticRoots(objects);
    MemoryCensus census = new MemoryCensus();
    ReferencePath.forEachObject(roots, census::count);
    Effect.Holder holder =
        ReferencePath.find(roots, object -> object == census.largest)
            .map(path ->
                path.holder(node.code, lineFinder, /* preferAdding= */ true, /* inPeer= */ false))
            .orElse(null);
    return new Effect.MemorySize(census.size, census.largestLength, holder);
  }

  private void count(Object object) {
    int length =
        object.getClass().isArray() ? Array.getLength(object) : ReferencePath.elements(object);
    size += 1 + length;
    if (length > largestLength) {
      largestLength = length;
      largest = object;
    }
  }
}
