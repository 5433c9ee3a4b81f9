package raft.api;

import paxoslab.api.Request;

/**
 * A client asks a server to append to the replicated string.
 *
 * @param clientId the client's number; no other client has it
 * @param opId the number of the client's operation: a retry has the same number
 * @param word the string to append; "" only reads
 */
public record WriteArgs(int clientId, int opId, String word) implements Request<WriteReply> {}
