package raft.invariants;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.WriteArgs;

/**
 * Attributes a client's stall to the step that its leader omits: appending, replicating, committing
 * or replying. No step has a deadline, so this only explains a run that has failed.
 */
final class IdleLeader {
  /** Milliseconds after which each step is overdue. */
  private static final int OVERDUE_MILLIS = 3_000;

  /** Milliseconds since its last message during which a server still counts as active. */
  private static final int ACTIVE_MILLIS = 1_000;

  /** Consecutive replies of a follower that show no progress. */
  private record Stuck(boolean ok, int index, Moment first, Moment last) {
    boolean isLeftBy(EntriesArgs args) {
      return ok ? args.prevLogIndex() + args.entries().size() > index : args.prevLogIndex() < index;
    }

    /** Extends this series by a reply that shows no progress either, or else begins a new one. */
    Stuck followedBy(Stuck reply) {
      boolean progress = reply.ok() ? reply.index() > index : reply.index() < index;
      return ok == reply.ok() && !progress ? new Stuck(ok, index, first, reply.last()) : reply;
    }
  }

  /** When a client's request for an operation first and last reached the leader. */
  private record Asked(Moment first, Moment last) {}

  private final ServerLogs<List<Integer>> logs;

  /** The latest term that has a leader. The following fields describe that term. */
  private int term;

  private @Nullable Moment latest;
  private int committed;
  private final List<Moment> entries = new ArrayList<>();
  private final Map<String, Stuck> followers = new TreeMap<>();

  /** By follower and last index: each reply that acknowledged more than all before it. */
  private final Map<String, TreeMap<Integer, Moment>> confirmed = new TreeMap<>();

  private final Map<WriteArgs, Asked> open = new LinkedHashMap<>();

  private IdleLeader(ServerLogs<List<Integer>> logs) {
    this.logs = logs;
  }

  static Law law(ServerLogs<List<Integer>> logs) {
    IdleLeader leader = new IdleLeader(logs);
    return Law.of(
            "leader-serves",
            "A leader appends a client's command to its log, replicates it, commits it, and"
                + " replies.")
        .from("Raft, figure 2, Leaders rules 2 to 4")
        .asks(
            "Which condition keeps {p} from sending the right entries, committing them, or replying?")
        .sends(EntriesArgs.class, leader::sends)
        .receivesAnswer(EntriesArgs.class, leader::hears)
        .receives(
            WriteArgs.class,
            (now, write) -> {
              if (leader.is(now)) {
                leader.open.merge(
                    write, new Asked(now, now), (old, its) -> new Asked(old.first(), now));
              }
            })
        .answers(
            WriteArgs.class,
            (now, write, reply) -> {
              if (reply.ok()) {
                leader.open.remove(write);
              }
            })
        .stalls(leader::stalled);
  }

  private boolean is(Moment now) {
    return latest != null && latest.node().equals(now.node());
  }

  private void sends(Moment now, EntriesArgs args) {
    if (args.term() > term) {
      term = args.term();
      committed = 0;
      entries.clear();
      followers.clear();
      confirmed.clear();
      open.clear();
    }
    if (args.term() == term) {
      latest = now;
      // A snapshot may carry a lower commit index than the heartbeats do.
      committed = Math.max(committed, args.leaderCommit());
      // A leader that tries something else isn't stuck, even if that request gets no reply.
      followers.computeIfPresent(now.other(), (any, its) -> its.isLeftBy(args) ? null : its);
      while (entries.size() < args.prevLogIndex() + args.entries().size()) {
        entries.add(now);
      }
    }
  }

  private void hears(Moment now, EntriesArgs args, EntriesReply reply) {
    if (args.term() == term && reply.term() == term && !now.other().equals(now.node())) {
      int index = args.prevLogIndex() + (reply.ok() ? args.entries().size() : 0);
      followers.merge(now.other(), new Stuck(reply.ok(), index, now, now), Stuck::followedBy);
      if (reply.ok()) {
        TreeMap<Integer, Moment> its =
            confirmed.computeIfAbsent(now.other(), any -> new TreeMap<>());
        if (its.ceilingKey(index) == null) {
          its.put(index, now);
        }
      }
    }
  }

  private void stalled(Moment end) {
    Moment now = latest;
    if (now == null || now.isDown() || end.millisSince(now) > ACTIVE_MILLIS) {
      return;
    }
    open.forEach(
        (write, asked) -> {
          if (asked.last().millisSince(asked.first()) > OVERDUE_MILLIS) {
            unserved(now, write, asked);
          }
        });
    followers.values().stream()
        .filter(its -> end.millisSince(its.last()) < ACTIVE_MILLIS)
        .filter(its -> its.last().millisSince(its.first()) > OVERDUE_MILLIS)
        .forEach(its -> behind(end, its));
  }

