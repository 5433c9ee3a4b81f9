package shards.api;

import paxoslab.api.Request;

/**
 * Exchanges the values of two keys, which may belong to two groups.
 *
 * @param key the key of the group that receives this request, and coordinates the swap
 * @param other the participant's key
 */
public record SwapArgs(int clientId, int opId, String key, String other)
    implements Request<StoreReply>, Operation {}
