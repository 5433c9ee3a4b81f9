package raft.invariants;

import static java.util.Objects.requireNonNull;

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

/** Detects a server that treats an entry as committed too early, and finds the likely cause. */
final class MajorityFirst {

  private final ServerLogs<List<Integer>> logs;
  private final MatchIndex matches;

  /** By server: the latest term in which it has sent entries. */
  private final Map<String, Integer> led = new HashMap<>();

  /** By server: its latest message as a leader. */
  private final Map<String, Moment> latest = new HashMap<>();

  /** By server: the highest commit index that it has received from a leader. */
  private final Map<String, Integer> receivedCommitIndex = new HashMap<>();

  /** By server: the highest commit index that it has sent, and that has been checked. */
  private final Map<String, Integer> checkedCommitIndex = new HashMap<>();

  /** By client: its latest request. Nobody reads the reply to an earlier one. */
  private final Map<Integer, WriteArgs> awaited = new HashMap<>();

  private MajorityFirst(ServerLogs<List<Integer>> logs, MatchIndex matches) {
    this.logs = logs;
    this.matches = matches;
  }

  static Law law(ServerLogs<List<Integer>> logs, MatchIndex matches) {
    MajorityFirst all = new MajorityFirst(logs, matches);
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
                all.receivedCommitIndex.merge(now.node(), args.leaderCommit(), Math::max))
        .sends(EntriesArgs.class, all::sends)
        .sends(WriteArgs.class, (now, write) -> all.awaited.put(write.clientId(), write))
        .answers(WriteArgs.class, all::answers);
  }

  private void sends(Moment now, EntriesArgs args) {
    led.put(now.node(), args.term());
    latest.put(now.node(), now);
    int index = args.leaderCommit();
    if (index
        <= Math.max(
            receivedCommitIndex.getOrDefault(now.node(), 0),
            checkedCommitIndex.getOrDefault(now.node(), 0))) {
      return;
    }
    checkedCommitIndex.put(now.node(), index);
    // An earlier leader may have replicated the entry to a majority, but this one can't know that.
    if (index > logs.onMajority(now)
        || (index > logs.committed(now)
            && matches.having(now, args.term(), index).size() < now.majority() - 1)) {
      Place place = logs.at(args.term(), index).orElse(new Place(index, args.term()));
      Moment early =
          now.asks(
                  "What made {p} raise leaderCommit, and which entries had each server acknowledged by then?")
              .shows("leaderCommit", "committed");
      Moment sent =
          logs.at(args.term(), index).isPresent()
              ? logs.evidence(args.term(), index).get(0)
              : early;
      breaks(early, place, sent, "announced entry %d as committed".formatted(index), "commits");
    }
  }

  private void answers(Moment now, WriteArgs write, WriteReply reply) {
    Map<Place, Moment> its = logs.entriesOf(RaftLaws.operation(write));
    // A read needs no entry if the leader confirms in another way that it still leads.
    if (!reply.ok()
        || write.word().isEmpty()
        || its.keySet().stream().anyMatch(place -> logs.isOnMajority(now, place))) {
      return;
    }
    String deed = "replied ok to %s's %s".formatted(now.other(), Commands.of(write));
    Optional<Place> last =
        its.keySet().stream()
            .filter(place -> logs.hasSeen(now.node(), place))
            .max(Comparator.comparing(Place::term).thenComparing(Place::index));
    if (last.isPresent()) {
      breaks(
          now.commands(write.word()),
          last.get(),
          requireNonNull(its.get(last.get())),
          deed,
          "replies");
    } else if (write.equals(awaited.get(write.clientId()))) {
      now.asks(
              "What makes {p} treat this operation as executed, and when does it send a new entry?")
          .breaksByItself(
              "%s %s too early: it had sent no entry with that clientId and opId."
                  .formatted(now.node(), deed));
    }
  }

  /**
   * Reports the acknowledgements that had arrived, and other replies that may have been counted.
   */
  private void breaks(Moment now, Place place, Moment sent, String deed, String verb) {
    String server = now.node();
    int term = led.getOrDefault(server, 0);
    int index = place.index();
    List<Moment> proof = new ArrayList<>();
    if (sent != now) {
      proof.add(sent.step("{p} has %s", place).label("has entry %d", index));
    }
    if (sent != now && logs.at(term, index).filter(place::equals).isEmpty()) {
      // It has not led with that entry.
      now.step("{p} %s too early", deed)
          .label("%s too early", verb)
          .asks("How does {p} learn which entries are committed?")
          .breaks(
              "%s %s too early: no leader had received a majority of acknowledgements for %s."
                  .formatted(server, deed, place),
              proof);
      return;
    }
    List<String> having = matches.having(now, term, index);
    String got =
        having.isEmpty()
            ? "no other server's acknowledgement of entry " + index
            : "acknowledgements of entry %d only from %s"
                .formatted(index, String.join(" and ", having));
    Optional<MatchIndex.Miscount> miscount = matches.miscount(now, term, index, sent);
    proof.addAll(
        miscount
            .map(MatchIndex.Miscount::proof)
            .orElseGet(() -> matches.confirming(now, term, index)));
    Moment leads = latest.get(server);
    String when =
        leads != null && now.crashedSince(leads)
            ? "since its restart"
            : "as the leader of term " + term;
    String step = "{p} %s, although it had %s";
    (miscount.isPresent() ? now.step(step, deed, got) : now.cause(step, deed, got))
        .label("%s too early", verb)
        .entry(index)
        .breaks(
            "%s %s too early: %s, it had received %s. A majority is %d servers, itself included.%s"
                .formatted(
                    server,
                    deed,
                    when,
                    got,
                    now.majority(),
                    miscount.map(its -> " " + its.words() + ".").orElse("")),
            proof);
  }
}
