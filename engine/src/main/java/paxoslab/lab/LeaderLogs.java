package paxoslab.lab;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.ServerLogs.Piece;
import paxoslab.lab.ServerLogs.Place;

/**
 * Reconstructs the log of each term's leader from the entries that it sends, for {@link
 * ServerLogs}.
 *
 * <p>A leader seldom sends its whole log. But by Raft's log matching property, an entry has the
 * same predecessor in every log, so this class fills the gaps by following the predecessors that
 * any leader has sent.
 *
 * @param <O> the type that identifies a client's operation
 */
final class LeaderLogs<O> {
  /** For each term, the entry with the highest index that its leader has sent. */
  private final Map<Integer, Place> lastEntryByTerm = new HashMap<>();

  /** For each term, the entries that appear in its leader's requests, by index. */
  private final Map<Integer, Map<Integer, Place>> entriesByTerm = new HashMap<>();

  private final Map<Place, Place> predecessors = new HashMap<>();

  /** When each entry first appeared in a request. */
  private final Map<Place, Moment> firstSent = new HashMap<>();

  /** For each operation, the entries that hold it, and when each of them was first sent. */
  private final Map<O, Map<Place, Moment>> entriesByOperation = new HashMap<>();

  /** Records a piece that a leader sends, and returns its {@linkplain Piece#places entries}. */
  List<Place> add(Moment now, Piece<O> piece) {
    List<Place> places = piece.places();
    Map<Integer, Place> log =
        entriesByTerm.computeIfAbsent(piece.leaderTerm(), _ -> new HashMap<>());
    Place previous = null;
    for (Place place : places) {
      log.put(place.index(), place);
      firstSent.putIfAbsent(place, now);
      if (previous != null) {
        predecessors.put(place, previous);
      }
      previous = place;
    }
    for (int i = 0; i < piece.operations().size(); i++) {
      entriesByOperation
          .computeIfAbsent(piece.operations().get(i), _ -> new HashMap<>())
          .putIfAbsent(places.get(i + 1), now);
    }
    lastEntryByTerm.merge(piece.leaderTerm(), piece.last(), Place::maxByIndex);
    return places;
  }

  /** The terms in which a leader has sent a request. */
  Set<Integer> terms() {
    return lastEntryByTerm.keySet();
  }

  @Nullable Moment firstSent(Place entry) {
    return firstSent.get(entry);
  }

  Map<Place, Moment> entriesOf(O operation) {
    return entriesByOperation.getOrDefault(operation, Map.of());
  }

  /** The entry that a leader has at an index; empty if no message has shown it. */
  Optional<Place> entryAt(int leaderTerm, int index) {
    // Look the index up first, because the chain of predecessors from the last entry may have a
    // gap.
    Place place =
        entriesByTerm
            .getOrDefault(leaderTerm, Map.of())
            .getOrDefault(index, lastEntryByTerm.get(leaderTerm));
    while (place != null && place.index() > index) {
      place = predecessors.get(place);
    }
    return Optional.ofNullable(place).filter(entry -> entry.index() == index);
  }

  /** An entry and its known predecessors, in log order. */
  List<Place> entriesUpTo(Place last) {
    List<Place> places = new ArrayList<>();
    for (Place place = last; place != null && place.index() > 0; place = predecessors.get(place)) {
      places.add(place);
    }
    Collections.reverse(places);
    return places;
  }

  /** A leader's log up to the last entry that it has sent; empty if only a part is known. */
  List<Place> wholeLog(int leaderTerm) {
    List<Place> log = entriesUpTo(lastEntryByTerm.getOrDefault(leaderTerm, Place.BEFORE_FIRST));
    return log.isEmpty() || log.getFirst().index() == 1 ? log : List.of();
  }
}
