package raft.invariants;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.VoteArgs;

/** The rules of the paper's figures 2 and 3 about the entries in servers' logs. */
final class LogLaws {
  /** A message of the same leader that ends before the last entry that a server has. */
  private record Shorter(int end, Moment since) {}

  /** An entry with what Log Matching says of it. */
  private record Linked(Place place, Entry entry, int termBefore) {
    @Override
    public String toString() {
      return "%s with clientId %d and opId %d, after an entry of term %d"
          .formatted(Commands.inFull(place, entry), entry.clientId(), entry.opId(), termBefore);
    }
  }

  private LogLaws() {}

  static Place end(VoteArgs vote) {
    return new Place(vote.lastLogIndex(), vote.lastLogTerm());
  }

  static Law logMatching() {
    return Law.of(
            "log-matching",
            "If two entries have the same index and term, they are identical, and so are all preceding entries.")
        .from("Raft, figure 3, Log Matching")
        .asks(
            "Which server may create entries of this term, and may it create two at the same index?")
        .sendsNew(
            EntriesArgs.class,
            (now, args) -> {
              int before = args.prevLogTerm();
              int index = args.prevLogIndex();
              for (Entry entry : args.entries()) {
                Place place = new Place(++index, entry.term());
                if (entry.term() < before && index > args.prevLogIndex() + 1) {
                  keptRest(now)
                      .breaksByItself(
                          "%s sent %s after %s, but terms never decrease along a log."
                              .formatted(now.node(), place, new Place(index - 1, before)));
                }
                now.step("{p} sends %s", place)
                    .mustStay(
                        place,
                        new Linked(place, entry, before),
                        "{p} sent {new}, but a leader had sent {old}.");
                before = entry.term();
              }
            });
  }

