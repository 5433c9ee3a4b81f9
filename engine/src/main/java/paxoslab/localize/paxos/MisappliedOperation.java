package paxoslab.localize.paxos;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.check.store.ChosenWrites;
import paxoslab.check.store.ChosenWrites.Write;
import paxoslab.check.store.StoreOperations;
import paxoslab.diagnose.StoreText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.Effect.StatusCalled;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

/**
 * Finds the line at which a server of the Paxos-based key-value store applied a chosen write
 * wrongly. A get exposes that only later, in correct code.
 *
 * <p>The server is replayed alone. A <i>turn</i> is its handling of one input, and it <i>reads a
 * decision</i> when its Paxos peer's {@code status} returns CHOSEN. After any turn, a simulated get
 * reveals the server's value for the key. Each object of this class examines one suspect write, and
 * {@link #locate(FailedRun)} tries three explanations in order:
 *
 * <ol>
 *   <li>The server read the write's decision twice, and applied it both times.
 *   <li>It skipped the write, or applied a duplicate that a later instance chose.
 *   <li>It applied the write with the wrong effect.
 * </ol>
 *
 * <p>The expected values come from the log of decisions. A write is <i>miscounted</i> if its text
 * occurs too often or too seldom in the server's value.
 *
 * @param get the get that returned a wrong value
 * @param suspect the write that may have been misapplied
 * @param server the replay of the server that answered the get
 * @param reads the server's {@code status} calls in each turn, up to its reply to the get
 */
