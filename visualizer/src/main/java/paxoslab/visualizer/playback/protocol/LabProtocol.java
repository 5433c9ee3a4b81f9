package paxoslab.visualizer.playback.protocol;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Round;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.EventLabels;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.narration.ShardCaptions;
import paxoslab.visualizer.playback.state.Disks;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerLog;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.ShardHistory;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.wire.Brief;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Value;
import paxoslab.wire.ValueText;

/**
 * The protocol of an installed lab, built from the leaders, columns and logs that its {@code Lab}
 * declares.
 */
final class LabProtocol extends Protocol {
  private static final int SUMMARY_VALUE = 8;

  /** The Paxos that replicates the lab's service; null if it has none. */
  private final @Nullable Protocol paxos;

  LabProtocol(Timeline run) {
    super(run);
    boolean proposes = run.trace().events().stream().anyMatch(PaxosProtocol::isStart);
    boolean onPaxos = run.baseLab().isEmpty() && !run.trace().header().groups().isEmpty();
    this.paxos = proposes || onPaxos ? new StoreProtocol(run) : null;
  }

  @Override
  public Relevance relevance() {
    return new LabRelevance(run);
  }

  @Override
  NodeState server(int index, int lane, boolean down) {
    if (paxos != null) {
      return paxos.server(index, lane, down);
    }
    Roles.Role role = Roles.of(run).at(index, lane);
    ServerTable table = ServerTable.ofReplication(run);
    String state = role.number() < 0 ? "" : role.time() + " " + role.number();
    String title = Roles.of(run).title(index, lane);
    for (int place = 1; place < table.heads().size() && title.isEmpty(); place++) {
      String cell = table.at(index, lane, place);
      if (!cell.equals(StateTable.NOTHING) && !cell.equals(StateTable.UNKNOWN)) {
        title = table.heads().get(place) + " " + cell;
      }
    }
    return new NodeState(
        state, title, role.number(), role.leads(), down, cells(table.log(), index, lane));
  }

  @Override
  public int currentInstance(int index) {
    return paxos == null ? -1 : paxos.currentInstance(index);
  }

  /** A candidacy lasts until the server's role or term changes, or it follows a leader. */
  @Override
  public Optional<Set<Integer>> votes(int index, int lane) {
    Roles roles = Roles.of(run);
    Roles.Role role = roles.at(index, lane);
    if (role.leads() || role.number() < 0) {
      return Optional.empty();
    }
    ServerTable table = ServerTable.ofReplication(run);
    int since = roles.changes(lane).stream().filter(i -> i <= index).reduce(0, Math::max);
    TraceEvent.Send request = null;
    Set<Integer> voters = new TreeSet<>(Set.of(lane));
    for (int i = since; i <= index; i++) {
      if (run.lane(i) != lane) {
        continue;
      }
      if (comesFromLeader(i, role.number())) {
        return Optional.empty();
      } else if (run.event(i) instanceof TraceEvent.Send send
          && table.asksForVote(i)
          && roles.numberOf(i, run) == role.number()) {
        request = send;
      }
    }
    if (request != null) {
      Round.yes(request, index, run, List.of()).forEach(vote -> voters.add(vote.from()));
    }
    return request != null || table.beginsElection(since) ? Optional.of(voters) : Optional.empty();
  }

  /** True where a request arrives from the leader of this or a later term. */
  private boolean comesFromLeader(int index, int term) {
    if (!(run.event(index) instanceof TraceEvent.Deliver request)) {
      return false;
    }
    Roles.Role sender = Roles.of(run).at(run.sent(index), request.from());
    return sender.leads() && sender.number() >= term;
  }

  private List<NodeState.Cell> cells(ServerLog log, int index, int lane) {
    int inSnapshot = log.inSnapshot(index, lane);
    int committed = Math.max(inSnapshot, log.committed(index, lane));
    List<NodeState.Cell> cells = new ArrayList<>();
    for (ServerLog.Entry entry : log.at(index, lane)) {
      String text = entry.text().isEmpty() ? "\"\"" : command(entry.text());
      if (entry.isHole()) {
        text = cells.size() < inSnapshot ? "…" : "";
      }
      cells.add(
          new NodeState.Cell(text, entry.number(), entry.chosen() || cells.size() < committed));
    }
    return cells;
  }

  /**
   * The readable operation for a log entry, because a service logs its clients' requests as
   * strings.
   */
  private String command(String entry) {
    Map<String, String> commands = run.cached(LabProtocol.class, this::commands);
    // A batch has one command on each line.
    return entry
        .lines()
        .map(line -> commands.getOrDefault(line, ValueText.withoutEnumTypes(line)))
        .collect(Collectors.joining(", "));
  }

