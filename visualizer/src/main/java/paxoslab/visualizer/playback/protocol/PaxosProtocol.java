package paxoslab.visualizer.playback.protocol;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.Fate;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.Proposers;
import paxoslab.visualizer.playback.narration.MessageLabel;
import paxoslab.visualizer.playback.state.AcceptorState;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.playback.state.ForgettingTracker;
import paxoslab.visualizer.playback.state.StateTable;
import paxoslab.visualizer.playback.state.ValueLabel;

/**
 * Supplies the visualizer with state and labels for a run of Paxos, either alone ({@link
 * PeersProtocol}) or below a key-value store ({@link StoreProtocol}).
 *
 * <p>Each log position is a separate instance of single-decree Paxos. The application proposes a
 * value with {@code start(seq, value)}, polls an instance's {@link Fate} with {@code status(seq)},
 * and releases old instances with {@code done(seq)}; {@code min()} is the lowest instance that a
 * peer still keeps. A peer is shown with its promise in the current instance, its pending proposal,
 * and one cell for each instance. Most of this comes from {@link Acceptors}, which infers from a
 * peer's replies its promise ({@code np}) and the ballot and value that it has accepted ({@code
 * na}, {@code va}).
 *
 * <p>An {@code index} is an event's position in the timeline, and a {@code lane} is a node's
 * number. A missing ballot or instance is -1. The simplified protocols that introduce Paxos in
 * lectures have no ballots at all.
 */
abstract sealed class PaxosProtocol extends Protocol permits PeersProtocol, StoreProtocol {

  /** The indexes of the first report of each decision. */
  private final BitSet firstDecisionReports = new BitSet();

  /** True if the run uses only instance 0, so that labels needn't name the instance. */
  private final boolean hasSingleInstance;

  PaxosProtocol(Timeline run) {
    super(run);
    hasSingleInstance =
        !run.hasClients()
            && IntStream.range(0, run.size())
                .filter(i -> isStart(run.event(i)) || run.carries(i) != null)
                .allMatch(i -> Acceptors.of(run).instance(i) <= 0);

    Set<Integer> decidedInstances = new HashSet<>();
    for (int i = 0; i < run.size(); i++) {
      if (run.event(i) instanceof TraceEvent.StatusIs result && result.isChosen()) {
        firstDecisionReports.set(i, decidedInstances.add(result.seq()));
      }
    }
  }

  static boolean isStart(TraceEvent event) {
    return event instanceof TraceEvent.Start;
  }

  /** A repeated start is no proposal. */
  private boolean isProposal(TraceEvent event) {
    return isStart(event) && Proposers.of(run).ownValues(event.id()).isEmpty();
  }

  @Override
  final NodeState serverState(int index, int lane, int shownInstance, boolean down) {
    int shown = hasSingleInstance ? 0 : shownInstance;
    AcceptorState current =
        run.hasBallots() && !ForgettingTracker.of(run).isBelowMin(index, lane, shown)
            ? Acceptors.of(run).at(index, shown, lane)
            : AcceptorState.UNKNOWN;
    int promised = current.np();
    String state = promised < 0 ? "" : "promised " + promised;
    if (current.isPromiseUnknown()) {
      state = "promised " + StateTable.UNKNOWN;
    }
    return new NodeState(
        state,
        activityText(index, lane, shown),
        Math.max(-1, promised),
        /* leads= */ false,
        down,
        log(index, lane));
  }

  private PeerLogs logs() {
    return run.cached(PeerLogs.class, () -> new PeerLogs(run));
  }

  @Override
  public final int logLength(int index, int lane) {
    return logs().length(index, lane);
  }

  @Override
  public final NodeState.Cell logCell(int index, int lane, int position) {
    return logs().cell(index, lane, position);
  }

  @Override
  public final Set<NodeState.Cell> sampleCells() {
    return logs().samples();
  }

  @Override
  public final List<Integer> logPositions(int event, int now) {
    return logs().instancesOf(event, now);
  }

  @Override
  public final boolean hasLogBesideLanes() {
    return drawsVoteBoxes() || longestLog() > 0;
  }

  @Override
  public final int currentInstance(int index) {
    return hasSingleInstance ? -1 : Acceptors.of(run).lastInstance(index);
  }

  /**
   * Describes a peer's latest proposal, as in {@code proposes "a"}, or {@code adopted "b"} if it
   * had to take over another value. Once it knows the outcome or crashes, this shows done and min
   * instead.
   */
  private String activityText(int index, int lane, int shownInstance) {
    TraceEvent last =
        run.last(index, lane, event -> isProposal(event) || event instanceof TraceEvent.Kill)
            .orElse(null);
    if (last instanceof TraceEvent.Start start) {
      Fate fate = Acceptors.of(run).at(index, start.seq(), lane).fate();
      if (fate == null || fate == Fate.PENDING) {
        Object sent = lastProposed(index, lane, start);
        String verb = Objects.equals(sent, start.value()) ? "proposes " : "adopted ";
        return verb
            + ValueLabel.of(sent, run)
            + (start.seq() == shownInstance ? "" : " in #" + start.seq());
      }
    }
    return doneAndMinText(index, lane);
  }

  /** A text such as {@code done 3, min 2}. Empty before {@code done}, and in runs with clients. */
  private String doneAndMinText(int index, int lane) {
    ForgettingTracker tracker = ForgettingTracker.of(run);
    int done = tracker.done(index, lane);
    int min = tracker.min(index, lane);
    if (done < 0 || run.hasClients()) {
      return "";
    }
    // A peer may have lost its done number in a crash.
    Optional<TraceEvent> last =
        run.last(
            index,
            lane,
            event -> event instanceof TraceEvent.Done || event instanceof TraceEvent.Kill);
    if (last.filter(TraceEvent.Kill.class::isInstance).isPresent()) {
      return "";
    }
    return "done " + done + (min < 0 ? "" : ", min " + min);
  }

  /** The value of a peer's last accept request since a call of start, or else that of the call. */
  private @Nullable Object lastProposed(int index, int lane, TraceEvent.Start start) {
    for (int i = index; i > start.id(); i--) {
      if (run.lane(i) == lane
          && run.carries(i) instanceof AcceptArgs accept
          && accept.seq() == start.seq()) {
        return accept.v();
      }
    }
    return start.value();
  }

  @Override
  public final Optional<LogTerms> logTerms() {
    String epochName = run.hasBallots() ? "ballot" : "";
    String positionName = hasSingleInstance ? "" : "instance";
    return Optional.of(
        new LogTerms(positionName, /* firstPosition= */ 0, "accepted", "learned", epochName));
  }

  @Override
  public final String duplicateLabel(String original) {
    return "duplicate";
  }

  @Override
  public final String rejectionLabel(MessageLabel label) {
    return label.brief();
  }

  @Override
  public final String resultVerb() {
    return "read";
  }

  @Override
  final Optional<String> serverProgress(int index, int lane) {
    TraceEvent event = run.event(index);
    String name = run.laneName(lane);
    if (isProposal(event) && event instanceof TraceEvent.Start call) {
      return Optional.of(
          "%s proposes %s in instance %d"
              .formatted(name, ValueLabel.of(call.value(), run), call.seq()));
    } else if (firstDecisionReports.get(index) && event instanceof TraceEvent.StatusIs result) {
      return Optional.of(
          "%s learns that %s is chosen in instance %d"
              .formatted(name, ValueLabel.of(result.value(), run), result.seq()));
    }
    return Optional.empty();
  }
}
