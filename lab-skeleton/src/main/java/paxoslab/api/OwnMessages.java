package paxoslab.api;

/**
 * If a lab's server interface extends this one, you may declare your own messages, anywhere in your
 * package. A request is a record that names its reply. The reply is a record too, or your own
 * interface that several records implement. The handler is the server's one public instance method
 * that takes the request's record as its only parameter; its name doesn't matter.
 *
 * <pre>{@code
 * record Ping(int round) implements Request<Pong> {}
 * record Pong(boolean ok) {}
 *
 * public Pong ping(Ping request) { return new Pong(request.round() >= round); }
 * }</pre>
 *
 * <p>Fields may be strings, primitives and their boxes, enums, records, and lists of these.
 */
public interface OwnMessages {}
