package raft.invariants;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.Entry;
import raft.api.VoteArgs;

/** Detects a server that acts as if it had an entry that it has neither accepted nor sent. */
final class UnseenEntries {
  private final ServerLogs<List<Integer>> logs;
  private final SentEntries entries;

  /** By server and index: the term of the entry that it last acknowledged or sent there. */
  private final Map<String, Map<Integer, Integer>> shown = new HashMap<>();

  /** By server and term: its first vote request. */
  private final Map<List<Object>, Moment> candidacies = new HashMap<>();

  UnseenEntries(ServerLogs<List<Integer>> logs, SentEntries entries) {
    this.logs = logs;
    this.entries = entries;
  }

  Law hasPrevious() {
    return Law.of(
            "has-previous", "A server rejects AppendEntries if its log lacks the previous entry.")
        .from("Raft, figure 2, AppendEntries step 2")
        .asks("Does {p} compare prevLogIndex and prevLogTerm with its log in every case?")
        .shows("term", "prevLogIndex", "prevLogTerm")
        .sends(
            VoteArgs.class,
            (now, vote) -> candidacies.putIfAbsent(List.of(now.node(), vote.term()), now))
        .sendsNew(EntriesArgs.class, this::shows)
        .answers(EntriesArgs.class, this::answers);
  }

  private void shows(Moment now, EntriesArgs args) {
    int index = args.prevLogIndex();
    for (Entry entry : args.entries()) {
      shown.computeIfAbsent(now.node(), any -> new HashMap<>()).put(++index, entry.term());
    }
  }

  private void answers(Moment now, EntriesArgs args, EntriesReply reply) {
    if (!reply.ok()) {
      // A server may store entries, and still reject because a later term began meanwhile.
      Moment later = candidacies.get(List.of(now.node(), reply.term()));
      if (reply.term() == args.term() || (later != null && now.follows(later))) {
        logs.refused(now, RaftLaws.piece(args));
      }
      return;
    }
    Place previous = new Place(args.prevLogIndex(), args.prevLogTerm());
    if (!logs.hasSeen(now.node(), previous)) {
      String what = args.entries().isEmpty() ? "a heartbeat" : "entries";
      boolean isWrite = entries.has(previous) && !entries.entry(previous).word().isEmpty();
      culprit(now)
          .cause(
              "{p} accepts a request that requires %s, although %s",
              previous, instead(now, previous))
          .label("accepts it anyway")
          .entry(previous.index())
          .decidedAt(".prevLogIndex()", ".prevLogTerm()")
          .breaks(
              "%s accepted %s without having accepted the previous entry: the request requires %s, but %s.%s"
                  .formatted(now.node(), what, previous, instead(now, previous), copies(now)),
              isWrite ? List.of(entries.step(previous)) : List.of());
    }
    shows(now, args);
  }

  /** An entry that a server's disk has more often than any leader had it. */
  private Optional<Entry> appendedAgain(Moment now) {
    List<Entry> log = now.onDisk(Entry.class);
    return log.stream()
        .filter(
            entry ->
                Collections.frequency(log, entry)
                    > Math.max(1, logs.entriesOf(List.of(entry.clientId(), entry.opId())).size()))
        .findFirst();
  }

  private Moment culprit(Moment now) {
    return appendedAgain(now).isPresent() ? now.bug("appended-again") : now;
  }

  /** A sentence about a duplicated entry on the disk; empty if there is none. */
  private String copies(Moment now) {
    return appendedAgain(now)
        .map(
            entry ->
                " Its disk has %d copies of %s."
                    .formatted(
                        Collections.frequency(now.onDisk(Entry.class), entry), Commands.of(entry)))
        .orElse("");
  }

  /** What a server has shown at the index of an entry that it has never seen. */
  private String instead(Moment now, Place place) {
    Integer term = shown.getOrDefault(now.node(), Map.of()).get(place.index());
    if (term != null) {
      return "the last entry %d that it has accepted or sent is of term %d"
          .formatted(place.index(), term);
    }
    // A snapshot may have covered another entry at that index.
    return entries.at(place.index()).stream().anyMatch(other -> logs.hasSeen(now.node(), other))
        ? "it has never accepted or sent that entry"
        : "it has never accepted or sent an entry " + place.index();
  }

  Law ownLog() {
    Set<List<Object>> won = new HashSet<>();
    return Law.of(
            "own-log",
            "A candidate's vote request carries the index and the term of its last log entry.")
        .from("Raft, figure 2, RequestVote")
        .asks("Where does {p} take lastLogIndex and lastLogTerm from, and what is in its log?")
        .shows("term", "lastLogIndex", "lastLogTerm")
        // A leader may have entries that it never sent. Here one vote counts as having led.
        .receivesAnswer(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (reply.ok() && !now.other().equals(now.node())) {
                won.add(List.of(now.node(), vote.term()));
              }
            })
        .sends(
            VoteArgs.class,
            (now, vote) -> {
              Place end = LogLaws.end(vote);
              if (end.index() == 0 && end.term() > 0) {
                now.cause(
                        "{p}'s lastLogIndex is 0, so its lastLogTerm must be 0, but it asks for votes with %d",
                        end.term())
                    .label("claims an entry of term %d", end.term())
                    .at("new VoteArgs")
                    .breaksByItself(
                        "%s sent %d as its lastLogTerm, although its lastLogIndex is 0."
                            .formatted(now.node(), end.term()));
              } else if (!logs.hasSeen(now.node(), end)
                  && !won.contains(List.of(now.node(), end.term()))) {
                claimsUnseen(now, end);
              }
            });
  }

  /** Also shows the server's last acknowledgement, because its log may have grown too long then. */
  private void claimsUnseen(Moment now, Place end) {
    String sentence =
        "%s's RequestVote says that its log ends with %s, although %s.%s"
            .formatted(now.node(), end, instead(now, end), copies(now));
    Held held = logs.heldBy(now.node());
    List<Moment> proof = new ArrayList<>();
    if (held != null
        && held.isAcknowledged()
        && end.index() > logs.latestSeenBy(now.node()).index()) {
      proof.add(
          held.since()
              .step("{p} acknowledges %s", held.last())
              .label(Commands.shows(held, held.last())));
    }
    Moment claim =
        culprit(now)
            .step("{p}'s RequestVote says that its log ends with %s", end)
            .label(Commands.claims(end));
    SavedLog saved = SavedLog.of(now, entries).filter(log -> log.endsWith(end)).orElse(null);
    if (saved != null) {
      proof.add(saved.cause());
      claim
          .asks(
              "At which indexes does {p} store the entries of a request, and how does it compute lastLogIndex from its log?")
          .shows("lastLogIndex")
          .breaks(sentence + (copies(now).isEmpty() ? saved.sentence() : ""), proof);
    } else if (proof.isEmpty()) {
      culprit(now).breaksByItself(sentence);
    } else {
      claim.breaks(sentence, proof);
    }
  }
}
