package paxoslab.student.shards;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import shards.api.AppendArgs;
import shards.api.GetArgs;
import shards.api.Operation;
import shards.api.PartArgs;
import shards.api.PutArgs;
import shards.api.Shard;
import shards.api.Shard.Entry;
import shards.api.Shard.Finished;
import shards.api.Shard.Open;
import shards.api.SwapArgs;

/** A shard's keys, the latest operation of each client, and the swaps that hold a key. */
final class OwnShard {
  private final int number;
  private final Map<String, String> values = new TreeMap<>();
  private final Map<Integer, Finished> finished = new TreeMap<>();
  private final Map<String, Open> open = new TreeMap<>();

  OwnShard(Shard given) {
    this.number = given.number();
    given.entries().forEach(entry -> values.put(entry.key(), entry.value()));
    given.finished().forEach(latest -> finished.put(latest.clientId(), latest));
    given.open().forEach(swap -> open.put(swap.key(), swap));
  }

  /** All of it, for its next owner or for the disk. */
  Shard toShard() {
    List<Entry> entries = new ArrayList<>();
    values.forEach((key, value) -> entries.add(new Entry(key, value)));
    return new Shard(number, entries, List.copyOf(finished.values()), List.copyOf(open.values()));
  }

  /** The swaps that hold a key until the other one has changed. */
  Collection<Open> open() {
    return open.values();
  }

  /** True if a swap holds the operation's key. */
  boolean isHeld(Operation operation) {
    return open.containsKey(operation.key());
  }

  boolean isNew(Operation operation) {
    Finished latest = finished.get(operation.clientId());
    return latest == null || operation.opId() > latest.opId();
  }

  String answer(Operation operation) {
    return finished.get(operation.clientId()).answer();
  }

  String read(String key) {
    return values.getOrDefault(key, "");
  }

  void perform(Operation operation) {
    Open holder = open.get(operation.key());
    if (holder != null) {
      if (operation instanceof PartArgs part && isOf(holder, part)) {
        open.remove(part.key());
        values.put(part.key(), part.value());
        finish(part, "");
      }
    } else if (isNew(operation)) {
      String before = read(operation.key());
      if (operation instanceof SwapArgs swap) {
        open.put(
            swap.key(), new Open(swap.clientId(), swap.opId(), swap.key(), swap.other(), before));
        return;
      } else if (operation instanceof PutArgs put) {
        values.put(put.key(), put.value());
      } else if (operation instanceof AppendArgs append) {
        values.put(append.key(), before + append.value());
      } else if (operation instanceof PartArgs part) {
        values.put(part.key(), part.value());
      }
      boolean reads = operation instanceof GetArgs || operation instanceof PartArgs;
      finish(operation, reads ? before : "");
    }
  }

  private static boolean isOf(Open swap, PartArgs part) {
    return swap.clientId() == part.clientId() && swap.opId() == part.opId();
  }

  private void finish(Operation operation, String answer) {
    if (isNew(operation)) {
      finished.put(
          operation.clientId(), new Finished(operation.clientId(), operation.opId(), answer));
    }
  }
}
