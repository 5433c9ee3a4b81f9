package paxoslab.wire;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Copies an object into neutral form. Reflection is needed: records and enums are anybody's own
 * types.
 */
public final class Encoder {
  /** Characters of one value: several times the longest that a lesson proposes. */
  public static final int MOST_LETTERS = 5_000_000;

  private static final int MOST_NESTING = 64;

  private static final int LONG = 512;

  /** The latest copies of long texts, by their hash codes. */
  private static final AtomicReferenceArray<@Nullable WeakReference<String>> COPIES =
      new AtomicReferenceArray<>(64);

  /** As {@link Value#letters}, of the parts that are encoded so far. */
  private long letters;

  private Encoder() {}

  /** A value that cannot cross the network; the message says which, and what to use. */
  public static class UnsendableException extends RuntimeException {
    public UnsendableException(String message) {
      super(message);
    }

    /** The message for a value that was to be written, not sent. */
    public String aboutDisk() {
      return String.valueOf(getMessage());
    }
  }

  /** A value whose type or shape has no encoding. */
  private static final class UnencodableException extends UnsendableException {
    private final String value;
    private final String remedy;

    UnencodableException(String value, String remedy) {
      super(value + " can't cross the network" + remedy);
      this.value = value;
      this.remedy = remedy;
    }

    @Override
    public String aboutDisk() {
      return value + " can't go to disk" + remedy;
    }
  }

  public static final class NullValueException extends UnsendableException {
    public NullValueException(String message) {
      super(message);
    }
  }

  public static final class TooLongException extends UnsendableException {
    TooLongException(String message) {
      super(message);
    }
  }

  /** Encodes a value that is proposed, chosen or sent. */
  public static Value proposal(Object value) {
    if (value == null) {
      throw new NullValueException("null can't be proposed, accepted or chosen");
    }
    return encode(value);
  }

  /** Encodes any value; null becomes {@link Value.Nil}. */
  public static Value encode(Object object) {
    Encoder encoder = new Encoder();
    Value value = encoder.encode(object, 0);
    requireShort(encoder.letters, "a value");
    return value;
  }

  /**
   * Refuses a text that is too long to be copied into each message; {@code what} begins the
   * sentence.
   */
  public static void requireShort(long letters, String what) {
    if (letters > MOST_LETTERS) {
      throw new TooLongException(
          String.format(
              Locale.ROOT,
              "%s of %,d characters can't cross the network: %,d are the most; send what changed,"
                  + " not all that there is",
              what,
              letters,
              MOST_LETTERS));
    }
  }

  /** True if an object always has the same neutral form, because nothing in it can change. */
  public static boolean isFixed(@Nullable Object value) {
    if (value instanceof Record record) {
      return RecordClass.of(record.getClass()).isFixed(record);
    } else if (value instanceof List<?> list) {
      // What List.of and Stream.toList make.
      boolean fixed = list.getClass().getName().startsWith("java.util.ImmutableCollections");
      for (int i = 0; fixed && i < list.size(); i++) {
        fixed = isFixed(list.get(i));
      }
      return fixed;
    }
    return value == null || value instanceof String || value instanceof Enum || isBoxed(value);
  }

  /**
   * A new object: a trace must not keep the very string alive that a peer may have to forget. For a
   * long text it is the copy made before, if there is one: texts that are the same object are equal
   * at once, and each message about a value is compared with many others.
   */
  private static String copy(String text) {
    if (text.length() < LONG) {
      return new String(text);
    }
    int slot = text.hashCode() & COPIES.length() - 1;
    WeakReference<String> kept = COPIES.get(slot);
    String before = kept == null ? null : kept.get();
    if (before != null && before.equals(text)) {
      return before;
    }
    String copy = new String(text);
    COPIES.set(slot, new WeakReference<>(copy));
    return copy;
  }

  private Value encode(@Nullable Object object, int nesting) {
    if (nesting > MOST_NESTING) {
      throw new UnencodableException(
          "a value nested more than " + MOST_NESTING + " levels deep", "");
    }
    letters += object instanceof String text ? Math.max(1, text.length()) : 1;
    if (object == null) {
      return new Value.Nil();
    } else if (object instanceof String s) {
      return new Value.Text(copy(s));
    } else if (isBoxed(object)) {
      return new Value.Scalar(object);
    } else if (object instanceof Enum<?> e) {
      return new Value.Constant(e.getDeclaringClass().getName(), e.name());
    } else if (object instanceof Record r) {
      return struct(r, nesting);
    } else if (object instanceof List<?> list) {
      List<Value> items = new ArrayList<>(list.size());
      for (Object item : list) {
        items.add(encode(item, nesting + 1));
      }
      return new Value.Sequence(items);
    }
    throw new UnencodableException(
        "a " + nameOf(object), ": use String, boxed primitives, enums, records, and lists of such");
  }

  /** The name that a student wrote: the lab makes every HashMap and HashSet a linked one. */
  private static String nameOf(Object object) {
    return object.getClass().getName().replace("java.util.LinkedHash", "java.util.Hash");
  }

  private static boolean isBoxed(Object o) {
    return o instanceof Integer
        || o instanceof Boolean
        || o instanceof Long
        || o instanceof Character
        || o instanceof Double
        || o instanceof Float
        || o instanceof Short
        || o instanceof Byte;
  }

  private Value struct(Record record, int nesting) {
    RecordClass type = RecordClass.of(record.getClass());
    Value.Field[] fields = new Value.Field[type.names.length];
    for (int i = 0; i < fields.length; i++) {
      fields[i] = new Value.Field(type.names[i], encode(type.part(record, i), nesting + 1));
    }
    return new Value.Struct(record.getClass().getName(), List.of(fields));
  }
}
