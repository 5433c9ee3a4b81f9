package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.Lab;
import paxoslab.lab.LabelTemplates;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ColumnCells.Cell;
import paxoslab.wire.Value;

/**
 * Reconstructs the table of server state that a diagram shows for a lab such as Raft: one row for
 * each server, with columns such as "term" and "voted for", and the server's log.
 *
 * <p>A trace doesn't show a server's memory, so the values are those that the server last sent,
 * accepted or saved. {@link Lab#columns} declares what each message type reveals, with templates
 * such as:
 *
 * <ul>
 *   <li>{@code voted for {candidateId} in {term}}: a column, which {@link ColumnCells} tracks;
 *   <li>{@code log {entries} after {prevLogIndex}} and {@code snapshot up to {lastIncludedIndex}}:
 *       a Raft log, which {@link LogInference} fills;
 *   <li>{@code log {command} at {slot} in {ballot}}: a Multi-Paxos log, which {@link SlotInference}
 *       fills.
 * </ul>
 *
 * <p>The first column is the term or view from {@link Roles}, if there is one. The templates also
 * reveal the purpose of a message, so this class can recognize votes and heartbeats. An {@code
 * index} is an event's position in the timeline, and a {@code lane} is a node's number.
 */
public final class ServerTable {
  // The groups of LabelTemplates.COLUMN, as in "voted for {candidateId} in {term}".
  private static final int HEADING_GROUP = 1;
  private static final int FIELD_GROUP = 2;
  private static final int PREPOSITION_GROUP = 3;
  private static final int TERM_FIELD_GROUP = 4;

  private final Timeline timeline;
  private final List<String> headings = new ArrayList<>();

  /** The columns, by the type of the record that supplies their values. */
  private final Map<String, List<Column>> columnsByType = new HashMap<>();

  /** The cells of the declared columns, by the columns' positions. */
  private final Map<Integer, ColumnCells> cells = new TreeMap<>();

  private final SlotInference slotInference;
  private final LogInference logInference;
  private final LogHistory log;

  /**
   * A column that a lab declares.
   *
   * @param position its index among the headings
   * @param field the record field that it shows
   * @param termField for a vote, the field with the term in which it is valid; otherwise null
   */
  private record Column(int position, String field, @Nullable String termField) {
    boolean isVote() {
      return termField != null;
    }

    Cell read(Value.Struct record) {
      Value value = record.field(field).orElse(null);
      String text = value instanceof Value.Text name ? name.text() : String.valueOf(value);
      Optional<Integer> term =
          termField == null ? Optional.empty() : Records.intField(record, termField);
      // A value without a term never expires.
      return new Cell(text, term.orElse(Integer.MAX_VALUE));
    }
  }

  /** Collects the templates that describe a Raft log, for {@link LogInference}. */
  private static final class LogTemplates {
    final Map<String, MatchResult> byRequestType = new TreeMap<>();
    final Map<String, String> snapshotFieldByType = new HashMap<>();
    final Set<String> entryTypes = new HashSet<>();

    String logName() {
      return byRequestType.values().stream()
          .map(template -> template.group(HEADING_GROUP))
          .findFirst()
          .orElse("");
    }
  }

  public static ServerTable of(Timeline timeline) {
    return timeline.cached(ServerTable.class, () -> new ServerTable(timeline, timeline.lab()));
  }

  /**
   * Like {@link #of}, except for a service that declares no state and runs on a consensus lab such
   * as Raft. It gets the table of that lab.
   */
  public static ServerTable ofReplication(Timeline timeline) {
    Optional<Lab> base = timeline.baseLab();
    if (base.isEmpty()
        || !of(timeline).columnsByType.isEmpty()
        || !of(timeline).log.name().isEmpty()) {
      return of(timeline);
    }
    return timeline.cached(
        List.of(ServerTable.class, Header.ON), () -> new ServerTable(timeline, base));
  }

  private ServerTable(Timeline timeline, Optional<Lab> lab) {
    this.timeline = timeline;
    this.slotInference = new SlotInference(timeline);

    Map<Class<? extends Record>, String> declared = lab.map(Lab::columns).orElse(Map.of());
    String epochName = Roles.of(timeline).epochName();
    if (!declared.isEmpty() && !epochName.isEmpty()) {
      headings.add(epochName);
    }
    LogTemplates logs = new LogTemplates();
    // Sort, because a map's iteration order may vary between runs.
    for (var entry : declared.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
      LabelTemplates.COLUMN_SEPARATOR
          .splitAsStream(entry.getValue())
          .forEach(template -> register(entry.getKey(), template, logs));
    }
    Optional<String> slotLogName = slotInference.logNames().findFirst();
    this.log =
        slotLogName.isPresent()
            ? new SlotLog(slotLogName.get(), epochName)
            : new LogHistory(logs.logName(), epochName);
    this.logInference =
        new LogInference(
            timeline, log, logs.byRequestType, logs.snapshotFieldByType, logs.entryTypes);
    if (!declared.isEmpty()) {
      readEvents();
    }
  }

