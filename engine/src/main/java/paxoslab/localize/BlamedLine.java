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
import paxoslab.localize.replay.PeerReplay;
import paxoslab.solution.LineNames;
import paxoslab.solution.Solution;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.wire.Place;

/**
 * Finds the line of the step that a {@code Law} blames. A run records only the line that sent a
 * message or returned a result, which is usually correct. So the step's node is replayed alone, and
 * the {@code Law}'s clue selects among the lines that run in that step.
 */
final class BlamedLine {
  /**
   * The last {@linkplain paxoslab.host.Host turn} that is searched, because trying a line replays
   * all earlier turns.
   */
  static final int LATEST_TURN = 2_000;

  /** Limits the causal chain, because a task may go from sync to sync for a whole run. */
  private static final int MAX_CAUSES = 6;

  /** An inverted condition may make a peer sync forever. */
  private static final int MAX_SYNCS = 4;

  private final PeerReplay node;
  private final TraceEvent event;
  private final Finding.Clue clue;
  private final LineNames names;

  /** A step has several turns if its task waits. */
  private final List<Integer> turns;

  private BlamedLine(FailedRun run, Finding.Step step, Solution solution) {
    this.event = run.index.event(step.event()).orElseThrow();
    this.node = run.replay(event.peer());
    this.clue = step.clue();
    this.names = new LineNames(solution);
    Stream<Integer> began = causes(event, run, MAX_CAUSES).map(node::turn);
    Stream<Integer> all = Stream.concat(began, Stream.of(node.turnBefore(event.id() + 1)));
    this.turns = all.filter(turn -> turn >= 0 && turn <= LATEST_TURN).distinct().sorted().toList();
  }

  /** Returns the run's violation, adding a line to its blamed step if one matches the clue. */
  static Finding in(FailedRun run, Solution solution) {
    Finding finding = DecisiveReply.in(run);
    return finding
        .blamed()
        .filter(step -> !step.clue().equals(Finding.Clue.NONE))
        .filter(step -> run.index.event(step.event()).isPresent())
        .flatMap(step -> new BlamedLine(run, step, solution).line())
        .map(finding::blaming)
        .orElse(finding);
  }

  /** The ids of an event and of its causes, back to the one that woke its node. */
  private static Stream<Integer> causes(TraceEvent event, FailedRun run, int most) {
    boolean isOwn =
        event instanceof TraceEvent.Send
            || event instanceof TraceEvent.Reply
            || event instanceof TraceEvent.Disk;
    Stream<TraceEvent> cause =
        run.index.event(event.cause()).filter(any -> isOwn && most > 0).stream();
    return Stream.concat(Stream.of(event.id()), cause.flatMap(one -> causes(one, run, most - 1)));
  }

  private Optional<String> line() {
    if (turns.isEmpty()) {
      return Optional.empty();
    }
    // Search the latest turn first, because code that ran before a wait is less relevant.
    Stream<Integer> backwards = turns.stream().sorted(Comparator.reverseOrder());
    Optional<String> condition = clue.decides() ? condition() : Optional.empty();
    if (clue.decides() && event instanceof TraceEvent.Reply && turns.size() == 1) {
      return condition; // All conditions were tried, and no other one changes this reply.
    }
    return condition.or(() -> named(backwards.flatMap(node::eachLine)));
  }

  private Optional<String> named(Stream<String> lines) {
    return lines
        .map(Place::withoutMethod)
        .filter(line -> clue.names().stream().anyMatch(name -> names.has(line, name)))
        .findFirst();
  }

  /**
   * Of the conditions that affect the step's outcome, returns the first that matches the clue. If
   * none does, a comparison is missing and belongs beside the last one.
   */
  private Optional<String> condition() {
    int first = turns.get(0);
    List<?> wrong = outcome(untilSynced(node.upTo(first)));
    List<Effect.Located> deciding =
        node.conditions(first, first)
            .filter(trial -> differs(untilSynced(trial.turns()), wrong))
            .map(PeerReplay.Trial::here)
            .toList();
    Optional<Effect.Located> last = deciding.stream().reduce((earlier, later) -> later);
    return named(deciding.stream().flatMap(here -> here.stack().stream()))
        .or(() -> last.map(Effect.Located::at).map(Place::withoutMethod));
  }

  /** The effects of the last turn, and of the turns that complete its disk syncs. */
  private List<Effect> untilSynced(List<IsolatedPeer.Turn> before) {
    List<IsolatedPeer.Turn> turns = new ArrayList<>(before);
    long now = turns.get(turns.size() - 1).nowMicros();
    List<Effect> effects = new ArrayList<>(node.last(turns));
    for (int i = 0; i < effects.size() && turns.size() < before.size() + MAX_SYNCS; i++) {
      if (effects.get(i) instanceof Effect.DiskSync sync) {
        turns.add(new IsolatedPeer.Turn(now, new Stimulus.TimerFired(sync.timer())));
        effects.addAll(node.last(turns));
      }
    }
    return effects;
  }

  private boolean differs(List<Effect> effects, List<?> wrong) {
    List<?> other = outcome(effects);
    return effects.stream().noneMatch(Effect.Fault.class::isInstance)
        && !other.isEmpty()
        && !other.equals(wrong);
  }

  /** For a reply, whether it is a rejection; for any other step, the values that it writes. */
  private List<?> outcome(List<Effect> effects) {
    if (event instanceof TraceEvent.Reply
        && node.heard(turns.get(0)).stimulus() instanceof Stimulus.Deliver asked) {
      return all(effects, Effect.SendReply.class)
          .filter(reply -> reply.delivery() == asked.delivery())
          .map(reply -> StoreText.isRefusal(reply.reply()))
          .toList();
    }
    return all(effects, Effect.DiskWrite.class).map(Effect.DiskWrite::value).distinct().toList();
  }

  private static <E extends Effect> Stream<E> all(List<Effect> effects, Class<E> kind) {
    return effects.stream().filter(kind::isInstance).map(kind::cast);
  }
}
