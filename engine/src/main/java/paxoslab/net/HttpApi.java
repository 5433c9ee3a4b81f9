package paxoslab.net;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.DecoderException;
import org.apache.commons.codec.net.PercentCodec;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.wire.Value;

/**
 * The HTTP interface of one server process in {@code ./lab run}. It validates each request, passes
 * it to the process's event loop, and responds in plain text. The routes depend on what the process
 * runs:
 *
 * <ul>
 *   <li>For a key-value store, GET, PUT and POST on {@code /<key>} call get, put and append on the
 *       student's client.
 *   <li>For a plain Paxos peer, POST on {@code /paxos/<seq>} proposes the body for that instance,
 *       and GET returns the instance's status.
 * </ul>
 *
 * @param reactor the event loop that runs the student's code
 * @param isStore true for a store's server, false for a plain Paxos peer
 * @param timeoutMillis how long a request waits for the student's code
 */
record HttpApi(Reactor reactor, boolean isStore, int port, long timeoutMillis) {
  /** The longest value. Longer ones would exceed the RPC timeout, and be resent repeatedly. */
  static final int MAX_VALUE_BYTES = 64 << 10;

  private static final int MAX_KEY_LENGTH = 1_000;
  private static final int NO_BODY = -1;
  private static final int MAX_THREADS = 4 * Reactor.MAX_CLIENTS;
  private static final Pattern INSTANCE_PATH = Pattern.compile("/paxos/(\\d{1,9})");

  private static final Pattern LOOPBACK_HOST =
      Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