  private void unserved(Moment sends, WriteArgs write, Asked asked) {
    Moment now = sends.commands(write.word());
    String word = asked.first().other() + "'s " + Commands.of(write);
    Map<Place, Moment> all = logs.entriesOf(RaftLaws.operation(write));
    Optional<Place> held =
        all.keySet().stream()
            .filter(place -> logs.at(term, place.index()).orElse(place).equals(place))
            .filter(place -> place.index() <= entries.size())
            .min(
                Comparator.comparing((Place place) -> place.term() != term)
                    .thenComparing(Place::index));
    if (held.isEmpty()) {
      if (!write.word().isEmpty()) {
        String why =
            all.isEmpty()
                ? "no entry sent so far has had that clientId and opId"
                : "that command was last sent in an earlier term";
        now.step("{p} still sends no entry for that command")
            .breaks(
                "%s sends no entry for %s, although it leads term %d: %s."
                    .formatted(now.node(), word, term, why),
                asked.first().cause("{p} gets %s", word).at("new Entry"));
      }
      return;
    }
    int index = held.get().index();
    List<Moment> acknowledgements =
        confirmed.values().stream()
            .flatMap(its -> its.tailMap(index).values().stream().limit(1))
            .sorted(Comparator.comparing(Moment::time))
            .map(first -> first.cause("{p} gets {other}'s acknowledgement of entry %d", index))
            .toList();
    Moment sent = requireNonNull(all.get(held.get()));
    if (index <= committed) {
      now.step("{p} has announced entry %d as committed, but returns no result", index)
          .shows("committed")
          .asks(
              "What does {p} do with a committed entry, and what does its handler wait for before it replies ok?")
          .breaks(
              "%s doesn't reply ok to %s, although it has announced that command's entry %d as committed."
                  .formatted(now.node(), word, index),
              sent.step("{p} sends %s as entry %d", word, index),
              asked.last().cause("{other} retries"));
    } else if (acknowledgements.size() + 1 >= now.majority() && held.get().term() == term) {
      now.step("{p} still hasn't announced entry %d as committed", index)
          .entry(index)
          .shows("committed", "term")
          .asks(
              "Whose copies of an entry does {p} count, and what makes it advance its commit index?")
          .breaks(
              "%s doesn't announce entry %d as committed, although the entry is from its current term, and %d of the other servers acknowledged it: a majority is %d, itself included."
                  .formatted(now.node(), index, acknowledgements.size(), now.majority()),
              Stream.concat(
                      Stream.of(sent.step("{p} sends %s as entry %d", word, index)),
                      acknowledgements.stream())
                  .toList());
    } else if (logs.at(term, entries.size()).filter(last -> last.term() < term).isPresent()) {
      now.step("{p} leads term %d, and can commit nothing without an entry of that term", term)
          .shows("term")
          .breaks(
              "%s has %s as entry %d of term %d, but sends no entry of its own term %d: without such an entry it can commit nothing."
                  .formatted(now.node(), word, index, held.get().term(), term),
              sent.step("{p} sends %s as %s", word, held.get()));
    }
  }

  private void behind(Moment end, Stuck its) {
    Moment last = its.last();
    if (!its.ok() && its.index() > 0) {
      last.sent()
          .step(
              "%d s later, {p} still sends {other} no prevLogIndex below %d",
              last.millisSince(its.first()) / 1_000, its.index())
          .label("goes back no further")
          .entry(its.index())
          .shows("prevLogIndex")
          .asks(
              "What does {p} do with a follower's nextIndex when that follower rejects AppendEntries?")
          .breaks(
              "%s doesn't retry from an earlier entry for %s: %2$s has been rejecting AppendEntries for %d ms, and in that time no request had a prevLogIndex below %d."
                  .formatted(last.node(), last.other(), last.millisSince(its.first()), its.index()),
              its.first()
                  .cause(
                      "{other} rejects a request after entry %d, but {p} doesn't retry from earlier in its log",
                      its.index())
                  .label("doesn't go back"));
    } else if (its.ok()
        && its.index() < entries.size()
        && end.millisSince(entries.get(its.index())) > OVERDUE_MILLIS) {
      last.sent()
          .step("{p} still sends {other} messages without that entry")
          .breaks(
              "%s hasn't sent %s entry %d for %d ms, although %2$s has acknowledged all earlier entries."
                  .formatted(
                      last.node(),
                      last.other(),
                      its.index() + 1,
                      Math.min(
                          end.millisSince(its.first()), end.millisSince(entries.get(its.index())))),
              entries.get(its.index()).step("{p} has entry %d", its.index() + 1));
    }
  }
}
