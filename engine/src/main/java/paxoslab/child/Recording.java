package paxoslab.child;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.host.SoloDifference;
import paxoslab.host.Stimulus;

/** The stimuli and effects of one peer in a run, as the bytes that cross the pipe. */
final class Recording {
  /** The memory overhead of storing one {@linkplain Host turn}. */
  private static final int BYTES_OF_A_TURN = 64;

  final int peer;
  private final int mostBytes;
  private final List<Turn> turns = new ArrayList<>();
  private long size;
  private boolean full;

  private record Turn(long now, byte[] stimulus, byte[] effects) {}

  /** Creates an empty recording; turns beyond {@code mostBytes} are not recorded. */
  Recording(int peer, int mostBytes) {
    this.peer = peer;
    this.mostBytes = mostBytes;
  }

  int turns() {
    return turns.size();
  }

  void add(long now, Stimulus stimulus, List<Effect> effects) {
    if (full) {
      return;
    }
    Turn turn =
        new Turn(
            now,
            HostCodecs.STIMULUS.bytes(stimulus),
            HostCodecs.EFFECTS.bytes(Effect.withoutOutput(effects)));
    size += turn.stimulus.length + turn.effects.length + BYTES_OF_A_TURN;
    // Turns after a gap can't be replayed.
    full = size > mostBytes;
    if (!full) {
      turns.add(turn);
    }
  }

  /**
   * Replays the stimuli to a fresh host.
   *
   * @param readable turns an effect into one that a report can show
   * @return the first difference in its effects, if any
   */
  Optional<SoloDifference> replayTo(Host host, UnaryOperator<Effect> readable) {
    int heard = 0;
    try {
      for (Turn turn : turns) {
        Stimulus stimulus = HostCodecs.STIMULUS.of(turn.stimulus);
        heard += isEvent(stimulus) ? 1 : 0;
        host.begin(turn.now, stimulus);
        List<Effect> effects = Effect.withoutOutput(host.end());
        if (!Arrays.equals(HostCodecs.EFFECTS.bytes(effects), turn.effects)) {
          List<Effect> was = HostCodecs.EFFECTS.of(turn.effects);
          int at = 0;
          while (at < Math.min(was.size(), effects.size())
              && isSame(was.get(at), effects.get(at))) {
            at++;
          }
          return Optional.of(
              new SoloDifference(
                  peer, heard, shown(was, at, readable), shown(effects, at, readable)));
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new IllegalStateException("what was written can't be read", e);
    }
  }

  private static boolean isSame(Effect was, Effect is) {
    return Arrays.equals(
        HostCodecs.EFFECTS.bytes(List.of(was)), HostCodecs.EFFECTS.bytes(List.of(is)));
  }

  private static @Nullable Effect shown(
      List<Effect> effects, int at, UnaryOperator<Effect> readable) {
    return at < effects.size() ? readable.apply(effects.get(at)) : null;
  }

  /** True if a trace has an event for it; the other stimuli are the simulator's queries. */
  private static boolean isEvent(Stimulus stimulus) {
    return !(stimulus instanceof Stimulus.Created
        || stimulus instanceof Stimulus.Watch
        || stimulus instanceof Stimulus.HoldTasks
        || stimulus instanceof Stimulus.Ask
        || stimulus instanceof Stimulus.FollowTexts
        || stimulus instanceof Stimulus.AuditTexts
        || stimulus instanceof Stimulus.CompareTwins
        || stimulus instanceof Stimulus.AuditValues);
  }
}
