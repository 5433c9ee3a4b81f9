package paxoslab.child;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.SoloDifference;
import paxoslab.host.Stimulus;

/**
 * Records one peer's turns in a run, so that the grader can replay the peer alone and check that it
 * behaves the same. A turn is a stimulus and the effects that it caused. Both are stored and
 * compared as bytes, without the peer's printed output.
 */
final class SoloRecording {
  /** The memory overhead of storing one {@linkplain Host turn}. */
  private static final int TURN_OVERHEAD_BYTES = 64;

  final int peer;
  private final int maxBytes;
  private final List<Turn> turns = new ArrayList<>();
  private long totalBytes;
  private boolean full;

  private record Turn(long now, byte[] stimulus, byte[] effects) {}

  /** Creates an empty recording; turns beyond {@code maxBytes} are not recorded. */
  SoloRecording(int peer, int maxBytes) {
    this.peer = peer;
    this.maxBytes = maxBytes;
  }

  int turnCount() {
    return turns.size();
  }

  void add(long now, Stimulus stimulus, List<Effect> effects) {
    if (full) {
      return;
    }
    Turn turn =
        new Turn(
            now,
            HostCodecs.STIMULUS.encode(stimulus),
            HostCodecs.EFFECTS.encode(behaviour(effects)));
    totalBytes += turn.stimulus.length + turn.effects.length + TURN_OVERHEAD_BYTES;
    // Turns after a gap can't be replayed.
    full = totalBytes > maxBytes;
    if (!full) {
      turns.add(turn);
    }
  }

  /**
   * Replays the stimuli to a fresh host.
   *
   * @return the first difference in its effects, if any
   */
  Optional<SoloDifference> replayTo(Host host) {
    int eventsReceived = 0;
    try {
      for (Turn turn : turns) {
        Stimulus stimulus = HostCodecs.STIMULUS.decode(turn.stimulus);
        eventsReceived += isEvent(stimulus) ? 1 : 0;
        host.begin(turn.now, stimulus);
        List<Effect> effects = behaviour(host.end());
        if (!Arrays.equals(HostCodecs.EFFECTS.encode(effects), turn.effects)) {
          List<Effect> recorded = HostCodecs.EFFECTS.decode(turn.effects);
          int index = firstMismatch(recorded, effects);
          return Optional.of(
              new SoloDifference(
                  peer, eventsReceived, effectAt(recorded, index), effectAt(effects, index)));
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new IllegalStateException("what was written can't be read", e);
    }
  }

  /** A count of objects depends on the long strings that the peer's process has shared. */
  private static List<Effect> behaviour(List<Effect> effects) {
    return Effect.withoutOutput(effects).stream()
        .filter(effect -> !(effect instanceof Effect.MemorySize))
        .toList();
  }

  private static int firstMismatch(List<Effect> recorded, List<Effect> replayed) {
    int index = 0;
    while (index < Math.min(recorded.size(), replayed.size())
        && isSame(recorded.get(index), replayed.get(index))) {
      index++;
    }
    return index;
  }

  private static boolean isSame(Effect recorded, Effect replayed) {
    return Arrays.equals(
        HostCodecs.EFFECTS.encode(List.of(recorded)), HostCodecs.EFFECTS.encode(List.of(replayed)));
  }

  private static @Nullable Effect effectAt(List<Effect> effects, int index) {
    return index < effects.size() ? effects.get(index) : null;
  }

  /** True if a trace has an event for the stimulus. The others set up or query the host. */
  private static boolean isEvent(Stimulus stimulus) {
    return stimulus instanceof Stimulus.Input
        || stimulus instanceof Stimulus.Crash
        || stimulus instanceof Stimulus.Restart
        || stimulus instanceof Stimulus.Kill;
  }
}
