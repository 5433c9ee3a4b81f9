package paxoslab.check.ballots;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.ChooseArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.api.Request;
import paxoslab.api.SeqArgs;
import paxoslab.trace.Header;
import paxoslab.trace.PartialRunIndex;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Done;
import paxoslab.trace.TraceEvent.Drop;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.PeerAnswer;
import paxoslab.trace.TraceEvent.PeerCall;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * The promises, votes and counts of each instance and ballot, as far as a run has shown them.
 *
 * <p>Fed event by event; all checks of one run share a book, which sees each event before they do.
 * It holds each answer once, however often it was sent, and forgets what every peer has forgotten.
 *
 * <pre>{@code
 * BallotBook book = new BallotBook(trace.header());
 * trace.events().forEach(book::see);
 * int promised = book.instance(0).acceptor(1).promised().ballot();
 * }</pre>
 */
public final class BallotBook {
  /** What a fresh peer answers to min(). */
  private static final MinIs NOT_ASKED =
      new MinIs(TraceEvent.NONE, 0, TraceEvent.NONE, 0, TraceEvent.NONE, null);

  private final Header header;
  private final int peers;

  /** The events that it has seen, which may be only those of one replica group. */
  public final List<TraceEvent> events = new ArrayList<>();

  /** The fate of each message so far. */
  public final RunIndex run = new PartialRunIndex(events);

  private final TreeMap<Integer, InstanceRecord> instances = new TreeMap<>();

  /** The instance that was looked up last: the next event mostly concerns it, too. */
  private @Nullable InstanceRecord latest;

  /** By the id of the event that the next one names: a Deliver, then a Reply. */
  private final Map<Integer, Handling> handlings = new HashMap<>();

  /** By peer: its last answer to min(). */
  private final MinIs[] min;

  /** By peer: the highest done that the application called there. */
  private final Done[] done;

  private int floor;

  /** Records below it were dropped; 0 once a peer has come back, which may need them again. */
  private int dropped;

  /** True once a peer has come back without its memory. */
  private boolean dropsNothing;

  /** By peer: the event with which its present life began, or NONE. */
  private final int[] born;

  /** The peers that write to their disks. */
  private final BitSet durable = new BitSet();

  /** The peers that the lesson plays. */
  private final BitSet played = new BitSet();

  /** By peer: the latest prepare or accept that it answered. */
  private final @Nullable Handling[] voted;

  private @Nullable Handling handling;
  private @Nullable Round round;

  public BallotBook(Header header) {
    this.header = header;
    this.peers = header.peers();
    min = new MinIs[nodes()];
    done = new Done[nodes()];
    Arrays.fill(min, NOT_ASKED);
    Arrays.fill(done, new Done(TraceEvent.NONE, 0, TraceEvent.NONE, -1));
    voted = new Handling[nodes()];
    born = new int[nodes()];
    Arrays.fill(born, TraceEvent.NONE);
  }

  /** The number of peers that take part; a peer is an index below it. */
  public int peers() {
    return peers;
  }

  /** How many nodes there are: in a trace from elsewhere a client may do what only peers should. */
  public int nodes() {
    return header.nodes().size();
  }

  public int majority() {
    return peers / 2 + 1;
  }

  public String name(int peer) {
    return header.nodes().get(peer).name();
  }

  /** A peer's last answer to min(), 0 if it was never asked. */
  public int min(int peer) {
    return min[peer].number();
  }

  /** The event of that answer, or NONE. */
  public int minAt(int peer) {
    return min[peer].id();
  }

  /** True if a peer writes to its disk: then its own vote may be older than its messages show. */
  public boolean isDurable(int peer) {
    return durable.get(peer);
  }

  /** True if the lesson plays this peer: no rule judges it. */
  public boolean isPlayed(int peer) {
    return peer >= 0 && played.get(peer);
  }

  /** The event with which this peer's present life began, or NONE. */
  public int born(int peer) {
    return born[peer];
  }

  /** The highest done that the application called at this peer, or -1. */
  public int done(int peer) {
    return done[peer].seq();
  }

  /** The event of that call, or NONE. */
  public int doneAt(int peer) {
    return done[peer].id();
  }

  /** The peer whose highest done is the lowest: nobody's min() can be above that by more than 1. */
  public int slowest() {
    int slowest = 0;
    for (int peer = 1; peer < peers; peer++) {
      slowest = done(peer) < done(slowest) ? peer : slowest;
    }
    return slowest;
  }

  /** Every peer answers a min() of at least this: what is below is gone for good. */
  public int floor() {
    return floor;
  }

  /** The record of this instance, or null if every peer has forgotten it. */
  public @Nullable InstanceRecord instance(int seq) {
    if (seq < dropped) {
      return null;
    }
    if (latest == null || latest.seq != seq) {
      latest = instances.computeIfAbsent(seq, s -> new InstanceRecord(s, nodes()));
    }
    return latest;
  }

  /** The instances that some peer may still know, lowest first. */
  public Iterable<InstanceRecord> instances() {
    return instances.values();
  }

  /** The handling that the current event begins (Deliver), ends (Reply) or reports, or null. */
  public @Nullable Handling handling() {
    return handling;
  }

  /** The round to which the current event (Send) belongs, or null. */
  public @Nullable Round round() {
    return round;
  }

  /** The prepare or accept by which a peer changed this answer, or null. */
  public @Nullable Handling changedBy(StatusIs result) {
    Handling vote = voted[result.peer()];
    return vote != null && vote.deliver == result.cause() && vote.seq() == result.seq()
        ? vote
        : null;
  }

