package raft.invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.WriteArgs;

/** Invariants on committed entries, from figures 2, 3 and 8 of the Raft paper. */
final class CommitLaws {
  private record Committed(int term, int leaderTerm, Moment since) {}

  private CommitLaws() {}

  /** Only the disk proves that a server kept its entry; otherwise it may have replied too early. */
  static Law conflictingEntry(ServerLogs<List<Integer>> logs, SentEntries entries) {
    return Law.of(
            "conflicting-entry",
            "A server deletes an entry that conflicts with its leader's, and appends the leader's.")
        .from("Raft, figure 2, AppendEntries step 3")
        .shows("committed", "term")
        .asks("What does {p} compare if its log already has an entry at that index?")
        .answers(
            WriteArgs.class,
            (now, write, reply) -> {
              Set<Place> its = logs.entriesOf(RaftLaws.operation(write)).keySet();
              if (!reply.ok() || its.stream().anyMatch(any -> logs.isOnMajority(now, any))) {
                return;
              }
              for (Place place : its) {
                Place other = logs.replacement(now.node(), place).orElse(null);
                if (other != null && entries.isOnDiskInsteadOf(now, place, other)) {
                  now.step("{p} replies to {other} as if its own entry were committed")
                      .label("replies ok")
                      .entry(place.index())
                      .commands(entries.command(place), entries.command(other))
                      .breaks(
                          "%s kept an entry that conflicts with its leader's: its disk has %s instead of %s. Then %1$s replied ok to %s's %s."
                              .formatted(
                                  now.node(),
                                  entries.inFull(place),
                                  entries.inFull(other),
                                  now.other(),
                                  Commands.of(write)),
                          logs.replaced(now.node(), place)
                              .orElseThrow()
                              .cause(
                                  "{p} gets %s from {other}, but its disk keeps the earlier entry",
                                  entries.inFull(other))
                              .label("keeps the earlier entry")
                              .decidedAt(),
                          entries.step(place));
                }
              }
            });
  }

  static Law clientsEntry(ServerLogs<List<Integer>> logs, SentEntries entries) {
    return Law.of(
            "clients-entry",
            "A client gets the result of its own entry, never of another entry at the same index.")
        .from("Raft, section 5.3 and figure 2, Leaders rule 2")
        .shows("term")
        .asks(
            "When that index is committed, how does {p} know that the entry there is still its client's?")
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
              // If the server appended the command again, its bug is an early commit instead.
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
                        entries.inFull(logs.replacement(now.node(), place).orElse(place));
                    String text =
                        "%s replied ok to %s's %s, although its entry conflicts with a later leader's: the command is %s, and %1$s had received %s."
                            .formatted(now.node(), now.other(), Commands.of(write), place, other);
                    logs.replaced(now.node(), place)
                        .ifPresent(
                            since ->
                                now.cause(
                                        "The leader has another entry %d, but {p} replies ok to {other}'s %s",
                                        place.index(), Commands.of(write))
                                    .label("says that it is done")
                                    .entry(place.index())
                                    .commands(write.word())
                                    .at("new WriteReply")
                                    .breaks(
                                        text,
                                        sent.step(
                                            "{p} sends %s's %s as entry %d",
                                            now.other(), Commands.of(write), place.index()),
                                        since.step(
                                            "{p} gets %s from the later leader {other}", other)));
                  });
            });
  }

  static Law ownTerm(ServerLogs<List<Integer>> logs, SentEntries entries, MatchIndex matches) {
    Map<String, Integer> knownCommitIndex = new HashMap<>();
    return Law.of(
            "own-term",
            "A leader commits by counting replicas only for entries of its current term.")
        .from("Raft, figure 2, Leaders rule 4, and figure 8")
        .countsVotes()
        .shows("committed", "term")
        .asks(
            "What could a later leader still do to an entry from an earlier term that is stored on a majority?")
        .receives(
            EntriesArgs.class,
            (now, args) -> knownCommitIndex.merge(now.node(), args.leaderCommit(), Math::max))
        .sendsNew(
            EntriesArgs.class,
            (now, args) -> {
              int index = args.leaderCommit();
              // Each commit is checked once, at the leader that first announces it.
              if (index > knownCommitIndex.getOrDefault(now.node(), 0)
                  && index > logs.committed(now)
                  && index <= logs.onMajority(now)) {
                Place place = logs.at(args.term(), index).orElse(new Place(index, 0));
                Optional<Place> rival =
                    entries.at(index).stream()
                        .filter(its -> its.term() > place.term())
                        .reduce((earlier, later) -> later);
                String other =
                    rival
                        .map(
                            its ->
                                " %s had sent a conflicting %s."
                                    .formatted(entries.first(its).node(), entries.inFull(its)))
                        .orElse("");
                List<Moment> proof =
                    counted(
                        now,
                        matches.confirming(now, args.term(), index),
                        entries.name(place),
                        args.term());
                Stream.concat(Stream.of(place), rival.stream())
                    .filter(entries::has)
                    .map(entries::step)
                    .forEach(proof::add);
                now.step(
                        "{p} announces the commit, although it has no majority for an entry of term %d",
                        args.term())
                    .label("announces the commit")
                    .entry(index)
                    .commands(entries.command(place), rival.map(entries::command).orElse(""))
                    .breaks(
                        "%s announced %s as committed, which is from an earlier term: it had no majority of acknowledgements for an entry of its own term %d.%s"
                            .formatted(now.node(), entries.name(place), args.term(), other),
                        proof.stream().filter(at -> !now.crashedSince(at)).toList());
              }
              knownCommitIndex.merge(now.node(), index, Math::max);
            });
  }

  /** The acknowledgements of an old entry. Any that completes a majority may be the cause. */
  private static List<Moment> counted(Moment now, List<Moment> answers, String word, int term) {
    List<Moment> proof = new ArrayList<>();
    Set<String> from = new TreeSet<>();
    for (Moment answer : answers) {
      from.add(answer.other());
      proof.add(
          from.size() + 1 < now.majority()
              ? answer
              : answer
                  .cause(
                      "In term %d, {p} has acknowledgements of %s from %s: with {p}, that is %d of %d servers",
                      term, word, String.join(", ", from), from.size() + 1, now.servers())
                  .label("has a majority for %s", word)
                  .at(".ok()", ".leaderCommit()"));
    }
    return proof;
  }

  static Law committedStays() {
    Map<Integer, Committed> committed = new HashMap<>();
    return Law.of("committed-stays", "A committed entry is in the log of each later leader.")
        .from("Raft, figure 3, Leader Completeness")
        .shows("committed", "term")
        .asks("Which server both acknowledged the committed entry and voted for {p}?")
        .sendsNew(
            EntriesArgs.class,
            (now, args) -> {
              for (Place place : RaftLaws.piece(args).places()) {
                Committed its = committed.get(place.index());
                if (its == null && place.index() > 0 && place.index() <= args.leaderCommit()) {
                  committed.put(place.index(), new Committed(place.term(), args.term(), now));
                } else if (its != null
                    && its.term() != place.term()
                    && its.leaderTerm() < args.term()) {
                  now.step("In term %d, {p}'s request shows %s instead", args.term(), place)
                      .breaks(
                          "%s contradicts a committed entry as the leader of term %d: its request shows %s, but an entry of term %d had been announced as committed at that index."
                              .formatted(now.node(), args.term(), place, its.term()),
                          its.since()
                              .step(
                                  "{p} announces entry %d of term %d as committed",
                                  place.index(), its.term()));
                }
              }
            });
  }
}
