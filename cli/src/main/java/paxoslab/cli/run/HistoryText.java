package paxoslab.cli.run;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Locale;
import org.apache.commons.lang3.StringUtils;
import paxoslab.cli.common.Json;
import paxoslab.history.History;
import paxoslab.history.HistoryVerdict;
import paxoslab.history.HistoryVerdict.Tally;
import paxoslab.history.KeyValueStore;
import paxoslab.history.KeyVerdict;
import paxoslab.history.KeyVerdict.NotLinearizable;
import paxoslab.history.KeyVerdict.Unknown;
import paxoslab.history.Operation;
import paxoslab.history.OperationText;
import paxoslab.report.Palette;
import paxoslab.trace.ValueEncoder;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.wire.Value;

/**
 * Formats the linearizability verdict on a history of client operations, as text or JSON. For each
 * failure it lists a few conflicting operations, marks the one whose result fits no order, and
 * shows the operations that could be linearized before it.
 */
record HistoryText(History history) {
  private static final String INDENT = "        ";
  private static final int MAX_PREFIX_SHOWN = 5;

  /** A search that ran out of budget may leave thousands of operations in a proof. */
  private static final int MAX_PROOF_SHOWN = 40;

  /** A paragraph for each key that failed or wasn't decided. */
  String details(HistoryVerdict verdict, Palette palette) {
    StringBuilder out = new StringBuilder();
    for (KeyVerdict key : verdict.keys()) {
      if (key instanceof NotLinearizable failure) {
        out.append('\n').append(palette.bad("not linearizable")).append(keyLabel(failure));
        appendFailure(out, failure);
      } else if (key instanceof Unknown unknown) {
        out.append('\n').append(palette.bad("unknown")).append(keyLabel(unknown));
        out.append('\n').append(INDENT).append(unknown.reason()).append('\n');
      }
    }
    return out.toString();
  }

  private String keyLabel(KeyVerdict key) {
    return hasKeys() ? "  key " + OperationText.value(key.key()) : "";
  }

  /**
   * True for a key-value store, whose keys are checked separately. Any other service is checked as
   * a whole.
   */
  private boolean hasKeys() {
    return history.model() == KeyValueStore.MODEL;
  }

  private static void appendFailure(StringBuilder out, NotLinearizable failure) {
    List<Operation> conflicting = failure.subHistory();
    out.append('\n').append(INDENT).append(failure.text()).append('\n').append(INDENT);
    if (conflicting.size() > 1) {
      out.append(conflicting.size())
          .append(" operations can't be linearized, regardless of the others");
      out.append(failure.minimal() ? ":\n" : "; the set may not be minimal:\n").append(INDENT);
    }
    if (conflicting.size() > MAX_PROOF_SHOWN) {
      out.append("  (the last %d; --json lists all)\n".formatted(MAX_PROOF_SHOWN)).append(INDENT);
      conflicting = conflicting.subList(conflicting.size() - MAX_PROOF_SHOWN, conflicting.size());
    }
    int width =
        conflicting.stream().mapToInt(operation -> interval(operation).length()).max().orElse(0);
    for (Operation operation : conflicting) {
      boolean hasWrongResult = operation.equals(failure.wrongOperation());
      String time = StringUtils.rightPad(interval(operation), width);
      out.append(hasWrongResult ? "* " : "  ")
          .append(time)
          .append("  ")
          .append(describe(operation));
      out.append(hasWrongResult ? "  fits nowhere\n" : "\n").append(INDENT);
    }
    appendLinearizablePrefix(out, failure.prefix());
  }

  private static void appendLinearizablePrefix(StringBuilder out, List<Operation> prefix) {
    if (prefix.isEmpty()) {
      out.append("Nothing took effect before it.\n");
      return;
    }
    int skipped = Math.max(0, prefix.size() - MAX_PREFIX_SHOWN);
    out.append(Phrases.count(prefix.size(), "operation"));
    out.append(" before it ").append(prefix.size() == 1 ? "fits:\n" : "fit, in this order");
    if (prefix.size() > 1) {
      out.append(skipped > 0 ? "; the last of them:\n" : ":\n");
    }
    for (Operation operation : prefix.subList(skipped, prefix.size())) {
      out.append(INDENT).append("  ").append(describe(operation)).append('\n');
    }
  }

