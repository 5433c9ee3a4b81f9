package paxoslab.child;

import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

  /** The class of the values, by which {@link #anyOf} picks the codec for a value. */
  private final Class<?> type;

  private final BiConsumer<FrameWriter, T> encoder;
  private final FrameDecoder<T> decoder;

  /** Decodes one value from a frame. */
  interface FrameDecoder<T> {
    T decode(FrameReader in) throws BrokenFrameException;
  }

  Codec(Class<?> type, BiConsumer<FrameWriter, T> encoder, FrameDecoder<T> decoder) {
    this.type = type;
    this.encoder = encoder;
    this.decoder = decoder;
  }

  void write(FrameWriter out, @Nullable T value) {
    encoder.accept(out, value);
  }

  T read(FrameReader in) throws BrokenFrameException {
    return decoder.decode(in);
  }

  /** Encodes a value without a frame header. */
  public byte[] encode(T value) {
    FrameWriter out = new FrameWriter(Integer.MAX_VALUE - 64).begin(0, 0);
    write(out, value);
    return out.body();
  }

  /**
   * Decodes the result of {@link #encode}.
   *
   * @throws BrokenFrameException if the bytes are malformed
   */
  public T decode(byte[] bytes) throws BrokenFrameException {
    FrameReader in = new FrameReader(bytes);
    T value = read(in);
    in.requireEnd();
    return value;
  }

  /** A codec for a fixed set of values, which encodes each as its index. */
  @SafeVarargs
  @SuppressWarnings("varargs") // List.of only copies the array.
  public static <T> Codec<T> oneOf(T... values) {
    List<T> choices = List.of(values);
    return new Codec<>(
        choices.getFirst().getClass(),
        (out, value) -> out.u8(choices.indexOf(value)),
        in -> in.oneOf(choices, choices.getFirst().getClass().getSimpleName()));
  }

  @SuppressWarnings("NullAway") // NullAway doesn't accept a nullable T here.
  public static <T> Codec<@Nullable T> optional(Codec<T> codec) {
    return new Codec<>(
        codec.type,
        (out, value) -> {
          out.bool(value != null);
          if (value != null) {
            codec.write(out, value);
          }
        },
        in -> in.bool() ? codec.read(in) : null);
  }

  static <T> Codec<List<T>> list(Codec<T> codec) {
    // Created once: without the optimizing compiler, capturing lambdas are slow to create.
    BiConsumer<FrameWriter, T> write = codec::write;
    FrameDecoder<T> read = codec::read;
    return new Codec<>(List.class, (out, items) -> out.list(items, write), in -> in.list(read));
  }

  static <T> Codec<Map<String, T>> map(Codec<T> codec) {
    return new Codec<>(
        Map.class,
        (out, entries) -> {
          out.i32(entries.size());
          entries.forEach((name, value) -> codec.write(out.text(name), value));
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
   * @param componentCodecs the codecs of its components, in order
   */
  @SuppressWarnings("unchecked")
  public static <R> Codec<R> record(Class<R> type, Codec<?>... componentCodecs) {
    requireFit(type, componentCodecs);
    RecordClass recordClass = RecordClass.of(type);
    return new Codec<>(
        type,
        (out, record) -> {
          for (int i = 0; i < componentCodecs.length; i++) {
            ((Codec<@Nullable Object>) componentCodecs[i]).write(out, recordClass.get(record, i));
          }
        },
        in -> {
          @Nullable Object[] components = new Object[componentCodecs.length];
          for (int i = 0; i < componentCodecs.length; i++) {
            components[i] = componentCodecs[i].read(in);
          }
          try {
            return (R) recordClass.newInstance(components);
          } catch (ReflectiveOperationException e) {
            throw new BrokenFrameException("no " + type.getSimpleName() + ": " + e.getCause());
          }
        });
  }

  /** The compiler can't check these, and a misfit would show only when a rare value is sent. */
  private static void requireFit(Class<?> type, Codec<?>[] componentCodecs) {
    RecordComponent[] components = type.getRecordComponents();
    if (components.length != componentCodecs.length) {
      throw new IllegalArgumentException(type + " has " + components.length + " components");
    }
    for (int i = 0; i < components.length; i++) {
      Class<?> boxed = MethodType.methodType(components[i].getType()).wrap().returnType();
      Class<?> encoded = componentCodecs[i].type;
      if (!boxed.isAssignableFrom(encoded) && !encoded.isAssignableFrom(boxed)) {
        throw new IllegalArgumentException(components[i] + " of " + type + " is no " + encoded);
      }
    }
  }

  /**
   * A codec for a union of types, which writes the type's index before the value.
   *
   * @param unionName the union's name in error messages
   */
  @SafeVarargs
  @SuppressWarnings({"unchecked", "varargs"}) // List.of only copies the array.
  public static <T> Codec<T> anyOf(String unionName, Codec<? extends T>... codecs) {
    Map<Class<?>, Integer> kindByType = new HashMap<>();
    for (int kind = 0; kind < codecs.length; kind++) {
      for (Class<?> type : classesOf(codecs[kind].type)) {
        kindByType.put(type, kind);
      }
    }
    List<Codec<? extends T>> alternatives = List.of(codecs);
    FrameDecoder<T> readAlternative = in -> in.oneOf(alternatives, unionName).read(in);
    return new Codec<>(
        Object.class,
        (out, value) -> {
          int kind = Objects.requireNonNull(kindByType.get(value.getClass()), unionName);
          ((Codec<T>) alternatives.get(kind)).write(out.u8(kind), value);
        },
        in -> in.nested(unionName, readAlternative));
  }

  /** The type itself, or the classes that a sealed type permits. */
  private static List<Class<?>> classesOf(Class<?> type) {
    return type.isSealed() ? List.of(type.getPermittedSubclasses()) : List.of(type);
  }
}
