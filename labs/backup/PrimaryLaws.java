package backup;

import static java.util.Objects.requireNonNull;

import backup.api.CopyArgs;
import backup.api.DepositArgs;
import backup.api.PingArgs;
import backup.api.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;

/** Invariants for the primary, and for servers that wrongly act as the primary. */
final class PrimaryLaws {
  /** Tracks the acknowledged state transfers that each server has sent or received. */
  private static final class Confirmed {
    /** By server: when it last received an acknowledgement of a state transfer. */
    private final Map<String, Moment> latest = new HashMap<>();

    /** By server and client: the last opId in an acknowledged transfer or in an earlier reply. */
    private final Map<List<Object>, Integer> operations = new HashMap<>();

    static Confirmed learnedIn(Law law) {
      Confirmed confirmed = new Confirmed();
      law.receivesAnswer(
              CopyArgs.class,
              (now, copy, answer) -> {
                if (answer.ok()) {
                  confirmed.latest.put(now.node(), now);
                  confirmed.add(now, copy);
                }
              })
          .answers(
              CopyArgs.class,
              (now, copy, answer) -> {
                if (answer.ok()) {
                  confirmed.add(now, copy);
                }
              });
      return confirmed;
    }

    private void add(Moment now, CopyArgs copy) {
      copy.done().forEach(one -> add(now, one.clientId(), one.opId()));
    }

    private void add(Moment now, int client, int operation) {
      operations.merge(List.of(now.node(), client), operation, Math::max);
    }

    /** Whether the reply is safe, whoever is the primary now. Call it once for each reply. */
    boolean covers(Moment now, DepositArgs deposit) {
      Moment last = latest.get(now.node());
      int known = operations.getOrDefault(List.of(now.node(), deposit.clientId()), 0);
      add(now, deposit.clientId(), deposit.opId());
      return known >= deposit.opId() || (last != null && !now.follows(last));
    }
  }

  private PrimaryLaws() {}

  /** Detects a server that a late reply took back to a view in which it had no backup. */
  static Law lateView() {
    Law law =
        Law.of(
                "late-view",
                "A server acts on the latest view that it has been told of, even if an older one arrives later.")
            .from("handout, \"Views\"")
            .asks("What does {p} compare when the reply to a ping arrives?");
    Views views = Views.learnedIn(law);
    Confirmed confirmed = Confirmed.learnedIn(law);
    return law.answers(
        DepositArgs.class,
        (now, deposit, answer) -> {
          if (!answer.ok() || confirmed.covers(now, deposit)) {
            return;
          }
          Views.Known late = views.late(now.node()).orElse(null);
          Views.Known known = views.latest(now.node(), any -> true).orElse(null);
          if (late != null
              && known != null
              && now.follows(known.since())
              && isAlone(now.node(), late.view())
              && !isAlone(now.node(), known.view())) {
            late.since()
                .sent()
                .step("{p} sends a ping")
                .breaks(
                    "%s answered %s's %s without another server's acknowledgement, although it had been told of view %d. The last reply from the view service had the older view %d."
                        .formatted(
                            now.node(),
                            now.other(),
                            kind(deposit),
                            known.view().number(),
                            late.view().number()),
                    known.since().step("{p} is told of view %d", known.view().number()),
                    late.since()
                        .cause(
                            "The reply to that ping brings the older view %d", late.view().number())
                        .label("gets an old view")
                        .at(".view()"),
                    now.step("{p} replies to {other} without another server's acknowledgement"));
          }
        });
  }

  private static boolean isAlone(String server, View view) {
    return view.primary().equals(server) && view.backup().isEmpty();
  }

