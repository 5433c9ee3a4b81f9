package paxoslab.host.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import paxoslab.api.Env;

/** A command is a number, which is also its size; its result is that number as a text. */
@Timeout(60)
class BatcherTest {
  private final Semaphore waiting = new Semaphore(0);
  private final CompletableFuture<Void> decided = new CompletableFuture<>();
  private final List<List<Integer>> entries = new ArrayList<>();

  @Test
  void waitingCommandsShareAnEntryUpToItsSizeLimit() throws Exception {
    int limit = Batcher.MAX_ADDED_CHARACTERS;
    List<Integer> commands = List.of(1, 2, limit - 3, 3, 1, limit + 1, 4);
    Batcher<Integer, String> batcher = new Batcher<>(env(), 1, size -> size, this::agree);
    List<Future<String>> results = new ArrayList<>();
    for (int command : commands) {
      FutureTask<String> task = new FutureTask<>(() -> batcher.submit(command));
      results.add(task);
      new Thread(task).start();
      waiting.acquire();
    }

    decided.complete(null);

    for (int i = 0; i < commands.size(); i++) {
      assertThat(results.get(i).get()).isEqualTo(commands.get(i).toString());
    }
    assertThat(entries)
        .containsExactly(List.of(1), List.of(2, limit - 3, 3), List.of(1), List.of(limit + 1, 4));
  }

  private List<String> agree(List<Integer> entry) {
    entries.add(entry);
    await(decided);
    return entry.stream().map(Object::toString).toList();
  }

  private Object await(CompletableFuture<?> future) {
    waiting.release();
    return future.join();
  }

  /** A batcher calls only {@link Env#await}. */
  private Env env() {
    InvocationHandler handler = (_, _, arguments) -> await((CompletableFuture<?>) arguments[0]);
    return (Env)
        Proxy.newProxyInstance(Env.class.getClassLoader(), new Class<?>[] {Env.class}, handler);
  }
}
