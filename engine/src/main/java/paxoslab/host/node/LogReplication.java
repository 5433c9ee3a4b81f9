package paxoslab.host.node;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * Replicates through a consensus server that only keeps an append-only string. That string is the
 * log, and each replica applies its commands itself. An entry has the form {@code "id command;"},
 * and each append returns the whole log.
 */
final class LogReplication implements LabGroup.Replication {
  /** The polling interval of a server that submits no commands itself. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** Polls between unconditional reads of the log, since messages need not show every command. */
  private static final int POLLS_BETWEEN_READS = 10;

  /** Commands between snapshots; about this many are executed again after a crash. */
  private static final int COMMANDS_PER_SNAPSHOT = 10;

  private static final String SNAPSHOT_NAME = "saved";

  /** Terminates a log entry. It isn't a line feed, because reports quote entries. */
  private static final char END = ';';

  /** The escaped terminator, which within a command can only occur in a quoted string. */
  private static final String ESCAPED_END = "\\073";

  private final StringStateMachine machine;
  private final LogClients clients;
  private final int me;
  private final NodeEnv env;

  /** Gives each client one batch of entries at a time. An empty entry only reads. */
  private final Batcher<String, String> entries;

  private int submitted;

  /** The longest log that a client has returned. */
  private String longestLog = "";

  /** The entries seen in messages that are not yet in {@code longestLog}. */
  private final Set<String> expected = new HashSet<>();

  /** The length of the log's prefix that the state machine has applied. */
  private int appliedLength;

  private int appliedSinceSnapshot;

  /** The ids of this server's commands that aren't applied yet. */
  private final Set<String> pendingIds = new HashSet<>();

  /** The results of this server's commands by id, until {@link #submit} returns them. */
  private final Map<String, String> results = new HashMap<>();

  LogReplication(StringStateMachine machine, LogClients clients, int me, NodeEnv env) {
    this.machine = machine;
    this.clients = clients;
    this.me = me;
    this.env = env;
    this.entries = new Batcher<>(env, LogClients.MAX_CLIENTS, String::length, this::send);
  }

  /** Restores the last snapshot, if the disk has one, and begins to follow the log. */
  void start() {
    List<Object> saved = env.withFolder("group").disk().read(SNAPSHOT_NAME, List.of());
    if (!saved.isEmpty()) {
      appliedLength = (Integer) saved.get(0);
      machine.restore((String) saved.get(1));
    }
    env.spawn(this::pollLog);
  }

  @Override
  public String submit(String command) {
    // The time keeps ids unique across restarts.
    String id = "%d.%d.%d".formatted(me, env.now().toMillis(), ++submitted);
    pendingIds.add(id);
    applyNewEntries(
        entries.submit(id + ' ' + command.replace(String.valueOf(END), ESCAPED_END) + END));
    return machine.awaitResult(
        Objects.requireNonNull(results.remove(id), "the log has the submitted entry"));
  }

  @Override
  public void catchUp() {
    applyNewEntries(entries.submit(""));
  }

  @Override
  public void onRequest(Object request) {
    expectEntriesIn(Encoder.encode(request));
  }

  private void expectEntriesIn(Value part) {
    if (part instanceof Value.Text entry && entry.text().indexOf(END) >= 0) {
      expected.add(entry.text());
    }
    part.parts().forEach(this::expectEntriesIn);
  }

  /**
   * Keeps this server's state machine up to date even if it submits nothing. Each read makes the
   * consensus log longer, so it reads often only while it expects an entry.
   */
  private void pollLog() {
    for (int poll = 0; true; poll++) {
      env.sleep(POLL_INTERVAL, /* at= */ null);
      expected.removeIf(longestLog::contains);
      if (!expected.isEmpty() || poll % POLLS_BETWEEN_READS == 0) {
        catchUp();
      }
    }
  }

  private void applyNewEntries(String log) {
    longestLog = log.length() > longestLog.length() ? log : longestLog;
    while (appliedLength < log.length()) {
      int end = log.indexOf(END, appliedLength);
      String[] entry = log.substring(appliedLength, end).split(" ", 2);
      appliedLength = end + 1;
      appliedSinceSnapshot++;
      String result = machine.apply(entry[1]);
      if (pendingIds.remove(entry[0])) {
        results.put(entry[0], result);
      }
    }
    if (appliedSinceSnapshot >= COMMANDS_PER_SNAPSHOT) {
      // The log alone could restore the state, but slowly, and bugs in save() would stay hidden.
      env.withFolder("group").disk().write(SNAPSHOT_NAME, List.of(appliedLength, machine.save()));
      appliedSinceSnapshot = 0;
    }
  }

  /** Appends entries as one operation, whose reply is the whole log. */
  private List<String> send(List<String> batch) {
    return Collections.nCopies(batch.size(), clients.submit(String.join("", batch)));
  }
}
