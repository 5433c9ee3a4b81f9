package paxoslab.visualizer.cluster;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import paxoslab.debug.DebugException;
import paxoslab.debug.DebugNotice;
import paxoslab.debug.Debugger;
import paxoslab.debug.NodeFields;
import paxoslab.debug.NodeTimeouts;
import paxoslab.debug.Recording;
import paxoslab.lab.Lab;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * The values of the Java fields in each node's code at every event of a run. The debugger reads
 * them by replaying the nodes, and decides which may be shown. A few fields are the columns of the
 * table beside the ring, and a node's card lists them all. Events are given by index, and nodes by
 * lane (their index).
 *
 * @param run null if the fields are missing
 * @param validEventCount the number of events for which the fields are valid
 */
public record RunFields(
    @Nullable Timeline run,
    List<Node> nodes,
    List<Column> columns,
    String whyMissing,
    int validEventCount) {
  /**
   * A lab declares a column as a field's selector, or as a heading followed by the selector in
   * braces.
   */
  private static final Pattern HEADING_AND_SELECTOR = Pattern.compile("(.*?) *\\{(.+)}");

  /** If the servers have no log, changing fields are added until there are this many columns. */
  private static final int MAX_AUTOMATIC_COLUMNS = 3;

  record Node(NodeFields fields, NodeTimeouts deadlines) {}

  record Column(String heading, String selector) {}

  /** No fields, for a reason that the cards show instead. */
  public static RunFields missing(String whyMissing) {
    return new RunFields(null, List.of(), List.of(), whyMissing, 0);
  }

  /** Replays every node. Too slow for the UI thread. */
  public static RunFields read(Timeline run, Debugger debugger) throws DebugException {
    RunIndex index = new RunIndex(run.trace().events());
    List<Node> nodes = new ArrayList<>();
    for (int lane = 0; lane < run.laneNames().size(); lane++) {
      Recording recording = debugger.record(lane);
      NodeFields fields = new NodeFields(recording);
      nodes.add(new Node(fields, new NodeTimeouts(recording, fields, index)));
    }
    return new RunFields(run, nodes, chooseColumns(run, nodes), "", run.size());
  }

  /**
   * Chooses the fields that the lab declares, if the servers have them. Without a log, other fields
   * that change during the run fill the remaining columns.
   */
  private static List<Column> chooseColumns(Timeline run, List<Node> nodes) {
    List<NodeFields> servers =
        run.peerLanes().stream().map(lane -> nodes.get(lane).fields()).toList();
    int lastEventId = run.size() - 1;
    List<Column> columns = new ArrayList<>();
    for (String declared : run.lab().map(Lab::fields).orElse(List.of())) {
      Matcher parts = HEADING_AND_SELECTOR.matcher(declared);
      Column column =
          parts.matches()
              ? new Column(parts.group(1), parts.group(2))
              : new Column(declared, declared);
      if (servers.stream()
          .anyMatch(server -> server.select(column.selector(), lastEventId).isPresent())) {
        columns.add(column);
      }
    }
    if (Protocol.of(run).logTerms().isEmpty()) {
      for (String path : servers.getLast().changingPaths(lastEventId)) {
        String name = path.substring(path.lastIndexOf('.') + 1);
        if (columns.size() < MAX_AUTOMATIC_COLUMNS
            && columns.stream().noneMatch(column -> column.selector().startsWith(name))) {
          columns.add(new Column(name, path));
        }
      }
    }
    return columns;
  }

  /**
   * Adapts these fields to a run that begins with the same events. After the two runs diverge, the
   * values stay frozen.
   */
  public RunFields forBranch(Timeline branch) {
    if (run == null) {
      return this;
    }
    int sharedEvents = 0;
    while (sharedEvents < Math.min(run.size(), branch.size())
        && run.event(sharedEvents).equals(branch.event(sharedEvents))) {
      sharedEvents++;
    }
    return new RunFields(run, nodes, columns, whyMissing, sharedEvents);
  }

  /** The event whose fields are shown: the given one, unless the replay has ended before it. */
  private int shownEvent(int index) {
    int event = Math.min(index, validEventCount - 1);
    return run == null || event < 0 ? TraceEvent.NONE : event;
  }

  /** A node's fields, with the parts of those whose path is {@code opened}. */
  public List<NodeFields.Field> fieldsAt(int lane, int index, Set<String> opened) {
    return nodes.isEmpty() ? List.of() : nodes.get(lane).fields().rowsAt(shownEvent(index), opened);
  }

  /** Why a node has no fields. */
  public String whyNoFields(int lane, int index) {
    if (nodes.isEmpty()) {
      return whyMissing;
    }
    Optional<DebugNotice> gap = nodes.get(lane).fields().whyUnavailable(shownEvent(index));
    return gap.map(DebugNotice::text).orElse("It has no fields that can be shown.");
  }

  /** The headings of the table's columns. */
  public List<String> headings() {
    return columns.stream().map(Column::heading).distinct().toList();
  }

  /** A server's values in the table, by heading. */
  public Map<String, String> columnValues(int lane, int index) {
    Map<String, String> values = new LinkedHashMap<>();
    for (Column column : columns) {
      Optional<String> value =
          nodes.get(lane).fields().select(column.selector(), shownEvent(index));
      value.ifPresent(text -> values.putIfAbsent(column.heading(), text));
    }
    return values;
  }

  /** True if a column's field changed in the last step that changed any of the server's fields. */
  boolean hasChanged(int lane, String heading, int index) {
    return columns.stream()
        .filter(column -> column.heading().equals(heading))
        .anyMatch(
            column -> nodes.get(lane).fields().hasChanged(column.selector(), shownEvent(index)));
  }

  /** A node's running timeout, if it keeps one in a field. */
  public Optional<NodeTimeouts.Countdown> countdown(int lane, int index) {
    return nodes.isEmpty() || index >= validEventCount
        ? Optional.empty()
        : nodes.get(lane).deadlines().at(shownEvent(index));
  }
}
