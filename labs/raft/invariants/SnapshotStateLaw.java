package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.Answered;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.Snapshot;
import raft.api.SnapshotArgs;
import raft.api.VoteArgs;
import raft.api.WriteArgs;

/**
 * Checks the contents of each snapshot that a server creates: its last term, its state and its
 * duplicate table. To know what they should be, this class applies the committed entries itself, as
 * far as messages have shown them, and remembers the state after each.
 *
 * <p>The state is normally the lab's append-only string, to which each entry appends its {@code
 * word}. Later labs run their own state machines on Raft, and of such a state, only the number of
 * executed commands can be checked. The duplicate table has one {@link Answered} row for each
 * client.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code at(...)} helps the report find the student's line.
 */
final class SnapshotStateLaw {
  /**
   * Begins the saved state of another lab's state machine. The number of executed commands follows
   * it.
   */
  private static final String OTHER_LAB_PREFIX = "\n";

  /** How many characters of a state a report quotes. */
  private static final int MAX_EXCERPT_LENGTH = 14;

  /** How many of those come before the first difference. */
  private static final int EXCERPT_CONTEXT = 4;

  /**
   * The expected state after a committed entry.
   *
   * @param place the entry's index and term
   * @param executed false if the entry changed nothing, because it is a read, a no-op or a
   *     duplicate
   * @param length the length of the string, which is a prefix of {@link #text}
   * @param writeCount the number of writes executed so far
   */
  private record State(Place place, Entry entry, boolean executed, int length, int writeCount) {
    /** The state at index 0, with a placeholder for the entry. */
    static final State INITIAL =
        new State(
            new Place(0, 0),
            new Entry(0, "", 0, 0),
            /* executed= */ false,
            /* length= */ 0,
            /* writeCount= */ 0);
  }

  /**
   * A snapshot that a server received from a leader, or found on its disk after a crash.
   *
   * @param action says which of the two happened, as a phrase for reports
   */
  record LoadedSnapshot(Snapshot snapshot, String action, Moment moment) {
    static LoadedSnapshot fromLeader(Moment now, SnapshotArgs args) {
      String action =
          "received %s's snapshot up to entry %d"
              .formatted(now.other(), args.snapshot().lastIncludedIndex());
      return new LoadedSnapshot(args.snapshot(), action, now);
    }

    static LoadedSnapshot fromDisk(Moment now) {
      Snapshot snapshot = SnapshotLaws.snapshotOnDisk(now);
      String action =
          "restarted with a snapshot up to entry %d on its disk"
              .formatted(snapshot.lastIncludedIndex());
      return new LoadedSnapshot(snapshot, action, now);
    }
  }

  private final ServerLogs<List<Integer>> logs;
  private final SentEntries entries;

  /** The state after each committed entry, by log index. */
  private final List<State> states = new ArrayList<>(List.of(State.INITIAL));

  /** The string in the last of those states. */
  private final StringBuilder text = new StringBuilder();

  /** The clientId and opId of each write in that string. */
  private final Set<List<Integer>> executedWrites = new HashSet<>();

  /**
   * By server: the snapshots that it has loaded since it last restarted or created a correct one.
   */
  private final Map<String, List<LoadedSnapshot>> loadedSnapshots = new HashMap<>();

  /**
   * By server: the term of its latest reply since it started. It rejects snapshots of earlier
   * terms.
   */
  private final Map<String, Integer> terms = new HashMap<>();

  /** True once replies show that the servers run another lab's state machine. */
  private boolean runsOtherLab;

  private SnapshotStateLaw(ServerLogs<List<Integer>> logs, SentEntries entries) {
    this.logs = logs;
    this.entries = entries;
  }

  static Law law(ServerLogs<List<Integer>> logs, SentEntries entries) {
    SnapshotStateLaw checker = new SnapshotStateLaw(logs, entries);
    return Law.of(
            "snapshot-state",
            "A snapshot holds the state machine's state and the duplicate table: each"
                + " client's latest operation and its result.")
        .from("Raft, section 7 and figure 12")
        .asks(
            "Does {p}'s snapshot hold all of its state, including the duplicate table, as of the snapshot's last entry?")
        .answers(VoteArgs.class, (now, _, reply) -> checker.terms.put(now.node(), reply.term()))
        .answers(EntriesArgs.class, (now, _, reply) -> checker.terms.put(now.node(), reply.term()))
        .answers(SnapshotArgs.class, (now, _, reply) -> checker.terms.put(now.node(), reply.term()))
        .receives(SnapshotArgs.class, checker::onSnapshotReceived)
        .restarts(checker::onRestart)
        .answers(
            WriteArgs.class,
            (_, _, reply) -> checker.runsOtherLab |= RaftLaws.isOtherLabResult(reply))
        .writes(Snapshot.class, checker::checkSnapshot)
        .sends(SnapshotArgs.class, (now, args) -> checker.checkSnapshot(now, args.snapshot()));
  }

