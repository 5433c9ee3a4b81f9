package paxoslab.net;

import static paxoslab.net.MaelstromMessage.newBody;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.net.MaelstromMessage.MalformedException;
import paxoslab.solution.Solution;
import paxoslab.util.Daemons;
import paxoslab.wire.Encoder;

/**
 * Runs one server of a student's key-value store as a node of Maelstrom, Jepsen's test harness, for
 * the workload {@code lin-kv}.
 *
 * <p>Maelstrom is the network, and messages are lines of JSON on standard input and output. Its
 * clients' requests become operations of the student's client on a {@link RegisterLog}. Messages
 * between the student's nodes travel in binary form, encoded as Base64 in a JSON field.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md">The protocol</a>
 */
public final class MaelstromNode implements Reactor.Transport {
  // Maelstrom's error codes.
  private static final int NOT_SUPPORTED = 10;
  private static final int UNAVAILABLE = 11;
  private static final int MALFORMED_REQUEST = 12;
  private static final int NO_SUCH_KEY = 20;
  private static final int PRECONDITION_FAILED = 22;

  /** Unlike the others, this error leaves open whether the request took effect. */
  private static final int CRASH = 13;

  /** The characters of a key and its value, which leave room for the rest of a message. */
  private static final int MAX_OPERATION_LENGTH = Encoder.MOST_LETTERS - 1_000;

  /** The JSON field that holds a message between the student's nodes. */
  private static final String ENVELOPE_FIELD = "letter";

  private final PrintWriter out;
  private final PrintWriter log;
  private final String nodeId;
  private final List<String> nodeIds;
  private final Reactor reactor;

  /**
   * Replies to init before compiling, because Maelstrom waits only ten seconds, and several nodes
   * compiling in parallel may take longer.
   */
  private MaelstromNode(
      MaelstromMessage init, Supplier<Solution> solution, PrintWriter out, PrintWriter log)
      throws MalformedException {
    this.out = out;
    this.log = log;
    this.nodeId = init.string("node_id");
    this.nodeIds = init.strings("node_ids");
    int node = nodeIds.indexOf(nodeId);
    if (node < 0 || Set.copyOf(nodeIds).size() < nodeIds.size()) {
      throw new MalformedException("node_ids must list each node once, including " + nodeId);
    }
    send(init.reply(nodeId, newBody("init_ok")));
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
            _ -> {}, // Nothing is logged to disk.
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
    for (var request = nextRequest(in, log); request != null; request = nextRequest(in, log)) {
      String self = Objects.requireNonNullElse(request.dest(), "unknown");
      try {
        if (request.string("type").equals("init")) {
          MaelstromNode node = new MaelstromNode(request, solution, out, log);
          Daemons.start("paxoslab-maelstrom", () -> node.listen(in, onInputEnd));
          return Optional.of(node.reactor.run());
        }
        out.println(request.error(self, UNAVAILABLE, "this node needs init first").toJson());
      } catch (MalformedException e) {
        out.println(request.error(self, MALFORMED_REQUEST, e.getMessage()).toJson());
      }
    }
    return Optional.empty();
  }

