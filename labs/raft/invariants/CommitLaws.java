package raft.invariants;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.WriteArgs;

/** The rules of the paper's figures 2, 3 and 8 about committed entries. */
final class CommitLaws {
  private record Committed(int term, int leaderTerm, Moment since) {}

  private CommitLaws() {}

  /** Notes each entry that a message holds. */
  static void read(EntriesArgs args, Map<Place, Entry> entries) {
    int index = args.prevLogIndex();
    for (Entry entry : args.entries()) {
      entries.put(new Place(++index, entry.term()), entry);
    }
  }

  /** The latest entry that some server has in the place of another one. */
  private static Optional<Place> rival(Place place, Map<Place, Entry> entries) {
    return entries.keySet().stream()
        .filter(other -> other.index() == place.index() && other.term() > place.term())
        .max(Comparator.comparing(Place::term));
  }

  private static String word(Entry entry) {
    return '"' + entry.word() + '"';
  }

  static String word(WriteArgs write) {
    return write.word().isEmpty() ? "read" : '"' + write.word() + '"';
  }

  /** The word that a client wrote, or else the entry's number. */
  static String word(Place place, Map<Place, Entry> entries) {
    return Optional.ofNullable(entries.get(place))
        .filter(entry -> !entry.word().isEmpty())
        .map(CommitLaws::word)
        .orElse("entry " + place.index());
  }

  /** Only its disk shows that a server has kept its entry: else it may have answered too soon. */
  static Law conflictingEntry(ServerLogs<List<Integer>> logs) {
    Map<Place, Entry> entries = new HashMap<>();
    return Law.of(
            "conflicting-entry",
            "A server deletes an entry that conflicts with its leader's, and appends the leader's.")
        .from("Raft, figure 2, AppendEntries step 3")
        .asks("What does {p} compare if its log already has an entry at that index?")
        .sendsNew(EntriesArgs.class, (now, args) -> read(args, entries))
        .answers(
            WriteArgs.class,
            (now, write, reply) -> {
              Set<Place> its = logs.entriesOf(RaftLaws.operation(write)).keySet();
              for (Place place : its) {
                Entry own = entries.get(place);
                Entry leaders = rival(place, entries).map(entries::get).orElse(null);
                Moment since = logs.replaced(now.node(), place).orElse(null);
                if (reply.ok()
                    && own != null
                    && leaders != null
                    && since != null
                    && its.stream().noneMatch(any -> logs.isOnMajority(now, any))
                    && now.hasOnDisk(own)
                    && !now.hasOnDisk(leaders)
                    && place.index() > SnapshotLaws.onDisk(now).lastIncludedIndex()) {
                  now.step("{p} replies to {other} as if its own entry were committed")
                      .label("answers without %s", word(leaders))
                      .breaks(
                          "%s kept an entry that conflicts with its leader's: %s instead of %s's %s. Then %1$s answered %5$s as if %2$s were committed."
                              .formatted(
                                  now.node(),
                                  own.word().isEmpty() ? "its read" : word(own),
                                  since.other(),
                                  word(leaders),
                                  now.other()),
                          since
                              .cause(
                                  "{p} gets {other}'s %s as entry %d, but keeps its own entry",
                                  word(leaders), place.index())
                              .label("keeps its own entry")
                              .decidedAt(),
                          requireNonNull(logs.entriesOf(RaftLaws.operation(write)).get(place))
                              .step("{p} adds %s's %s as %s", now.other(), word(write), place)
                              .label("adds entry %d", place.index()));
                }
              }
            });
  }

  static Law clientsEntry(ServerLogs<List<Integer>> logs) {
    Map<Place, Entry> entries = new HashMap<>();
    return Law.of(
            "clients-entry",
            "A client gets the result of its own entry, never of another entry at the same index.")
        .from("Raft, section 5.3 and figure 2, Leaders bullet 2")
        .asks(
            "When that index is committed, how does {p} know that the entry there is still its client's?")
        .receives(EntriesArgs.class, (now, args) -> read(args, entries))
        .answers(
            WriteArgs.class,
            (now, write, reply) -> {
              Map<Place, Moment> its = logs.entriesOf(RaftLaws.operation(write));
              // A leader may serve a read without an entry, also one whose entry was replaced.
              if (!reply.ok()
                  || write.word().isEmpty()
                  || its.keySet().stream().anyMatch(place -> logs.isOnMajority(now, place))) {
                return;
              }
              // A server that has added the word again has committed that entry too early.
              if (its.entrySet().stream()
                  .anyMatch(
                      added ->
                          added.getValue().node().equals(now.node())
                              && logs.replaced(now.node(), added.getKey()).isEmpty())) {
                return;
              }
              its.forEach(
                  (place, sent) -> {
                    String other =
                        rival(place, entries)
                            .map(latest -> word(requireNonNull(entries.get(latest))))
                            .orElse("another entry");
                    String text =
                        "%s replied ok to %s's %s, although that entry had been replaced: entry %d of a later leader is %s."
                            .formatted(now.node(), now.other(), word(write), place.index(), other);
                    logs.replaced(now.node(), place)
                        .ifPresent(
                            since ->
                                now.cause(
                                        "Entry %d was replaced, but {p} replies ok to {other}'s %s",
                                        place.index(), word(write))
                                    .label("says that %s is done", word(write))
                                    .at("new WriteReply")
                                    .breaks(
                                        text,
                                        sent.step(
                                            "{p} adds %s's %s as entry %d",
                                            now.other(), word(write), place.index()),
                                        since.step(
                                            "The new leader {other} replaces it with %s", other)));
                  });
            });
  }

