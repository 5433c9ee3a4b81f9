package shards.api;

import paxoslab.api.Request;

/**
 * Asks a server of the master for a configuration.
 *
 * @param number the configuration's number, or {@link Config#LATEST}; if the server doesn't know it
 *     yet, it returns the latest one that it knows
 */
public record QueryArgs(int number) implements Request<QueryReply> {}
