package paxoslab.host.node;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.api.Env;
import paxoslab.api.Group;
import paxoslab.api.Replicated;
import paxoslab.api.StateMachine;
import paxoslab.solution.Solution.LoadedPeer;
import paxoslab.solution.SolutionRole;
import paxoslab.wire.Encoder;
import paxoslab.wire.Value;

/**
 * Replicates a state machine with the student's solution of a consensus lab, such as Raft, whose
 * clients send a string and receive a string.
 *
 * <p>Each command is encoded as a string, and the student's own client submits it. A consensus
 * server that accepts any state machine gets this one. A server that only replicates an append-only
 * string works too: that string is then the log, and each replica executes its commands itself.
 */
final class LabGroup implements Group {
  /** The polling interval of a server that submits no commands itself. */
  private static final Duration IDLE = Duration.ofMillis(200);

  /** Polls between unconditional reads of the log, since messages need not show every command. */
  private static final int POLLS_BETWEEN_READS = 10;

  /** How long a state machine may stand still before {@link #readIfIdle} checks its log. */
  private static final Duration LONGEST_IDLE = Duration.ofSeconds(10);

  /** Clients retry at both levels, so their number must be bounded while a group is stuck. */
  private static final int MAX_CLIENTS = 3;

  /** Commands between snapshots; about this many are executed again after a crash. */
  private static final int BETWEEN_SAVES = 10;

  private static final String SAVED = "saved";

  /** Terminates a log entry. It isn't a line feed, because reports quote entries. */
  private static final char END = ';';

  /** The escaped terminator, which within a command can only occur in a quoted string. */
  private static final String ESCAPED_END = "\\073";

  private final LoadedPeer loaded;
  private final List<String> servers;
  private final int me;
  private final NodeEnv env;
  private final boolean hasOtherGroups;

  /** The number of applied commands that {@link #readIfIdle} last saw, and since when. */
  private int lastApplied = -1;

  private Duration idleSince = Duration.ZERO;
  private boolean reading;

  private @Nullable StringStateMachine machine;
  private @Nullable LabObject server;
  private boolean keepsMachines;

  /** The idle clients; each client runs one operation at a time. */
  private final Deque<LogClient> idle = new ArrayDeque<>();

  /** Gives each client one batch of entries at a time. An empty entry only reads. */
  private final Batcher<String, String> entries;

  private int clients;

  // Used only if the consensus server replicates an append-only string:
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

  LabGroup(LoadedPeer loaded, List<String> servers, int me, NodeEnv env, boolean hasOtherGroups) {
    this.hasOtherGroups = hasOtherGroups;
    this.loaded = loaded;
    this.servers = servers;
    this.me = me;
    this.env = env;
    this.entries = new Batcher<>(env, MAX_CLIENTS, String::length, this::send);
  }

  @Override
  @SuppressWarnings({"unchecked", "NullAway"}) // apply may return null
  public <C, A, S> Replicated<C, A> replicate(StateMachine<C, A, S> its) {
    StringStateMachine texts =
        new StringStateMachine(
            Machines.only(machine, its, env), loaded.loader(), loaded.kit().apiPackage(), env);
    machine = texts;
    SolutionRole role = loaded.kit().below().get(0);
    Class<?> type = loaded.peerClass();
    Class<?>[] general = {List.class, int.class, StateMachine.class, Env.class};
    Class<?>[] plain = {List.class, int.class, Env.class};
    Env ofPeer = env.withFolder("peer");
    keepsMachines = StudentObjects.has(type, general);
    Object student =
        keepsMachines
            ? StudentObjects.construct(type, general, servers, me, texts, ofPeer)
            : StudentObjects.construct(type, plain, servers, me, ofPeer);
    server = new LabObject(student, loaded.named(role.type().replace('/', '.')));
    List<Object> saved = env.withFolder("group").disk().read(SAVED, List.of());
    if (!saved.isEmpty()) {
      seen = (Integer) saved.get(0);
      texts.restore((String) saved.get(1));
    }
    if (!keepsMachines) {
      env.spawn(this::listen);
    }
    return new Replicated<>() {
      @Override
      public A submit(C command) {
        return (A) texts.value(texts.after(LabGroup.this.submit(texts.text(command))));
      }

      @Override
      public void catchUp() {
        String now = write("");
        if (keepsMachines) {
          var unused = texts.after(now);
        } else {
          follow(now);
        }
      }
    };
  }

