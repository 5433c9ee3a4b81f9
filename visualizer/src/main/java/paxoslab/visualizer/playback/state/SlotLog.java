package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import paxoslab.wire.Value;

/**
 * The servers' logs in a protocol such as Multi-Paxos, whose slots are filled and chosen in any
 * order. Slots are numbered from 1. Each change has a verb, from which the event gets a label such
 * as "accepts x in slot 2". An {@code index} is an event's position in the timeline, and a {@code
 * lane} is a server's number.
 */
final class SlotLog extends LogHistory {
  /** A label lists up to this many slots; with more, it gives only their count. */
  private static final int MAX_LISTED_SLOTS = 2;

  private final Map<Integer, SlotChange> changes = new HashMap<>();

  /** A server's change to some slots at one event, with their new texts. */
  private record SlotChange(
      int lane, Action action, String verb, SortedMap<Integer, String> slots) {
    Update update() {
      String first = slots.values().iterator().next();
      if (action == Action.SNAPSHOTS) {
        return Update.snapshot(slots.firstKey());
      } else if (slots.size() > MAX_LISTED_SLOTS) {
        return new Update(action, first, "%s %d slots".formatted(verb, slots.size()));
      }
      String numbers =
          slots.keySet().stream().map(String::valueOf).collect(Collectors.joining(", "));
      String where = (slots.size() == 1 ? " in slot " : " in slots ") + numbers;
      return new Update(action, first, verb + " " + String.join(", ", slots.values()) + where);
    }
  }

  SlotLog(String name, String epochName) {
    super(name, epochName);
  }

  @Override
  public boolean hasSlots() {
    return true;
  }

  @Override
  public Update updateAt(int index, int lane) {
    SlotChange change = changes.get(index);
    return change != null && change.lane() == lane ? change.update() : Update.NONE;
  }

  @Override
  void eraseFrom(int index, int lane) {
    super.eraseFrom(index, lane);
    changes
        .entrySet()
        .removeIf(change -> change.getKey() >= index && change.getValue().lane() == lane);
  }

  /** The entry of a server in a slot, which may be a hole. */
  Entry entryInSlot(int index, int lane, int slot) {
    List<Entry> log = at(index, lane);
    return slot <= log.size() ? log.get(slot - 1) : Entry.HOLE;
  }

  /** A server proposes or accepts a value. It replaces that slot's entry, and no other. */
  void accept(int index, int lane, int slot, Value value, int ballot, String verb) {
    Entry old = entryInSlot(index, lane, slot);
    boolean sameValue = !old.isHole() && old.value().equals(value);
    Entry entry = new Entry(Records.label(value), ballot, value, sameValue && old.chosen());
    Action action = old.isHole() || sameValue ? Action.ADDS : Action.REPLACES;
    setSlot(index, lane, slot, entry, action, verb);
  }

  /** A server learns that a value is chosen, from a message or from a majority of votes. */
  void learn(int index, int lane, int slot, Value value, String verb) {
    Entry old = entryInSlot(index, lane, slot);
    Entry entry =
        new Entry(Records.label(value), old.value().equals(value) ? old.epoch() : -1, value, true);
    setSlot(index, lane, slot, entry, Action.COMMITS, verb);
  }

  private void setSlot(int index, int lane, int slot, Entry entry, Action action, String verb) {
    if (slot > snapshotLength(index, lane) && !entry.equals(entryInSlot(index, lane, slot))) {
      List<Entry> log = paddedCopy(index, lane, slot);
      log.set(slot - 1, entry);
      set(index, lane, log);
      recordChange(index, lane, action, verb, slot, entry.text());
    }
  }

  /**
   * Adds a slot to the event's label. A label has only one verb, which the first change decides.
   */
  private void recordChange(
      int index, int lane, Action action, String verb, int slot, String text) {
    SlotChange change =
        changes.computeIfAbsent(index, _ -> new SlotChange(lane, action, verb, new TreeMap<>()));
    if (change.verb().equals(verb)) {
      change.slots().put(slot, text);
    }
  }

  /** Adds an unchanged slot to the event's label, if it already has a label with this verb. */
  void addToLabel(int index, String verb, int slot, Value value) {
    SlotChange change = changes.get(index);
    if (change != null && change.verb().equals(verb)) {
      change.slots().put(slot, Records.label(value));
    }
  }

  @Override
  void recordSnapshot(int index, int lane, int count) {
    int before = snapshotLength(index, lane);
    // A crash may undo a snapshot; the slots that it covered stay until the disk shows otherwise.
    set(index, lane, paddedCopy(index, lane, count));
    setSnapshot(index, lane, Math.max(0, count));
    if (count > before) {
      recordChange(index, lane, Action.SNAPSHOTS, "", count, "");
    }
  }

  /** Keeps only the values that are on the server's disk, and forgets that they were chosen. */
  @Override
  void recordCrash(int index, int lane, List<ReconstructedDisks.Entry> disk) {
    Set<Value> durableValues =
        disk.stream()
            .flatMap(entry -> Records.findNested(entry.durable(), Value.class))
            .collect(Collectors.toSet());
    List<Entry> log = new ArrayList<>(at(index, lane));
    int snapshotLength = snapshotLength(index, lane);
    for (int position = log.size() - 1; position >= snapshotLength; position--) {
      Entry old = log.get(position);
      boolean stays = !old.isHole() && durableValues.contains(old.value());
      log.set(
          position, stays ? new Entry(old.text(), old.epoch(), old.value(), false) : Entry.HOLE);
      if (!stays && position == log.size() - 1) {
        log.remove(position);
      }
      if (!stays && old.epoch() >= 0) {
        recordChange(index, lane, Action.LOSES, "loses", position + 1, old.text());
      }
    }
    set(index, lane, log);
  }

  /** Turns into holes the unchosen entries that match a predicate on slot number and entry. */
  void remove(int index, int lane, BiPredicate<Integer, Entry> removed) {
    List<Entry> log = new ArrayList<>(at(index, lane));
    for (int position = snapshotLength(index, lane); position < log.size(); position++) {
      if (!log.get(position).chosen() && removed.test(position + 1, log.get(position))) {
        log.set(position, Entry.HOLE);
      }
    }
    set(index, lane, log);
  }

  /** Does nothing, because a reply to a client doesn't show which slots are chosen. */
  @Override
  void inferCommitFromReply(
      int index, int lane, RequestedOperation.Id operation, List<Integer> servers, int term) {}
}
