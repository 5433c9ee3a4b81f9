package paxoslab.host.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import paxoslab.api.AcceptArgs;
import paxoslab.api.AcceptReply;
import paxoslab.api.ChooseArgs;
import paxoslab.api.ChooseReply;
import paxoslab.api.Env;
import paxoslab.api.Fate;
import paxoslab.api.Group;
import paxoslab.api.Paxos;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.api.Replicated;
import paxoslab.api.SeqArgs;
import paxoslab.api.SeqReply;
import paxoslab.api.StateMachine;
import paxoslab.api.Status;

/**
 * Implements {@link Paxos} on top of a replicated {@link Group}, for servers that expect a Paxos
 * peer. Its state machine keeps each chosen value until all servers are done with it.
 */
final class GroupLog implements Paxos, StateMachine<List<Object>, Boolean, List<Object>> {
  private final int me;
  private final Env env;
  private final Replicated<List<Object>, Boolean> log;

  private final Map<Integer, Object> chosen = new TreeMap<>();

  /** For each server, the highest instance that it has passed to {@code done}. */
  private final int[] done;

  /** The first instance without a value. */
  private int nextSeq;

  private int highestStarted = -1;
  private final Set<List<Object>> pendingCommands = new HashSet<>();

  GroupLog(Group group, int servers, int me, Env env) {
    this.me = me;
    this.env = env;
    this.done = new int[servers];
    Arrays.fill(done, -1);
    this.log = group.replicate(this);
  }

  // The state machine. A command is ["start", seq, value] or ["done", seq, server].

  @Override
  public Boolean apply(List<Object> command) {
    int seq = (Integer) command.get(1);
    if (command.get(0).equals("done")) {
      int server = (Integer) command.get(2);
      done[server] = Math.max(done[server], seq);
      chosen.keySet().removeIf(instance -> instance < min());
    } else if (seq == nextSeq) {
      chosen.put(nextSeq++, command.get(2));
      return true;
    }
    return false;
  }

  @Override
  public List<Object> save() {
    return List.of(nextSeq, Arrays.stream(done).boxed().toList(), new ArrayList<>(chosen.values()));
  }

  @Override
  public void restore(List<Object> saved) {
    nextSeq = (Integer) saved.get(0);
    List<?> upTo = (List<?>) saved.get(1);
    Arrays.setAll(done, server -> (Integer) upTo.get(server));
    List<?> values = (List<?>) saved.get(2);
    chosen.clear();
    for (int i = 0; i < values.size(); i++) {
      chosen.put(nextSeq - values.size() + i, values.get(i));
    }
  }

  // The Paxos methods that the server calls.

  @Override
  public void start(int seq, Object value) {
    highestStarted = Math.max(highestStarted, seq);
    if (seq >= nextSeq) {
      submit(List.of("start", seq, value));
    }
  }

  @Override
  public void done(int seq) {
    if (seq > done[me]) {
      submit(List.of("done", seq, me));
    }
  }

  private void submit(List<Object> command) {
    if (pendingCommands.add(command)) {
      env.spawn(() -> {
        log.submit(command);
        pendingCommands.remove(command);
      });
    }
  }

  @Override
  public Status status(int seq) {
    Object value = chosen.get(seq);
    if (value != null) {
      return new Status(Fate.CHOSEN, value);
    }
    return new Status(seq < min() ? Fate.FORGOTTEN : Fate.PENDING, null);
  }

  @Override
  public int max() {
    return Math.max(highestStarted, nextSeq - 1);
  }

  @Override
  public int min() {
    return Arrays.stream(done).min().orElse(-1) + 1;
  }

  @Override
  public void kill() {}

  @Override
  public PrepareReply prepare(PrepareArgs args) {
    throw unsupportedRequest(args);
  }

  @Override
  public AcceptReply accept(AcceptArgs args) {
    throw unsupportedRequest(args);
  }

  @Override
  public ChooseReply choose(ChooseArgs args) {
    throw unsupportedRequest(args);
  }

  @Override
  public SeqReply updateDoneSeqs(SeqArgs args) {
    throw unsupportedRequest(args);
  }

  private static RuntimeException unsupportedRequest(Record args) {
    return new UnsupportedOperationException(
        "this group doesn't agree by Paxos, and gets no " + args.getClass().getSimpleName());
  }
}
