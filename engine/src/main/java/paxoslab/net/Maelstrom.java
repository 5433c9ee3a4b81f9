package paxoslab.net;

import com.google.gson.JsonElement;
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
 * Runs one server as a Maelstrom node for the workload {@code lin-kv}. Messages are lines of JSON
 * on standard input and output, and Maelstrom is the network. Its clients' requests become
 * operations of the student's client.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md">The protocol</a>
 */
public final class Maelstrom implements Reactor.Transport {
  private static final int NOT_SUPPORTED = 10;
  private static final int UNAVAILABLE = 11;
  private static final int NO_SUCH_KEY = 20;

  private final PrintWriter out;
  private final PrintWriter log;
  private final String name;
  private final List<String> nodes = new ArrayList<>();
  private final Reactor reactor;

  /**
   * Replies to init before compiling, because Maelstrom waits only ten seconds, and several nodes
   * compiling in parallel may take longer.
   */
  private Maelstrom(
      JsonObject message, Supplier<Solution> solution, PrintWriter out, PrintWriter log) {
    JsonObject init = message.getAsJsonObject("body");
    this.out = out;
    this.log = log;
    this.name = init.get("node_id").getAsString();
    init.getAsJsonArray("node_ids").forEach(id -> nodes.add(id.getAsString()));
    answer(message, "init_ok", null);
    int node = nodes.indexOf(name);
    long begun = System.nanoTime();
    this.reactor =
        new Reactor(
            solution.get(),
            new Incarnation(nodes.size(), true, node, node, new SecureRandom().nextLong()),
            turn -> {},
            () -> (System.nanoTime() - begun) / 1000,
            this);
  }

  /**
   * Serves until the student's code fails, and returns the failure; or until Maelstrom disconnects.
   *
   * @param solution compiles the student's code, after the reply to init
   * @param log receives all output that isn't a message
   * @param gone called when the input ends
   */
  public static Optional<Effect.Fault> serve(
      Supplier<Solution> solution,
      BufferedReader in,
      PrintWriter out,
      PrintWriter log,
      Runnable gone)
      throws IOException {
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      JsonObject message = message(line, log);
      if (message != null && type(message).equals("init")) {
        Maelstrom node = new Maelstrom(message, solution, out, log);
        Links.inBackground("maelstrom", () -> node.listen(in, gone));
        return Optional.of(node.reactor.run());
      }
      log.println("before Maelstrom's init: " + line);
    }
    return Optional.empty();
  }

  private static @Nullable JsonObject message(String line, PrintWriter log) {
    try {
      JsonObject message = JsonParser.parseString(line).getAsJsonObject();
      type(message);
      return message;
    } catch (JsonParseException | IllegalStateException | NullPointerException e) {
      log.println("no message of Maelstrom: " + line);
      return null;
    }
  }

  private static String type(JsonObject message) {
    return message.getAsJsonObject("body").get("type").getAsString();
  }

  private void listen(BufferedReader in, Runnable gone) {
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        JsonObject message = message(line, log);
        if (message != null) {
          receive(message);
        }
      }
    } catch (IOException e) {
      log.println("Maelstrom can't be heard any more: " + e.getMessage());
    }
    gone.run();
  }

  private void receive(JsonObject message) throws IOException {
    JsonObject body = message.getAsJsonObject("body");
    switch (type(message)) {
      case "read" ->
          operate(
              message,
              Stimulus.Op.GET,
              null,
              read -> {
                // A store returns an empty string for a missing key.
                if (read.isEmpty()) {
                  refuse(message, NO_SUCH_KEY, "nobody has written this key");
                } else {
                  answer(message, "read_ok", JsonParser.parseString(read));
                }
              });
      case "write" ->
          operate(
              message,
              Stimulus.Op.PUT,
              body.get("value").toString(),
              done -> answer(message, "write_ok", null));
      default -> {
        if (body.has("letter")) {
          byte[] envelope = Base64.getDecoder().decode(body.get("letter").getAsString());
          reactor.receive(Envelope.CODEC.of(envelope));
        } else {
          refuse(message, NOT_SUPPORTED, "the lab's store knows no " + type(message));
        }
      }
    }
  }

  private void operate(
      JsonObject message, Stimulus.Op op, @Nullable String value, Consumer<String> answering) {
    String key = message.getAsJsonObject("body").get("key").toString();
    Optional<CompletableFuture<String>> answer = reactor.operate(op, key, value);
    if (answer.isEmpty()) {
      refuse(message, UNAVAILABLE, Reactor.MOST_CLIENTS + " requests wait here already");
    } else {
      answer.get().thenAccept(answering);
    }
  }

  // ---- to the network ----

  @Override
  public void send(int to, Envelope envelope) {
    JsonObject body = new JsonObject();
    // Maelstrom's diagrams show the type.
    body.addProperty("type", envelope.type());
    body.addProperty("letter", Base64.getEncoder().encodeToString(Envelope.CODEC.bytes(envelope)));
    send(nodes.get(to), body);
  }

  private void answer(JsonObject message, String type, @Nullable JsonElement value) {
    JsonObject body = new JsonObject();
    body.addProperty("type", type);
    if (value != null) {
      body.add("value", value);
    }
    reply(message, body);
  }

  private void refuse(JsonObject message, int code, String text) {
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
    message.addProperty("src", name);
    message.addProperty("dest", to);
    message.add("body", body);
    synchronized (out) {
      out.println(message);
    }
  }
}
