package paxoslab.trace;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AppendArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.GetArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PutArgs;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.wire.RecordClass;

/**
 * Describes the record class of an event or message, so that traces can be written and read by
 * reflection. Each component of the record becomes a JSON field of the same name, in the same
 * order. Calls, results and notes are the exception: the records of each share one type, which has
 * no components.
 *
 * @param name the type's name in traces, such as {@code deliver-reply} or {@code PrepareArgs}
 */
record RecordType(String name, Class<?> type, List<RecordComponent> components) {
  /** The kinds of events by name. */
  static final Map<String, RecordType> EVENTS = byName(TraceEvent.class.getPermittedSubclasses());

  /** The requests of Paxos and its store; other labs' messages are written as values. */
  private static final List<Class<? extends Request<?>>> REQUEST_CLASSES =
      List.of(
          PrepareArgs.class,
          AcceptArgs.class,
          ChooseArgs.class,
          SeqArgs.class,
          GetArgs.class,
          PutArgs.class,
          AppendArgs.class);

  static final Map<String, RecordType> REQUESTS = byName(REQUEST_CLASSES.toArray(Class<?>[]::new));

  static final Map<String, RecordType> REPLIES =
      byName(REQUEST_CLASSES.stream().map(RecordType::replyClass).toArray(Class<?>[]::new));

  private static final Map<Class<?>, RecordType> BY_CLASS = new HashMap<>();

  static {
    for (Map<String, RecordType> types : List.of(EVENTS, REQUESTS, REPLIES)) {
      types.values().forEach(type -> register(type.type, type));
    }
  }

  private static void register(Class<?> member, RecordType type) {
    BY_CLASS.put(member, type);
    if (member.isSealed()) {
      for (Class<?> subtype : member.getPermittedSubclasses()) {
        register(subtype, type);
      }
    }
  }

  /**
   * The reply type that a request declares: {@code PrepareArgs implements Request<PrepareReply>}.
   */
  private static Class<?> replyClass(Class<?> request) {
    ParameterizedType declared = (ParameterizedType) request.getGenericInterfaces()[0];
    return (Class<?>) declared.getActualTypeArguments()[0];
  }

  private static Map<String, RecordType> byName(Class<?>... types) {
    Map<String, RecordType> byName = new LinkedHashMap<>();
    for (Class<?> type : types) {
      String simpleName = type.getSimpleName();
      String name =
          TraceEvent.class.isAssignableFrom(type)
              ? simpleName.replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT)
              : simpleName;
      List<RecordComponent> components =
          type.isRecord() ? List.of(type.getRecordComponents()) : List.of();
      byName.put(name, new RecordType(name, type, components));
    }
    return byName;
  }

  static RecordType of(Object eventOrMessage) {
    RecordType type = BY_CLASS.get(eventOrMessage.getClass());
    if (type == null) {
      throw new IllegalArgumentException(
          eventOrMessage.getClass().getName() + " has no place in a trace");
    }
    return type;
  }

  @Nullable Object value(Object record, int component) {
    return RecordClass.of(type).get(record, component);
  }

  Object create(List<@Nullable Object> values) {
    try {
      return RecordClass.of(type).newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("can't create " + name, e);
    }
  }
}
