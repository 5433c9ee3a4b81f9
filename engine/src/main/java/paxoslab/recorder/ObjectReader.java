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

/** Reads a student's objects by their fields, and the JDK's by their iterators. */
final class ObjectReader {
  private static final int END_OF_TEXT = 60;

  /** An object of the simulator is named by one of these interfaces, never by its own class. */
  private static final List<Class<?>> KNOWN =
      List.of(
          Env.class,
          Disk.class,
          Paxos.class,
          Group.class,
          Replicated.class,
          StateMachine.class,
          Future.class);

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

  /** How the objects of a class are read; the shape is null if they have no parts to show. */
  record Layout(@Nullable Shape shape, String name, List<Field> fields) {}

  /** An object's slots. A collection's size may exceed the number of items read. */
  record Content(List<@Nullable Object> slots, int size) {}

  private final Predicate<String> open;
  private final Map<Class<?>, Layout> layouts = new HashMap<>();

  /** Reads the fields of the classes that {@code open} accepts, by binary name. */
  ObjectReader(Predicate<String> open) {
    this.open = open;
  }

  Layout layout(Object object) {
    Layout known = layouts.get(object.getClass());
    return known != null
        ? known
        : layouts.computeIfAbsent(object.getClass(), any -> newLayout(object));
  }

  private Layout newLayout(Object object) {
    Class<?> type = object.getClass();
    String name =
        type.isAnonymousClass() ? type.getName().replaceFirst(".*\\.", "") : type.getSimpleName();
    if (object instanceof Enum || type.isHidden()) {
      return new Layout(null, "lambda", List.of());
    } else if (type.isArray()) {
      return new Layout(Shape.LIST, "array", List.of());
    } else if (type.getName().startsWith("java.")) {
      return new Layout(shape(object), name, List.of());
    } else if (!open.test(type.getName())) {
      String known =
          KNOWN.stream()
              .filter(api -> api.isInstance(object))
              .map(Class::getSimpleName)
              .findFirst()
              .orElse("object");
      return new Layout(null, known, List.of());
    } else if (isCollection(object) && extendsJdkCollection(type)) {
      return new Layout(shape(object), name, List.of());
    }
    return new Layout(type.isRecord() ? Shape.RECORD : Shape.OBJECT, name, fields(type));
  }

  /** True for a subclass of a collection that stores the items itself, such as ArrayList. */
  private boolean extendsJdkCollection(Class<?> type) {
    return open.test(type.getName())
        ? extendsJdkCollection(type.getSuperclass())
        : type != Object.class && !Modifier.isAbstract(type.getModifiers());
  }

  /** True for a value without parts whose text says more than its type. */
  static boolean isPlain(Object value) {
    return value instanceof String
        || PRINTABLE.contains(value.getClass())
        || value instanceof Printed
        || value instanceof Character
        || value instanceof Enum
        || value instanceof Duration;
  }

  static boolean isCollection(Object object) {
    return object instanceof Collection || object instanceof Map;
  }

  private static @Nullable Shape shape(Object object) {
    if (object instanceof Map) {
      return Shape.MAP;
    } else if (object instanceof Set) {
      return Shape.SET;
    } else if (object instanceof Collection || object instanceof Map.Entry) {
      return Shape.LIST;
    } else if (object instanceof Optional) {
      return Shape.OPTIONAL;
    }
    boolean counter = object instanceof Number && !PRINTABLE.contains(object.getClass());
    return counter
            || object instanceof AtomicReference
            || object instanceof AtomicBoolean
            || object instanceof AtomicIntegerArray
            || object instanceof AtomicLongArray
            || object instanceof BitSet
            || object instanceof StringBuilder
            || object instanceof StringBuffer
        ? Shape.BOX
        : null;
  }

  private List<Field> fields(Class<?> type) {
    if (!open.test(type.getName())) {
      return new ArrayList<>();
    }
    List<Field> fields = fields(type.getSuperclass());
    Stream.of(type.getDeclaredFields())
        .filter(field -> !field.isSynthetic() && !Modifier.isStatic(field.getModifiers()))
        .forEach(fields::add);
    fields.forEach(field -> field.setAccessible(true));
    return fields;
  }

  /** The text of a value without parts. */
  String text(@Nullable Object value) {
    if (value instanceof String text) {
      return '"' + shortened(text) + '"';
    } else if (value == null || PRINTABLE.contains(value.getClass())) {
      return shortened(String.valueOf(value));
    } else if (value instanceof Printed printed) {
      return shortened(printed.text());
    } else if (value instanceof Character letter) {
      return "'" + letter + "'";
    } else if (value instanceof Enum<?> constant) {
      Class<?> type = constant.getDeclaringClass();
      return open.test(type.getName()) || type.getName().startsWith("java.")
          ? constant.name()
          : "<object>";
    } else if (value instanceof Duration time) {
      BigDecimal millis =
          BigDecimal.valueOf(time.getSeconds())
              .movePointRight(3)
              .add(BigDecimal.valueOf(time.getNano(), 6));
      return millis.stripTrailingZeros().toPlainString() + " ms";
    }
    return "<" + layout(value).name() + ">";
  }

  /** Keeps both ends, the length and a checksum, so that different strings still differ. */
  private static String shortened(String text) {
    int length = text.length();
    return length <= Tape.LONGEST_TEXT
        ? text
        : text.substring(0, END_OF_TEXT)
            + "…("
            + length
            + " characters, #"
            + Integer.toHexString(text.hashCode())
            + ")…"
            + text.substring(length - END_OF_TEXT);
  }

  /** A string that is shown without quotes. */
  private record Printed(String text) {}

  /** Reads an object whose layout has a shape. */
  Content read(Object object, Layout layout) {
    List<@Nullable Object> slots = new ArrayList<>();
    if (layout.shape() == Shape.OBJECT || layout.shape() == Shape.RECORD) {
      layout.fields().forEach(field -> slots.add(get(field, object)));
    } else if (isCollection(object)) {
      return items(object);
    } else if (object.getClass().isArray()) {
      int length = Array.getLength(object);
      for (int i = 0; i < Math.min(length, Tape.MOST_ITEMS); i++) {
        slots.add(Array.get(object, i));
      }
      return new Content(slots, length);
    } else if (object instanceof Map.Entry<?, ?> entry) {
      slots.add(entry.getKey());
      slots.add(entry.getValue());
    } else if (object instanceof Optional<?> maybe) {
      maybe.ifPresent(slots::add);
    } else if (object instanceof AtomicReference<?> box) {
      slots.add(box.get());
    } else {
      slots.add(
          object instanceof CharSequence ? object.toString() : new Printed(object.toString()));
    }
    return new Content(slots, slots.size());
  }

  private static Content items(Object collection) {
    List<@Nullable Object> slots = new ArrayList<>();
    boolean isMap = collection instanceof Map;
    Collection<?> items = isMap ? ((Map<?, ?>) collection).entrySet() : (Collection<?>) collection;
    Iterator<?> each = items.iterator();
    int count = 0;
    for (; count < Tape.MOST_ITEMS && each.hasNext(); count++) {
      Object item = each.next();
      if (isMap) {
        slots.add(((Map.Entry<?, ?>) item).getKey());
        slots.add(((Map.Entry<?, ?>) item).getValue());
      } else {
        slots.add(item);
      }
    }
    return new Content(slots, each.hasNext() ? items.size() : count);
  }

  private static @Nullable Object get(Field field, Object object) {
    try {
      return field.get(object);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(field + " was made accessible", e);
    }
  }
}
