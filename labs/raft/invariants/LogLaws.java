package raft.invariants;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Held;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.Entry;
import raft.api.VoteArgs;

/** Invariants on the entries in servers' logs, from figures 2 and 3 of the Raft paper. */
final class LogLaws {
  /** A request from the same leader that ends before the server's last entry. */
  private record Shorter(int end, Moment since) {}

  /** An entry and its predecessor's term, which Log Matching requires to be the same everywhere. */
  private record Linked(Place place, Entry entry, int termBefore) {
    @Override
    public String toString() {
      String after = termBefore == 0 ? "" : ", after an entry of term " + termBefore;
      return "%s with clientId %d and opId %d%s"
          .formatted(Commands.inFull(place, entry), entry.clientId(), entry.opId(), after);
    }
  }

  /** An entry's description, formatted only if a report needs it. */
  private record Named(Place place, Entry entry) {
    @Override
    public String toString() {
      return Commands.inFull(place, entry);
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
        .shows("term", "clientId", "opId")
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
                now.step("{p} sends %s", new Named(place, entry))
                    .commands(entry.word())
                    .mustStay(
                        place,
                        new Linked(place, entry, before),
                        "{p} sent {new}, but a leader had sent {old}.");
                before = entry.term();
              }
            });
  }

  static Law keepsEntries(ServerLogs<List<Integer>> logs, SentEntries entries) {
    Map<String, Shorter> shorter = new HashMap<>();
    return Law.of(
            "keeps-entries",
            "A server keeps the entries that it has acknowledged, until a later leader replaces"
                + " them.")
        .from("Raft, figure 2, AppendEntries steps 3 and 4, and persistent state")
        .shows("term")
        .asks(
            "At which index does {p} store an entry that it acknowledges, how does it look that entry up, and what may remove it?")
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
                  && previous.index() > 0
                  && its != null
                  && (its.last().equals(previous)
                      || (its.leaderTerm() == args.term()
                          && its.last().index() >= previous.index()))
                  && now.follows(its.since())) {
                String entry = entries.name(previous);
                Shorter cut = shorter.get(now.node());
                if (keptOwn(now, logs, entries, its)) {
                  return;
                } else if (cut != null
                    && cut.since().follows(its.since())
                    && cut.end() < previous.index()) {
                  Moment first = logs.evidence(args.term(), previous.index()).get(0);
                  cuts(
                      now.entry(previous.index()).commands(entries.command(previous)),
                      its,
                      entry,
                      cut.since(),
                      first.follows(cut.since().sent()));
                } else {
                  denies(
                      now.shows("prevLogIndex"),
                      its,
                      entries,
                      previous,
                      "rejected prevLogIndex " + previous.index());
                }
              }
            })
        .sends(
            VoteArgs.class,
            (now, vote) -> {
              Held its = logs.heldBy(now.node());
              if (its != null && its.leaderTerm() < vote.term() && end(vote).isBehind(its.last())) {
                String log = Commands.end(end(vote));
                if (keptOwn(now, logs, entries, its)) {
                  return;
                } else if (vote.lastLogIndex() > its.last().index()) {
                  keptRest(now)
                      .step("{p}'s RequestVote says that its log %s", log)
                      .breaks(
                          "%s's RequestVote says that its log %s, although it had %s: terms never decrease along a log."
                              .formatted(now.node(), log, Commands.shown(its)),
                          its.since().step("{p} %s", Commands.shown(its)));
                } else if (entries.isOnDisk(now, its.last()) && !now.crashedSince(its.since())) {
                  now.step("{p}'s RequestVote says that its log %s", log)
                      .breaks(
                          "%s's RequestVote says that its log %s, although it has %s on its disk."
                              .formatted(now.node(), log, its.last()),
                          its.since().step("{p} %s", Commands.shown(its)));
                } else {
                  denies(now, its, entries, its.last(), "said in RequestVote that its log " + log);
                }
              }
            });
  }

  /**
   * Terms never decrease along a log, unless a server replaced an entry and kept the later ones.
   */
  private static Moment keptRest(Moment now) {
    return now.bug("kept-old-entries")
        .asks(
            "Where do the terms of these entries come from? When {p} replaces an entry, what happens to the entries after it?");
  }

  /** Reports a server whose disk still has an entry that its leader's should have replaced. */
  private static boolean keptOwn(
      Moment now, ServerLogs<List<Integer>> logs, SentEntries entries, Held its) {
    for (Place leaders : logs.of(its.leaderTerm())) {
      for (int term = 1; term < leaders.term() && leaders.index() <= its.last().index(); term++) {
        Place own = new Place(leaders.index(), term);
        if (entries.isOnDiskInsteadOf(now, own, leaders)) {
          String old = entries.inFull(own);
          String acknowledged = entries.inFull(leaders);
          now.step("{p}'s disk still has %s", old)
              .entry(own.index())
              .commands(entries.command(own), entries.command(leaders))
              .breaks(
                  "%s's disk has an entry that conflicts with its leader's: %s instead of %s, although %1$s had %s."
                      .formatted(now.node(), old, acknowledged, Commands.shown(its)),
                  its.since()
                      .step("{p} %s", Commands.shown(its))
                      .label(Commands.shows(its, "entry " + leaders.index())));
          return true;
        }
      }
    }
    return false;
  }

  /** Reports a server that seems to lack an entry: it lost it, or compares or reports wrongly. */
  private static void denies(Moment now, Held its, SentEntries entries, Place place, String then) {
    String entry = entries.name(place);
    String when = now.crashedSince(its.since()) ? "after a crash" : "later";
    now.step("{p} %s", then)
        .entry(place.index())
        .commands(entries.command(place))
        .label("seems to lack %s", entry)
        .breaks(
            "%s acts as if it lacked %s: %1$s had %s, but %s %s."
                .formatted(now.node(), entry, Commands.shown(its), when, then),
            sinceHeld(now, its, entries, place));
  }

  /**
   * If the disk lacks the entry too, the cause is the step that should have stored it, or a later
   * one that changed the log. A crash has its own explanation.
   */
  private static List<Moment> sinceHeld(Moment now, Held its, SentEntries entries, Place place) {
    Moment had = had(its, entries.name(place));
    if (now.crashedSince(its.since()) || !its.isAcknowledged() || !entries.has(place)) {
      return List.of(had);
    }
    SavedLog saved = SavedLog.of(now, entries).orElse(null);
    if (saved != null && saved.lacks(place) && !its.since().follows(saved.changed())) {
      return List.of(had, saved.cause());
    }
    // Its leader runs the same code, so that disk shows whether the solution saves such records.
    boolean unsaved =
        saved != null
            ? saved.lacks(place)
            : now.onDisk(Entry.class).isEmpty()
                && place.index() > SnapshotLaws.onDisk(now).lastIncludedIndex()
                && entries.isOnDisk(entries.first(place), place);
    return List.of(unsaved ? had.cause("{p} %s", Commands.shown(its)) : had);
  }

  private static Moment had(Held its, String entry) {
    return its.since()
        .step(
            "{p} %s%s",
            Commands.shown(its),
            its.isCounted() ? ", and needed its own copy to reply to a client" : "")
        .label("%s", Commands.shows(its, entry))
        .at(".add()");
  }

  /**
   * Reports a server that seems to have truncated its log after a request that ends before the
   * entry.
   *
   * @param old true if the leader had sent that request before the entry
   */
  private static void cuts(Moment now, Held its, String entry, Moment cut, boolean old) {
    String message = old ? "an old message" : "a message";
    String why =
        old
            ? cut.other() + " had sent that message before the entry"
            : "that message ends before the entry";
    cut.cause("{p} got %s, without %s", message, entry)
        .label("arrives without %s", entry)
        .at(".clear()", ".remove()", ".subList()")
        .asks(
            "What does {p} do with the entries of its log that follow the last entry of an AppendEntries request?")
        .breaks(
            "%s acts as if it lacked %s after %s arrived: %s. %1$s had %s, and then rejected a request that needs the entry."
                .formatted(now.node(), entry, message, why, Commands.shown(its)),
            had(its, entry),
            now.step("{p} rejected a request that needs %s", entry)
                .label("seems to lack %s", entry));
  }
}
