package paxoslab.check.paxos;

import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseReply;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqReply;
import paxoslab.check.ballots.Accepted;
import paxoslab.check.ballots.Handling;
import paxoslab.rules.Rules;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Checks the fields of replies that safety doesn't depend on: the promised ballot, how a promise
 * says that it has no vote, and the {@code ok} of an acknowledgement. Each peer is reported once.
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

  /** A promise without a vote may carry the chosen value, if its acceptor has learned it. */
  void promised(Handling handling, PrepareReply promise) {
    Value va = (Value) promise.va();
    boolean hasNoVote = handling.accepted.ballot() < 0 && Accepted.ballotIn(promise) < 0;
    boolean saysSo =
        promise.na() == -1 && (va == null || handling.known().isKnown(handling.peer(), va));
    if (hasNoVote && !saysSo) {
      report(
          handling,
          "replies to prepare %d for instance %d with na = %d and va = %s; without a vote they should be -1 and null"
              .formatted(
                  handling.ballot(),
                  handling.seq(),
                  promise.na(),
                  va == null ? "null" : Brief.of(va)));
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
