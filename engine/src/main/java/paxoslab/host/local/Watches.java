package paxoslab.host.local;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
import paxoslab.wire.Location;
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

  /** The latest status of a watched instance. */
  private static final class Answer {
    private final int seq;

    /** Null until the peer is asked. */
    private Effect.@Nullable StatusIs status;

    /** The chosen value's object if it is immutable, so that the same one needs no comparison. */
    private @Nullable WeakReference<Object> fixed;

    Answer(int seq) {
      this.seq = seq;
    }

    /** Tells without encoding a value whether the status is unchanged; false if in doubt. */
    boolean repeats(Status now) {
      if (status == null || status.fate() != now.fate()) {
        return false;
      }
      // Unlike get, refersTo is a native call until the optimizing JIT has run.
      return now.fate() != Fate.CHOSEN || (fixed != null && fixed.get() == now.value());
    }
  }

  private final Map<Integer, Answer> answers = new LinkedHashMap<>();
  private final Set<Integer> undecided = new LinkedHashSet<>();
  private final ArrayDeque<Integer> rotation = new ArrayDeque<>();
  private final ArrayDeque<Integer> forgotten = new ArrayDeque<>();
  private final Set<Integer> touched = new LinkedHashSet<>();
  private int turns;
  private @Nullable Integer min;
  private @Nullable Integer max;
  private boolean askingStatus;
  private boolean hasReportedStrayValue;

  /** Tells the student's line that gave the latest answer. */
  private final Supplier<@Nullable Location> line;

  Watches(Supplier<@Nullable Location> line) {
    this.line = line;
  }

  void watch(int seq) {
    if (seq >= 0 && !answers.containsKey(seq)) {
      answers.put(seq, new Answer(seq));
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
      askStatus(peer, seq, answers.get(seq), effects);
    }
    touched.clear();
  }

  /** Most turns end here, and to add all instances to the touched ones would double its cost. */
  private void askAll(Paxos peer, List<Effect> effects) {
    Answer[] all = answers.values().toArray(new Answer[answers.size()]);
    askNumbers(peer, effects);
    for (int seq : touched) {
      askStatus(peer, seq, answers.get(seq), effects);
    }
    for (Answer answer : all) {
      if (touched.isEmpty() || !touched.contains(answer.seq)) {
        askStatus(peer, answer.seq, answer, effects);
      }
    }
    touched.clear();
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

  private void askStatus(Paxos peer, int seq, @Nullable Answer before, List<Effect> effects) {
    Status status = status(peer, seq);
    if (status == null || status.fate() == null) {
      throw new NoFateException("status(" + seq + ") returned " + status);
    }
    Fate fate = status.fate();
    if (fate == Fate.CHOSEN && status.value() == null) {
      throw new Encoder.NullValueException("status(" + seq + ") returned CHOSEN without a value");
    }
    if (fate != Fate.CHOSEN && status.value() != null && !hasReportedStrayValue) {
      hasReportedStrayValue = true;
      effects.add(new Effect.StrayValue(seq, fate, line.get()));
    }
    if (before == null ? fate == Fate.FORGOTTEN : before.repeats(status)) {
      return;
    }
    Value value = fate == Fate.CHOSEN ? Encoder.proposal(status.value()) : null;
    Effect.StatusIs answer = new Effect.StatusIs(seq, fate, value, line.get());
    Answer latest = before != null ? before : new Answer(seq);
    if (latest.status == null || !answer.says(latest.status)) {
      effects.add(answer);
      latest.status = answer;
      remember(latest, fate);
    }
    boolean isFixed = fate == Fate.CHOSEN && Encoder.isFixed(status.value());
    latest.fixed = isFixed ? new WeakReference<>(status.value()) : null;
  }

  private Status status(Paxos peer, int seq) {
    askingStatus = true;
    try {
      return peer.status(seq);
    } finally {
      askingStatus = false;
    }
  }

  private void remember(Answer answer, Fate fate) {
    int seq = answer.seq;
    if (fate == Fate.FORGOTTEN && min != null && seq < min) {
      answers.remove(seq);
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
    if (fate == Fate.PENDING) {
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
      effects.add(new Effect.MinIs(newMin, line.get()));
      min = newMin;
    }
    int newMax = peer.max();
    if (max == null || max != newMax) {
      max = newMax;
      effects.add(new Effect.MaxIs(newMax, line.get()));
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
