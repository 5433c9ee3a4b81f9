package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.Entry;

/**
 * Checks Log Matching, from figure 3 of the Raft paper. Whenever leaders send an entry with the
 * same index and term, it must have the same contents, and follow an entry of the same term. By
 * induction, their logs then agree up to that entry.
 */
final class LogMatchingLaw {
  /** An entry and its predecessor's term, which Log Matching requires to be the same everywhere. */
  private record LinkedEntry(Place place, Entry entry, int previousTerm) {
    @Override
    public String toString() {
      String after = previousTerm == 0 ? "" : ", after an entry of term " + previousTerm;
      return "%s with clientId %d and opId %d%s"
          .formatted(
              RaftPhrases.describeEntry(place, entry), entry.clientId(), entry.opId(), after);
    }
  }

  /** An entry's description, formatted only if a report needs it. */
  private record LazyDescription(Place place, Entry entry) {
    @Override
    public String toString() {
      return RaftPhrases.describeEntry(place, entry);
    }
  }

  private LogMatchingLaw() {}

  static Law law() {
    return Law.of(
            "log-matching",
            "If two entries have the same index and term, they are identical, and so are all preceding entries.")
        .from("Raft, figure 3, Log Matching")
        .shows("term", "clientId", "opId")
        .asks(
            "Which server may create entries of this term, and may it create two at the same index?")
        .sendsNew(EntriesArgs.class, LogMatchingLaw::checkEntries)
        .sends(EntriesArgs.class, LogMatchingLaw::checkPrevious);
  }

  /** Other invariants infer the leader's log from these fields, and would blame the wrong code. */
  private static void checkPrevious(Moment now, EntriesArgs args) {
    if (args.prevLogIndex() > 0 && (args.prevLogTerm() < 1 || args.prevLogTerm() > args.term())) {
      now.cause("{p} names a previous entry that can't exist")
          .label("impossible previous entry")
          .shows("prevLogIndex", "prevLogTerm")
          .bug("impossible-previous")
          .asks("Do prevLogIndex and prevLogTerm describe the same entry of {p}'s log?")
          .isImpossible(
              headline("%s's AppendEntries names a previous entry that can't exist", now.node())
                  .detail(
                      "prevLogIndex is %d and prevLogTerm %d, but an entry's term is from 1 to the leader's %d",
                      args.prevLogIndex(), args.prevLogTerm(), args.term()));
    }
  }

  private static void checkEntries(Moment now, EntriesArgs args) {
    int previousTerm = args.prevLogTerm();
    int index = args.prevLogIndex();
    for (Entry entry : args.entries()) {
      Place place = new Place(++index, entry.term());
      if (entry.term() < previousTerm && index > args.prevLogIndex() + 1) {
        tagDecreasingTerms(now)
            .breaksByItself(
                headline(
                        "%s sent %s after %s",
                        now.node(), place, new Place(index - 1, previousTerm))
                    .clause("but terms never decrease along a log"));
      }
      now.step("{p} sends %s", new LazyDescription(place, entry))
          .commands(entry.word())
          .mustStay(
              place,
              new LinkedEntry(place, entry, previousTerm),
              headline("{p} sent {new}").clause("but a leader had sent {old}"));
      previousTerm = entry.term();
    }
  }

  /**
   * Marks a violation in which terms decrease along a log. The likely bug is that the server
   * replaced an entry and kept the later ones, so the report groups all such violations, and asks
   * about that.
   */
  static Moment tagDecreasingTerms(Moment now) {
    return now.bug("kept-old-entries")
        .asks(
            "Where do the terms of these entries come from? When {p} replaces an entry, what happens to the entries after it?");
  }
}
