package paxoslab.student;

import java.util.HashMap;
import java.util.Map;
import paxoslab.api.*;

final class Instance {
  record Vote(int n, Object value) {
    static final Vote NONE = new Vote(-1, null);
  }

  final int seq;
  final Map<Integer, PrepareReply> prepareReplies = new HashMap<>();
  final Map<Integer, AcceptReply> acceptReplies = new HashMap<>();
  int promised = -1;
  Vote accepted = Vote.NONE;
  Object proposal;
  Object decision;
  boolean forgotten;

  Instance(int seq) {
    this.seq = seq;
  }

  boolean isPending() {
    return !forgotten && decision == null;
  }

  /** Drops the values, because a waiting task may still refer to this instance. */
  Instance forget() {
    forgotten = true;
    accepted = Vote.NONE;
    proposal = null;
    decision = null;
    prepareReplies.clear();
    acceptReplies.clear();
    return this;
  }
}
