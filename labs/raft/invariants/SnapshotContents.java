package raft.invariants;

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

/** Invariants that compare a snapshot with the committed entries and with the server's replies. */
final class SnapshotContents {
  /**
   * The prefix of the saved state when another lab's service runs on Raft. The number of executed
   * commands follows it.
   */
  private static final String OF_MACHINE = "\n";

  /** The state after a committed entry: the string's length and the number of executed writes. */
  private record After(Place place, Entry entry, boolean counts, int length, int words) {}

  /** A snapshot that a server took from a leader, or found on its disk after a crash. */
  private record Taken(Snapshot snapshot, String how, Moment since) {}

  private final ServerLogs<List<Integer>> logs;
  private final SentEntries entries;

  /** The state after each committed entry, by log index. */
  private final List<After> states =
      new ArrayList<>(List.of(new After(new Place(0, 0), new Entry(0, "", 0, 0), false, 0, 0)));

  private final StringBuilder text = new StringBuilder();
  private final Set<List<Integer>> done = new HashSet<>();

  /**
   * By server: the snapshots that it has received or loaded since it last created a correct one.
   */
  private final Map<String, List<Taken>> taken = new HashMap<>();

  /** By server: the term of its latest reply since it started. It rejects earlier leaders. */
  private final Map<String, Integer> terms = new HashMap<>();

  /** True once replies show that the servers run another lab's state machine. */
  private boolean onMachine;

  private SnapshotContents(ServerLogs<List<Integer>> logs, SentEntries entries) {
    this.logs = logs;
    this.entries = entries;
  }

  static Law state(ServerLogs<List<Integer>> logs, SentEntries entries) {
    SnapshotContents all = new SnapshotContents(logs, entries);
    return Law.of(
            "snapshot-state",
            "A snapshot holds the state machine's state and the duplicate table: each"
                + " client's latest operation and its result.")
        .from("Raft, section 7 and figure 12")
        .asks(
            "Does {p}'s snapshot hold all of its state, including the duplicate table, as of the snapshot's last entry?")
        .answers(VoteArgs.class, (now, args, reply) -> all.terms.put(now.node(), reply.term()))
        .answers(EntriesArgs.class, (now, args, reply) -> all.terms.put(now.node(), reply.term()))
        .answers(SnapshotArgs.class, (now, args, reply) -> all.terms.put(now.node(), reply.term()))
        .receives(
            SnapshotArgs.class,
            (now, args) -> {
              if (args.term() >= all.terms.getOrDefault(now.node(), 0)) {
                all.takes(now.node(), got(now, args));
              }
            })
        .restarts(
            now -> {
              all.taken.remove(now.node());
              all.terms.remove(now.node());
              all.takes(now.node(), found(now));
            })
        .answers(
            WriteArgs.class, (now, write, reply) -> all.onMachine |= RaftLaws.isOfMachine(reply))
        .writes(Snapshot.class, all::judge)
        .sends(SnapshotArgs.class, (now, args) -> all.judge(now, args.snapshot()));
  }

  private static Taken got(Moment now, SnapshotArgs args) {
    String how = "received %s's snapshot up to entry %d";
    return new Taken(
        args.snapshot(), how.formatted(now.other(), args.snapshot().lastIncludedIndex()), now);
  }

  private static Taken found(Moment now) {
    Snapshot snapshot = SnapshotLaws.onDisk(now);
    String how =
        "restarted with a snapshot up to entry %d on its disk"
            .formatted(snapshot.lastIncludedIndex());
    return new Taken(snapshot, how, now);
  }

  private void takes(String server, Taken its) {
    if (its.snapshot().lastIncludedIndex() > 0) {
      taken.computeIfAbsent(server, any -> new ArrayList<>()).add(its);
    }
  }

  /** Applies the committed entries; false if messages haven't shown all that a snapshot covers. */
  private boolean knows(Moment now, Place last) {
    int index = last.index();
    if (index > 0 && (index >= states.size() || !states.get(index).place().equals(last))) {
      // An entry that followers acknowledged isn't committed if its leader lost it in a crash. So
      // two entries at one index may both seem committed, and the snapshot may name either.
      boolean plausible = entries.has(last) && logs.isOnMajority(now, last);
      for (Place place : logs.upTo(plausible ? last : logs.lastCommitted(now))) {
        if (place.index() < states.size() && !states.get(place.index()).place().equals(place)) {
          undoFrom(place.index());
        }
        if (place.index() == states.size() && entries.has(place)) {
          apply(place, entries.entry(place));
        }
      }
    }
    return index > 0 && index < states.size();
  }

