package paxoslab.localize.paxos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Location;

/** Queries the replay of a store's server for its values and its calls to its Paxos peer. */
public record ServerReplay(PeerReplay server) {
  /**
   * The value that the server returns for a key after these turns; null if it returns none.
   *
   * @param decisions the values that the other peers have chosen by then, by instance
   */
  @Nullable String valueOf(
      String key, List<IsolatedPeer.Turn> turns, Map<Integer, StatusIs> decisions) {
    // The replay creates the environment through a callback, so a list carries it out.
    List<AgreeingPeers> environment = new ArrayList<>();
    server.replayIn(effects -> {
      environment.add(new AgreeingPeers(server.node(), effects, turns, key, decisions));
      return environment.getFirst();
    });
    return environment.getFirst().answer();
  }

  /** The status calls that a store's server made to its peer, in each turn up to this one. */
  List<List<Effect.StatusCalled>> statusCallsByTurn(int lastTurn) {
    List<IsolatedPeer.Turn> turns = server.turnsUpTo(lastTurn);
    turns.add(1, new IsolatedPeer.Turn(turns.getFirst().nowMicros(), new Stimulus.Follow(0)));
    // The inserted turn shifts all others by one.
    return server.replay(turns).stream().skip(1).map(ServerReplay::readsIn).toList();
  }

  /** The line at which a store's server learned its last decision. */
  public Optional<Location> lineOfDecision() {
    return statusCallsByTurn(server.turnCount() - 1).stream()
        .flatMap(List::stream)
        .filter(read -> read.fate() == Fate.CHOSEN)
        .flatMap(read -> Stream.ofNullable(read.at()))
        .reduce((_, later) -> later);
  }

  private static List<Effect.StatusCalled> readsIn(List<Effect> effects) {
    return effects.stream()
        .filter(Effect.StatusCalled.class::isInstance)
        .map(Effect.StatusCalled.class::cast)
        .toList();
  }

  /** True if a server still makes all the calls to its peer that it made before the change. */
  static boolean keepsPeerCalls(List<Effect> effects, List<Effect> before) {
    return before.stream().filter(Effect.PeerCalled.class::isInstance).allMatch(effects::contains);
  }
}