  static Law hasPrevious(ServerLogs<List<Integer>> logs) {
    Map<List<Object>, Moment> stood = new HashMap<>();
    Map<Place, Origin> origins = new HashMap<>();
    return Law.of(
            "has-previous", "A server rejects AppendEntries if its log lacks the previous entry.")
        .from("Raft, figure 2, AppendEntries step 2")
        .asks("Does {p} compare prevLogIndex and prevLogTerm with its log in every case?")
        .sends(
            VoteArgs.class, (now, vote) -> stood.putIfAbsent(List.of(now.node(), vote.term()), now))
        .sendsNew(EntriesArgs.class, (now, args) -> noteOrigins(origins, now, args))
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> {
              Place previous = new Place(args.prevLogIndex(), args.prevLogTerm());
              if (reply.ok() && !logs.hasSeen(now.node(), previous)) {
                String what = args.entries().isEmpty() ? "a heartbeat" : "entries";
                Origin origin = origins.get(previous);
                culprit(logs, now)
                    .cause(
                        "{p} accepts a request that requires %s, although %s",
                        previous, instead(logs, now, previous))
                    .label("accepts without that entry")
                    .decidedAt(".prevLogIndex()", ".prevLogTerm()")
                    .breaks(
                        "%s accepted %s without the previous entry: the request requires %s, but %s.%s"
                            .formatted(
                                now.node(),
                                what,
                                previous,
                                instead(logs, now, previous),
                                copies(logs, now)),
                        origin == null
                            ? List.of()
                            : List.of(
                                origin
                                    .sent()
                                    .step("{p} has %s", Commands.inFull(previous, origin.entry()))
                                    .label("has %s", previous)));
              }
              // A server may store entries, and say no because a later term has begun meanwhile.
              Moment later = stood.get(List.of(now.node(), reply.term()));
              if (!reply.ok()
                  && (reply.term() == args.term() || (later != null && now.follows(later)))) {
                logs.refused(now, RaftLaws.piece(args));
              }
            });
  }

  /** The message that first carries an entry. */
  private record Origin(Moment sent, Entry entry) {}

  private static void noteOrigins(Map<Place, Origin> origins, Moment now, EntriesArgs args) {
    int index = args.prevLogIndex();
    for (Entry entry : args.entries()) {
      Place place = new Place(++index, entry.term());
      if (!entry.word().isEmpty()) {
        origins.computeIfAbsent(place, first -> new Origin(now, entry));
      }
    }
  }

  /** An entry that a server's disk has more often than any leader had it. */
  private static Optional<Entry> appendedAgain(ServerLogs<List<Integer>> logs, Moment now) {
    List<Entry> log = now.onDisk(Entry.class);
    return log.stream()
        .filter(
            entry ->
                Collections.frequency(log, entry)
                    > Math.max(1, logs.entriesOf(List.of(entry.clientId(), entry.opId())).size()))
        .findFirst();
  }

  private static Moment culprit(ServerLogs<List<Integer>> logs, Moment now) {
    return appendedAgain(logs, now).isPresent() ? now.bug("appended-again") : now;
  }

  /** A sentence about such an entry, or empty. */
  private static String copies(ServerLogs<List<Integer>> logs, Moment now) {
    return appendedAgain(logs, now)
        .map(
            entry ->
                " Its disk has %d copies of %s."
                    .formatted(
                        Collections.frequency(now.onDisk(Entry.class), entry), Commands.of(entry)))
        .orElse("");
  }

  /** The entry that a server has in the place of one that it has never seen. */
  private static String instead(ServerLogs<List<Integer>> logs, Moment now, Place place) {
    return IntStream.rangeClosed(0, Math.max(place.term(), logs.latestSeenBy(now.node()).term()))
        .filter(term -> logs.hasSeen(now.node(), new Place(place.index(), term)))
        .mapToObj(
            term ->
                "the last entry %d that it has accepted or sent is of term %d"
                    .formatted(place.index(), term))
        .reduce((earlier, later) -> later)
        .orElse("it has never accepted or sent an entry " + place.index());
  }

  static Law ownLog(ServerLogs<List<Integer>> logs) {
    Set<List<Object>> won = new HashSet<>();
    return Law.of(
            "own-log",
            "A candidate's vote request carries the index and the term of its last log entry.")
        .from("Raft, figure 2, RequestVote")
        .asks("Where does {p} take lastLogIndex and lastLogTerm from, and what is in its log?")
        // A leader may have entries that it has sent nobody; one vote is as much as that needs
        // here.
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
              Place end = end(vote);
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
                claimsUnseen(logs, now, end);
              }
            });
  }

  /** A log that is too long may have grown when the server last took entries, so that is shown. */
  private static void claimsUnseen(ServerLogs<List<Integer>> logs, Moment now, Place end) {
    String sentence =
        "%s's RequestVote says that its log ends with %s, although %s.%s"
            .formatted(now.node(), end, instead(logs, now, end), copies(logs, now));
    Held held = logs.heldBy(now.node());
    if (held == null
        || !held.isAcknowledged()
        || end.index() <= logs.latestSeenBy(now.node()).index()) {
      culprit(logs, now).breaksByItself(sentence);
      return;
    }
    culprit(logs, now)
        .step("{p} asks for votes with a log that ends with %s", end)
        .label("claims %s", end)
        .breaks(
            sentence,
            held.since().step("{p} acknowledges %s", held.last()).label("has %s", held.last()));
  }

  static Law keepsEntries(ServerLogs<List<Integer>> logs) {
    Map<Place, Entry> entries = new HashMap<>();
    Map<String, Shorter> shorter = new HashMap<>();
    return Law.of(
            "keeps-entries",
            "A server keeps the entries that it has acknowledged, until a later leader replaces"
                + " them.")
        .from("Raft, figure 2, AppendEntries steps 3 and 4, and persistent state")
        .asks(
            "At which index does {p} store an entry that it acknowledges, how does it look that entry up, and what may remove it?")
        .sendsNew(EntriesArgs.class, (now, args) -> CommitLaws.read(args, entries))
        .receives(
            EntriesArgs.class,
            (now, args) -> {
              Held its = logs.heldBy(now.node());
              int end = args.prevLogIndex() + args.entries().size();
              Shorter before = shorter.get(now.node());
              if (its != null
                  && its.leaderTerm() == args.term()
                  && end < its.last().index()
                  && (before == null || !before.since().follows(its.since()))) {
                shorter.put(now.node(), new Shorter(end, now));
              }
            })
        .restarts(now -> shorter.remove(now.node()))
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> {
              Held its = logs.heldBy(now.node());
              Place previous = new Place(args.prevLogIndex(), args.prevLogTerm());
              if (!reply.ok()
                  && reply.term() == args.term()
                  && its != null
                  && (its.last().equals(previous)
                      || (its.leaderTerm() == args.term()
                          && its.last().index() >= previous.index()))
                  && now.follows(its.since())) {
                String entry = Commands.at(previous, entries);
                Shorter cut = shorter.get(now.node());
                if (keptOwn(now, logs, entries, its)) {
                  return;
                } else if (cut != null
                    && cut.since().follows(its.since())
                    && cut.end() < previous.index()) {
                  Moment first = logs.evidence(args.term(), previous.index()).get(0);
                  cuts(now, its, entry, cut.since(), first.follows(cut.since().sent()));
                } else {
                  denies(now, its, entry, "rejected prevLogIndex " + previous.index());
                }
              }
            })
        .sends(
            VoteArgs.class,
            (now, vote) -> {
              Held its = logs.heldBy(now.node());
              if (its != null && its.leaderTerm() < vote.term() && end(vote).isBehind(its.last())) {
                String log = Commands.end(end(vote));
                String entry = Commands.at(its.last(), entries);
                Entry last = entries.get(its.last());
                if (keptOwn(now, logs, entries, its)) {
                  return;
                } else if (vote.lastLogIndex() > its.last().index()) {
                  keptRest(now)
                      .step("{p} is a candidate with a log that %s", log)
                      .breaks(
                          "%s's RequestVote says that its log %s, although it had %s: terms never decrease along a log."
                              .formatted(now.node(), log, Commands.shown(its)),
                          its.since().step("{p} %s", Commands.shown(its)));
                } else if (last != null && now.hasOnDisk(last) && !now.crashedSince(its.since())) {
                  now.step("{p}'s RequestVote says that its log %s", log)
                      .breaks(
                          "%s's RequestVote says that its log %s, although it has %s on its disk."
                              .formatted(now.node(), log, its.last()),
                          its.since().step("{p} has %s", its.last()));
                } else {
                  denies(now, its, entry, "said in RequestVote that its log " + log);
                }
              }
            });
  }

  /** Terms never fall along a log, unless a server has replaced an entry in its middle. */
  private static Moment keptRest(Moment now) {
    return now.bug("kept-old-entries")
        .asks(
            "Where do the terms of these entries come from? When {p} replaces an entry, what happens to the entries after it?");
  }

  /** Reports a server whose disk still has an entry that its leader's should have replaced. */
  private static boolean keptOwn(
      Moment now, ServerLogs<List<Integer>> logs, Map<Place, Entry> entries, Held its) {
    for (Place leaders : logs.of(its.leaderTerm())) {
      for (int term = 1; term < leaders.term() && leaders.index() <= its.last().index(); term++) {
        Entry own = entries.get(new Place(leaders.index(), term));
        Entry wanted = entries.get(leaders);
        if (own != null
            && wanted != null
            && now.hasOnDisk(own)
            && !now.hasOnDisk(wanted)
            && leaders.index() > SnapshotLaws.onDisk(now).lastIncludedIndex()) {
          String old = Commands.inFull(new Place(leaders.index(), term), own);
          String acknowledged = Commands.inFull(leaders, wanted);
          now.step("{p}'s disk still has %s", old)
              .breaks(
                  "%s's disk has an entry that conflicts with its leader's: %s instead of %s, although %1$s had %s."
                      .formatted(now.node(), old, acknowledged, Commands.shown(its)),
                  its.since()
                      .step("{p} %s", Commands.shown(its))
                      .label("confirms entry %d", leaders.index()));
          return true;
        }
      }
    }
    return false;
  }

  /** A server denies an entry that it had. It may have lost it, or compare or report wrongly. */
  private static void denies(Moment now, Held its, String entry, String then) {
    String when = now.crashedSince(its.since()) ? "after a crash" : "later";
    now.step("{p} %s", then)
        .label("seems to lack %s", entry)
        .breaks(
            "%s acts as if it lacked %s: %1$s had %s, but %s %s."
                .formatted(now.node(), entry, Commands.shown(its), when, then),
            had(its, entry));
  }

  private static Moment had(Held its, String entry) {
    return its.since()
        .step(
            "{p} %s%s",
            Commands.shown(its),
            its.isCounted() ? ", and needed its own copy to reply to a client" : "")
        .label("confirms %s", entry)
        .at(".add()");
  }

  /**
   * A server denies an entry since it got a message that ends before that.
   *
   * @param old true if its leader had sent that message before the entry
   */
  private static void cuts(Moment now, Held its, String entry, Moment cut, boolean old) {
    String message = old ? "an old message" : "a message with fewer entries";
    cut.cause("{p} got %s, without %s", message, entry)
        .label("arrives without %s", entry)
        .at(".clear()", ".remove()", ".subList()")
        .asks(
            "What does {p} do with the entries of its log that follow the last entry of an AppendEntries request?")
        .breaks(
            "%s acts as if it lacked %s after %s arrived: %s had sent that message %s the entry. %1$s had %s, and then rejected a request that needs the entry."
                .formatted(
                    now.node(),
                    entry,
                    message,
                    cut.other(),
                    old ? "before" : "after",
                    Commands.shown(its)),
            had(its, entry),
            now.step("{p} rejected a request that needs %s", entry)
                .label("seems to lack %s", entry));
  }
}
