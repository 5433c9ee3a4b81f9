package paxoslab.recorder;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Disk;
import paxoslab.api.Env;
import paxoslab.api.Group;
import paxoslab.api.Paxos;
import paxoslab.api.Replicated;
import paxoslab.api.StateMachine;
import paxoslab.recorder.Tape.Shape;

/**
 * Reads objects in a student's node for the debugger. It distinguishes three kinds:
 *
 * <ul>
 *   <li>An object with a {@link Shape} is read as a list of <i>slots</i>. They are the fields of a
 *       student's object, or the contents of an array, a collection or a wrapper of the JDK.
 *   <li>A plain value, such as a number, a string or an enum constant, is formatted as text.
 *   <li>Any other object is shown only by a name, such as {@code <Env>}. This hides the internals
 *       of the simulator and of the reference solution.
 * </ul>
 */
final class ObjectReader {
  private static final int KEPT_CHARS_PER_END = 60;

  /** An object of the simulator is named by one of these interfaces, never by its own class. */
  private static final List<Class<?>> API_INTERFACES =
      List.of(
          Env.class,
          Disk.class,
          Paxos.class,
          Group.class,
          Replicated.class,
          StateMachine.class,
          Future.class);

  /** The immutable classes that are shown by their {@code toString}. */
  private static final Set<Class<?>> PRINTABLE =
      Set.of(
          Integer.class,
          Long.class,
          Short.class,
          Byte.class,
          Double.class,
          Float.class,
          Boolean.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class,
          OptionalInt.class,
          OptionalLong.class,
          OptionalDouble.class);

  /** How to read the objects of a class. The shape is null if they are shown as text. */
  record Layout(@Nullable Shape shape, String name, List<Field> fields) {}

  /** An object's slots. A collection's size may exceed the number of items read. */
  record Content(List<@Nullable Object> slots, int size) {}

  private final Predicate<String> isVisibleClass;
  private final Map<Class<?>, Layout> layouts = new HashMap<>();

  /** Creates a reader that shows the fields of the classes whose binary names pass the test. */
  ObjectReader(Predicate<String> isVisibleClass) {
    this.isVisibleClass = isVisibleClass;
  }

  Layout layout(Object object) {
    Layout cached = layouts.get(object.getClass());
    return cached != null
        ? cached
        : layouts.computeIfAbsent(object.getClass(), _ -> newLayout(object));
  }

  private Layout newLayout(Object object) {
    Class<?> type = object.getClass();
    String name =
        type.isAnonymousClass() ? type.getName().replaceFirst(".*\\.", "") : type.getSimpleName();
    if (object instanceof Enum || type.isHidden()) {
      // A hidden class is a lambda. An enum is shown by its constant, so this name is unused.
      return new Layout(/* shape= */ null, "lambda", List.of());
    } else if (type.isArray()) {
      return new Layout(Shape.LIST, "array", List.of());
    } else if (type.getName().startsWith("java.")) {
      return new Layout(jdkShape(object), name, List.of());
    } else if (!isVisibleClass.test(type.getName())) {
      String apiName =
          API_INTERFACES.stream()
              .filter(api -> api.isInstance(object))
              .map(Class::getSimpleName)
              .findFirst()
              .orElse("object");
      return new Layout(/* shape= */ null, apiName, List.of());
    } else if (isCollection(object) && extendsJdkCollection(type)) {
      return new Layout(jdkShape(object), name, List.of());
    }
    return new Layout(type.isRecord() ? Shape.RECORD : Shape.OBJECT, name, instanceFields(type));
  }

  /**
   * True if the first superclass that isn't visible is concrete, like ArrayList, and so stores the
   * items.
   */
  private boolean extendsJdkCollection(Class<?> type) {
    return isVisibleClass.test(type.getName())
        ? extendsJdkCollection(type.getSuperclass())
        : type != Object.class && !Modifier.isAbstract(type.getModifiers());
  }

  /** True for a value that {@link #text} shows by its content, and not just by its type. */
  static boolean isPlain(Object value) {
    return value instanceof String
        || PRINTABLE.contains(value.getClass())
        || value instanceof UnquotedText
        || value instanceof Character
        || value instanceof Enum
        || value instanceof Duration;
  }

  static boolean isCollection(Object object) {
    return object instanceof Collection || object instanceof Map;
  }

  private static @Nullable Shape jdkShape(Object object) {
    if (object instanceof Map) {
      return Shape.MAP;
    } else if (object instanceof Set) {
      return Shape.SET;
    } else if (object instanceof Collection || object instanceof Map.Entry) {
      return Shape.LIST;
    } else if (object instanceof Optional) {
      return Shape.OPTIONAL;
    }
    return isMutableBox(object) ? Shape.BOX : null;
  }

