package paxoslab.localize.paxos;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.check.store.StoreChecks;
import paxoslab.diagnose.StoreText;
import paxoslab.diagnose.TraceIndex;
import paxoslab.host.Effect;
import paxoslab.host.Effect.PeerCalled;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.paxos.ChosenOperations.Write;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.rules.Cause;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.wire.Brief;
import paxoslab.wire.Place;
import paxoslab.wire.Value;

/**
 * Finds the line at which a store's server skipped a chosen operation, or applied one again. A get
 * exposes that only later, in correct code.
 *
 * <p>The server is replayed alone. In the {@linkplain paxoslab.host.Host turn} in which it reads
 * the decision, its conditions are inverted one at a time, until the get returns the correct value.
 *
 * @param reads the server's status calls to its peer, in each turn before it replies to the get
 */
public record MisappliedOperation(
    TraceIndex index, WrongGet get, Write wrong, PeerReplay server, List<List<PeerCalled>> reads) {
  /** An upper bound on the conditions evaluated in one turn. */
  private static final int MAX_DECIDED = 1 << 16;

  /** The most writes that are checked individually for a wrong effect. */
  private static final int MAX_WRITES = 20;

  /** The last turn whose lines are examined. Each line costs a replay of all earlier turns. */
  private static final int LATEST_TURN = 500;

  private static final int UNKNOWN = Integer.MAX_VALUE;

  /** Returns a wrong get's violation with that line; empty if none is found. */
  public static Optional<Finding> locate(FailedRun run) {
    return WrongGet.of(run.finding, run.trace).flatMap(get -> locate(run, get));
  }

  private static Optional<Finding> locate(FailedRun run, WrongGet get) {
    Finding finding = run.finding;
    PeerReplay server = run.replay(get.answer().from());
    ChosenOperations chosen = get.chosen();
    if (!chosen.knowsValue() || get.returned().equals(chosen.value())) {
      return Optional.empty();
    }
    List<List<PeerCalled>> reads =
        new ServerReplay(server).reads(server.turnBefore(get.answer().id()));
    for (Write write : chosen.shownTooOften(get.returned())) {
      Optional<Finding> found =
          new MisappliedOperation(run.index, get, write, server, reads).appliedTwice(finding);
      if (found.isPresent()) {
        return found;
      }
    }
    for (Write write : chosen.misapplied(get.returned(), finding.evidence())) {
      Optional<Finding> found =
          new MisappliedOperation(run.index, get, write, server, reads).locate(finding);
      if (found.isPresent()) {
        return found;
      }
    }
    for (Write write : chosen.effective().stream().limit(MAX_WRITES).toList()) {
      MisappliedOperation suspect = new MisappliedOperation(run.index, get, write, server, reads);
      if (suspect.isWrongSince()) {
        return suspect.miswritten(finding);
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> locate(Finding finding) {
    int open = -1;
    for (int turn = 1; turn < reads.size(); turn++) {
      List<PeerCalled> here = reads.get(turn);
      if (here.stream().anyMatch(this::isDecision)) {
        return misread(finding, turn);
      } else if (here.stream().anyMatch(read -> isIts(read, Fate.FORGOTTEN))) {
        return Optional.empty(); // It called done on the instance too early.
      }
      open = here.stream().anyMatch(read -> read.seq() == wrong.seq()) ? turn : open;
    }
    return open < 0 ? Optional.empty() : skipped(finding, open, reads.get(open));
  }

  /** Handles a server that read the decision in this turn, but applied it wrongly. */
  private Optional<Finding> misread(Finding finding, int turn) {
    if (get.chosen().valueAfter(wrong.seq()).equals(valueAfter(turn))) {
      return Optional.empty(); // Its store was correct then, and went wrong later.
    }
    int error = error(server.upTo(turn));
    List<Effect> before = server.last(server.upTo(turn));
    if (error == 0 || error == UNKNOWN) {
      return Optional.empty();
    }
    Optional<String> line =
        server.innermostDecision(
            turn,
            decidedBefore(turn),
            turns ->
                error(turns) < error && ServerReplay.keepsPeerCalls(server.last(turns), before));
    if (line.isPresent()) {
      return Optional.of(misread(finding, turn, Place.withoutMethod(line.get())));
    }
    // A server that never checks for duplicates has no such condition.
    return wrong.isRepeated()
        ? lineOfWrite(turn).map(at -> misread(finding, turn, at))
        : Optional.empty();
  }

  private Finding misread(Finding finding, int turn, String place) {
    String text =
        wrong.isRepeated()
            ? "%s applied %s again in instance %d"
            : "In a replay, %s's value lacks %s after it has read that decision in instance %d";
    return withLine(
        finding,
        reading(turn, wrong.seq()),
        place,
        isAlreadyExplained(finding) ? "" : text.formatted(name(), operation(), wrong.seq()),
        wrong.isRepeated() ? Cause.APPLIED_AGAIN : Cause.WRITE_LEFT_OUT);
  }

  /** True if the violation already has a cause whose evidence includes this write's decision. */
  private boolean isAlreadyExplained(Finding finding) {
    return finding.cause() != null
        && finding.evidence().stream()
            .flatMap(id -> index.event(id).stream())
            .anyMatch(
                event -> event instanceof Result r && !r.isStores() && r.seq() == wrong.seq());
  }

  private String operation() {
    return StoreText.request(wrong.operation().sends().get(0).msg());
  }

  /** Detects a write that was chosen once, but whose decision the server read and applied again. */
  private Optional<Finding> appliedTwice(Finding finding) {
    return IntStream.range(0, reads.size())
        .filter(turn -> reads.get(turn).stream().anyMatch(this::isDecision))
        .skip(1)
        .filter(turn -> !List.of(0, UNKNOWN).contains(error(server.upTo(turn))))
        .boxed()
        .findFirst()
        .map(turn -> appliedTwice(finding, turn));
  }

  private Finding appliedTwice(Finding finding, int turn) {
    String at = reads.get(turn).stream().filter(this::isDecision).findFirst().orElseThrow().at();
    String text =
        "%s had read the decision of instance %d more than once, at %s"
            .formatted(name(), wrong.seq(), at);
    return withLine(finding, reading(turn, wrong.seq()), at, text, Cause.APPLIED_TWICE);
  }

  private boolean isDecision(PeerCalled read) {
    return isIts(read, Fate.CHOSEN);
  }

  /** True if the server's value is wrong once it has learned that the write was chosen. */
  private boolean isWrongSince() {
    int turn = firstRead(wrong.seq());
    String value = turn < 0 || decisions(turn).size() > 1 ? null : valueAfter(turn);
    // The value may already include later writes that the server proposed itself.
    String right = get.chosen().valueAfter(wrong.seq());
    return value != null
        && !value.startsWith(right)
        && get.chosen().effective().stream()
            .filter(later -> later.seq() > wrong.seq())
            .map(later -> StoreChecks.text(later.operation()))
            .noneMatch(text -> !text.isEmpty() && value.startsWith(text));
  }

  /** Handles a write that was applied with the wrong effect, so that no condition is to blame. */
  private Optional<Finding> miswritten(Finding finding) {
    int turn = firstRead(wrong.seq());
    Value actual = new Value.Text(Objects.requireNonNull(valueAfter(turn)));
    Value expected = new Value.Text(get.chosen().valueAfter(wrong.seq()));
    String value = Brief.beside(actual, expected);
    String right = Brief.beside(expected, actual);
    String text =
        "In a replay, a get at %s returns %s instead of %s once %1$s has read the decision on %s."
            + " In the run, %s";
    return lineOfWrite(turn)
        .map(
            at ->
                withLine(
                    finding.saying(
                        text.formatted(name(), value, right, operation(), finding.symptom())),
                    reading(turn, wrong.seq()),
                    at,
                    "",
                    Cause.WRITE_MISAPPLIED));
  }

  /** The line that applies a write: the first after the read that doesn't also run for the get. */
  private Optional<String> lineOfWrite(int turn) {
    int other = firstRead(get.chosen().seq(get.get()));
    if (other <= turn || other > LATEST_TURN) {
      return Optional.empty();
    }
    String read = decisions(turn).get(0).at();
    List<String> always = server.lines(other);
    return server.lines(turn).stream()
        .dropWhile(line -> !Place.withoutMethod(line).equals(read))
        .filter(line -> !always.contains(line))
        .findFirst()
        .map(Place::withoutMethod);
  }

  private List<PeerCalled> decisions(int turn) {
    return reads.get(turn).stream().filter(MisappliedOperation::isChosen).toList();
  }

  /** The first turn in which the server learned the decision of an instance, or -1. */
  private int firstRead(int seq) {
    return IntStream.range(0, reads.size())
        .filter(
            turn -> reads.get(turn).stream().anyMatch(read -> read.seq() == seq && isChosen(read)))
        .findFirst()
        .orElse(-1);
  }

  /** Handles a server that never learned the decision, and applied a later one in this turn. */
  private Optional<Finding> skipped(Finding finding, int turn, List<PeerCalled> reads) {
    int error = error(server.upTo(turn));
    return error == 0 || error == UNKNOWN
        ? Optional.empty()
        : reads.stream()
            .dropWhile(read -> read.seq() != wrong.seq())
            .filter(read -> read.seq() > wrong.seq() && isChosen(read))
            .findFirst()
            .map(
                read ->
                    withLine(
                        finding,
                        reading(turn, read.seq()),
                        read.at(),
                        "%s continued with instance %d at %s, without the decision of instance %d"
                            .formatted(name(), read.seq(), read.at(), wrong.seq()),
                        Cause.INSTANCE_SKIPPED));
  }

  private Finding.Step reading(int turn, int seq) {
    String text = "%s read the decision of instance %d".formatted(name(), seq);
    return new Finding.Step(server.heard(turn).event(), text);
  }

  /** Returns the violation with a line, and the step in which that line ran. */
  private Finding withLine(
      Finding finding, Finding.Step step, @Nullable String line, String text, Cause cause) {
    Finding explained =
        finding
            .at(finding.at(), get.answer().from())
            .withSteps(step.blamed(true))
            .followedBy(text)
            .because(cause.id());
    return step.event() == TraceEvent.NONE
        ? explained.shownBy(finding.evidence(), line)
        : explained.shownBy(FailedRun.with(finding.evidence(), step.event()), line).blaming(line);
  }

  private String name() {
    return "s" + get.answer().from();
  }

  /** The number of missing or extra occurrences of the write in the server's value, or UNKNOWN. */
  private int error(List<IsolatedPeer.Turn> turns) {
    String value = valueAfter(turns);
    return value == null ? UNKNOWN : get.chosen().error(wrong, value);
  }

  private @Nullable String valueAfter(int turn) {
    return valueAfter(server.upTo(turn));
  }

  private @Nullable String valueAfter(List<IsolatedPeer.Turn> turns) {
    return new ServerReplay(server).valueOf(get.key(), turns, get.chosen().upTo(wrong.seq()));
  }

  private boolean isIts(PeerCalled read, Fate fate) {
    return read.seq() == wrong.seq() && ServerReplay.isAnswer(read, fate);
  }

  private static boolean isChosen(PeerCalled read) {
    return ServerReplay.isAnswer(read, Fate.CHOSEN);
  }

  /** The number of conditions that a turn evaluates before the server reads the instance. */
  private int decidedBefore(int turn) {
    return PeerReplay.firstWrong(0, MAX_DECIDED, condition -> isAfterRead(condition, turn)) - 1;
  }

  private boolean isAfterRead(int condition, int turn) {
    List<IsolatedPeer.Turn> turns = server.changed(new Stimulus.Invert(condition), turn, turn);
    long now = server.heard(turn).nowMicros();
    turns.add(turn, new IsolatedPeer.Turn(now, new Stimulus.Follow(wrong.seq())));
    return server.last(turns).stream()
        .takeWhile(effect -> !(effect instanceof Effect.Located))
        .anyMatch(effect -> effect instanceof PeerCalled read && isIts(read, Fate.CHOSEN));
  }
}
