package raft.invariants;

import static paxoslab.lab.ViolationMessage.headline;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Law;
import paxoslab.lab.Moment;
import paxoslab.lab.ViolationMessage;
import raft.api.EntriesArgs;
import raft.api.EntriesReply;
import raft.api.VoteArgs;
import raft.api.VoteReply;
import raft.api.WriteArgs;

/**
 * Detects a server that starts no election although it hears from no leader.
 *
 * <p>This class models each server's election timer from its messages. Some events <i>must</i>
 * reset the timer, such as a heartbeat from the current leader. Others <i>may</i> reset it: drawing
 * a new timeout at each new term, as etcd does, is allowed. Merely rejecting a request must not
 * reset it. There are two checks:
 *
 * <ul>
 *   <li>During the run: a server keeps rejecting requests, long after the last event that may have
 *       reset its timer.
 *   <li>After a test has failed without a violation: a server has started no election, long after
 *       the last event that must have reset its timer.
 * </ul>
 *
 * <p>A {@link Moment} is one event at one node, which its texts call {@code {p}}. {@code breaks}
 * reports it as a violation. {@code a.follows(b)} means that b came before a or, if a is a reply,
 * before its request arrived. A <i>played</i> server is scripted by the test.
 */
final class OverdueElectionLaw {
  /** The longest election timeout that the handout allows. */
  private static final long MAX_TIMEOUT_MILLIS = 600;

  private static final long CALL_TIMEOUT_MILLIS = 500;
  private static final long SLACK_MILLIS = 100;

  /**
   * How long a correct server may wait before an election. It may sleep for a whole timeout before
   * it checks for messages, which doubles the wait, and a candidate may first wait for a call to
   * end.
   */
  private static final Duration MAX_WAIT =
      Duration.ofMillis(2 * MAX_TIMEOUT_MILLIS + CALL_TIMEOUT_MILLIS + SLACK_MILLIS);

  /** The time after which even a server that redraws its timeout in each term is overdue. */
  private static final int STALLED_MILLIS = 3_000;

  private enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  /** What messages reveal about one server's election timer. */
  private static final class Timer {
    /** The highest term that the server has taken part in, or knows to be over. */
    private int term;

    /** The latest event that may have reset the timer. */
    private @Nullable Moment possibleReset;

    /** The server's first rejection of a request since {@link #possibleReset}. */
    private @Nullable Moment firstRejection;

    /** The latest event that must have reset the timer. */
    private @Nullable Moment requiredReset;

    /** The server's role at {@link #requiredReset}. */
    private Role role = Role.FOLLOWER;

    /** The term of its latest election. */
    private int candidateTerm;

    /** The term that it last led; 0 if it has restarted or been a candidate since. */
    private int ledTerm;

    private @Nullable Moment lastVoteRequest;

    /** How many votes it has denied since its last vote request or required reset. */
    private int deniedVotes;

    /**
     * A violation that has been found but not yet reported; null if there is none. It is run at the
     * server's next election, which proves that the server has a working timer, and that the
     * rejections delayed it.
     */
    private @Nullable Runnable pendingReport;
  }

  /** The timers, by server. */
  private final Map<String, Timer> timers = new TreeMap<>();

  /** True once any of the student's servers has started two elections in a row. */
  private boolean hasRepeatedElection;

  private OverdueElectionLaw() {}