  static Law ownTerm(ServerLogs<List<Integer>> logs, MatchIndex matches) {
    Map<Place, Entry> entries = new HashMap<>();
    Map<Place, Moment> first = new HashMap<>();
    Map<String, Integer> told = new HashMap<>();
    return Law.of(
            "own-term",
            "A leader commits by counting replicas only for entries of its current term.")
        .from("Raft, figure 2, Leaders bullet 4, and figure 8")
        .asks(
            "What could a later leader still do to an entry from an earlier term that is stored on a majority?")
        .receives(
            EntriesArgs.class,
            (now, args) -> told.merge(now.node(), args.leaderCommit(), Math::max))
        .sendsNew(
            EntriesArgs.class,
            (now, args) -> {
              read(args, entries);
              RaftLaws.piece(args).places().forEach(at -> first.putIfAbsent(at, now));
              int index = args.leaderCommit();
              // Each commit is judged once, at the leader that first tells of it.
              if (index > told.getOrDefault(now.node(), 0)
                  && index > logs.committed(now)
                  && index <= logs.onMajority(now)) {
                Place place = logs.at(args.term(), index).orElse(new Place(index, 0));
                String other =
                    rival(place, entries)
                        .map(
                            its ->
                                "%s has %s from term %d at the same index, so %1$s could still be elected and"
                                    .formatted(
                                        requireNonNull(first.get(its)).node(),
                                        word(requireNonNull(entries.get(its))),
                                        its.term()))
                        .orElse("an entry of a later term could still");
                List<Moment> proof =
                    counted(
                        now,
                        matches.confirming(now, args.term(), index),
                        word(place, entries),
                        args.term());
                Stream.concat(Stream.of(place), rival(place, entries).stream())
                    .filter(first::containsKey)
                    .map(
                        its ->
                            requireNonNull(first.get(its))
                                .step("{p} adds %s in term %d", word(its, entries), its.term()))
                    .forEach(proof::add);
                now.step(
                        "{p} announces the commit, but %s may still replace that entry",
                        rival(place, entries)
                            .map(its -> word(its, entries))
                            .orElse("a later entry"))
                    .label("announces the commit")
                    .breaks(
                        "%s committed %s, an entry from an earlier term: no entry of its own term %d was on a majority, and %s replace it."
                            .formatted(now.node(), word(place, entries), args.term(), other),
                        proof.stream().filter(at -> !now.crashedSince(at)).toList());
              }
              told.merge(now.node(), index, Math::max);
            });
  }

  /** The answers that make a majority for an old entry: the leader commits it at the last one. */
  private static List<Moment> counted(Moment now, List<Moment> answers, String word, int term) {
    List<Moment> proof = new ArrayList<>(answers.stream().limit(now.majority() - 1).toList());
    Moment last = proof.isEmpty() ? now : proof.get(proof.size() - 1);
    proof.add(
        last.cause(
                "In term %d, {p} counts %d of %d replicas of %s, and commits it",
                term, proof.size() + 1, now.servers(), word)
            .label("commits %s", word));
    return proof;
  }

  static Law committedStays() {
    Map<Integer, Committed> committed = new HashMap<>();
    return Law.of("committed-stays", "A committed entry is in the log of each later leader.")
        .from("Raft, figure 3, Leader Completeness")
        .asks("Which server both acknowledged the committed entry and voted for {p}?")
        .sendsNew(
            EntriesArgs.class,
            (now, args) -> {
              for (Place place : RaftLaws.piece(args).places()) {
                Committed its = committed.get(place.index());
                if (its == null && place.index() <= args.leaderCommit()) {
                  committed.put(place.index(), new Committed(place.term(), args.term(), now));
                } else if (its != null
                    && its.term() != place.term()
                    && its.leaderTerm() < args.term()) {
                  now.step("{p} leads term %d with %s instead", args.term(), place)
                      .breaks(
                          "%s leads term %d without a committed entry: it has %s, but the entry committed at that index is of term %d."
                              .formatted(now.node(), args.term(), place, its.term()),
                          its.since()
                              .step("{p} commits entry %d of term %d", place.index(), its.term()));
                }
              }
            });
  }
}