  static Law onlyPrimary() {
    Law law =
        Law.of("only-primary", "Only the primary replies to clients and transfers state.")
            .from("handout, \"Views\"")
            .asks("Does {p} check that it is the primary before it replies or transfers state?");
    Views views = Views.learnedIn(law);
    Confirmed confirmed = Confirmed.learnedIn(law);
    return law.sends(
            CopyArgs.class,
            (now, copy) ->
                views
                    .latest(now.node(), its -> its.view().number() <= copy.view())
                    .filter(its -> !its.view().primary().equals(now.node()))
                    .filter(its -> !now.other().equals(now.node()))
                    .ifPresent(
                        its ->
                            now.step("{p} sends {other} a state transfer")
                                .breaks(
                                    "%s sent %s a state transfer of view %d, but had been told that %s."
                                        .formatted(
                                            now.node(),
                                            now.other(),
                                            copy.view(),
                                            primary(its.view())),
                                    its.learnedStep().label("not the primary"))))
        .answers(
            DepositArgs.class,
            (now, deposit, answer) -> {
              if (answer.ok() && !confirmed.covers(now, deposit)) {
                views
                    .latest(now.node(), its -> now.follows(its.since()))
                    .filter(its -> !its.view().primary().equals(now.node()))
                    .ifPresent(
                        its ->
                            now.cause("{p} answers {other}'s %s", kind(deposit))
                                .decidedAt(".primary()")
                                .breaks(
                                    "%s answered %s's %s, but had been told that %s."
                                        .formatted(
                                            now.node(),
                                            now.other(),
                                            kind(deposit),
                                            primary(its.view())),
                                    its.learnedStep().label("not the primary")));
              }
            });
  }

  private static String primary(View view) {
    return "%s was the primary of view %d"
        .formatted(view.primary().isEmpty() ? "nobody" : view.primary(), view.number());
  }

  private static String kind(DepositArgs deposit) {
    return deposit.amount() == 0 ? "read (a deposit of 0)" : "deposit";
  }

  static Law backupFirst() {
    Law law =
        Law.of(
                "backup-first",
                "A primary replies only after its backup has acknowledged the operation, even a read.")
            .from("handout, \"Preventing split brain\"")
            .asks("What if another server has already become the primary when {p} replies?");
    Views views = Views.learnedIn(law);
    Confirmed confirmed = Confirmed.learnedIn(law);
    Map<String, Moment> refused = new HashMap<>();
    Map<List<Object>, Moment> asked = new HashMap<>();
    Map<String, Installed> installed = new HashMap<>();
    law.receives(
            DepositArgs.class,
            (now, deposit) -> asked.putIfAbsent(operation(now.node(), deposit), now))
        .answers(
            CopyArgs.class,
            (now, copy, answer) -> {
              if (answer.ok()) {
                installed.merge(
                    now.node(),
                    new Installed(copy.view(), now),
                    (old, next) -> next.view() > old.view() ? next : old);
              }
            })
        .receivesAnswer(
            CopyArgs.class,
            (now, copy, answer) -> {
              if (!answer.ok()) {
                refused.put(now.node(), now);
              }
            });
    return law.answers(
        DepositArgs.class,
        (now, deposit, answer) -> {
          if (answer.ok() && !confirmed.covers(now, deposit)) {
            Moment refusal = refused.get(now.node());
            String request =
                (now.follows(requireNonNull(asked.get(operation(now.node(), deposit))))
                        ? "repeated "
                        : "")
                    + kind(deposit);
            String rejecter = refusal == null || now.follows(refusal) ? "" : refusal.other();
            views
                .latest(now.node(), any -> true)
                .filter(its -> now.follows(its.since()))
                .filter(its -> its.view().primary().equals(now.node()))
                .filter(its -> !its.view().backup().isEmpty())
                .ifPresent(
                    its -> answersAlone(now, request, rejecter, its, installed.get(now.node())));
          }
        });
  }

  /** The state transfer of the highest view that a server has acknowledged. */
  private record Installed(int view, Moment moment) {}

