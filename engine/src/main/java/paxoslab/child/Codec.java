package paxoslab.child;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import paxoslab.wire.RecordClass;

/**
 * Encodes and decodes values of one type as bytes, for pipes, files and sockets. {@link HostCodecs}
 * has the codecs of the host protocol.
 */
public final class Codec<T> {
  public static final Codec<Integer> INT =
      new Codec<>(Integer.class, FrameWriter::i32, FrameReader::i32);
  public static final Codec<Long> LONG =
      new Codec<>(Long.class, FrameWriter::i64, FrameReader::i64);
  public static final Codec<Boolean> BOOL =
      new Codec<>(Boolean.class, FrameWriter::bool, FrameReader::bool);
  static final Codec<String> TEXT = new Codec<>(String.class, FrameWriter::text, FrameReader::text);
  static final Codec<byte[]> BLOB = new Codec<>(byte[].class, FrameWriter::blob, FrameReader::blob);

  private final Class<?> type;
  private final BiConsumer<FrameWriter, T> writing;
  private final Reading<T> reading;

  /** Decodes one value from a frame. */
  interface Reading<T> {
    T from(FrameReader in) throws BrokenFrameException;
  }

  Codec(Class<?> type, BiConsumer<FrameWriter, T> writing, Reading<T> reading) {
    this.type = type;
    this.writing = writing;
    this.reading = reading;
  }

  void write(FrameWriter out, @Nullable T what) {
    writing.accept(out, what);
  }

  T read(FrameReader in) throws BrokenFrameException {
    return reading.from(in);
  }

  /** Encodes a value without a frame header. */
  public byte[] bytes(T what) {
    FrameWriter out = new FrameWriter(Integer.MAX_VALUE - 64).begin(0, 0);
    write(out, what);
    return out.body();
  }

  /**
   * Decodes the result of {@link #bytes}.
   *
   * @throws BrokenFrameException if the bytes are malformed
   */
  public T of(byte[] bytes) throws BrokenFrameException {
    FrameReader in = new FrameReader(bytes);
    T read = read(in);
    in.end();
    return read;
  }

  /** A codec for a fixed set of values, which encodes each as its index. */
  @SafeVarargs
  @SuppressWarnings("varargs") // List.of only copies the array.
  public static <T> Codec<T> oneOf(T... all) {
    List<T> known = List.of(all);
    return new Codec<>(
        known.get(0).getClass(),
        (out, one) -> out.u8(known.indexOf(one)),
        in -> in.oneOf(known, known.get(0).getClass().getSimpleName()));
  }

  @SuppressWarnings("NullAway") // NullAway doesn't accept a nullable T here.
  public static <T> Codec<@Nullable T> optional(Codec<T> codec) {
    return new Codec<>(
        codec.type,
        (out, what) -> {
          out.bool(what != null);
          if (what != null) {
            codec.write(out, what);
          }
        },
        in -> in.bool() ? codec.read(in) : null);
  }

  static <T> Codec<List<T>> list(Codec<T> codec) {
    // Created once: without the optimizing compiler, capturing lambdas are slow to create.
    BiConsumer<FrameWriter, T> write = codec::write;
    Reading<T> read = codec::read;
    return new Codec<>(List.class, (out, items) -> out.list(items, write), in -> in.list(read));
  }

  static <T> Codec<Map<String, T>> map(Codec<T> codec) {
    return new Codec<>(
        Map.class,
        (out, entries) -> {
          out.i32(entries.size());
          entries.forEach((name, what) -> codec.write(out.text(name), what));
        },
        in -> {
          Map<String, T> entries = new LinkedHashMap<>();
          in.list(entry -> entries.put(entry.text(), codec.read(entry)));
          return entries;
        });
  }

  /**
   * A codec for a record.
   *
   * @param parts the codecs of its components, in order
   */
  @SuppressWarnings("unchecked")
  public static <R> Codec<R> record(Class<R> type, Codec<?>... parts) {
    RecordClass of = RecordClass.of(type);
    return new Codec<>(
        type,
        (out, record) -> {
          for (int i = 0; i < parts.length; i++) {
            ((Codec<@Nullable Object>) parts[i]).write(out, component(of, record, i));
          }
        },
        in -> {
          @Nullable Object[] components = new Object[parts.length];
          for (int i = 0; i < parts.length; i++) {
            components[i] = parts[i].read(in);
          }
          try {
            return (R) of.make(components);
          } catch (ReflectiveOperationException e) {
            throw new BrokenFrameException("no " + type.getSimpleName() + ": " + e.getCause());
          }
        });
  }

  private static @Nullable Object component(RecordClass type, Object record, int index) {
    try {
      return type.get(record, index);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a record of the lab can be read", e);
    }
  }

  /**
   * A codec for a union of types, which writes the type's index before the value.
   *
   * @param what the union's name in error messages
   */
  @SafeVarargs
  @SuppressWarnings({"unchecked", "varargs"}) // List.of only copies the array.
  public static <T> Codec<T> anyOf(String what, Codec<? extends T>... codecs) {
    List<Class<?>> types = new ArrayList<>();
    for (Codec<?> codec : codecs) {
      types.add(codec.type);
    }
    List<Codec<? extends T>> known = List.of(codecs);
    Reading<T> oneOfThem = in -> in.oneOf(known, what).read(in);
    return new Codec<>(
        Object.class,
        (out, one) -> {
          int kind = types.indexOf(one.getClass());
          ((Codec<T>) known.get(kind)).write(out.u8(kind), one);
        },
        in -> in.nested(what, oneOfThem));
  }
}
