package paxoslab.student;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import paxoslab.api.Disk;
import paxoslab.api.Env;
import paxoslab.api.Request;
import paxoslab.api.RpcFuture;

/** Turns any solution into a polling one, by implementing its sleeps with ticks of 10 ms. */
final class PollingEnv implements Env {
  private static final Duration TICK = Duration.ofMillis(10);

  /** As {@code PollingStyle}. */
  enum Mode {
    LOOP_COMPARES_DEADLINES,
    LOOP_COUNTS_TICKS,
    EACH_TASK_POLLS
  }

  private record Alarm(Duration deadline, CompletableFuture<Void> rung) {}

  private final Env env;
  private final Mode mode;
  private final List<Alarm> alarms = new ArrayList<>();
  private Duration counted = Duration.ZERO;

  PollingEnv(Env env, Mode mode) {
    this.env = env;
    this.mode = mode;
    if (mode != Mode.EACH_TASK_POLLS) {
      env.spawn(this::tickForever);
    }
  }

  private void tickForever() {
    while (true) {
      env.sleep(TICK);
      counted = counted.plus(TICK);
      for (int i = alarms.size() - 1; i >= 0; i--) {
        if (hasPassed(alarms.get(i).deadline())) {
          alarms.remove(i).rung().complete(null);
        }
      }
    }
  }

  private boolean hasPassed(Duration deadline) {
    return now().compareTo(deadline) >= 0;
  }

  @Override
  public Duration now() {
    return mode == Mode.LOOP_COUNTS_TICKS ? counted : env.now();
  }

  @Override
  public void sleep(Duration time) {
    Duration deadline = now().plus(time);
    if (mode == Mode.EACH_TASK_POLLS) {
      while (!hasPassed(deadline)) {
        env.sleep(TICK);
      }
    } else {
      Alarm alarm = new Alarm(deadline, new CompletableFuture<>());
      alarms.add(alarm);
      env.await(alarm.rung());
    }
  }

  @Override
  public <R> RpcFuture<R> call(String peer, Request<R> request) {
    return env.call(peer, request);
  }

  @Override
  public <T> T await(CompletionStage<T> stage) {
    return env.await(stage);
  }

  @Override
  public void spawn(Runnable task) {
    env.spawn(task);
  }

  @Override
  public Random random() {
    return env.random();
  }

  @Override
  public Disk disk() {
    return env.disk();
  }

  @Override
  public void log(String format, Object... args) {
    env.log(format, args);
  }
}
