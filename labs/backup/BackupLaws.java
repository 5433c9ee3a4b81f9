package backup;

import static paxoslab.lab.ViolationMessage.headline;

import backup.api.CopyArgs;
import backup.api.PingArgs;
import backup.api.View;
import backup.api.ViewArgs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ViolationMessage;

/**
 * Lists the invariants of the primary-backup lab, and defines those on view changes and on state
 * transfers from old views.
 *
 * <p>A {@link Law} is an invariant with handlers that observe the run's messages. A {@link Moment}
 * is one event; in its texts, {@code {p}} is its node and {@code {other}} the message's other end.
 * In a {@link View}, "" means that no server has that role.
 *
 * <p>{@code a.follows(b)} means that b came before a or, if a is a reply, before its request
 * arrived. {@code at(...)} helps the report find the student's line.
 */
final class BackupLaws {
  private BackupLaws() {}

  static List<Law> all() {
    return List.of(
        latestView(),
        SteadyPingLaw.law(),
        StateTransferLaws.newestCopy(),
        StateTransferLaws.wholeCopy(),
        SentTransferLaws.newVersion(),
        SentTransferLaws.oneAnswer(),
        IgnoredTransferLaw.law(),
        ViewNumberLaw.law(),
        StuckViewDiagnosis.law(),
        PrimaryLaws.lateView(),
        PrimaryLaws.onlyPrimary(),
        CopyBeforeReadyLaw.law(),
        BackupFirstLaw.law(),
        nextPrimary(),
        readyFirst(),
        oneRole());
  }

  private static Law latestView() {
    return Law.of(
            "latest-view",
            "A backup rejects state transfers from a view older than the latest one that it knows.")
        .from("handout, \"Preventing split brain\"")
        .asks("What does {p} compare when a state transfer arrives, before it acknowledges it?")
        .receivesAnswer(
            PingArgs.class,
            (now, _, reply) ->
                now.step("{p} is told of view %d", reply.view().number())
                    .label("told of view %d", reply.view().number())
                    .learns(now.node(), reply.view().number()))
        .answers(
            CopyArgs.class,
            (now, copy, reply) -> {
              if (reply.ok()) {
                ViolationMessage message =
                    headline("{p} acknowledged %s's state transfer of view {new}", now.other())
                        .clause("but had already seen view {old}");
                now.cause("{p} acknowledges {other}'s state of view %d", copy.view())
                    .label("accepts view %d", copy.view())
                    .at(".view()")
                    .mustNotFall(now.node(), copy.view(), message);
              }
            });
  }

  /** Checks a view when the view service first announces it. */
  @FunctionalInterface
  interface NewViewCheck {
    void check(Moment now, View view, KnownViews.Known previous);
  }

  /** Adds a check of each new view against the latest announced view that had a primary. */
  static Law onNewView(Law law, NewViewCheck check) {
    KnownViews announced = new KnownViews();
    BiConsumer<Moment, View> onAnnouncement =
        (now, view) -> {
          Optional<KnownViews.Known> previous =
              announced.latest(now.node(), known -> !known.view().primary().isEmpty());
          boolean isNew = announced.add(now, view);
          if (isNew && previous.isPresent()) {
            check.check(now, view, previous.get());
          }
        };
    return law.answers(PingArgs.class, (now, _, reply) -> onAnnouncement.accept(now, reply.view()))
        .answers(ViewArgs.class, (now, _, reply) -> onAnnouncement.accept(now, reply.view()));
  }

  private static Law nextPrimary() {
    Map<String, Moment> lastPingByServer = new HashMap<>();
    Law law =
        Law.of(
                "next-primary",
                "Only the backup may become the next primary, because no other server has the accounts.")
            .from("handout, \"Views\"")
            .asks("Which server has the latest state when {p} begins this view?")
            .receives(PingArgs.class, (now, _) -> lastPingByServer.put(now.other(), now));
    return onNewView(
        law,
        (now, view, previous) -> {
          String backup = previous.view().backup();
          List<String> allowedPrimaries = List.of("", previous.view().primary(), backup);
          if (!allowedPrimaries.contains(view.primary())) {
            List<Moment> proof = new ArrayList<>(List.of(previous.announcedStep()));
            Moment ping = lastPingByServer.get(previous.view().primary());
            if (ping != null && ping.follows(previous.since())) {
              proof.add(
                  ping.step("{p} gets the last ping from the primary {other}")
                      .label("{other}'s last ping"));
            }
            now.cause(
                    "{p} announces %s as the primary, although that server was not the backup",
                    view.primary())
                .label("promotes %s", view.primary())
                .at("new View")
                .breaks(
                    headline(
                            "%s made %s the primary of view %d",
                            now.node(), view.primary(), view.number())
                        .clause(
                            "although %s was the backup of view %d",
                            backup.isEmpty() ? "nobody" : backup, previous.view().number()),
                    proof);
          }
        });
  }

  /** Tests crash a view's primary or partition it from its backup, so the two must differ. */
  private static Law oneRole() {
    Law law =
        Law.of("one-role", "The primary and the backup of a view are different servers.")
            .from("handout, \"Views\"")
            .asks("Which servers may {p} choose as the backup when it begins this view?");
    return onNewView(
        law,
        (now, view, previous) -> {
          if (!view.primary().isEmpty() && view.primary().equals(view.backup())) {
            now.cause("{p} names %s as both primary and backup", view.primary())
                .label("gives %s both roles", view.primary())
                .at("new View")
                .breaks(
                    "%s made %s both the primary and the backup of view %d."
                        .formatted(now.node(), view.primary(), view.number()),
                    previous.announcedStep());
          }
        });
  }

  private static Law readyFirst() {
    // Pairs of a server and the number of a view for which it has reported that it is ready.
    Set<List<Object>> readyReports = new HashSet<>();
    Law law =
        Law.of(
                "ready-first",
                "The view service starts a new view only after the primary has reported that it is ready for the current one.")
            .from("handout, \"Views\"")
            .asks(
                "How does {p} know that the primary is ready for the current view, before it starts the next one?")
            .receives(
                PingArgs.class,
                (_, ping) -> readyReports.add(List.of(ping.server(), ping.ready())));
    return onNewView(
        law,
        (now, view, previous) -> {
          String primary = previous.view().primary();
          if (!readyReports.contains(List.of(primary, previous.view().number()))) {
            now.cause(
                    "{p} announces view %d before any ping has told it that %s is ready for view %d",
                    view.number(), primary, previous.view().number())
                .label("view %d too early", view.number())
                .at("new View")
                .breaks(
                    headline("%s began view %d", now.node(), view.number())
                        .clause(
                            "although no ping had told it that %s was ready for view %d",
                            primary, previous.view().number()),
                    previous.announcedStep());
          }
        });
  }
}
