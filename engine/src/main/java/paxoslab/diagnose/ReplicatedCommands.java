package paxoslab.diagnose;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;
import paxoslab.wire.ValueText;

/**
 * Decodes the messages of a consensus protocol that replicates a service's commands as strings.
 * Students wrote no such string, so a row shows {@code c2's get(b)} instead.
 */
final class ReplicatedCommands {
  /** A command, or a result after the number of commands executed so far. */
  private static final Pattern ENCODED = Pattern.compile("(?:\\d+ )?([\\w.$]+\\(.*\\))|\\d+ ");

  private final boolean onBase;
  private final int servers;

  /** By the encoding of a client's request: its operation. */
  private final Map<String, String> operations = new HashMap<>();

  ReplicatedCommands(Trace trace) {
    this.onBase = !trace.header().groups().isEmpty();
    this.servers = trace.header().peers();
    Map<Integer, Call> latest = new HashMap<>();
    for (TraceEvent event : trace.events()) {
      if (event instanceof Call call && call.isStores()) {
        latest.put(call.peer(), call);
      } else if (onBase
          && event instanceof Send send
          && send.msg() instanceof LabRequest request
          && latest.containsKey(send.from())) {
        String client = trace.header().nodes().get(send.from()).name();
        operations.computeIfAbsent(
            ValueText.of(request.body().unqualified(), ""),
            encoded -> client + "'s " + StoreText.call(latest.get(send.from())));
      }
    }
  }

  /** The body of this request or of its reply, for display. Clients' strings stay as they are. */
  Value.Struct decoded(Send request, Value.Struct body) {
    return onBase && request.from() < servers ? (Value.Struct) decoded(body) : body;
  }

  private Value decoded(Value value) {
    if (value instanceof Value.Struct record) {
      return new Value.Struct(
          record.type(),
          record.fields().stream()
              .map(field -> new Value.Field(field.name(), decoded(field.value())))
              .toList());
    } else if (value instanceof Value.Sequence list) {
      return new Value.Sequence(list.items().stream().map(this::decoded).toList());
    } else if (value instanceof Value.Text text) {
      Matcher encoded = ENCODED.matcher(text.text());
      return encoded.matches()
          ? unquoted(encoded.group(1) == null ? "ok" : encoded.group(1))
          : text;
    }
    return value;
  }

  private Value unquoted(String record) {
    return new Value.Constant(
        "", operations.getOrDefault(record, ValueText.withoutEnumTypes(record)));
  }
}
