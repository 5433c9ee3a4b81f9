package paxoslab.student.design;

import design.api.Replica;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import paxoslab.api.Env;
import paxoslab.student.design.Protocol.Accept;
import paxoslab.student.design.Protocol.Ack;
import paxoslab.student.design.Protocol.Answer;
import paxoslab.student.design.Protocol.Command;
import paxoslab.student.design.Protocol.Heartbeat;
import paxoslab.student.design.Protocol.Install;
import paxoslab.student.design.Protocol.Poll;
import paxoslab.student.design.Protocol.Prepare;
import paxoslab.student.design.Protocol.Promise;
import paxoslab.student.design.Protocol.Result;
import paxoslab.student.design.Protocol.Session;
import paxoslab.student.design.Protocol.Snapshot;
import paxoslab.student.design.Protocol.Status;
import paxoslab.student.design.Protocol.Vote;

/**
 * Multi-Paxos (Lamport, "Paxos Made Simple", section 3). The leader proposes one slot at a time,
 * and each slot holds a batch of commands. Gets take a slot too, so safety needs no clock.
 */
public class StoreServer implements Replica {
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofMillis(100);
  private static final Duration LEADER_TIMEOUT = Duration.ofMillis(400);
  private static final int ELECTION_JITTER_MILLIS = 200;
  private static final int SLOTS_PER_CHECKPOINT = 16;

  /** A client's command, and a future that completes once this server has executed it. */
  private record Pending(Command command, CompletableFuture<Void> executed) {}

  private final List<String> servers;
  private final int me;
  private final Env env;
  private final Acceptor acceptor;
  private final Quorum quorum;
  private final StateMachine machine = new StateMachine();
  private final Map<Integer, Pending> pendingByClient = new TreeMap<>();
  private final Set<Integer> installing = new HashSet<>();

  /** The ballot that this server has won, or 0 after it has stepped down. */
  private long wonBallot;
  private Duration leaderLastHeard;
  private CompletableFuture<Void> leaderWakeUp = new CompletableFuture<>();

  /** Also called after each crash, with the disk that the server had. */
  public StoreServer(List<String> servers, int me, Env env) {
    this.servers = servers;
    this.me = me;
    this.env = env;
    acceptor = new Acceptor(env);
    quorum = new Quorum(servers, env);
    machine.restore(acceptor.readCheckpoint());
    leaderLastHeard = env.now();
    env.spawn(this::watchLeader);
  }

  // Clients

  /** Any server takes a command: a follower passes it on in its replies to heartbeats. */
  public Result submit(Command command) {
    if (!machine.hasExecuted(command)) {
      env.await(enqueue(command));
    }
    Session session = machine.session(command.clientId());
    int leader = (int) (acceptor.promised() % servers.size());
    return new Result(session.opId() == command.opId(), session.result(), leader);
  }

  private CompletableFuture<Void> enqueue(Command command) {
    Pending pending = pendingByClient.get(command.clientId());
    if (pending == null || pending.command().opId() < command.opId()) {
      if (pending != null) {
        // The client has moved on, so it got that result from another server.
        pending.executed().complete(null);
      }
      pending = new Pending(command, new CompletableFuture<>());
      pendingByClient.put(command.clientId(), pending);
      leaderWakeUp.complete(null);
    }
    return pending.executed();
  }

  private List<Command> pendingCommands() {
    return pendingByClient.values().stream().map(Pending::command).toList();
  }

  private void answerClients() {
    for (Command command : pendingCommands()) {
      if (machine.hasExecuted(command)) {
        pendingByClient.remove(command.clientId()).executed().complete(null);
      }
    }
  }

  // Acceptor and learner

  public Ack poll(Poll request) {
    return new Ack(leaderIsSilent(), acceptor.promised());
  }

  public Promise prepare(Prepare request) {
    if (!follow(request.ballot())) {
      return new Promise(false, acceptor.promised(), List.of(), null);
    }
    // Votes for applied slots may be gone, so the snapshot stands in for them.
    Snapshot snapshot = machine.applied() > request.applied() ? machine.snapshot() : null;
    List<Vote> votes = acceptor.votesAfter(Math.max(request.applied(), machine.applied()));
    env.disk().sync();
    return new Promise(true, request.ballot(), votes, snapshot);
  }

  public Ack accept(Accept request) {
    if (!follow(request.ballot())) {
      return new Ack(false, acceptor.promised());
    }
    acceptor.record(new Vote(request.slot(), request.ballot(), request.batch()));
    learn(request.ballot(), request.slot() - 1);
    env.disk().sync();
    return new Ack(true, request.ballot());
  }

  public Status heartbeat(Heartbeat request) {
    if (!follow(request.ballot())) {
      return new Status(false, acceptor.promised(), me, false, List.of());
    }
    learn(request.ballot(), request.chosen());
    boolean behind = machine.applied() < request.chosen();
    return new Status(true, request.ballot(), me, behind, pendingCommands());
  }

  public Ack install(Install request) {
    boolean ok = follow(request.ballot());
    if (ok) {
      catchUp(request.snapshot());
    }
    return new Ack(ok, acceptor.promised());
  }