  /**
   * Registers a template of a record type as one for slots, a snapshot, log entries or a column.
   */
  private void register(Class<? extends Record> recordType, String template, LogTemplates logs) {
    String type = recordType.getSimpleName();
    Matcher parts = LabelTemplates.COLUMN.matcher(template);
    boolean isAboutSlots = slotInference.declare(type, template);
    if (isAboutSlots || !parts.matches()) {
      return;
    }
    String heading = parts.group(HEADING_GROUP);
    String field = parts.group(FIELD_GROUP);
    if (heading.endsWith(" up to")) {
      logs.snapshotFieldByType.put(type, field);
    } else if ("after".equals(parts.group(PREPOSITION_GROUP))) {
      logs.byRequestType.put(type, parts.toMatchResult());
      SavedLogs.itemType(recordType, field).ifPresent(logs.entryTypes::add);
    } else {
      if (!headings.contains(heading)) {
        headings.add(heading);
      }
      Column column = new Column(headings.indexOf(heading), field, parts.group(TERM_FIELD_GROUP));
      columnsByType.computeIfAbsent(type, _ -> new ArrayList<>()).add(column);
    }
  }

  /** Fills the logs and the cells for the whole run. */
  private void readEvents() {
    for (int i = 0; i < timeline.size(); i++) {
      logInference.process(i);
      if (log instanceof SlotLog slotLog) {
        slotInference.process(i, slotLog);
      }
    }
    for (int lane : timeline.peerLanes()) {
      if (timeline.scriptedFrom(lane) < timeline.size()) {
        log.eraseFrom(timeline.scriptedFrom(lane), lane);
      }
    }
    for (int position : allColumns().map(Column::position).distinct().toList()) {
      cells.put(position, new ColumnCells(timeline, sentValues(position), isVoteColumn(position)));
    }
  }

  /**
   * The values of one column that servers reveal in their messages, by event index. A positive
   * reply also reveals the value in its request: granting a vote shows whom the server voted for.
   */
  private SortedMap<Integer, Cell> sentValues(int position) {
    SortedMap<Integer, Cell> sent = new TreeMap<>();
    Set<List<Object>> answered = new HashSet<>();
    Set<List<Object>> stated = new HashSet<>();
    for (int i = 0; i < timeline.size(); i++) {
      Record message = timeline.carries(i);
      if (message == null
          || timeline.isClient(timeline.lane(i))
          || timeline.isScripted(i, timeline.lane(i))) {
        continue;
      }
      boolean replies = timeline.event(i) instanceof TraceEvent.Reply;
      if (!replies || Replies.isOk(message)) {
        Optional<Cell> accepted =
            replies
                ? cellIn((Record) timeline.matter().requestMessage(i), position)
                : Optional.empty();
        Cell cell = accepted.or(() -> cellIn(message, position)).orElse(null);
        if (cell == null) {
          continue;
        }
        // The reply to a client's repeated request may come from a table of old results.
        boolean isRepeat =
            timeline.answersClient(i)
                && !answered.add(
                    List.of(
                        timeline.lane(i),
                        Objects.requireNonNull(timeline.matter().requestMessage(i))));
        if (stated.add(List.of(timeline.lane(i), cell)) || !isRepeat) {
          sent.put(i, cell);
        }
      }
    }
    return sent;
  }

  private Optional<Cell> cellIn(@Nullable Record message, int position) {
    return columnsOf(message).stream()
        .filter(column -> column.position() == position)
        .findFirst()
        .map(column -> column.read(Objects.requireNonNull(Records.body(message))));
  }

  private List<Column> columnsOf(@Nullable Record message) {
    Value.Struct record = Records.body(message);
    return record == null
        ? List.of()
        : columnsByType.getOrDefault(Value.shortType(record.type()), List.of());
  }

  private Stream<Column> allColumns() {
    return columnsByType.values().stream().flatMap(List::stream);
  }

  /**
   * A label for a server's action at an event, such as {@code voted for s2}; "" if there is none.
   */
  public String actionLabel(int index) {
    // Cached, because every frame of a page or an animation calls this.
    return timeline.cached(
        List.of(this, index), () -> new ServerActionLabels(timeline, this).at(index).orElse(""));
  }

  /** A column's value in the event's message, if it differs from the one that was last sent. */
  Optional<String> newValue(int index, int position) {
    return Optional.ofNullable(cells.get(position)).flatMap(column -> column.newValueAt(index));
  }

  /** True for a request that would extend a log, but has no entries. */
  public boolean isHeartbeat(Record message) {
    return logInference.isHeartbeat(message) || slotInference.isHeartbeat(message);
  }

