package multipaxos.api;

import paxoslab.api.Request;

/**
 * State transfer to a server that lags behind. It needs no ballot, because a snapshot covers only
 * chosen commands.
 *
 * @param snapshot the sender's snapshot; the receiver may already have executed later slots
 */
public record SnapshotArgs(Snapshot snapshot) implements Request<SnapshotReply> {}