  private void onSnapshotReceived(Moment now, SnapshotArgs args) {
    if (args.term() >= terms.getOrDefault(now.node(), 0)) {
      recordLoad(now.node(), LoadedSnapshot.fromLeader(now, args));
    }
  }

  private void onRestart(Moment now) {
    loadedSnapshots.remove(now.node());
    terms.remove(now.node());
    recordLoad(now.node(), LoadedSnapshot.fromDisk(now));
  }

  private void recordLoad(String server, LoadedSnapshot loaded) {
    if (loaded.snapshot().lastIncludedIndex() > 0) {
      loadedSnapshots.computeIfAbsent(server, _ -> new ArrayList<>()).add(loaded);
    }
  }

  private void checkSnapshot(Moment now, Snapshot snapshot) {
    int index = snapshot.lastIncludedIndex();
    if (index <= 0) {
      return;
    }
    computeStatesUpTo(now, SnapshotLaws.lastEntry(snapshot));
    if (index >= states.size()) {
      return; // The expected state is unknown.
    }
    List<LoadedSnapshot> loads = loadedSnapshots.getOrDefault(now.node(), List.of());
    if (loads.stream().anyMatch(loaded -> loaded.snapshot().equals(snapshot))) {
      return; // The server didn't create this snapshot, but only saves or forwards it.
    }
    Place last = states.get(index).place();
    if (snapshot.lastIncludedTerm() != last.term()) {
      reportWrongTerm(now, snapshot, last);
      return;
    }
    Optional<String> defect =
        findStateDefect(snapshot).or(() -> findDuplicateTableDefect(snapshot));
    if (defect.isPresent()) {
      reportDefect(now, index, defect.get(), loads);
    } else {
      loadedSnapshots.remove(now.node());
    }
  }

  /**
   * Extends {@link #states} to a snapshot's last entry, as far as the committed entries are known.
   */
  private void computeStatesUpTo(Moment now, Place last) {
    if (last.index() < states.size() && states.get(last.index()).place().equals(last)) {
      return;
    }
    // An entry that followers acknowledged isn't committed if its leader lost it in a crash. So
    // two entries at one index may both seem committed, and the snapshot may name either.
    boolean mayBeCommitted = entries.has(last) && logs.isOnMajority(now, last);
    for (Place place : logs.upTo(mayBeCommitted ? last : logs.lastCommitted(now))) {
      if (place.index() < states.size() && !states.get(place.index()).place().equals(place)) {
        undoFrom(place.index());
      }
      if (place.index() == states.size() && entries.has(place)) {
        apply(place, entries.entry(place));
      }
    }
  }

  private void undoFrom(int index) {
    while (states.size() > index) {
      State undone = states.remove(states.size() - 1);
      if (undone.executed()) {
        executedWrites.remove(List.of(undone.entry().clientId(), undone.entry().opId()));
      }
    }
    text.setLength(states.get(index - 1).length());
  }

  private void apply(Place place, Entry entry) {
    boolean executed =
        !entry.word().isEmpty() && executedWrites.add(List.of(entry.clientId(), entry.opId()));
    text.append(executed ? entry.word() : "");
    int writeCount = states.getLast().writeCount() + (executed ? 1 : 0);
    states.add(new State(place, entry, executed, text.length(), writeCount));
  }

  /** Whether a snapshot's state comes from another lab's state machine. */
  static boolean isOtherLabState(String saved) {
    return saved.startsWith(OTHER_LAB_PREFIX);
  }

  private boolean matches(State expected, String saved) {
    return isOtherLabState(saved)
        ? saved.startsWith(OTHER_LAB_PREFIX + expected.writeCount() + " ")
        : saved.length() == expected.length() && saved.equals(text.substring(0, expected.length()));
  }

