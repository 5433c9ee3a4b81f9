package paxoslab.history;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Value;

/**
 * One operation that a client requested from a service, with its times.
 *
 * <p>An operation that ends before another one begins comes before it. In an external history only
 * the times show that; in a recorded run, the order of events does, because many events may have
 * the same time.
 *
 * @param client the number of the client, 0 or more
 * @param op the name of the client's method
 * @param key the key that it accesses, or {@link #NO_KEY}; operations on different keys are
 *     independent
 * @param arguments the other arguments
 * @param answer the result; null if none arrived, or this operation has none
 * @param invoked the time of the request, in virtual microseconds
 * @param completed the time of the result, no earlier than {@code invoked}, or {@link #PENDING}
 * @param begin the position of the request among all requests and results
 * @param end the position of the result, or {@link #PENDING}
 */
public record Operation(
    int client,
    String op,
    String key,
    List<Value> arguments,
    @Nullable Value answer,
    long invoked,
    long completed,
    long begin,
    long end) {
  /** No result arrived: the operation took effect at some time after its invocation, or never. */
  public static final long PENDING = Long.MAX_VALUE;

  /** The key that all operations share in a service that has no keys. */
  static final String NO_KEY = "";

  public Operation {
    arguments = List.copyOf(arguments);
  }

  /** An operation of an external history, which has only times. */
  public Operation(
      int client,
      String op,
      String key,
      List<Value> arguments,
      @Nullable Value answer,
      long invoked,
      long completed) {
    this(client, op, key, arguments, answer, invoked, completed, invoked, completed);
  }

  /**
   * The same operation in a recorded run.
   *
   * @param call the request
   * @param result the result's event, or null while the operation is pending
   */
  public Operation withEventPositions(TraceEvent call, @Nullable TraceEvent result) {
    long last = result == null ? PENDING : result.id();
    return new Operation(client, op, key, arguments, answer, invoked, completed, call.id(), last);
  }

  public boolean isPending() {
    return end == PENDING;
  }

  /** The same operation without its result, so that any result is allowed. */
  Operation withoutResult() {
    return withResult(null);
  }

  /** The same operation with another result. */
  Operation withResult(@Nullable Value result) {
    return new Operation(client, op, key, arguments, result, invoked, completed, begin, end);
  }

  /** A second execution of the operation, as a pending operation of a fictitious client. */
  Operation asRepeatBy(int fictitiousClient) {
    return new Operation(
        fictitiousClient, op, key, arguments, null, invoked, PENDING, begin, PENDING);
  }

  /** The same operation if another client had requested it at this position. */
  Operation asInvokedAt(long position, int otherClient) {
    return new Operation(
        otherClient, op, key, arguments, answer, invoked, completed, position, end);
  }

  /** True if the other one would do the same, and got the same result. */
  boolean hasSameCallAndResult(Operation other) {
    return op.equals(other.op)
        && arguments.equals(other.arguments)
        && Objects.equals(answer, other.answer);
  }
}