  static Law law() {
    OverdueElectionLaw checker = new OverdueElectionLaw();
    return Law.of(
            "overdue-election",
            "A server that doesn't hear from a leader starts an election. Its timer is reset only when it hears from the current leader, grants a vote or starts an election.")
        .notAboutSafety()
        .from("Raft, figure 2, Followers rule 2 and Candidates rule 4")
        .shows("vote")
        .asks(
            "Which messages reset {p}'s election timer, and what does {p} send when it expires, as a follower and as a candidate?")
        .sends(VoteArgs.class, (now, vote) -> checker.onCandidacy(now, vote.term()))
        .sends(EntriesArgs.class, checker::onEntriesSent)
        .restarts(checker::onRestart)
        .receives(WriteArgs.class, (now, _) -> checker.startTimerIfUnset(now))
        .receives(VoteArgs.class, (now, vote) -> checker.onTermSeen(now, vote.term()))
        .receives(EntriesArgs.class, checker::onEntriesReceived)
        .receivesAnswer(VoteArgs.class, (now, _, reply) -> checker.onTermSeen(now, reply.term()))
        .receivesAnswer(EntriesArgs.class, (now, _, reply) -> checker.onTermSeen(now, reply.term()))
        .answers(EntriesArgs.class, checker::onEntriesReplySent)
        .answers(VoteArgs.class, checker::onVoteReplySent)
        .stalls(end -> checker.timers.values().forEach(timer -> checker.explainStall(end, timer)));
  }

  private Timer timerAt(Moment now) {
    return timers.computeIfAbsent(now.node(), _ -> new Timer());
  }

  private void onCandidacy(Moment now, int term) {
    Timer timer = timerAt(now);
    timer.lastVoteRequest = now;
    timer.deniedVotes = 0;
    boolean isSameElection = term == timer.candidateTerm && timer.role == Role.CANDIDATE;
    if (isSameElection) {
      recordPossibleReset(now, term);
      return;
    }
    if (timer.pendingReport != null) {
      timer.pendingReport.run();
    }
    hasRepeatedElection |= timer.role == Role.CANDIDATE && !now.isPlayed();
    timer.ledTerm = 0;
    timer.candidateTerm = term;
    recordRequiredReset(now, term, Role.CANDIDATE);
  }

  private void onEntriesSent(Moment now, EntriesArgs args) {
    recordRequiredReset(now, args.term(), Role.LEADER);
    timerAt(now).ledTerm = args.term();
  }

  private void onRestart(Moment now) {
    Timer timer = timerAt(now);
    timer.ledTerm = 0;
    timer.pendingReport = null;
    recordRequiredReset(now, timer.term, Role.FOLLOWER);
  }

  /** Starts the timer at a client's request, for a server that never contacts the others. */
  private void startTimerIfUnset(Moment now) {
    Timer timer = timerAt(now);
    if (timer.requiredReset == null && now.servers() > 1 && !now.isPlayed()) {
      timer.requiredReset = now;
    }
  }

  /**
   * A message of term 7 shows that term 6 is over. That counts as a possible reset, unless the
   * server has taken part in term 7 or knows of a later one.
   */
  private void onTermSeen(Moment now, int term) {
    int endedTerm = term - 1;
    if (endedTerm >= timerAt(now).term) {
      recordPossibleReset(now, endedTerm);
    }
  }

  private void onEntriesReceived(Moment now, EntriesArgs args) {
    if (args.term() >= timerAt(now).term) {
      recordRequiredReset(now, args.term(), Role.FOLLOWER);
    }
  }

  private void onEntriesReplySent(Moment now, EntriesArgs args, EntriesReply reply) {
    if (reply.term() > args.term()) {
      recordRejection(now, "request from the old term " + args.term());
    } else if (args.term() < timerAt(now).term) {
      // The server has disregarded candidates of later terms, and still follows this leader.
      recordRequiredReset(now, args.term(), Role.FOLLOWER);
    }
  }

  private void onVoteReplySent(Moment now, VoteArgs vote, VoteReply reply) {
    if (!reply.ok()) {
      timerAt(now).deniedVotes++;
      recordRejection(now, "vote request");
    } else if (!now.other().equals(now.node())) {
      recordRequiredReset(now, vote.term(), Role.FOLLOWER);
    }
  }

  private void recordRequiredReset(Moment now, int term, Role role) {
    recordPossibleReset(now, term);
    Timer timer = timerAt(now);
    timer.requiredReset = now;
    timer.role = role;
    timer.deniedVotes = 0;
  }

  private void recordPossibleReset(Moment now, int term) {
    Timer timer = timerAt(now);
    timer.term = Math.max(timer.term, term);
    timer.possibleReset = now;
    timer.firstRejection = null;
  }

