package raft.api;

import paxoslab.api.Request;

/**
 * The InstallSnapshot RPC: a leader no longer has the entries that a follower lacks.
 *
 * @param term the leader's term
 * @param leaderId its address, such as {@code s0}
 * @param snapshot the whole snapshot, in one message
 */
public record SnapshotArgs(int term, String leaderId, Snapshot snapshot)
    implements Request<SnapshotReply> {}