  public void see(TraceEvent event) {
    events.add(event);
    handling = null;
    round = null;
    if (event.at() == Location.Scripted.BY_TEST) {
      played.set(event.peer());
    }
    if (event instanceof Send send) {
      sent(send);
    } else if (event instanceof Deliver deliver) {
      delivered(deliver);
    } else if (event instanceof Reply reply) {
      replied(reply);
    } else if (event instanceof DeliverReply got) {
      received(got);
    } else if (event instanceof Drop drop) {
      handlings.remove(drop.send());
    } else if (event instanceof PeerCall call) {
      called(call);
    } else if (event instanceof PeerAnswer result) {
      told(result);
    } else if (event instanceof Disk disk) {
      durable.set(disk.peer());
    } else if (event instanceof Restart restart && !restart.memory()) {
      recall();
      born[restart.peer()] = restart.id();
      min[restart.peer()] = NOT_ASKED;
      voted[restart.peer()] = null;
      instances.values().forEach(instance -> instance.restarted(restart.peer()));
    }
  }

  private @Nullable InstanceRecord instanceOf(Request<?> msg) {
    return msg instanceof SeqArgs ? null : instance(Messages.seq(msg));
  }

  private void sent(Send send) {
    if (Messages.isOfStore(send.msg())) {
      return;
    }
    boolean vote = send.msg() instanceof PrepareArgs || send.msg() instanceof AcceptArgs;
    InstanceRecord instance = vote ? instanceOf(send.msg()) : null;
    if (instance != null) {
      round = instance.ballot(Messages.ballot(send.msg())).round(instance, send);
      round.sent(send);
    }
  }

  private void delivered(Deliver deliver) {
    Send send = run.request(deliver).orElse(null);
    if (send == null || Messages.isOfStore(send.msg())) {
      return;
    }
    InstanceRecord instance = instanceOf(send.msg());
    handling = new Handling(send, deliver.id(), instance, min(send.to()));
    handlings.put(deliver.id(), handling);
    if (instance != null && send.msg() instanceof ChooseArgs choose) {
      instance.knows(send.to(), (Value) choose.v());
    } else if (instance != null) {
      handling.acceptor().open.add(handling);
    }
  }

  private void replied(Reply reply) {
    Handling now = handlings.remove(reply.cause());
    if (now == null) {
      return;
    }
    handling = now;
    now.answered(reply);
    handlings.put(reply.id(), now);
    InstanceRecord instance = now.instance;
    if (instance == null) {
      return;
    }
    if (now.send.msg() instanceof ChooseArgs choose) {
      if (!now.forgotten()) {
        instance.handledChoose(now.peer(), (Value) choose.v(), reply.id());
      }
      return;
    }
    voted[now.peer()] = now;
    Round asked = instance.round(now.send.from(), now.ballot());
    now.repeatsAnswer = (asked != null && asked.answered(now)) || isSharedWithScript(now);
    now.acceptor().end(now);
    if (now.isYes() && now.send.msg() instanceof AcceptArgs args) {
      instance.ballot(args.n()).accepted(now.peer(), (Value) args.v(), reply.id());
    }
  }

  /**
   * A script can't know which ballots the student's peer will use. A prepare doesn't name its
   * sender, so the acceptor may take the second prepare of such a ballot for a duplicate.
   */
  private boolean isSharedWithScript(Handling now) {
    if (played.isEmpty() || !now.isPrepare() || now.ballot() > now.acceptor().promised().ballot()) {
      return false;
    }
    List<Round> rounds = now.known().ballot(now.ballot()).rounds();
    return rounds.size() > 1 && rounds.stream().anyMatch(one -> isPlayed(one.proposer));
  }

  private void received(DeliverReply got) {
    Handling answer = handlings.remove(got.send());
    handling = answer;
    InstanceRecord instance = answer == null ? null : instanceOf(answer.send.msg());
    if (answer != null && instance != null) {
      Round asked = instance.round(answer.send.from(), answer.ballot());
      if (asked != null) {
        asked.heard(answer, got.id());
      }
    }
  }

  private void called(PeerCall call) {
    switch (call) {
      case Start start -> {
        InstanceRecord instance = instance(start.seq());
        if (instance != null) {
          instance.started.add(start.value());
        }
      }
      case Done latest -> {
        if (latest.seq() > done(latest.peer())) {
          done[latest.peer()] = latest;
        }
      }
    }
  }

  private void told(PeerAnswer answer) {
    if (answer instanceof MinIs latest) {
      min[latest.peer()] = latest;
      raiseFloor();
    } else if (answer instanceof StatusIs status) {
      InstanceRecord instance = instance(status.seq());
      if (instance != null) {
        instance.answered(status);
      }
    }
  }

  private void raiseFloor() {
    int lowest = min(0);
    for (int peer = 1; peer < peers; peer++) {
      lowest = Math.min(lowest, min(peer));
    }
    if (lowest > floor) {
      floor = lowest;
      if (!dropsNothing) {
        dropped = floor;
        instances.headMap(floor).clear();
      }
    }
  }

  /**
   * A peer comes back, and may have forgotten that it had forgotten: from now on all records stay,
   * and those that were dropped are read again.
   */
  private void recall() {
    dropsNothing = true;
    if (dropped > 0) {
      BallotBook again = new BallotBook(header);
      again.dropsNothing = true;
      events.forEach(again::see);
      instances.putAll(again.instances.headMap(dropped));
      dropped = 0;
      latest = null;
    }
  }
}