  /**
   * Notes the server's first rejection since a possible reset. At a later one, prepares a report if
   * its election is overdue.
   */
  private void recordRejection(Moment now, String requestName) {
    Timer timer = timerAt(now);
    if (timer.possibleReset == null || timer.firstRejection == null) {
      timer.firstRejection = now;
    } else if (timer.pendingReport == null
        && now.time().minus(timer.possibleReset.time()).compareTo(MAX_WAIT) > 0) {
      String context =
          mayLackCandidateTimer(timer)
              ? describeCandidacy(timer)
              : "Meanwhile it rejected requests, most recently %s's %s"
                  .formatted(now.other(), requestName);
      timer.pendingReport = prepareReport(now, timer.possibleReset, timer.firstRejection, context);
    }
  }

  /** Whether the server is a candidate, and no candidate has yet been seen to time out. */
  private boolean mayLackCandidateTimer(Timer timer) {
    return timer.role == Role.CANDIDATE && !hasRepeatedElection;
  }

  private static Runnable prepareReport(
      Moment now, Moment reset, Moment firstRejection, String context) {
    long millis = now.millisSince(reset);
    ViolationMessage message = describeWait(now.node(), millis).sentence("%s", context);
    List<Moment> proof =
        List.of(
            reset
                .step("From here, {p}'s election timer should expire within 600 ms")
                .label("timer is due in 600 ms"),
            firstRejection
                .cause("{p} rejects {other}'s request; that must not reset {p}'s election timer")
                .label("rejects"));
    Moment overdue =
        now.step(
                "For %d ms, {p} has neither heard from a current leader nor requested a vote",
                millis)
            .label("still waits after %d ms", millis);
    return () -> overdue.breaks(message, proof);
  }

  private void explainStall(Moment end, Timer timer) {
    Moment reset = timer.requiredReset;
    // A leader that had seen a later term would have a newer possible reset.
    boolean stillLeads = timer.role == Role.LEADER && timer.possibleReset == reset;
    if (reset == null || reset.isDown() || stillLeads || end.millisSince(reset) < STALLED_MILLIS) {
      return;
    }
    Moment voteRequest = timer.lastVoteRequest;
    if (voteRequest != null && voteRequest.millisSince(reset) > STALLED_MILLIS / 2) {
      // It kept asking for votes, but never in a new term.
      reportEndlessElection(reset, voteRequest, timer.candidateTerm);
    } else {
      // A candidate may have repeated its requests for a while before it fell silent.
      Moment silentSince = voteRequest != null && voteRequest.follows(reset) ? voteRequest : reset;
      reportNoElection(silentSince, end.millisSince(silentSince), timer);
    }
  }

  private static void reportEndlessElection(Moment start, Moment lastRequest, int term) {
    long millis = lastRequest.millisSince(start);
    lastRequest
        .step("%d ms later, {p} still asks for votes in that term", millis)
        .breaks(
            headline("%s still asks for votes in term %d after %d ms", start.node(), term, millis)
                .detail("each election needs a new term"),
            start.step("{p} asks for votes in term %d", term));
  }

  private void reportNoElection(Moment silentSince, long millis, Timer timer) {
    ViolationMessage message = describeWait(silentSince.node(), millis);
    // Only rejections less than a timeout apart can keep a timer from expiring.
    if (timer.deniedVotes * MAX_TIMEOUT_MILLIS > millis) {
      message = message.sentence("Meanwhile it denied votes");
    } else if (mayLackCandidateTimer(timer)) {
      message = message.sentence("%s", describeCandidacy(timer));
    } else if (timer.ledTerm > 0) {
      message = message.sentence("It had led term %d", timer.ledTerm);
    }
    silentSince
        .step("After this, {p} requests no vote for %d ms", millis)
        .label("then requests no vote")
        .breaksByItself(message);
  }

  private static ViolationMessage describeWait(String server, long millis) {
    return headline("%s requested no vote for %d ms", server, millis)
        .clause("although it heard from no current leader in that time");
  }

  private static String describeCandidacy(Timer timer) {
    return "It had been a candidate in term %d".formatted(timer.candidateTerm);
  }
}
