package paxoslab.visualizer.playback.selection;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * The unit that a node retries: both phases of a Paxos ballot, an election, or else a single {@link
 * Round}. Attempts of one node with the same purpose form a <i>series</i>.
 */
public record Attempt(Kind kind, List<Round> rounds) {
  /** A shorter middle of a series takes no more room than the mark for its omission. */
  public static final int MIN_OMITTED = 3;

  public enum Kind {
    /** Begins with the prepare of a new ballot. */
    BALLOT,
    ELECTION,
    HEARTBEAT,
    OTHER
  }

  /** The content is only compared for equality. */
  private record Purpose(int from, int instance, Object content) {}

  /** Divides rounds, which are given in order, into series. */
  public static Collection<List<Attempt>> series(List<Round> rounds, Timeline run) {
    Map<Purpose, List<Attempt>> byPurpose = new LinkedHashMap<>();
    Set<List<Object>> ballots = new HashSet<>();
    for (Round round : rounds) {
      Purpose purpose =
          new Purpose(
              round.first().from(), Acceptors.of(run).instance(round.start()), content(round, run));
      List<Attempt> series = byPurpose.computeIfAbsent(purpose, _ -> new ArrayList<>());
      if (!series.isEmpty() && series.getLast().isContinuedBy(round, run)) {
        series.getLast().rounds.add(round);
        continue;
      }
      Kind kind = round.isHeartbeat(run) ? Kind.HEARTBEAT : Kind.OTHER;
      OptionalInt ballot = ballot(round, run);
      if (ballot.isPresent()
          && round.first().phase() != Phase.ACCEPT
          && ballots.add(List.of(purpose, ballot))) {
        kind = round.first().phase() == Phase.PREPARE ? Kind.BALLOT : Kind.ELECTION;
      }
      series.add(new Attempt(kind, new ArrayList<>(List.of(round))));
    }
    return byPurpose.values();
  }

  /** The ballot or term for which a round asks for votes; empty for other rounds. */
  private static OptionalInt ballot(Round round, Timeline run) {
    if (round.first().phase().isVoting()) {
      return OptionalInt.of(run.matter().ballot(round.start()));
    }
    return ServerTable.ofReplication(run).asksForVote(round.start())
        ? OptionalInt.of(Roles.of(run).epochOfMessage(round.start(), run))
        : OptionalInt.empty();
  }

  /** The part of a request that stays the same when it is retried. */
  private static Object content(Round round, Timeline run) {
    if (ballot(round, run).isPresent()) {
      return Kind.BALLOT;
    } else if (round.isHeartbeat(run)) {
      return List.of(Kind.HEARTBEAT, Roles.of(run).epochOfMessage(round.start(), run));
    }
    // A server's poll may carry a counter, which its brief label omits.
    boolean isPoll =
        round.first().phase() == Phase.OTHER
            && !run.isClient(round.first().from())
            && Origins.timerTrigger(run, round.start()) >= 0;
    return isPoll
        ? MessageLabel.of(round.first(), run).brief()
        : Objects.requireNonNull(run.carries(round.start()));
  }

  /** True for a round of the same ballot that asks nobody the same again. */
  private boolean isContinuedBy(Round next, Timeline run) {
    OptionalInt ballot = ballot(next, run);
    return ballot.isPresent()
        && ballot.equals(ballot(rounds.getFirst(), run))
        && rounds.stream()
            .filter(round -> round.first().phase() == next.first().phase())
            .flatMap(round -> round.requests().stream())
            .noneMatch(request -> next.asks(request.to()));
  }

  /** The index of its first event. */
  public int start() {
    return rounds.getFirst().start();
  }

  public List<Arrow> requests() {
    return rounds.stream().flatMap(round -> round.requests().stream()).toList();
  }

  public List<Arrow> messages() {
    return rounds.stream().flatMap(round -> round.messages().stream()).toList();
  }
}
