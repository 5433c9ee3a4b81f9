package paxoslab.visualizer.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.trace.Trace;
import paxoslab.visualizer.playback.file.TraceFile;

/** Runs in which a shard moves and a group makes a mistake, after one that was recorded. */
public final class ShardRuns {
  private static final String ENTRY =
      "{\"type\":\"Shard$Entry\",\"fields\":{\"key\":\"a\",\"value\":\"1\"}}";

  private ShardRuns() {}

  /** A server that is behind hands over a shard which another one has handed over. */
  public static Trace olderCopy(Path folder) throws IOException {
    List<String> lines = recorded();
    List<String> events = new ArrayList<>();
    for (int i = 0; !lines.get(i).startsWith("{\"id\":440,"); i++) {
      events.add(lines.get(i));
    }
    events.stream()
        .filter(line -> line.startsWith("{\"id\":370,"))
        .map(line -> line.replace("\"id\":370,\"t\":500000", "\"id\":440,\"t\":600000"))
        .map(line -> line.replace("\"rpc\":42,\"from\":5", "\"rpc\":999,\"from\":4"))
        .map(line -> line.replace("\"a\",\"value\":\"1\"", "\"a\",\"value\":\"\""))
        .toList()
        .forEach(events::add);
    lines.stream()
        .filter(line -> line.contains("\"rule\":\"table-goes-along\""))
        .map(line -> line.replace("370", "440").replace("\"peer\":5", "\"peer\":4"))
        .forEach(events::add);
    return read(events, folder);
  }

  /** A server hands over a shard without its key, and nobody has answered that yet. */
  public static Trace emptyCopy(Path folder) throws IOException {
    List<String> lines = recorded();
    List<String> events = new ArrayList<>();
    for (int i = 0; !lines.get(i).startsWith("{\"id\":371,"); i++) {
      events.add(lines.get(i).replace(ENTRY, ""));
    }
    lines.stream().filter(line -> line.contains("\"table-goes-along\"")).forEach(events::add);
    return read(events, folder);
  }

  /** The next owner of a shard answers as if it held nothing, and nobody had asked it again. */
  public static Trace withoutKeys(Path folder) throws IOException {
    String again = ".*\"(id|send)\":611[,}].*";
    List<String> events =
        new ArrayList<>(
            recorded().stream()
                .filter(line -> !line.contains("finding") && !line.matches(again))
                .map(line -> line.replace("\"value\":\"11\"", "\"value\":\"\""))
                .toList());
    events.add(
        "{\"kind\":\"finding\",\"rule\":\"linearizable\",\"severity\":\"hard\",\"at\":712,"
            + "\"peer\":10,\"text\":\"get(a) returned nothing.\",\"evidence\":[60,712]}");
    return read(events, folder);
  }

  /** A group does its part of a swap for another one, and then hands over the swap's first key. */
  public static Trace halfASwap(Path folder) throws IOException {
    String number = "{\"type\":\"int\",\"value\":%s}";
    String id = "\"clientId\":%s,\"opId\":%s,".formatted(number, number.formatted(1));
    String asks = "\"msg\":{\"type\":\"%s\",\"fields\":{" + id + "%s}}";
    String says = "\"msg\":{\"type\":\"StoreReply\",\"fields\":{\"ok\":true,\"value\":\"%s\"}}";
    String shard = "{\"type\":\"Shard\",\"fields\":{\"number\":" + number.formatted(0) + "}}";
    String gives =
        "\"msg\":{\"type\":\"GiveArgs\",\"fields\":{\"config\":%s,\"from\":%s,\"to\":%s,"
                .formatted(number.formatted(1), number.formatted(1), number.formatted(2))
            + "\"shards\":{\"type\":\"list\",\"items\":[%s]}}}".formatted(shard);
    String takes = "\"msg\":{\"type\":\"GiveReply\",\"fields\":{\"ok\":true}}";
    return read(
        numbered(
            law(
                "hard",
                "g1 handed over shard 0 without c0's half-done swap(a, b): g1 changed b,"
                    + " g1 gave a away, and c1's get(a) returned \\\"\\\".",
                "[5,8,16]"),
            "\"call\",\"peer\":9,\"op\":\"swap\",\"seq\":0,\"key\":\"a\",\"value\":\"b\"",
            "\"send\",\"rpc\":1,\"from\":9,\"to\":6,\"cause\":0,"
                + asks.formatted("SwapArgs", 0, "\"key\":\"a\",\"other\":\"b\""),
            "\"deliver\",\"rpc\":1,\"from\":9,\"to\":6,\"send\":1",
            "\"send\",\"rpc\":2,\"from\":6,\"to\":3,\"cause\":2,"
                + asks.formatted("PartArgs", 0, "\"key\":\"b\",\"value\":\"1\""),
            "\"deliver\",\"rpc\":2,\"from\":6,\"to\":3,\"send\":3",
            "\"reply\",\"rpc\":2,\"from\":3,\"to\":6,\"cause\":4," + says.formatted("2"),
            "\"call\",\"peer\":10,\"op\":\"get\",\"seq\":0,\"key\":\"b\"",
            "\"result\",\"peer\":10,\"op\":\"get\",\"seq\":0,\"value\":\"1\",\"cause\":6",
            "\"send\",\"rpc\":4,\"from\":3,\"to\":6,\"cause\":4," + gives,
            "\"deliver\",\"rpc\":4,\"from\":3,\"to\":6,\"send\":8",
            "\"reply\",\"rpc\":4,\"from\":6,\"to\":3,\"cause\":9," + takes,
            "\"call\",\"peer\":10,\"op\":\"get\",\"seq\":1,\"key\":\"a\"",
            "\"send\",\"rpc\":3,\"from\":10,\"to\":6,\"cause\":11,"
                + asks.formatted("GetArgs", 1, "\"key\":\"a\""),
            "\"deliver\",\"rpc\":3,\"from\":10,\"to\":6,\"send\":12",
            "\"reply\",\"rpc\":3,\"from\":6,\"to\":10,\"cause\":13," + says.formatted(""),
            "\"deliver-reply\",\"rpc\":3,\"from\":6,\"to\":10,\"send\":14",
            "\"result\",\"peer\":10,\"op\":\"get\",\"seq\":1,\"value\":\"\",\"cause\":15"),
        folder);
  }

