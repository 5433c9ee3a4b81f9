package paxoslab.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceReader;

/** The laws of the sharded store. Nodes 3 to 5 are group 1, 6 to 8 group 2, and 9 is c0. */
class ShardLawsTest {
  private static final String RECORD = "{\"type\":\"%s\",\"fields\":{%s}}";
  private static final String NUMBER = "\"%s\":{\"type\":\"int\",\"value\":%d}";
  private static final String LIST = "\"%s\":{\"type\":\"list\",\"items\":[%s]}";
  private static final String MESSAGE = "\"rpc\":%d,\"from\":%d,\"to\":%d,";

  private static final String APPEND =
      RECORD.formatted(
          "AppendArgs",
          NUMBER.formatted("clientId", 0)
              + ","
              + NUMBER.formatted("opId", 1)
              + ",\"key\":\"a\",\"value\":\"1\"");

  private static final String CONFIG =
      RECORD.formatted(
          "Config",
          NUMBER.formatted("number", 1)
              + ","
              + LIST.formatted("groups", "")
              + ","
              + LIST.formatted("owners", "{\"type\":\"int\",\"value\":2}"));

  private static final String TAKEN = RECORD.formatted("GiveReply", "\"ok\":true");
  private static final String DONE = RECORD.formatted("StoreReply", "\"ok\":true,\"value\":\"\"");

  /** One of two groups hands shard 0 to the other one. */
  private static String give(int config, int from, String entries) {
    String shard =
        String.join(
            ",",
            NUMBER.formatted("number", 0),
            LIST.formatted("entries", entries),
            LIST.formatted("finished", ""),
            LIST.formatted("open", ""));
    return RECORD.formatted(
        "GiveArgs",
        String.join(
            ",",
            NUMBER.formatted("config", config),
            NUMBER.formatted("from", from),
            NUMBER.formatted("to", 3 - from),
            LIST.formatted("shards", RECORD.formatted("Shard", shard))));
  }

  @TempDir Path folder;

  /** The report's sentence if g1b hands over a copy that lacks a write, and g1a has this log. */
  private String report(String... log) throws IOException {
    List<String> events = new ArrayList<>();
    String query = RECORD.formatted("QueryArgs", NUMBER.formatted("number", 1));
    String answer = RECORD.formatted("QueryReply", "\"config\":" + CONFIG);
    events.add("\"send\"," + MESSAGE.formatted(0, 3, 0) + "\"msg\":" + query);
    events.add("\"deliver\"," + MESSAGE.formatted(0, 3, 0) + "\"send\":0");
    events.add("\"reply\"," + MESSAGE.formatted(0, 0, 3) + "\"cause\":1,\"msg\":" + answer);
    events.add("\"deliver-reply\"," + MESSAGE.formatted(0, 0, 3) + "\"send\":2");
    events.add("\"send\"," + MESSAGE.formatted(1, 9, 3) + "\"msg\":" + APPEND);
    events.add("\"deliver\"," + MESSAGE.formatted(1, 9, 3) + "\"send\":4");
    for (int seq = 0; seq < log.length; seq++) {
      String chosen = "\"result\",\"peer\":3,\"op\":\"status\",\"seq\":%d,\"fate\":\"chosen\"";
      events.add(chosen.formatted(seq) + ",\"cause\":5,\"value\":" + log[seq]);
    }
    events.add("\"reply\"," + MESSAGE.formatted(1, 3, 9) + "\"cause\":5,\"msg\":" + DONE);
    events.add("\"send\"," + MESSAGE.formatted(2, 4, 6) + "\"msg\":" + give(1, 1, ""));
    List<Finding> findings = findings(events);
    assertThat(findings).hasSize(1);
    return findings.getFirst().text();
  }

  private List<Finding> findings(List<String> events) throws IOException {
    List<String> lines = new ArrayList<>();
    Path recorded = ProjectRoot.ofProcess().resolve("labs/shards/gallery/append-twice.jsonl");
    lines.add(Files.readAllLines(recorded).getFirst());
    for (int id = 0; id < events.size(); id++) {
      lines.add("{\"id\":%d,\"t\":%d,\"kind\":%s}".formatted(id, 1000 * id, events.get(id)));
    }
    Trace run = TraceReader.read(Files.write(folder.resolve("run.jsonl"), lines)).trace();
    List<Finding> findings = new ArrayList<>();
    InstalledLab lab = Labs.find("shards", ProjectRoot.ofProcess());
    run.events().forEach(lab.checks(run.header(), findings::add));
    return findings;
  }

