package raft.invariants;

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
final class RenumberedRetries {
  private record Asked(WriteArgs write, Moment since) {}

  private record Renumbered(Asked first, Asked again) {}

  private RenumberedRetries() {}

  static Law law(ServerLogs<List<Integer>> logs) {
    Map<String, Asked> open = new HashMap<>();
    List<Renumbered> all = new ArrayList<>();
    return Law.of("same-number", "A client retries with the same opId, whatever the reply was.")
        .from("Raft handout §3")
        .aboutDuplicates()
        .shows("opId")
        .asks("What can {p} know about its write after a rejection, or after no reply?")
        .sends(
            WriteArgs.class,
            (now, write) -> {
              if (now.operationName().isEmpty() || write.word().isEmpty()) {
                return;
              }
              Asked asked = new Asked(write, now);
              Asked before = open.put(now.node(), asked);
              if (before != null
                  && before.write().word().equals(write.word())
                  && before.write().opId() != write.opId()) {
                all.add(new Renumbered(before, asked));
              }
            })
        .receivesAnswer(
            WriteArgs.class,
            (now, write, reply) -> {
              if (reply.ok()) {
                open.remove(now.node());
              }
            })
        .answers(
            WriteArgs.class,
            (now, write, reply) -> {
              if (reply.ok()) {
                all.stream()
                    .filter(its -> countsTwice(logs, its.first().write(), reply.text()))
                    .findFirst()
                    .ifPresent(its -> breaks(its, now));
              }
            });
  }

  /** The tests' commands end with a number, so a1 must not match the beginning of a12. */
  private static boolean countsTwice(ServerLogs<List<Integer>> logs, WriteArgs old, String text) {
    return !logs.entriesOf(RaftLaws.operation(old)).isEmpty()
        && Pattern.compile(Pattern.quote(old.word()) + "(?!\\d)").matcher(text).results().count()
            > 1;
  }

  private static void breaks(Renumbered its, Moment shows) {
    Moment again = its.again().since();
    again
        .cause("{p} sends the same string with opId %d", its.again().write().opId())
        .label("takes a new opId")
        .commands(its.first().write().word())
        .at("new WriteArgs")
        .breaks(
            "%s sent the %s with two opIds: first %d, then %d, and got no ok in between. Later, a reply of %s had that string more than once."
                .formatted(
                    again.node(),
                    Commands.of(its.first().write()),
                    its.first().write().opId(),
                    its.again().write().opId(),
                    shows.node()),
            its.first()
                .since()
                .step(
                    "{p} sends the write of \"%s\" with opId %d",
                    its.first().write().word(), its.first().write().opId()),
            shows
                .step("{p}'s reply has that string more than once")
                .label("repeats \"%s\"", its.first().write().word()));
  }
}