  /**
   * Starts listening, and returns the port.
   *
   * @param port 0 for any free one
   * @param timeoutMillis how long a request waits for the student's client
   * @throws java.net.BindException if the port is taken
   */
  static int open(Reactor reactor, boolean isStore, int port, long timeoutMillis)
      throws IOException {
    HttpServer server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port), /* backlog= */ 0);
    HttpApi api = new HttpApi(reactor, isStore, server.getAddress().getPort(), timeoutMillis);
    server.createContext("/", api::handle);
    server.setExecutor(Executors.newFixedThreadPool(MAX_THREADS));
    server.start();
    return api.port;
  }

  private record Response(int status, String text) {}

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response = respond(exchange);
      byte[] text = response.text().getBytes(StandardCharsets.UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
      // Users kill servers, which would break a connection that a client keeps for later.
      exchange.getResponseHeaders().set("Connection", "close");
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.getResponseHeaders().set("Content-Length", String.valueOf(text.length));
        exchange.sendResponseHeaders(response.status(), NO_BODY);
      } else {
        exchange.sendResponseHeaders(response.status(), text.length);
        exchange.getResponseBody().write(text);
      }
    }
  }

  private Response respond(HttpExchange request) throws IOException {
    byte[] body = request.getRequestBody().readNBytes(MAX_VALUE_BYTES + 1);
    // A client that is still sending would miss the response.
    request.getRequestBody().transferTo(OutputStream.nullOutputStream());
    String host = Objects.toString(request.getRequestHeaders().getFirst("Host"), "");
    // Prevents DNS rebinding: a web page can point its own name at this machine, but it can't forge
    // the Host header.
    if (!LOOPBACK_HOST.matcher(host).matches()) {
      return lineResponse(403, "this server answers to localhost only, not to " + host);
    } else if (body.length > MAX_VALUE_BYTES) {
      return lineResponse(413, "a value may have 64 KB");
    }
    String value;
    try {
      value = decodeUtf8(body);
    } catch (CharacterCodingException _) {
      return lineResponse(400, "a value is text in UTF-8; this one is not");
    }
    // HTTP allows a whole URL as the target; reduce "http://localhost:8000/key" to "/key".
    String target = request.getRequestURI().toString().replaceFirst("^https?://[^/]*", "");
    if (target.contains("?")) {
      return lineResponse(400, "a key has no query; if the question mark belongs to it, write %3F");
    }
    String path;
    try {
      // The server has made one character of each byte. URI.getPath would accept invalid UTF-8.
      path = decodeUtf8(new PercentCodec().decode(target.getBytes(StandardCharsets.ISO_8859_1)));
    } catch (CharacterCodingException | DecoderException _) {
      return lineResponse(400, "a key is text in UTF-8; this one is not");
    }
    // HEAD is a GET whose response body is left out when it is written.
    String method = request.getRequestMethod().equals("HEAD") ? "GET" : request.getRequestMethod();
    return isStore ? respondAsStore(method, path, value) : respondAsPeer(method, path, value);
  }

  private static String decodeUtf8(byte[] bytes) throws CharacterCodingException {
    return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
  }

  private static Response lineResponse(int status, String text) {
    return new Response(status, text + "\n");
  }

  // ---- a store ----

  private Response respondAsStore(String method, String path, String value) {
    String key = path.startsWith("/") ? path.substring(1) : "";
    if (key.isEmpty()) {
      return lineResponse(400, "name a key, as in " + exampleUrl("greeting"));
    } else if (key.length() > MAX_KEY_LENGTH) {
      return lineResponse(400, "a key may have 1000 characters");
    } else if (value.isEmpty() && (method.equals("PUT") || method.equals("POST"))) {
      // A store can't distinguish an empty value from a missing one.
      return lineResponse(
          400,
          "an empty value can't be stored; give one, as in curl -X %s -d hello %s"
              .formatted(method, exampleUrl("greeting")));
    }
    return switch (method) {
      case "GET" ->
          // A store returns an empty string for a missing key.
          execute(
              Stimulus.Op.GET,
              key,
              /* value= */ null,
              stored ->
                  stored.isEmpty() ? lineResponse(404, "no value") : new Response(200, stored));
      case "PUT" -> execute(Stimulus.Op.PUT, key, value, _ -> lineResponse(200, "ok"));
      case "POST" -> execute(Stimulus.Op.APPEND, key, value, _ -> lineResponse(200, "ok"));
      default -> lineResponse(405, "a store knows GET, HEAD, PUT, and POST, which appends");
    };
  }

  private String exampleUrl(String path) {
    return "localhost:" + port + "/" + path;
  }

  /** Has the student's client execute an operation, and converts its result to a response. */
  private Response execute(
      Stimulus.Op op, String key, @Nullable String value, Function<String, Response> toResponse) {
    String busyMessage = Reactor.MAX_CLIENTS + " requests wait here already; try again later";
    return reactor
        .submit(op, key, value)
        .map(result -> await(result, toResponse))
        .orElseGet(() -> lineResponse(503, busyMessage));
  }

  private <T> Response await(CompletableFuture<T> result, Function<T, Response> toResponse) {
    try {
      return toResponse.apply(result.get(timeoutMillis, TimeUnit.MILLISECONDS));
    } catch (TimeoutException _) {
      String text =
          "no reply for %d s: is a majority alive, and connected to this"
              + " server?\nThe operation may still take effect.";
      return lineResponse(504, text.formatted(timeoutMillis / 1000));
    } catch (InterruptedException | ExecutionException _) {
      Thread.currentThread().interrupt();
      return lineResponse(503, "this server is stopping");
    }
  }

  // ---- peers without a store ----

  private Response respondAsPeer(String method, String path, String value) {
    Matcher instance = INSTANCE_PATH.matcher(path);
    if (!instance.matches()) {
      return lineResponse(
          400, "these are peers without a store; name an instance, as in " + exampleUrl("paxos/0"));
    }
    int seq = Integer.parseInt(instance.group(1));
    return switch (method) {
      case "GET" -> await(reactor.status(seq), HttpApi::statusResponse);
      case "POST" -> {
        reactor.start(seq, value);
        yield lineResponse(202, "started");
      }
      default -> lineResponse(405, "an instance knows POST, which starts it, and GET");
    };
  }

  private static Response statusResponse(Effect.StatusIs status) {
    String value =
        status.fate() == Fate.CHOSEN && status.value() instanceof Value.Text text
            ? " " + text.text()
            : "";
    return lineResponse(200, status.fate() + value);
  }
}
