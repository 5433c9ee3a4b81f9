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

/** Logs whose slots are filled and chosen in any order, as in Multi-Paxos. Slots start at 1. */
final class SlotLog extends ServerLog {
  /** A label lists up to this many slots; with more, it gives only their count. */
  private static final int MAX_LISTED_SLOTS = 2;

  private final Map<Integer, Change> changes = new HashMap<>();

  /** A server's change to some slots at one event, with their new texts. */
  private record Change(int lane, Action action, String verb, SortedMap<Integer, String> slots) {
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

  SlotLog(String head, String time) {
    super(head, time);
  }

  @Override
  public boolean hasSlots() {
    return true;
  }

  @Override
  public Update update(int index, int lane) {
    Change change = changes.get(index);
    return change != null && change.lane() == lane ? change.update() : Update.NONE;
  }

  /** The entry of a server in a slot, which may be a hole. */
  Entry in(int index, int lane, int slot) {
    List<Entry> log = at(index, lane);
    return slot <= log.size() ? log.get(slot - 1) : Entry.HOLE;
  }

  /** A server proposes or accepts a value. It replaces that slot's entry, and no other. */
  void accept(int index, int lane, int slot, Value value, int ballot, String verb) {
    Entry old = in(index, lane, slot);
    boolean same = !old.isHole() && old.value().equals(value);
    Entry entry = new Entry(Records.label(value), ballot, value, same && old.chosen());
    Action action = old.isHole() || same ? Action.ADDS : Action.REPLACES;
    place(index, lane, slot, entry, action, verb);
  }

  /** A server learns that a value is chosen, from a message or from a majority of votes. */
  void learn(int index, int lane, int slot, Value value, String verb) {
    Entry old = in(index, lane, slot);
    Entry entry =
        new Entry(Records.label(value), old.value().equals(value) ? old.number() : -1, value, true);
    place(index, lane, slot, entry, Action.COMMITS, verb);
  }

  private void place(int index, int lane, int slot, Entry entry, Action action, String verb) {
    if (slot > inSnapshot(index, lane) && !entry.equals(in(index, lane, slot))) {
      List<Entry> log = padded(index, lane, slot);
      log.set(slot - 1, entry);
      set(index, lane, log);
      note(index, lane, action, verb, slot, entry.text());
    }
  }

  /** If a message both proposes and announces slots, the label describes whichever comes first. */
  private void note(int index, int lane, Action action, String verb, int slot, String text) {
    Change change =
        changes.computeIfAbsent(index, any -> new Change(lane, action, verb, new TreeMap<>()));
    if (change.verb().equals(verb)) {
      change.slots().put(slot, text);
    }
  }

  /** A label that describes a message includes its slots that changed nothing in the log. */
  void mention(int index, String verb, int slot, Value value) {
    Change change = changes.get(index);
    if (change != null && change.verb().equals(verb)) {
      change.slots().put(slot, Records.label(value));
    }
  }

  @Override
  void snapshot(int index, int lane, int count) {
    int before = inSnapshot(index, lane);
    List<Entry> log = padded(index, lane, count);
    // A crash may undo a snapshot; the slots that it covered stay until the disk shows otherwise.
    set(index, lane, log);
    setSnapshot(index, lane, Math.max(0, count));
    if (count > before) {
      note(index, lane, Action.SNAPSHOTS, "", count, "");
    }
  }

  /** A restarted server has the values that are on its disk, and has to learn them again. */
  @Override
  void crash(int index, int lane, List<Disks.Entry> disk) {
    Set<Value> kept =
        disk.stream()
            .flatMap(entry -> Records.within(entry.durable(), Value.class))
            .collect(Collectors.toSet());
    List<Entry> log = new ArrayList<>(at(index, lane));
    int dropped = inSnapshot(index, lane);
    for (int place = log.size() - 1; place >= dropped; place--) {
      Entry old = log.get(place);
      boolean stays = !old.isHole() && kept.contains(old.value());
      log.set(place, stays ? new Entry(old.text(), old.number(), old.value(), false) : Entry.HOLE);
      if (!stays && place == log.size() - 1) {
        log.remove(place);
      }
      if (!stays && old.number() >= 0) {
        note(index, lane, Action.LOSES, "loses", place + 1, old.text());
      }
    }
    set(index, lane, log);
  }

  /**
   * A server no longer has some proposals, given by slot and entry, because its disk lacks them.
   */
  void remove(int index, int lane, BiPredicate<Integer, Entry> removed) {
    List<Entry> log = new ArrayList<>(at(index, lane));
    for (int place = inSnapshot(index, lane); place < log.size(); place++) {
      if (!log.get(place).chosen() && removed.test(place + 1, log.get(place))) {
        log.set(place, Entry.HOLE);
      }
    }
    set(index, lane, log);
  }

  /** Only messages show which slots are chosen. */
  @Override
  void answer(
      int index, int lane, RequestedOperation.Id operation, List<Integer> servers, int term) {}
}
