package paxoslab.wire;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Copies an object into neutral form. Reflection is needed: records and enums are anybody's own
 * types.
 */
public final class Encoder {
  /** Characters of one value. A test's values must be far shorter, even all of them together. */
  public static final int MOST_LETTERS = 5_000_000;

  /** Levels of records and lists in one value. */
  public static final int MOST_NESTING = 64;

  private static final int LONG = 512;

  /** The latest copies of long texts, by their hash codes. */
  private static final AtomicReferenceArray<@Nullable WeakReference<String>> COPIES =
      new AtomicReferenceArray<>(64);

  /** As {@link Value#letters}, of the parts that are encoded so far. */
  private long letters;

  private final @Nullable Map<Object, EncodedItems.Item> known;

  private Encoder(@Nullable Map<Object, EncodedItems.Item> known) {
    this.known = known;
  }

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
  private static class UnencodableException extends UnsendableException {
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

  /** An object of a type without an encoding, until a record around it has named its component. */
  private static final class UnknownTypeException extends UnencodableException {
    private static final String REMEDY =
        ": use String, boxed primitives, enums, records, and lists of such";

    private final String type;

    UnknownTypeException(String type) {
      super("a " + type, REMEDY);
      this.type = type;
    }

    UnencodableException in(Record record, String component) {
      String place = record.getClass().getSimpleName() + "." + component;
      return new UnencodableException("in %s, a %s".formatted(place, type), REMEDY);
    }
  }

  public static final class NullValueException extends UnsendableException {
    public NullValueException(String message) {
      super(message);
    }
  }

  public static final class TooLongException extends UnsendableException {
    private final String value;

    TooLongException(String value) {
      super(sentence(value, "cross the network", "send only what changed"));
      this.value = value;
    }

    @Override
    public String aboutDisk() {
      return sentence(value, "go to disk", "split it among several names");
    }

    private static String sentence(String value, String action, String remedy) {
      String text = "%s can't %s: the limit is %,d; %s";
      return String.format(Locale.ROOT, text, value, action, MOST_LETTERS, remedy);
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
    return new Encoder(null).whole(object, null);
  }

  /**
   * The same value, which shares its unchanged parts with an earlier one. A trace keeps each disk
   * write, and a server may write its whole log for each new entry. Items that an earlier call with
   * this cache has seen are not taken apart.
   */
  public static Value encode(Object object, @Nullable Value before, EncodedItems cache) {
    return new Encoder(cache.byIdentity()).whole(object, before);
  }

  private Value whole(Object object, @Nullable Value before) {
    Value value = encode(object, 0, before);
    requireShort(letters, "a value");
    return value;
  }

  /**
   * Refuses a text that is too long to be copied into each message; {@code what} begins the
   * sentence.
   */
  public static void requireShort(long letters, String what) {
    if (letters > MOST_LETTERS) {
      throw new TooLongException(String.format(Locale.ROOT, "%s of %,d characters", what, letters));
    }
  }

  /** True if an object always has the same neutral form, because nothing in it can change. */
  public static boolean isFixed(@Nullable Object value) {
    if (value instanceof Record record) {
      return RecordClass.of(record.getClass()).isImmutable(record);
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

  private Value encode(@Nullable Object object, int nesting, @Nullable Value before) {
    if (nesting > MOST_NESTING) {
      throw new UnencodableException(
          "a value nested more than " + MOST_NESTING + " levels deep", "");
    }
    letters += object instanceof String text ? Math.max(1, text.length()) : 1;
    if (object == null) {
      return new Value.Nil();
    } else if (object instanceof String s) {
      return before instanceof Value.Text old && old.text().equals(s)
          ? old
          : new Value.Text(copy(s));
    } else if (isBoxed(object)) {
      return before instanceof Value.Scalar old && old.boxed().equals(object)
          ? old
          : new Value.Scalar(object);
    } else if (object instanceof Enum<?> e) {
      return new Value.Constant(e.getDeclaringClass().getName(), e.name());
    } else if (object instanceof Record r) {
      return struct(r, nesting, before);
    } else if (object instanceof List<?> list) {
      return sequence(list, nesting, before);
    }
    throw new UnknownTypeException(nameOf(object));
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

  private Value struct(Record record, int nesting, @Nullable Value before) {
    RecordClass type = RecordClass.of(record.getClass());
    String name = record.getClass().getName();
    Value.Struct old = before instanceof Value.Struct its && hasShape(its, name, type) ? its : null;
    boolean same = old != null;
    Value.Field[] fields = new Value.Field[type.componentNames.length];
    for (int i = 0; i < fields.length; i++) {
      Value was = old == null ? null : old.fields().get(i).value();
      Value part;
      try {
        part = encode(type.get(record, i), nesting + 1, was);
      } catch (UnknownTypeException e) {
        throw e.in(record, type.componentNames[i]);
      }
      same &= part == was;
      fields[i] = new Value.Field(type.componentNames[i], part);
    }
    return old != null && same ? old : new Value.Struct(name, List.of(fields));
  }

  /** A real server's disk may have a record of an earlier version of the class. */
  private static boolean hasShape(Value.Struct value, String name, RecordClass type) {
    boolean same = value.type().equals(name) && value.fields().size() == type.componentNames.length;
    for (int i = 0; same && i < type.componentNames.length; i++) {
      same = value.fields().get(i).name().equals(type.componentNames[i]);
    }
    return same;
  }

  private Value sequence(List<?> list, int nesting, @Nullable Value before) {
    List<Value> old = before instanceof Value.Sequence its ? its.items() : List.of();
    List<Value> items = new ArrayList<>(list.size());
    for (Object item : list) {
      items.add(item(item, nesting + 1, items.size() < old.size() ? old.get(items.size()) : null));
    }
    return new Value.Sequence(items);
  }

  private Value item(@Nullable Object item, int nesting, @Nullable Value before) {
    if (known == null || !(item instanceof Record) || nesting >= MOST_NESTING) {
      return encode(item, nesting, before);
    }
    EncodedItems.Item cached = known.get(item);
    if (cached != null) {
      letters += cached.size();
      return cached.value();
    }
    long earlier = letters;
    Value value = encode(item, nesting, before);
    if (RecordClass.of(item.getClass()).isFlat()) {
      known.put(item, new EncodedItems.Item(value, letters - earlier));
    }
    return value;
  }
}
