package raft.invariants;

import static java.util.Objects.requireNonNull;
import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.WriteArgs;
import raft.api.WriteReply;

/**
 * Detects a server that treats an entry as committed too early, and finds the likely cause.
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation.
 */
final class MajorityFirstLaw {
  private final ServerLogs<List<Integer>> logs;
  private final MatchIndexDiagnosis matchIndexes;

  /** By server: the latest term in which it has sent entries. */
  private final Map<String, Integer> ledTerms = new HashMap<>();

  /** By server: its latest message as a leader. */
  private final Map<String, Moment> lastRequests = new HashMap<>();

  /** By server: the highest commit index that it has received from a leader. */
  private final Map<String, Integer> receivedCommitIndex = new HashMap<>();

  /** By server: the highest commit index that it has sent, and that has been checked. */
  private final Map<String, Integer> checkedCommitIndex = new HashMap<>();

  /** By client: its latest request. Nobody reads the reply to an earlier one. */
  private final Map<Integer, WriteArgs> currentWrites = new HashMap<>();

  private MajorityFirstLaw(ServerLogs<List<Integer>> logs, MatchIndexDiagnosis matchIndexes) {
    this.logs = logs;
    this.matchIndexes = matchIndexes;
  }

  static Law law(ServerLogs<List<Integer>> logs, MatchIndexDiagnosis matchIndexes) {
    MajorityFirstLaw checker = new MajorityFirstLaw(logs, matchIndexes);
    return Law.of(
            "majority-first",
            "An entry is committed, and its client gets a reply, only after a majority has stored it.")
        .from("Raft, figure 2, Leaders rules 2 and 4")
        .countsVotes()
        .shows("term")
        .asks(
            "What made {p} treat this entry as committed, and which servers had acknowledged it by then?")
        .receives(
            EntriesArgs.class,
            (now, args) ->
                checker.receivedCommitIndex.merge(now.node(), args.leaderCommit(), Math::max))
        .sends(EntriesArgs.class, checker::checkCommitIndex)
        .sends(WriteArgs.class, (_, write) -> checker.currentWrites.put(write.clientId(), write))
        .answers(WriteArgs.class, checker::checkReply);
  }

  private void checkCommitIndex(Moment now, EntriesArgs args) {
    ledTerms.put(now.node(), args.term());
    lastRequests.put(now.node(), now);
    int index = args.leaderCommit();
    if (index
        <= Math.max(
            receivedCommitIndex.getOrDefault(now.node(), 0),
            checkedCommitIndex.getOrDefault(now.node(), 0))) {
      return;
    }
    checkedCommitIndex.put(now.node(), index);
    // Even if a majority has the entry, this leader may count only its own acknowledgements.
    if (index > logs.onMajority(now)
        || (index > logs.committed(now)
            && matchIndexes.acknowledgingServers(now, args.term(), index).size()
                < now.majority() - 1)) {
      Place place = logs.at(args.term(), index).orElse(new Place(index, args.term()));
      Moment announcement =
          now.asks(
                  "What made {p} raise leaderCommit, and which entries had each server acknowledged by then?")
              .shows("leaderCommit", "committed");
      Moment sent =
          logs.at(args.term(), index).isPresent()
              ? logs.evidence(args.term(), index).getFirst()
              : announcement;
      reportEarlyCommit(
          announcement, place, sent, "announced entry %d as committed".formatted(index), "commits");
    }
  }

  private void checkReply(Moment now, WriteArgs write, WriteReply reply) {
    Map<Place, Moment> sendsByEntry = logs.entriesOf(RaftLaws.operation(write));
    // A read needs no entry if the leader confirms in another way that it still leads.
    if (!reply.ok()
        || write.word().isEmpty()
        || sendsByEntry.keySet().stream().anyMatch(place -> logs.isOnMajority(now, place))) {
      return;
    }
    String action =
        "replied ok to %s's %s".formatted(now.other(), RaftPhrases.describeOperation(write));
    Optional<Place> newestEntry =
        sendsByEntry.keySet().stream()
            .filter(place -> logs.hasSeen(now.node(), place))
            .max(Comparator.comparing(Place::term).thenComparing(Place::index));
    if (newestEntry.isPresent()) {
      reportEarlyCommit(
          now.commands(write.word()),
          newestEntry.get(),
          requireNonNull(sendsByEntry.get(newestEntry.get())),
          action,
          "replies");
    } else if (write.equals(currentWrites.get(write.clientId()))) {
      now.asks(
              "What makes {p} treat this operation as executed, and when does it send a new entry?")
          .breaksByItself(
              headline("%s %s too early", now.node(), action)
                  .detail("it had sent no entry with that clientId and opId"));
    }
  }

  /**
   * Reports the acknowledgements that had arrived, and other replies that may have been counted.
   *
   * @param sent when the entry was first sent; the same object as {@code now} if no message has
   *     shown it
   * @param action what the server did too early, such as {@code announced entry 3 as committed}
   * @param verb that action in one word, for the diagram
   */
  private void reportEarlyCommit(Moment now, Place place, Moment sent, String action, String verb) {
    String server = now.node();
    int term = ledTerms.getOrDefault(server, 0);
    int index = place.index();
    List<Moment> proof = new ArrayList<>();
    if (sent != now) {
      proof.add(sent.step("{p} has %s", place).label("has entry %d", index));
    }
    if (sent != now && logs.at(term, index).filter(place::equals).isEmpty()) {
      // The server didn't have this entry as a leader, so it had no acknowledgements to count.
      now.step("{p} %s too early", action)
          .label("%s too early", verb)
          .asks("How does {p} learn which entries are committed?")
          .breaks(
              headline("%s %s too early", server, action)
                  .detail("no leader had received a majority of acknowledgements for %s", place),
              proof);
      return;
    }
    List<String> followers = matchIndexes.acknowledgingServers(now, term, index);
    String received =
        followers.isEmpty()
            ? "no other server's acknowledgement of entry " + index
            : "acknowledgements of entry %d only from %s"
                .formatted(index, String.join(" and ", followers));
    Optional<MatchIndexDiagnosis.Miscount> miscount =
        matchIndexes.findMiscount(now, term, index, sent);
    proof.addAll(
        miscount
            .map(MatchIndexDiagnosis.Miscount::proof)
            .orElseGet(() -> matchIndexes.firstAcknowledgements(now, term, index)));
    Moment lastRequest = lastRequests.get(server);
    String when =
        lastRequest != null && now.crashedSince(lastRequest)
            ? "since its restart"
            : "as the leader of term " + term;
    String caption = "{p} %s, although it had %s (with itself: %s)";
    String tally =
        "%d of %d, needs %d".formatted(followers.size() + 1, now.servers(), now.majority());
    (miscount.isPresent()
            ? now.step(caption, action, received, tally)
            : now.cause(caption, action, received, tally))
        .label("%s too early", verb)
        .entry(index)
        .breaks(
            headline("%s %s too early", server, action)
                .detail("%s, it had received %s", when, received)
                .sentence("A majority is %d servers, itself included", now.majority())
                .sentence("%s", miscount.map(MatchIndexDiagnosis.Miscount::sentence).orElse("")),
            proof);
  }
}