  private Map<String, String> commands() {
    Map<String, String> commands = new HashMap<>();
    for (int i = 0; i < run.size(); i++) {
      if (run.isClient(run.lane(i)) && run.carries(i) instanceof LabRequest request) {
        Operations.of(run)
            .at(i)
            .ifPresent(
                one ->
                    commands.put(
                        ValueText.of(request.body().unqualified(), ""), one.text(SUMMARY_VALUE)));
      }
    }
    return commands;
  }

  private String describe(ServerLog.Update update) {
    String command = command(update.entry());
    return command.equals(update.entry())
        ? update.label()
        : update.label().replace('"' + update.entry() + '"', command);
  }

  @Override
  public Optional<LogTerms> log() {
    if (paxos != null) {
      return paxos.log();
    }
    ServerLog log = ServerTable.ofReplication(run).log();
    String time = Roles.of(run).time();
    if (log.head().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        log.hasSlots()
            ? new LogTerms("slot", 1, "accepted", "learned", time)
            : new LogTerms("index", 1, "stored", "committed", time));
  }

  @Override
  public StateTable holdings(int instance, int present) {
    return new StateTable.Declared(run, instance);
  }

  @Override
  public Map<String, String> summary(int index, int lane, int instance) {
    Map<String, String> held = new LinkedHashMap<>();
    Roles.Role role = Roles.of(run).at(index, lane);
    if (role.number() >= 0) {
      held.put(role.leads() ? "leads" : "in", role.time() + " " + role.number());
    }
    ShardHistory parts = ShardHistory.of(run).orElse(null);
    if (parts != null) {
      ShardCaptions captions = new ShardCaptions(run, parts);
      for (String object : parts.objects()) {
        captions
            .held(object, index, lane, SUMMARY_VALUE)
            .ifPresent(value -> held.put(object + " =", value));
      }
    }
    putCells(held, index, lane, instance, Roles.of(run).time());
    ServerLog log = ServerTable.of(run).log();
    if (!log.at(index, lane).isEmpty()) {
      held.put(log.head(), log.describe(index, lane));
    }
    return held;
  }

  /** Until a restart, a disk adds little to what its server's messages show. */
  @Override
  public int listsDiskFrom(int lane, IntPredicate drawn) {
    BitSet restarts =
        run.cached(TraceEvent.Restart.class, () -> run.where(TraceEvent.Restart.class::isInstance));
    return restarts.stream()
        .filter(i -> run.lane(i) == lane)
        .filter(drawn)
        .findFirst()
        .orElse(run.size());
  }

  @Override
  public List<String> saved(Disks.Entry file, boolean wide) {
    if (file.durable() == null) {
      return List.of();
    }
    String name = file.durable() instanceof Value.Scalar ? file.name() + " " : "";
    return List.of((name + Brief.parts(file.durable())).split(wide ? "\n" : ", "));
  }

  @Override
  public boolean hasPhases() {
    return paxos != null || ServerTable.ofReplication(run).log().hasSlots();
  }

  /** Maps the messages of a protocol with slots, such as Multi-Paxos, to the phases of Paxos. */
  @Override
  public Phase phase(Arrow arrow) {
    ServerTable table = ServerTable.ofReplication(run);
    if (!table.log().hasSlots() || arrow.phase() != Phase.STORE || arrow.isOfClient(run)) {
      return arrow.phase();
    } else if (table.isOfElection(arrow.start())) {
      return Phase.PREPARE;
    }
    if (table.isOfPhase2(arrow.start())) {
      return Phase.ACCEPT;
    }
    return table.isOfDecision(arrow.start()) ? Phase.DECIDE : Phase.STORE;
  }

  @Override
  public String duplicate(String original) {
    return "duplicate of " + original;
  }

  @Override
  public String rejection(MessageLabel label) {
    return label.text();
  }

  @Override
  public String received() {
    return "got";
  }

  @Override
  public Optional<String> hiddenMessages() {
    return run.isUnfolded() ? Optional.of("Servers") : ShardHistory.of(run).map(parts -> "Servers");
  }

  @Override
  public boolean crowdsPartition(int index) {
    return !EventLabels.inShort(run.event(index), run).isEmpty();
  }

  @Override
  String serverProgress(int index, int lane) {
    if (paxos != null) {
      return paxos.serverProgress(index, lane);
    }
    String name = run.laneName(lane);
    Roles.Role role = Roles.of(run).at(index, lane);
    ServerTable table = ServerTable.ofReplication(run);
    if (role.leads() && !role.equals(Roles.of(run).at(index - 1, lane))) {
      return role.of(name);
    } else if (table.beginsElection(index)) {
      return "%s times out and asks to lead %s %d".formatted(name, role.time(), role.number());
    }
    ServerLog.Update update = table.log().update(index, lane);
    boolean commits = role.leads() && update.action() == ServerLog.Action.COMMITS;
    return commits || update.action() == ServerLog.Action.REPLACES
        ? name + ": " + describe(update)
        : "";
  }
}
