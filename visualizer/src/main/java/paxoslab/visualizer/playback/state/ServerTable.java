package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.StoreText;
import paxoslab.lab.Lab;
import paxoslab.lab.Sentences;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.ColumnCells.Cell;
import paxoslab.wire.LabReply;
import paxoslab.wire.Value;

/**
 * The state of a lab's servers as they last sent or saved it, in the columns that the lab declares;
 * none without them.
 */
public final class ServerTable {

  private final Timeline timeline;
  private final List<String> heads = new ArrayList<>();

  /** The columns, by the type of the record that supplies their values. */
  private final Map<String, List<Column>> columns = new HashMap<>();

  /** The cells of the declared columns, by column index. */
  private final Map<Integer, ColumnCells> cells = new TreeMap<>();

  private final SlotColumns slots;

  private final LogColumns entries;
  private final ServerLog log;

  /**
   * A column that a lab declares.
   *
   * @param place its index among the headings
   * @param part the record field that it shows
   * @param term the field with the term in which the value counts; "" for none
   */
  private record Column(int place, String part, String term) {
    boolean isVote() {
      return !term.isEmpty();
    }
  }

  public static ServerTable of(Timeline timeline) {
    return timeline.cached(ServerTable.class, () -> new ServerTable(timeline, timeline.lab()));
  }

  /** For a service that declares no columns, the table of the lab that replicates it. */
  public static ServerTable ofReplication(Timeline timeline) {
    Optional<Lab> base = timeline.baseLab();
    if (base.isEmpty() || !of(timeline).columns.isEmpty() || !of(timeline).log.head().isEmpty()) {
      return of(timeline);
    }
    return timeline.cached(
        List.of(ServerTable.class, Header.ON), () -> new ServerTable(timeline, base));
  }

  private ServerTable(Timeline timeline, Optional<Lab> lab) {
    this.timeline = timeline;
    this.slots = new SlotColumns(timeline);

    Map<Class<? extends Record>, String> declared = lab.map(Lab::columns).orElse(Map.of());
    String time = Roles.of(timeline).time();
    if (!declared.isEmpty() && !time.isEmpty()) {
      heads.add(time);
    }
    Map<String, MatchResult> logs = new TreeMap<>();
    Map<String, String> snapshots = new HashMap<>();
    Set<String> entryTypes = new HashSet<>();
    // Sort, because a map's iteration order may vary between runs.
    for (var record : declared.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
      String type = record.getKey().getSimpleName();
      for (String words : Sentences.BETWEEN.splitAsStream(record.getValue()).toList()) {
        Matcher form = Sentences.COLUMN.matcher(words);
        if (slots.declare(type, words) || !form.matches()) {
          continue;
        } else if (form.group(1).endsWith(" up to")) {
          snapshots.put(type, form.group(2));
        } else if ("after".equals(form.group(3))) {
          logs.put(type, form.toMatchResult());
          SavedLogs.itemType(record.getKey(), form.group(2)).ifPresent(entryTypes::add);
        } else {
          declare(type, form);
        }
      }
    }
    String head = logs.values().stream().map(form -> form.group(1)).findFirst().orElse("");
    this.log =
        slots
            .heads()
            .findFirst()
            .<ServerLog>map(its -> new SlotLog(its, time))
            .orElseGet(() -> new ServerLog(head, time));
    this.entries = new LogColumns(timeline, log, logs, snapshots, entryTypes);
    for (int i = 0; i < timeline.size() && !declared.isEmpty(); i++) {
      entries.see(i);
      if (log instanceof SlotLog withHoles) {
        slots.see(i, withHoles);
      }
    }
    for (int place : allColumns().map(Column::place).distinct().toList()) {
      cells.put(place, new ColumnCells(timeline, sent(place), isVoteColumn(place)));
    }
  }

  private void declare(String type, MatchResult form) {
    String head = form.group(1);
    if (!heads.contains(head)) {
      heads.add(head);
    }
    columns
        .computeIfAbsent(type, any -> new ArrayList<>())
        .add(
            new Column(
                heads.indexOf(head), form.group(2), Objects.requireNonNullElse(form.group(4), "")));
  }

