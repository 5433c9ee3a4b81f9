package paxoslab.wire;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds Java objects from {@link Value}s, with the records and enums of one class loader. Each
 * object is new, so two peers never share one, not even a string.
 */
public final class Decoder {
  private static final List<@Nullable Object> EMPTY_LIST =
      Stream.<@Nullable Object>empty().toList();

  private final ClassLoader loader;

  /** Precedes each type name that has no package. It is empty, or ends with a dot. */
  private final String defaultPackagePrefix;

  /** Cached by name, because asking the loader costs more than creating the record. */
  private final Map<String, RecordClass> records = new ConcurrentHashMap<>();

  private final Map<String, Object[]> enums = new ConcurrentHashMap<>();

  public Decoder(ClassLoader loader) {
    this(loader, "");
  }

  /**
   * Creates a decoder that looks for types without a package, as trace files name them, in the
   * given package.
   */
  public Decoder(ClassLoader loader, String packageName) {
    this.loader = loader;
    this.defaultPackagePrefix = packageName.isEmpty() ? "" : packageName + ".";
  }

  /** The value as an object; null for {@link Value.Nil}. */
  public @Nullable Object toObject(Value value) {
    if (value instanceof Value.Text text) {
      return new String(text.text());
    } else if (value instanceof Value.Scalar scalar) {
      return scalar.boxed();
    } else if (value instanceof Value.Constant constant) {
      return toEnumConstant(constant);
    } else if (value instanceof Value.Struct struct) {
      return toRecord(struct);
    } else if (value instanceof Value.Sequence sequence) {
      return toList(sequence.items());
    }
    return null;
  }

  private List<@Nullable Object> toList(List<Value> items) {
    @Nullable Object[] objects = new Object[items.size()];
    for (int i = 0; i < objects.length; i++) {
      objects[i] = toObject(items.get(i));
    }
    // Unlike List.of, this list allows null elements and contains(null).
    return objects.length == 0 ? EMPTY_LIST : Arrays.stream(objects).toList();
  }

  /** The value as a record. */
  public Object toRecord(Value.Struct struct) {
    RecordClass type = records.get(struct.type());
    if (type == null) {
      type = RecordClass.of(load(struct.type()));
      records.put(struct.type(), type);
    }
    @Nullable Object[] components = new Object[struct.fields().size()];
    for (int i = 0; i < components.length; i++) {
      components[i] = toObject(struct.fields().get(i).value());
    }
    try {
      return type.newInstance(components);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a " + struct.type() + " can't be rebuilt from " + struct, e);
    }
  }

  private Object toEnumConstant(Value.Constant constant) {
    Object[] constants = enums.get(constant.type());
    if (constants == null) {
      constants = load(constant.type()).getEnumConstants();
      enums.put(constant.type(), constants);
    }
    for (Object candidate : constants) {
      if (((Enum<?>) candidate).name().equals(constant.constant())) {
        return candidate;
      }
    }
    throw new IllegalStateException(constant.type() + " has no constant " + constant.constant());
  }

  private Class<?> load(String name) {
    try {
      return Class.forName(name.contains(".") ? name : defaultPackagePrefix + name, true, loader);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(name + " is not a class that peers can see", e);
    }
  }
}
