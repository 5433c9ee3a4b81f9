package backup;

import static java.util.Objects.requireNonNull;

import backup.api.CopyArgs;
import backup.api.DepositArgs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/** Invariants on the state that a primary transfers, and that its backup keeps. */
final class CopyLaws {
  /** A state transfer, and the moment at which a server received or sent it. */
  record Copy(CopyArgs args, Moment since) {
    /** Whether both transfers hold the same accounts and operations, in any order. */
    boolean isLike(CopyArgs other) {
      return Set.copyOf(args.accounts()).equals(Set.copyOf(other.accounts()))
          && Set.copyOf(args.done()).equals(Set.copyOf(other.done()));
    }

    boolean knows(DepositArgs deposit) {
      return args.done().stream()
          .anyMatch(one -> one.clientId() == deposit.clientId() && one.opId() >= deposit.opId());
    }

    /** The lowest balance that a server with this state may return, if no amount is negative. */
    int least(DepositArgs deposit) {
      return args.done().stream()
          .filter(one -> one.clientId() == deposit.clientId() && one.opId() >= deposit.opId())
          .mapToInt(one -> one.opId() == deposit.opId() ? one.balance() : Integer.MIN_VALUE)
          .findFirst()
          .orElseGet(
              () ->
                  args.accounts().stream()
                      .filter(one -> one.name().equals(deposit.account()))
                      .mapToInt(one -> one.balance() + deposit.amount())
                      .findFirst()
                      .orElse(deposit.amount()));
    }

    boolean wasSentBefore(Copy other) {
      return args.view() == other.args.view() && other.since.sent().follows(since.sent());
    }
  }

  private CopyLaws() {}

  /**
   * No message shows which state a backup kept, so this invariant infers it from the server's later
   * state transfers and replies to clients.
   */
  static Law newestCopy() {
    Map<List<Object>, Moment> arrivals = new HashMap<>();
    Map<String, Copy> newest = new HashMap<>();
    Map<String, Copy> late = new HashMap<>();
    return Law.of(
            "newest-copy",
            "A backup continues from the newest state that it has acknowledged, even if an older one arrives later.")
        .from("handout, \"Suggested order\"")
        .asks(
            "What does {p} compare when a state transfer arrives, before it replaces its accounts?")
        .receives(
            CopyArgs.class,
            (now, args) -> {
              Copy copy = new Copy(args, now);
              Copy had = newest.get(now.node());
              arrivals.put(List.of(now.node(), args), now);
              if (had != null && copy.wasSentBefore(had)) {
                late.put(now.node(), copy);
              }
            })
        .answers(
            CopyArgs.class,
            (now, args, answer) -> {
              Copy copy = new Copy(args, requireNonNull(arrivals.get(List.of(now.node(), args))));
              Copy had = newest.get(now.node());
              if (answer.ok() && (had == null || !copy.wasSentBefore(had))) {
                newest.put(now.node(), copy);
                late.remove(now.node());
              }
            })
        .sends(
            CopyArgs.class,
            (now, args) -> {
              Copy older = late.get(now.node());
              Copy had = newest.get(now.node());
              if (older != null && had != null && older.isLike(args) && !had.isLike(args)) {
                wentBack(
                    had,
                    older,
                    "passed on an older state than it had acknowledged",
                    now.step("{p} sends {other} the older state"));
              }
            })
        .receives(
            DepositArgs.class,
            (now, deposit) -> {
              if (deposit.amount() < 0) {
                late.remove(now.node());
              }
            })
        .answers(
            DepositArgs.class,
            (now, deposit, answer) -> {
              Copy older = late.get(now.node());
              Copy had = newest.get(now.node());
              if (answer.ok()
                  && older != null
                  && had != null
                  && answer.balance() >= older.least(deposit)
                  && answer.balance() < had.least(deposit)) {
                wentBack(
                    had,
                    older,
                    "returned %d, less than its newest state allows".formatted(answer.balance()),
                    now.step("{p} returns %d", answer.balance()));
              }
            });
  }

  private static void wentBack(Copy had, Copy older, String did, Moment shows) {
    older
        .since
        .cause("An older state with %s arrives late at {p}", balance(older))
        .label("gets the older state")
        .at(".version()", ".accounts()")
        .breaks(
            "%s %s: %s had arrived, and then %s, which %s had sent earlier."
                .formatted(shows.node(), did, balance(had), balance(older), older.since.other()),
            had.since.step("{p} gets a state with %s", balance(had)).label("gets %s", balance(had)),
            shows);
  }

  /**
   * Servers may share executed operations in other ways, so an incomplete transfer proves nothing.
   * It is a violation only once its receiver returns more than the sum of all deposits.
   */
  static Law wholeCopy() {
    Map<List<Object>, Moment> asked = new HashMap<>();
    Set<DepositArgs> paid = new HashSet<>();
    Map<String, List<Copy>> copies = new HashMap<>();
    Map<List<Integer>, Moment> answered = new HashMap<>();
    return Law.of(
            "whole-copy", "A state transfer includes the duplicate table, not only the balances.")
        .from("handout, \"Suggested order\"")
        .asks("What must the next primary know when a client retries after a lost reply?")
        .receives(
            DepositArgs.class,
            (now, deposit) -> {
              asked.putIfAbsent(List.of(now.node(), deposit.clientId(), deposit.opId()), now);
              paid.add(deposit);
            })
        .answers(
            CopyArgs.class,
            (now, args, answer) -> {
              if (answer.ok()) {
                copies
                    .computeIfAbsent(now.node(), any -> new ArrayList<>())
                    .add(new Copy(args, now));
              }
            })
        .answers(
            DepositArgs.class,
            (now, deposit, answer) -> {
              if (!answer.ok()) {
                return;
              }
              Moment first =
                  answered.computeIfAbsent(List.of(deposit.clientId(), deposit.opId()), any -> now);
              int all =
                  paid.stream()
                      .filter(one -> one.account().equals(deposit.account()))
                      .mapToInt(one -> Math.max(0, one.amount()))
                      .sum();
              List<Copy> taken = copies.getOrDefault(now.node(), List.of());
              if (answer.balance() > all && taken.stream().noneMatch(copy -> copy.knows(deposit))) {
                taken.stream()
                    .filter(copy -> copy.least(deposit) > all)
                    .map(copy -> copy.since.sent())
                    .filter(
                        sent ->
                            Optional.of(List.of(sent.node(), deposit.clientId(), deposit.opId()))
                                .map(asked::get)
                                .filter(sent::follows)
                                .isPresent())
                    .findFirst()
                    .ifPresent(
                        sent ->
                            sent.cause(
                                    "{p} sends {other} a state whose duplicate table lacks the deposit")
                                .label("omits the deposit")
                                .at("new CopyArgs")
                                .breaks(
                                    "%s's state transfer to %s didn't record %s's deposit of %d as executed: it sent %s. Then %2$s returned %6$d for that deposit, more than all deposits to the account together."
                                        .formatted(
                                            sent.node(),
                                            now.node(),
                                            now.other(),
                                            deposit.amount(),
                                            sent.words(),
                                            answer.balance()),
                                    first,
                                    now.step("{p} returns %d for the deposit", answer.balance())));
              }
            });
  }

  private static String balance(Copy copy) {
    List<String> all = copy.args.accounts().stream().map(one -> "" + one.balance()).toList();
    return all.isEmpty() ? "no account" : "balance " + String.join(", ", all);
  }
}
