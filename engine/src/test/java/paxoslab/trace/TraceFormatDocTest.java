package paxoslab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import paxoslab.trace.Header.ScenarioSpan;

/** Holds docs/formats/trace.md against the code. */
class TraceFormatDocTest {
  private static final Pattern KIND_HEADING = Pattern.compile("### `([a-z-]+)`");
  private static final Pattern FIELD_ROW = Pattern.compile("\\| `(\\w+)` \\|.*");
  private static final Pattern NAME = Pattern.compile("`([\\w-]+)`");

  private final List<String> lines = read();

  @Test
  void tablesListExactlyTheKindsAndFieldsThatAreWritten() {
    assertThat(documentedFields()).isEqualTo(writtenFields());
  }

  @Test
  void headerTableListsExactlyTheFieldsThatAreWritten() {
    Header all =
        Samples.header()
            .with(new Header.Omitted(1, true, 1))
            .withScenarios(List.of(new ScenarioSpan("Title", 1, 2)));
    JsonObject header = parse(LineEncoder.full().header(all).toString());

    assertThat(rows("## The header", FIELD_ROW)).containsExactlyElementsOf(header.keySet());
  }

  @Test
  void messageTableListsExactlyTheComponents() {
    Map<String, Set<String>> expected = new LinkedHashMap<>();
    for (Record message : Samples.messages()) {
      String name = message.getClass().getSimpleName();
      expected.put(name, new LinkedHashSet<>(Samples.components(message)));
    }

    assertThat(firstTable("## Messages")).isEqualTo(expected);
  }

  @Test
  void wholeTraceIsReadAndWrittenTheSame() throws IOException {
    String text = String.join("\n", examples("```json").get(0)) + "\n";

    assertThat(again(text)).isEqualTo(text);
  }

  @Test
  void everyExampleIsReadAndWrittenTheSame() throws IOException {
    List<List<String>> blocks = examples("```json");
    // Of the version that knows every kind.
    String header = LineEncoder.full().header(Samples.everything().header()) + "\n";
    Set<String> kinds = new LinkedHashSet<>();
    for (List<String> block : blocks.subList(1, blocks.size())) {
      for (String line : block) {
        String text = header + eventsBefore(parse(line)) + line + "\n";
        assertThat(again(text)).isEqualTo(text);
        kinds.add(parse(line).get("kind").getAsString());
      }
    }

    assertThat(kinds).isEqualTo(writtenFields().keySet());
  }

  @Test
  void everyValueIsReadAndWrittenTheSame() throws IOException {
    List<String> values = examples("```json value").get(0);
    String header = LineEncoder.full().header(Samples.header()) + "\n";
    for (String value : values) {
      String call =
          "{\"id\":0,\"t\":0,\"kind\":\"call\",\"peer\":0,\"op\":\"start\",\"seq\":1,\"value\":";
      String text = header + call + value + "}\n";
      assertThat(again(text)).isEqualTo(text);
    }
  }

  @Test
  void shivizPatternIsTheCode() {
    assertThat(section("## ShiViz")).contains(ShivizLog.PATTERN);
  }

  /** Fills the gap before an example, so that the reader keeps its id. */
  private static String eventsBefore(JsonObject example) {
    StringBuilder events = new StringBuilder();
    int count = example.has("id") ? example.get("id").getAsInt() : 0;
    for (int id = 0; id < count; id++) {
      events.append(LineEncoder.full().event(new TraceEvent.Heal(id, 0))).append('\n');
    }
    return events.toString();
  }

  private static String again(String text) throws IOException {
    TraceCollector all = new TraceCollector();
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    assertThat(TraceReader.read("example", new ByteArrayInputStream(bytes), all)).isEmpty();
    return Samples.text(all.trace());
  }

  /** Kind to fields, from the tables. */
  private Map<String, Set<String>> documentedFields() {
    Map<String, Set<String>> result = firstTable("## Events");
    for (String line : lines) {
      Matcher heading = KIND_HEADING.matcher(line);
      if (heading.matches()) {
        result.put(heading.group(1), new LinkedHashSet<>(rows(line, FIELD_ROW)));
      }
    }
    return result;
  }

  /** Each name in the first column of a section's first table, to the names in the second. */
  private Map<String, Set<String>> firstTable(String heading) {
    Map<String, Set<String>> result = new LinkedHashMap<>();
    section(heading).stream()
        .dropWhile(line -> !line.startsWith("| `"))
        .takeWhile(line -> line.startsWith("| `"))
        .map(row -> row.split("\\|"))
        .forEach(cells -> names(cells[1]).forEach(name -> result.put(name, names(cells[2]))));
    return result;
  }

  private static Set<String> names(String cell) {
    return new LinkedHashSet<>(NAME.matcher(cell).results().map(name -> name.group(1)).toList());
  }

  /** Kind to fields, from what the writer makes of every kind of line with everything in it. */
  private static Map<String, Set<String>> writtenFields() {
    Map<String, Set<String>> result = new LinkedHashMap<>();
    List<String> common = List.of("id", "t", "kind");
    // These are not among the samples, whose hash must stay the same.
    Stream<String> withOptionalFields =
        Stream.of(
                new TraceEvent.NodeNote(0, 0, 1, "has a fault", false),
                new TraceEvent.Log(0, 0, 1, "a claim", "leader", Samples.X, -1, null))
            .map(event -> String.valueOf(LineEncoder.full().event(event)));
    Stream.concat(Samples.text(Samples.everything()).lines().skip(1), withOptionalFields)
        .map(TraceFormatDocTest::parse)
        .forEach(line -> {
          Set<String> fields = new LinkedHashSet<>(line.keySet());
          fields.removeAll(common);
          fields.removeAll(messageFields(line));
          String kind = line.get("kind").getAsString();
          result.computeIfAbsent(kind, k -> new LinkedHashSet<>()).addAll(fields);
        });
    return result;
  }

  private static Set<String> messageFields(JsonObject line) {
    Set<String> fields = new LinkedHashSet<>();
    if (line.has("msg")) {
      String name = line.get("msg").getAsString();
      Samples.messages().stream()
          .filter(message -> message.getClass().getSimpleName().equals(name))
          .forEach(message -> fields.addAll(Samples.components(message)));
    }
    return fields;
  }

  private static JsonObject parse(String line) {
    return JsonParser.parseString(line).getAsJsonObject();
  }

  private List<String> rows(String heading, Pattern row) {
    List<String> result = new ArrayList<>();
    for (String line : section(heading)) {
      Matcher matcher = row.matcher(line);
      if (matcher.matches()) {
        result.add(matcher.group(1));
      }
    }
    return result;
  }

  /** The lines below a heading, up to the next one. */
  private List<String> section(String heading) {
    int start = lines.indexOf(heading) + 1;
    assertThat(start).as(heading).isPositive();
    int end = start;
    while (end < lines.size() && !lines.get(end).startsWith("#")) {
      end++;
    }
    return lines.subList(start, end);
  }

  private List<List<String>> examples(String fence) {
    List<List<String>> result = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).equals(fence)) {
        int end = i + 1 + lines.subList(i + 1, lines.size()).indexOf("```");
        result.add(lines.subList(i + 1, end));
      }
    }
    assertThat(result).as(fence).isNotEmpty();
    return result;
  }

  private static List<String> read() {
    Path page = Path.of(System.getProperty("lab.root", ".."), "docs", "formats", "trace.md");
    try {
      return Files.readAllLines(page);
    } catch (IOException e) {
      throw new IllegalStateException("cannot read " + page, e);
    }
  }
}
