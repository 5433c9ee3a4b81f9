package paxoslab.visualizer.steps;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.drawing.layout.Layer;
import paxoslab.visualizer.playback.Timeline;

/**
 * Shortens the replay of a passing run. It keeps each action that has a new {@link ActionTrait},
 * together with the {@linkplain Episodes actions that explain it}. The skipped actions are replaced
 * by <i>folds</i>, steps that only count them.
 *
 * <p>The digest <i>follows</i> the first few faults: it shows the fault and the next progress after
 * it, to demonstrate how the system recovers. A later fault is kept only if it is the first of its
 * kind. While the result is too long, the digest ignores lost and duplicated messages, or follows
 * fewer faults.
 */
final class RunDigest {
  /** The length to stay below, for an audience's sake. A very varied run may still exceed it. */
  private static final int MAX_STEPS = 40;

  /** A run with at most this many actions is shown whole, including its repetitions. */
  private static final int MAX_UNFOLDED_ACTIONS = 24;

  private static final int MAX_FOLLOWED_FAULTS = 6;

  /** A fold draws only its last few events. */
  private static final int MAX_FOLD_SYMBOLS = 5;

  private final Timeline run;
  private final List<Action> actions;
  private final List<List<ActionTrait>> traits;
  private final Episodes episodes;

  private RunDigest(List<Action> actions, Timeline run) {
    this.run = run;
    this.actions = actions;
    this.traits = actions.stream().map(action -> ActionTrait.allOf(action, run)).toList();
    this.episodes = new Episodes(actions, run);
  }

  static List<Action> shorten(List<Action> actions, Timeline run) {
    return actions.size() <= MAX_UNFOLDED_ACTIONS
        ? actions
        : new RunDigest(actions, run).fullestThatFits();
  }

  private List<Action> fullestThatFits() {
    long faults = actions.stream().filter(this::isFault).count();
    List<Action> digest = actions;
    for (long followed = Math.min(faults, MAX_FOLLOWED_FAULTS); followed >= 0; followed--) {
      for (Set<ActionTrait.Kind> ignored :
          List.of(Set.<ActionTrait.Kind>of(), Set.of(ActionTrait.Kind.MISHAP))) {
        digest = fold(select(followed, ignored));
        if (InstanceOrder.groupIntoSteps(digest, run).size() < MAX_STEPS) {
          return digest;
        }
      }
    }
    return digest;
  }

  private boolean isFault(Action action) {
    return action.kind() == Action.Kind.FAULT && NodeActions.isFault(run.event(action.index()));
  }

  /** The positions of the actions to show. Faults at the same time count as one. */
  private BitSet select(long followedFaults, Set<ActionTrait.Kind> ignored) {
    BitSet shown = new BitSet();
    Set<ActionTrait> seen = new HashSet<>();
    Set<Long> faultTimes = new HashSet<>();
    for (int position = 0; position < actions.size(); position++) {
      Action action = actions.get(position);
      if (isFault(action)) {
        faultTimes.add(run.time(action.index()));
        if (faultTimes.size() <= followedFaults) {
          shown.set(position);
          seen.removeIf(trait -> trait.kind() == ActionTrait.Kind.PROGRESS);
        }
      }
      // If several nodes do the same in a row, they share a step, so show them all.
      boolean isWorthShowing =
          position > 0
              && shown.get(position - 1)
              && ActionGroup.isAlike(
                  run.event(actions.get(position - 1).index()), run.event(action.index()));
      for (ActionTrait trait : traits.get(position)) {
        isWorthShowing |= !ignored.contains(trait.kind()) && !seen.contains(trait);
      }
      if (isWorthShowing) {
        episodes.add(position, shown).forEach(added -> seen.addAll(traits.get(added)));
      }
    }
    return shown;
  }

  /** The shown actions, with folds between them for the others. */
  private List<Action> fold(BitSet shown) {
    List<Action> digest = new ArrayList<>();
    List<Action> skipped = new ArrayList<>();
    boolean skipsCause = false;
    boolean skipsProgress = false;
    int lastShown = 0;
    for (int position = 0; position < actions.size(); position++) {
      Action action = actions.get(position);
      if (!shown.get(position)) {
        skipped.add(action);
        skipsCause |=
            isFault(action)
                || (action.kind() == Action.Kind.CHANGE
                    && NodeActions.beginsToLead(action.index(), run));
        skipsProgress |=
            traits.get(position).stream()
                .anyMatch(trait -> trait.kind() == ActionTrait.Kind.PROGRESS);
        continue;
      }
      // A skipped fault or new leader may explain this action, so its fold must come first.
      // Skipped progress is summarized only before the next call or fault.
      boolean beginsEpisode =
          action.kind() == Action.Kind.FAULT
              || run.event(action.index()) instanceof TraceEvent.Call;
      if (skipsCause
          || (skipsProgress && beginsEpisode)
          || followsSkippedAttempts(action, skipped, lastShown)) {
        digest.add(foldOf(skipped, lastShown));
        skipped.clear();
        skipsCause = false;
        skipsProgress = false;
      }
      digest.add(action);
      lastShown = action.index();
    }
    if (!skipped.isEmpty()) {
      digest.add(foldOf(skipped, lastShown));
    }
    return digest;
  }

  /**
   * True for a ballot or election that follows skipped ones after a long time, which would
   * otherwise seem idle.
   */
  private boolean followsSkippedAttempts(Action action, List<Action> skipped, int lastShown) {
    return action.isAttempt(run)
        && run.time(action.index()) - run.time(lastShown) >= StepCaptions.LONG_WAIT_MICROS
        && skipped.stream()
            .anyMatch(
                earlier ->
                    earlier.index() > lastShown
                        && earlier.isAttempt(run)
                        && earlier.instance(run) == action.instance(run));
  }

  private Action foldOf(List<Action> skipped, int lastShown) {
    List<Integer> symbols =
        skipped.stream()
            .flatMap(action -> action.layer().points().stream())
            .filter(index -> index > lastShown && !(run.event(index) instanceof TraceEvent.Call))
            .toList();
    Layer layer =
        new Layer(
            List.of(),
            symbols.subList(Math.max(0, symbols.size() - MAX_FOLD_SYMBOLS), symbols.size()));
    int index = symbols.isEmpty() ? lastShown : symbols.get(symbols.size() - 1);
    return new Action(
        Action.Kind.FOLD, index, /* lane= */ -1, layer, /* repetitions= */ 0, List.copyOf(skipped));
  }
}
