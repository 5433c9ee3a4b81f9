package paxoslab.diagnose;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AppendArgs;
import paxoslab.api.AppendReply;
import paxoslab.api.GetArgs;
import paxoslab.api.GetReply;
import paxoslab.api.KvResult;
import paxoslab.api.PutArgs;
import paxoslab.api.PutReply;
import paxoslab.api.Request;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.FieldLabel;
import paxoslab.wire.LabReply;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/**
 * Formats client calls and client-server messages briefly, such as {@code append(k, "a")}. The
 * Paxos lab's key-value store has fixed message types. Other labs define their own, which arrive
 * here wrapped in {@link LabRequest} and {@link LabReply}.
 */
public final class StoreText {
  /** Fields of a lab's messages that are shown in another way, or not at all. */
  private static final Set<String> HIDDEN_FIELDS = Set.of("opId", "clientId", "ok");

  private StoreText() {}

  /** Formats a request with its client's operation number: {@code append(k, "a") op 3}. */
  public static String request(Request<?> msg) {
    if (msg instanceof PutArgs put) {
      return "put(%s, %s) op %d".formatted(formatKey(put.key()), quoted(put.value()), put.opId());
    } else if (msg instanceof AppendArgs append) {
      return "append(%s, %s) op %d"
          .formatted(formatKey(append.key()), quoted(append.value()), append.opId());
    } else if (msg instanceof GetArgs get) {
      return "get(%s) op %d".formatted(formatKey(get.key()), get.opId());
    }
    Value.Struct body = ((LabRequest) msg).body();
    return FieldLabel.of(msg)
        .map(FieldLabel::text)
        .or(() -> RecordLabels.label(body))
        .orElseGet(() -> request(body));
  }

  /**
   * Formats a lab's request from its type and fields: {@code add(5) op 1}. The field {@code opId}
   * numbers the operation, and {@code clientId} is omitted because the run shows the sender.
   */
  private static String request(Value.Struct body) {
    String type = Value.shortType(body.type()).replaceAll("^.*\\$|(?<=[^$])Args$", "");
    String number =
        body.fields().stream()
            .filter(field -> field.name().equals("opId"))
            .map(field -> " op " + field.value())
            .findFirst()
            .orElse("");
    return type.substring(0, 1).toLowerCase(Locale.ROOT)
        + type.substring(1)
        + visibleFields(body).stream().collect(Collectors.joining(", ", "(", ")"))
        + number;
  }

  private static List<String> visibleFields(Value.Struct body) {
    return body.fields().stream()
        .filter(field -> !HIDDEN_FIELDS.contains(field.name()))
        .map(field -> Brief.ofField(field.value()))
        .toList();
  }

  /** False for a client's request that is no operation, such as a query for a configuration. */
  public static boolean hasOpId(Send request) {
    return Messages.body(request.msg()).fields().stream()
        .anyMatch(field -> field.name().equals("opId"));
  }

  /** True if the message is a reply from a store's or a lab's server. */
  public static boolean isReply(Record msg) {
    return msg instanceof GetReply
        || msg instanceof PutReply
        || msg instanceof AppendReply
        || msg instanceof LabReply;
  }

  /** True for a lab's reply whose field {@code ok} is false. */
  public static boolean isRejection(Record msg) {
    return msg instanceof LabReply reply && reply.isRejection();
  }

  /** Formats a server's reply: {@code done}, {@code retry}, or the value that was read. */
  public static String outcome(Record msg) {
    if (msg instanceof GetReply get) {
      return get.result() == KvResult.DONE ? quoted(get.value()) : resultName(get.result());
    } else if (msg instanceof PutReply put) {
      return resultName(put.result());
    } else if (msg instanceof LabReply reply && reply.own()) {
      return FieldLabel.of(reply).orElseThrow().text();
    } else if (msg instanceof LabReply reply) {
      if (reply.isRejection() && !RecordLabels.hasRejectionLabel(reply.body())) {
        return "rejected" + rejectionNumbers(reply.body());
      }
      List<String> fields = visibleFields(reply.body());
      return RecordLabels.label(reply.body())
          .orElseGet(() -> fields.isEmpty() ? "done" : String.join(", ", fields));
    }
    return resultName(((AppendReply) msg).result());
  }

  /** Formats the positive numbers that a rejection gives as its reason: {@code (term 11)}. */
  private static String rejectionNumbers(Value.Struct body) {
    String numbers =
        body.fields().stream()
            .filter(field ->
                field.value() instanceof Value.Scalar s
                    && s.boxed() instanceof Number n
                    && n.longValue() > 0)
            .map(field -> field.name() + " " + field.value())
            .collect(Collectors.joining(", "));
    return numbers.isEmpty() ? "" : " (" + numbers + ")";
  }

  /** Formats an application's call to a client: {@code append(k, "a")}. */
  public static String call(Invoke call) {
    // A call stores its first string as the key, but a sole argument may be a value: write("a").
    boolean hasKey = call.arguments().size() > 1 || call.op().equals("get");
    String key = hasKey ? call.key() : "";
    return Stream.concat(
            Stream.of(key).filter(text -> !text.isEmpty()).map(StoreText::formatKey),
            call.arguments().stream().skip(key.isEmpty() ? 0 : 1).map(Brief::of))
        .collect(Collectors.joining(", ", call.op() + "(", ")"));
  }

  private static String resultName(KvResult result) {
    return result.name().toLowerCase(Locale.ROOT);
  }

  private static String quoted(@Nullable String text) {
    return text == null ? "null" : Brief.of(new Value.Text(text));
  }

  /** Formats a key, in quotation marks only if it contains a space. */
  private static String formatKey(String key) {
    String quoted = Brief.of(new Value.Text(key));
    return key.contains(" ") ? quoted : quoted.substring(1, quoted.length() - 1);
  }
}
