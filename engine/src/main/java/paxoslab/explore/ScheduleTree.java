package paxoslab.explore;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/**
 * Enumerates the schedules of a message-passing system by depth-first search. A schedule is a
 * sequence of <em>moves</em>. A move is the arrival of one message at a process, and has the same
 * number in all runs. The system can't be rewound, so each run repeats a prefix of the previous one
 * and then takes a different move.
 *
 * <p>Schedules that differ only in the order of moves at different processes are equivalent, and
 * only one of them runs to its end. This is algorithm 1 of Abdulla, Aronis, Jonsson and Sagonas,
 * "Optimal Dynamic Partial Order Reduction", POPL 2014. Two moves at one process <em>race</em> if
 * they could have come in the other order. For each race, the node of the first move gets an
 * alternative move that leads to the other order. This is sound only if no move disables another,
 * so a late reply must arrive like any other, and no run may stop early.
 *
 * <pre>{@code
 * ScheduleTree schedules = new ScheduleTree(system::processOf, Reduction.PARTIAL_ORDER);
 * do {
 *   for (int move = schedules.next(system::enabled);
 *       move != ScheduleTree.END;
 *       move = schedules.next(system::enabled)) {
 *     system.take(move);
 *   }
 * } while (schedules.advance());
 * }</pre>
 */
final class ScheduleTree {
  /** Returned in place of a move when the current run is over. */
  static final int END = -1;

  /** Whether equivalent schedules are skipped. */
  enum Reduction {
    PARTIAL_ORDER,
    NONE
  }

  /** The state of the search before one move of the current run. */
  private static final class Node {
    /** The moves that are possible here. */
    private final int[] enabled;

    /**
     * For each element of {@link #enabled}, the depth at which it became possible. The move before
     * that depth sent its message.
     */
    private final int[] enabledSince;

    /** The sleep set: moves that need not be tried here, because earlier runs cover them. */
    private final BitSet sleep;

    /** The backtrack set: moves that must be tried here, unless they are in the sleep set. */
    private final BitSet backtrack = new BitSet();

    /** The depths of the moves that causally precede the chosen one. */
    private final BitSet happensBefore = new BitSet();

    /** The move that the current run takes here. */
    private int chosen = END;

    Node(int[] enabled, int[] enabledSince, BitSet sleep) {
      this.enabled = enabled;
      this.enabledSince = enabledSince;
      this.sleep = sleep;
    }

    /** Chooses the next move that must be tried here. Returns false if none is left. */
    boolean choose() {
      for (int move : enabled) {
        if (backtrack.get(move) && !sleep.get(move)) {
          chosen = move;
          return true;
        }
      }
      chosen = END;
      return false;
    }

    int indexOf(int move) {
      for (int i = 0; i < enabled.length; i++) {
        if (enabled[i] == move) {
          return i;
        }
      }
      return -1;
    }
  }

  private final IntUnaryOperator processOf;
  private final boolean reduces;

  /** The nodes of the current run, indexed by depth. */
  private final List<Node> path = new ArrayList<>();

  /** The number of moves that the current run has taken. */
  private int depth;

  /** The moves before this depth repeat an earlier run, so their races are already known. */
  private int analyzedDepth;

  private boolean blocked;
  private long completedRuns;

  /**
   * Begins the first run.
   *
   * @param processOf returns the process of a move; moves at different processes commute
   */
  ScheduleTree(IntUnaryOperator processOf, Reduction reduction) {
    this.processOf = processOf;
    this.reduces = reduction == Reduction.PARTIAL_ORDER;
  }

  /**
   * The next move of the current run, or {@link #END}.
   *
   * @param enabled supplies the possible moves in a deterministic order. It is called only where
   *     the run doesn't repeat an earlier one
   */
  int next(Supplier<int[]> enabled) {
    if (depth == path.size()) {
      int[] possible = enabled.get();
      if (possible.length == 0) {
        return END;
      }
      Node node = new Node(possible, enabledSince(possible), inheritedSleepSet());
      path.add(node);
      initBacktrackSet(node);
      if (!node.choose()) {
        blocked = true;
        return END;
      }
    }
    if (reduces && depth >= analyzedDepth) {
      detectRace(depth);
    }
    return path.get(depth++).chosen;
  }

  /** True if the current run ended because another run covers its continuation. */
  boolean isBlocked() {
    return blocked;
  }