  private void undoFrom(int index) {
    while (states.size() > index) {
      After undone = states.remove(states.size() - 1);
      if (undone.counts()) {
        done.remove(List.of(undone.entry().clientId(), undone.entry().opId()));
      }
    }
    text.setLength(states.get(index - 1).length());
  }

  private void apply(Place place, Entry entry) {
    boolean counts = !entry.word().isEmpty() && done.add(List.of(entry.clientId(), entry.opId()));
    text.append(counts ? entry.word() : "");
    int words = states.get(states.size() - 1).words() + (counts ? 1 : 0);
    states.add(new After(place, entry, counts, text.length(), words));
  }

  private void judge(Moment now, Snapshot snapshot) {
    int index = snapshot.lastIncludedIndex();
    List<Taken> before = taken.getOrDefault(now.node(), List.of());
    if (!knows(now, new Place(index, snapshot.lastIncludedTerm()))
        || before.stream().anyMatch(its -> its.snapshot().equals(snapshot))) {
      return;
    }
    String made = "%s created a snapshot up to entry %d ".formatted(now.node(), index);
    Place last = states.get(index).place();
    if (snapshot.lastIncludedTerm() != last.term()) {
      now.cause(
              "{p} has a snapshot up to that entry, with the term %d", snapshot.lastIncludedTerm())
          .label("snapshot of term %d", snapshot.lastIncludedTerm())
          .shows("term")
          .at("new Snapshot")
          .breaks(
              made
                  + "with the term %d, but that entry has the term %d."
                      .formatted(snapshot.lastIncludedTerm(), last.term()),
              entries.step(last));
      return;
    }
    Optional<String> wrong = wrongState(snapshot).or(() -> wrongDuplicateTable(snapshot));
    if (wrong.isEmpty()) {
      taken.remove(now.node());
    } else if (before.isEmpty()) {
      now.cause("{p} has a snapshot %s", wrong.get())
          .at("new Snapshot")
          .breaksByItself(made + wrong.get() + ".");
    } else {
      // Its state was right until then, so that is where to look.
      Taken since = before.get(before.size() - 1);
      now.step("{p} has a snapshot up to entry %d %s", index, wrong.get())
          .breaks(
              "%s created a wrong snapshot: it %s, and then created a snapshot up to entry %d %s."
                  .formatted(now.node(), since.how(), index, wrong.get()),
              since.since().step("{p} %s", since.how()));
    }
  }

  private boolean isAfter(int index, String saved) {
    After state = states.get(index);
    return saved.startsWith(OF_MACHINE)
        ? saved.startsWith(OF_MACHINE + state.words() + " ")
        : saved.length() == state.length() && saved.equals(text.substring(0, state.length()));
  }

  private Optional<String> wrongState(Snapshot snapshot) {
    int index = snapshot.lastIncludedIndex();
    String saved = String.valueOf(snapshot.text());
    if (isAfter(index, saved)) {
      return Optional.empty();
    }
    String right = text.substring(0, states.get(index).length());
    if (saved.startsWith(OF_MACHINE)) {
      return Optional.of("whose state doesn't result from exactly the commands up to that entry");
    } else if (onMachine) {
      return Optional.of("whose state isn't what machine.save() returns");
    }
    int from = difference(saved, right);
    return Optional.of(
        "whose state has %s where the committed entries give %s"
            .formatted(quoted(saved, from), quoted(right, from)));
  }

  /** An index shortly before the first difference between two strings. */
  private static int difference(String one, String other) {
    return Math.max(0, Arrays.mismatch(one.toCharArray(), other.toCharArray()) - 4);
  }

  /** A short quoted excerpt of a string. */
  private static String quoted(String text, int from) {
    int to = Math.min(text.length(), from + 14);
    return '"'
        + (from > 0 ? "…" : "")
        + text.substring(from, to)
        + (to < text.length() ? "…" : "")
        + '"';
  }

