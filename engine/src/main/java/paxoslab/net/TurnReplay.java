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
 * Restores a server's state by replaying the stimuli that an earlier process logged, and checks
 * that each causes the same effects as it did then. No message leaves this process meanwhile.
 */
public final class TurnReplay implements Conductor {
  private final Reactor reactor;
  private final TurnFile.Reader log;
  private List<Effect> recordedEffects = List.of();
  private int turns;
  private boolean effectsMatch = true;

  /** The server's messages to itself whose arrival no {@linkplain Host turn} has recorded. */
  private final Map<CallId, Envelope> inFlight = new LinkedHashMap<>();

  /**
   * The result of a replay.
   *
   * @param turns the number of turns replayed
   * @param identical true if each had byte-identical effects; otherwise the last one differed
   */
  public record Outcome(int turns, boolean identical) {}

  TurnReplay(Reactor reactor, TurnFile.Reader log) {
    this.reactor = reactor;
    this.log = log;
  }

  /**
   * Replays a server's turns, one incarnation after another, until a turn's effects differ.
   *
   * @param folder the folder of a finished run
   */
  public static Outcome replayAll(Path folder, int node) throws IOException {
    Solution solution = RunFolder.readSolution(folder);
    Outcome total = new Outcome(0, true);
    for (Path file : RunFolder.turnFiles(folder)) {
      TurnFile.Reader reader = new TurnFile.Reader(file);
      if (total.identical && reader.incarnation.node() == node) {
        Reactor server = new Reactor(solution, reader.incarnation, _ -> {}, () -> 0, (_, _) -> {});
        Outcome outcome = server.restore(reader);
        total = new Outcome(total.turns + outcome.turns, outcome.identical);
      }
    }
    return total;
  }

  Outcome outcome() {
    return new Outcome(turns, effectsMatch);
  }

  /** The messages that must still be delivered to the server. */
  Iterable<Envelope> inFlight() {
    return inFlight.values();
  }

  @Override
  public @Nullable Cue next() {
    try {
      for (var entry = log.nextEntry();
          effectsMatch && entry.isPresent();
          entry = log.nextEntry()) {
        if (entry.get() instanceof TurnFile.Turn turn) {
          if (turn.host() == Incarnation.SERVER_HOST) {
            recordedEffects = turn.effects();
            inFlight.remove(turn.call());
            return reactor.replayTurn(turn);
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
    effectsMatch =
        Arrays.equals(
            HostCodecs.EFFECTS.encode(Effect.withoutOutput(effects)),
            HostCodecs.EFFECTS.encode(Effect.withoutOutput(recordedEffects)));
    reactor.executeEffects(effects, this::keepIfSentToSelf);
  }

  private void keepIfSentToSelf(int to, Envelope envelope) {
    if (reactor.isLocal(to) && envelope.call().host() == Incarnation.SERVER_HOST) {
      inFlight.put(envelope.call(), envelope);
    }
  }
}
