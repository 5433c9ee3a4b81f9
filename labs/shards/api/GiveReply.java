package shards.api;

/**
 * The reply to {@link GiveArgs}.
 *
 * @param ok true once the new owner has replicated these shards, so that it can't lose them
 */
public record GiveReply(boolean ok) {}