  private boolean follow(long ballot) {
    boolean current = acceptor.admit(ballot);
    if (current) {
      leaderLastHeard = env.now();
    }
    return current;
  }

  /** Only a vote in the announcing leader's own ballot is known to hold the chosen batch. */
  private void learn(long ballot, long chosen) {
    while (machine.applied() < chosen && acceptor.hasVoted(machine.applied() + 1, ballot)) {
      applyNext(acceptor.vote(machine.applied() + 1).batch());
    }
  }

  private void applyNext(List<Command> batch) {
    machine.applyNext(batch);
    env.claim("the batch in slot " + machine.applied(), batch);
    if (machine.applied() % SLOTS_PER_CHECKPOINT == 0) {
      checkpoint();
    }
    answerClients();
  }

  private void catchUp(Snapshot snapshot) {
    if (snapshot.slot() > machine.applied()) {
      machine.restore(snapshot);
      checkpoint();
      answerClients();
    }
  }

  private void checkpoint() {
    Snapshot snapshot = machine.snapshot();
    env.claim("the store after slot " + snapshot.slot(), snapshot);
    acceptor.writeCheckpoint(snapshot);
  }

  // Election

  private void watchLeader() {
    while (true) {
      env.sleep(Duration.ofMillis(1 + env.random().nextInt(ELECTION_JITTER_MILLIS)));
      // The poll keeps a server with bad links from deposing a leader that works.
      if (leaderIsSilent()
          && quorum.gather(new Poll(), this::leaderIsSilent, this::observe).isPresent()) {
        campaign();
      }
    }
  }

  private boolean leaderIsSilent() {
    return env.now().minus(leaderLastHeard).compareTo(LEADER_TIMEOUT) >= 0;
  }

  private void observe(Answer answer) {
    acceptor.admit(answer.promised());
  }

  private void campaign() {
    long ballot = (acceptor.promised() / servers.size() + 1) * servers.size() + me;
    acceptor.admit(ballot);
    // Without this sync, a restart could use the ballot again for different proposals.
    env.disk().sync();
    BooleanSupplier highest = () -> acceptor.promised() == ballot;
    quorum
        .gather(new Prepare(ballot, machine.applied()), highest, this::observe)
        .ifPresent(promises -> lead(ballot, adopt(promises)));
  }

  /** Catches up with the promises, and returns the vote with the highest ballot in each slot. */
  private Map<Long, Vote> adopt(List<Promise> promises) {
    Map<Long, Vote> adopted = new HashMap<>();
    for (Promise promise : promises) {
      if (promise.snapshot() != null) {
        catchUp(promise.snapshot());
      }
      for (Vote vote : promise.votes()) {
        adopted.merge(vote.slot(), vote, (a, b) -> a.ballot() >= b.ballot() ? a : b);
      }
    }
    adopted.keySet().removeIf(slot -> slot <= machine.applied());
    return adopted;
  }

  // Leader

  private boolean leads(long ballot) {
    return wonBallot == ballot && acceptor.promised() == ballot;
  }

  private void stepDown(long ballot) {
    if (wonBallot == ballot) {
      wonBallot = 0;
      leaderWakeUp.complete(null);
    }
  }

  private void lead(long ballot, Map<Long, Vote> adopted) {
    wonBallot = ballot;
    env.spawn(() -> sendHeartbeats(ballot));
    while (leads(ballot)) {
      long slot = machine.applied() + 1;
      if (adopted.containsKey(slot)) {
        propose(ballot, slot, adopted.remove(slot).batch());
      } else if (!pendingByClient.isEmpty()) {
        propose(ballot, slot, pendingCommands());
      } else {
        leaderWakeUp = new CompletableFuture<>();
        env.await(leaderWakeUp);
      }
    }
  }

  private void propose(long ballot, long slot, List<Command> batch) {
    env.claim("the proposal for slot " + slot + " in ballot " + ballot, batch);
    Optional<List<Ack>> acks =
        quorum.gather(new Accept(ballot, slot, batch), () -> leads(ballot), this::observe);
    if (acks.isPresent()) {
      applyNext(batch);
    } else {
      // The slot is still open, and this ballot may not propose anything else for it.
      stepDown(ballot);
    }
  }

  /** A leader that no majority answers steps down, or its heartbeats would prevent an election. */
  private void sendHeartbeats(long ballot) {
    while (leads(ballot)) {
      Heartbeat heartbeat = new Heartbeat(ballot, machine.applied());
      if (quorum.gather(heartbeat, () -> leads(ballot), s -> onStatus(ballot, s)).isEmpty()) {
        break;
      }
      env.sleep(HEARTBEAT_INTERVAL);
    }
    stepDown(ballot);
  }

  private void onStatus(long ballot, Status status) {
    observe(status);
    if (!leads(ballot)) {
      return;
    }
    for (Command command : status.waiting()) {
      if (!machine.hasExecuted(command)) {
        enqueue(command);
      }
    }
    // Snapshots are large, so each follower gets one at a time.
    if (status.behind() && installing.add(status.server())) {
      env.call(servers.get(status.server()), new Install(ballot, machine.snapshot()))
          .whenComplete((ack, timeout) -> installing.remove(status.server()));
    }
  }
}
