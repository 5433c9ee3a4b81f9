package paxoslab.net;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.net.Http.Answer;
import paxoslab.wire.Value;

/**
 * A server's HTTP API. For a store, PUT, GET and POST on a key become operations of the student's
 * client, whose result is the response. For peers without a store, POST starts an instance, and GET
 * returns its status.
 */
record HttpApi(Reactor reactor, boolean store, int port, long timeoutMillis) {
  /** The longest value. Longer ones would exceed the RPC timeout, and be resent repeatedly. */
  static final int MOST_BYTES = 64 << 10;

  private static final int LONGEST_KEY = 1_000;
  private static final int LONGEST_SILENCE_MILLIS = 10_000;
  private static final int MAX_THREADS = 4 * Reactor.MOST_CLIENTS;
  private static final Pattern INSTANCE = Pattern.compile("/paxos/(\\d{1,9})");
  private static final Pattern NO_ESCAPE = Pattern.compile("%(?![0-9a-fA-F]{2}).{0,2}");
  private static final Pattern HERE =
      Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

  /**
   * Starts listening, and returns the port.
   *
   * @param port 0 for any free one
   * @param timeoutMillis how long a request waits for the student's client
   * @throws java.net.BindException if the port is taken
   */
  @SuppressWarnings("resource") // open until the process ends
  static int open(Reactor reactor, boolean store, int port, long timeoutMillis) throws IOException {
    ServerSocket listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
    HttpApi front = new HttpApi(reactor, store, listener.getLocalPort(), timeoutMillis);
    ExecutorService threads =
        Executors.newFixedThreadPool(
            MAX_THREADS,
            work -> {
              Thread thread = new Thread(work, "paxoslab-http");
              thread.setDaemon(true);
              return thread;
            });
    Links.inBackground(
        "http",
        () -> {
          while (!listener.isClosed()) {
            try {
              Socket client = listener.accept();
              threads.execute(() -> front.handle(client));
            } catch (IOException e) {
              // That client is gone; keep accepting others.
            }
          }
        });
    return listener.getLocalPort();
  }

  private void handle(Socket client) {
    try (client) {
      client.setSoTimeout(LONGEST_SILENCE_MILLIS);
      InputStream in = new BufferedInputStream(client.getInputStream());
      OutputStream out = client.getOutputStream();
      Answer answer;
      boolean head = false;
      try {
        Http.Request request = Http.read(in, out, MOST_BYTES);
        head = request.method().equals("HEAD");
        answer = answer(request);
      } catch (ProtocolException e) {
        answer = sentence(400, String.valueOf(e.getMessage()));
      }
      Http.write(out, answer, head);
    } catch (IOException e) {
      // The client didn't wait for its response.
    }
  }

  private Answer answer(Http.Request request) {
    // A web page can request any name that resolves to this machine, but can't forge this header.
    if (!HERE.matcher(request.host()).matches()) {
      return sentence(403, "this server answers to localhost only, not to " + request.host());
    } else if (request.body().isEmpty()) {
      return sentence(413, "a value may have 64 KB");
    }
    String value;
    try {
      value = text(request.body().get());
    } catch (CharacterCodingException e) {
      return sentence(400, "a value is text in UTF-8; this one is not");
    }
    String target = request.target().replaceFirst("^https?://[^/]*", "");
    if (target.contains("?")) {
      return sentence(400, "a key has no query; if the question mark belongs to it, write %3F");
    }
    Matcher wrong = NO_ESCAPE.matcher(target);
    if (wrong.find()) {
      return sentence(400, "a % in a key is written %25; this one has " + wrong.group());
    }
    String path;
    try {
      path = text(unescaped(target));
    } catch (CharacterCodingException e) {
      return sentence(400, "a key is text in UTF-8; this one is not");
    }
    // A request for the headers alone.
    String method = request.method().equals("HEAD") ? "GET" : request.method();
    return store ? operate(method, path, value) : agree(method, path, value);
  }

  private static byte[] unescaped(String target) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int i = 0; i < target.length(); i++) {
      if (target.charAt(i) == '%') {
        bytes.write(Integer.parseInt(target.substring(i + 1, i + 3), 16));
        i += 2;
      } else {
        bytes.write(target.charAt(i));
      }
    }
    return bytes.toByteArray();
  }

  private static String text(byte[] bytes) throws CharacterCodingException {
    return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
  }

  private static Answer sentence(int status, String text) {
    return new Answer(status, text + "\n");
  }

  // ---- a store ----

  private Answer operate(String method, String path, String value) {
    String key = path.startsWith("/") ? path.substring(1) : "";
    if (key.isEmpty()) {
      return sentence(400, "name a key, as in " + address("greeting"));
    } else if (key.length() > LONGEST_KEY) {
      return sentence(400, "a key may have 1000 characters");
    } else if (value.isEmpty() && (method.equals("PUT") || method.equals("POST"))) {
      // A store can't distinguish an empty value from a missing one.
      return sentence(
          400,
          "an empty value can't be stored; give one, as in curl -X %s -d hello %s"
              .formatted(method, address("greeting")));
    }
    return switch (method) {
      case "GET" ->
          // A store returns an empty string for a missing key.
          operate(
              Stimulus.Op.GET,
              key,
              null,
              read -> read.isEmpty() ? sentence(404, "no value") : new Answer(200, read));
      case "PUT" -> operate(Stimulus.Op.PUT, key, value, done -> sentence(200, "ok"));
      case "POST" -> operate(Stimulus.Op.APPEND, key, value, done -> sentence(200, "ok"));
      default -> sentence(405, "a store knows GET, HEAD, PUT, and POST, which appends");
    };
  }

  private String address(String path) {
    return "localhost:" + port + "/" + path;
  }

  private Answer operate(
      Stimulus.Op op, String key, @Nullable String value, Function<String, Answer> toResponse) {
    String full = Reactor.MOST_CLIENTS + " requests wait here already; try again later";
    return reactor
        .operate(op, key, value)
        .map(answer -> await(answer, toResponse))
        .orElseGet(() -> sentence(503, full));
  }

  private <T> Answer await(CompletableFuture<T> answer, Function<T, Answer> toResponse) {
    try {
      return toResponse.apply(answer.get(timeoutMillis, TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      String text =
          "no reply for %d s: is a majority alive, and connected to this"
              + " server?\nThe operation may still take effect.";
      return sentence(504, text.formatted(timeoutMillis / 1000));
    } catch (InterruptedException | ExecutionException e) {
      Thread.currentThread().interrupt();
      return sentence(503, "this server is stopping");
    }
  }

  // ---- peers without a store ----

  private Answer agree(String method, String path, String value) {
    Matcher instance = INSTANCE.matcher(path);
    if (!instance.matches()) {
      return sentence(
          400, "these are peers without a store; name an instance, as in " + address("paxos/0"));
    }
    int seq = Integer.parseInt(instance.group(1));
    return switch (method) {
      case "GET" -> await(reactor.status(seq), HttpApi::fate);
      case "POST" -> {
        reactor.start(seq, value);
        yield sentence(202, "started");
      }
      default -> sentence(405, "an instance knows POST, which starts it, and GET");
    };
  }

  private static Answer fate(Effect.StatusIs status) {
    String value =
        status.fate() == Fate.CHOSEN && status.value() instanceof Value.Text text
            ? " " + text.text()
            : "";
    return sentence(200, status.fate() + value);
  }
}
