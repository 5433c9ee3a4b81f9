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
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.playback.Origins;
import paxoslab.visualizer.playback.Replies;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Value;

/**
 * Infers each server's role and view or term from its messages and disk writes. A change counts
 * from the delivery or timer that began the server's step (its response to that stimulus).
 *
 * <p>A term that a server receives counts only if that step sends or writes it. If servers save no
 * such number, a message that names the leader is enough, unless it is rejected. A leader keeps its
 * role until it crashes, or a message or write shows another term or leader.
 */
public final class Roles {
  private final ChangingValues<Integer, Role> roles = new ChangingValues<>(Role.NONE);
  private final ChangingValues<Integer, Post> posts = new ChangingValues<>(Post.NONE);
  private final LeaderFields leaderFields;
  private final String time;
  private final @Nullable SavedField saved;

  /**
   * By the index of the event that begins a step, the view or term numbers that the step sends or
   * writes.
   */
  private final Map<Integer, Set<Integer>> stated = new HashMap<>();

  /** By a server's name and a role, the index of its last message in that role. */
  private final Map<List<Object>, Integer> lastLed = new HashMap<>();

  /** The scripted servers seen so far. */
  private final Set<String> scripted = new HashSet<>();

  /**
   * The role that a server believes it has.
   *
   * @param words the title, such as {@code primary of view 3}; "" unless the server leads
   * @param predicate the text that follows the server's name, such as {@code is primary of view 3}
   * @param time the name of the epoch: {@code view} or {@code term}
   * @param number the latest view or term that the server knows, or -1
   */
  public record Role(String words, String predicate, String time, int number) {
    static final Role NONE = follower("", -1);

    static Role follower(String time, int number) {
      return new Role("", "", time, number);
    }

    /** The role as a sentence about the server. */
    public String of(String server) {
      return server + " " + predicate;
    }

    /** True if the server is the leader or primary. */
    public boolean leads() {
      return !words.isEmpty();
    }
  }

  /** A role other than the leader's, such as {@code backup}, in one view. */
  private record Post(String title, int number) {
    static final Post NONE = new Post("", -1);
  }

  public static Roles of(Timeline timeline) {
    return timeline.cached(Roles.class, () -> new Roles(timeline));
  }

  private Roles(Timeline timeline) {
    // A replicated service uses the leaders of the consensus protocol that it runs on.

    leaderFields =
        new LeaderFields(
            timeline.lab().filter(lab -> !lab.leaders().isEmpty()).or(timeline::baseLab));
    SortedMap<Integer, Value> sent = new TreeMap<>();
    String counted = "";
    // Scans backwards, so that lastLed gets a leader's last message, and the run's first such
    // message
    // decides the word for its numbers, such as "term" or "view".
    for (int i = timeline.size() - 1; i >= 0; i--) {
      Record message = timeline.carries(i);
      if (Records.body(message) == null || timeline.isClient(timeline.lane(i))) {
        continue;
      }
      String name = timeline.laneName(timeline.lane(i));
      Role role = leaderFields.after(Role.NONE, name, name, message);
      if (role.number() >= 0) {
        lastLed.putIfAbsent(List.of(name, role), i);
        sent.put(i, new Value.Scalar(role.number()));
        state(Origins.trigger(timeline, i), role.number());
        counted = role.time();
      }
    }
    time = counted;
    saved = SavedField.find(timeline, sent).orElse(null);
    if (!sent.isEmpty()) {
      follow(timeline);
    }
  }

  private void state(int step, int number) {
    stated.computeIfAbsent(step, any -> new HashSet<>()).add(number);
  }