  private static String interval(Operation operation) {
    return VirtualTime.formatExact(operation.invoked())
        + " – "
        + (operation.isPending() ? "no result" : VirtualTime.formatExact(operation.completed()));
  }

  private static String describe(Operation operation) {
    String result =
        operation.answer() == null ? "" : " = " + OperationText.value(operation.answer());
    return "c" + operation.client() + "  " + OperationText.call(operation) + result;
  }

  /** The line with the verdict. */
  String summary(Tally tally) {
    String operations = Phrases.count(history.operations().size(), "operation");
    String text = outcome(tally) + operations + " of " + Phrases.count(clientCount(), "client");
    if (tally.outcome() == HistoryVerdict.Outcome.LINEARIZABLE && hasKeys()) {
      text += " on " + Phrases.count(tally.keys(), "key");
    }
    if (pendingCount() > 0) {
      text += String.format(Locale.ROOT, ", %,d without a result", pendingCount());
    }
    return text + '\n';
  }

  private String outcome(Tally tally) {
    int keys = tally.keys();
    int unknown = tally.unknown();
    return switch (tally.outcome()) {
      case LINEARIZABLE -> "linearizable: ";
      case NOT_LINEARIZABLE ->
          "not linearizable: "
              + shareOfKeys(tally.failed(), keys)
              + (unknown == 0 ? "" : ", and " + unknown + " not decided")
              + (hasKeys() ? "; " : "");
      case UNKNOWN ->
          "unknown, neither a pass nor a failure: "
              + (hasKeys() ? shareOfKeys(unknown, keys) + " not decided; " : "");
    };
  }

  /** Returns text such as "2 of 5 keys", or no text if the history has no keys. */
  private String shareOfKeys(int number, int keys) {
    return hasKeys() ? number + " of " + Phrases.count(keys, "key") : "";
  }

  private long pendingCount() {
    return history.operations().stream().filter(Operation::isPending).count();
  }

  private long clientCount() {
    return history.operations().stream().mapToInt(Operation::client).distinct().count();
  }

  /** The verdict in the format of {@code docs/formats/history.md}. */
  String json(HistoryVerdict verdict, String file) {
    JsonObject document = Json.document("paxoslab-linearizability");
    document.addProperty("history", file);
    document.addProperty(
        "verdict", verdict.outcome().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    document.addProperty("operations", history.operations().size());
    document.addProperty("pending", pendingCount());
    document.addProperty("clients", clientCount());
    document.addProperty("keys", verdict.keys().size());
    document.add("failures", Json.array(verdict.failures(), this::json));
    document.add("unknown", Json.array(verdict.unknowns(), HistoryText::json));
    return Json.text(document);
  }

  private static JsonObject json(Unknown unknown) {
    JsonObject object = new JsonObject();
    object.addProperty("key", unknown.key());
    object.addProperty("reason", unknown.reason());
    return object;
  }

  private JsonObject json(NotLinearizable failure) {
    JsonObject object = new JsonObject();
    object.addProperty("key", failure.key());
    object.addProperty("text", failure.text());
    object.add("misfit", json(failure.wrongOperation()));
    object.add("subHistory", Json.array(failure.subHistory(), this::json));
    object.addProperty("minimal", failure.minimal());
    object.add("prefix", Json.array(failure.prefix(), this::json));
    return object;
  }

  private JsonObject json(Operation operation) {
    JsonObject object = new JsonObject();
    object.addProperty("client", operation.client());
    object.addProperty("op", operation.op());
    if (hasKeys()) {
      object.addProperty("key", operation.key());
      object.addProperty("value", KeyValueStore.text(operation));
    } else {
      JsonArray arguments = new JsonArray();
      operation.arguments().forEach(argument -> arguments.add(json(argument)));
      object.add("arguments", arguments);
      object.add("answer", operation.answer() == null ? null : json(operation.answer()));
    }
    object.addProperty("invoked", operation.invoked());
    if (!operation.isPending()) {
      object.addProperty("completed", operation.completed());
    }
    return object;
  }

  /** Encodes a value as history files do. */
  private static JsonElement json(Value value) {
    return value instanceof Value.Scalar scalar && scalar.boxed() instanceof Number number
        ? new JsonPrimitive(number)
        : JsonParser.parseString(ValueEncoder.json(value));
  }
}
