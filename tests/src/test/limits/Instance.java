package paxoslab.student;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import paxoslab.api.AcceptReply;
import paxoslab.api.PrepareReply;

/** One peer's state for one instance. */
final class Instance {
  record Vote(int ballot, Object value) {
    static final Vote NONE = new Vote(-1, null);
  }

  final int seq;
  int promised = -1;
  Vote vote = Vote.NONE;
  Object proposal;
  Object decision;

  /** The first reply to each ballot that this acceptor has voted for. */
  final Map<Integer, CompletableFuture<PrepareReply>> prepareReplies = new HashMap<>();

  final Map<Integer, CompletableFuture<AcceptReply>> acceptReplies = new HashMap<>();

  Instance(int seq) {
    this.seq = seq;
  }

  /** A task may still refer to this object, so it must let go of its values. */
  void discard() {
    vote = Vote.NONE;
    proposal = null;
    decision = null;
    prepareReplies.clear();
  }
}
