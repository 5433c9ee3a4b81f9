package paxoslab.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.net.CorrectStore;
import paxoslab.net.MaelstromNode;

/**
 * Runs the store as Maelstrom nodes. The test acts as Maelstrom's network, using its public
 * protocol.
 */
class MaelstromTest {
  private static final int PATIENCE_SECONDS = 60;

  private final Map<String, Process> nodes = new LinkedHashMap<>();
  private final Map<String, Writer> inputs = new LinkedHashMap<>();
  private final BlockingQueue<JsonObject> answers = new LinkedBlockingQueue<>();
  private int lastId;
  @TempDir private Path directory;

  @AfterEach
  void stop() throws IOException, InterruptedException {
    for (Writer input : inputs.values()) {
      input.close();
    }
    for (Process node : nodes.values()) {
      assertThat(node.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)).as("ends with input").isTrue();
    }
  }

  @Tag("ci")
  @Test
  void singleNodeRepliesAsTheWorkloadSpecifies() throws Exception {
    start("n0");

    assertThat(ask("n0", "{\"type\": \"read\", \"key\": 7}").get("code").getAsInt()).isEqualTo(20);
    inputs.get("n0").write("no message\n");
    assertThat(type(ask("n0", "{\"type\": \"write\", \"key\": 7, \"value\": [1]}")))
        .isEqualTo("write_ok");
    assertThat(ask("n0", "{\"type\": \"read\", \"key\": 7}").get("value")).hasToString("[1]");
    String cas = "{\"type\": \"cas\", \"key\": %d, \"from\": %s, \"to\": %s}";
    assertThat(ask("n0", cas.formatted(7, "1", "2")).get("code")).hasToString("22");
    assertThat(ask("n0", cas.formatted(8, "1", "2")).get("code")).hasToString("20");
    assertThat(ask("n0", "{\"type\": \"read\", \"key\": 8}").get("code")).hasToString("20");
    assertThat(type(ask("n0", cas.formatted(7, "[1]", "\"a\\nb\"")))).isEqualTo("cas_ok");
    assertThat(type(ask("n0", cas.formatted(7, "\"a\\nb\"", "[1]")))).isEqualTo("cas_ok");
    assertThat(ask("n0", "{\"type\": \"txn\"}").get("code")).hasToString("10");
    String malformed =
        """
        {"type": "write", "key": 7}
        {"type": "write", "value": 7}
        {"type": "read"}
        {"type": "cas", "key": 7, "to": 1}
        {"key": 7}
        {"type": {}}
        {"type": "PrepareArgs", "letter": "?"}
        {"type": "PrepareArgs", "letter": "AAAA"}
        {"type": "PrepareArgs", "letter": []}
        {"type": "write", "key": 7, "value": "%s"}
        """
            .formatted("x".repeat(5_000_000));
    for (String body : malformed.lines().toList()) {
      assertThat(ask("n0", body).get("code")).as("%.50s", body).hasToString("12");
    }
    inputs.get("n0").write("{\"body\": {\"type\": \"cas\"}}\n");
    assertThat(ask("n0", "{\"type\": \"read\", \"key\": 7}").get("value")).hasToString("[1]");
  }

  @Test
  void requestsBeforeAValidInitGetErrorsAndRepliesGetNothing() throws IOException {
    StringWriter out = new StringWriter();
    String input =
        """
        {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1}}
        {"src":"c0","dest":"n0","body":{"type":"init","msg_id":2,"node_id":"n0","node_ids":["n1"]}}
        {"src":"c0","dest":"n0","body":{"type":"init","msg_id":3,"node_id":"n0","node_ids":[{}]}}
        {"src":"c0","dest":"n0","body":7}
        [1]
        {"src":"n1","dest":"n0","body":{"type":"error","code":12}}
        {"src":"c0","dest":"n0","body":{"type":"read","msg_id":4,"key":1}}
        """;

    MaelstromNode.serve(
        () -> {
          throw new AssertionError("no init was valid");
        },
        new BufferedReader(new StringReader(input)),
        new PrintWriter(out, true),
        new PrintWriter(new StringWriter()),
        () -> {});

    assertThat(out.toString().lines())
        .map(line -> JsonParser.parseString(line).getAsJsonObject().getAsJsonObject("body"))
        .map(body -> body.get("in_reply_to") + ": " + body.get("code"))
        .containsExactly("1: 12", "2: 12", "3: 12", "null: 12", "4: 11");
  }

  @Test
  void firstReplyIsSentBeforeTheSolutionIsCompiled() {
    StringWriter out = new StringWriter();
    String init =
        "{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"msg_id\":1,"
            + "\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}}";

    assertThatThrownBy(() ->
            MaelstromNode.serve(
                () -> {
                  throw new IllegalStateException("compiling after " + out);
                },
                new BufferedReader(new StringReader(init)),
                new PrintWriter(out, true),
                new PrintWriter(new StringWriter()),
                () -> {}))
        .hasMessageContaining("compiling after {\"src\":\"n0\",\"dest\":\"c0\"")
        .hasMessageContaining("\"type\":\"init_ok\",\"in_reply_to\":1");
  }

  @Test
  @Tag("ci")
  void threeNodesAgreeAcrossMaelstromsNetwork() throws Exception {
    start("n0", "n1", "n2");

    for (int value = 0; value < 20; value++) {
      String write = "{\"type\": \"write\", \"key\": 1, \"value\": %d}".formatted(value);
      assertThat(type(ask("n" + value % 3, write))).isEqualTo("write_ok");
      JsonObject read = ask("n" + (value + 1) % 3, "{\"type\": \"read\", \"key\": 1}");
      assertThat(read.get("value").getAsInt()).isEqualTo(value);
    }

    for (String node : nodes.keySet()) {
      post(node, "{\"type\": \"cas\", \"key\": 1, \"from\": 19, \"to\": \"%s\"}".formatted(node));
    }
    List<String> outcomes = new ArrayList<>();
    for (int i = 0; i < nodes.size(); i++) {
      JsonObject answer = answers.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
      assertThat(answer).isNotNull();
      outcomes.add(answer.has("code") ? answer.get("code").toString() : type(answer));
    }
    assertThat(outcomes).as("concurrent attempts").containsExactlyInAnyOrder("cas_ok", "22", "22");
  }

  private static String type(JsonObject body) {
    return body.get("type").getAsString();
  }

  private void start(String... names) throws Exception {
    Path store = CorrectStore.in(directory.resolve("store"));
    JsonArray all = new JsonArray();
    for (String name : names) {
      all.add(name);
      Process node =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:+UseSerialGC",
                  "-XX:TieredStopAtLevel=1",
                  "-Dlab.root=" + directory,
                  "-cp",
                  System.getProperty("java.class.path"),
                  Main.class.getName(),
                  "run",
                  "--maelstrom",
                  "--no-sandbox",
                  "--solution",
                  store.toString())
              .directory(directory.toFile())
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      nodes.put(name, node);
      inputs.put(name, node.outputWriter(StandardCharsets.UTF_8));
    }
    nodes.forEach((_, node) -> new Thread(() -> route(node)).start());
    for (String name : names) {
      JsonObject init = new JsonObject();
      init.addProperty("type", "init");
      init.addProperty("node_id", name);
      init.add("node_ids", all);
      assertThat(type(ask(name, init.toString()))).isEqualTo("init_ok");
    }
  }

  /** Forwards a node's messages to the other nodes, and its replies to this test's client. */
  private void route(Process from) {
    try (BufferedReader out = from.inputReader(StandardCharsets.UTF_8)) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        JsonObject message = JsonParser.parseString(line).getAsJsonObject();
        Writer to = inputs.get(message.get("dest").getAsString());
        if (to == null) {
          answers.add(message.getAsJsonObject("body"));
        } else {
          send(to, message);
        }
      }
    } catch (IOException _) {
      // The node, or the one that it spoke to, has ended with its input.
    }
  }

  private static void send(Writer to, JsonObject message) throws IOException {
    synchronized (to) {
      to.write(message + "\n");
      to.flush();
    }
  }

  private void post(String node, String text) throws IOException {
    JsonObject body = JsonParser.parseString(text).getAsJsonObject();
    body.addProperty("msg_id", ++lastId);
    JsonObject message = new JsonObject();
    message.addProperty("src", "c1");
    message.addProperty("dest", node);
    message.add("body", body);
    send(inputs.get(node), message);
  }

  private JsonObject ask(String node, String text) throws Exception {
    post(node, text);
    JsonObject answer = answers.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
    assertThat(answer).as("an answer of " + node).isNotNull();
    assertThat(answer.get("in_reply_to").getAsInt()).isEqualTo(lastId);
    return answer;
  }
}
