package paxoslab.check.ballots;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Value;

/** One instance, as far as the run has shown it. */
public final class InstanceRecord {
  public final int seq;

  private final List<AcceptorRecord> acceptors;
  private final Map<Integer, Ballot> ballots = new LinkedHashMap<>(4);

  /** The values that the application passed to start, at any peer. */
  public final Set<@Nullable Value> started = new HashSet<>(2);

  private final Set<Known> known = new HashSet<>(4);

  /** By peer: the first choose that it handled. */
  public final @Nullable Chosen[] handledChoose;

  /** By peer: its last answer to status. */
  public final @Nullable StatusIs[] status;

  /** By peer: its first CHOSEN. */
  public final @Nullable StatusIs[] chosen;

  /** The first CHOSEN of any peer. */
  public @Nullable StatusIs firstChosen;

  private @Nullable Accepted choice;

  private record Known(int peer, @Nullable Value value) {}

  /** A choose that a peer has handled, with the id of its Reply. */
  public record Chosen(@Nullable Value value, int at) {}

  InstanceRecord(int seq, int nodes) {
    this.seq = seq;
    this.acceptors = Stream.generate(AcceptorRecord::new).limit(nodes).toList();
    this.handledChoose = new Chosen[nodes];
    this.status = new StatusIs[nodes];
    this.chosen = new StatusIs[nodes];
  }

  /** The promises and acceptances of this peer. */
  public AcceptorRecord acceptor(int peer) {
    return acceptors.get(peer);
  }

  /** The ballot with this number; made if nobody used it yet. */
  public Ballot ballot(int number) {
    return ballots.computeIfAbsent(number, Ballot::new);
  }

  /** All ballots that were used, in the order of their first use. */
  public Collection<Ballot> ballots() {
    return ballots.values();
  }

  /** This proposer's rounds, in the same order. */
  public List<Round> rounds(int proposer) {
    return ballots.values().stream()
        .map(ballot -> ballot.round(proposer))
        .filter(Objects::nonNull)
        .toList();
  }

  /** This proposer's round with this ballot, or null. */
  public @Nullable Round round(int proposer, int number) {
    Ballot ballot = ballots.get(number);
    return ballot == null ? null : ballot.round(proposer);
  }

  /**
   * True if this acceptor may have accepted that by now: it replied ok, is still handling it, or
   * was free to store it before it rejected it.
   */
  public boolean mayHaveAccepted(int acceptor, int number, Value value) {
    Ballot ballot = ballots.get(number);
    return ballot != null
        && (ballot.votes(value).containsKey(acceptor)
            || acceptor(acceptor).mayHaveStored(number, value));
  }

  /** A peer was told choose with this value, or was seen to have earned it. */
  public void knows(int peer, @Nullable Value value) {
    known.add(new Known(peer, value));
  }

  public boolean isKnown(int peer, @Nullable Value value) {
    return known.contains(new Known(peer, value));
  }

  void handledChoose(int peer, @Nullable Value value, int at) {
    if (handledChoose[peer] == null) {
      handledChoose[peer] = new Chosen(value, at);
    }
  }

  /** The value that reached a majority first: this one, if none did before. */
  public Accepted choice(Accepted majority) {
    choice = choice == null ? majority : choice;
    return choice;
  }

  /**
   * A peer comes back: it owes its application nothing that it said before. Requests whose handling
   * the crash cut short stay open, since they may have reached the disk.
   */
  void restarted(int peer) {
    handledChoose[peer] = null;
    status[peer] = null;
    chosen[peer] = null;
  }

  void answered(StatusIs result) {
    int peer = result.peer();
    status[peer] = result;
    if (result.isChosen()) {
      chosen[peer] = chosen[peer] == null ? result : chosen[peer];
      firstChosen = firstChosen == null ? result : firstChosen;
    }
  }
}
