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
  /** The total size of a batch's commands after the first. It is far below a message's limit. */
  static final int MAX_ADDED_CHARACTERS = 20_000;

  /** A command whose task waits until it has a result, or until it must send a batch itself. */
  private final class QueuedCommand {
    final C command;
    final long size;
    final CompletableFuture<Void> woken = new CompletableFuture<>();
    final CompletableFuture<R> result = new CompletableFuture<>();

    /** The commands that this one's task must send, beginning with its own. */
    final List<QueuedCommand> batch = new ArrayList<>();

    QueuedCommand(C command, long size) {
      this.command = command;
      this.size = size;
    }
  }

  private final Env env;
  private final ToLongFunction<C> sizeOf;
  private final Function<List<C>, List<R>> appendEntry;
  private final Deque<QueuedCommand> queue = new ArrayDeque<>();

  /** How many more entries may be in flight. */
  private int freeSlots;

  /**
   * Creates a batcher. It has no task of its own, so each batch is sent by the task that submitted
   * its first command.
   *
   * @param sizeOf returns a command's size in characters
   * @param appendEntry puts commands into one entry, waits for it, and returns a result for each
   */
  Batcher(
      Env env, int maxInFlight, ToLongFunction<C> sizeOf, Function<List<C>, List<R>> appendEntry) {
    this.env = env;
    this.freeSlots = maxInFlight;
    this.sizeOf = sizeOf;
    this.appendEntry = appendEntry;
  }

  /** Waits for an entry with this command, which is created after this call began. */
  R submit(C command) {
    if (freeSlots > 0) {
      freeSlots--;
      R result = appendEntry.apply(List.of(command)).getFirst();
      startNextBatch();
      return result;
    }
    QueuedCommand queued = new QueuedCommand(command, sizeOf.applyAsLong(command));
    queue.add(queued);
    env.await(queued.woken);
    if (!queued.batch.isEmpty()) {
      send(queued.batch);
      startNextBatch();
    }
    return queued.result.join();
  }

  private void send(List<QueuedCommand> batch) {
    List<R> results = appendEntry.apply(batch.stream().map(waiting -> waiting.command).toList());
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).result.complete(results.get(i));
      batch.get(i).woken.complete(null);
    }
  }

  private void startNextBatch() {
    QueuedCommand first = queue.poll();
    if (first == null) {
      freeSlots++;
      return;
    }
    first.batch.add(first);
    long room = MAX_ADDED_CHARACTERS;
    while (!queue.isEmpty() && queue.element().size <= room) {
      room -= queue.element().size;
      first.batch.add(queue.remove());
    }
    first.woken.complete(null);
  }
}