  /** True for a mutable object of the JDK that is shown as the one value that it holds. */
  private static boolean isMutableBox(Object object) {
    boolean isMutableNumber = object instanceof Number && !PRINTABLE.contains(object.getClass());
    return isMutableNumber
        || object instanceof AtomicReference
        || object instanceof AtomicBoolean
        || object instanceof AtomicIntegerArray
        || object instanceof AtomicLongArray
        || object instanceof BitSet
        || object instanceof StringBuilder
        || object instanceof StringBuffer;
  }

  /** The fields of a class and of its visible superclasses, the inherited ones first. */
  private List<Field> instanceFields(Class<?> type) {
    if (!isVisibleClass.test(type.getName())) {
      return new ArrayList<>();
    }
    List<Field> fields = instanceFields(type.getSuperclass());
    Stream.of(type.getDeclaredFields())
        .filter(field -> !field.isSynthetic() && !Modifier.isStatic(field.getModifiers()))
        .forEach(fields::add);
    fields.forEach(field -> field.setAccessible(true));
    return fields;
  }

  /** Formats a value that has no shape, such as {@code "abc"}, {@code 150 ms} or {@code <Env>}. */
  String text(@Nullable Object value) {
    if (value instanceof String text) {
      return '"' + abbreviate(text) + '"';
    } else if (value == null || PRINTABLE.contains(value.getClass())) {
      return abbreviate(String.valueOf(value));
    } else if (value instanceof UnquotedText unquoted) {
      return abbreviate(unquoted.text());
    } else if (value instanceof Character character) {
      return "'" + character + "'";
    } else if (value instanceof Enum<?> constant) {
      Class<?> type = constant.getDeclaringClass();
      return isVisibleClass.test(type.getName()) || type.getName().startsWith("java.")
          ? constant.name()
          : "<object>";
    } else if (value instanceof Duration duration) {
      BigDecimal millis =
          BigDecimal.valueOf(duration.getSeconds())
              .movePointRight(3)
              .add(BigDecimal.valueOf(duration.getNano(), /* scale= */ 6));
      return millis.stripTrailingZeros().toPlainString() + " ms";
    }
    return "<" + layout(value).name() + ">";
  }

  /**
   * Shortens a long string to its ends, its length and a hash, so that different strings still
   * differ.
   */
  private static String abbreviate(String text) {
    int length = text.length();
    return length <= Tape.MAX_TEXT_LENGTH
        ? text
        : text.substring(0, KEPT_CHARS_PER_END)
            + "…("
            + length
            + " characters, #"
            + Integer.toHexString(text.hashCode())
            + ")…"
            + text.substring(length - KEPT_CHARS_PER_END);
  }

  /** A string that is shown without quotes. */
  private record UnquotedText(String text) {}

  /** Reads an object whose layout has a shape. */
  Content read(Object object, Layout layout) {
    List<@Nullable Object> slots = new ArrayList<>();
    if (layout.shape() == Shape.OBJECT || layout.shape() == Shape.RECORD) {
      layout.fields().forEach(field -> slots.add(readField(field, object)));
    } else if (isCollection(object)) {
      return readCollection(object);
    } else if (object.getClass().isArray()) {
      int length = Array.getLength(object);
      for (int i = 0; i < Math.min(length, Tape.MAX_ITEMS); i++) {
        slots.add(Array.get(object, i));
      }
      return new Content(slots, length);
    } else if (object instanceof Map.Entry<?, ?> entry) {
      slots.add(entry.getKey());
      slots.add(entry.getValue());
    } else if (object instanceof Optional<?> optional) {
      optional.ifPresent(slots::add);
    } else if (object instanceof AtomicReference<?> box) {
      slots.add(box.get());
    } else {
      // Any other mutable box, such as a StringBuilder or an AtomicInteger.
      slots.add(
          object instanceof CharSequence ? object.toString() : new UnquotedText(object.toString()));
    }
    return new Content(slots, slots.size());
  }

  /** Reads the first items of a collection or map. An entry takes two slots, for key and value. */
  private static Content readCollection(Object collection) {
    List<@Nullable Object> slots = new ArrayList<>();
    boolean isMap = collection instanceof Map;
    Collection<?> items = isMap ? ((Map<?, ?>) collection).entrySet() : (Collection<?>) collection;
    Iterator<?> iterator = items.iterator();
    int count = 0;
    for (; count < Tape.MAX_ITEMS && iterator.hasNext(); count++) {
      Object item = iterator.next();
      if (isMap) {
        slots.add(((Map.Entry<?, ?>) item).getKey());
        slots.add(((Map.Entry<?, ?>) item).getValue());
      } else {
        slots.add(item);
      }
    }
    return new Content(slots, iterator.hasNext() ? items.size() : count);
  }

  private static @Nullable Object readField(Field field, Object object) {
    try {
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " was made accessible", e);
    }
  }
}
