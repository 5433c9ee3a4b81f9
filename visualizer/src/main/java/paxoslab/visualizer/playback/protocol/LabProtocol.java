package paxoslab.visualizer.playback.protocol;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Phase;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.ReplyCounts;
import paxoslab.visualizer.playback.narration.EventLabels;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.protocol.NodeState.Cell;
import paxoslab.visualizer.playback.state.LogHistory;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.RequestedOperation;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.playback.state.ServerTable;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.wire.LabRequest;
import paxoslab.wire.ValueText;

/**
 * Supplies the visualizer with state and labels for every lab other than Paxos, such as Raft,
 * primary-backup or a sharded store.
 *
 * <p>Each lab declares what its messages mean, and from that {@link Roles} infers the servers'
 * roles and terms, and {@link ServerTable} their logs and other state. This class formats their
 * results. If the lab's service is replicated by Paxos, the servers' state comes from the Paxos
 * layer instead.
 *
 * <p>An {@code index} is an event's position in the timeline, and a {@code lane} is a node's
 * number. An <i>epoch</i> is a term, view or ballot, whichever the lab uses.
 */
final class LabProtocol extends Protocol {
  private static final int MAX_VALUE_LENGTH = 8;
  private static final int MAX_SAMPLES = 12;

  /**
   * Describes the Paxos layer that replicates the lab's service; null if there is no such layer.
   */
  private final @Nullable Protocol paxos;

  LabProtocol(Timeline run) {
    super(run);
    boolean callsPaxos = run.trace().events().stream().anyMatch(PaxosProtocol::isStart);
    // Replica groups use Paxos unless the run names another consensus lab as its base.
    boolean hasPaxosGroups = run.baseLab().isEmpty() && !run.trace().header().groups().isEmpty();
    this.paxos = callsPaxos || hasPaxosGroups ? new StoreProtocol(run) : null;
  }

  @Override
  public Relevance relevance() {
    return new LabRelevance(run);
  }

  @Override
  NodeState serverState(int index, int lane, int shownInstance, boolean down) {
    if (run.isScripted(index, lane)) {
      return new NodeState("", "scripted", /* epoch= */ -1, /* leads= */ false, down, List.of());
    } else if (paxos != null) {
      return paxos.serverState(index, lane, shownInstance, down);
    }
    Roles.Role role = Roles.of(run).at(index, lane);
    ServerTable table = ServerTable.ofReplication(run);
    String state = role.epoch() < 0 ? "" : role.epochName() + " " + role.epoch();
    String title = Roles.of(run).title(index, lane);
    // Without a title, show the first known column after the epoch, such as "voted for s1".
    for (int column = 1; column < table.headings().size() && title.isEmpty(); column++) {
      String cell = table.at(index, lane, column);
      if (!cell.equals(StateTable.NOTHING) && !cell.equals(StateTable.UNKNOWN)) {
        title = table.headings().get(column) + " " + cell;
      }
    }
    return new NodeState(state, title, role.epoch(), role.leads(), down, log(index, lane));
  }

  @Override
  public int currentInstance(int index) {
    return paxos == null ? -1 : paxos.currentInstance(index);
  }

  /**
   * A server counts as a candidate if its current term began with its own election timeout, or if
   * it has requested votes in this term. It stops being one when it wins or hears from a leader.
   * The result includes its own vote.
   */
  @Override
  public Optional<Set<Integer>> votes(int index, int lane) {
    Roles roles = Roles.of(run);
    Roles.Role role = roles.at(index, lane);
    if (role.leads() || role.epoch() < 0) {
      return Optional.empty();
    }
    ServerTable table = ServerTable.ofReplication(run);
    int roleStart = roles.changes(lane).stream().filter(i -> i <= index).reduce(0, Math::max);
    TraceEvent.Send request = null;
    Set<Integer> voters = new TreeSet<>(Set.of(lane));
    for (int i = roleStart; i <= index; i++) {
      if (run.lane(i) != lane) {
        continue;
      }
      if (comesFromLeader(i, role.epoch())) {
        return Optional.empty();
      } else if (run.event(i) instanceof TraceEvent.Send send
          && table.asksForVote(i)
          && roles.epochOfMessage(i, run) == role.epoch()) {
        request = send;
      }
    }
    if (request != null) {
      ReplyCounts.positiveReplies(request, index, run).forEach(vote -> voters.add(vote.from()));
    }
    boolean isCandidate = request != null || table.beginsElection(roleStart);
    return isCandidate ? Optional.of(voters) : Optional.empty();
  }

