package paxoslab.junit;

import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Decoder;
import paxoslab.wire.Value;

/** The result of a client's operation, available once the operation is complete. */
public final class Answer<R> {
  private final Decoder decoder;
  private final IntConsumer onRead;
  private int completionEventId;
  private boolean complete;
  private @Nullable Object value;

  /** Creates a pending result. Each read passes the completing event's id to {@code onRead}. */
  Answer(ClassLoader loader, IntConsumer onRead) {
    this.decoder = new Decoder(loader);
    this.onRead = onRead;
  }

  void complete(@Nullable Value result, int eventId) {
    completionEventId = eventId;
    complete = true;
    value = result == null ? null : decoder.toObject(result);
  }

  public boolean isComplete() {
    return complete;
  }

  /**
   * The result; null if the student's client returned null.
   *
   * @throws IncompleteOperationException if the operation isn't complete
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // the test's author knows the result's type
  public R get() {
    if (!complete) {
      throw new IncompleteOperationException("operation");
    }
    onRead.accept(completionEventId);
    return (R) value;
  }
}
