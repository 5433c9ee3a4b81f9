package raft.invariants;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import raft.api.EntriesArgs;
import raft.api.VoteArgs;
import raft.api.WriteArgs;

/**
 * Detects a server that starts no election, because messages wrongly reset its timer. Drawing a new
 * timeout at each new term, as etcd does, is allowed.
 */
final class OverdueElection {
  /**
   * Twice the longest timeout, because a server may sleep for its timeout and then check for
   * messages; plus one call, because a candidate may first wait for that to end.
   */
  private static final Duration LONGEST = Duration.ofMillis(2 * 600 + 500 + 100);

  /** Milliseconds after which even a server that redraws its timeout in each term is overdue. */
  private static final int STALLED = 3_000;

  private static final String REJECTED = "Meanwhile it rejected requests, most recently %s's %s.";

  private static final class Timer {
    private int term;

    /** The latest message that may have reset the timer, and a later one that must not have. */
    private @Nullable Moment reset;

    private @Nullable Moment since;

    /** The latest event that had to reset the timer, and the server's action at that event. */
    private @Nullable Moment due;

    private Action deed = Action.FOLLOWED;
    private int stood;

    /** The term that it led, unless it has been a candidate since; otherwise 0. */
    private int led;

    /** Its latest vote request, and how many votes it has denied since that or the last reset. */
    private @Nullable Moment asked;

    private int refused;

    /** A pending violation, reported at the next election, which proves that the timer runs. */
    private @Nullable Runnable breach;
  }

  private enum Action {
    FOLLOWED,
    STOOD,
    LED
  }

  private final Map<String, Timer> timers = new TreeMap<>();

  /** True once any server has started two elections in a row. */
  private boolean hasRepeatedElection;

  private OverdueElection() {}

  static Law law() {
    OverdueElection all = new OverdueElection();
    return Law.of(
            "overdue-election",
            "A server that doesn't hear from a leader starts an election. Its timer is reset only when it hears from the current leader, grants a vote or starts an election.")
        .from("Raft, figure 2, Followers rule 2 and Candidates rule 4")
        .shows("vote")
        .asks(
            "Which messages reset {p}'s election timer, and what does {p} send when it expires, as a follower and as a candidate?")
        .sends(VoteArgs.class, (now, own) -> all.onCandidacy(now, own.term()))
        .sends(
            EntriesArgs.class,
            (now, own) -> {
              all.resets(now, own.term(), Action.LED);
              all.of(now).led = own.term();
            })
        .restarts(
            now -> {
              all.of(now).led = 0;
              all.of(now).breach = null;
              all.resets(now, 0, Action.FOLLOWED);
            })
        .receives(WriteArgs.class, (now, write) -> all.runs(now))
        .receives(VoteArgs.class, (now, vote) -> all.learns(now, vote.term() - 1))
        .receives(
            EntriesArgs.class,
            (now, args) -> {
              if (args.term() >= all.of(now).term) {
                all.resets(now, args.term(), Action.FOLLOWED);
              }
            })
        .receivesAnswer(VoteArgs.class, (now, vote, reply) -> all.learns(now, reply.term() - 1))
        .receivesAnswer(EntriesArgs.class, (now, args, reply) -> all.learns(now, reply.term() - 1))
        .answers(
            EntriesArgs.class,
            (now, args, reply) -> {
              if (reply.term() > args.term()) {
                all.ignores(now, "request from the old term " + args.term());
              } else if (args.term() < all.of(now).term) {
                // It follows this leader, also if it has disregarded candidates of later terms.
                all.resets(now, args.term(), Action.FOLLOWED);
              }
            })
        .answers(
            VoteArgs.class,
            (now, vote, reply) -> {
              if (!reply.ok()) {
                all.of(now).refused++;
                all.ignores(now, "vote request");
              } else if (!now.other().equals(now.node())) {
                all.resets(now, vote.term(), Action.FOLLOWED);
              }
            })
        .stalls(end -> all.timers.values().forEach(timer -> all.stalled(end, timer)));
  }

  private Timer of(Moment now) {
    return timers.computeIfAbsent(now.node(), any -> new Timer());
  }

