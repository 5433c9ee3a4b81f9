package paxoslab.host.node;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.api.StateMachine;
import paxoslab.wire.Decoder;
import paxoslab.wire.Encoder;
import paxoslab.wire.ValueText;

/**
 * Adapts a service's state machine to a consensus lab whose commands, results and snapshots are
 * strings.
 *
 * <p>The consensus lab sees a batch as one command, which has one of the service's encoded commands
 * on each line. The reply is the number of batches applied so far, a space, and one result on each
 * line. That number tells the submitting server when its own replica is up to date. An empty batch
 * changes nothing, and returns only the number.
 */
final class StringStateMachine implements StateMachine<String, String, String> {
  /** The first character of a snapshot, which distinguishes it from an append-only string. */
  private static final char SNAPSHOT_MARK = '\n';

  private final StateMachine<Object, Object, Object> machine;
  private final Decoder decoder;
  private final NodeEnv env;

  /** The package whose types are encoded without their package name. */
  private final String api;

  private final String initialState;
  private int appliedCount;

  /** Completed and replaced whenever {@code appliedCount} is set, to wake waiting tasks. */
  private CompletableFuture<Void> progress = new CompletableFuture<>();

  StringStateMachine(
      StateMachine<Object, Object, Object> machine, ClassLoader loader, String api, NodeEnv env) {
    this.machine = machine;
    this.env = env;
    this.decoder = new Decoder(loader);
    this.api = api;
    this.initialState = encode(machine.save());
  }

  int appliedCount() {
    return appliedCount;
  }

  String encode(Object value) {
    return ValueText.encode(Encoder.encode(value), api);
  }

  @Nullable Object decode(String text) {
    return decoder.toObject(ValueText.decode(text, api));
  }

  /** Combines commands into one. Their encoding has no line breaks. */
  static String join(List<String> commands) {
    return commands.stream()
        .filter(command -> !command.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  /** Splits the reply to {@linkplain #join combined} commands into a reply to each. */
  static List<String> split(String reply, List<String> commands) {
    String count = reply.substring(0, reply.indexOf(' ') + 1);
    Iterator<String> results = reply.substring(count.length()).lines().iterator();
    List<String> replies = new ArrayList<>();
    commands.forEach(command -> replies.add(command.isEmpty() ? count : count + results.next()));
    return replies;
  }

  @Override
  public String apply(String batch) {
    if (batch.isEmpty()) {
      return appliedCount + " ";
    }
    StringJoiner results = new StringJoiner("\n");
    batch.lines().forEach(command -> results.add(encode(machine.apply(decode(command)))));
    setAppliedCount(appliedCount + 1);
    return appliedCount + " " + results;
  }

  @Override
  public String save() {
    return SNAPSHOT_MARK + String.valueOf(appliedCount) + ' ' + encode(machine.save());
  }

  /** An empty string stands for the initial state, before the first snapshot. */
  @Override
  public void restore(String saved) {
    int space = saved.indexOf(' ');
    machine.restore(decode(saved.isEmpty() ? initialState : saved.substring(space + 1)));
    setAppliedCount(saved.isEmpty() ? 0 : Integer.parseInt(saved.substring(1, space)));
  }

  private void setAppliedCount(int commands) {
    appliedCount = commands;
    CompletableFuture<Void> waiting = progress;
    progress = new CompletableFuture<>();
    waiting.complete(null);
  }

  /** Waits until this replica has caught up with the one that replied, and returns the result. */
  String awaitResult(String reply) {
    int space = reply.indexOf(' ');
    while (appliedCount < Integer.parseInt(reply.substring(0, space))) {
      env.await(progress);
    }
    return reply.substring(space + 1);
  }
}
