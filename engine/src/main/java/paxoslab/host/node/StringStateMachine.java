package paxoslab.host.node;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import paxoslab.api.StateMachine;
import paxoslab.wire.Decoder;
import paxoslab.wire.Encoder;
import paxoslab.wire.ValueText;

/**
 * Adapts a state machine to a consensus lab whose commands are strings. An empty command changes
 * nothing and returns the number of commands applied, so that other servers can tell whether their
 * replica is up to date.
 */
final class StringStateMachine implements StateMachine<String, String, String> {
  /** The first character of a snapshot, which distinguishes it from an append-only string. */
  private static final char SAVED = '\n';

  private final StateMachine<Object, Object, Object> machine;
  private final Decoder decoder;
  private final NodeEnv env;

  /** The package whose types are encoded without their package name. */
  private final String api;

  private final String first;
  private int appliedCount;
  private CompletableFuture<Void> progress = new CompletableFuture<>();

  StringStateMachine(
      StateMachine<Object, Object, Object> machine, ClassLoader loader, String api, NodeEnv env) {
    this.machine = machine;
    this.env = env;
    this.decoder = new Decoder(loader);
    this.api = api;
    this.first = text(machine.save());
  }

  int appliedCount() {
    return appliedCount;
  }

  String text(Object value) {
    return ValueText.of(Encoder.encode(value), api);
  }

  @Nullable Object value(String text) {
    return decoder.toObject(ValueText.read(text, api));
  }

  @Override
  public String apply(String command) {
    if (command.isEmpty()) {
      return appliedCount + " ";
    }
    String answer = text(machine.apply(value(command)));
    now(appliedCount + 1);
    return appliedCount + " " + answer;
  }

  @Override
  public String save() {
    return SAVED + String.valueOf(appliedCount) + ' ' + text(machine.save());
  }

  /** An empty string stands for the initial state, before the first snapshot. */
  @Override
  public void restore(String saved) {
    int space = saved.indexOf(' ');
    machine.restore(value(saved.isEmpty() ? first : saved.substring(space + 1)));
    now(saved.isEmpty() ? 0 : Integer.parseInt(saved.substring(1, space)));
  }

  private void now(int commands) {
    appliedCount = commands;
    CompletableFuture<Void> waiting = progress;
    progress = new CompletableFuture<>();
    waiting.complete(null);
  }

  /** Waits until this replica has caught up with the one that replied, and returns the result. */
  String after(String answer) {
    int space = answer.indexOf(' ');
    while (appliedCount < Integer.parseInt(answer.substring(0, space))) {
      env.await(progress);
    }
    return answer.substring(space + 1);
  }
}
