package paxoslab.trace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.trace.Header.ScenarioSpan;

/**
 * Converts the first line of a trace file into a {@link Header}. It is the inverse of {@link
 * LineEncoder#header}, and {@code docs/formats/trace.md} specifies the format.
 */
final class HeaderDecoder {
  // The oldest and newest versions of the format. Header names each for what it added.
  private static final int MIN_VERSION = Header.SIMULATED;
  private static final int MAX_VERSION = Header.DISKS;

  private HeaderDecoder() {}

  /**
   * Decodes a trace's first line. An unsupported format or version is reported before any other
   * error.
   */
  static Header readHeader(JsonValue line) throws TraceFormatException {
    int version = readSupportedVersion(line);
    Map<String, String> params = new LinkedHashMap<>();
    for (JsonValue param : line.get("params").fields()) {
      params.put(param.name(), param.string());
    }
    List<Header.Node> nodes = new ArrayList<>();
    for (JsonValue node : line.get("nodes").items()) {
      nodes.add(
          new Header.Node(
              node.requireObject().string("name"), node.requireObject().string("role")));
    }
    return new Header(
        line.string("scenario"),
        line.string("title"),
        line.longValue("seed"),
        params,
        nodes,
        line.stringOrNull("solution"),
        line.stringOrNull("solutionSha256"),
        line.longValue("rpcTimeoutMicros"),
        version,
        line.has("omitted")
            ? readOmitted(line.get("omitted").requireObject())
            : Header.Omitted.NOTHING,
        line.objects("scenarioSpans", HeaderDecoder::readScenarioSpan));
  }

  private static ScenarioSpan readScenarioSpan(JsonValue span) throws TraceFormatException {
    return new ScenarioSpan(
        span.string("title"),
        span.intOrDefault("from", 0),
        span.intOrDefault("to", ScenarioSpan.UNFINISHED));
  }

  private static int readSupportedVersion(JsonValue line) throws TraceFormatException {
    if (!line.isString("format") || !line.string("format").equals(LineEncoder.FORMAT)) {
      throw line.error(
          "format",
          "expected the header of a trace: {\"format\":\"%s\",\"version\":%d,…}"
              .formatted(LineEncoder.FORMAT, MIN_VERSION));
    }
    long version = line.longValue("version");
    if (version < MIN_VERSION || version > MAX_VERSION) {
      String remedy = version > MAX_VERSION ? "update Paxos Lab" : "record the run again";
      throw line.error(
          "version",
          "%d; this version of Paxos Lab reads versions %d to %d: %s"
              .formatted(version, MIN_VERSION, MAX_VERSION, remedy));
    }
    return (int) version;
  }

  /** Reads the header's account of what was left out to keep the file within its size limit. */
  private static Header.Omitted readOmitted(JsonValue omitted) throws TraceFormatException {
    return new Header.Omitted(
        omitted.longValue("limit"),
        omitted.isTrue("diskValues"),
        omitted.intOrDefault("events", 0));
  }

  /** Reads a later line's reference to one of the header's nodes. */
  static int readNodeIndex(JsonValue field, Header header) throws TraceFormatException {
    int node = field.intValue();
    int nodeCount = header.nodes().size();
    if (node < 0 || node >= nodeCount) {
      throw field.error("the header has " + nodeCount + " nodes, counted from 0; found " + node);
    }
    return node;
  }
}
