package paxoslab.student.design;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import paxoslab.api.Env;
import paxoslab.api.Request;
import paxoslab.student.design.Protocol.Answer;

/** Sends a request to all servers, this one included, until a majority agrees. */
final class Quorum {
  // Shorter than a call's timeout, so that a lost message costs little.
  private static final Duration RESEND_INTERVAL = Duration.ofMillis(150);
  private static final int ATTEMPTS = 10;

  private final List<String> servers;
  private final Env env;

  Quorum(List<String> servers, Env env) {
    this.servers = servers;
    this.env = env;
  }

  /**
   * Waits for a majority's replies. The result is empty if they don't come in time, or are no
   * longer wanted. The observer sees every reply, also rejections and late ones.
   */
  <A extends Record & Answer> Optional<List<A>> gather(
      Request<A> request, BooleanSupplier wanted, Consumer<A> observer) {
    Map<String, A> agreed = new LinkedHashMap<>();
    CompletableFuture<Optional<List<A>>> outcome = new CompletableFuture<>();
    Consumer<String> ask = server -> env.call(server, request).thenAccept(answer -> {
      observer.accept(answer);
      if (answer.ok()) {
        agreed.put(server, answer);
      }
      if (agreed.size() > servers.size() / 2) {
        outcome.complete(Optional.of(List.copyOf(agreed.values())));
      }
    });
    env.spawn(() -> {
      for (int i = 0; i < ATTEMPTS && !outcome.isDone() && wanted.getAsBoolean(); i++) {
        servers.stream().filter(server -> !agreed.containsKey(server)).forEach(ask);
        env.sleep(RESEND_INTERVAL);
      }
      outcome.complete(Optional.empty());
    });
    return env.await(outcome).filter(answers -> wanted.getAsBoolean());
  }
}
