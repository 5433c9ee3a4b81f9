package paxoslab.lab;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Request;

/**
 * Reconstructs the servers' logs from a run's messages, because invariants can't look inside a
 * student's server. It serves protocols like Raft, whose leader sends entries together with the
 * index and term of the previous one.
 *
 * <p>Messages don't reveal a log exactly, so the queries give bounds: the entries that a server
 * <i>must</i> have ({@link #heldBy}), those that it <i>may</i> have ({@link #hasSeen}), and those
 * that may be committed ({@link #committed}). To collect the data, add this class's hooks to one
 * {@link Law}. Each hook gets an event at one server as a {@link Moment}.
 *
 * <pre>{@code
 * ServerLogs<Long> logs = new ServerLogs<>(); // an operation is known by its number
 * Law first = logs.entries(law, EntriesArgs.class, args -> piece(args), EntriesReply::ok);
 * first = logs.operations(first, WriteArgs.class, WriteArgs::number, WriteReply::ok);
 * }</pre>
 *
 * The invariant that records the logs must come first in {@link Lab#laws}, because invariants are
 * checked in order. {@code labs/raft} has invariants that read them.
 *
 * @param <O> the type that identifies a client's operation
 */
public final class ServerLogs<O> {
  /** Identifies an entry by its index, and by the term of the leader that created it. */
  public record Place(int index, int term) {
    /** The position before the first entry, at which an empty log ends. */
    static final Place BEFORE_FIRST = new Place(0, 0);

    static Place maxByIndex(Place first, Place second) {
      return second.index > first.index ? second : first;
    }

    /** Whether a log that ends here is less up-to-date than one that ends at {@code other}. */
    public boolean isBehind(Place other) {
      return term < other.term || (term == other.term && index < other.index);
    }

    // Written out: the generated ones are several times slower until the optimizing JIT has run.
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Place that && index == that.index && term == that.term;
    }

    @Override
    public int hashCode() {
      return 31 * index + term;
    }

