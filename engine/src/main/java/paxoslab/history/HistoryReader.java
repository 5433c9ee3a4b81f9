package paxoslab.history;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import paxoslab.trace.JsonLines;
import paxoslab.trace.JsonValue;
import paxoslab.trace.TraceFormatException;
import paxoslab.util.Phrases;
import paxoslab.wire.Value;

/** Reads histories from files, compressed or not: {@code docs/formats/history.md}. */
public final class HistoryReader {
  /** The format's name in the header of a history. */
  public static final String FORMAT = "paxoslab-history";

  private static final int VERSION = 1;
  private static final String EXPECTED_HEADER =
      "expected the header of a history: {\"format\":\"" + FORMAT + "\",\"version\":1}";

  private HistoryReader() {}

  /** Reads the header: returns the lab whose operations follow, or "" for the key/value store. */
  public static String readLabName(JsonLines lines) throws IOException {
    lines.next();
    checkHeader(lines.line());
    return lines.line().has("lab") ? lines.line().string("lab") : "";
  }

  /**
   * Reads the operations of a store, after the header. A truncated file is rejected: a missing
   * operation would look like a wrong result.
   *
   * @throws TraceFormatException if a line is not an operation; names line and column
   */
  public static History readOperations(JsonLines lines) throws IOException {
    return readOperations(lines, KeyValueStore.MODEL, HistoryReader::readStoreOperation);
  }

  /**
   * Reads the operations of a lab that defines its own operations.
   *
   * @param client the interface of its clients
   */
  public static History readOperations(JsonLines lines, Model model, Class<?> client)
      throws IOException {
    return readOperations(lines, model, line -> readLabOperation(line, client));
  }

  private interface LineReader {
    Operation read(JsonValue line) throws TraceFormatException;
  }

  private static History readOperations(JsonLines lines, Model model, LineReader reader)
      throws IOException {
    List<Operation> operations = new ArrayList<>();
    History.ClientOrderValidator clients = new History.ClientOrderValidator();
    while (lines.next()) {
      Operation operation = reader.read(lines.line());
      try {
        clients.add(operation);
      } catch (IllegalArgumentException e) {
        throw lines.line().error("invoked", String.valueOf(e.getMessage()));
      }
      operations.add(operation);
    }
    return new History(model, operations);
  }

  private static void checkHeader(JsonValue line) throws TraceFormatException {
    if (!line.isString("format") || !line.string("format").equals(FORMAT)) {
      throw line.error("format", EXPECTED_HEADER);
    }
    long version = line.longValue("version");
    if (version != VERSION) {
      String remedy = version > VERSION ? "update Paxos Lab" : "record the history again";
      throw line.error(
          "version",
          version + "; this version of Paxos Lab reads version " + VERSION + ": " + remedy);
    }
  }

  private static Operation readStoreOperation(JsonValue line) throws TraceFormatException {
    List<KeyValueStore.Op> candidates = List.of(KeyValueStore.Op.values());
    KeyValueStore.Op op =
        findOperation(line, candidates, candidate -> candidate.name().toLowerCase(Locale.ROOT));
    int client = client(line);
    String key = line.string("key");
    long invoked = line.longValue("invoked");
    long completed = completed(line, invoked);
    boolean isPendingGet = op == KeyValueStore.Op.GET && completed == Operation.PENDING;
    if (isPendingGet && line.has("value")) {
      throw line.error("value", "a get that isn't completed has none; add \"completed\"");
    }
    String text = isPendingGet ? null : line.string("value");
    return KeyValueStore.operation(client, op, key, text, invoked, completed);
  }

  private static Operation readLabOperation(JsonValue line, Class<?> client)
      throws TraceFormatException {
    Method op = findOperation(line, List.of(client.getMethods()), Method::getName);
    Class<?>[] types = op.getParameterTypes();
    List<JsonValue> jsonArguments =
        line.has("arguments") ? line.get("arguments").items() : List.of();
    if (jsonArguments.size() != types.length) {
      throw line.error(
          "arguments",
          "%s takes %d, found %d".formatted(op.getName(), types.length, jsonArguments.size()));
    }
    List<Value> arguments = new ArrayList<>();
    for (int i = 0; i < types.length; i++) {
      arguments.add(jsonArguments.get(i).toValue(types[i]));
    }
    long invoked = line.longValue("invoked");
    long completed = completed(line, invoked);
    boolean hasResult = op.getReturnType() != void.class && completed != Operation.PENDING;
    Value answer = hasResult ? line.get("answer").toValue(op.getReturnType()) : null;
    return new Operation(
        client(line), op.getName(), Operation.NO_KEY, arguments, answer, invoked, completed);
  }

  private static int client(JsonValue line) throws TraceFormatException {
    long client = line.longValue("client");
    if (client < 0 || client > Integer.MAX_VALUE) {
      throw line.error("client", "expected a number from 0 to 2147483647, found " + client);
    }
    return (int) client;
  }

  private static long completed(JsonValue line, long invoked) throws TraceFormatException {
    long completed = line.has("completed") ? line.longValue("completed") : Operation.PENDING;
    if (completed < invoked) {
      throw line.error("completed", completed + " is before \"invoked\", " + invoked);
    }
    return completed;
  }

  /** The operation that a line names. */
  private static <T> T findOperation(JsonValue line, List<T> candidates, Function<T, String> name)
      throws TraceFormatException {
    String op = line.string("op");
    for (T candidate : candidates) {
      if (name.apply(candidate).equals(op)) {
        return candidate;
      }
    }
    List<String> names =
        candidates.stream().map(candidate -> '"' + name.apply(candidate) + '"').toList();
    throw line.error("op", "expected %s, found \"%s\"".formatted(Phrases.joinWithOr(names), op));
  }
}
