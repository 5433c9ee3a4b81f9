package paxoslab.api;

/**
 * The reply to {@link ChooseArgs}.
 *
 * @param ok true, except that it may be false if the peer no longer needs the instance. Either way
 *     the sender need not repeat the message.
 */
public record ChooseReply(boolean ok) {}
