package shards.api;

import java.util.List;
import paxoslab.api.Request;

/**
 * The new owner of some shards pulls them from their old owner.
 *
 * @param config the number of the configuration that moves them
 * @param from the old owner's group number
 * @param to the new owner's group number
 * @param shards their numbers
 */
public record FetchArgs(int config, int from, int to, List<Integer> shards)
    implements Request<FetchReply> {}