  /** True if the event delivers a request from the leader of {@code term} or of a later term. */
  private boolean comesFromLeader(int index, int term) {
    if (!(run.event(index) instanceof TraceEvent.Deliver request)) {
      return false;
    }
    if (run.isScripted(index, request.from())) {
      return !ServerTable.ofReplication(run).belongsToElection(index)
          && Roles.of(run).epochOfMessage(run.sent(index), run) >= term;
    }
    Roles.Role sender = Roles.of(run).at(run.sent(index), request.from());
    return sender.leads() && sender.epoch() >= term;
  }

  private LogHistory history() {
    return ServerTable.ofReplication(run).log();
  }

  @Override
  public int logLength(int index, int lane) {
    return paxos != null ? paxos.logLength(index, lane) : history().at(index, lane).size();
  }

  @Override
  public int snapshotLength(int index, int lane) {
    return history().snapshotLength(index, lane);
  }

  @Override
  public Cell logCell(int index, int lane, int position) {
    if (paxos != null) {
      return paxos.logCell(index, lane, position);
    } else if (position >= logLength(index, lane)) {
      return Cell.EMPTY;
    }
    LogHistory.Entry entry = history().at(index, lane).get(position);
    Cell.Status status = Cell.Status.TENTATIVE;
    if (position < snapshotLength(index, lane)) {
      status = Cell.Status.SNAPSHOT;
    } else if (entry.isHole()) {
      return Cell.EMPTY;
    } else if (entry.chosen() || position < history().commitIndex(index, lane)) {
      status = Cell.Status.DECIDED;
    }
    String text = entry.text().isEmpty() ? "\"\"" : readableEntry(entry.text());
    RequestedOperation requested = requestsByCommand().get(entry.text());
    String request = requested == null ? "" : Cell.requestOf(requested, run);
    return new Cell(entry.isHole() ? "…" : text, entry.epoch(), status, request);
  }

  @Override
  public Set<Cell> sampleCells() {
    return paxos != null ? paxos.sampleCells() : run.cached(Cell.class, this::lastCells);
  }

  private Set<Cell> lastCells() {
    return run.peerLanes().stream()
        .map(lane -> log(run.size() - 1, lane))
        .flatMap(log -> log.subList(Math.max(0, log.size() - MAX_SAMPLES), log.size()).stream())
        .collect(Collectors.toSet());
  }

  @Override
  public List<Integer> logPositions(int event, int now) {
    if (paxos != null) {
      return paxos.logPositions(event, now);
    }
    List<Integer> positions =
        new ArrayList<>(ServerTable.ofReplication(run).slotPositions(event).boxed().toList());
    positions.addAll(history().changedPositions(event, run.lane(event)));
    if (!history().hasSlots() && run.event(event) instanceof TraceEvent.Send) {
      positions.addAll(history().positionsSentAt(event, run));
    }
    return positions;
  }

  @Override
  public boolean hasLogBesideLanes() {
    return !ServerTable.of(run).log().isEmpty();
  }

  /**
   * Makes a log entry readable. A replicated service logs its clients' requests as serialized
   * strings, which this replaces by labels such as {@code put(k, "a")}.
   */
  private String readableEntry(String entry) {
    // A batch has one command on each line.
    return entry
        .lines()
        .map(line ->
            Optional.ofNullable(requestsByCommand().get(line))
                .map(requested -> requested.operation().text(MAX_VALUE_LENGTH))
                .orElseGet(() -> ValueText.withoutEnumTypes(line)))
        .collect(Collectors.joining(", "));
  }

