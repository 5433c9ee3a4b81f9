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
final class MessageTypes {
  private final String shown;
  private final Set<Class<?>> seen = new HashSet<>();

  /**
   * Checks the messages of one lab.
   *
   * @param shown the lab's folder, for messages
   */
  MessageTypes(String shown) {
    this.shown = shown;
  }

  /**
   * Checks a record and all records nested in it.
   *
   * @throws SolutionException if it has a field that can't be sent
   */
  void require(Class<?> message) {
    if (!seen.add(message)) {
      return;
    }
    for (RecordComponent part : message.getRecordComponents()) {
      Class<?> wrong = unsendable(part.getGenericType());
      if (wrong != null) {
        throw new SolutionException(
            "%s: %s.%s holds a %s, which can't be sent; use strings, numbers, booleans, enums, records, and lists of these"
                .formatted(shown, message.getSimpleName(), part.getName(), wrong.getSimpleName()));
      }
    }
  }

  private @Nullable Class<?> unsendable(Type declared) {
    if (declared instanceof ParameterizedType generic) {
      Class<?> raw = (Class<?>) generic.getRawType();
      return raw == List.class ? unsendable(generic.getActualTypeArguments()[0]) : unsendable(raw);
    }
    if (!(declared instanceof Class<?> type)) {
      return null;
    }
    if (type.isRecord()) {
      require(type);
      return null;
    }
    boolean open =
        type == Object.class || type.isInterface() || Modifier.isAbstract(type.getModifiers());
    boolean never =
        type.isArray() || Map.class.isAssignableFrom(type) || Set.class.isAssignableFrom(type);
    return never || !(open || RecordClass.isFixed(type)) ? type : null;
  }
}