  /** By index, the values for a column that servers send, reply with or accept. */
  private SortedMap<Integer, Cell> sent(int place) {
    SortedMap<Integer, Cell> sent = new TreeMap<>();
    for (int i = 0; i < timeline.size(); i++) {
      Record message = timeline.carries(i);
      if (message == null || timeline.isClient(timeline.lane(i))) {
        continue;
      }
      boolean replies = timeline.event(i) instanceof TraceEvent.Reply;
      if (!replies || Replies.isOk(message)) {
        Optional<Cell> accepted =
            replies ? cell((Record) timeline.matter().asked(i), place) : Optional.empty();
        Cell cell = accepted.or(() -> cell(message, place)).orElse(null);
        if (cell != null) {
          sent.put(i, cell);
        }
      }
    }
    return sent;
  }

  private Optional<Cell> cell(@Nullable Record message, int place) {
    Value.Struct record = Records.body(message);
    for (Column column : columns(message)) {
      if (record != null && column.place() == place) {
        Value value = Records.part(record, column.part());
        String text = value instanceof Value.Text name ? name.text() : String.valueOf(value);
        return Optional.of(
            new Cell(text, Records.number(record, column.term()).orElse(Integer.MAX_VALUE)));
      }
    }
    return Optional.empty();
  }

  private List<Column> columns(@Nullable Record message) {
    Value.Struct record = Records.body(message);
    return record == null
        ? List.of()
        : columns.getOrDefault(Value.shortType(record.type()), List.of());
  }

  private Stream<Column> allColumns() {
    return columns.values().stream().flatMap(List::stream);
  }

  /**
   * A label for a server's action at an event, such as {@code voted for s2}; "" if no column shows
   * one.
   */
  public String actionLabel(int index) {
    // Cached, because every frame of a page or an animation calls this.
    return timeline.cached(List.of(this, index), () -> describe(index));
  }

  private String describe(int index) {
    int lane = timeline.lane(index);
    return cells.entrySet().stream()
        .flatMap(
            its ->
                its
                    .getValue()
                    .newValues(index)
                    .map(v -> actionLabel(index, its.getKey(), v))
                    .stream())
        .findFirst()
        .or(() -> Optional.of(logLabel(index, lane)).filter(words -> !words.isEmpty()))
        .or(() -> Optional.of(replyLabel(index)).filter(words -> !words.isEmpty()))
        .orElseGet(() -> Operations.of(timeline).told(index));
  }

  /**
   * A message doesn't show whether or when a server stored an entry. If it is the first sign of one
   * of an earlier term, its sender had that before.
   */
  private String logLabel(int index, int lane) {
    ServerLog.Update update = log.update(index, lane);
    boolean stores =
        update.action() == ServerLog.Action.ADDS || update.action() == ServerLog.Action.REPLACES;
    if (stores && entries.isInferred(lane)) {
      String verb = timeline.event(index) instanceof TraceEvent.Send ? "sends" : "acknowledges";
      return verb + " \"" + update.entry() + '"';
    }
    boolean earlier =
        update.action() == ServerLog.Action.ADDS
            && !log.hasSlots()
            && timeline.event(index) instanceof TraceEvent.Send
            && log.at(index, lane).get(log.at(index - 1, lane).size()).number()
                < Roles.of(timeline).at(index, lane).number();
    return earlier ? "sends \"" + update.entry() + '"' : update.label();
  }

  private String actionLabel(int index, int place, String held) {
    if (!held.equals(timeline.laneName(timeline.lane(index)))) {
      return heads.get(place) + " " + held;
    }
    return asksForVote(index) ? "starts an election" : heads.get(place) + " itself";
  }

  /** True for a request that would extend a log, but has no entries. */
  public boolean isHeartbeat(Record message) {
    return entries.isEmpty(message) || slots.isEmpty(message);
  }

  /** True for any event of a request that proposes values for slots, or of its reply. */
  public boolean isOfPhase2(int index) {
    return log.hasSlots() && slots.proposes((Record) timeline.matter().asked(index));
  }

  /** True for any event of a request that announces chosen slots, or of its reply. */
  public boolean isOfDecision(int index) {
    return slots.announces((Record) timeline.matter().asked(index));
  }

  /** True for a column that holds a server's vote, which lasts for one term. */
  private boolean isVoteColumn(int place) {
    return allColumns().anyMatch(its -> its.place() == place && its.isVote());
  }

