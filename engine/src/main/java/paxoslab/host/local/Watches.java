package paxoslab.host.local;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.api.Paxos;
import paxoslab.api.Status;
import paxoslab.host.Effect;
import paxoslab.host.Stimulus;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * Asks a peer for its answers after each turn, and reports those that changed.
 *
 * <p>With a few watched instances all are asked each time. With many, asking all would make a run
 * quadratic: then a turn asks the instances that it touched and a few others in rotation, a step of
 * the scenario asks all that are undecided, and the end of the run asks everything. Forgotten
 * instances are asked again only when a turn touches them, and at the end.
 */
final class Watches {
  private static final int FEW = 16;
  private static final int ROTATION = 2;
  private static final int TURNS_BETWEEN_ROTATIONS = 8;
  private static final int ROTATION_OF_STEP = 64;
  private static final int MOST_FORGOTTEN = 256;

  /** Differs from every answer, so that the first is news. */
  private static final Effect.StatusIs NOT_ASKED =
      new Effect.StatusIs(-1, Fate.PENDING, null, null);

  private final Map<Integer, Effect.StatusIs> answers = new LinkedHashMap<>();

  /**
   * The objects of the chosen values that can't change: where a peer answers with the same object,
   * there is nothing to compare, and a value may be long.
   */
  private final Map<Integer, WeakReference<Object>> fixed = new HashMap<>();

  private final Set<Integer> undecided = new LinkedHashSet<>();
  private final ArrayDeque<Integer> rotation = new ArrayDeque<>();
  private final ArrayDeque<Integer> forgotten = new ArrayDeque<>();
  private final Set<Integer> touched = new LinkedHashSet<>();
  private int turns;
  private @Nullable Integer min;
  private @Nullable Integer max;
  private boolean askingStatus;

  /** Tells the student's line that gave the latest answer. */
  private final Supplier<@Nullable String> line;

  Watches(Supplier<@Nullable String> line) {
    this.line = line;
  }

  void watch(int seq) {
    if (seq >= 0 && answers.putIfAbsent(seq, NOT_ASKED) == null) {
      undecided.add(seq);
      rotation.add(seq);
    }
    touch(seq);
  }

  /**
   * Marks an instance that the turn concerns; negative if a peer reports that it has done nothing
   * yet.
   */
  void touch(int seq) {
    if (answers.containsKey(seq) || (min != null && seq >= 0 && seq < min)) {
      touched.add(seq);
    }
  }

  int min() {
    return min == null ? 0 : min;
  }

  boolean isAskingStatus() {
    return askingStatus;
  }

  /** Asks the given range of questions; answers that changed become effects. */
  void ask(Stimulus.Scope scope, Paxos peer, List<Effect> effects) {
    if (scope == Stimulus.Scope.EVERYTHING) {
      touched.addAll(answers.keySet());
      touched.addAll(forgotten);
    } else if (scope == Stimulus.Scope.STEP) {
      touched.addAll(undecided);
      rotate(ROTATION_OF_STEP);
    } else if (answers.size() <= FEW) {
      askAll(peer, effects);
      return;
    } else if (++turns % TURNS_BETWEEN_ROTATIONS == 0) {
      rotate(ROTATION);
    }
    if (askNumbers(peer, effects)) {
      touchBelow(min());
    }
    for (int seq : touched) {
      askStatus(peer, seq, effects);
    }
    touched.clear();
  }

  /** Most turns end here, and to add all instances to the touched ones would double its cost. */
  private void askAll(Paxos peer, List<Effect> effects) {
    int[] all = new int[touched.size() + answers.size()];
    int count = 0;
    for (int seq : touched) {
      all[count++] = seq;
    }
    for (Integer seq : answers.keySet()) {
      if (touched.isEmpty() || !touched.contains(seq)) {
        all[count++] = seq;
      }
    }
    touched.clear();
    askNumbers(peer, effects);
    for (int i = 0; i < count; i++) {
      askStatus(peer, all[i], effects);
    }
  }

  private void rotate(int count) {
    for (int i = Math.min(count, rotation.size()); i > 0; i--) {
      int seq = rotation.poll();
      if (answers.containsKey(seq)) {
        rotation.add(seq);
        touched.add(seq);
      }
    }
  }

  /** A status is null, or its fate is. The student's code has thrown nothing. */
  static final class NoFateException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoFateException(String message) {
      super(message);
    }
  }

  private void askStatus(Paxos peer, int seq, List<Effect> effects) {
    Status status = status(peer, seq);
    if (status == null || status.fate() == null) {
      throw new NoFateException("status(" + seq + ") returned " + status);
    }
    Fate fate = status.fate();
    if (fate == Fate.CHOSEN && status.value() == null) {
      throw new Encoder.NullValueException("status(" + seq + ") returned CHOSEN without a value");
    }
    Effect.StatusIs before = answers.get(seq);
    if (fate == Fate.CHOSEN && isObjectOf(before, status.value())) {
      return;
    }
    Value value = fate == Fate.CHOSEN ? Encoder.proposal(status.value()) : null;
    Effect.StatusIs answer = new Effect.StatusIs(seq, fate, value, line.get());
    boolean news = before == null ? fate != Fate.FORGOTTEN : !answer.says(before);
    if (news) {
      effects.add(answer);
      remember(answer);
    }
    if (fate == Fate.CHOSEN && Encoder.isFixed(status.value())) {
      fixed.put(seq, new WeakReference<>(status.value()));
    } else {
      fixed.remove(seq);
    }
  }

  private Status status(Paxos peer, int seq) {
    askingStatus = true;
    try {
      return peer.status(seq);
    } finally {
      askingStatus = false;
    }
  }

  private boolean isObjectOf(Effect.@Nullable StatusIs before, Object value) {
    if (before == null || before.fate() != Fate.CHOSEN) {
      return false;
    }
    WeakReference<Object> object = fixed.get(before.seq());
    return object != null && object.refersTo(value);
  }

  private void remember(Effect.StatusIs answer) {
    int seq = answer.seq();
    if (answer.fate() == Fate.FORGOTTEN && min != null && seq < min) {
      answers.remove(seq);
      fixed.remove(seq);
      undecided.remove(seq);
      forgotten.add(seq);
      if (forgotten.size() > MOST_FORGOTTEN) {
        forgotten.poll();
      }
      return;
    }
    if (answers.put(seq, answer) == null) {
      rotation.add(seq);
    }
    if (answer.fate() == Fate.PENDING) {
      undecided.add(seq);
    } else {
      undecided.remove(seq);
    }
  }

  /** True if min has changed. */
  private boolean askNumbers(Paxos peer, List<Effect> effects) {
    int newMin = peer.min();
    boolean changed = min == null || min != newMin;
    if (changed) {
      effects.add(new Effect.NumberIs("min", newMin, line.get()));
      min = newMin;
    }
    int newMax = peer.max();
    if (max == null || max != newMax) {
      max = newMax;
      effects.add(new Effect.NumberIs("max", newMax, line.get()));
    }
    return changed;
  }

  /** A min that rises forgets instances that nothing else touches. */
  private void touchBelow(int newMin) {
    List<Integer> below = new ArrayList<>();
    for (int seq : answers.keySet()) {
      if (seq < newMin) {
        below.add(seq);
      }
    }
    touched.addAll(below);
  }
}