  /**
   * Reads the next request, or null at the end of the input. Other lines are only logged, because
   * two nodes that replied to each other's errors would never stop.
   */
  private static @Nullable MaelstromMessage nextRequest(BufferedReader in, PrintWriter log)
      throws IOException {
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      Optional<MaelstromMessage> message = MaelstromMessage.parse(line);
      if (message.isPresent() && !message.get().isReply()) {
        return message.get();
      }
      log.println("not a Maelstrom request: " + line);
    }
    return null;
  }

  private void listen(BufferedReader in, Runnable onInputEnd) {
    try {
      for (var request = nextRequest(in, log); request != null; request = nextRequest(in, log)) {
        try {
          receive(request);
        } catch (MalformedException e) {
          send(request.error(nodeId, MALFORMED_REQUEST, e.getMessage()));
        }
      }
    } catch (IOException e) {
      log.println("Maelstrom can't be heard any more: " + e.getMessage());
    }
    onInputEnd.run();
  }

  private void receive(MaelstromMessage message) throws MalformedException {
    String type = message.string("type");
    switch (type) {
      case "read" ->
          execute(
              message, Stimulus.Op.GET, /* value= */ null, stored -> replyToRead(message, stored));
      case "write" ->
          execute(
              message,
              Stimulus.Op.APPEND,
              RegisterLog.write(message.field("value")),
              _ -> send(message.reply(nodeId, newBody("write_ok"))));
      case "cas" -> compareAndSet(message);
      default -> {
        if (message.body().has(ENVELOPE_FIELD)) {
          reactor.receive(decodeEnvelope(message.string(ENVELOPE_FIELD)));
        } else {
          send(message.error(nodeId, NOT_SUPPORTED, "the lab's store knows no " + type));
        }
      }
    }
  }

  /** Appends the attempt, and then reads what came before it. */
  private void compareAndSet(MaelstromMessage message) throws MalformedException {
    String id = UUID.randomUUID().toString();
    String key = message.field("key").toString();
    execute(
        message,
        Stimulus.Op.APPEND,
        RegisterLog.compareAndSet(id, message.field("from"), message.field("to")),
        _ ->
            reactor
                .submit(Stimulus.Op.GET, key, /* value= */ null)
                .ifPresentOrElse(
                    result ->
                        result.thenAccept(stored ->
                            replyToCompareAndSet(message, new RegisterLog(stored).outcomeOf(id))),
                    () ->
                        send(
                            message.error(
                                nodeId, CRASH, "no client is free to read the outcome"))));
  }

  private void replyToCompareAndSet(MaelstromMessage message, RegisterLog.Outcome outcome) {
    send(
        switch (outcome) {
          case SET -> message.reply(nodeId, newBody("cas_ok"));
          case NO_VALUE -> message.error(nodeId, NO_SUCH_KEY, "nobody has written this key");
          case OTHER_VALUE ->
              message.error(nodeId, PRECONDITION_FAILED, "the key has another value");
          case MISSING -> message.error(nodeId, CRASH, "a get lacks an append that had completed");
        });
  }

  private Envelope decodeEnvelope(String base64) throws MalformedException {
    Envelope envelope;
    try {
      envelope = Envelope.CODEC.decode(Base64.getDecoder().decode(base64));
    } catch (IllegalArgumentException | IOException e) {
      throw new MalformedException(ENVELOPE_FIELD + " can't be decoded: " + e.getMessage());
    }
    int caller = envelope.call().node();
    boolean isMessage = envelope.isReply() || envelope.stimulus() instanceof Stimulus.Deliver;
    if (!isMessage || caller < 0 || caller >= nodeIds.size()) {
      throw new MalformedException(ENVELOPE_FIELD + " holds no message between these nodes");
    }
    return envelope;
  }

  /** Has the student's client execute an operation on the message's key, unless all are busy. */
  private void execute(
      MaelstromMessage message, Stimulus.Op op, @Nullable String value, Consumer<String> onResult)
      throws MalformedException {
    String key = message.field("key").toString();
    if (key.length() + (value == null ? 0 : value.length()) > MAX_OPERATION_LENGTH) {
      throw new MalformedException(
          "a key and its value may have at most " + MAX_OPERATION_LENGTH + " characters");
    }
    Optional<CompletableFuture<String>> result = reactor.submit(op, key, value);
    if (result.isEmpty()) {
      send(message.error(nodeId, UNAVAILABLE, Reactor.MAX_CLIENTS + " requests wait here already"));
    } else {
      result.get().thenAccept(onResult);
    }
  }

  private void replyToRead(MaelstromMessage message, String stored) {
    Optional<JsonElement> value = new RegisterLog(stored).value();
    if (value.isEmpty()) {
      send(message.error(nodeId, NO_SUCH_KEY, "nobody has written this key"));
      return;
    }
    JsonObject body = newBody("read_ok");
    body.add("value", value.get());
    send(message.reply(nodeId, body));
  }

  // ---- to the network ----

  @Override
  public void send(int to, Envelope envelope) {
    // Maelstrom's diagrams show the type.
    JsonObject body = newBody(envelope.type());
    body.addProperty(
        ENVELOPE_FIELD, Base64.getEncoder().encodeToString(Envelope.CODEC.encode(envelope)));
    send(new MaelstromMessage(nodeId, nodeIds.get(to), body));
  }

  private void send(MaelstromMessage message) {
    synchronized (out) {
      out.println(message.toJson());
    }
  }
}
