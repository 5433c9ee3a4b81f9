package paxoslab.localize.paxos;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import paxoslab.api.AcceptArgs;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.Messages;
import paxoslab.wire.Place;
import paxoslab.wire.Value;

/**
 * Finds the line at which a restarted Paxos peer reads a disk record whose content it then fails to
 * remember, such as a vote or the argument of a {@code done} call. If the record holds the lost
 * data, the read is more likely to be wrong than the write.
 *
 * <p>A trace doesn't record reads, so the replay changes the record's type to make the reading line
 * fail.
 */
public record DiskReadSearch(FailedRun run) {
  /**
   * Returns the violation with the reading line, or with a remark that the peer never uses the
   * record. Empty if the record doesn't hold the lost data.
   */
  public Optional<Finding> explain() {
    PeerReplay peer = run.blamedNodeReplay();
    // A missed deadline's event may precede the restart.
    int end = run.finding.evidence().stream().reduce(run.finding.at(), Math::max);
    int lastTurn = peer.turnBefore(end + 1);
    int restartTurn =
        IntStream.rangeClosed(0, lastTurn)
            .filter(turn -> peer.inputOf(turn).stimulus() instanceof Stimulus.Restart)
            .max()
            .orElse(-1);
    if (restartTurn < 0) {
      return Optional.empty();
    }
    Stimulus.Restart restartStimulus = (Stimulus.Restart) peer.inputOf(restartTurn).stimulus();
    return evidence(Disk.class, restartTurn)
        .filter(write -> write.op() == TraceEvent.DiskOp.WRITE)
        .flatMap(write -> Stream.ofNullable(write.name()))
        .findFirst()
        .filter(
            name ->
                restartStimulus.disk().containsKey(name)
                    && holdsLostData(restartStimulus.disk().get(name), restartTurn))
        .flatMap(name -> locateRead(name, restartStimulus, restartTurn, lastTurn));
  }

  /** The blamed peer's evidence events before a {@linkplain paxoslab.host.Host turn}. */
  private <T extends TraceEvent> Stream<T> evidence(Class<T> type, int turn) {
    return run.index
        .eventsBefore(run.blamedNodeReplay().inputOf(turn).event(), type)
        .filter(event -> event.peer() == run.finding.peer())
        .filter(event -> run.finding.evidence().contains(event.id()));
  }

  private boolean holdsLostData(Value record, int restartTurn) {
    Optional<Result> min =
        evidence(Result.class, restartTurn).filter(result -> result.op().equals("min")).findFirst();
    if (min.isPresent()) {
      return record.contains(new Value.Scalar(min.get().number() - 1));
    }
    Request<?> request =
        evidence(Reply.class, restartTurn)
            .reduce((earlier, later) -> later)
            .flatMap(run.index::request)
            .map(TraceEvent.Send::msg)
            .orElse(null);
    if (request instanceof SeqArgs done) {
      return record.contains(new Value.Scalar(done.seq()));
    }
    return request != null
        && Messages.ballot(request) >= 0
        && record.contains(new Value.Scalar(Messages.ballot(request)))
        && (!(request instanceof AcceptArgs accept) || record.contains((Value) accept.v()));
  }

  private Optional<Finding> locateRead(
      String name, Stimulus.Restart restartStimulus, int restartTurn, int lastTurn) {
    Map<String, Value> disk = new HashMap<>(restartStimulus.disk());
    disk.put(name, new Value.Scalar(true));
    List<IsolatedPeer.Turn> replay = run.blamedNodeReplay().turnsUpTo(lastTurn);
    long now = replay.get(restartTurn).nowMicros();
    replay.set(
        restartTurn,
        new IsolatedPeer.Turn(now, new Stimulus.Restart(disk, restartStimulus.watched())));
    List<List<Effect>> turns = run.blamedNodeReplay().replayUntilFault(replay);
    if (turns.equals(
        run.blamedNodeReplay().replayUntilFault(run.blamedNodeReplay().turnsUpTo(lastTurn)))) {
      return Optional.of(
          describeUnusedRecord(name, run.blamedNodeReplay().inputOf(restartTurn).event()));
    }
    int event = run.blamedNodeReplay().inputOf(turns.size() - 1).event();
    return turns.get(turns.size() - 1).stream()
        .flatMap(effect -> effect instanceof Effect.Fault f ? f.stack().stream() : Stream.empty())
        .findFirst()
        .filter(line -> event != TraceEvent.NONE)
        .map(line -> blameRead(name, event, Place.withoutMethod(line)));
  }

  private Finding blameRead(String name, int event, String line) {
    String step = "%s read %s from its disk".formatted(run.index.name(run.finding.peer()), name);
    return run.finding
        .withSteps(new Finding.Step(event, step).blamed(true))
        .shownBy(FailedRun.mergeEventIds(run.finding.evidence(), event), run.finding.where())
        .blaming(line);
  }

  /**
   * Reports that the peer ignored the record. A missing read has no line, so the report shows the
   * line of the violating event.
   */
  private Finding describeUnusedRecord(String name, int restartEvent) {
    String peer = run.index.name(run.finding.peer());
    String text =
        "The record %s survived the crash, but %s did not read it back, or ignored it: a replay with other data in that record behaves the same"
            .formatted(name, peer);
    String step = "%s restarted, and did not use %s on its disk".formatted(peer, name);
    return run.finding
        .withSteps(new Finding.Step(restartEvent, step))
        .followedBy(text)
        .shownBy(
            FailedRun.mergeEventIds(run.finding.evidence(), restartEvent),
            run.index.event(run.finding.at()).map(TraceEvent::at).orElse(null))
        .because(Cause.RECORD_UNREAD.id());
  }
}
