package paxoslab.visualizer.playback.state;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * Infers, for every event of a run, each server's <i>epoch</i> (its term, view or ballot) and
 * whether it believes that it leads. A trace doesn't show a server's memory, and the server may be
 * buggy, so this class credits a server only with what it reveals:
 *
 * <ul>
 *   <li>A server has the epoch and role that it sends in a message ({@link LeaderFields} reads
 *       them), and the epoch that it writes to disk.
 *   <li>It adopts an epoch that it receives only if its reaction confirms that; see {@link
 *       #adopts}.
 *   <li>A leader keeps its role until it crashes, or until it reveals another epoch or leader.
 *   <li>A server that the test scripts has neither an epoch nor a role.
 * </ul>
 *
 * <p>A <i>step</i> is a server's reaction to one delivered message or timer. A change counts from
 * the event that began its step. An {@code index} is an event's position in the timeline, and a
 * {@code lane} is a node's number.
 */
public final class Roles {
  private final ChangingValues<Integer, Role> roles = new ChangingValues<>(Role.NONE);
  private final ChangingValues<Integer, SecondaryRole> secondaryRoles =
      new ChangingValues<>(SecondaryRole.NONE);
  private final LeaderFields leaderFields;

  /** The lab's word for an epoch, such as "term"; "" if no message has one. */
  private final String epochName;

  /** Where the servers save their epoch on disk; null if no such place was found. */
  private final @Nullable SavedField savedEpoch;

  /** The epochs that each step sends or writes, by the index of the event that begins the step. */
  private final Map<Integer, Set<Integer>> epochsByStep = new HashMap<>();

  private record ServerRole(String server, Role role) {}

  /** The index of the last message that a server sends in a role. */
  private final Map<ServerRole, Integer> lastMessageInRole = new HashMap<>();

  /**
   * The role that a server believes it has.
   *
   * @param office the title without its epoch, such as {@code primary}; "" unless the server leads
   * @param leaderTitle the title, such as {@code primary of view 3}; "" unless the server leads
   * @param predicate the text that follows the server's name, such as {@code is primary of view 3}
   * @param epochName the lab's word for an epoch, such as {@code view} or {@code term}
   * @param epoch the server's current epoch, or -1 if it is unknown
   */
  public record Role(
      String office, String leaderTitle, String predicate, String epochName, int epoch) {
    static final Role NONE = follower("", -1);

    static Role follower(String epochName, int epoch) {
      return new Role("", "", "", epochName, epoch);
    }

    /** The role as a sentence about the server. */
    public String describe(String server) {
      return server + " " + predicate;
    }

    /** True if the server is the leader or primary. */
    public boolean leads() {
      return !leaderTitle.isEmpty();
    }
  }

  /** A role other than the leader's, such as {@code backup}, in one view. */
  private record SecondaryRole(String title, int epoch) {
    static final SecondaryRole NONE = new SecondaryRole("", -1);
  }

  public static Roles of(Timeline timeline) {
    return timeline.cached(Roles.class, () -> new Roles(timeline));
  }

  private Roles(Timeline timeline) {
    // A replicated service uses the leaders of the consensus protocol that it runs on.
    leaderFields =
        new LeaderFields(
            timeline.lab().filter(lab -> !lab.leaders().isEmpty()).or(timeline::baseLab));
    SortedMap<Integer, Value> sentEpochs = new TreeMap<>();
    String firstEpochName = "";
    // Scan backwards, so that lastMessageInRole keeps each role's last message, and the run's
    // first message decides the word for an epoch.
    for (int i = timeline.size() - 1; i >= 0; i--) {
      Record message = timeline.carries(i);
      if (Records.body(message) == null || timeline.isClient(timeline.lane(i))) {
        continue;
      }
      String name = timeline.laneName(timeline.lane(i));
      Role role = leaderFields.roleAfter(Role.NONE, name, /* sender= */ name, message);
      if (role.epoch() >= 0) {
        lastMessageInRole.putIfAbsent(new ServerRole(name, role), i);
        sentEpochs.put(i, new Value.Scalar(role.epoch()));
        recordEpoch(Origins.trigger(timeline, i), role.epoch());
        firstEpochName = role.epochName();
      }
    }
    epochName = firstEpochName;
    savedEpoch = SavedField.find(timeline, sentEpochs).orElse(null);
    if (!sentEpochs.isEmpty()) {
      computeRoles(timeline);
    }
  }

  private void recordEpoch(int step, int epoch) {
    epochsByStep.computeIfAbsent(step, _ -> new HashSet<>()).add(epoch);
  }

  private void computeRoles(Timeline timeline) {
    Map<Integer, Integer> requestByTimer = firstRequestByTimer(timeline);
    Map<Integer, Integer> writtenEpochByIndex = epochWrites(timeline);
    writtenEpochByIndex.forEach(this::recordEpoch);
    Map<Integer, Integer> savedEpochByLane = new HashMap<>();
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      int lane = timeline.lane(i);
      boolean isDropOrDuplication = Timeline.isOnTheWay(event);
      if (event instanceof TraceEvent.Kill) {
        roles.set(i, lane, Role.NONE);
        secondaryRoles.set(i, lane, SecondaryRole.NONE);
      } else if (event instanceof TraceEvent.Note) {
        for (int server : timeline.peerLanes()) {
          if (timeline.isScripted(i, server) && !at(i, server).equals(Role.NONE)) {
            roles.set(i, server, Role.NONE);
          }
        }
      } else if (lane >= 0
          && !timeline.isClient(lane)
          && !timeline.isScripted(i, lane)
          && !(isDropOrDuplication || event instanceof TraceEvent.Timeout)) {
        onMessage(timeline, i, requestByTimer.getOrDefault(i, i));
      }
      Integer epoch = writtenEpochByIndex.get(i);
      if (epoch != null && !timeline.isScripted(i, lane)) {
        // A write may lag behind the server's messages, so it lowers the epoch only if it
        // overwrites a higher one on the disk.
        boolean overwritesHigher = epoch < savedEpochByLane.getOrDefault(lane, -1);
        if (overwritesHigher || epoch > at(i, lane).epoch()) {
          roles.set(i, lane, Role.follower(epochName, epoch));
        }
        savedEpochByLane.put(lane, epoch);
      }
    }
  }

  /**
   * Updates a server's role from the message that it sends or receives at an event.
   *
   * @param sendIndex for a timer, the first request that it triggers; otherwise equal to {@code
   *     index}
   */
  private void onMessage(Timeline timeline, int index, int sendIndex) {
    boolean sendsMessage = timeline.carries(sendIndex) != null;
    int sent = sendsMessage ? sendIndex : timeline.sent(index);
    if (sent < 0) {
      return;
    }
    int lane = timeline.lane(index);
    String sender = timeline.laneName(timeline.lane(sent));
    String name = timeline.laneName(lane);
    Record message = timeline.carries(sent);
    // The role that the message implies, with and without regard to the server's current role.
    Role updated = leaderFields.roleAfter(at(index, lane), name, sender, message);
    Role inMessage = leaderFields.roleAfter(Role.NONE, name, sender, message);
    leaderFields
        .secondaryTitle(name, message)
        .ifPresent(
            title -> secondaryRoles.set(index, lane, new SecondaryRole(title, inMessage.epoch())));
    boolean isOutgoing = sent == sendIndex;
    if (isOutgoing) {
      roles.set(index, lane, revertsToOlderEpoch(timeline, index, inMessage) ? inMessage : updated);
    } else {
      onReceive(timeline, index, updated);
    }
  }

  /**
   * Gives the receiver the role that a correct server would now have, if its behaviour confirms it.
   */
  private void onReceive(Timeline timeline, int index, Role expected) {
    int lane = timeline.lane(index);
    String name = timeline.laneName(lane);
    Role current = at(index, lane);
    // Interrupting a leadership that continues later would look like a second election.
    boolean keepsLeading =
        current.leads()
            && lastMessageInRole.getOrDefault(new ServerRole(name, current), -1) > index;
    if (adopts(timeline, index, expected.epoch())) {
      roles.set(
          index, lane, keepsLeading && expected.epoch() == current.epoch() ? current : expected);
    }
  }

  /**
   * True if a server confirms an epoch that it receives. Normally it must send or write that epoch
   * in the same step. If the step states no epoch and the servers never save one, a positive reply
   * is enough. For a message that names the leader, such as one from a view service, it is enough
   * not to reject it.
   */
  private boolean adopts(Timeline timeline, int arrival, int epoch) {
    Set<Integer> confirmed = epochsByStep.get(arrival);
    if (confirmed != null || savedEpoch != null) {
      return confirmed != null && confirmed.contains(epoch);
    }
    Record received = timeline.carries(timeline.sent(arrival));
    return leaderFields.namesLeader(received)
        ? !Replies.isRejected(arrival, timeline)
        : timeline.answer(arrival).filter(reply -> Replies.isPlainYes(reply.msg())).isPresent();
  }

  /**
   * The epochs that servers write to disk, by event index. A step's first write is dated back to
   * the event that begins the step.
   */
  private Map<Integer, Integer> epochWrites(Timeline timeline) {
    Map<Integer, Integer> writes = new HashMap<>();
    for (int i = 0; i < timeline.size() && savedEpoch != null; i++) {
      if (savedEpoch.writtenBy(timeline.event(i)).orElse(null)
          instanceof Value.Scalar(Integer epoch)) {
        int cause = timeline.cause(i);
        boolean isFirstOfStep =
            cause >= 0 && timeline.time(cause) == timeline.time(i) && !writes.containsKey(cause);
        writes.put(isFirstOfStep ? cause : i, epoch);
      }
    }
    return writes;
  }

  /**
   * True if an outgoing message shows that a buggy server has returned to an epoch below the one in
   * which its step began. A correct server may retransmit an old request, so only a reply or a
   * message that violates a rule counts. A message that claims leadership never does, because it
   * would make a deposed leader lead again.
   */
  private boolean revertsToOlderEpoch(Timeline timeline, int index, Role claimed) {
    int lane = timeline.lane(index);
    int epoch = claimed.epoch();
    return epoch >= 0
        && !claimed.leads()
        && epoch < at(index, lane).epoch()
        && epoch < at(Origins.trigger(timeline, index), lane).epoch()
        && (timeline.event(index) instanceof TraceEvent.Reply
            || timeline.findingIndexes().contains(index));
  }

  /**
   * Maps each timer's index to the first request that it triggers. The request shows the server's
   * state when the timer fired, even if the server waited for its disk before sending.
   */
  private static Map<Integer, Integer> firstRequestByTimer(Timeline timeline) {
    Map<Integer, Integer> requestByTimer = new HashMap<>();
    for (int sent : timeline.where(TraceEvent.Send.class::isInstance).stream().toArray()) {
      int cause = Origins.trigger(timeline, sent);
      if (cause >= 0 && timeline.event(cause) instanceof TraceEvent.Timer) {
        requestByTimer.putIfAbsent(cause, sent);
      }
    }
    return requestByTimer;
  }

  /** The lab's word for an epoch, such as {@code view} or {@code term}; "" if the run has none. */
  public String epochName() {
    return epochName;
  }

  /** All epochs that servers send or write. */
  public SortedSet<Integer> epochs() {
    SortedSet<Integer> all = new TreeSet<>();
    epochsByStep.values().forEach(all::addAll);
    return all;
  }

  /** True if the lab declares a request with which a server asks to lead. */
  boolean hasCandidates() {
    return leaderFields.hasCandidates();
  }

  boolean asksToLead(@Nullable Record message) {
    return leaderFields.asksToLead(message);
  }

  /** The role that a server believes it has right after an event. */
  public Role at(int index, int lane) {
    return roles.at(index, lane);
  }

  /** A server's role without its number, such as {@code primary} or {@code backup}; "" for none. */
  public String title(int index, int lane) {
    Role role = at(index, lane);
    if (role.leads()) {
      return role.office();
    }
    SecondaryRole secondary = secondaryRoles.at(index, lane);
    return secondary.epoch() == role.epoch() ? secondary.title() : "";
  }

  /**
   * The epoch in the message that is sent at an event or, if it has none, its sender's epoch. The
   * two can differ, because the sender may have reached a later epoch while the message waited for
   * the disk.
   */
  public int epochOfMessage(int sent, Timeline timeline) {
    // The servers' names affect only who leads, so they are left empty.
    int inMessage = leaderFields.roleAfter(Role.NONE, "", "", timeline.carries(sent)).epoch();
    return inMessage >= 0 ? inMessage : at(sent, timeline.lane(sent)).epoch();
  }

  /** True if an event brings a server to a later epoch. */
  public boolean epochRises(int index, int lane) {
    return at(index, lane).epoch() > at(index - 1, lane).epoch();
  }

  /**
   * The indexes of the events at which any server's role or epoch changes. Changes before the first
   * client operation, crash or partition are omitted as mere setup, unless the run has no such
   * event.
   */
  public BitSet changes(Timeline timeline) {
    BitSet changed = roles.changes();
    changed.clear(0, Math.max(0, timeline.where(Roles::endsSetup).nextSetBit(0)));
    return changed;
  }

  private static boolean endsSetup(TraceEvent event) {
    return (event instanceof TraceEvent.Call && Operations.isCallOrResult(event))
        || event instanceof TraceEvent.Kill
        || event instanceof TraceEvent.Partition;
  }

  /** The indexes of the events at which a server becomes leader. */
  public IntStream leadershipStarts(Timeline timeline) {
    return roles.changes().stream().filter(i -> at(i, timeline.lane(i)).leads());
  }

  /** The indexes of the events at which this server's role changes. */
  public List<Integer> changes(int lane) {
    return roles.changes(lane);
  }
}