public record MisappliedOperation(
    TraceIndex index,
    WrongGet get,
    ChosenWrites log,
    Write suspect,
    PeerReplay server,
    List<List<StatusCalled>> reads) {
  /** An upper bound on the conditions evaluated in one turn. */
  private static final int MAX_CONDITIONS = 1 << 16;

  /** The most writes that are checked individually for a wrong effect. */
  private static final int MAX_WRITES = 20;

  /** The last turn whose lines are examined. Each line costs a replay of all earlier turns. */
  private static final int MAX_TURN = 500;

  /**
   * The result of {@link #occurrenceError} if the replayed server doesn't answer the simulated get.
   */
  private static final int UNKNOWN = Integer.MAX_VALUE;

  /**
   * Returns a wrong get's violation with the line that misapplied a write; empty if none is found.
   */
  public static Optional<Finding> locate(FailedRun run) {
    return WrongGet.find(run.finding, run.trace).flatMap(get -> locate(run, get));
  }

  private static Optional<Finding> locate(FailedRun run, WrongGet get) {
    Finding finding = run.finding;
    PeerReplay server = run.replay(get.reply().from());
    ChosenWrites chosen = ChosenWrites.before(get.operation(), get.store()).orElse(null);
    if (chosen == null || get.returned().equals(chosen.expectedValue())) {
      return Optional.empty();
    }
    List<List<StatusCalled>> reads =
        new ServerReplay(server).statusCallsByTurn(server.turnBefore(get.reply().id()));
    for (Write write : chosen.writesOccurringTooOften(get.returned())) {
      Optional<Finding> found =
          new MisappliedOperation(run.index, get, chosen, write, server, reads)
              .explainAppliedTwice(finding);
      if (found.isPresent()) {
        return found;
      }
    }
    for (Write write : chosen.suspectWrites(get.returned(), finding.evidence())) {
      Optional<Finding> found =
          new MisappliedOperation(run.index, get, chosen, write, server, reads)
              .explainSkippedOrDuplicate(finding);
      if (found.isPresent()) {
        return found;
      }
    }
    for (Write write : chosen.effectiveWrites().stream().limit(MAX_WRITES).toList()) {
      MisappliedOperation search =
          new MisappliedOperation(run.index, get, chosen, write, server, reads);
      if (search.firstTurnReadingDecision(write.seq()) < 0) {
        break; // The server skipped this write, so all later values may be wrong.
      } else if (search.isValueWrongAfterWrite()) {
        return search.explainWrongEffect(finding);
      }
    }
    return Optional.empty();
  }

  /** Chooses the explanation by whether the server ever read the suspect's decision. */
  private Optional<Finding> explainSkippedOrDuplicate(Finding finding) {
    int lastPendingTurn = -1; // The last turn in which it saw the instance undecided, if any.
    for (int turn = 1; turn < reads.size(); turn++) {
      List<StatusCalled> turnReads = reads.get(turn);
      if (turnReads.stream().anyMatch(this::readsSuspectsDecision)) {
        return explainMishandledDecision(finding, turn);
      } else if (turnReads.stream().anyMatch(read -> readsSuspectAs(read, Fate.FORGOTTEN))) {
        return Optional.empty(); // A different bug: it called done on the instance too early.
      } else if (turnReads.stream().anyMatch(read -> read.seq() == suspect.seq())) {
        lastPendingTurn = turn;
      }
    }
    return lastPendingTurn < 0
        ? Optional.empty()
        : explainSkippedInstance(finding, lastPendingTurn);
  }

  /**
   * Handles a server that read the decision in this turn, but left the write out or applied a
   * duplicate. Blames a condition whose inversion brings the value closer to the correct one.
   */
  private Optional<Finding> explainMishandledDecision(Finding finding, int turn) {
    if (log.valueAfter(suspect.seq()).equals(valueAfter(turn))) {
      return Optional.empty(); // Its store was correct then, and went wrong later.
    }
    int error = occurrenceError(server.turnsUpTo(turn));
    List<Effect> originalEffects = server.lastTurnEffects(server.turnsUpTo(turn));
    if (error == 0 || error == UNKNOWN) {
      return Optional.empty();
    }
    Optional<Location> condition =
        server
            .inversions()
            .innermostFixingInversion(
                turn,
                conditionsBeforeRead(turn),
                turns ->
                    occurrenceError(turns) < error
                        && ServerReplay.keepsPeerCalls(
                            server.lastTurnEffects(turns), originalEffects));
    if (condition.isPresent()) {
      return Optional.of(
          describeMishandledDecision(finding, turn, condition.get().withoutMethod()));
    }
    // A server that never checks for duplicates has no such condition.
    return suspect.isRepeated()
        ? lineOfWrite(turn).map(line -> describeMishandledDecision(finding, turn, line))
        : Optional.empty();
  }

  private Finding describeMishandledDecision(Finding finding, int turn, Location line) {
    if (!suspect.isRepeated()) {
      return withLine(finding, readStep(turn, suspect.seq()), line, Cause.WRITE_LEFT_OUT);
    }
    String write = StoreText.request(suspect.operation().sends().getFirst().msg());
    String text =
        "%s applied %s again in instance %d".formatted(serverName(), write, suspect.seq());
    Finding.Step step = new Finding.Step(server.inputOf(turn).event(), text);
    return withLine(finding, step, line, Cause.APPLIED_AGAIN).followedBy(text);
  }

  /** Detects a write that was chosen once, but whose decision the server read and applied again. */
  private Optional<Finding> explainAppliedTwice(Finding finding) {
    return IntStream.range(0, reads.size())
        .filter(turn -> reads.get(turn).stream().anyMatch(this::readsSuspectsDecision))
        .skip(1)
        .filter(this::isMiscountedAfter)
        .boxed()
        .findFirst()
        .map(turn -> describeAppliedTwice(finding, turn));
  }

  private Finding describeAppliedTwice(Finding finding, int turn) {
    Location line =
        reads.get(turn).stream().filter(this::readsSuspectsDecision).findFirst().orElseThrow().at();
    String text =
        "%s's status(%d) returned CHOSEN more than once, at %s"
            .formatted(serverName(), suspect.seq(), line);
    return withLine(finding, readStep(turn, suspect.seq()), line, Cause.APPLIED_TWICE)
        .followedBy(text);
  }

  private boolean readsSuspectsDecision(StatusCalled read) {
    return readsSuspectAs(read, Fate.CHOSEN);
  }

  /** True if the server's value is wrong once it has learned that the write was chosen. */
  private boolean isValueWrongAfterWrite() {
    int turn = firstTurnReadingDecision(suspect.seq());
    if (decisionsReadIn(turn).size() > 1) {
      return false; // The effect of this write can't be observed on its own.
    }
    String value = valueAfter(turn);
    // The value may already include later writes that the server proposed itself.
    String expected = log.valueAfter(suspect.seq());
    if (value == null || value.startsWith(expected)) {
      return false;
    }
    boolean beginsWithLaterWrite =
        log.effectiveWrites().stream()
            .filter(later -> later.seq() > suspect.seq())
            .map(later -> StoreOperations.stringValue(later.operation()))
            .anyMatch(text -> !text.isEmpty() && value.startsWith(text));
    return !beginsWithLaterWrite;
  }

  /** Handles a write that was applied with the wrong effect, so that no condition is to blame. */
  private Optional<Finding> explainWrongEffect(Finding finding) {
    int turn = firstTurnReadingDecision(suspect.seq());

    return lineOfWrite(turn)
        .map(
            line -> withLine(finding, readStep(turn, suspect.seq()), line, Cause.WRITE_MISAPPLIED));
  }

  /**
   * Finds the line that applies the write in this turn. It is the first line after the {@code
   * status} call that doesn't also run when the server applies the get.
   */
  private Optional<Location> lineOfWrite(int turn) {
    int getTurn = firstTurnReadingDecision(log.getInstance());
    if (getTurn <= turn || getTurn > MAX_TURN) {
      return Optional.empty();
    }
    Location readLine = decisionsReadIn(turn).getFirst().at();
    List<Location> linesOfGet = server.lines(getTurn);
    return server.lines(turn).stream()
        .dropWhile(line -> !line.withoutMethod().equals(readLine))
        .filter(line -> !linesOfGet.contains(line))
        .findFirst()
        .map(Location::withoutMethod);
  }

  private List<StatusCalled> decisionsReadIn(int turn) {
    return reads.get(turn).stream().filter(MisappliedOperation::isChosen).toList();
  }

  /** The first turn in which the server learned the decision of an instance, or -1. */
  private int firstTurnReadingDecision(int seq) {
    return IntStream.range(0, reads.size())
        .filter(
            turn -> reads.get(turn).stream().anyMatch(read -> read.seq() == seq && isChosen(read)))
        .findFirst()
        .orElse(-1);
  }

  /** Handles a server that never learned the decision, and applied a later one in this turn. */
  private Optional<Finding> explainSkippedInstance(Finding finding, int turn) {
    if (!isMiscountedAfter(turn)) {
      return Optional.empty();
    }
    return reads.get(turn).stream()
        .dropWhile(read -> read.seq() != suspect.seq())
        .filter(read -> read.seq() > suspect.seq() && isChosen(read))
        .findFirst()
        .map(laterRead -> describeSkippedInstance(finding, turn, laterRead));
  }

  private Finding describeSkippedInstance(Finding finding, int turn, StatusCalled laterRead) {
    String text =
        "%s continued with instance %d at %s, without the decision of instance %d"
            .formatted(serverName(), laterRead.seq(), laterRead.at(), suspect.seq());
    return withLine(
            finding, readStep(turn, laterRead.seq()), laterRead.at(), Cause.INSTANCE_SKIPPED)
        .followedBy(text);
  }

  /**
   * Returns a captioned event for the report's diagram. Its event is NONE if no recorded event
   * began the turn.
   */
  private Finding.Step readStep(int turn, int seq) {
    String text = "%s reads the decision of instance %d".formatted(serverName(), seq);
    return new Finding.Step(server.inputOf(turn).event(), text);
  }

  /**
   * Returns the violation with the server as the blamed node, and with this cause and line. If the
   * step has an event, it joins the evidence as the moment at which the line ran.
   */
  private Finding withLine(
      Finding finding, Finding.Step step, @Nullable Location line, Cause cause) {
    Finding explained =
        finding.at(finding.at(), get.reply().from()).withSteps(step.blamed(true)).because(cause);
    List<Integer> evidence = finding.evidenceWith(Stream.of(suspect.operation().call().id()));
    return step.event() == TraceEvent.NONE
        ? explained.shownBy(evidence, line).withNote(line, step.text())
        : explained.shownBy(FailedRun.mergeEventIds(evidence, step.event()), line).blaming(line);
  }

  private String serverName() {
    return "s" + get.reply().from();
  }

  private boolean isMiscountedAfter(int turn) {
    int error = occurrenceError(server.turnsUpTo(turn));
    return error != 0 && error != UNKNOWN;
  }

  /**
   * The number of missing or extra occurrences of the suspect's text in the server's value after
   * these turns, or {@link #UNKNOWN}.
   */
  private int occurrenceError(List<IsolatedPeer.Turn> turns) {
    String value = valueAfter(turns);
    return value == null ? UNKNOWN : Math.abs(log.extraOccurrences(suspect, value));
  }

  private @Nullable String valueAfter(int turn) {
    return valueAfter(server.turnsUpTo(turn));
  }

  private @Nullable String valueAfter(List<IsolatedPeer.Turn> turns) {
    return new ServerReplay(server)
        .valueOf(get.key(), turns, get.store().decisions().headMap(suspect.seq(), true));
  }

  private boolean readsSuspectAs(StatusCalled read, Fate fate) {
    return read.seq() == suspect.seq() && read.fate() == fate;
  }

  private static boolean isChosen(StatusCalled read) {
    return read.fate() == Fate.CHOSEN;
  }

  /**
   * Finds by binary search how many conditions a turn evaluates before the server reads the
   * instance.
   */
  private int conditionsBeforeRead(int turn) {
    return PeerReplay.firstWrong(0, MAX_CONDITIONS, condition -> isAfterRead(condition, turn)) - 1;
  }

  /**
   * True if the server reads the suspect's decision before it reaches the turn's condition with
   * this number. Inverting the condition puts a {@code Located} effect at its position, and {@code
   * Follow} makes the {@code status} calls appear among the effects.
   */
  private boolean isAfterRead(int condition, int turn) {
    List<IsolatedPeer.Turn> turns =
        server.turnsWithChange(new Stimulus.Invert(condition), turn, turn);
    long now = server.inputOf(turn).nowMicros();
    turns.add(turn, new IsolatedPeer.Turn(now, new Stimulus.Follow(suspect.seq())));
    return server.lastTurnEffects(turns).stream()
        .takeWhile(effect -> !(effect instanceof Effect.Located))
        .anyMatch(
            effect -> effect instanceof StatusCalled read && readsSuspectAs(read, Fate.CHOSEN));
  }
}
