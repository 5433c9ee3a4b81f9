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
import paxoslab.trace.TraceEvent.Invoke;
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
 *
 * <p>The encoding depends on the protocol underneath:
 *
 * <ul>
 *   <li>Paxos decides lists of an id and commands, such as {@code ["s0 5.1", Get(b)]}.
 *   <li>A protocol that replicates one append-only string, the <i>log</i>, appends each command as
 *       in {@code "0.250.1 Get(b);"}. Its replies may hold the whole log.
 *   <li>Otherwise, a string holds a single command or result, such as {@code "Get(b)"}, or a batch
 *       with one on each line.
 * </ul>
 */
final class ReplicatedCommands {
  /**
   * Matches a command, as in {@code "Get(b)"}, or a result after the number of commands executed so
   * far, as in {@code "7 Found(x)"}. Group 1 is the record. It is absent if the command has no
   * result, as in {@code "7 "}.
   */
  private static final Pattern COMMAND_OR_RESULT =
      Pattern.compile("(?:\\d+ )?([\\w.$]+\\(.*\\))|\\d+ ");

  /**
   * Matches one entry of a log, as in {@code "0.250.1 Get(b);"}. Group 1 is the command after the
   * id.
   */
  private static final Pattern LOG_COMMAND = Pattern.compile("\\d+\\.\\d+\\.\\d+ ([^;]*);");

  /** Matches the id at the head of a Paxos proposal, as in {@code "s0 5.1"}. */
  private static final Pattern PROPOSAL_ID = Pattern.compile("\\S+ \\d+\\.\\d+");

  private enum MessageKind {
    REQUEST,
    REPLY
  }

  /**
   * True if the run's servers replicate through a consensus protocol. Otherwise nothing is encoded.
   */
  private final boolean hasReplicaGroups;

  /** Nodes below this number are servers, and the others are clients. */
  private final int serverCount;

  /**
   * Maps an encoded client request to the name of its operation, or to its fields if different
   * operations sent equal requests.
   */
  private final Map<String, String> operationByCommand = new HashMap<>();

  ReplicatedCommands(Trace trace) {
    this.hasReplicaGroups = !trace.header().groups().isEmpty();
    this.serverCount = trace.header().peers();
    Map<Integer, Invoke> latestCallByClient = new HashMap<>();
    for (TraceEvent event : trace.events()) {
      if (event instanceof Invoke call) {
        // A client begins an operation, to which its following requests belong.
        latestCallByClient.put(call.peer(), call);
      } else if (hasReplicaGroups
          && event instanceof Send send
          && send.msg() instanceof LabRequest request
          && latestCallByClient.containsKey(send.from())) {
        String client = trace.header().nodes().get(send.from()).name();
        String encoded = encode(request.body());
        String operation = client + "'s " + StoreText.call(latestCallByClient.get(send.from()));
        operationByCommand.merge(
            encoded,
            operation,
            (known, other) -> known.equals(other) ? known : ValueText.withoutEnumTypes(encoded));
      }
    }
  }

  /**
   * Returns a request's body for display. A server's use of the log is shown as {@code ReadLog} or
   * {@code Submit}, and a client's request is left unchanged.
   */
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
            && stringFields(body).anyMatch(log -> lastCommandMatcher(log).matches());
    return confirms
        ? labelMessage("Submitted", "committed")
        : (Value.Struct) decode(body, MessageKind.REPLY);
  }

  /** A value for display; a proposal of a group on Paxos is shown as its commands. */
  String value(@Nullable Value value) {
    if (hasReplicaGroups
        && value instanceof Value.Sequence list
        && list.items().size() > 1
        && list.items().getFirst() instanceof Value.Text id
        && PROPOSAL_ID.matcher(id.text()).matches()) {
      return describeBatch(list.items().stream().skip(1).map(this::describeCommand).toList());
    }
    return Brief.of(value);
  }

  /** True if a proposal of a group on Paxos contains a client's request. */
  static boolean contains(@Nullable Value proposal, Send request) {
    String command = encode(Messages.body(request.msg()));
    return proposal instanceof Value.Sequence list
        && list.items().stream().skip(1).anyMatch(item -> encode(item).equals(command));
  }

  /** True if a server sent the request, so that it and its reply may hold encoded commands. */
  private boolean isEncoded(Send request) {
    return hasReplicaGroups && request.from() < serverCount;
  }

  /**
   * True for a request that reads the log: an operation (it has an opId) that appends the empty
   * string.
   */
  private static boolean isRead(Value.Struct request) {
    return request.fields().stream().anyMatch(field -> field.name().equals("opId"))
        && stringFields(request).toList().equals(List.of(""));
  }

  /**
   * Returns the command that a server submits. The protocol's own messages don't match, because
   * their commands are nested in entries.
   */
  private Optional<String> submittedCommand(Value.Struct request) {
    return stringFields(request)
        .flatMap(text -> decodeText(text, MessageKind.REQUEST).stream())
        .findFirst();
  }

  private static Stream<String> stringFields(Value.Struct body) {
    return body.fields().stream()
        .flatMap(
            field -> field.value() instanceof Value.Text t ? Stream.of(t.text()) : Stream.empty());
  }

  /** Makes up a message for display, whose only field is this text. */
  private static Value.Struct labelMessage(String type, String text) {
    return new Value.Struct(type, List.of(new Value.Field("what", unquoted(text))));
  }

  /** Wraps a text as an enum constant without a type, so that it is printed without quotes. */
  private static Value unquoted(String text) {
    return new Value.Constant(/* type= */ "", text);
  }

  /** Replaces each encoded string in a value, at any depth, by its description. */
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
      return decodeText(text.text(), messageKind).map(ReplicatedCommands::unquoted).orElse(text);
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
      // A reply holds the whole log, even if that has only one command so far.
      boolean isSingleCommand = last.regionStart() == 0 && messageKind == MessageKind.REQUEST;
      return Optional.of(
          (isSingleCommand ? "" : "log ending in ") + describeEncoded(last.group(1)));
    }
    Matcher encoded = COMMAND_OR_RESULT.matcher(text);
    if (!encoded.matches()) {
      return Optional.empty();
    }
    return Optional.of(encoded.group(1) == null ? "ok" : describeEncoded(encoded.group(1)));
  }

  /** Returns a matcher for the last entry of a log, which follows the last semicolon but one. */
  private static Matcher lastCommandMatcher(String log) {
    int lastEntryStart = log.lastIndexOf(';', log.length() - 2) + 1;
    return LOG_COMMAND.matcher(log).region(lastEntryStart, log.length());
  }

  /** A batch may have hundreds of commands, so this names only the first. */
  private static String describeBatch(List<String> names) {
    return names.size() == 1
        ? names.getFirst()
        : names.getFirst() + " and " + (names.size() - 1) + " more";
  }

  /** Names the client's operation behind a command, or else shows the command itself. */
  private String describeCommand(Value command) {
    return operationByCommand.getOrDefault(encode(command), Brief.of(command));
  }

  private String describeEncoded(String encoded) {
    return operationByCommand.getOrDefault(encoded, ValueText.withoutEnumTypes(encoded));
  }

  private static String encode(Value command) {
    return ValueText.encode(command.unqualified(), /* defaultPackage= */ "");
  }
}
