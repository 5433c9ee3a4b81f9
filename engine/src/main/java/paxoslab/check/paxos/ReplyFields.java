package paxoslab.check.paxos;

import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseReply;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqReply;
import paxoslab.check.ballots.Handling;
import paxoslab.rules.Rules;

/**
 * Checks the fields of replies that safety doesn't depend on: the promised ballot, and the {@code
 * ok} of an acknowledgement. Each peer is reported once.
 */
final class ReplyFields extends Monitor {
  ReplyFields(Run run) {
    super(Rules.REPLY_FIELDS, run);
  }

  void replied(Handling handling) {
    Record reply = handling.reply().msg();
    if (reply instanceof SeqReply acknowledgement && !acknowledgement.ok()) {
      report(
          handling, "replies to updateDoneSeqs with ok = false, so its sender may keep retrying");
    } else if (reply instanceof ChooseReply acknowledgement) {
      checkChoose(handling, acknowledgement);
    } else if (reply instanceof PrepareReply vote) {
      checkBallot(handling, vote.n());
    } else if (reply instanceof AcceptReply vote) {
      checkBallot(handling, vote.n());
    }
  }

  /** A peer may ignore the decision of an instance that its application is done with. */
  private void checkChoose(Handling handling, ChooseReply reply) {
    if (!reply.ok() && !handling.forgotten() && handling.seq() > book.done(handling.peer())) {
      report(
          handling,
          "replies to choose with ok = false, although it still needs instance " + handling.seq());
    }
  }

  private void checkBallot(Handling handling, int reported) {
    // The peer may have forgotten the instance while its handler waited.
    boolean mayBeForgotten = handling.forgotten() || handling.seq() <= book.done(book.slowest());
    if (mayBeForgotten || handling.repeatsAnswer) {
      return;
    }
    int promised = handling.isYes() ? handling.ballot() : handling.promised.ballot();
    if (reported < promised) {
      String request = handling.isPrepare() ? "prepare" : "accept";
      report(
          handling,
          "replies to %s %d with n = %d, although it has promised ballot %d for instance %d"
              .formatted(request, handling.ballot(), reported, promised, handling.seq()));
    }
  }

  private void report(Handling handling, String action) {
    int peer = handling.peer();
    report(peer, handling.reply(), name(peer) + " " + action + ".", handling.deliver);
  }
}
