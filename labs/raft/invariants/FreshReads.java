package raft.invariants;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import paxoslab.lab.ServerLogs.Place;
import raft.api.EntriesArgs;
import raft.api.WriteArgs;
import raft.api.WriteReply;

/**
 * Checks reads that a leader serves without a log entry (read index). A leader that can't know that
 * a write is committed hasn't applied it, so its reply lacks a write that has completed.
 */
final class FreshReads {
  /** A write whose client has received the reply. */
  private record Done(Place place, String word, Moment since) {}

  /** A leader's term, and the first message that showed it. */
  private record Led(int term, Moment since) {}

  private final ServerLogs<List<Integer>> logs;
  private @Nullable Done latest;

  /** By read: the last write that had completed when the client first sent the read. */
  private final Map<List<Integer>, @Nullable Done> owed = new HashMap<>();

  /** By server: the most entries that it may know to be committed. */
  private final Map<String, Integer> known = new HashMap<>();

  /** As {@code known}, by server and operation, at the time when the operation first arrived. */
  private final Map<List<Object>, Integer> knownThen = new HashMap<>();

  private final Map<String, Led> led = new HashMap<>();

  /** By leader, term and receiver: its first request. */
  private final Map<List<Object>, Moment> announced = new HashMap<>();

  /** By server: the first reply that showed it a later term than the last that it led. */
  private final Map<String, Led> overtaken = new HashMap<>();

  /** The pairs of a server and a read for which it has received another server's reply. */
  private final Set<List<Object>> passedOn = new HashSet<>();

  private FreshReads(ServerLogs<List<Integer>> logs) {
    this.logs = logs;
  }

  static Law law(ServerLogs<List<Integer>> logs) {
    FreshReads all = new FreshReads(logs);
    return Law.of(
            "fresh-read",
            "A leader may serve a read without logging it only if it has committed an entry of its own term, and a majority has confirmed its leadership since the read arrived.")
        .from("Raft, section 8")
        .shows("term")
        .asks("How does {p} know that its state includes every completed write?")
        .sendsNew(EntriesArgs.class, all::leads)
        .receives(
            EntriesArgs.class,
            (now, args) -> all.known.merge(now.node(), args.leaderCommit(), Math::max))
        .receivesAnswer(
            EntriesArgs.class,
            (now, args, reply) -> {
              Led own = all.led.get(now.node());
              if (own != null && reply.term() > own.term()) {
                all.overtaken.putIfAbsent(now.node(), new Led(reply.term(), now));
              }
              if (reply.ok() && args.prevLogIndex() + args.entries().size() > all.knownBy(now)) {
                all.known.merge(now.node(), logs.committedIn(now, args.term()), Math::max);
              }
            })
        .sends(
            WriteArgs.class,
            (now, write) -> {
              if (write.word().isEmpty() && !all.owed.containsKey(RaftLaws.operation(write))) {
                all.owed.put(RaftLaws.operation(write), all.latest);
              }
            })
        .receives(
            WriteArgs.class,
            (now, write) ->
                all.knownThen.putIfAbsent(
                    List.of(now.node(), RaftLaws.operation(write)), all.knownBy(now)))
        .receivesAnswer(
            WriteArgs.class,
            (now, write, reply) -> {
              if (reply.ok()) {
                all.answered(now, write);
              }
            })
        .answers(
            WriteArgs.class,
            (now, write, reply) -> {
              if (reply.ok() && write.word().isEmpty()) {
                all.reads(now, RaftLaws.operation(write), reply);
              }
            });
  }

  private int knownBy(Moment now) {
    return known.getOrDefault(now.node(), 0);
  }

  private void leads(Moment now, EntriesArgs args) {
    announced.putIfAbsent(List.of(now.node(), args.term(), now.other()), now);
    overtaken.computeIfPresent(now.node(), (node, its) -> its.term() > args.term() ? its : null);
    led.merge(
        now.node(), new Led(args.term(), now), (old, its) -> its.term() > old.term() ? its : old);
  }

  private void answered(Moment now, WriteArgs write) {
    if (write.word().isEmpty()) {
      passedOn.add(List.of(now.node(), RaftLaws.operation(write)));
      return;
    }
    // Of several entries with this command, the first may be the one that was executed.
    logs.entriesOf(RaftLaws.operation(write)).keySet().stream()
        .min(Comparator.comparingInt(Place::index))
        .filter(place -> latest == null || place.index() > latest.place().index())
        .ifPresent(place -> latest = new Done(place, write.word(), now));
  }

  private void reads(Moment now, List<Integer> read, WriteReply reply) {
    Done word = owed.get(read);
    Led own = led.get(now.node());
    if (word == null
        || own == null
        || knownThen.getOrDefault(List.of(now.node(), read), 0) >= word.place().index()
        || !logs.entriesOf(read).isEmpty()
        || passedOn.contains(List.of(now.node(), read))) {
      return;
    }
    // Another lab's state machine replies with a result, which needn't show any write.
    boolean lacks =
        !RaftLaws.isOfMachine(reply) && !String.valueOf(reply.text()).contains(word.word());
    String owes =
        "its reply %s the %s, for which %s had replied ok to %s"
            .formatted(
                lacks ? "lacks" : "must reflect",
                Commands.write(word.word()),
                word.since().other(),
                word.since().node());
    Led other = Collections.max(led.values(), Comparator.comparingInt(Led::term));
    boolean replaced = other.term() > own.term();
    String text =
        (replaced
                ? "%s served a read without sending an entry for it, although its term %d was over: %s."
                : "%s served a read that arrived before it had committed an entry of its own term %d: %s.")
            .formatted(now.node(), own.term(), owes);
    Moment done =
        word.since().step("{p} gets {other}'s ok for the %s", Commands.write(word.word()));
    Moment leads =
        replaced
            ? announced
                .getOrDefault(
                    List.of(other.since().node(), other.term(), now.node()), other.since())
                .step("{p} leads term %d", other.term())
                .label("leads term %d", other.term())
            : own.since()
                .step("{p} begins to lead term %d", own.term())
                .label("begins term %d", own.term());
    String how = lacks ? "without \"%s\"".formatted(word.word()) : "locally";
    Moment stale =
        now.cause("{p} answers {other}'s later read %s", how)
            .label("replies %s", how)
            .commands(word.word())
            .at("new WriteReply");
    stale = replaced ? stale : stale.shows("committed");
    Led heard = overtaken.get(now.node());
    if (knownBy(now) < word.place().index() && replaced && heard != null) {
      stale
          .asks(
              "What does {p} do with the term of a reply, and which replies confirm that it is still the leader?")
          .breaks(
              text,
              done,
              leads,
              heard
                  .since()
                  .step("{p} gets {other}'s reply with the later term %d", heard.term())
                  .label("hears of term %d", heard.term()));
    } else if (knownBy(now) < word.place().index()) {
      stale
          .asks(
              replaced
                  ? "How can {p} find out, before it replies, that it is still the leader?"
                  : "What must a new leader commit before it knows that it has applied every committed entry?")
          .breaks(text, done, leads);
    } else if (!replaced) {
      // The server knows the write by now, so only its reply can show when it read the state.
      stale.explains(now, text, done, leads);
    }
  }
}
