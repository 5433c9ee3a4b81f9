package shards.api;

import java.util.List;
import paxoslab.api.Request;

/**
 * The old owner of some shards pushes them to their new owner.
 *
 * @param config the number of the configuration that moves them
 * @param from the old owner's group number
 * @param to the new owner's group number
 */
public record GiveArgs(int config, int from, int to, List<Shard> shards)
    implements Request<GiveReply> {}
