package paxoslab.student.shards;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import paxoslab.api.Env;
import paxoslab.api.Fate;
import paxoslab.api.Paxos;

/**
 * The entries on which a group agrees, applied in their order at each of its servers. After a crash
 * a server begins with the state that it saved last, and applies the entries from there on again.
 */
final class Log {
  private static final Duration FIRST_LOOK = Duration.ofMillis(5);
  private static final Duration LAST_LOOK = Duration.ofMillis(80);
  private static final Duration IDLE_LOOK = Duration.ofMillis(200);

  /** So many entries are applied again after a crash, or a few more. */
  private static final int BETWEEN_SAVES = 10;

  private static final String SAVED = "saved";

  /** The state that the entries before one have led to. */
  private record Saved(int next, Object state) {}

  private final Paxos paxos;
  private final Env env;
  private final Consumer<Object> apply;
  private final Supplier<Object> state;

  /** The first instance that isn't applied. */
  private int next;

  /**
   * Makes a log that goes on after the entries that {@link #savedState} contains.
   *
   * @param apply gets each entry, in order; it may not wait
   * @param state all that the entries so far have made of the server
   */
  Log(Paxos paxos, Env env, Consumer<Object> apply, Supplier<Object> state) {
    this.paxos = paxos;
    this.env = env;
    this.apply = apply;
    this.state = state;
    this.next = saved(env, 0).next();
    env.spawn(this::follow);
  }

  /** The state that this server saved before it crashed, or else the first one. */
  @SuppressWarnings("unchecked")
  static <T> T savedState(Env env, T first) {
    return (T) saved(env, first).state();
  }

  private static Saved saved(Env env, Object first) {
    return env.disk().read(SAVED, new Saved(0, first));
  }

  /**
   * Proposes an entry for the next instance, and waits until that is applied.
   *
   * @return the entry that was decided, which may be another server's
   */
  Object propose(Object entry) {
    int seq = next;
    paxos.start(seq, entry);
    Duration pause = FIRST_LOOK;
    applyDecided();
    while (next <= seq) {
      env.sleep(pause);
      pause = pause.compareTo(LAST_LOOK) < 0 ? pause.multipliedBy(2) : LAST_LOOK;
      applyDecided();
    }
    return paxos.status(seq).value();
  }

  /** After a crash: whatever was decided before comes before an entry of now. */
  private void catchUp() {
    String entry = "back at " + env.now();
    Object decided = "";
    while (!decided.equals(entry)) {
      decided = propose(entry);
    }
  }

  /** A server that proposes nothing still applies what others do, or nobody could forget it. */
  private void follow() {
    if (env.disk().names().contains(SAVED)) {
      catchUp();
    }
    int saved = save();
    while (true) {
      env.sleep(IDLE_LOOK);
      applyDecided();
      if (next < paxos.max()) {
        paxos.start(next, "nothing");
      }
      if (next >= saved + BETWEEN_SAVES) {
        saved = save();
      }
    }
  }

  private void applyDecided() {
    while (paxos.status(next).fate() == Fate.CHOSEN) {
      apply.accept(paxos.status(next++).value());
    }
  }

  /** A group forgets the entries that it is done with, so their effects must be on disk first. */
  private int save() {
    int upTo = next;
    env.disk().write(SAVED, new Saved(upTo, state.get()));
    env.disk().sync();
    paxos.done(upTo - 1);
    return upTo;
  }
}
