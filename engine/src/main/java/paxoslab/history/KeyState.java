package paxoslab.history;

import org.jspecify.annotations.Nullable;

/**
 * The value of a key after some writes. A state stores only the text that was appended last and a
 * link to the previous state, so an append doesn't copy the value. States are equal if their values
 * are.
 */
final class KeyState implements Model.State {
  /** The state of a key that was never written. */
  static final KeyState EMPTY = new KeyState(null, "");

  /**
   * The state of a key whose value no get will observe. Appends keep this state; a put leaves it.
   */
  static final KeyState UNOBSERVED = new KeyState();

  private static final int HASH_MULTIPLIER = 31;

  private final @Nullable KeyState previous;
  private final String suffix;
  private final int length;
  private final int hash;

  /** A value that is known to begin with this one; it saves walking back to the first state. */
  private @Nullable String knownExtension;

  private KeyState(@Nullable KeyState previous, String suffix) {
    this.previous = previous;
    this.suffix = suffix;
    length = suffix.length() + (previous == null ? 0 : previous.length);
    // The hash of the whole value, computed as in String.hashCode.
    int wholeHash = previous == null ? 0 : previous.hash;
    for (int i = 0; i < suffix.length(); i++) {
      wholeHash = HASH_MULTIPLIER * wholeHash + suffix.charAt(i);
    }
    hash = wholeHash;
  }

  private KeyState() {
    previous = null;
    suffix = "";
    length = Integer.MAX_VALUE;
    hash = 0;
  }

  @Override
  public @Nullable KeyState after(Operation operation) {
    String text = KeyValueStore.text(operation);
    return switch (operation.op()) {
      case "get" -> operation.answer() == null || hasValue(text) ? this : null;
      case "put" -> new KeyState(null, text);
      default -> text.isEmpty() || isUnseen() ? this : new KeyState(this, text);
    };
  }

  private boolean isUnseen() {
    return length == Integer.MAX_VALUE;
  }

  private boolean hasValue(String value) {
    return length == value.length() && hash == value.hashCode() && isPrefixOf(value);
  }

  @Override
  public boolean mayLeadTo(Operation read) {
    return isPrefixOf(KeyValueStore.text(read));
  }

  @Override
  public boolean mayLeadTo(Operation read, Operation write) {
    String wanted = KeyValueStore.text(read);
    String written = KeyValueStore.text(write);
    return write.op().equals("put")
        ? wanted.startsWith(written)
        : wanted.startsWith(written, length) && isPrefixOf(wanted);
  }

  /** True if the given value begins with this state's value. */
  @SuppressWarnings("ReferenceEquality") // identity means that the same get is checked again
  private boolean isPrefixOf(String value) {
    if (length > value.length()) {
      return false;
    }
    for (KeyState state = this;
        state != null && state.knownExtension != value;
        state = state.previous) {
      if (!value.startsWith(state.suffix, state.length - state.suffix.length())) {
        return false;
      }
    }
    knownExtension = value;
    return true;
  }

  @Override
  public boolean equals(@Nullable Object object) {
    return object == this
        || (object instanceof KeyState other
            && hash == other.hash
            && length == other.length
            && sameText(this, other));
  }

  /** Compares from the end, back to a common ancestor state. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean sameText(KeyState first, KeyState other) {
    KeyState a = first;
    KeyState b = other;
    int end = a.length;
    while (end > 0 && a != b) {
      int beginA = a.length - a.suffix.length();
      int beginB = b.length - b.suffix.length();
      int begin = Math.max(beginA, beginB);
      if (!a.suffix.regionMatches(begin - beginA, b.suffix, begin - beginB, end - begin)) {
        return false;
      }
      end = begin;
      a = begin == beginA && a.previous != null ? a.previous : a;
      b = begin == beginB && b.previous != null ? b.previous : b;
    }
    return true;
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
