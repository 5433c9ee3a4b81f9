package paxoslab.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.child.HostCodecs;
import paxoslab.host.Conductor;
import paxoslab.host.Cue;
import paxoslab.host.Effect;
import paxoslab.host.Host;
import paxoslab.solution.Solution;

/**
 * Replays the stimuli of an earlier process to a server, to restore its state. No message leaves
 * this process meanwhile.
 */
public final class Replay implements Conductor {
  private final Reactor reactor;
  private final TurnFile.Reader past;
  private List<Effect> effectsThen = List.of();
  private int turns;
  private boolean same = true;

  /** The server's messages to itself whose arrival no {@linkplain Host turn} has recorded. */
  private final Map<CallId, Envelope> inFlight = new LinkedHashMap<>();

  /**
   * The result of a replay.
   *
   * @param turns the number of turns replayed
   * @param same true if each had byte-identical effects; otherwise the last one differed
   */
  public record Outcome(int turns, boolean same) {}

  Replay(Reactor reactor, TurnFile.Reader past) {
    this.reactor = reactor;
    this.past = past;
  }

  /**
   * Replays a server's turns, one incarnation after another, until a turn's effects differ.
   *
   * @param folder the folder of a finished run
   */
  public static Outcome of(Path folder, int node) throws IOException {
    Solution solution = RunFolder.readSolution(folder);
    Outcome all = new Outcome(0, true);
    for (Path file : RunFolder.turns(folder)) {
      TurnFile.Reader turns = new TurnFile.Reader(file);
      if (all.same && turns.life.node() == node) {
        Reactor server =
            new Reactor(solution, turns.life, entry -> {}, () -> 0, (to, envelope) -> {});
        Outcome one = server.restore(turns);
        all = new Outcome(all.turns + one.turns, one.same);
      }
    }
    return all;
  }

  Outcome outcome() {
    return new Outcome(turns, same);
  }

  /** The messages that must still be delivered to the server. */
  Iterable<Envelope> inFlight() {
    return inFlight.values();
  }

  @Override
  public @Nullable Cue next() {
    try {
      for (var entry = past.entry(); same && entry.isPresent(); entry = past.entry()) {
        if (entry.get() instanceof TurnFile.Turn turn) {
          if (turn.host() == Incarnation.SERVER) {
            effectsThen = turn.effects();
            inFlight.remove(turn.call());
            return reactor.cue(turn);
          }
          reactor.reserveClient(turn.host());
        }
      }
      return null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void ended(Host host, List<Effect> effects) {
    turns++;
    same =
        Arrays.equals(
            HostCodecs.EFFECTS.bytes(Effect.withoutOutput(effects)),
            HostCodecs.EFFECTS.bytes(Effect.withoutOutput(effectsThen)));
    reactor.happen(effects, this::keep);
  }

  private void keep(int to, Envelope envelope) {
    if (reactor.isHere(to) && envelope.call().host() == Incarnation.SERVER) {
      inFlight.put(envelope.call(), envelope);
    }
  }
}
