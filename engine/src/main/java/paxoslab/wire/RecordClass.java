package paxoslab.wire;

import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the components of a record class's instances, and creates new instances, by reflection. It
 * reads the fields directly, because calling the accessors would make the JVM generate a class for
 * each accessor in each peer's class loader.
 */
public final class RecordClass {
  private static final ClassValue<RecordClass> CACHE =
      new ClassValue<>() {
        @Override
        protected RecordClass computeValue(Class<?> type) {
          return new RecordClass(type);
        }
      };

  final String[] componentNames;
  private final Field[] fields;
  private final Constructor<?> constructor;
  private final boolean isFlat;

  private RecordClass(Class<?> type) {
    List<RecordComponent> components = List.of(type.getRecordComponents());
    Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
    componentNames = components.stream().map(RecordComponent::getName).toArray(String[]::new);
    fields = new Field[componentNames.length];
    isFlat = Stream.of(types).allMatch(RecordClass::isImmutable);
    try {
      constructor = type.getDeclaredConstructor(types);
      for (int i = 0; i < fields.length; i++) {
        fields[i] = type.getDeclaredField(componentNames[i]);
        fields[i].setAccessible(true);
      }
    } catch (NoSuchMethodException | NoSuchFieldException e) {
      throw new IllegalStateException("every record has this constructor and these fields", e);
    }
    constructor.setAccessible(true);
  }

  public static RecordClass of(Class<?> type) {
    return CACHE.get(type);
  }

  /** Returns a record's component at this index. */
  public @Nullable Object get(Object record, int component) {
    try {
      return fields[component].get(record);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the field was made accessible", e);
    }
  }

  public Object newInstance(@Nullable Object... components) throws ReflectiveOperationException {
    return constructor.newInstance(components);
  }

  /** True if every component is a string, an enum, a primitive or a primitive's wrapper. */
  boolean isFlat() {
    return isFlat;
  }

  /** True if no component of a record can change. */
  boolean isImmutable(Record record) {
    for (int i = 0; i < fields.length && !isFlat; i++) {
      if (!Encoder.isFixed(get(record, i))) {
        return false;
      }
    }
    return true;
  }

  /** True for immutable types: strings, enums, primitives and their wrappers. */
  public static boolean isImmutable(Class<?> type) {
    return type == String.class
        || type.isPrimitive()
        || type.isEnum()
        || MethodType.methodType(type).unwrap().returnType().isPrimitive();
  }
}
