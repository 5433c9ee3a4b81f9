package paxoslab.localize.paxos;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.diagnose.LineLabel;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.rules.HostRules;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * The records that the blamed node read from its disk after its last restart. A trace has no reads,
 * so they come from a replay.
 *
 * @param reads by record, its first read, unless the node had changed the record since the restart
 */
public record DiskReadSearch(FailedRun run, Restart restart, Map<String, Read> reads) {
  /** The most missing records that are tested as the reason for a lower {@code min()}. */
  private static final int MAX_MISSING = 5;

  /** A read, and the event that began its turn. */
  record Read(int event, @Nullable Location line) {}

  /** Empty unless the node restarted from its disk after the violation's evidence begins. */
  public static Optional<DiskReadSearch> of(FailedRun run) {
    Finding finding = run.finding;
    if (LineLabel.isTaskViolation(finding) && !finding.violates(HostRules.EXCEPTION_ESCAPED)) {
      return Optional.empty(); // A replay would repeat an endless loop, or fill the memory again.
    }
    // A missed deadline's event may precede the restart.
    int end = finding.evidence().stream().reduce(finding.at(), Math::max) + 1;
    int begin = finding.evidence().stream().reduce(finding.at(), Math::min);
    return run.index
        .eventsBefore(end, Restart.class)
        .filter(restart -> restart.peer() == finding.peer() && !restart.memory())
        .filter(restart -> restart.id() >= begin)
        .reduce((_, later) -> later)
        .filter(restart -> run.blamedNodeReplay().turnStartedBy(restart.id()) >= 0) // Not scripted.
        .map(restart -> new DiskReadSearch(run, restart, replayReads(run, restart, end)));
  }

  private static Map<String, Read> replayReads(FailedRun run, Restart restart, int end) {
    PeerReplay node = run.blamedNodeReplay();
    int restartTurn = node.turnStartedBy(restart.id());
    int lastTurn = node.turnBefore(end);
    List<List<Effect>> effects =
        node.replay(node.turnsWithChange(new Stimulus.FollowReads(), restartTurn, lastTurn));
    Map<String, Read> reads = new LinkedHashMap<>();
    Set<String> changed = new HashSet<>();
    for (int turn = restartTurn; turn <= lastTurn; turn++) {
      for (Effect effect : effects.get(turn + 1)) { // The inserted turn shifts the others by one.
        if (effect instanceof Effect.DiskWrite write) {
          changed.add(write.name());
        } else if (effect instanceof Effect.DiskRead read && !changed.contains(read.name())) {
          reads.putIfAbsent(read.name(), new Read(node.inputOf(turn).event(), read.at()));
        }
      }
    }
    return reads;
  }

  /** Returns the violation with the names of the records, which the report lists. */
  public Finding addReadsTo(Finding finding) {
    return finding.with(
        finding
            .facts()
            .withRecovery(new Facts.Recovery(restart.id(), List.copyOf(reads.keySet()))));
  }

  /**
   * Explains why a Paxos peer lacks a vote or a done number, although the record in the evidence
   * holds it. Empty if that record doesn't hold it.
   */
  public Optional<Finding> explain() {
    Map<String, Value> disk = restartStimulus().disk();
    Optional<MinIs> min = evidenceBeforeRestart(MinIs.class).findFirst();
    return min.flatMap(this::findUnwrittenDoneNumber)
        .or(() ->
            evidenceBeforeRestart(Disk.class)
                .filter(write -> write.op() == TraceEvent.DiskOp.WRITE)
                .flatMap(write -> Stream.ofNullable(write.name()))
                .findFirst()
                .filter(name -> disk.containsKey(name) && holdsLostData(disk.get(name), min))
                .map(name -> reads.containsKey(name) ? blameRead(name) : describeUnread(name)));
  }

  private int restartTurn() {
    return run.blamedNodeReplay().turnStartedBy(restart.id());
  }

  private Stimulus.Restart restartStimulus() {
    return (Stimulus.Restart) run.blamedNodeReplay().inputOf(restartTurn()).stimulus();
  }

  private <T extends TraceEvent> Stream<T> evidenceBeforeRestart(Class<T> type) {
    return run.index
        .eventsBefore(restart.id(), type)
        .filter(event -> event.peer() == restart.peer())
        .filter(event -> run.finding.evidence().contains(event.id()));
  }

