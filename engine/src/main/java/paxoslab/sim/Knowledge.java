package paxoslab.sim;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.host.Effect;
import paxoslab.wire.Value;

/**
 * The peers' latest answers, as the application would see them. An instance that a peer has
 * forgotten takes no memory here either.
 */
public final class Knowledge {
  /** A status that had a value although it wasn't CHOSEN, and the latest event before it. */
  public record StrayStatus(int peer, int event, Effect.StrayValue answer) {}

  private static final int BLOCK = 1_024;

  private record Answer(Fate fate, @Nullable Value value) {}

  private final List<Map<Integer, Answer>> statuses = new ArrayList<>();
  private final Map<Integer, Integer> chosen = new HashMap<>();

  /** The watched instances in blocks, because their numbers may be far apart. */
  private final Map<Integer, BitSet> watched = new HashMap<>();

  private final Map<Integer, Effect.Holds> held = new HashMap<>();
  private final Map<Integer, Effect.MemorySize> memorySizes = new HashMap<>();
  private final Map<Integer, StrayStatus> strayStatuses = new TreeMap<>();

  private final int[] min;
  private final int[] max;

  Knowledge(int peers) {
    for (int i = 0; i < peers; i++) {
      statuses.add(new HashMap<>());
    }
    min = new int[peers];
    max = new int[peers];
    Arrays.fill(max, -1);
  }

  /** True if the instance was not watched before. */
  boolean watch(int seq) {
    boolean fresh = !isWatched(seq);
    watched.computeIfAbsent(seq / BLOCK, block -> new BitSet(BLOCK)).set(seq % BLOCK);
    return fresh;
  }

  /** A peer has crashed: it answers nothing, until its next life is asked. */
  void lost(int peer) {
    statuses
        .get(peer)
        .forEach((seq, answer) -> chosen.merge(seq, -count(answer.fate()), Knowledge::sum));
    statuses.get(peer).clear();
    min[peer] = 0;
    max[peer] = -1;
  }

  /** The watched instances, lowest first. */
  List<Integer> watched() {
    List<Integer> all = new ArrayList<>();
    watched.forEach((block, set) -> set.stream().forEach(seq -> all.add(block * BLOCK + seq)));
    all.sort(null);
    return all;
  }

  private boolean isWatched(int seq) {
    BitSet block = watched.get(seq / BLOCK);
    return block != null && block.get(seq % BLOCK);
  }

  /** Notes a peer's answer, if this effect is one. */
  void heard(int peer, Effect effect, int latestEvent) {
    if (effect instanceof Effect.StatusIs s) {
      status(peer, s.seq(), s.fate(), s.value());
    } else if (effect instanceof Effect.MinIs n) {
      min[peer] = n.number();
    } else if (effect instanceof Effect.MaxIs n) {
      max[peer] = n.number();
    } else if (effect instanceof Effect.Holds holds) {
      held.put(peer, holds);
    } else if (effect instanceof Effect.MemorySize size) {
      memorySizes.put(peer, size);
    } else if (effect instanceof Effect.StrayValue stray) {
      strayStatuses.putIfAbsent(peer, new StrayStatus(peer, latestEvent, stray));
    }
  }

  /** Each peer's first such status. */
  public List<StrayStatus> strayStatuses() {
    return List.copyOf(strayStatuses.values());
  }

  /** The memory that a peer has reported since the last call. */
  Optional<Effect.MemorySize> takeMemorySize(int peer) {
    return Optional.ofNullable(memorySizes.remove(peer));
  }

  /** What an audit since the last call has found in a peer's memory. */
  Optional<Effect.Holds> takeHeld(int peer) {
    return Optional.ofNullable(held.remove(peer));
  }

  private void status(int peer, int seq, Fate fate, @Nullable Value value) {
    Map<Integer, Answer> answers = statuses.get(peer);
    boolean gone = fate == Fate.FORGOTTEN && seq < min[peer];
    Answer before = gone ? answers.remove(seq) : answers.put(seq, new Answer(fate, value));
    int change = count(fate) - (before == null ? 0 : count(before.fate()));
    if (change != 0) {
      chosen.merge(seq, change, Knowledge::sum);
    }
  }

  /** Null removes the entry. */
  private static @Nullable Integer sum(int a, int b) {
    return a + b == 0 ? null : a + b;
  }

  private static int count(Fate fate) {
    return fate == Fate.CHOSEN ? 1 : 0;
  }

  /** The number of peers that report the instance as chosen. */
  public int chosenCount(int seq) {
    return chosen.getOrDefault(seq, 0);
  }

  /** A peer's answer to {@code status(seq)}; PENDING if it was not asked yet. */
  public Fate fate(int peer, int seq) {
    Answer answer = statuses.get(peer).get(seq);
    if (answer != null) {
      return answer.fate();
    }
    return isWatched(seq) && seq < min[peer] ? Fate.FORGOTTEN : Fate.PENDING;
  }

  public Optional<Value> value(int peer, int seq) {
    Answer answer = statuses.get(peer).get(seq);
    return answer == null ? Optional.empty() : Optional.ofNullable(answer.value());
  }

  public int min(int peer) {
    return min[peer];
  }

  public int max(int peer) {
    return max[peer];
  }
}
