package paxoslab.net;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.solution.Solution;

/**
 * Runs one server of a student's key-value store as a node of Maelstrom, Jepsen's test harness, for
 * the workload {@code lin-kv}.
 *
 * <p>Maelstrom is the network, and messages are lines of JSON on standard input and output. Its
 * clients' read and write requests become get and put operations of the student's client. Messages
 * between the student's nodes travel in binary form, encoded as Base64 in a JSON field.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md">The protocol</a>
 */
public final class MaelstromNode implements Reactor.Transport {
  // Maelstrom's error codes.
  private static final int NOT_SUPPORTED = 10;
  private static final int UNAVAILABLE = 11;
  private static final int NO_SUCH_KEY = 20;

  /** The JSON field that holds a message between the student's nodes. */
  private static final String ENVELOPE_FIELD = "letter";

  private final PrintWriter out;
  private final PrintWriter log;
  private final String nodeId;
  private final List<String> nodeIds = new ArrayList<>();
  private final Reactor reactor;

  /**
   * Replies to init before compiling, because Maelstrom waits only ten seconds, and several nodes
   * compiling in parallel may take longer.
   */
  private MaelstromNode(
      JsonObject message, Supplier<Solution> solution, PrintWriter out, PrintWriter log) {
    JsonObject init = message.getAsJsonObject("body");
    this.out = out;
    this.log = log;
    this.nodeId = init.get("node_id").getAsString();
    init.getAsJsonArray("node_ids").forEach(id -> nodeIds.add(id.getAsString()));
    replyOk(message, "init_ok");
    int node = nodeIds.indexOf(nodeId);
    long startNanos = System.nanoTime();
    this.reactor =
        new Reactor(
            solution.get(),
            new Incarnation(
                nodeIds.size(),
                /* store= */ true,
                node,
                /* number= */ node,
                new SecureRandom().nextLong()),
            entry -> {}, // Nothing is logged to disk.
            () -> (System.nanoTime() - startNanos) / 1000,
            this);
  }

  /**
   * Waits for Maelstrom's init message, and then serves until the student's code fails.
   *
   * @param solution compiles the student's code, after the reply to init
   * @param log receives all output that isn't a message
   * @param onInputEnd called on another thread if the input ends after init
   * @return the failure; empty if the input ended before init
   */
  public static Optional<Effect.Fault> serve(
      Supplier<Solution> solution,
      BufferedReader in,
      PrintWriter out,
      PrintWriter log,
      Runnable onInputEnd)
      throws IOException {
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      JsonObject message = parseMessage(line, log);
      if (message != null && type(message).equals("init")) {
        MaelstromNode node = new MaelstromNode(message, solution, out, log);
        ServerLinks.startDaemon("maelstrom", () -> node.listen(in, onInputEnd));
        return Optional.of(node.reactor.run());
      }
      log.println("before Maelstrom's init: " + line);
    }
    return Optional.empty();
  }

  /** Parses a line. If it is no valid message, logs it and returns null. */
  private static @Nullable JsonObject parseMessage(String line, PrintWriter log) {
    try {
      JsonObject message = JsonParser.parseString(line).getAsJsonObject();
      type(message); // Throws if the message has no body or no type.
      return message;
    } catch (JsonParseException | IllegalStateException | NullPointerException e) {
      log.println("no message of Maelstrom: " + line);
      return null;
    }
  }

  private static String type(JsonObject message) {
    return message.getAsJsonObject("body").get("type").getAsString();
  }

  private void listen(BufferedReader in, Runnable onInputEnd) {
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        JsonObject message = parseMessage(line, log);
        if (message != null) {
          receive(message);
        }
      }
    } catch (IOException e) {
      log.println("Maelstrom can't be heard any more: " + e.getMessage());
    }
    onInputEnd.run();
  }

  private void receive(JsonObject message) throws IOException {
    JsonObject body = message.getAsJsonObject("body");
    switch (type(message)) {
      case "read" ->
          execute(
              message, Stimulus.Op.GET, /* value= */ null, stored -> replyToRead(message, stored));
      case "write" ->
          execute(
              message,
              Stimulus.Op.PUT,
              body.get("value").toString(),
              unused -> replyOk(message, "write_ok"));
      default -> {
        if (body.has(ENVELOPE_FIELD)) {
          byte[] envelope = Base64.getDecoder().decode(body.get(ENVELOPE_FIELD).getAsString());
          reactor.receive(Envelope.CODEC.decode(envelope));
        } else {
          replyError(message, NOT_SUPPORTED, "the lab's store knows no " + type(message));
        }
      }
    }
  }

  /** Has the student's client execute an operation on the message's key, unless all are busy. */
  private void execute(
      JsonObject message, Stimulus.Op op, @Nullable String value, Consumer<String> onResult) {
    String key = message.getAsJsonObject("body").get("key").toString();
    Optional<CompletableFuture<String>> result = reactor.submit(op, key, value);
    if (result.isEmpty()) {
      replyError(message, UNAVAILABLE, Reactor.MAX_CLIENTS + " requests wait here already");
    } else {
      result.get().thenAccept(onResult);
    }
  }

  // ---- to the network ----

  @Override
  public void send(int to, Envelope envelope) {
    JsonObject body = new JsonObject();
    // Maelstrom's diagrams show the type.
    body.addProperty("type", envelope.type());
    body.addProperty(
        ENVELOPE_FIELD, Base64.getEncoder().encodeToString(Envelope.CODEC.encode(envelope)));
    send(nodeIds.get(to), body);
  }

  private void replyToRead(JsonObject message, String stored) {
    // A store returns an empty string for a missing key.
    if (stored.isEmpty()) {
      replyError(message, NO_SUCH_KEY, "nobody has written this key");
      return;
    }
    JsonObject body = new JsonObject();
    body.addProperty("type", "read_ok");
    body.add("value", JsonParser.parseString(stored));
    reply(message, body);
  }

  private void replyOk(JsonObject message, String type) {
    JsonObject body = new JsonObject();
    body.addProperty("type", type);
    reply(message, body);
  }

  private void replyError(JsonObject message, int code, String text) {
    JsonObject body = new JsonObject();
    body.addProperty("type", "error");
    body.addProperty("code", code);
    body.addProperty("text", text);
    reply(message, body);
  }

  private void reply(JsonObject message, JsonObject body) {
    body.add("in_reply_to", message.getAsJsonObject("body").get("msg_id"));
    send(message.get("src").getAsString(), body);
  }

  private void send(String to, JsonObject body) {
    JsonObject message = new JsonObject();
    message.addProperty("src", nodeId);
    message.addProperty("dest", to);
    message.add("body", body);
    synchronized (out) {
      out.println(message);
    }
  }
}
