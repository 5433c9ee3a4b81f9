package paxoslab.diagnose;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;
import paxoslab.wire.ValueText;

/**
 * Decodes the messages of a consensus protocol that replicates a service's commands as strings.
 * Students never wrote those strings, so a report shows {@code c2's get(b)} instead.
 */
final class ReplicatedCommands {
  /** Matches a command, or a result preceded by the number of commands executed so far. */
  private static final Pattern ENCODED = Pattern.compile("(?:\\d+ )?([\\w.$]+\\(.*\\))|\\d+ ");

  /**
   * Matches one command in a protocol without state machines, which replicates a single string
   * where each command has an id and a terminator.
   */
  private static final Pattern APPENDED = Pattern.compile("\\d+\\.\\d+\\.\\d+ ([^;]*);");

  /** On Paxos, a proposal is a list of this unique name and its commands. */
  private static final Pattern PROPOSAL = Pattern.compile("\\S+ \\d+\\.\\d+");

  private final boolean onBase;
  private final int servers;

  /** Maps an encoded client request to its operation, or to its fields if several sent it. */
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
        String encoded = ValueText.of(request.body().unqualified(), "");
        String operation = client + "'s " + StoreText.call(latest.get(send.from()));
        operations.merge(
            encoded,
            operation,
            (one, other) -> one.equals(other) ? one : ValueText.withoutEnumTypes(encoded));
      }
    }
  }

  /** Returns a request's body for display. Clients' strings are left unchanged. */
  Value.Struct request(Send request, Value.Struct body) {
    if (!isEncoded(request)) {
      return body;
    } else if (isRead(body)) {
      return new Value.Struct("ReadLog", List.of());
    }
    return submitted(body)
        .map(command -> saying("Submit", command))
        .orElseGet(() -> (Value.Struct) decoded(body, false));
  }

  /**
   * Returns a reply's body for display. One that holds the whole log is shown as a confirmation of
   * the submitted command.
   */
  Value.Struct reply(Send request, Value.Struct body) {
    if (!isEncoded(request)) {
      return body;
    }
    boolean confirms =
        submitted(Messages.body(request.msg())).isPresent()
            && texts(body).anyMatch(log -> lastOf(log).matches());
    return confirms ? saying("Submitted", "committed") : (Value.Struct) decoded(body, true);
  }

  /** A value for display; a proposal of a group on Paxos is shown as its commands. */
  String value(@Nullable Value value) {
    if (onBase
        && value instanceof Value.Sequence list
        && list.items().size() > 1
        && list.items().get(0) instanceof Value.Text name
        && PROPOSAL.matcher(name.text()).matches()) {
      return batch(list.items().stream().skip(1).map(this::name).toList());
    }
    return Brief.of(value);
  }

  private boolean isEncoded(Send request) {
    return onBase && request.from() < servers;
  }

  /** True for a request from the log's client that submits no command. */
  private static boolean isRead(Value.Struct request) {
    return request.fields().stream().anyMatch(field -> field.name().equals("opId"))
        && texts(request).toList().equals(List.of(""));
  }

  /**
   * Returns the command that a server submits. The protocol's own messages don't match, because
   * their commands are nested in entries.
   */
  private Optional<String> submitted(Value.Struct request) {
    return texts(request).flatMap(text -> shown(text, false).stream()).findFirst();
  }

  private static Stream<String> texts(Value.Struct body) {
    return body.fields().stream()
        .flatMap(it -> it.value() instanceof Value.Text t ? Stream.of(t.text()) : Stream.empty());
  }

  private static Value.Struct saying(String type, String words) {
    return new Value.Struct(type, List.of(new Value.Field("what", new Value.Constant("", words))));
  }

  private Value decoded(Value value, boolean isReply) {
    if (value instanceof Value.Struct record) {
      return new Value.Struct(
          record.type(),
          record.fields().stream()
              .map(field -> new Value.Field(field.name(), decoded(field.value(), isReply)))
              .toList());
    } else if (value instanceof Value.Sequence list) {
      return new Value.Sequence(list.items().stream().map(item -> decoded(item, isReply)).toList());
    } else if (value instanceof Value.Text text) {
      return shown(text.text(), isReply)
          .<Value>map(name -> new Value.Constant("", name))
          .orElse(text);
    }
    return value;
  }

  private Optional<String> shown(String text, boolean isReply) {
    if (text.indexOf('\n') > 0) {
      List<String> names = text.lines().flatMap(line -> shown(line, isReply).stream()).toList();
      return names.size() == text.lines().count() ? Optional.of(batch(names)) : Optional.empty();
    }
    Matcher last = lastOf(text);
    if (last.matches()) {
      boolean alone = last.regionStart() == 0 && !isReply;
      return Optional.of((alone ? "" : "log ending in ") + name(last.group(1)));
    }
    Matcher encoded = ENCODED.matcher(text);
    if (!encoded.matches()) {
      return Optional.empty();
    }
    return Optional.of(encoded.group(1) == null ? "ok" : name(encoded.group(1)));
  }

  private static Matcher lastOf(String log) {
    return APPENDED.matcher(log).region(log.lastIndexOf(';', log.length() - 2) + 1, log.length());
  }

  /** A batch may have hundreds of commands, so this names only the first. */
  private static String batch(List<String> names) {
    return names.size() == 1 ? names.get(0) : names.get(0) + " and " + (names.size() - 1) + " more";
  }

  private String name(Value command) {
    return operations.getOrDefault(ValueText.of(command.unqualified(), ""), Brief.of(command));
  }

  private String name(String record) {
    return operations.getOrDefault(record, ValueText.withoutEnumTypes(record));
  }
}