  /** True for any event of a request that proposes values for slots, or of its reply. */
  public boolean belongsToPhase2(int index) {
    return log.hasSlots()
        && slotInference.proposes((Record) timeline.matter().requestMessage(index));
  }

  /** The positions, from 0, of the slots in the request or reply that an event concerns. */
  public IntStream slotPositions(int index) {
    Record reply = timeline.matter().replyMessage(index);
    return Stream.of(reply, (Record) timeline.matter().requestMessage(index))
        .flatMap(message -> slotInference.slotsIn(message).stream())
        .mapToInt(slot -> slot.number() - 1);
  }

  /** True for any event of a request that announces chosen slots, or of its reply. */
  public boolean belongsToDecision(int index) {
    return slotInference.announces((Record) timeline.matter().requestMessage(index));
  }

  /** True for a column that holds a server's vote, which lasts for one term. */
  private boolean isVoteColumn(int position) {
    return allColumns().anyMatch(column -> column.position() == position && column.isVote());
  }

  /**
   * A label for a server that becomes leader at an event, such as {@code votes from s0, s1}; "" if
   * no election of this term leads up to it. Its own vote is listed only if it sent itself a
   * request.
   */
  public String votesLabel(int index, int lane) {
    return timeline.cached(
        List.of(this, index, lane),
        () -> new ServerActionLabels(timeline, this).votes(index, lane).orElse(""));
  }

  /** True if the lab declares how its servers ask for votes. */
  public boolean hasElections() {
    return allColumns().anyMatch(Column::isVote) || Roles.of(timeline).hasCandidates();
  }

  /** True if the event is a timer at which a server begins an election. */
  public boolean beginsElection(int index) {
    return timeline.event(index) instanceof TraceEvent.Timer
        && hasElections()
        && !Roles.of(timeline).at(index, timeline.lane(index)).leads()
        && Roles.of(timeline).epochRises(index, timeline.lane(index));
  }

  /** True for a reply that grants a vote. */
  public boolean isVote(int index) {
    return timeline.event(index) instanceof TraceEvent.Reply reply
        && Replies.isOk(reply.msg())
        && belongsToElection(index);
  }

  /** True for a reply that only confirms that the server's log matches the sender's. */
  public boolean isAck(int index) {
    return timeline.event(index) instanceof TraceEvent.Reply reply
        && Replies.isOk(reply.msg())
        && !(log.name().isEmpty() || belongsToElection(index) || timeline.isClient(reply.to()));
  }

  /** True for any event of a vote request or of its reply. */
  public boolean belongsToElection(int index) {
    return asksForVote(timeline.matter().requestIndex(index));
  }

  /** True for a message with which a server asks for a vote. */
  public boolean asksForVote(int sent) {
    Record request = timeline.carries(sent);
    return columnsOf(request).stream().anyMatch(Column::isVote)
        || Roles.of(timeline).asksToLead(request);
  }

  /** The indexes of the events that change a server's role, cells or log. */
  public BitSet changes() {
    return (BitSet) timeline.cached(this, this::findChanges).clone();
  }

  private BitSet findChanges() {
    BitSet changes = log.changes();
    timeline.peerLanes().forEach(lane -> Roles.of(timeline).changes(lane).forEach(changes::set));
    for (ColumnCells column : cells.values()) {
      for (int index = 0; index < timeline.size(); index++) {
        int lane = timeline.lane(index);
        if (lane >= 0 && !column.at(index, lane).equals(column.at(index - 1, lane))) {
          changes.set(index);
        }
      }
    }
    return changes;
  }

  public List<String> headings() {
    return headings;
  }

  /** The servers' logs; empty if the lab declares none. */
  public LogHistory log() {
    return log;
  }

  /** True if a server's log comes from its disk writes rather than from its messages. */
  public boolean isLogFromDisk(int lane) {
    return logInference.isFromDisk(lane);
  }

  /** See {@link LogInference#isInferred}. */
  boolean isLogInferred(int lane) {
    return logInference.isInferred(lane);
  }

  /** A server's cell in a column, right after an event. */
  public String at(int index, int lane, int position) {
    if (timeline.isScripted(index, lane)) {
      return StateTable.NOTHING;
    }
    // A server that never restarts keeps showing its last values.
    int lastAlive = Math.min(index, timeline.killedAt(lane) - 1);
    ColumnCells declared = cells.get(position);
    if (declared != null) {
      return declared.at(lastAlive, lane);
    }
    // The only undeclared column is the term or view.
    int epoch = Roles.of(timeline).at(lastAlive, lane).epoch();
    if (epoch >= 0) {
      return String.valueOf(epoch);
    }
    boolean crashed = timeline.last(lastAlive, lane, Origins::isCrashOrRestart).isPresent();
    return crashed ? StateTable.UNKNOWN : StateTable.NOTHING;
  }
}