  /** The label for a server's reply to a client, such as {@code replies 5}. */
  private String replyLabel(int index) {
    if (!timeline.answersClient(index) || !(timeline.carries(index) instanceof LabReply reply)) {
      return "";
    }
    // A group's servers share one lane, and its shards already show the objects' values.
    boolean grouped = ShardHistory.of(timeline).isPresent();
    if (StoreText.isRefusal(reply)) {
      return grouped ? timeline.laneName(timeline.lane(index)) + " rejects" : "rejects";
    }
    return grouped ? "" : "replies " + StoreText.outcome(reply);
  }

  /**
   * The votes that a server had received when it became leader, such as {@code votes from s0, s1};
   * "" if it never requested votes in this term, or has led since. Its own vote has no event unless
   * it sends itself a request.
   */
  public String votes(int index, int lane) {
    return timeline.cached(List.of(this, index, lane), () -> voters(index, lane));
  }

  private String voters(int index, int lane) {
    int term = Roles.of(timeline).at(index, lane).number();
    Predicate<TraceEvent> asks =
        event -> event instanceof TraceEvent.Send && asksForVote(timeline.indexOf(event.id()));
    if (timeline.last(index, lane, asks).orElse(null) instanceof TraceEvent.Send voteRequest
        && Roles.of(timeline).numberOf(timeline.indexOf(voteRequest.id()), timeline) == term
        && IntStream.range(timeline.indexOf(voteRequest.id()), index)
            .noneMatch(i -> Roles.of(timeline).at(i, lane).leads())) {
      List<String> names =
          Round.yes(voteRequest, index, timeline, List.of()).stream()
              .map(vote -> timeline.laneName(vote.from()))
              .sorted()
              .toList();
      String from = names.size() == 1 ? "a vote from " : "votes from ";
      return names.isEmpty() ? "no vote from others" : from + String.join(", ", names);
    }
    return "";
  }

  private boolean hasVotes() {
    return allColumns().anyMatch(Column::isVote) || Roles.of(timeline).hasCandidates();
  }

  /** True where a server's timer begins an election. */
  public boolean beginsElection(int index) {
    return timeline.event(index) instanceof TraceEvent.Timer
        && hasVotes()
        && !Roles.of(timeline).at(index, timeline.lane(index)).leads()
        && Roles.of(timeline).rises(index, timeline.lane(index));
  }

  /** True for a reply that grants a vote. */
  public boolean isVote(int replied) {
    return timeline.event(replied) instanceof TraceEvent.Reply reply
        && Replies.isOk(reply.msg())
        && isOfElection(replied);
  }

  /** True for a reply that only confirms that the server's log matches the sender's. */
  public boolean isAck(int replied) {
    return timeline.event(replied) instanceof TraceEvent.Reply reply
        && Replies.isOk(reply.msg())
        && !(log.head().isEmpty() || isOfElection(replied) || timeline.isClient(reply.to()));
  }

  /** True for any event of a vote request or of its reply. */
  public boolean isOfElection(int index) {
    return asksForVote(timeline.matter().sentAt(index));
  }

  /** True for a message with which a server asks for a vote. */
  public boolean asksForVote(int sent) {
    Record request = timeline.carries(sent);
    return columns(request).stream().anyMatch(Column::isVote)
        || Roles.of(timeline).asksToLead(request);
  }

  /** The column headings. */
  public List<String> heads() {
    return heads;
  }

  /** The servers' logs; empty if the lab declares none. */
  public ServerLog log() {
    return log;
  }

  /** True if a server's log comes from its disk writes rather than from its messages. */
  public boolean isLogFromDisk(int lane) {
    return entries.isFromDisk(lane);
  }

  /** A server's cell in a column, right after an event. */
  public String at(int index, int lane, int place) {

    int alive = Math.min(index, timeline.killedAt(lane) - 1); // A dead server keeps its values.
    ColumnCells declared = cells.get(place);
    if (declared != null) {
      return declared.at(alive, lane);
    }
    int now = Roles.of(timeline).at(alive, lane).number();
    if (now >= 0) {
      return String.valueOf(now);
    }
    boolean crashed = timeline.last(alive, lane, Origins::isCrash).isPresent();
    return crashed ? StateTable.UNKNOWN : StateTable.NOTHING;
  }
}
