package paxoslab.guard;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A future that a student makes: it replaces {@code new CompletableFuture<>()} and
 * CompletableFuture's static methods.
 *
 * <p>A template: each peer's class loader defines its own copy, because it asks that peer's {@link
 * Guard} for the host. The static methods do the same as those of CompletableFuture.
 */
public class LocalFuture<T> extends TaskFuture<T> {
  public LocalFuture() {
    super(Guard.runtime(), false);
  }

  public static <U> CompletableFuture<U> completedFuture(@Nullable U value) {
    LocalFuture<U> future = new LocalFuture<>();
    future.complete(value);
    return future;
  }

  public static <U> CompletableFuture<U> failedFuture(Throwable cause) {
    LocalFuture<U> future = new LocalFuture<>();
    future.completeExceptionally(cause);
    return future;
  }

  public static <U> CompletionStage<U> completedStage(U value) {
    return completedFuture(value);
  }

  public static <U> CompletionStage<U> failedStage(Throwable cause) {
    return failedFuture(cause);
  }

  public static CompletableFuture<Void> allOf(CompletableFuture<?>... futures) {
    return follow(CompletableFuture.allOf(futures));
  }

  public static CompletableFuture<Object> anyOf(CompletableFuture<?>... futures) {
    return follow(CompletableFuture.anyOf(futures));
  }

  public static <U> CompletableFuture<U> supplyAsync(Supplier<U> supplier) {
    return new LocalFuture<U>().completeAsync(supplier);
  }

  public static <U> CompletableFuture<U> supplyAsync(Supplier<U> supplier, Executor executor) {
    return new LocalFuture<U>().completeAsync(supplier, executor);
  }

  public static CompletableFuture<Void> runAsync(Runnable action) {
    return completedFuture((Void) null).thenRunAsync(action);
  }

  public static CompletableFuture<Void> runAsync(Runnable action, Executor executor) {
    return completedFuture((Void) null).thenRunAsync(action, executor);
  }

  /** Starts each command as a new task of this peer after some virtual time. */
  public static Executor delayedExecutor(long delay, TimeUnit unit) {
    return delayedExecutor(delay, unit, Guard.runtime().tasks());
  }

  public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
    GuardRuntime runtime = Guard.runtime();
    long micros = GuardRuntime.micros(delay, unit);
    return command -> runtime.later(micros, () -> executor.execute(command));
  }

  private static <U> CompletableFuture<U> follow(CompletableFuture<U> source) {
    LocalFuture<U> future = new LocalFuture<>();
    source.whenComplete((value, failure) -> {
      if (failure == null) {
        future.complete(value);
      } else {
        future.completeExceptionally(failure);
      }
    });
    return future;
  }
}
