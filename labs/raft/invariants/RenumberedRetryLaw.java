package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ServerLogs;
import raft.api.WriteArgs;

/**
 * Detects a client that retries with a new opId. Some servers make that safe, so it is a violation
 * only when a reply contains the write twice.
 */
final class RenumberedRetryLaw {
  private record SentWrite(WriteArgs write, Moment moment) {}

  private record Renumbered(SentWrite first, SentWrite retry) {}

  private RenumberedRetryLaw() {}

  static Law law(ServerLogs<List<Integer>> logs) {
    Map<String, SentWrite> pendingByClient = new HashMap<>();
    List<Renumbered> renumberedWrites = new ArrayList<>();
    return Law.of("same-number", "A client retries with the same opId, whatever the reply was.")
        .from("Raft handout §3")
        .aboutDuplicates()
        .shows("opId")
        .asks("What can {p} know about its write after a rejection, or after no reply?")
        .sends(
            WriteArgs.class,
            (now, write) -> {
              // Skip reads, and requests that one server forwards to another.
              if (now.operationName().isEmpty() || write.word().isEmpty()) {
                return;
              }
              SentWrite sent = new SentWrite(write, now);
              SentWrite previous = pendingByClient.put(now.node(), sent);
              if (previous != null
                  && previous.write().word().equals(write.word())
                  && previous.write().opId() != write.opId()) {
                renumberedWrites.add(new Renumbered(previous, sent));
              }
            })
        .receivesAnswer(
            WriteArgs.class,
            (now, _, reply) -> {
              if (reply.ok()) {
                pendingByClient.remove(now.node());
              }
            })
        .answers(
            WriteArgs.class,
            (now, _, reply) -> {
              if (reply.ok()) {
                renumberedWrites.stream()
                    .filter(renumbered ->
                        isExecutedTwice(logs, renumbered.first().write(), reply.text()))
                    .findFirst()
                    .ifPresent(renumbered -> report(renumbered, now));
              }
            });
  }

  /**
   * Whether the write has an entry, and the returned string has its command twice. The tests'
   * commands end with a number, so a1 must not match the beginning of a12.
   */
  private static boolean isExecutedTwice(
      ServerLogs<List<Integer>> logs, WriteArgs write, String text) {
    return !logs.entriesOf(RaftLaws.operation(write)).isEmpty()
        && Pattern.compile(Pattern.quote(write.word()) + "(?!\\d)").matcher(text).results().count()
            > 1;
  }

  private static void report(Renumbered renumbered, Moment reply) {
    Moment retry = renumbered.retry().moment();
    retry
        .cause("{p} sends the same string with opId %d", renumbered.retry().write().opId())
        .label("takes a new opId")
        .commands(renumbered.first().write().word())
        .at("new WriteArgs")
        .breaks(
            headline(
                    "%s sent the %s with two opIds",
                    retry.node(), RaftPhrases.describeOperation(renumbered.first().write()))
                .detail(
                    "first %d, then %d, and got no ok in between",
                    renumbered.first().write().opId(), renumbered.retry().write().opId())
                .sentence("Later, a reply of %s had that string more than once", reply.node()),
            renumbered
                .first()
                .moment()
                .step(
                    "{p} sends the write of \"%s\" with opId %d",
                    renumbered.first().write().word(), renumbered.first().write().opId()),
            reply
                .step("{p}'s reply has that string more than once")
                .label("repeats \"%s\"", renumbered.first().write().word()));
  }
}
