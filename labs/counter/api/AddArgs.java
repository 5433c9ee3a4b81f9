package counter.api;

import paxoslab.api.Request;

/**
 * A client asks the server to add to the counter.
 *
 * @param clientId the client's number; no other client has it
 * @param opId the number of the client's operation: a retry has the same number
 * @param by how much to add
 */
public record AddArgs(int clientId, int opId, int by) implements Request<AddReply> {}
