package paxoslab.check.ballots;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareReply;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * Finds the events at which the votes in a {@link BallotBook} become a majority of one group.
 * Promises count when they reach the proposer, and acceptances when the acceptor replies.
 *
 * <p>A proposer may call its own acceptor as a method, before or after it asks the others. That
 * vote counts from the event at which the proposer relies on it or reports it.
 */
public final class MajorityTracker {
  private final BallotBook book;
  private final List<Integer> group;
  private final List<Reached> reached = new ArrayList<>();
  private final Set<Round> roundsWithPromiseMajority = new HashSet<>();

  /** The pairs of an instance and a value that have reached a majority. */
  private final Set<List<Object>> chosenValues = new HashSet<>();

  /**
   * A majority of promises or acceptances.
   *
   * @param event the id of the event that completes it
   * @param members the acceptors, in ascending order
   * @param value the value that it chooses; null for a majority of promises
   */
  public record Reached(
      int event, List<Integer> members, int instance, int ballot, @Nullable Value value) {}

  /** Counts among the nodes of {@code group}. */
  public MajorityTracker(Header header, List<Integer> group) {
    this.book = new BallotBook(header);
    this.group = List.copyOf(group);
  }

  /** The book that this tracker fills. */
  public BallotBook book() {
    return book;
  }

  /** The majorities so far. Each value is chosen only once in an instance. */
  public List<Reached> all() {
    return List.copyOf(reached);
  }

  /** Reads the run's next event. */
  public void observe(TraceEvent event) {
    if (event.peer() != TraceEvent.NONE && !group.contains(event.peer())) {
      return;
    }
    book.see(event);
    Handling handling = book.handling();
    Round round = book.round();
    if (round != null && round.firstAccept == event.id()) {
      onFirstAccept(event, round);
    } else if (event instanceof TraceEvent.Send send && send.msg() instanceof ChooseArgs choose) {
      onDecision(event, choose.seq(), choose.v());
    } else if (event instanceof TraceEvent.StatusIs result && result.isChosen()) {
      onDecision(event, result.seq(), result.value());
    } else if (handling != null && handling.instance != null) {
      onHandling(event, handling);
    }
  }

  private void onHandling(TraceEvent event, Handling handling) {
    if (event instanceof TraceEvent.DeliverReply) {
      Round round = handling.known().round(handling.send.from(), handling.ballot());
      if (round != null) {
        checkPromiseMajority(event, round, round.promisers());
      }
    } else if (event instanceof TraceEvent.Reply reply && handling.isYes()) {
      if (handling.send.msg() instanceof AcceptArgs args && args.v() instanceof Value value) {
        countAcceptance(event.id(), reply.from(), args.seq(), args.n(), value);
      } else if (reply.msg() instanceof PrepareReply promise) {
        countOwnVote(event, handling.known().round(reply.from(), promise.na()), promise.va());
      }
    }
  }

  private void onFirstAccept(TraceEvent event, Round round) {
    if (round.ownPromise.isUnknown() && !round.prepares.isEmpty()) {
      Set<Integer> promisers = new HashSet<>(round.promisers());
      promisers.add(round.proposer);
      checkPromiseMajority(event, round, promisers);
    }
  }

  private void onDecision(TraceEvent event, int seq, @Nullable Object value) {
    InstanceRecord instance = book.instance(seq);
    List<Round> rounds = instance == null ? List.of() : instance.rounds(event.peer());
    // The latest round first, because the proposer's own acceptor may have rejected an earlier one.
    for (int i = rounds.size() - 1; i >= 0; i--) {
      Round round = rounds.get(i);
      if (isMajority(round.accepted.acceptors().size() + 1)
          && !round.instance.acceptor(round.proposer).passedOver(round.ballot)) {
        countOwnVote(event, round, value);
      }
    }
  }

  /**
   * Counts a proposer's unseen vote in its own round, if the event shows it with that round's
   * value.
   */
  private void countOwnVote(TraceEvent event, @Nullable Round round, @Nullable Object claimed) {
    if (round != null
        && roundsWithPromiseMajority.contains(round)
        && round.ownAccept.isUnknown()
        && claimed instanceof Value value
        && value.equals(round.value())) {
      countAcceptance(event.id(), round.proposer, round.instance.seq, round.ballot, value);
    }
  }

  private void checkPromiseMajority(TraceEvent event, Round round, Set<Integer> promisers) {
    if (isMajority(promisers.size()) && roundsWithPromiseMajority.add(round)) {
      reached.add(
          new Reached(event.id(), sorted(promisers), round.instance.seq, round.ballot, null));
    }
  }

  /** Counts a vote. Call it directly for a protocol with other messages, such as Multi-Paxos. */
  public void countAcceptance(int event, int acceptor, int seq, int ballot, Value value) {
    InstanceRecord instance = book.instance(seq);
    if (instance == null) {
      return;
    }
    instance.ballot(ballot).accepted(acceptor, value, event);
    Set<Integer> voters = instance.ballot(ballot).votes(value).keySet();
    if (isMajority(voters.size()) && chosenValues.add(List.of(seq, value))) {
      reached.add(new Reached(event, sorted(voters), seq, ballot, value));
    }
  }

  private boolean isMajority(int votes) {
    return 2 * votes > group.size();
  }

  private static List<Integer> sorted(Collection<Integer> nodes) {
    return nodes.stream().sorted().toList();
  }
}
