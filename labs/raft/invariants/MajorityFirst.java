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

/** A server that takes an entry for committed too early, and what has led it to that. */
final class MajorityFirst {
  private static final String QUESTION = "How does {p} know which entries another server has?";

  private final ServerLogs<List<Integer>> logs;
  private final MatchIndex matches;

  /** By server: the latest term in which it has sent entries. */
  private final Map<String, Integer> led = new HashMap<>();

  /** By server: the highest commit index that a leader has told it. */
  private final Map<String, Integer> told = new HashMap<>();

  /** By server: the highest one that it has told others. */
  private final Map<String, Integer> judged = new HashMap<>();

  /** By client: its latest request. Nobody reads the answer to one that it has given up. */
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
        .from("Raft, figure 2, Leaders bullets 2 and 4")
        .asks(QUESTION)
        .receives(
            EntriesArgs.class,
            (now, args) -> all.told.merge(now.node(), args.leaderCommit(), Math::max))
        .sends(EntriesArgs.class, all::sends)
        .sends(WriteArgs.class, (now, write) -> all.awaited.put(write.clientId(), write))
        .answers(WriteArgs.class, all::answers);
  }

  private void sends(Moment now, EntriesArgs args) {
    led.put(now.node(), args.term());
    int index = args.leaderCommit();
    if (index <= Math.max(told.getOrDefault(now.node(), 0), judged.getOrDefault(now.node(), 0))) {
      return;
    }
    judged.put(now.node(), index);
    // An earlier leader may have brought the entry to a majority, but this one can't know that.
    if (index > logs.onMajority(now)
        || (index > logs.committed(now)
            && matches.having(now, args.term(), index).size() < now.majority() - 1)) {
      Place place = logs.at(args.term(), index).orElse(new Place(index, args.term()));
      List<Moment> proof = logs.evidence(args.term(), index);
      Moment sent = logs.at(args.term(), index).isPresent() ? proof.get(0) : now;
      breaks(
          now,
          place,
          sent,
          "committed entry %d before a majority had acknowledged it".formatted(index));
    }
  }

  private void answers(Moment now, WriteArgs write, WriteReply reply) {
    Map<Place, Moment> its = logs.entriesOf(RaftLaws.operation(write));
    // A read needs no entry, if the leader makes sure in another way that it still leads.
    if (!reply.ok()
        || write.word().isEmpty()
        || its.keySet().stream().anyMatch(place -> logs.isOnMajority(now, place))) {
      return;
    }
    String deed =
        "answered %s before a majority had acknowledged \"%s\""
            .formatted(now.other(), write.word());
    Optional<Place> latest =
        its.keySet().stream()
            .filter(place -> logs.hasSeen(now.node(), place))
            .max(Comparator.comparing(Place::term).thenComparing(Place::index));
    if (latest.isPresent()) {
      breaks(now, latest.get(), requireNonNull(its.get(latest.get())), deed);
    } else if (write.equals(awaited.get(write.clientId()))) {
      now.breaksByItself(
          "%s %s: it had not sent that entry to any server.".formatted(now.node(), deed));
    }
  }

  /** Reports the violation, with what the leader may have misread. */
  private void breaks(Moment now, Place place, Moment sent, String deed) {
    String server = now.node();
    int term = led.getOrDefault(server, 0);
    int index = place.index();
    List<Moment> proof =
        new ArrayList<>(List.of(sent.step("{p} sends %s", place).label("sends entry %d", index)));
    Optional<MatchIndex.Miscount> miscount = matches.miscount(now, term, index, sent);
    boolean counts =
        place.term() <= term && (place.term() == term || matches.hasAnswers(now, term));
    String context;
    if (now.crashedSince(sent) && !matches.hasAnswers(now, term)) {
      context = "It had crashed since entry %d was sent".formatted(index);
    } else if (!counts && !sent.node().equals(server)) {
      context =
          "It had received entry %d as a follower, and its leaders had committed only %s"
              .formatted(index, MatchIndex.entries(told.getOrDefault(server, 0)));
    } else if (miscount.isPresent()) {
      context = miscount.get().words();
      proof.addAll(miscount.get().proof());
    } else {
      List<String> having = matches.having(now, term, index);
      String who = having.isEmpty() ? "nobody else" : "only " + String.join(" and ", having);
      logs.evidence(term, index).stream().filter(ack -> ack.follows(sent)).forEach(proof::add);
      now.cause("{p} treats entry %d as committed, although %s has acknowledged it", index, who)
          .asks("Whose replies must {p} wait for before it commits an entry?")
          .label("commits too early")
          .breaks(
              "%s %s: %s had acknowledged entry %d, and a majority is %d servers."
                  .formatted(server, deed, who, index, now.majority()),
              proof);
      return;
    }
    now.step("{p} commits entry %d before a majority has acknowledged it", index)
        .label("commits too early")
        .asks(miscount.map(MatchIndex.Miscount::question).orElse(QUESTION))
        .breaks("%s %s. %s.".formatted(server, deed, context), proof);
  }
}