  private boolean holdsLostData(Value record, Optional<MinIs> min) {
    if (min.isPresent()) {
      return record.contains(new Value.Scalar(min.get().number() - 1));
    }
    Request<?> request =
        evidenceBeforeRestart(Reply.class)
            .reduce((_, later) -> later)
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

  /** Finds a missing record with which the peer's {@code min()} would have survived the crash. */
  private Optional<Finding> findUnwrittenDoneNumber(MinIs min) {
    Set<String> written = new HashSet<>();
    run.index
        .eventsBefore(restart.id(), Disk.class)
        .filter(disk -> disk.peer() == restart.peer())
        .forEach(disk -> written.add(disk.name()));
    return reads.keySet().stream()
        .filter(name -> !written.contains(name))
        .limit(MAX_MISSING)
        .filter(name -> restoresMinWith(name, min.number()) && !restoresMinWith(null, min.number()))
        .findFirst()
        .map(name -> describeUnwritten(name, min));
  }

  private boolean restoresMinWith(@Nullable String doneRecord, int min) {
    Map<String, Value> disk = new HashMap<>(restartStimulus().disk());
    if (doneRecord != null) {
      disk.put(doneRecord, new Value.Scalar(min - 1));
    }
    List<IsolatedPeer.Turn> turns = run.blamedNodeReplay().turnsUpTo(restartTurn() - 1);
    int first = turns.size();
    turns.add(new IsolatedPeer.Turn(restart.t(), new Stimulus.Restart(disk, List.of())));
    turns.add(new IsolatedPeer.Turn(restart.t(), new Stimulus.Ask(Stimulus.Scope.EVERYTHING)));
    return run.blamedNodeReplay().replayUntilFault(turns).stream()
        .skip(first)
        .flatMap(List::stream)
        .anyMatch(e -> e instanceof Effect.MinIs is && is.number() >= min);
  }

  /** The records that the peer did write are correct, so they leave the evidence. */
  private Finding describeUnwritten(String name, MinIs min) {
    Finding finding = run.finding;
    List<Integer> writes = evidenceBeforeRestart(Disk.class).map(Disk::id).toList();
    String fact = "%s read %s after its restart, but had never written it".formatted(peer(), name);
    List<Finding.Step> steps = new ArrayList<>(finding.steps());
    steps.removeIf(step -> writes.contains(step.event()));
    steps.add(
        new Finding.Step(
                restart.id(), "%s read %s, which it had never written".formatted(peer(), name))
            .blamed(true));
    String cause = "%s. So its min() fell below %d.".formatted(fact, min.number());
    // The symptom may begin with a reply from before the crash.
    boolean symptomBeginsEarlier = steps.stream().anyMatch(step -> step.event() < restart.id());
    String text =
        symptomBeginsEarlier
            ? finding.symptom() + " In between, " + cause
            : cause + " Then " + finding.symptom();
    List<Integer> evidence = new ArrayList<>(finding.evidenceWith(Stream.of(restart.id())));
    evidence.removeAll(writes);
    return finding
        .saying(text, steps)
        .shownBy(evidence, lineOfRead(name))
        .blaming(lineOfRead(name))
        .because(Cause.UNWRITTEN);
  }

  private @Nullable Location lineOfRead(String name) {
    return Optional.ofNullable(reads.get(name))
        .map(Read::line)
        .map(Location::withoutMethod)
        .orElse(null);
  }

  /** The record holds the lost data, so the read is more likely to be wrong than the write. */
  private Finding blameRead(String name) {
    int event = reads.getOrDefault(name, new Read(restart.id(), null)).event();
    int shownAt = event == TraceEvent.NONE ? restart.id() : event;
    String step = "%s read %s from its disk".formatted(peer(), name);
    return run.finding
        .withSteps(new Finding.Step(shownAt, step).blamed(true))
        .alsoShownBy(Stream.of(shownAt))
        .blaming(lineOfRead(name));
  }

  /** A missing read has no line, so the report shows the line of the violating event. */
  private Finding describeUnread(String name) {
    String fact = "%s did not read %s after its restart".formatted(peer(), name);
    return run.finding
        .withSteps(new Finding.Step(restart.id(), fact))
        .followedBy("That record survived the crash, but " + fact)
        .shownBy(run.finding.evidenceWith(Stream.of(restart.id())), run.violatingEvent.at())
        .because(Cause.RECORD_UNREAD);
  }

  private String peer() {
    return run.index.name(restart.peer());
  }
}
