package paxoslab.host.node;

import java.time.Duration;
import java.util.List;

/** Replicates through a consensus server that applies the commands to the state machine itself. */
final class MachineReplication implements LabGroup.Replication {
  /** How long a state machine may stand still before {@link #readIfIdle} checks its log. */
  private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(10);

  private final StringStateMachine machine;
  private final LogClients clients;
  private final NodeEnv env;
  private final boolean hasOtherGroups;

  /** Gives each client one batch of entries at a time. An empty entry only reads. */
  private final Batcher<String, String> entries;

  /** The number of applied commands that {@link #readIfIdle} last saw, and since when. */
  private int lastApplied = -1;

  private Duration idleSince = Duration.ZERO;
  private boolean reading;

  MachineReplication(
      StringStateMachine machine, LogClients clients, NodeEnv env, boolean hasOtherGroups) {
    this.machine = machine;
    this.clients = clients;
    this.env = env;
    this.hasOtherGroups = hasOtherGroups;
    this.entries = new Batcher<>(env, LogClients.MAX_CLIENTS, String::length, this::send);
  }

  @Override
  public String submit(String command) {
    return machine.awaitResult(entries.submit(command));
  }

  @Override
  public void catchUp() {
    var unused = submit("");
  }

  @Override
  public void onRequest(Object request) {
    if (hasOtherGroups) {
      readIfIdle();
    }
  }

  /**
   * A new Raft leader commits its predecessor's last entries only with one of its own. Groups that
   * wait for each other submit nothing, so they would stay stale forever. Heartbeats trigger this
   * check, which therefore needs no timer.
   */
  private void readIfIdle() {
    int applied = machine.appliedCount();
    if (applied != lastApplied || reading) {
      lastApplied = applied;
      idleSince = env.now();
    } else if (env.now().minus(idleSince).compareTo(MAX_IDLE_TIME) >= 0) {
      reading = true;
      env.spawn(() -> {
        var unused = entries.submit("");
        reading = false;
        idleSince = env.now();
      });
    }
  }

  /** Submits entries as one operation, and returns the reply that each would have had alone. */
  private List<String> send(List<String> batch) {
    return StringStateMachine.split(clients.submit(StringStateMachine.join(batch)), batch);
  }
}
