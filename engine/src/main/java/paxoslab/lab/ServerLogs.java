package paxoslab.lab;

import java.util.ArrayList;
import java.util.Collections;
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
 * Reconstructs the servers' logs from a run's messages. It serves the invariants of a protocol like
 * Raft, in which a leader numbers its entries, and sends them with the position of the previous
 * one.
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
    /** True if a log that ends here is less up-to-date than one that ends there. */
    public boolean isBehind(Place other) {
      return term < other.term || (term == other.term && index < other.index);
    }

    // Written out: the generated ones are several times slower until the optimizing JIT has run.
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Place its && index == its.index && term == its.term;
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
    /** The entries that it shows, the previous one first. */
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
          : new Place(previous.index() + terms.size(), terms.get(terms.size() - 1));
    }
  }

  /** A leader's entries need not be on its disk until it counts itself. */
  private static final String SENT = "sent it to";

  private static final String ACKNOWLEDGED = "acknowledged it to";
  private static final String COUNTED = "answered";

  /**
   * The last entry that a server is known to have.
   *
   * @param leaderTerm the term of the leader from which it has the entry
   * @param how what the server did with it, such as {@code acknowledged it to}; then comes the name
   *     of the other node
   */
  public record Held(int leaderTerm, Place last, String how, Moment since) {
    /** True if the server acknowledged the entry to its leader. */
    public boolean isAcknowledged() {
      return how.equals(ACKNOWLEDGED);
    }

    /** Whether the server, as a leader, counted its own copy when it replied to a client. */
    public boolean isCounted() {
      return how.equals(COUNTED);
    }
  }

  /** By term: the last entry that its leader has sent. */
  private final Map<Integer, Place> ends = new HashMap<>();

  /** By term and index: the entries that its leader has shown. */
  private final Map<Integer, Map<Integer, Place>> shown = new HashMap<>();

  /** By the leader's term: the entries that other servers have acknowledged. */
  private final Acknowledged<Integer> acknowledged = new Acknowledged<>();

  private final Map<String, Held> held = new HashMap<>();

  /** By leader: the last entry for which it has counted itself. */
  private final Map<String, Held> counted = new HashMap<>();

  /** By server and entry: the messages in which it received or sent it, minus rejected ones. */
  private final Map<String, Map<Place, Integer>> offered = new HashMap<>();

  /** By server: the last entry of any snapshot that it has received. */
  private final Map<String, Place> inSnapshots = new HashMap<>();

  private final Map<Place, Moment> firstSent = new HashMap<>();

  /** By operation: where a leader has put it, and when this was first sent. */
  private final Map<O, Map<Place, Moment>> operations = new HashMap<>();

  /** When a server received an entry without rejecting it. It replaces any other at its index. */
  private final Map<String, Map<Place, Moment>> stored = new HashMap<>();

  /** Each entry's predecessor, which is the same in every log that has the entry. */
  private final Map<Place, Place> before = new HashMap<>();

  /**
   * Adds handlers to an invariant that record the entries which leaders send.
   *
   * @param piece extracts the part of the log that a request holds
   * @param ok whether a reply acknowledges that part
   */
  public <Q extends Request<A>, A extends Record> Law entries(
      Law law, Class<Q> type, Function<? super Q, Piece<O>> piece, Predicate<? super A> ok) {
    // A request is seen four times, and its repetitions are usually the same object.
    Map<Q, Piece<O>> pieces = new IdentityHashMap<>();
    Function<Q, Piece<O>> cached = args -> pieces.computeIfAbsent(args, piece);
    return law.sendsNew(type, (now, args) -> shows(now, cached.apply(args)))
        .sends(type, (now, args) -> sent(now, cached.apply(args)))
        .receives(type, (now, args) -> received(now, cached.apply(args)))
        .answers(type, (now, args, reply) -> answered(now, cached.apply(args), ok.test(reply)))
        .receivesAnswer(
            type, (now, args, reply) -> acknowledged(now, cached.apply(args), ok.test(reply)))
        .restarts(
            now ->
                held.computeIfPresent(
                    now.node(), (node, its) -> its.how().equals(SENT) ? counted.get(node) : its));
  }

  /** Adds a handler to an invariant that records the replies to clients' operations. */
  public <Q extends Request<A>, A extends Record> Law operations(
      Law law, Class<Q> type, Function<? super Q, O> operation, Predicate<? super A> ok) {
    return law.answers(
        type,
        (now, write, reply) -> {
          if (ok.test(reply)) {
            confirmed(now, operation.apply(write));
          }
        });
  }

  /** Records that a server receives a snapshot, so it may now have all entries up to this one. */
  public void gotAllUpTo(Moment now, Place last) {
    inSnapshots.merge(now.node(), last, (old, its) -> its.index() > old.index() ? its : old);
  }

  private void shows(Moment now, Piece<O> piece) {
    List<Place> places = piece.places();
    Map<Integer, Place> log = shown.computeIfAbsent(piece.leaderTerm(), any -> new HashMap<>());
    Place previous = null;
    for (Place place : places) {
      log.put(place.index(), place);
      firstSent.putIfAbsent(place, now);
      sees(now, place);
      if (previous != null) {
        before.put(place, previous);
      }
      previous = place;
    }
    for (int i = 0; i < piece.operations().size(); i++) {
      operations
          .computeIfAbsent(piece.operations().get(i), any -> new HashMap<>())
          .putIfAbsent(places.get(i + 1), now);
    }
    ends.merge(
        piece.leaderTerm(), piece.last(), (old, its) -> its.index() > old.index() ? its : old);
  }

  private void sent(Moment now, Piece<O> piece) {
    hold(now, new Held(piece.leaderTerm(), piece.last(), SENT, now));
  }

  private void received(Moment now, Piece<O> piece) {
    Held its = held.get(now.node());
    if (its != null
        && piece.leaderTerm() > its.leaderTerm()
        && !its.equals(counted.get(now.node()))) {
      held.remove(now.node()); // From now on it may delete entries that aren't committed.
    }
    for (int i = 0; i < piece.terms().size(); i++) {
      Place place = new Place(piece.previous().index() + i + 1, piece.terms().get(i));
      sees(now, place);
      // The server may reply to a client before it replies to the request with these entries.
      got(now.node()).putIfAbsent(place, now);
    }
  }

  private void sees(Moment now, Place place) {
    offered.computeIfAbsent(now.node(), any -> new HashMap<>()).merge(place, 1, Integer::sum);
  }

  /** Records that a server has stored none of the entries in a message. */
  public void refused(Moment now, Piece<O> piece) {
    Map<Place, Integer> its = offered.getOrDefault(now.node(), new HashMap<>());
    piece.places().stream()
        .skip(1)
        .forEach(
            place -> its.computeIfPresent(place, (same, times) -> times > 1 ? times - 1 : null));
  }

  private void answered(Moment now, Piece<O> piece, boolean ok) {
    if (ok) {
      hold(now, new Held(piece.leaderTerm(), piece.last(), ACKNOWLEDGED, now));
    } else {
      piece.places().forEach(got(now.node())::remove);
    }
  }

  private void hold(Moment now, Held latest) {
    held.merge(
        now.node(),
        latest,
        (old, its) ->
            its.leaderTerm() > old.leaderTerm()
                    || (its.leaderTerm() == old.leaderTerm()
                        && its.last().index() > old.last().index())
                ? its
                : old);
  }

  private void acknowledged(Moment now, Piece<O> piece, boolean ok) {
    if (ok && !now.other().equals(now.node())) {
      acknowledged.add(piece.leaderTerm(), piece.last().index(), now);
    }
  }

  /** A leader that replies to a client has counted itself, unless enough others have the entry. */
  private void confirmed(Moment now, O operation) {
    Held its = held.get(now.node());
    if (its != null && its.how().equals(SENT)) {
      int term = its.leaderTerm();
      Place first = null;
      for (Place place : entriesOf(operation).keySet()) {
        if (place.index() <= onMajority(now, term)
            && place.equals(at(term, place.index()).orElse(null))
            && (first == null || place.index() < first.index())) {
          first = place;
        }
      }
      if (first != null && first.index() > acknowledged.upTo(term, now.majority())) {
        counted.put(now.node(), new Held(term, first, COUNTED, now));
      }
    }
  }

  private Map<Place, Moment> got(String server) {
    return stored.computeIfAbsent(server, any -> new HashMap<>());
  }

  private Set<Place> seen(String server) {
    return offered.getOrDefault(server, Map.of()).keySet();
  }

  /** The last entry that a server is known to have now; null if it may have none. */
  public @Nullable Held heldBy(String server) {
    return held.get(server);
  }

  /** Whether a server has received or sent an entry, so that it may have it. */
  public boolean hasSeen(String server, Place place) {
    Place last = inSnapshots.get(server);
    return gotAsEntry(server, place) || (last != null && upTo(last).contains(place));
  }

  /** As {@link #hasSeen}, without the entries that it has received only in a snapshot. */
  public boolean gotAsEntry(String server, Place place) {
    return place.index() == 0 || seen(server).contains(place);
  }

  /** The latest entry that a server may have. */
  public Place latestSeenBy(String server) {
    return seen(server).stream()
        .reduce(
            inSnapshots.getOrDefault(server, new Place(0, 0)),
            (one, other) -> one.isBehind(other) ? other : one);
  }

  /** How many entries a majority has acknowledged to some leader. */
  public int onMajority(Moment now) {
    int most = 0;
    for (int term : ends.keySet()) {
      most = Math.max(most, onMajority(now, term));
    }
    return most;
  }

  /** The leader counts itself, so one acknowledgement less than a majority is enough. */
  private int onMajority(Moment now, int leaderTerm) {
    return (int) acknowledged.upTo(leaderTerm, now.majority() - 1);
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
    return ownOnMajority(now, leaderTerm).map(Place::index).orElse(0);
  }

  private Optional<Place> ownOnMajority(Moment now, int leaderTerm) {
    return at(leaderTerm, onMajority(now, leaderTerm)).filter(its -> its.term() == leaderTerm);
  }

  /** True if a majority has acknowledged this entry, or may have done so. */
  public boolean isOnMajority(Moment now, Place place) {
    for (int term : ends.keySet()) {
      if (onMajority(now, term) >= place.index()
          && at(term, place.index()).orElse(place).equals(place)) {
        return true;
      }
    }
    return false;
  }

  /** The entries of a client's operation, which may be in several logs, and when each was sent. */
  public Map<Place, Moment> entriesOf(O operation) {
    return operations.getOrDefault(operation, Map.of());
  }

  /** When a server replaced this entry by a later leader's; empty if it didn't. */
  public Optional<Moment> replaced(String server, Place place) {
    return replacement(server, place).map(got(server)::get);
  }

  /** The later leader's entry that replaced this one at a server; empty if there is none. */
  public Optional<Place> replacement(String server, Place place) {
    return got(server).keySet().stream()
        .filter(other -> other.index() == place.index() && other.term() > place.term())
        .max(Comparator.comparingInt(Place::term));
  }

  /** The entry that a leader has at an index; empty if no message has shown it. */
  public Optional<Place> at(int leaderTerm, int index) {
    // A leader may name an entry as the previous one before messages have linked it to its log.
    Place place =
        shown.getOrDefault(leaderTerm, Map.of()).getOrDefault(index, ends.get(leaderTerm));
    while (place != null && place.index() > index) {
      place = before.get(place);
    }
    return Optional.ofNullable(place).filter(its -> its.index() == index);
  }

  /** The entries of a log up to this one, in their order, as far as messages have shown them. */
  public List<Place> upTo(Place last) {
    List<Place> places = new ArrayList<>();
    for (Place place = last; place != null && place.index() > 0; place = before.get(place)) {
      places.add(place);
    }
    Collections.reverse(places);
    return places;
  }

  /** The last entry that is committed, as {@link #committed} counts them. */
  public Place lastCommitted(Moment now) {
    Place last = null;
    for (int term : ends.keySet()) {
      Place own = ownOnMajority(now, term).orElse(null);
      if (own != null && (last == null || own.index() > last.index())) {
        last = own;
      }
    }
    return last == null ? new Place(0, 0) : last;
  }

  /** A leader's log up to the last entry that it has sent; empty if messages show only a part. */
  public List<Place> of(int leaderTerm) {
    List<Place> log = upTo(ends.getOrDefault(leaderTerm, new Place(0, 0)));
    return log.isEmpty() || log.get(0).index() == 1 ? log : List.of();
  }

  /** When a leader's entry was first sent, and what the others have acknowledged since. */
  public List<Moment> evidence(int leaderTerm, int index) {
    return Stream.concat(
            at(leaderTerm, index).map(firstSent::get).stream(),
            acknowledged.evidence(leaderTerm).stream())
        .toList();
  }
}