  private static void answersAlone(
      Moment now, String request, String rejecter, Views.Known known, @Nullable Installed state) {
    View view = known.view();
    List<Moment> proof = new ArrayList<>(List.of(known.learnedStep()));
    String reason =
        "%s is the backup of view %d, so %s needs that server's acknowledgement, or must wait for view %d"
            .formatted(view.backup(), view.number(), now.node(), view.number() + 1);
    if (state != null && state.view() > view.number() && now.follows(state.moment())) {
      reason =
          "%s is the backup of view %d, and %s had even acknowledged %s's state transfer of the later view %d"
              .formatted(
                  view.backup(), view.number(), now.node(), state.moment().other(), state.view());
      proof.add(
          state
              .moment()
              .step("{p} acknowledges {other}'s state transfer of view %d", state.view())
              .label("hears of view %d", state.view()));
    }
    now.cause("{p} answers {other}'s %s without an acknowledgement from %s", request, view.backup())
        .label("replies without %s", view.backup())
        .at("new DepositReply")
        .breaks(
            "%s answered %s's %s %s %s: %s."
                .formatted(
                    now.node(),
                    now.other(),
                    request,
                    rejecter.equals(view.backup())
                        ? "despite a rejection by its backup"
                        : "without an acknowledgement from its backup",
                    view.backup(),
                    reason),
            proof);
  }

  /** Reported only when the backup takes over, and only if it then lacks a deposit. */
  static Law copyBeforeReady() {
    Map<List<Object>, Moment> arrived = new HashMap<>();
    Map<String, Map<DepositArgs, Moment>> deposits = new HashMap<>();
    Map<List<Object>, Integer> known = new HashMap<>();
    Map<List<Object>, Moment> copies = new HashMap<>();
    Map<List<Object>, Moment> ready = new HashMap<>();
    Law law =
        Law.of(
                "copy-before-ready",
                "A primary reports that it is ready for a view only after its backup has acknowledged the whole state.")
            .from("handout, \"Views\"")
            .asks("What must the backup have acknowledged before {p} says that it is ready?")
            .receives(
                DepositArgs.class,
                (now, deposit) -> arrived.putIfAbsent(operation(now.node(), deposit), now))
            .answers(
                DepositArgs.class,
                (now, deposit, answer) -> {
                  if (answer.ok() && deposit.amount() != 0) {
                    deposits
                        .computeIfAbsent(now.node(), any -> new LinkedHashMap<>())
                        .put(deposit, arrived.get(operation(now.node(), deposit)));
                  }
                })
            .answers(
                CopyArgs.class,
                (now, copy, answer) -> {
                  if (answer.ok()) {
                    for (CopyArgs.Done one : copy.done()) {
                      known.merge(List.of(now.node(), one.clientId()), one.opId(), Math::max);
                    }
                    copies.merge(
                        List.of(now.other(), now.node()),
                        now.sent(),
                        (old, next) -> next.follows(old) ? next : old);
                  }
                })
            .sends(
                PingArgs.class,
                (now, ping) -> ready.putIfAbsent(List.of(now.node(), ping.ready()), now));
    return BackupLaws.begins(
        law,
        (now, view, last) -> {
          String old = last.view().primary();
          String next = view.primary();
          Moment ping = ready.get(List.of(old, last.view().number()));
          Moment copy = copies.get(List.of(old, next));
          if (ping != null && !next.equals(old) && next.equals(last.view().backup())) {
            // A primary may repeat a result that its backup has from an earlier transfer.
            deposits.getOrDefault(old, Map.of()).entrySet().stream()
                .filter(
                    its ->
                        its.getKey().opId()
                            > known.getOrDefault(
                                List.of(next, its.getKey().clientId()), Integer.MIN_VALUE))
                .map(Map.Entry::getValue)
                .filter(deposit -> ping.follows(deposit))
                .filter(deposit -> copy == null || !copy.follows(deposit))
                .findFirst()
                .ifPresent(
                    deposit ->
                        ping.step(
                                "{p} says that it is ready, although %s has not acknowledged that deposit",
                                next)
                            .label("is ready too early")
                            .breaks(
                                "%s said that it was ready for view %d, but its backup %s had not acknowledged %s's deposit. Then %3$s was made the primary of view %5$d."
                                    .formatted(
                                        old,
                                        last.view().number(),
                                        next,
                                        deposit.other(),
                                        view.number()),
                                deposit.step("{p} gets {other}'s deposit"),
                                now.step(
                                    "{p} announces %s as the primary of view %d",
                                    next, view.number())));
          }
        });
  }

  private static List<Object> operation(String server, DepositArgs deposit) {
    return List.of(server, deposit.clientId(), deposit.opId());
  }
}
