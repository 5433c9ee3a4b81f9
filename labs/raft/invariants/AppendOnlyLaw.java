package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.HashMap;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;

/** Detects a server that, within one term, reports two different terms for one of its entries. */
final class AppendOnlyLaw {
  /** An index in a server's log, within one term and between two crashes. */
  private record Slot(String server, int restartCount, int term, int index) {}

  private AppendOnlyLaw() {}

  static Law law() {
    Map<String, Integer> restartCounts = new HashMap<>();
    return Law.of("append-only", "A leader never changes or deletes an entry in its log.")
        .from("Raft, figure 3, Leader Append-Only")
        .asks(
            "Does an entry's term change when {p} becomes the leader, and how does {p} find the prevLogTerm of a prevLogIndex?")
        .shows("term", "prevLogIndex", "prevLogTerm")
        .sends(
            VoteArgs.class,
            (now, vote) ->
                checkUnchanged(
                    candidateStep(now, RaftLaws.logEnd(vote)),
                    restartCounts,
                    vote.term(),
                    RaftLaws.logEnd(vote)))
        .sendsNew(
            EntriesArgs.class,
            (now, args) -> {
              for (Place place : RaftLaws.piece(args).places()) {
                checkUnchanged(leaderStep(now, place), restartCounts, args.term(), place);
              }
            })
        // A candidate that crashes before it wins may have lost its last entries and its term.
        .restarts(now -> restartCounts.merge(now.node(), 1, Integer::sum));
  }

  private static Moment candidateStep(Moment now, Place end) {
    return now.step("As a candidate, {p} says that its log ends with %s", end)
        .label(RaftPhrases.logEndLabel(end));
  }

  private static Moment leaderStep(Moment now, Place place) {
    return now.cause(
            "As the leader, {p} says that its entry %d is of term %d", place.index(), place.term())
        .label("calls it term %d", place.term())
        .entry(place.index())
        .at("new Entry", "new EntriesArgs");
  }

  private static void checkUnchanged(
      Moment now, Map<String, Integer> restartCounts, int term, Place place) {
    now.mustStay(
        new Slot(now.node(), restartCounts.getOrDefault(now.node(), 0), term, place.index()),
        place,
        headline("{p} reported two terms for one entry of its log")
            .detail("first {old}, then {new}"));
  }
}