  /** One server of a group gets a shard, and another one refuses a client that asks for a key. */
  public static Trace toldToOne(Path folder) throws IOException {
    String number = "{\"type\":\"int\",\"value\":%d}";
    String shard = "{\"type\":\"Shard\",\"fields\":{\"number\":" + number.formatted(0) + "}}";
    return read(
        numbered(
            law(
                "bound",
                "g2a took shard 0 without replicating it: only g2a has it, and g2b"
                    + " keeps rejecting c1's get(a).",
                "[2,6]"),
            "\"send\",\"rpc\":1,\"from\":3,\"to\":6,\"msg\":{\"type\":\"GiveArgs\",\"fields\":{"
                + "\"config\":%1$s,\"from\":%1$s,\"to\":%2$s,"
                    .formatted(number.formatted(1), number.formatted(2))
                + "\"shards\":{\"type\":\"list\",\"items\":["
                + shard
                + "]}}}",
            "\"deliver\",\"rpc\":1,\"from\":3,\"to\":6,\"send\":0",
            "\"reply\",\"rpc\":1,\"from\":6,\"to\":3,\"cause\":1,"
                + "\"msg\":{\"type\":\"GiveReply\",\"fields\":{\"ok\":true}}",
            "\"call\",\"peer\":10,\"op\":\"get\",\"seq\":0,\"key\":\"a\"",
            "\"send\",\"rpc\":2,\"from\":10,\"to\":7,\"cause\":3,"
                + "\"msg\":{\"type\":\"GetArgs\",\"fields\":{\"clientId\":%1$s,\"opId\":%1$s,"
                    .formatted(number.formatted(1))
                + "\"key\":\"a\"}}",
            "\"deliver\",\"rpc\":2,\"from\":10,\"to\":7,\"send\":4",
            "\"reply\",\"rpc\":2,\"from\":7,\"to\":10,\"cause\":5,"
                + "\"msg\":{\"type\":\"StoreReply\",\"fields\":{\"ok\":false,\"value\":\"\"}}"),
        folder);
  }

