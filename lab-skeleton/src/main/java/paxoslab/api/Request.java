package paxoslab.api;

/**
 * A request whose reply is an {@code R}. Only the lab's messages can be sent, unless it allows
 * {@link OwnMessages}.
 *
 * @param <R> the type of the reply
 */
public interface Request<R> {}
