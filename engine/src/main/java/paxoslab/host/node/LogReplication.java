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
 * log, and each replica applies its commands itself.
 */
final class LogReplication implements LabGroup.Replication {
  /** The polling interval of a server that submits no commands itself. */
  private static final Duration IDLE = Duration.ofMillis(200);

  /** Polls between unconditional reads of the log, since messages need not show every command. */
  private static final int POLLS_BETWEEN_READS = 10;

  /** Commands between snapshots; about this many are executed again after a crash. */
  private static final int BETWEEN_SAVES = 10;

  private static final String SAVED = "saved";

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
  private String known = "";

  /** The entries seen in messages that are not yet in {@code known}. */
  private final Set<String> expected = new HashSet<>();

  /** The length of the log's prefix that the state machine has applied. */
  private int seen;

  private int notSaved;
  private final Set<String> open = new HashSet<>();
  private final Map<String, String> answers = new HashMap<>();

  LogReplication(StringStateMachine machine, LogClients clients, int me, NodeEnv env) {
    this.machine = machine;
    this.clients = clients;
    this.me = me;
    this.env = env;
    this.entries = new Batcher<>(env, LogClients.MAX_CLIENTS, String::length, this::send);
  }

  /** Restores the last snapshot, if the disk has one, and begins to follow the log. */
  void start() {
    List<Object> saved = env.withFolder("group").disk().read(SAVED, List.of());
    if (!saved.isEmpty()) {
      seen = (Integer) saved.get(0);
      machine.restore((String) saved.get(1));
    }
    env.spawn(this::listen);
  }

  @Override
  public String submit(String command) {
    // The time keeps names unique across restarts.
    String name = "%d.%d.%d".formatted(me, env.now().toMillis(), ++submitted);
    open.add(name);
    follow(entries.submit(name + ' ' + command.replace(String.valueOf(END), ESCAPED_END) + END));
    return machine.after(
        Objects.requireNonNull(answers.remove(name), "the log has the submitted entry"));
  }

  @Override
  public void catchUp() {
    follow(entries.submit(""));
  }

  @Override
  public void onRequest(Object request) {
    expectEntriesIn(Encoder.encode(request));
  }

  private void expectEntriesIn(Value part) {
    if (part instanceof Value.Text entry && entry.text().indexOf(END) >= 0) {
      expected.add(entry.text());
    } else if (part instanceof Value.Struct record) {
      record.fields().forEach(field -> expectEntriesIn(field.value()));
    } else if (part instanceof Value.Sequence list) {
      list.items().forEach(this::expectEntriesIn);
    }
  }

  /**
   * Keeps this server's state machine up to date even if it submits nothing. Each read makes the
   * consensus log longer, so it reads often only while it expects an entry.
   */
  private void listen() {
    for (int look = 0; true; look++) {
      env.sleep(IDLE, null);
      expected.removeIf(known::contains);
      if (!expected.isEmpty() || look % POLLS_BETWEEN_READS == 0) {
        catchUp();
      }
    }
  }

  /** Applies the log's new entries. */
  private void follow(String text) {
    known = text.length() > known.length() ? text : known;
    while (seen < text.length()) {
      int end = text.indexOf(END, seen);
      String[] entry = text.substring(seen, end).split(" ", 2);
      seen = end + 1;
      notSaved++;
      String answer = machine.apply(entry[1]);
      if (open.remove(entry[0])) {
        answers.put(entry[0], answer);
      }
    }
    if (notSaved >= BETWEEN_SAVES) {
      // The log alone could restore the state, but slowly, and bugs in save() would stay hidden.
      env.withFolder("group").disk().write(SAVED, List.of(seen, machine.save()));
      notSaved = 0;
    }
  }

  /** Appends entries as one operation, whose reply is the whole log. */
  private List<String> send(List<String> batch) {
    return Collections.nCopies(batch.size(), clients.submit(String.join("", batch)));
  }
}