  private Map<String, RequestedOperation> requestsByCommand() {
    return run.cached(LabProtocol.class, this::findRequests);
  }

  /** Maps the serialized form of each client request in the run to its operation. */
  private Map<String, RequestedOperation> findRequests() {
    Map<String, RequestedOperation> requests = new HashMap<>();
    for (int i = 0; i < run.size(); i++) {
      if (run.isClient(run.lane(i)) && run.carries(i) instanceof LabRequest request) {
        String command = ValueText.encode(request.body().unqualified(), /* defaultPackage= */ "");
        Operations.of(run).sentAt(i).ifPresent(requested -> requests.put(command, requested));
      }
    }
    return requests;
  }

  /** The label of a change to a log, with its entry made readable. */
  private String describe(LogHistory.Update update) {
    String command = readableEntry(update.entry());
    return command.equals(update.entry())
        ? update.label()
        : update.label().replace('"' + update.entry() + '"', command);
  }

  @Override
  public Optional<LogTerms> logTerms() {
    if (paxos != null) {
      return paxos.logTerms();
    }
    LogHistory log = history();
    String epochName = Roles.of(run).epochName();
    if (log.name().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        log.hasSlots()
            ? new LogTerms("slot", /* firstPosition= */ 1, "accepted", "learned", epochName)
            : new LogTerms(
                LogTerms.INDEX, /* firstPosition= */ 1, "stored", "committed", epochName));
  }

  @Override
  public StateTable stateTable(int instance, int present) {
    return new StateTable.Declared(run);
  }

  @Override
  public boolean hasPhases() {
    return paxos != null || ServerTable.ofReplication(run).log().hasSlots();
  }

  /** Maps the messages of a protocol with slots, such as Multi-Paxos, to the phases of Paxos. */
  @Override
  public Phase phase(Arrow arrow) {
    ServerTable table = ServerTable.ofReplication(run);
    if (!table.log().hasSlots() || arrow.phase() != Phase.OTHER || arrow.isOfClient(run)) {
      return arrow.phase();
    } else if (table.belongsToElection(arrow.start())) {
      return Phase.PREPARE;
    }
    if (table.belongsToPhase2(arrow.start())) {
      return Phase.ACCEPT;
    }
    return table.belongsToDecision(arrow.start()) ? Phase.DECIDE : Phase.OTHER;
  }

  @Override
  public String duplicateLabel(String original) {
    return "duplicate of " + original;
  }

  @Override
  public String rejectionLabel(MessageLabel label) {
    return label.text();
  }

  @Override
  public String resultVerb() {
    return "got";
  }

  @Override
  public boolean overlapsPartitionLabel(int index) {
    return !EventLabels.shortLabel(run.event(index), run).isEmpty();
  }

  /** Reports a new leader, an election timeout, a leader's commit, or an overwritten entry. */
  @Override
  Optional<String> serverProgress(int index, int lane) {
    if (paxos != null) {
      return paxos.serverProgress(index, lane);
    }
    String name = run.laneName(lane);
    Roles.Role role = Roles.of(run).at(index, lane);
    ServerTable table = ServerTable.ofReplication(run);
    if (role.leads() && !role.equals(Roles.of(run).at(index - 1, lane))) {
      return Optional.of(role.describe(name));
    } else if (table.beginsElection(index)) {
      return Optional.of(
          "%s times out and asks to lead %s %d".formatted(name, role.epochName(), role.epoch()));
    }
    LogHistory.Update update = table.log().updateAt(index, lane);
    boolean commits = role.leads() && update.action() == LogHistory.Action.COMMITS;
    return commits || update.action() == LogHistory.Action.REPLACES
        ? Optional.of(name + ": " + describe(update))
        : Optional.empty();
  }
}
