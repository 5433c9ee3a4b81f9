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
  private static final List<@Nullable Object> NONE = Stream.<@Nullable Object>empty().toList();

  private final ClassLoader loader;
  private final String usual;

  /** Cached by name, because asking the loader costs more than creating the record. */
  private final Map<String, RecordClass> records = new ConcurrentHashMap<>();

  private final Map<String, Object[]> enums = new ConcurrentHashMap<>();

  public Decoder(ClassLoader loader) {
    this(loader, "");
  }

  /**
   * Finds also the types that a trace names without their package.
   *
   * @param packageName where they are
   */
  public Decoder(ClassLoader loader, String packageName) {
    this.loader = loader;
    this.usual = packageName.isEmpty() ? "" : packageName + ".";
  }

  /** The value as an object; null for {@link Value.Nil}. */
  public @Nullable Object toObject(Value value) {
    if (value instanceof Value.Text t) {
      return new String(t.text());
    } else if (value instanceof Value.Scalar s) {
      return s.boxed();
    } else if (value instanceof Value.Constant c) {
      return constant(c);
    } else if (value instanceof Value.Struct s) {
      return record(s);
    } else if (value instanceof Value.Sequence s) {
      return list(s.items());
    }
    return null;
  }

  private List<@Nullable Object> list(List<Value> items) {
    @Nullable Object[] objects = new Object[items.size()];
    for (int i = 0; i < objects.length; i++) {
      objects[i] = toObject(items.get(i));
    }
    // Unlike List.of, this list may hold null, and may be asked whether it does.
    return objects.length == 0 ? NONE : Arrays.stream(objects).toList();
  }

  /** The value as a record. */
  public Object record(Value.Struct struct) {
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
      return type.make(components);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a " + struct.type() + " can't be rebuilt from " + struct, e);
    }
  }

  private Object constant(Value.Constant constant) {
    Object[] all = enums.get(constant.type());
    if (all == null) {
      all = load(constant.type()).getEnumConstants();
      enums.put(constant.type(), all);
    }
    for (Object candidate : all) {
      if (((Enum<?>) candidate).name().equals(constant.constant())) {
        return candidate;
      }
    }
    throw new IllegalStateException(constant.type() + " has no constant " + constant.constant());
  }

  private Class<?> load(String name) {
    try {
      return Class.forName(name.contains(".") ? name : usual + name, true, loader);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(name + " is not a class that peers can see", e);
    }
  }
}