  /**
   * Checks the duplicate table. A later read may replace a client's write there without an entry.
   */
  private Optional<String> wrongDuplicateTable(Snapshot snapshot) {
    Map<Integer, After> latest = new TreeMap<>();
    for (After state : states.subList(1, snapshot.lastIncludedIndex() + 1)) {
      if (state.counts()) {
        latest.put(state.entry().clientId(), state);
      } else if (state.entry().word().isEmpty()) {
        latest.remove(state.entry().clientId());
      }
    }
    List<Answered> all = snapshot.answered() == null ? List.of() : snapshot.answered();
    for (After state : latest.values()) {
      Entry entry = state.entry();
      String word =
          "the %s with clientId %d and opId %d"
              .formatted(Commands.write(entry.word()), entry.clientId(), entry.opId());
      List<Answered> its = all.stream().filter(one -> one.clientId() == entry.clientId()).toList();
      if (its.stream().allMatch(one -> one.opId() < entry.opId())) {
        return Optional.of("whose duplicate table lacks " + word);
      } else if (!snapshot.text().startsWith(OF_MACHINE)
          && its.stream()
              .anyMatch(
                  one ->
                      one.opId() == entry.opId()
                          && !isAfter(state.place().index(), String.valueOf(one.text())))) {
        return Optional.of(
            "whose result for %s isn't the state right after that write".formatted(word));
      }
    }
    return Optional.empty();
  }

  /** A server's next reply to a client shows whether it restored its state from the snapshot. */
  static Law restored() {
    Map<String, Taken> latest = new HashMap<>();
    Map<Integer, Integer> asked = new HashMap<>(); // by client: its latest operation
    return Law.of(
            "snapshot-restored",
            "A server restores its state from the snapshot after a restart, and after it installs a leader's snapshot.")
        .from("Raft, figure 13, InstallSnapshot step 8")
        .asks("Which of {p}'s fields does the snapshot cover, and which line sets them?")
        .sends(
            WriteArgs.class, (now, write) -> asked.merge(write.clientId(), write.opId(), Math::max))
        .restarts(now -> latest.put(now.node(), found(now)))
        .answers(
            SnapshotArgs.class,
            (now, args, reply) -> {
              // A deposed leader may send a snapshot that the server already has.
              Taken had = latest.get(now.node());
              boolean rejected =
                  reply.term() > args.term()
                      && had != null
                      && had.snapshot().equals(args.snapshot());
              if (!rejected && SnapshotLaws.onDisk(now).equals(args.snapshot())) {
                latest.put(now.node(), got(now, args));
              }
            })
        .answers(
            WriteArgs.class,
            (now, write, reply) -> {
              Taken its = latest.get(now.node());
              if (its == null || !reply.ok() || reply.text() == null || !now.follows(its.since())) {
                return;
              }
              String saved = its.snapshot().text();
              if (!write.word().isEmpty()
                  && write.opId() == asked.getOrDefault(write.clientId(), 0)
                  && its.snapshot().answered().stream()
                      .anyMatch(
                          done ->
                              done.clientId() == write.clientId()
                                  && done.opId() == write.opId()
                                  && !reply.text().equals(done.text()))) {
                now.step("{p} answered {other} with a different result")
                    .breaks(
                        "{p}'s reply contradicts its snapshot: %s %s. That snapshot records %s's %s as executed, but %1$s didn't return the recorded result."
                            .formatted(now.node(), its.how(), now.other(), Commands.of(write)),
                        its.since()
                            .cause(
                                "{p} %s; the snapshot records the %s as executed",
                                its.how(), Commands.of(write))
                            .label("snapshot has the result")
                            .involves(its.since().other())
                            .entry(its.snapshot().lastIncludedIndex())
                            .commands(write.word())
                            .at(".answered()"));
              } else if (!saved.startsWith(OF_MACHINE)
                  && !reply.text().startsWith(saved)
                  && !saved.startsWith(reply.text())) {
                int from = difference(saved, reply.text());
                now.step("{p} answered {other} with %s", quoted(reply.text(), from))
                    .breaks(
                        "{p}'s reply contradicts its snapshot: %s %s. That snapshot's state is %s, but %1$s then answered %s with %s."
                            .formatted(
                                now.node(),
                                its.how(),
                                quoted(saved, from),
                                now.other(),
                                quoted(reply.text(), from)),
                        its.since()
                            .step(
                                "{p} %s; the snapshot's state is %s",
                                its.how(), quoted(saved, from))
                            .label("has this snapshot")
                            .involves(its.since().other()));
              }
            });
  }
}