  private void follow(Timeline timeline) {
    Map<Integer, Integer> timeouts = timeouts(timeline);
    Map<Integer, Integer> writes = writes(timeline);
    writes.forEach(this::state);
    Map<Integer, Integer> onDisk = new HashMap<>();
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      int lane = timeline.lane(i);
      if (event instanceof TraceEvent.Kill) {
        roles.set(i, lane, Role.NONE);
        posts.set(i, lane, Post.NONE);
      } else if (event instanceof TraceEvent.Note note) {
        scripted.addAll(note.scripted());
      } else if (lane >= 0
          && !timeline.isClient(lane)
          && !(Timeline.isOnTheWay(event) || event instanceof TraceEvent.Timeout)) {
        seeMessage(timeline, i, timeouts.getOrDefault(i, i));
      }
      Integer number = writes.get(i);
      if (number != null) {
        // A candidate may send a number before it saves it, and meanwhile rewrite the old one.
        boolean falls = number < onDisk.getOrDefault(lane, -1);
        if (falls || number > at(i, lane).number()) {
          roles.set(i, lane, Role.follower(time, number));
        }
        onDisk.put(lane, number);
      }
    }
  }

  /** Follows the message that leaves at {@code own}, or else the one that arrives at the index. */
  private void seeMessage(Timeline timeline, int index, int own) {
    int sent = timeline.carries(own) != null ? own : timeline.sent(index);
    if (sent < 0) {
      return;
    }
    int lane = timeline.lane(index);
    String sender = timeline.laneName(timeline.lane(sent));
    String name = timeline.laneName(lane);
    Record message = timeline.carries(sent);
    Role known = at(index, lane);
    Role next = leaderFields.after(known, name, sender, message);
    int view = leaderFields.after(Role.NONE, name, sender, message).number();
    leaderFields
        .post(name, message)
        .ifPresent(title -> posts.set(index, lane, new Post(title, view)));
    if (sent == own) {
      Role claimed = leaderFields.after(Role.NONE, name, sender, message);
      roles.set(index, lane, falls(timeline, index, claimed) ? claimed : next);
      return;
    }
    // Ending a leadership that continues later would draw a second election.
    boolean keepsLeading = known.leads() && lastLed.getOrDefault(List.of(name, known), -1) > index;
    if (adopts(timeline, index, next.number())) {
      roles.set(index, lane, keepsLeading && next.number() == known.number() ? known : next);
    } else if (scripted.contains(name)
        && known.leads()
        && !keepsLeading
        && next.number() > known.number()) {
      // A scripted server has no disk and might not reply, so nothing else would depose it.
      roles.set(index, lane, Role.follower(known.time(), known.number()));
    }
  }

  /**
   * True if the step that receives a view or term number sends or writes it. If servers never save
   * the number, it is enough to acknowledge it, or not to reject a message that names the leader,
   * such as one from a view service.
   */
  private boolean adopts(Timeline timeline, int arrival, int number) {
    Set<Integer> own = stated.get(arrival);
    if (own != null || saved != null) {
      return own != null && own.contains(number);
    }
    return leaderFields.namesLeader(timeline.carries(timeline.sent(arrival)))
        ? !Replies.isRejected(arrival, timeline)
        : timeline.answer(arrival).filter(reply -> Replies.isPlainYes(reply.msg())).isPresent();
  }

  /**
   * The view or term numbers that servers write, by event index. A step's first write is placed at
   * the event that begins the step.
   */
  private Map<Integer, Integer> writes(Timeline timeline) {
    Map<Integer, Integer> writes = new HashMap<>();
    for (int i = 0; i < timeline.size() && saved != null; i++) {
      if (saved.writtenBy(timeline.event(i)).orElse(null) instanceof Value.Scalar scalar
          && scalar.boxed() instanceof Integer number) {
        int cause = timeline.cause(i);
        boolean first =
            cause >= 0 && timeline.time(cause) == timeline.time(i) && !writes.containsKey(cause);
        writes.put(first ? cause : i, number);
      }
    }
    return writes;
  }

  /**
   * True if a server states a lower number than it had when it began that step. Only a reply or a
   * violation shows this, because a correct server may retransmit an old request. A deposed leader
   * that does so hasn't become leader again.
   */
  private boolean falls(Timeline timeline, int index, Role claimed) {
    int lane = timeline.lane(index);
    int number = claimed.number();
    return number >= 0
        && !claimed.leads()
        && number < at(index, lane).number()
        && number < at(Origins.trigger(timeline, index), lane).number()
        && (timeline.event(index) instanceof TraceEvent.Reply
            || timeline.findingIndexes().contains(index));
  }

  /**
   * By the index of a timer, the first request sent because of it. The server had that state when
   * the timer fired, even if it waited for its disk before sending.
   */
  private static Map<Integer, Integer> timeouts(Timeline timeline) {
    Map<Integer, Integer> timeouts = new HashMap<>();
    for (int sent : timeline.where(TraceEvent.Send.class::isInstance).stream().toArray()) {
      int cause = Origins.trigger(timeline, sent);
      if (cause >= 0 && timeline.event(cause) instanceof TraceEvent.Timer) {
        timeouts.putIfAbsent(cause, sent);
      }
    }
    return timeouts;
  }

  /** The name of the run's epochs: {@code view} or {@code term}; "" if it has none. */
  public String time() {
    return time;
  }

  /** The views or terms that servers send or write. */
  public SortedSet<Integer> numbers() {
    SortedSet<Integer> all = new TreeSet<>();
    stated.values().forEach(all::addAll);
    return all;
  }

  /** Where the view or term numbers come from, such as {@code as sent or saved}. */
  public String source() {
    return saved == null ? "from messages" : "as sent or saved";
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
      return role.words()
          .replaceFirst("( of)? " + Pattern.quote(role.time() + " " + role.number()) + "$", "");
    }
    Post post = posts.at(index, lane);
    return post.number() == role.number() ? post.title() : "";
  }

  /**
   * The view or term of the message that leaves at an event, or else of its sender. The sender may
   * have reached a later one while the message waited for the disk.
   */
  public int numberOf(int sent, Timeline timeline) {
    int own = leaderFields.after(Role.NONE, "", "", timeline.carries(sent)).number();
    return own >= 0 ? own : at(sent, timeline.lane(sent)).number();
  }

  /** True if an event brings a server to a later view or term. */
  public boolean rises(int index, int lane) {
    return at(index, lane).number() > at(index - 1, lane).number();
  }

  /**
   * The indexes of the events at which a server learns a new view or term, from the first operation
   * or fault on; earlier ones are set-up. Without either, the run is about elections and all count.
   */
  public BitSet changes(Timeline timeline) {
    BitSet changed = roles.changes();
    changed.clear(0, Math.max(0, timeline.where(Roles::isBeginning).nextSetBit(0)));
    return changed;
  }

  private static boolean isBeginning(TraceEvent event) {
    return (event instanceof TraceEvent.Call call && call.isStores())
        || event instanceof TraceEvent.Kill
        || event instanceof TraceEvent.Partition;
  }

  /** The indexes of the events at which a server becomes leader. */
  public IntStream begins(Timeline timeline) {
    return roles.changes().stream().filter(i -> at(i, timeline.lane(i)).leads());
  }

  /** The indexes of the events at which this server's role changes. */
  public List<Integer> changes(int lane) {
    return roles.changes(lane);
  }
}
