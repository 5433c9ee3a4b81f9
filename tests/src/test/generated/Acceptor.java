package paxoslab.student;

import java.time.Duration;
import paxoslab.api.*;
import paxoslab.student.Instance.Vote;

record Acceptor(State state, Env env) {
  PrepareReply prepare(PrepareArgs args) {
    Instance instance = begin(args.seq());
    int n = args.n();
    if (instance.prepareReplies.containsKey(n)) {
      return instance.prepareReplies.get(n);
    }
    boolean again = Style.PROMISES_A_BALLOT_AGAIN && n == instance.promised;
    boolean ok = !instance.forgotten && (n > instance.promised || again);
    Vote vote = instance.accepted;
    if (ok) {
      state.vote(instance, n, vote);
    }
    ok = confirm(instance, n, ok);
    if (Style.REPORTS_VOTE_AFTER_WAIT && !instance.forgotten) {
      vote = instance.accepted;
    }
    if (!ok && !Style.REJECTIONS_REPORT_VOTE) {
      vote = Vote.NONE;
    }
    var reply = new PrepareReply(ok, ok ? n : reason(instance, n), vote.n(), vote.value());
    if (Style.REPEATS_REPLIES && !instance.forgotten) {
      instance.prepareReplies.putIfAbsent(n, reply);
    }
    return reply;
  }

  AcceptReply accept(AcceptArgs args) {
    Instance instance = begin(args.seq());
    int n = args.n();
    if (instance.acceptReplies.containsKey(n)) {
      return instance.acceptReplies.get(n);
    }
    boolean ok = !instance.forgotten && n >= instance.promised;
    if (ok) {
      state.vote(instance, n, new Vote(n, args.v()));
    }
    ok = confirm(instance, n, ok);
    var reply = new AcceptReply(ok, ok ? n : reason(instance, n));
    if (Style.REPEATS_REPLIES && !instance.forgotten) {
      instance.acceptReplies.putIfAbsent(n, reply);
    }
    return reply;
  }

  private Instance begin(int seq) {
    if (Style.PAUSES_BEFORE_VOTE) {
      pause();
    }
    return state.instance(seq);
  }

  /** Waits until the reply may leave, and returns whether it is still an ok. */
  private boolean confirm(Instance instance, int n, boolean ok) {
    if (ok || Style.SYNCS_REJECTIONS) {
      state.sync();
    }
    if (Style.PAUSES_AFTER_VOTE) {
      pause();
    }
    boolean overtaken = instance.forgotten || instance.promised > n;
    return ok && !(Style.REJECTS_IF_OVERTAKEN && overtaken);
  }

  private int reason(Instance instance, int n) {
    return instance.forgotten && Style.INVENTS_FORGOTTEN_BALLOTS ? n + 100 : instance.promised;
  }

  private void pause() {
    env.sleep(Duration.ofMillis(env.random().nextInt(4)));
  }
}
