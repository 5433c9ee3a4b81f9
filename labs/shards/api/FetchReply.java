package shards.api;

import java.util.List;

/**
 * The reply to {@link FetchArgs}.
 *
 * @param ok false if the old owner can't hand them over yet
 */
public record FetchReply(boolean ok, List<Shard> shards) {}