  /** Starts the clock at a client's request, for a server that never contacts the others. */
  private void runs(Moment now) {
    if (of(now).due == null && now.servers() > 1 && !now.isPlayed()) {
      of(now).due = now;
    }
  }

  private void onCandidacy(Moment now, int term) {
    Timer timer = of(now);
    timer.asked = now;
    timer.refused = 0;
    if (term == timer.stood && timer.deed == Action.STOOD) {
      learns(now, Math.max(timer.term, term));
      return;
    }
    if (timer.breach != null) {
      timer.breach.run();
    }
    hasRepeatedElection |= timer.deed == Action.STOOD && !now.isPlayed();
    timer.led = 0;
    timer.stood = term;
    resets(now, term, Action.STOOD);
  }

  private void resets(Moment now, int term, Action deed) {
    Timer timer = of(now);
    learns(now, Math.max(timer.term, term));
    timer.due = now;
    timer.deed = deed;
    timer.refused = 0;
  }

  /** Learning that this term is over may reset a timer. */
  private void learns(Moment now, int term) {
    Timer timer = of(now);
    if (term >= timer.term) {
      timer.term = term;
      timer.reset = now;
      timer.since = null;
    }
  }

  private void ignores(Moment now, String request) {
    Timer timer = of(now);
    if (timer.reset == null || timer.since == null) {
      timer.since = now;
    } else if (timer.breach == null
        && now.time().minus(timer.reset.time()).compareTo(LONGEST) > 0) {
      String meanwhile = lost(timer).orElse(REJECTED.formatted(now.other(), request));
      String text = overdue(now.node(), now.millisSince(timer.reset), meanwhile);
      List<Moment> proof =
          List.of(
              timer
                  .reset
                  .step("From here, {p}'s election timer should expire within 600 ms")
                  .label("timer is due in 600 ms"),
              timer
                  .since
                  .cause("{p} rejects {other}'s request; that must not reset {p}'s election timer")
                  .label("rejects"));
      Moment late =
          now.step(
                  "For %d ms, {p} has neither heard from a current leader nor requested a vote",
                  now.millisSince(timer.reset))
              .label("still waits after %d ms", now.millisSince(timer.reset));
      timer.breach = () -> late.breaks(text, proof);
    }
  }

  /** Describes a candidate whose timer may not run at all. */
  private Optional<String> lost(Timer timer) {
    if (timer.deed == Action.STOOD && !hasRepeatedElection) {
      return Optional.of("It had been a candidate in term %d.".formatted(timer.stood));
    }
    return Optional.empty();
  }

  private static String overdue(String server, long millis, String context) {
    return "%s requested no vote for %d ms, although it heard from no current leader in that time. %s"
        .formatted(server, millis, context)
        .strip();
  }

  private void stalled(Moment end, Timer timer) {
    Moment due = timer.due;
    boolean leads = timer.deed == Action.LED && timer.reset == due;
    if (due == null || due.isDown() || leads || end.millisSince(due) < STALLED) {
      return;
    }
    String server = due.node();
    Moment asked = timer.asked;
    if (asked != null && asked.millisSince(due) > STALLED / 2) {
      asked
          .step("%d ms later, {p} still asks for votes in that term", asked.millisSince(due))
          .breaks(
              "%s still asks for votes in term %d after %d ms: each election needs a new term."
                  .formatted(server, timer.stood, asked.millisSince(due)),
              due.step("{p} asks for votes in term %d", timer.stood));
    } else {
      // It may have repeated its requests for a while.
      Moment last = asked != null && asked.follows(due) ? asked : due;
      // Only rejections less than a timeout apart can keep a timer from expiring.
      boolean often = timer.refused * 600L > end.millisSince(last);
      String led = timer.led > 0 ? "It had led term %d.".formatted(timer.led) : "";
      String context = often ? "Meanwhile it denied votes." : lost(timer).orElse(led);
      last.step("After this, {p} requests no vote for %d ms", end.millisSince(last))
          .label("then requests no vote")
          .breaksByItself(overdue(server, end.millisSince(last), context));
    }
  }
}
