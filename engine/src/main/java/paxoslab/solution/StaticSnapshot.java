package paxoslab.solution;

import java.lang.ref.SoftReference;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.bytecode.ValueTypes;

/**
 * Records every field and array element that the static fields of an initialized class reach. If
 * none of them has changed, the class is as good as a freshly loaded one. It runs no student code.
 */
final class StaticSnapshot {
  /** The JDK's maps keep their views in these fields, which a read may set. */
  private static final Set<String> CACHED_VIEWS =
      Set.of("keySet", "values", "entrySet", "navigableKeySet", "descendingMap");

  // Generous sizes, which include the memory that is needed only while recording.
  private static final int BYTES_PER_OBJECT = 96;
  private static final int BYTES_PER_FIELD = 32;
  private static final int BYTES_PER_ELEMENT = 4;

  /** Cached, because a table may have millions of elements. */
  private static final ClassValue<Boolean> IS_JDK_VALUE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return ValueTypes.isJdkValue(type.getName().replace('.', '/'));
        }
      };

  /** Soft, so that a node never lacks memory because of it. Empty if the state is unknown. */
  private final SoftReference<@Nullable List<Copy>> copies;

  /**
   * Records the class's state, or as much as shows that it can't be known.
   *
   * @param takeBytes asked before memory is used; false if no more is available
   */
  StaticSnapshot(Class<?> type, LongPredicate takeBytes) {
    List<Copy> recorded;
    try {
      recorded = new Recorder(takeBytes).record(type);
    } catch (OutOfMemoryError _) {
      recorded = null; // The initializer itself has succeeded, so it must not get this error.
    }
    copies = new SoftReference<>(recorded);
  }

  boolean isUnchanged() {
    List<Copy> recorded = copies.get();
    return recorded != null && recorded.stream().allMatch(Copy::isUnchanged);
  }

  /** The first contents of one object. */
  private interface Copy {
    boolean isUnchanged();
  }

  private record PrimitiveArrayCopy(Object array, Object elements) implements Copy {
    @Override
    public boolean isUnchanged() {
      return Objects.deepEquals(array, elements);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Copies are never compared or shown.
  private record ObjectArrayCopy(@Nullable Object[] array, @Nullable Object[] elements)
      implements Copy {
    @Override
    public boolean isUnchanged() {
      for (int i = 0; i < array.length; i++) {
        if (array[i] != elements[i]) {
          return false;
        }
      }
      return true;
    }
  }

  /** The owner of static fields is null. */
  private record FieldsCopy(
      @Nullable Object owner, List<Field> fields, List<@Nullable Object> values) implements Copy {
    @Override
    public boolean isUnchanged() {
      for (int i = 0; i < fields.size(); i++) {
        Field field = fields.get(i);
        Object value = read(owner, field);
        Object first = values.get(i);
        if (field.getType().isPrimitive() ? !Objects.equals(value, first) : value != first) {
          return false;
        }
      }
      return true;
    }
  }

  /** Walks the objects that a class reaches. */
  private static final class Recorder {
    private final LongPredicate takeBytes;
    private final List<Copy> copies = new ArrayList<>();
    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> pending = new ArrayDeque<>();
    private final Map<Class<?>, List<Field>> fieldsByType = new HashMap<>();

    Recorder(LongPredicate takeBytes) {
      this.takeBytes = takeBytes;
    }

    /** Null if the state is too large, or if the JDK hides a field, which might change unseen. */
    @Nullable List<Copy> record(Class<?> type) {
      List<Field> staticFields =
          Stream.of(type.getDeclaredFields())
              .filter(field -> Modifier.isStatic(field.getModifiers()))
              .toList();
      boolean isComplete = copyFields(/* owner= */ null, staticFields);
      while (isComplete && !pending.isEmpty()) {
        Object next = pending.remove();
        isComplete =
            next.getClass().isArray()
                ? copyArray(next)
                : copyFields(next, fieldsByType.computeIfAbsent(next.getClass(), Recorder::fields));
      }
      return isComplete ? copies : null;
    }

    private static List<Field> fields(Class<?> type) {
      return Stream.<Class<?>>iterate(
              type, owner -> owner != null && owner != Enum.class, Class::getSuperclass)
          .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
          .filter(field -> !Modifier.isStatic(field.getModifiers()) && !isCachedView(field))
          .toList();
    }

    private static boolean isCachedView(Field field) {
      return field.getDeclaringClass().getModule().isNamed()
          && Modifier.isTransient(field.getModifiers())
          && CACHED_VIEWS.contains(field.getName());
    }

    private boolean copyFields(@Nullable Object owner, List<Field> fields) {
      if (!takeBytes.test((long) BYTES_PER_FIELD * fields.size())) {
        return false;
      }
      List<@Nullable Object> values = new ArrayList<>(fields.size());
      for (Field field : fields) {
        if (!field.trySetAccessible()) {
          return false;
        }
        Object value = read(owner, field);
        values.add(value);
        if (!follow(value)) {
          return false;
        }
      }
      return copies.add(new FieldsCopy(owner, fields, values));
    }

    private boolean copyArray(Object array) {
      int length = Array.getLength(array);
      Class<?> elementType = array.getClass().getComponentType();
      if (!takeBytes.test((long) length * bytesOf(elementType))) {
        return false;
      }
      if (array instanceof Object[] objects) {
        copies.add(new ObjectArrayCopy(objects, objects.clone()));
        return Stream.of(objects).allMatch(this::follow);
      }
      Object elements = Array.newInstance(elementType, length);
      System.arraycopy(array, 0, elements, 0, length);
      return copies.add(new PrimitiveArrayCopy(array, elements));
    }

    private static int bytesOf(Class<?> elementType) {
      if (elementType == boolean.class || elementType == byte.class) {
        return Byte.BYTES;
      }
      return elementType == long.class || elementType == double.class
          ? Long.BYTES
          : BYTES_PER_ELEMENT;
    }

    /** Queues an object that may change; false if there is no memory for it. */
    private boolean follow(@Nullable Object value) {
      if (value == null || isJdkValue(value) || !seen.add(value)) {
        return true;
      }
      pending.add(value);
      return takeBytes.test(BYTES_PER_OBJECT);
    }
  }

  private static boolean isJdkValue(Object value) {
    return value instanceof Enum<?> constant
        ? constant.getDeclaringClass().getModule().isNamed()
        : IS_JDK_VALUE.get(value.getClass());
  }

  private static @Nullable Object read(@Nullable Object owner, Field field) {
    try {
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("the field was made accessible: " + field, e);
    }
  }
}
