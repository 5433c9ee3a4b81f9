package paxoslab.host.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Fate;
import paxoslab.api.Group;
import paxoslab.api.Paxos;
import paxoslab.api.Replicated;
import paxoslab.api.StateMachine;

/**
 * Replicates a state machine with the student's Paxos of part A or D. Each instance holds a unique
 * name, followed by a batch of commands.
 */
final class PaxosGroup implements Group {
  /** The delay before each poll for a decision; the last one is repeated. */
  private static final int[] POLL_DELAYS_MILLIS = {5, 10, 20, 40, 80};

  private static final int MILLIS_WHEN_IDLE = 200;

  /** Polls for which an idle server leaves the latest instance to its proposer: five seconds. */
  private static final int POLLS_FOR_LATEST = 25;

  /** An instance that takes this long has waited for a timeout. */
  private static final Duration SLOW_INSTANCE = Duration.ofMillis(500);

  /** A command that has lost this many slow instances is probably far behind the log's end. */
  private static final int SLOW_LOSSES_BEFORE_BATCHES = 10;

  private static final int BATCH = 50;

  /** Commands between snapshots; about this many are executed again after a crash. */
  private static final int BETWEEN_SAVES = 10;

  private static final String SAVED = "saved";

  /** A no-op, proposed to learn an instance that others may have decided. */
  private static final List<Object> NOTHING = List.of("");

  private final Paxos paxos;
  private final String me;
  private final NodeEnv env;

  private @Nullable StateMachine<Object, Object, Object> machine;

  /** The first instance that isn't applied. */
  private int next;

  /** The first instance after the latest batch of no-ops. */
  private int batchEnd;

  private int submitted;

  /** Runs one proposal at a time, because all would be for {@code next}. Empty is a read. */
  private final Batcher<Optional<Object>, @Nullable Object> commands;

  /** The names of this server's entries that aren't applied yet: at most one, if it batches. */
  private final Set<Object> open = new HashSet<>();

  /** The results of such an entry's commands, from when it is applied until they are returned. */
  private final Map<Object, List<@Nullable Object>> results = new HashMap<>();

  PaxosGroup(Paxos paxos, String me, NodeEnv env, boolean batches) {
    this.paxos = paxos;
    this.me = me;
    this.env = env;
    int inFlight = batches ? 1 : Integer.MAX_VALUE;
    this.commands =
        new Batcher<>(env, inFlight, one -> one.map(env::letters).orElse(0L), this::agree);
  }

  @Override
  @SuppressWarnings({"unchecked", "NullAway"}) // apply may return null
  public <C, A, S> Replicated<C, A> replicate(StateMachine<C, A, S> its) {
    machine = Machines.only(machine, its, env);
    List<Object> saved = env.disk().read(SAVED, List.of());
    if (!saved.isEmpty()) {
      next = (Integer) saved.get(0);
      machine.restore(saved.get(1));
    }
    env.spawn(this::follow);
    return new Replicated<>() {
      @Override
      public A submit(C command) {
        return (A) commands.submit(Optional.of(command));
      }

      @Override
      public void catchUp() {
        commands.submit(Optional.empty());
      }
    };
  }

  private StateMachine<Object, Object, Object> machine() {
    return Objects.requireNonNull(machine, "replicate comes first");
  }

  /**
   * Waits until a new entry is decided, and so everything that was decided before it.
   *
   * @return the result of each command, and null for each read
   */
  private List<@Nullable Object> agree(List<Optional<Object>> batch) {
    // The time keeps names unique across restarts.
    String name = "%s %d.%d".formatted(me, env.now().toMillis(), ++submitted);
    open.add(name);
    List<Object> entry =
        Stream.concat(Stream.of(name), batch.stream().flatMap(Optional::stream)).toList();
    String at = env.line();
    int slowLosses = 0;
    while (open.contains(name)) {
      Duration began = env.now();
      propose(entry, at);
      boolean slow = env.now().minus(began).compareTo(SLOW_INSTANCE) >= 0;
      if (slow && open.contains(name) && ++slowLosses >= SLOW_LOSSES_BEFORE_BATCHES) {
        startBatch();
      }
    }
    Iterator<@Nullable Object> result = Objects.requireNonNull(results.remove(name)).iterator();
    List<@Nullable Object> all = new ArrayList<>();
    batch.forEach(command -> all.add(command.isPresent() ? result.next() : null));
    return all;
  }

  /**
   * Learns the next instances in parallel. With a bare majority, each old instance can cost a
   * timeout, and a server may be hundreds behind without its {@code max()} showing that.
   */
  private void startBatch() {
    if (next >= batchEnd) {
      batchEnd = next + BATCH;
      for (int seq = next; seq < batchEnd; seq++) {
        paxos.start(seq, NOTHING);
      }
    }
  }

  private void propose(List<Object> entry, @Nullable String at) {
    int seq = next;
    paxos.start(seq, entry);
    applyDecided();
    for (int look = 0; next <= seq; look++) {
      int last = POLL_DELAYS_MILLIS.length - 1;
      env.sleep(Duration.ofMillis(POLL_DELAYS_MILLIS[Math.min(look, last)]), at);
      applyDecided();
    }
  }

  private void applyDecided() {
    while (paxos.status(next).fate() == Fate.CHOSEN) {
      List<?> entry = (List<?>) paxos.status(next++).value();
      List<@Nullable Object> applied = new ArrayList<>();
      for (Object command : entry.subList(1, entry.size())) {
        applied.add(machine().apply(command));
      }
      if (open.remove(entry.get(0))) {
        results.put(entry.get(0), applied);
      }
    }
  }

  /** Applies the other servers' commands in the background, so that instances can be forgotten. */
  private void follow() {
    if (!env.disk().names().isEmpty()) {
      // After a restart, the peer may not know how far the group has advanced.
      commands.submit(Optional.empty());
    }
    int saved = save();
    int stalledPolls = 0;
    while (true) {
      int before = next;
      env.sleep(Duration.ofMillis(MILLIS_WHEN_IDLE), null);
      applyDecided();
      int max = paxos.max();
      // The only server that knows the latest decision may be cut off, and no command may follow.
      boolean stalled = next == max && next == before && open.isEmpty();
      stalledPolls = stalled ? stalledPolls + 1 : 0;
      if (next < max || stalledPolls == POLLS_FOR_LATEST) {
        paxos.start(next, NOTHING);
      }
      if (next >= saved + BETWEEN_SAVES) {
        saved = save();
      }
    }
  }

  /** A group forgets the entries that it is done with, so their effects must be on disk first. */
  private int save() {
    int upTo = next;
    env.disk().write(SAVED, List.of(upTo, machine().save()));
    env.disk().sync();
    paxos.done(upTo - 1);
    return upTo;
  }
}
