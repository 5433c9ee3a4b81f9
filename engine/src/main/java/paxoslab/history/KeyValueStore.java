package paxoslab.history;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.Value;

/**
 * The sequential specification of a key-value store: {@code get} returns the value of a key, ""
 * before the first write; {@code put} replaces it, and {@code append} adds to its end. From what a
 * get returned, the model knows which writes can have led there.
 */
public final class KeyValueStore implements Model {
  public static final Model MODEL = new KeyValueStore();

  /** The client's methods, as {@link Operation#op} names them. */
  public enum Op {
    GET,
    PUT,
    APPEND;

    private final String method = name().toLowerCase(Locale.ROOT);
  }

  private KeyValueStore() {}

  /**
   * An operation on a store.
   *
   * @param text what was put, appended or read; null if nothing was read yet
   */
  public static Operation operation(
      int client, Op op, String key, @Nullable String text, long invoked, long completed) {
    Value value = text == null ? null : new Value.Text(text);
    boolean read = op == Op.GET;
    List<Value> arguments = read || value == null ? List.of() : List.of(value);
    return new Operation(
        client, op.method, key, arguments, read ? value : null, invoked, completed);
  }

  /** The text that an operation writes, or read; "" if there is none. */
  public static String text(Operation operation) {
    Value value = operation.answer();
    if (value == null && !operation.arguments().isEmpty()) {
      value = operation.arguments().getFirst();
    }
    return value instanceof Value.Text text ? text.text() : "";
  }

  @Override
  public State initial() {
    return KeyState.EMPTY;
  }

  @Override
  public Effect effect(Operation operation) {
    return switch (operation.op()) {
      case "get" -> Effect.READS;
      case "put" -> Effect.RESETS;
      default -> Effect.CHANGES;
    };
  }

  @Override
  public boolean mayObserve(Operation read, Operation write) {
    return effect(write) == Effect.RESETS
        ? text(read).startsWith(text(write))
        : text(read).contains(text(write));
  }

  @Override
  public State unobservedState() {
    return KeyState.UNOBSERVED;
  }
}
