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
 * Makes replication messages readable in reports. When a service runs on a consensus protocol, the
 * framework encodes the clients' commands as strings for the protocol to replicate. Students never
 * wrote those strings, so this class replaces them by the client's operation, such as {@code c2's
 * get(b)}.
 */
final class ReplicatedCommands {
  /** Matches a command, or a result preceded by the number of commands executed so far. */
  private static final Pattern ENCODED = Pattern.compile("(?:\\d+ )?([\\w.$]+\\(.*\\))|\\d+ ");

  /**
   * Matches one command in a protocol that replicates a single append-only string. There, each
   * command has an id before it and a semicolon after it.
   */
  private static final Pattern APPENDED = Pattern.compile("\\d+\\.\\d+\\.\\d+ ([^;]*);");

  /**
   * Matches the unique name of a Paxos proposal. The proposal is a list of that name and the
   * commands.
   */
  private static final Pattern PROPOSAL = Pattern.compile("\\S+ \\d+\\.\\d+");

  private enum MessageKind {
    REQUEST,
    REPLY
  }

  /**
   * True if the run's servers replicate through a consensus protocol. Otherwise nothing is encoded.
   */
  private final boolean hasReplicaGroups;

  private final int servers;

  /**
   * Maps an encoded client request to the name of its operation, or to its fields if different
   * operations sent equal requests.
   */
  private final Map<String, String> operations = new HashMap<>();

  ReplicatedCommands(Trace trace) {
    this.hasReplicaGroups = !trace.header().groups().isEmpty();
    this.servers = trace.header().peers();
    Map<Integer, Call> latestCallByClient = new HashMap<>();
    for (TraceEvent event : trace.events()) {
      if (event instanceof Call call && call.isStores()) {
        latestCallByClient.put(call.peer(), call);
      } else if (hasReplicaGroups
          && event instanceof Send send
          && send.msg() instanceof LabRequest request
          && latestCallByClient.containsKey(send.from())) {
        String client = trace.header().nodes().get(send.from()).name();
        String encoded = ValueText.encode(request.body().unqualified(), "");
        String operation = client + "'s " + StoreText.call(latestCallByClient.get(send.from()));
        operations.merge(
            encoded,
            operation,
            (known, other) -> known.equals(other) ? known : ValueText.withoutEnumTypes(encoded));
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
    return submittedCommand(body)
        .map(command -> labelMessage("Submit", command))
        .orElseGet(() -> (Value.Struct) decode(body, MessageKind.REQUEST));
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
        submittedCommand(Messages.body(request.msg())).isPresent()
            && texts(body).anyMatch(log -> lastCommandMatcher(log).matches());
    return confirms
        ? labelMessage("Submitted", "committed")
        : (Value.Struct) decode(body, MessageKind.REPLY);
  }

  /** A value for display; a proposal of a group on Paxos is shown as its commands. */
  String value(@Nullable Value value) {
    if (hasReplicaGroups
        && value instanceof Value.Sequence list
        && list.items().size() > 1
        && list.items().get(0) instanceof Value.Text name
        && PROPOSAL.matcher(name.text()).matches()) {
      return describeBatch(list.items().stream().skip(1).map(this::name).toList());
    }
    return Brief.of(value);
  }

  private boolean isEncoded(Send request) {
    return hasReplicaGroups && request.from() < servers;
  }

  /** True for a request that reads the replicated log by submitting an empty string. */
  private static boolean isRead(Value.Struct request) {
    return request.fields().stream().anyMatch(field -> field.name().equals("opId"))
        && texts(request).toList().equals(List.of(""));
  }

  /**
   * Returns the command that a server submits. The protocol's own messages don't match, because
   * their commands are nested in entries.
   */
  private Optional<String> submittedCommand(Value.Struct request) {
    return texts(request)
        .flatMap(text -> decodeText(text, MessageKind.REQUEST).stream())
        .findFirst();
  }

  private static Stream<String> texts(Value.Struct body) {
    return body.fields().stream()
        .flatMap(
            field -> field.value() instanceof Value.Text t ? Stream.of(t.text()) : Stream.empty());
  }

  private static Value.Struct labelMessage(String type, String label) {
    return new Value.Struct(type, List.of(new Value.Field("what", new Value.Constant("", label))));
  }

  private Value decode(Value value, MessageKind messageKind) {
    if (value instanceof Value.Struct record) {
      return new Value.Struct(
          record.type(),
          record.fields().stream()
              .map(field -> new Value.Field(field.name(), decode(field.value(), messageKind)))
              .toList());
    } else if (value instanceof Value.Sequence list) {
      return new Value.Sequence(
          list.items().stream().map(item -> decode(item, messageKind)).toList());
    } else if (value instanceof Value.Text text) {
      return decodeText(text.text(), messageKind)
          .<Value>map(name -> new Value.Constant("", name))
          .orElse(text);
    }
    return value;
  }

  /**
   * Describes the commands or the result in a string; empty if it isn't encoded. A batch has one
   * command per line.
   */
  private Optional<String> decodeText(String text, MessageKind messageKind) {
    if (text.indexOf('\n') > 0) {
      List<String> names =
          text.lines().flatMap(line -> decodeText(line, messageKind).stream()).toList();
      return names.size() == text.lines().count()
          ? Optional.of(describeBatch(names))
          : Optional.empty();
    }
    Matcher last = lastCommandMatcher(text);
    if (last.matches()) {
      boolean isSingleCommand = last.regionStart() == 0 && messageKind == MessageKind.REQUEST;
      return Optional.of((isSingleCommand ? "" : "log ending in ") + name(last.group(1)));
    }
    Matcher encoded = ENCODED.matcher(text);
    if (!encoded.matches()) {
      return Optional.empty();
    }
    return Optional.of(encoded.group(1) == null ? "ok" : name(encoded.group(1)));
  }

  private static Matcher lastCommandMatcher(String log) {
    return APPENDED.matcher(log).region(log.lastIndexOf(';', log.length() - 2) + 1, log.length());
  }

  /** A batch may have hundreds of commands, so this names only the first. */
  private static String describeBatch(List<String> names) {
    return names.size() == 1 ? names.get(0) : names.get(0) + " and " + (names.size() - 1) + " more";
  }

  private String name(Value command) {
    return operations.getOrDefault(ValueText.encode(command.unqualified(), ""), Brief.of(command));
  }

  private String name(String record) {
    return operations.getOrDefault(record, ValueText.withoutEnumTypes(record));
  }
}
