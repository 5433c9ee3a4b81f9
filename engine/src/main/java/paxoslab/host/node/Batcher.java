package paxoslab.host.node;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Env;

/**
 * Limits how many log entries a server has in flight. Commands that arrive meanwhile wait without
 * polling, and then share one entry.
 *
 * <p>A handler still waits in {@code submit} after its caller has timed out and retried. So on a
 * slow network, commands arrive faster than entries are decided, and with one entry for each the
 * backlog would grow forever.
 *
 * @param <C> a command
 * @param <R> its result
 */
final class Batcher<C, R extends @Nullable Object> {
  /** The characters that commands may add to another's entry: far below a message's limit. */
  static final int MAX_ADDED_LETTERS = 20_000;

  /** A command whose task waits until it has a result, or until it must send a batch itself. */
  private final class Waiting {
    final C command;
    final long letters;
    final CompletableFuture<Void> woken = new CompletableFuture<>();
    final CompletableFuture<R> result = new CompletableFuture<>();

    /** The commands that this one's task must send, beginning with its own. */
    final List<Waiting> batch = new ArrayList<>();

    Waiting(C command, long letters) {
      this.command = command;
      this.letters = letters;
    }
  }

  private final Env env;
  private final ToLongFunction<C> size;
  private final Function<List<C>, List<R>> log;
  private final Deque<Waiting> queue = new ArrayDeque<>();

  /** How many more entries may be in flight. */
  private int free;

  /**
   * Creates a batcher whose senders are the tasks that submit.
   *
   * @param size a command's characters
   * @param log puts commands into one entry, waits for it, and returns a result for each
   */
  Batcher(Env env, int maxInFlight, ToLongFunction<C> size, Function<List<C>, List<R>> log) {
    this.env = env;
    this.free = maxInFlight;
    this.size = size;
    this.log = log;
  }

  /** Waits for an entry with this command, which is created after this call began. */
  R submit(C command) {
    if (free > 0) {
      free--;
      R result = log.apply(List.of(command)).get(0);
      startNextBatch();
      return result;
    }
    Waiting own = new Waiting(command, size.applyAsLong(command));
    queue.add(own);
    env.await(own.woken);
    if (!own.batch.isEmpty()) {
      send(own.batch);
      startNextBatch();
    }
    return own.result.join();
  }

  private void send(List<Waiting> batch) {
    List<R> results = log.apply(batch.stream().map(waiting -> waiting.command).toList());
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).result.complete(results.get(i));
      batch.get(i).woken.complete(null);
    }
  }

  private void startNextBatch() {
    Waiting first = queue.poll();
    if (first == null) {
      free++;
      return;
    }
    first.batch.add(first);
    long room = MAX_ADDED_LETTERS;
    while (!queue.isEmpty() && queue.element().letters <= room) {
      room -= queue.element().letters;
      first.batch.add(queue.remove());
    }
    first.woken.complete(null);
  }
}
