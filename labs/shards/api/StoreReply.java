package shards.api;

/**
 * The reply to an {@link Operation}.
 *
 * @param ok false if the client should retry, here or at another group
 * @param value what a get reads, "" if the key has no value; for {@link PartArgs}, the key's old
 *     value if you need it; otherwise ""
 */
public record StoreReply(boolean ok, String value) {}
