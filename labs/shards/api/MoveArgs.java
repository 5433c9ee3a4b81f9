package shards.api;

import paxoslab.api.Request;

/** Assigns a shard to a group, if that is a member. Later rebalancing may move it again. */
public record MoveArgs(int clientId, int opId, int shard, int group)
    implements Request<ChangeReply>, Change {}
