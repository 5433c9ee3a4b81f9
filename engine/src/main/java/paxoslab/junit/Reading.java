package paxoslab.junit;

import org.jspecify.annotations.Nullable;
import paxoslab.wire.Value;

/** The value that a client's get reads, available once the get is complete. */
public final class Reading {
  private @Nullable String value;

  Reading() {}

  void complete(@Nullable Value result) {
    value = result instanceof Value.Text text ? text.text() : String.valueOf(result);
  }

  public boolean isComplete() {
    return value != null;
  }

  /**
   * The value that was read.
   *
   * @throws IncompleteOperationException if the get isn't complete
   */
  public String value() {
    if (value == null) {
      throw new IncompleteOperationException("get");
    }
    return value;
  }
}