  /** A group acknowledges put(a, "1"), answers a get with one value, and hands over another. */
  public static Trace readAndHandedOver(String read, String handed, Path folder)
      throws IOException {
    String number = "{\"type\":\"int\",\"value\":%s}";
    String id = "\"clientId\":%s,\"opId\":%s,".formatted(number, number.formatted(1));
    String asks = "\"msg\":{\"type\":\"%s\",\"fields\":{" + id + "\"key\":\"a\"%s}}";
    String says = "\"msg\":{\"type\":\"StoreReply\",\"fields\":{\"ok\":true,\"value\":\"%s\"}}";
    String shard =
        "{\"type\":\"Shard\",\"fields\":{\"number\":%s,\"entries\":{\"type\":\"list\",\"items\":[%s]}}}"
            .formatted(number.formatted(0), ENTRY.replace("1", handed));
    return read(
        numbered(
            law("hard", "Something else is wrong with c0's put(a, \\\"1\\\").", "[3,14]"),
            "\"call\",\"peer\":9,\"op\":\"put\",\"seq\":0,\"key\":\"a\",\"value\":\"1\"",
            "\"send\",\"rpc\":1,\"from\":9,\"to\":3,\"cause\":0,"
                + asks.formatted("PutArgs", 0, ",\"value\":\"1\""),
            "\"deliver\",\"rpc\":1,\"from\":9,\"to\":3,\"send\":1",
            "\"reply\",\"rpc\":1,\"from\":3,\"to\":9,\"cause\":2," + says.formatted(""),
            "\"deliver-reply\",\"rpc\":1,\"from\":3,\"to\":9,\"send\":3",
            "\"result\",\"peer\":9,\"op\":\"put\",\"seq\":0,\"cause\":4",
            "\"call\",\"peer\":10,\"op\":\"get\",\"seq\":0,\"key\":\"a\"",
            "\"send\",\"rpc\":2,\"from\":10,\"to\":3,\"cause\":6,"
                + asks.formatted("GetArgs", 1, ""),
            "\"deliver\",\"rpc\":2,\"from\":10,\"to\":3,\"send\":7",
            "\"reply\",\"rpc\":2,\"from\":3,\"to\":10,\"cause\":8," + says.formatted(read),
            "\"deliver-reply\",\"rpc\":2,\"from\":3,\"to\":10,\"send\":9",
            "\"result\",\"peer\":10,\"op\":\"get\",\"seq\":0,\"value\":\"%s\",\"cause\":10"
                .formatted(read),
            "\"send\",\"rpc\":3,\"from\":3,\"to\":6,\"msg\":{\"type\":\"GiveArgs\",\"fields\":{"
                + "\"config\":%1$s,\"from\":%1$s,\"to\":%2$s,"
                    .formatted(number.formatted(1), number.formatted(2))
                + "\"shards\":{\"type\":\"list\",\"items\":[%s]}}}".formatted(shard),
            "\"deliver\",\"rpc\":3,\"from\":3,\"to\":6,\"send\":12",
            "\"reply\",\"rpc\":3,\"from\":6,\"to\":3,\"cause\":13,"
                + "\"msg\":{\"type\":\"GiveReply\",\"fields\":{\"ok\":true}}"),
        folder);
  }

  /** A group answers append(a, "1"), and then another client's append(a, "2"). */
  public static Trace twoAppends(Path folder) throws IOException {
    String call = "\"call\",\"peer\":%d,\"op\":\"append\",\"seq\":0,\"key\":\"a\",\"value\":\"%d\"";
    String result = "\"result\",\"peer\":9,\"op\":\"append\",\"seq\":0,\"cause\":0";
    String asks =
        "\"msg\":{\"type\":\"AppendArgs\",\"fields\":{\"clientId\":{\"type\":\"int\",\"value\":%d},"
            + "\"opId\":{\"type\":\"int\",\"value\":1},\"key\":\"a\",\"value\":\"%d\"}}";
    String says = "\"msg\":{\"type\":\"StoreReply\",\"fields\":{\"ok\":true,\"value\":\"\"}}";
    return read(
        numbered(
            law("hard", "Something else is wrong.", "[3,8]"),
            call.formatted(9, 1),
            "\"send\",\"rpc\":1,\"from\":9,\"to\":3,\"cause\":0," + asks.formatted(0, 1),
            "\"deliver\",\"rpc\":1,\"from\":9,\"to\":3,\"send\":1",
            "\"reply\",\"rpc\":1,\"from\":3,\"to\":9,\"cause\":2," + says,
            result,
            call.formatted(10, 2),
            "\"send\",\"rpc\":2,\"from\":10,\"to\":3,\"cause\":5," + asks.formatted(1, 2),
            "\"deliver\",\"rpc\":2,\"from\":10,\"to\":3,\"send\":6",
            "\"reply\",\"rpc\":2,\"from\":3,\"to\":10,\"cause\":7," + says,
            "\"heal\""),
        folder);
  }

  /** The breach of a law that shows at the last of some events. */
  private static String law(String severity, String text, String marks) {
    return ("{\"kind\":\"finding\",\"rule\":\"own\",\"severity\":\"%s\",\"at\":%s,\"peer\":3,"
            + "\"text\":\"%s\",\"evidence\":%s,\"marks\":%4$s,\"law\":\"A law.\",\"question\":\"\"}")
        .formatted(severity, marks.replaceAll(".*,|]", ""), text, marks);
  }

  /** The recorded run's header with other events, which get their numbers and times. */
  private static List<String> numbered(String finding, String... events) throws IOException {
    List<String> lines = new ArrayList<>(recorded().subList(0, 1));
    for (String event : events) {
      int next = lines.size() - 1;
      lines.add("{\"id\":%d,\"t\":%d,\"kind\":%s}".formatted(next, 1000 * next, event));
    }
    lines.add(finding);
    return lines;
  }

  private static List<String> recorded() throws IOException {
    Labs.tryLoad("shards", ProjectRoot.ofProcess());
    return Files.readAllLines(
        ProjectRoot.ofProcess().resolve("labs/shards/gallery/append-twice.jsonl"));
  }

  private static Trace read(List<String> events, Path folder) throws IOException {
    return TraceFile.open(Files.write(folder.resolve("run.jsonl"), events)).trace();
  }
}
