package shards.api;

/**
 * The reply to a {@link Change}.
 *
 * @param ok false if the client should retry, here or at another server
 * @param config the configuration right after this request; the previous one if nothing changed
 */
public record ChangeReply(boolean ok, Config config) {}