  /** Returns a clause that says what is wrong with the snapshot's state, if anything is. */
  private Optional<String> findStateDefect(Snapshot snapshot) {
    State expected = states.get(snapshot.lastIncludedIndex());
    String saved = String.valueOf(snapshot.text());
    if (matches(expected, saved)) {
      return Optional.empty();
    }
    if (isOtherLabState(saved)) {
      return Optional.of("whose state doesn't result from exactly the commands up to that entry");
    }
    if (runsOtherLab) {
      return Optional.of("whose state isn't what machine.save() returns");
    }
    String expectedText = text.substring(0, expected.length());
    return Optional.of(
        "whose state has %s where the committed entries give %s"
            .formatted(
                quoteAtDifference(saved, expectedText), quoteAtDifference(expectedText, saved)));
  }

  /** Returns a clause that says what is wrong with the duplicate table, if anything is. */
  private Optional<String> findDuplicateTableDefect(Snapshot snapshot) {
    List<Answered> table = snapshot.answered() == null ? List.of() : snapshot.answered();
    for (State state : lastWritesByClient(snapshot.lastIncludedIndex()).values()) {
      Entry entry = state.entry();
      List<Answered> rows =
          table.stream().filter(row -> row.clientId() == entry.clientId()).toList();
      // A higher opId is fine, because a later read may replace the row without a log entry.
      if (rows.stream().allMatch(row -> row.opId() < entry.opId())) {
        return Optional.of("whose duplicate table lacks " + describeWrite(entry));
      }
      boolean hasWrongResult =
          !isOtherLabState(snapshot.text())
              && rows.stream()
                  .anyMatch(row ->
                      row.opId() == entry.opId() && !matches(state, String.valueOf(row.text())));
      if (hasWrongResult) {
        return Optional.of(
            "whose result for %s isn't the state right after that write"
                .formatted(describeWrite(entry)));
      }
    }
    return Optional.empty();
  }

  /** The state after each client's last write up to an index, unless the client has read since. */
  private Map<Integer, State> lastWritesByClient(int lastIndex) {
    Map<Integer, State> lastWrites = new TreeMap<>();
    for (State state : states.subList(1, lastIndex + 1)) {
      if (state.executed()) {
        lastWrites.put(state.entry().clientId(), state);
      } else if (state.entry().word().isEmpty()) {
        lastWrites.remove(state.entry().clientId());
      }
    }
    return lastWrites;
  }

  private void reportWrongTerm(Moment now, Snapshot snapshot, Place last) {
    now.cause("{p} has a snapshot up to that entry, with the term %d", snapshot.lastIncludedTerm())
        .label("snapshot of term %d", snapshot.lastIncludedTerm())
        .shows("term")
        .at("new Snapshot")
        .breaks(
            headline(
                    "%s created a snapshot up to entry %d with the term %d",
                    now.node(), snapshot.lastIncludedIndex(), snapshot.lastIncludedTerm())
                .clause("but that entry has the term %d", last.term()),
            entries.sendStep(last));
  }

  private static void reportDefect(
      Moment now, int index, String defect, List<LoadedSnapshot> loads) {
    if (loads.isEmpty()) {
      now.cause("{p} has a snapshot %s", defect)
          .at("new Snapshot")
          .breaksByItself(
              "%s created a snapshot up to entry %d %s.".formatted(now.node(), index, defect));
      return;
    }
    // The server may have corrupted its state when it loaded a snapshot, so show that too.
    LoadedSnapshot lastLoad = loads.getLast();
    now.step("{p} has a snapshot up to entry %d %s", index, defect)
        .breaks(
            headline("%s created a wrong snapshot", now.node())
                .detail(
                    "it %s, and then created a snapshot up to entry %d %s",
                    lastLoad.action(), index, defect),
            lastLoad.moment().step("{p} %s", lastLoad.action()));
  }

  private static String describeWrite(Entry entry) {
    return "the %s with clientId %d and opId %d"
        .formatted(RaftPhrases.describeWrite(entry.word()), entry.clientId(), entry.opId());
  }

  /** Quotes a short excerpt of {@code text}, around its first difference from {@code other}. */
  static String quoteAtDifference(String text, String other) {
    int from =
        Math.max(0, Arrays.mismatch(text.toCharArray(), other.toCharArray()) - EXCERPT_CONTEXT);
    int to = Math.min(text.length(), from + MAX_EXCERPT_LENGTH);
    return '"'
        + (from > 0 ? "…" : "")
        + text.substring(from, to)
        + (to < text.length() ? "…" : "")
        + '"';
  }
}