  /** Restarts the current run from its beginning. */
  void restartRun() {
    depth = 0;
    analyzedDepth = path.size();
    blocked = false;
  }

  /** Ends the current run and begins the next one; false if there is none. */
  boolean advance() {
    completedRuns += blocked ? 0 : 1;
    depth = 0;
    blocked = false;
    while (!path.isEmpty()) {
      Node last = path.getLast();
      if (last.chosen != END) {
        last.sleep.set(last.chosen);
        if (last.choose()) {
          analyzedDepth = path.size() - 1;
          return true;
        }
      }
      path.remove(path.size() - 1);
    }
    return false;
  }

  /** The number of runs that reached their end without being {@linkplain #isBlocked blocked}. */
  long completedRuns() {
    return completedRuns;
  }

  /**
   * With reduction, a node starts with one move to try, and races add more. Without, it tries all.
   */
  private void initBacktrackSet(Node node) {
    for (int move : node.enabled) {
      if (!reduces || (node.backtrack.isEmpty() && !node.sleep.get(move))) {
        node.backtrack.set(move);
      }
    }
  }

  private int[] enabledSince(int[] possible) {
    int[] enabledSince = new int[possible.length];
    for (int i = 0; i < enabledSince.length; i++) {
      int indexInParent = depth == 0 ? -1 : path.get(depth - 1).indexOf(possible[i]);
      enabledSince[i] = indexInParent < 0 ? depth : path.get(depth - 1).enabledSince[indexInParent];
    }
    return enabledSince;
  }

  /**
   * Returns the sleep set of a new node: that of its parent, without the moves at the process that
   * has just moved, because its state has changed.
   */
  private BitSet inheritedSleepSet() {
    BitSet sleep = new BitSet();
    if (reduces && depth > 0) {
      Node parent = path.get(depth - 1);
      int process = processOf.applyAsInt(parent.chosen);
      sleep.or(parent.sleep);
      parent.sleep.stream().filter(m -> processOf.applyAsInt(m) == process).forEach(sleep::clear);
    }
    return sleep;
  }

  /**
   * Computes which moves causally precede the move at this depth. If it races with its
   * <em>rival</em>, the previous move at the same process, plans a run with the other order.
   */
  private void detectRace(int moveDepth) {
    Node node = path.get(moveDepth);
    node.happensBefore.clear();
    int causeDepth = node.enabledSince[node.indexOf(node.chosen)] - 1;
    if (causeDepth >= 0) {
      node.happensBefore.or(path.get(causeDepth).happensBefore);
      node.happensBefore.set(causeDepth);
    }
    int process = processOf.applyAsInt(node.chosen);
    int rivalDepth = moveDepth - 1;
    while (rivalDepth >= 0 && processOf.applyAsInt(path.get(rivalDepth).chosen) != process) {
      rivalDepth--;
    }
    if (rivalDepth >= 0) {
      // Only the latest move at this process can be swapped with this one directly.
      boolean races = !node.happensBefore.get(rivalDepth);
      node.happensBefore.or(path.get(rivalDepth).happensBefore);
      node.happensBefore.set(rivalDepth);
      if (races) {
        planReversal(rivalDepth, moveDepth);
      }
    }
  }

  /** Makes sure that the rival's node will try a move that leads to the other order of a race. */
  private void planReversal(int rivalDepth, int moveDepth) {
    // The depths of the moves that go ahead of the rival: those that don't depend on it, and the
    // racing move.
    BitSet movedAhead = new BitSet();
    for (int i = rivalDepth + 1; i < moveDepth; i++) {
      if (!path.get(i).happensBefore.get(rivalDepth)) {
        movedAhead.set(i);
      }
    }
    movedAhead.set(moveDepth);

    // Any of them that depends on none of the others can go first. Trying one of those is enough.
    BitSet backtrack = path.get(rivalDepth).backtrack;
    int firstMove = END;
    for (int i = movedAhead.nextSetBit(0); i >= 0; i = movedAhead.nextSetBit(i + 1)) {
      if (!path.get(i).happensBefore.intersects(movedAhead)) {
        int move = path.get(i).chosen;
        if (backtrack.get(move)) {
          return;
        }
        if (firstMove == END) {
          firstMove = move;
        }
      }
    }
    backtrack.set(firstMove);
  }
}