  /** Adds a request that arrives, and its reply unless that is "". */
  private static void call(List<String> events, int from, int to, String request, String reply) {
    int send = events.size();
    events.add("\"send\"," + MESSAGE.formatted(send, from, to) + "\"msg\":" + request);
    events.add("\"deliver\"," + MESSAGE.formatted(send, from, to) + "\"send\":" + send);
    if (!reply.isEmpty()) {
      String cause = "\"cause\":%d,\"msg\":".formatted(send + 1);
      events.add("\"reply\"," + MESSAGE.formatted(send, to, from) + cause + reply);
    }
  }

  @Test
  void aServerThatWritesToAShardAfterItsLogGaveItAwayIsBlamed() throws IOException {
    assertThat(report(CONFIG, APPEND)).contains("it follows configuration 1 in the group's log");
  }

  @Test
  void serverMayFinishOperationsLoggedBeforeTheNewConfiguration() throws IOException {
    assertThat(report(APPEND, CONFIG)).doesNotContain("follows").contains("g1a had acknowledged");
    assertThat(report(APPEND)).doesNotContain("follows");
  }

  @Test
  void groupMayServeAReturnedShardBeforeAcknowledgingIt() throws IOException {
    List<String> gone = new ArrayList<>();
    call(gone, 3, 6, give(1, 1, ""), TAKEN);
    List<String> back = new ArrayList<>(gone);
    call(back, 6, 3, give(2, 2, ""), "");
    call(back, 9, 4, APPEND, DONE);
    call(gone, 9, 4, APPEND, DONE);

    assertThat(findings(back)).isEmpty();
    assertThat(findings(gone)).extracting(Finding::ruleId).containsExactly("former-owner");
  }

  @Test
  void aValueThatAnotherClientMayHaveReplacedIsNotCalledMissing() throws IOException {
    List<String> kept = new ArrayList<>();
    call(kept, 9, 3, APPEND, DONE);
    List<String> replaced = new ArrayList<>(kept);
    String put = APPEND.replace("AppendArgs", "PutArgs").replace("\"value\":0", "\"value\":1");
    call(replaced, 10, 3, put, "");
    call(kept, 4, 6, give(1, 1, ""), "");
    call(replaced, 4, 6, give(1, 1, ""), "");

    assertThat(findings(kept)).extracting(Finding::ruleId).containsExactly("latest-copy");
    assertThat(findings(replaced)).extracting(Finding::ruleId).containsExactly("table-goes-along");
  }

  @Test
  void aValueThatItsOwnClientSwappedAwayIsNotCalledMissing() throws IOException {
    List<String> events = new ArrayList<>();
    call(events, 9, 3, APPEND, DONE);
    String swap =
        APPEND
            .replace("AppendArgs", "SwapArgs")
            .replace("\"value\":1", "\"value\":2")
            .replace("\"value\":\"1\"", "\"other\":\"b\"");
    call(events, 9, 3, swap, DONE);
    call(events, 4, 6, give(1, 1, ""), "");

    assertThat(findings(events)).extracting(Finding::ruleId).containsExactly("table-goes-along");
  }

  @Test
  void aServerThatLagsMayRepeatAnEarlierHandOver() throws IOException {
    List<String> repeated = new ArrayList<>();
    String entry = RECORD.formatted("Shard$Entry", "\"key\":\"a\",\"value\":\"1\"");
    call(repeated, 6, 3, give(2, 2, entry), TAKEN);
    List<String> later = new ArrayList<>(repeated);
    call(repeated, 4, 6, give(1, 1, ""), "");
    call(later, 4, 6, give(3, 1, ""), "");

    assertThat(findings(repeated)).isEmpty();
    assertThat(findings(later)).extracting(Finding::ruleId).containsExactly("keys-arrive");
  }
}
