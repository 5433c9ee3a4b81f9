package paxoslab.lab;

import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.solution.SolutionException;
import paxoslab.wire.Encoder;
import paxoslab.wire.RecordClass;

/**
 * Finds fields of a lab's messages that can't be sent, before any run. A field declared as an
 * interface or as {@code Object} is checked only when {@link Encoder} encodes it.
 */
final class MessageTypeValidator {
  private final String displayPath;
  private final Set<Class<?>> seen = new HashSet<>();

  /**
   * Checks the messages of one lab.
   *
   * @param displayPath the lab's folder, for messages
   */
  MessageTypeValidator(String displayPath) {
    this.displayPath = displayPath;
  }

  /**
   * Checks a record and all records nested in it.
   *
   * @throws SolutionException if it has a field that can't be sent
   */
  void requireSendable(Class<?> message) {
    if (!seen.add(message)) {
      return;
    }
    for (RecordComponent field : message.getRecordComponents()) {
      Class<?> unsendable = findUnsendable(field.getGenericType());
      if (unsendable != null) {
        throw new SolutionException(
            "%s: %s.%s holds a %s, which can't be sent; use strings, numbers, booleans, enums, records, and lists of these"
                .formatted(
                    displayPath,
                    message.getSimpleName(),
                    field.getName(),
                    unsendable.getSimpleName()));
      }
    }
  }

  private @Nullable Class<?> findUnsendable(Type declared) {
    if (declared instanceof ParameterizedType generic) {
      Class<?> raw = (Class<?>) generic.getRawType();
      return raw == List.class
          ? findUnsendable(generic.getActualTypeArguments()[0])
          : findUnsendable(raw);
    }
    if (!(declared instanceof Class<?> type)) {
      return null;
    }
    if (type.isRecord()) {
      requireSendable(type);
      return null;
    }
    boolean isCheckedLater =
        type == Object.class || type.isInterface() || Modifier.isAbstract(type.getModifiers());
    boolean isForbidden =
        type.isArray() || Map.class.isAssignableFrom(type) || Set.class.isAssignableFrom(type);
    return isForbidden || !(isCheckedLater || RecordClass.isImmutable(type)) ? type : null;
  }
}
