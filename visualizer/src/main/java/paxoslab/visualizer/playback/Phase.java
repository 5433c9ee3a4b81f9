package paxoslab.visualizer.playback;

import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;

/** The purpose of a message; a diagram's colours mean phases. */
public enum Phase {
  /** Phase 1: prepare and promise. */
  PREPARE,
  /** Phase 2: accept and accepted. */
  ACCEPT,
  /** A decision is told. */
  DECIDE,
  /** The highest done is told, so that instances can be forgotten. */
  FORGET,
  /** Any message that isn't Paxos's, such as a client's request or a message of Raft. */
  OTHER;

  /** True for the two phases in which acceptors vote. */
  public boolean isVoting() {
    return this == PREPARE || this == ACCEPT;
  }

  /** The phase of a request or reply of the lab. */
  public static Phase of(Record message) {
    return switch (message) {
      case PrepareArgs _, PrepareReply _ -> PREPARE;
      case AcceptArgs _, AcceptReply _ -> ACCEPT;
      case ChooseArgs _, ChooseReply _ -> DECIDE;
      case SeqArgs _, SeqReply _ -> FORGET;
      default -> OTHER;
    };
  }
}
