package paxoslab.check.store;

import static java.util.stream.Collectors.toCollection;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AppendArgs;
import paxoslab.api.GetArgs;
import paxoslab.api.PutArgs;
import paxoslab.api.Request;
import paxoslab.wire.Value;

/**
 * Recognizes a client's operation in a value that servers agreed on. Students define the types of
 * these values, so an operation matches if one record, list or string holds its client, its number
 * and its key.
 */
final class OperationMatcher {
  private static final Pattern SEPARATORS = Pattern.compile("[\\s,;:|/#]+");

  private static final Pattern PUT =
      Pattern.compile("\\bput\\b(?!=false)", Pattern.CASE_INSENSITIVE);
  private static final Pattern APPEND = Pattern.compile("append", Pattern.CASE_INSENSITIVE);

  /** The strings and numbers of each record or list. */
  private final List<Set<Object>> records = new ArrayList<>();

  /** The tokens of strings such as {@code append c0 3 k (0.3)}, which servers parse again. */
  private final List<Set<String>> tokenizedStrings = new ArrayList<>();

  /** Indexes a value once, for many queries. */
  OperationMatcher(@Nullable Value value) {
    if (value != null) {
      index(value);
    }
  }

  private void index(Value value) {
    if (value instanceof Value.Text text) {
      Set<String> tokens = new HashSet<>(List.of(SEPARATORS.split(text.text())));
      if (tokens.size() > 1) {
        tokenizedStrings.add(tokens);
      }
      return;
    }
    // An operation may keep its ids or its arguments in nested records. Those of one type are a
    // batch.
    Set<Object> own =
        value.parts().flatMap(OperationMatcher::stringOrNumber).collect(toCollection(HashSet::new));
    List<Value> nested = value.parts().filter(Value.Struct.class::isInstance).toList();
    if (value instanceof Value.Struct
        && nested.stream().map(part -> ((Value.Struct) part).type()).distinct().count()
            == nested.size()) {
      nested.stream()
          .flatMap(Value::parts)
          .flatMap(OperationMatcher::stringOrNumber)
          .forEach(own::add);
    }
    records.add(own);
    value.parts().forEach(this::index);
  }

  private static Stream<Object> stringOrNumber(Value value) {
    if (value instanceof Value.Text text) {
      return Stream.of(text.text());
    }
    return value instanceof Value.Scalar scalar && scalar.boxed() instanceof Number number
        ? Stream.of(number.longValue())
        : Stream.empty();
  }

  /** Whether a value mentions a put, and no append. */
  static boolean isPut(Value value) {
    String text = value.toString();
    return PUT.matcher(text).find() && !APPEND.matcher(text).find();
  }

  /** The fields that identify a request: its opId, its client and its key. */
  static List<Object> idFields(Request<?> request) {
    if (request instanceof AppendArgs a) {
      return List.of(a.opId(), a.clientId(), a.key());
    } else if (request instanceof PutArgs p) {
      return List.of(p.opId(), p.clientId(), p.key());
    }
    GetArgs get = (GetArgs) request;
    return List.of(get.opId(), get.clientId(), get.key());
  }

  /** The strings and numbers in the value, as text. */
  Stream<String> parts() {
    return Stream.concat(records.stream(), tokenizedStrings.stream())
        .flatMap(Set::stream)
        .map(String::valueOf)
        .distinct();
  }

  /** Whether one record, list or string within the value has all these strings and numbers. */
  boolean matches(Collection<?> parts) {
    return parts.isEmpty() || positionOf(parts) >= 0;
  }

  /** The position of an operation in a value that holds several; -1 if none has these parts. */
  int positionOf(Collection<?> parts) {
    int record = firstWith(parts, records);
    if (record >= 0 || tokenizedStrings.isEmpty()) {
      return record;
    }
    int line = firstWith(parts.stream().map(String::valueOf).toList(), tokenizedStrings);
    return line < 0 ? line : records.size() + line;
  }

  private static int firstWith(Collection<?> parts, List<? extends Collection<?>> candidates) {
    for (int position = 0; position < candidates.size(); position++) {
      if (candidates.get(position).containsAll(parts)) {
        return position;
      }
    }
    return -1;
  }
}
