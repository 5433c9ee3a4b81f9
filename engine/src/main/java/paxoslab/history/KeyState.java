package paxoslab.history;

import org.jspecify.annotations.Nullable;

/**
 * The value of a key after some writes, without a copy of all its characters: a key with a thousand
 * appends has a thousand states. Two states are equal if their values are.
 */
final class KeyState implements Model.State {
  /** The state of a key that was never written. */
  static final KeyState EMPTY = new KeyState(null, "");

  /**
   * The state of a key whose value no get will observe. Appends keep this state; a put leaves it.
   */
  static final KeyState UNSEEN = new KeyState();

  private static final int BASE = 31;

  private final @Nullable KeyState before;
  private final String piece;
  private final int length;
  private final int hash;

  /** A value that is known to begin with this one; it saves walking back to the first state. */
  private @Nullable String begins;

  private KeyState(@Nullable KeyState before, String piece) {
    this.before = before;
    this.piece = piece;
    length = piece.length() + (before == null ? 0 : before.length);
    // The hash of the whole value, computed as in String.hashCode.
    int all = before == null ? 0 : before.hash;
    for (int i = 0; i < piece.length(); i++) {
      all = BASE * all + piece.charAt(i);
    }
    hash = all;
  }

  private KeyState() {
    before = null;
    piece = "";
    length = Integer.MAX_VALUE;
    hash = 0;
  }

  @Override
  public @Nullable KeyState after(Operation operation) {
    String text = KeyValueStore.text(operation);
    return switch (operation.op()) {
      case "get" -> operation.answer() == null || is(text) ? this : null;
      case "put" -> new KeyState(null, text);
      default -> text.isEmpty() || isUnseen() ? this : new KeyState(this, text);
    };
  }

  private boolean isUnseen() {
    return length == Integer.MAX_VALUE;
  }

  private boolean is(String value) {
    return length == value.length() && hash == value.hashCode() && begins(value);
  }

  @Override
  public boolean mayLeadTo(Operation read) {
    return begins(KeyValueStore.text(read));
  }

  @Override
  public boolean mayLeadTo(Operation read, Operation write) {
    String wanted = KeyValueStore.text(read);
    String written = KeyValueStore.text(write);
    return write.op().equals("put")
        ? wanted.startsWith(written)
        : wanted.startsWith(written, length) && begins(wanted);
  }

  /** True if appends can turn this into a value. */
  @SuppressWarnings("ReferenceEquality") // identity means that the same get is checked again
  private boolean begins(String value) {
    if (length > value.length()) {
      return false;
    }
    for (KeyState state = this; state != null && state.begins != value; state = state.before) {
      if (!value.startsWith(state.piece, state.length - state.piece.length())) {
        return false;
      }
    }
    begins = value;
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
  private static boolean sameText(KeyState one, KeyState other) {
    KeyState a = one;
    KeyState b = other;
    int end = a.length;
    while (end > 0 && a != b) {
      int beginA = a.length - a.piece.length();
      int beginB = b.length - b.piece.length();
      int begin = Math.max(beginA, beginB);
      if (!a.piece.regionMatches(begin - beginA, b.piece, begin - beginB, end - begin)) {
        return false;
      }
      end = begin;
      a = begin == beginA && a.before != null ? a.before : a;
      b = begin == beginB && b.before != null ? b.before : b;
    }
    return true;
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
