package backup;

import backup.CopyLaws.Copy;
import backup.api.CopyArgs;
import backup.api.DepositArgs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/**
 * Finds bugs in the state transfers that a primary sends. These invariants only explain a result
 * that is already known to be wrong.
 */
final class SentStateTransfers {
  /** An operation's result, and the moment at which a state transfer carried it. */
  private record Noted(int balance, Moment since) {}

  private SentStateTransfers() {}

  static Law newVersion() {
    Map<String, Copy> latest = new HashMap<>();
    List<Copy> alike = new ArrayList<>();
    return Law.of("new-version", "A primary increases the version of its state with each change.")
        .from("handout, \"Suggested order\"")
        .asks("How can the backup of {p} tell which of two states is newer?")
        .sends(
            CopyArgs.class,
            (now, args) -> {
              Copy copy = new Copy(args, now);
              Copy before = latest.put(now.node(), copy);
              if (alike.isEmpty()
                  && before != null
                  && before.args().view() == args.view()
                  && before.args().version() >= args.version()
                  && !before.isLike(args)) {
                alike.addAll(List.of(before, copy));
              }
            })
        .answers(
            DepositArgs.class,
            (now, deposit, answer) -> {
              if (answer.ok()
                  && !alike.isEmpty()
                  && alike.get(1).since().other().equals(now.node())) {
                Copy copy = alike.get(1);
                copy.since()
                    .explains(
                        now,
                        "%s sent %s a changed state with version %d, which is no higher than in its previous state transfer. Later %2$s returned %4$d."
                            .formatted(
                                copy.since().node(),
                                now.node(),
                                copy.args().version(),
                                answer.balance()),
                        alike.get(0).since());
              }
            });
  }

  static Law oneAnswer() {
    Map<List<Object>, Noted> first = new HashMap<>();
    Map<List<Object>, Noted> again = new HashMap<>();
    return Law.of(
            "one-answer", "A primary records one result for each deposit, and returns that result.")
        .from("handout, \"Suggested order\"")
        .aboutDuplicates()
        .asks("What does {p} remember of a deposit while it waits for its backup, and afterwards?")
        .sends(
            CopyArgs.class,
            (now, args) -> {
              for (CopyArgs.Done done : args.done()) {
                List<Object> operation = List.of(now.node(), done.clientId(), done.opId());
                Noted noted = new Noted(done.balance(), now);
                if (first.computeIfAbsent(operation, any -> noted).balance() != done.balance()) {
                  again.putIfAbsent(operation, noted);
                }
              }
            })
        .receives(
            CopyArgs.class,
            (now, args) -> {
              first.keySet().removeIf(its -> its.get(0).equals(now.node()));
              again.keySet().retainAll(first.keySet());
            })
        .answers(
            DepositArgs.class,
            (now, deposit, answer) -> {
              List<Object> operation = List.of(now.node(), deposit.clientId(), deposit.opId());
              Noted noted = first.get(operation);
              Noted twice = again.get(operation);
              if (!answer.ok() || noted == null || noted.balance() == answer.balance()) {
                return;
              } else if (twice != null) {
                twice
                    .since()
                    .explains(
                        now,
                        "%s recorded two results for %s's deposit: the duplicate table in its state transfers had %d, and later %d."
                            .formatted(now.node(), now.other(), noted.balance(), twice.balance()),
                        noted.since());
              } else if (first.keySet().stream().noneMatch(its -> isLater(its, operation))) {
                now.explains(
                    now,
                    "%s didn't give %s the result that it had recorded: it returned %d, but the duplicate table in its state transfer had %d."
                        .formatted(now.node(), now.other(), answer.balance(), noted.balance()),
                    noted.since());
              }
            });
  }

  /** Used to skip replies to late duplicates of a client's earlier request, which nobody reads. */
  private static boolean isLater(List<Object> one, List<Object> other) {
    return one.get(1).equals(other.get(1)) && (int) one.get(2) > (int) other.get(2);
  }
}