    @Override
    public String toString() {
      return "entry " + index + " of term " + term;
    }
  }

  /**
   * The part of a leader's log that one message holds.
   *
   * @param leaderTerm the sender's term
   * @param previous the entry before those in the message
   * @param terms the term of each entry
   * @param operations the operation of each entry
   */
  public record Piece<O>(int leaderTerm, Place previous, List<Integer> terms, List<O> operations) {
    /** Returns the previous entry, followed by the entries in the message. */
    public List<Place> places() {
      List<Place> places = new ArrayList<>(terms.size() + 1);
      places.add(previous);
      for (int i = 0; i < terms.size(); i++) {
        places.add(new Place(previous.index() + i + 1, terms.get(i)));
      }
      return places;
    }

    Place last() {
      return terms.isEmpty()
          ? previous
          : new Place(previous.index() + terms.size(), terms.getLast());
    }
  }

  /** An action by which a server shows that it has an entry. */
  public enum Action {
    /** As a leader, it sent the entry to a follower. */
    SENT("sent it to"),
    /** As a follower, it acknowledged the entry. */
    ACKNOWLEDGED("acknowledged it to"),
    /** As a leader, it replied to a client about an entry that needs its copy for a majority. */
    COUNTED("answered");

    private final String phrase;

    Action(String phrase) {
      this.phrase = phrase;
    }
  }

  /**
   * The last entry that a server is known to have.
   *
   * @param leaderTerm the term of the leader from which it has the entry
   * @param action the action that shows this
   * @param since the moment of that action
   */
  public record Held(int leaderTerm, Place last, Action action, Moment since) {
    /** The action as a phrase for reports, such as {@code acknowledged it to}. */
    public String how() {
      return action.phrase;
    }

    /** True if the server acknowledged the entry to its leader. */
    public boolean isAcknowledged() {
      return action == Action.ACKNOWLEDGED;
    }

    /** Whether the server, as a leader, counted its own copy when it replied to a client. */
    public boolean isCounted() {
      return action == Action.COUNTED;
    }

    /** Whether it is a leader that has only sent the entry, which need not be on its disk yet. */
    private boolean isOnlySent() {
      return action == Action.SENT;
    }

    private boolean isLaterThan(Held other) {
      return leaderTerm > other.leaderTerm
          || (leaderTerm == other.leaderTerm && last.index() > other.last.index());
    }
  }

  private final LeaderLogs<O> leaderLogs = new LeaderLogs<>();

  /** For each term, the index up to which each follower has acknowledged its leader's log. */
  private final Acknowledged<Integer> acknowledged = new Acknowledged<>();

  /** For each server, the last entry that it must have now. */
  private final Map<String, Held> lastHeld = new HashMap<>();

  /** For each leader, the last entry for which it counted its own copy towards a majority. */
  private final Map<String, Held> lastCounted = new HashMap<>();

  /** How often each server has sent or received each entry, minus the {@link #refused} times. */
  private final Map<String, Map<Place, Integer>> timesSeen = new HashMap<>();

  /** For each server, the highest entry that is covered by a snapshot that it has received. */
  private final Map<String, Place> snapshotEnds = new HashMap<>();

  /** When each server received each entry. A rejection removes the request's entries again. */
  private final Map<String, Map<Place, Moment>> arrivals = new HashMap<>();

  /**
   * Adds hooks to an invariant that record the leaders' AppendEntries requests and their replies.
   *
   * @param piece extracts the part of the log that a request holds
   * @param ok whether a reply acknowledges that part
   */
  public <Q extends Request<A>, A extends Record> Law entries(
      Law law, Class<Q> type, Function<? super Q, Piece<O>> piece, Predicate<? super A> ok) {
    // Several hooks see each request, and its repetitions are usually the same object.
    Map<Q, Piece<O>> pieces = new IdentityHashMap<>();
    Function<Q, Piece<O>> cached = args -> pieces.computeIfAbsent(args, piece);
    return law.sendsNew(type, (now, args) -> onNewRequestSent(now, cached.apply(args)))
        .sends(type, (now, args) -> onRequestSent(now, cached.apply(args)))
        .receives(type, (now, args) -> onRequestReceived(now, cached.apply(args)))
        .answers(type, (now, args, reply) -> onReplySent(now, cached.apply(args), ok.test(reply)))
        .receivesAnswer(
            type, (now, args, reply) -> onReplyReceived(now, cached.apply(args), ok.test(reply)))
        .restarts(this::onRestart);
  }

  /** Adds a hook to an invariant that records the successful replies to clients' operations. */
  public <Q extends Request<A>, A extends Record> Law operations(
      Law law, Class<Q> type, Function<? super Q, O> operation, Predicate<? super A> ok) {
    return law.answers(
        type,
        (now, write, reply) -> {
          if (ok.test(reply)) {
            onClientReply(now, operation.apply(write));
          }
        });
  }

  /** Records that a server receives a snapshot, so it may now have all entries up to this one. */
  public void gotAllUpTo(Moment now, Place last) {
    snapshotEnds.merge(now.node(), last, Place::maxByIndex);
  }

  /** A crash may lose the entries that a leader has only sent, but none that it has counted. */
  private void onRestart(Moment now) {
    lastHeld.computeIfPresent(
        now.node(), (node, last) -> last.isOnlySent() ? lastCounted.get(node) : last);
  }

  private void onNewRequestSent(Moment now, Piece<O> piece) {
    for (Place place : leaderLogs.add(now, piece)) {
      countAsSeen(now, place);
    }
  }

  private void onRequestSent(Moment now, Piece<O> piece) {
    advanceLastHeld(now, new Held(piece.leaderTerm(), piece.last(), Action.SENT, now));
  }

  private void onRequestReceived(Moment now, Piece<O> piece) {
    Held last = lastHeld.get(now.node());
    if (last != null
        && piece.leaderTerm() > last.leaderTerm()
        && !last.equals(lastCounted.get(now.node()))) {
      // A later leader may make the server delete entries that aren't committed.
      lastHeld.remove(now.node());
    }
    for (int i = 0; i < piece.terms().size(); i++) {
      Place place = new Place(piece.previous().index() + i + 1, piece.terms().get(i));
      countAsSeen(now, place);
      // Recorded on arrival, because the server may reply to a client before it acknowledges this.
      arrivalsAt(now.node()).putIfAbsent(place, now);
    }
  }

  private void countAsSeen(Moment now, Place place) {
    timesSeen.computeIfAbsent(now.node(), _ -> new HashMap<>()).merge(place, 1, Integer::sum);
  }

  /** Records that a server has stored none of the entries in a message. */
  public void refused(Moment now, Piece<O> piece) {
    Map<Place, Integer> counts = timesSeen.getOrDefault(now.node(), new HashMap<>());
    piece.places().stream()
        .skip(1) // The previous entry isn't in the message.
        .forEach(
            place -> counts.computeIfPresent(place, (_, times) -> times > 1 ? times - 1 : null));
  }

  private void onReplySent(Moment now, Piece<O> piece, boolean ok) {
    if (ok) {
      advanceLastHeld(now, new Held(piece.leaderTerm(), piece.last(), Action.ACKNOWLEDGED, now));
    } else {
      piece.places().forEach(arrivalsAt(now.node())::remove);
    }
  }

  private void advanceLastHeld(Moment now, Held latest) {
    lastHeld.merge(now.node(), latest, (old, next) -> next.isLaterThan(old) ? next : old);
  }

  private void onReplyReceived(Moment now, Piece<O> piece, boolean ok) {
    if (ok && !now.other().equals(now.node())) {
      acknowledged.add(piece.leaderTerm(), piece.last().index(), now);
    }
  }

  /**
   * A leader that replies to a client considers the operation's entry committed. Unless the
   * followers that have acknowledged it are a majority by themselves, the leader has counted its
   * own copy, and must keep that.
   */
  private void onClientReply(Moment now, O operation) {
    Held last = lastHeld.get(now.node());
    if (last == null || !last.isOnlySent()) {
      return;
    }
    int term = last.leaderTerm();
    Place entry = firstEntryOnMajority(now, term, operation);
    if (entry == null) {
      return;
    }
    boolean needsOwnCopy = entry.index() > acknowledged.upTo(term, now.majority());
    if (needsOwnCopy) {
      lastCounted.put(now.node(), new Held(term, entry, Action.COUNTED, now));
    }
  }

  /** The operation's first entry in the part of a leader's log that a majority has, or null. */
  private @Nullable Place firstEntryOnMajority(Moment now, int leaderTerm, O operation) {
    Place first = null;
    for (Place place : entriesOf(operation).keySet()) {
      boolean isReplicated =
          place.index() <= onMajority(now, leaderTerm)
              && place.equals(at(leaderTerm, place.index()).orElse(null));
      if (isReplicated && (first == null || place.index() < first.index())) {
        first = place;
      }
    }
    return first;
  }

  private Map<Place, Moment> arrivalsAt(String server) {
    return arrivals.computeIfAbsent(server, _ -> new HashMap<>());
  }

  private Set<Place> entriesSeenBy(String server) {
    return timesSeen.getOrDefault(server, Map.of()).keySet();
  }

  /** The last entry that a server is known to have now; null if it may have none. */
  public @Nullable Held heldBy(String server) {
    return lastHeld.get(server);
  }

  /** Whether a server has received or sent an entry, so that it may have it. */
  public boolean hasSeen(String server, Place place) {
    Place last = snapshotEnds.get(server);
    return gotAsEntry(server, place) || (last != null && upTo(last).contains(place));
  }

  /** As {@link #hasSeen}, without the entries that it has received only in a snapshot. */
  public boolean gotAsEntry(String server, Place place) {
    return place.index() == Place.BEFORE_FIRST.index() || entriesSeenBy(server).contains(place);
  }

  /** The latest entry that a server may have. */
  public Place latestSeenBy(String server) {
    return entriesSeenBy(server).stream()
        .reduce(
            snapshotEnds.getOrDefault(server, Place.BEFORE_FIRST),
            (latest, place) -> latest.isBehind(place) ? place : latest);
  }

  /** The highest index that a majority has acknowledged to any one leader. */
  public int onMajority(Moment now) {
    int highest = 0;
    for (int term : leaderLogs.terms()) {
      highest = Math.max(highest, onMajority(now, term));
    }
    return highest;
  }

  /** The highest index of one leader's log that a majority has, counting the leader itself. */
  private int onMajority(Moment now, int leaderTerm) {
    int followersNeeded = now.majority() - 1;
    return (int) acknowledged.upTo(leaderTerm, followersNeeded);
  }

  /**
   * The commit index: the last entry that a majority acknowledged to the leader that created it.
   * This is an upper bound, because it counts the leader's own copy, which a crash may have lost.
   */
  public int committed(Moment now) {
    return lastCommitted(now).index();
  }

  /** As {@link #committed}, as far as one term's leader can know it from its followers' replies. */
  public int committedIn(Moment now, int leaderTerm) {
    return lastCommittedIn(now, leaderTerm).map(Place::index).orElse(0);
  }

  private Optional<Place> lastCommittedIn(Moment now, int leaderTerm) {
    return at(leaderTerm, onMajority(now, leaderTerm)).filter(entry -> entry.term() == leaderTerm);
  }

  /** Whether a majority has acknowledged this entry, or an unknown entry at its index. */
  public boolean isOnMajority(Moment now, Place place) {
    for (int term : leaderLogs.terms()) {
      if (onMajority(now, term) >= place.index()
          && at(term, place.index()).orElse(place).equals(place)) {
        return true;
      }
    }
    return false;
  }

  /** The entries of a client's operation, which may be in several logs, and when each was sent. */
  public Map<Place, Moment> entriesOf(O operation) {
    return leaderLogs.entriesOf(operation);
  }

  /** When a server replaced this entry by a later leader's; empty if it didn't. */
  public Optional<Moment> replaced(String server, Place place) {
    return replacement(server, place).map(arrivalsAt(server)::get);
  }

  /** The later leader's entry that replaced this one at a server; empty if there is none. */
  public Optional<Place> replacement(String server, Place place) {
    return arrivalsAt(server).keySet().stream()
        .filter(other -> other.index() == place.index() && other.term() > place.term())
        .max(Comparator.comparingInt(Place::term));
  }

  /** The entry that a leader has at an index; empty if no message has shown it. */
  public Optional<Place> at(int leaderTerm, int index) {
    return leaderLogs.entryAt(leaderTerm, index);
  }

  /** The entries of a log up to this one, in their order, as far as messages have shown them. */
  public List<Place> upTo(Place last) {
    return leaderLogs.entriesUpTo(last);
  }

  /** The last entry that is committed, as {@link #committed} counts them. */
  public Place lastCommitted(Moment now) {
    Place last = null;
    for (int term : leaderLogs.terms()) {
      Place committed = lastCommittedIn(now, term).orElse(null);
      if (committed != null && (last == null || committed.index() > last.index())) {
        last = committed;
      }
    }
    return last == null ? Place.BEFORE_FIRST : last;
  }

  /** A leader's log up to the last entry that it has sent; empty if messages show only a part. */
  public List<Place> of(int leaderTerm) {
    return leaderLogs.wholeLog(leaderTerm);
  }

  /**
   * When a leader's entry was first sent, and when each follower last acknowledged more of its log.
   */
  public List<Moment> evidence(int leaderTerm, int index) {
    return Stream.concat(
            at(leaderTerm, index).map(leaderLogs::firstSent).stream(),
            acknowledged.evidence(leaderTerm).stream())
        .toList();
  }
}
