package paxoslab.localize;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.diagnose.StoreText;
import paxoslab.host.Effect;
import paxoslab.host.IsolatedPeer;
import paxoslab.host.Stimulus;
import paxoslab.localize.replay.FailedRun;
import paxoslab.localize.replay.InversionSearch;
import paxoslab.localize.replay.PeerReplay;
import paxoslab.solution.LineNames;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Location;

/**
 * Finds the line of the student's code behind a violation of a lab's own invariant ({@code Law}).
 * The invariant blames one step of the run, and gives a <i>clue</i>: names that the wrong line
 * probably contains, and whether it is a condition.
 *
 * <p>A trace records only the line that sent a message or returned a result, which is usually
 * correct. So this class replays the step's node alone, and uses the clue to select among the lines
 * that run in that step.
 */
final class BlamedLineSearch {
  /**
   * The last {@linkplain paxoslab.host.Host turn} that is searched, because trying a line replays
   * all earlier turns.
   */
  static final int MAX_TURN = 2_000;

  /** Limits the causal chain, because a task may go from sync to sync for a whole run. */
  private static final int MAX_CAUSES = 6;

  /** An inverted condition may make a peer sync forever. */
  private static final int MAX_SYNCS = 4;

  private final PeerReplay node;
  private final TraceEvent event;
  private final Finding.Clue clue;
  private final LineNames names;

  /**
   * The turns in which the step ran. A turn handles one input, so there are several if the step's
   * task waited.
   */
  private final List<Integer> turns;

  private BlamedLineSearch(FailedRun run, Finding.Step step, Solution solution) {
    this.event = run.index.event(step.event()).orElseThrow();
    this.node = run.replay(event.peer());
    this.clue = step.clue();
    this.names = new LineNames(solution);
    Stream<Integer> causingTurns = causes(event, run, MAX_CAUSES).map(node::turnStartedBy);
    Stream<Integer> candidates =
        Stream.concat(causingTurns, Stream.of(node.turnBefore(event.id() + 1)));
    this.turns =
        candidates.filter(turn -> turn >= 0 && turn <= MAX_TURN).distinct().sorted().toList();
  }

  /** Returns the run's violation, adding a line to its blamed step if one matches the clue. */
  static Finding locate(FailedRun run, Solution solution) {
    Finding finding = DecisiveReply.narrowBlame(run);
    return finding
        .blamed()
        .filter(step -> !step.clue().equals(Finding.Clue.NONE))
        .filter(step -> run.index.event(step.event()).isPresent())
        .flatMap(step -> new BlamedLineSearch(run, step, solution).line())
        .map(finding::blaming)
        .orElse(finding);
  }

  /** The ids of an event and of its causes, back to the one that woke its node. */
  private static Stream<Integer> causes(TraceEvent event, FailedRun run, int maxDepth) {
    boolean isNodesAction =
        event instanceof TraceEvent.Send
            || event instanceof TraceEvent.Reply
            || event instanceof TraceEvent.Disk;
    Stream<TraceEvent> cause =
        run.index.event(event.cause()).filter(_ -> isNodesAction && maxDepth > 0).stream();
    return Stream.concat(
        Stream.of(event.id()), cause.flatMap(earlier -> causes(earlier, run, maxDepth - 1)));
  }

  private Optional<Location> line() {
    if (turns.isEmpty()) {
      return Optional.empty();
    }
    // Search the latest turn first, because code that ran before a wait is less relevant.
    Stream<Integer> backwards = turns.stream().sorted(Comparator.reverseOrder());
    Optional<Location> condition = clue.decides() ? decidingCondition() : Optional.empty();
    if (clue.decides() && event instanceof TraceEvent.Reply && turns.size() == 1) {
      return condition; // Only a condition in this one turn could have changed the reply.
    }
    return condition.or(() -> firstMatchingClue(backwards.flatMap(node::eachLine)));
  }

  private Optional<Location> firstMatchingClue(Stream<Location> lines) {
    return lines
        .map(Location::withoutMethod)
        .filter(line -> clue.names().stream().anyMatch(name -> names.mentions(line, name)))
        .findFirst();
  }

  /**
   * Of the conditions that affect the step's outcome, returns the first that matches the clue. If
   * none does, the student probably omitted a comparison, and the last of them is the closest line.
   */
  private Optional<Location> decidingCondition() {
    int first = turns.getFirst();
    List<?> originalOutcome = outcome(effectsUntilSynced(node.turnsUpTo(first)));
    List<Effect.Located> deciding =
        node.inversions()
            .invertEachCondition(first, first)
            .filter(trial -> differs(effectsUntilSynced(trial.turns()), originalOutcome))
            .map(InversionSearch.Trial::location)
            .toList();
    Optional<Effect.Located> last = deciding.stream().reduce((_, later) -> later);
    return firstMatchingClue(deciding.stream().flatMap(location -> location.stack().stream()))
        .or(() -> last.map(Effect.Located::at).map(Location::withoutMethod));
  }

  /** The effects of the last turn, and of the turns that complete its disk syncs. */
  private List<Effect> effectsUntilSynced(List<IsolatedPeer.Turn> before) {
    List<IsolatedPeer.Turn> turns = new ArrayList<>(before);
    long now = turns.getLast().nowMicros();
    List<Effect> effects = new ArrayList<>(node.lastTurnEffects(turns));
    for (int i = 0; i < effects.size() && turns.size() < before.size() + MAX_SYNCS; i++) {
      if (effects.get(i) instanceof Effect.DiskSync sync) {
        turns.add(new IsolatedPeer.Turn(now, new Stimulus.TimerFired(sync.timer())));
        effects.addAll(node.lastTurnEffects(turns));
      }
    }
    return effects;
  }

  private boolean differs(List<Effect> effects, List<?> originalOutcome) {
    List<?> newOutcome = outcome(effects);
    return effects.stream().noneMatch(Effect.Fault.class::isInstance)
        && !newOutcome.isEmpty()
        && !newOutcome.equals(originalOutcome);
  }

  /** For a reply, whether it is a rejection; for any other step, the values that it writes. */
  private List<?> outcome(List<Effect> effects) {
    if (event instanceof TraceEvent.Reply
        && node.inputOf(turns.getFirst()).stimulus() instanceof Stimulus.Deliver request) {
      return ofType(effects, Effect.SendReply.class)
          .filter(reply -> reply.delivery() == request.delivery())
          .map(reply -> StoreText.isRejection(reply.reply()))
          .toList();
    }
    return ofType(effects, Effect.DiskWrite.class).map(Effect.DiskWrite::value).distinct().toList();
  }

  private static <E extends Effect> Stream<E> ofType(List<Effect> effects, Class<E> kind) {
    return effects.stream().filter(kind::isInstance).map(kind::cast);
  }
}