  /** True if the request is for the consensus lab's server. */
  boolean handles(Object request) {
    return server != null && server.handles(request);
  }

  /** That server's reply, or null if it returned null. */
  @Nullable Record handle(Object request) {
    if (!keepsMachines) {
      expectEntriesIn(Encoder.encode(request));
    } else if (hasOtherGroups) {
      readIfIdle();
    }
    return Objects.requireNonNull(server, "replicate comes first").handle(request);
  }

  /**
   * A new Raft leader commits its predecessor's last entries only with one of its own. Groups that
   * wait for each other submit nothing, so they would stay stale forever. Heartbeats trigger this
   * check, which therefore needs no timer.
   */
  private void readIfIdle() {
    int applied = Objects.requireNonNull(machine, "replicate comes first").appliedCount();
    if (applied != lastApplied || reading) {
      lastApplied = applied;
      idleSince = env.now();
    } else if (env.now().minus(idleSince).compareTo(LONGEST_IDLE) >= 0) {
      reading = true;
      env.spawn(
          () -> {
            var unused = write("");
            reading = false;
            idleSince = env.now();
          });
    }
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
        follow(write(""));
      }
    }
  }

  private String submit(String command) {
    if (keepsMachines) {
      return write(command);
    }
    // The time keeps names unique across restarts.
    String name = "%d.%d.%d".formatted(me, env.now().toMillis(), ++submitted);
    open.add(name);
    follow(write(name + ' ' + command.replace(String.valueOf(END), ESCAPED_END) + END));
    return Objects.requireNonNull(answers.remove(name), "the text has the word that was written");
  }

  /** Applies the log's new entries. */
  private void follow(String text) {
    StringStateMachine its = Objects.requireNonNull(machine, "replicate comes first");
    known = text.length() > known.length() ? text : known;
    while (seen < text.length()) {
      int end = text.indexOf(END, seen);
      String[] entry = text.substring(seen, end).split(" ", 2);
      seen = end + 1;
      notSaved++;
      String answer = its.apply(entry[1]);
      if (open.remove(entry[0])) {
        answers.put(entry[0], answer);
      }
    }
    if (notSaved >= BETWEEN_SAVES) {
      // The log alone could restore the state, but slowly, and bugs in save() would stay hidden.
      env.withFolder("group").disk().write(SAVED, List.of(seen, its.save()));
      notSaved = 0;
    }
  }

  private String write(String entry) {
    return entries.submit(entry);
  }

  /** Submits entries as one operation, and returns the reply that each would have had alone. */
  private List<String> send(List<String> batch) {
    LogClient client = idle.isEmpty() ? newClient() : idle.pop();
    String reply =
        client.submit(keepsMachines ? StringStateMachine.join(batch) : String.join("", batch));
    idle.push(client);
    return keepsMachines
        ? StringStateMachine.split(reply, batch)
        : Collections.nCopies(batch.size(), reply);
  }

  /** Creates a client with a unique number, also across this server's restarts. */
  private LogClient newClient() {
    SolutionRole role = loaded.kit().below().get(loaded.kit().below().size() - 1);
    Class<?> type = loaded.named(role.in(loaded.peerClass().getName()));
    Class<?>[] parameters = {List.class, int.class, Env.class};
    int number = Math.toIntExact(env.now().toMillis() % 1_000_000) * 1_000 + ++clients * 10 + me;
    Class<?> api = loaded.named(role.type().replace('/', '.'));
    return new LogClient(
        env.withFolder("client"),
        its ->
            new LabObject(StudentObjects.construct(type, parameters, servers, number, its), api));
  }
}
