package paxoslab.trace;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The first line of a trace.
 *
 * @param scenario the lesson's id, such as A12
 * @param params the scenario's parameters, in order; values are strings
 * @param nodes the run's nodes; an event's peer is an index into this list
 * @param solution what was run: a name or path; null if the trace does not tell
 * @param solutionSha256 a digest of its sources, or of its classes where there are no sources; null
 *     if the trace does not tell
 * @param rpcTimeoutMicros after how much virtual time a call without reply fails
 * @param version that of the format: {@link #SIMULATED}, {@link #REAL} or {@link #DISKS}
 * @param omitted what the trace lacks because of a size limit
 * @param scenarioSpans the test's named scenarios, in the order in which they began
 */
public record Header(
    String scenario,
    String title,
    long seed,
    Map<String, String> params,
    List<Node> nodes,
    @Nullable String solution,
    @Nullable String solutionSha256,
    long rpcTimeoutMicros,
    int version,
    Omitted omitted,
    List<ScenarioSpan> scenarioSpans) {
  /** After how much virtual time a call without reply fails in the lab's own runs. */
  public static final long RPC_TIMEOUT_MICROS = 500_000;

  /** The scenario of a run of real processes. */
  public static final String PROCESSES = "RUN";

  /** The parameter that names a lab other than Paxos. */
  public static final String LAB = "lab";

  /**
   * The parameter that names the servers of a lab that share a Paxos, written like a partition:
   * {@code m0 m1 m2 | g1a g1b g1c}.
   */
  public static final String GROUPS = "groups";

  /** The parameter that names the lab by which these groups agree; without it, they use Paxos. */
  public static final String ON = "on";

  /** The version of runs in virtual time. */
  public static final int SIMULATED = 1;

  /** The version of runs in real time, and of others in which a peer starts again. */
  public static final int REAL = 2;

  /** The version of runs whose peers use their disks; the newest. */
  public static final int DISKS = 3;

  /** The same header in the oldest version that knows all of these events. */
  Header fitting(List<TraceEvent> events) {
    int needed = version;
    for (TraceEvent event : events) {
      if (event instanceof TraceEvent.Disk) {
        needed = DISKS;
        break;
      } else if (event instanceof TraceEvent.Restart) {
        needed = Math.max(needed, REAL);
      }
    }
    int fitting = needed;
    return fitting == version ? this : edit(draft -> draft.version = fitting);
  }

  /** The same header for other nodes. */
  public Header with(List<Node> others) {
    return edit(draft -> draft.nodes = others);
  }

  /** The same header with another title and other parameters. */
  public Header with(String otherTitle, Map<String, String> otherParams) {
    return edit(draft -> {
      draft.title = otherTitle;
      draft.params = otherParams;
    });
  }

  Header with(Omitted other) {
    return edit(draft -> draft.omitted = other);
  }

  /** The same header for a run that executed these scenarios. */
  public Header withScenarios(List<ScenarioSpan> spans) {
    return edit(draft -> draft.scenarioSpans = spans);
  }

  private Header edit(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return new Header(
        scenario,
        draft.title,
        seed,
        draft.params,
        draft.nodes,
        solution,
        solutionSha256,
        rpcTimeoutMicros,
        draft.version,
        draft.omitted,
        draft.scenarioSpans);
  }

  /** The components that a copy may change. */
  private final class Draft {
    String title = title();
    Map<String, String> params = params();
    List<Node> nodes = nodes();
    int version = version();
    Omitted omitted = omitted();
    List<ScenarioSpan> scenarioSpans = scenarioSpans();
  }

  /** True if the headers differ at most in their scenarios, as those of a run's what-ifs do. */
  public boolean hasSameOrigin(Header other) {
    return withScenarios(other.scenarioSpans).equals(other);
  }

  /** The header of a whole run in virtual time. */
  public Header(
      String scenario,
      String title,
      long seed,
      Map<String, String> params,
      List<Node> nodes,
      @Nullable String solution,
      @Nullable String solutionSha256,
      long rpcTimeoutMicros) {
    this(
        scenario,
        title,
        seed,
        params,
        nodes,
        solution,
        solutionSha256,
        rpcTimeoutMicros,
        SIMULATED,
        Omitted.NOTHING,
        List.of());
  }

  public Header {
    params = Collections.unmodifiableMap(new LinkedHashMap<>(params));
    nodes = List.copyOf(nodes);
    scenarioSpans = List.copyOf(scenarioSpans);
  }

  /**
   * The part of a run in which its test executed a named scenario.
   *
   * @param from the id of the first event
   * @param to the id after the last event, or {@link #UNFINISHED}
   */
  public record ScenarioSpan(String title, int from, int to) {
    /** The end of a scenario in which the run stopped. */
    public static final int UNFINISHED = Integer.MAX_VALUE;

    boolean contains(int eventId) {
      return from <= eventId && eventId < to;
    }
  }

  /**
   * The parts of a run that were left out to keep its file within a size limit.
   *
   * @param limit the limit in bytes
   * @param diskValues true if placeholders replace the long values of disk events
   * @param events the number of events that are missing at the end
   */
  public record Omitted(long limit, boolean diskValues, int events) {
    public static final Omitted NOTHING = new Omitted(0, false, 0);

    /** A clause for the user; empty if the trace is whole. */
    public Optional<String> notice() {
      List<String> parts = new ArrayList<>();
      if (diskValues) {
        parts.add("long values written to disk");
      }
      if (events > 0) {
        parts.add(
            events == 1
                ? "the last event"
                : String.format(Locale.ROOT, "the last %,d events", events));
      }
      String text = "the trace omits %s, to stay within %d MB";
      return parts.isEmpty()
          ? Optional.empty()
          : Optional.of(
              String.format(
                  Locale.ROOT, text, String.join(" and ", parts), Math.max(1, limit / 1_000_000)));
    }
  }

  /** A participant: its address and its role: {@code peer}, {@code server} or {@code client}. */
  public record Node(String name, String role) {
    public static final String PEER = "peer";

    /** A server of a store, with a Paxos peer beside it. */
    public static final String SERVER = "server";

    public static final String CLIENT = "client";

    /** True if it has a vote. */
    public boolean isPeer() {
      return role.equals(PEER) || role.equals(SERVER);
    }
  }

  /**
   * Servers that share a Paxos.
   *
   * @param name what their names have in common, such as {@code g1}
   * @param nodes their indexes in {@link Header#nodes}
   */
  public record Group(String name, List<Integer> nodes) {}

  /** The name of the lab whose messages it holds; "" for Paxos and its store. */
  public String lab() {
    return params.getOrDefault(LAB, "");
  }

  /** The groups of servers that share a Paxos in a lab of its own; none for Paxos itself. */
  public List<Group> groups() {
    List<String> names = nodes.stream().map(Node::name).toList();
    return Stream.ofNullable(params.get(GROUPS))
        .flatMap(groups -> NetworkCut.names(groups).stream())
        .filter(names::containsAll)
        .map(group -> new Group(prefix(group), group.stream().map(names::indexOf).toList()))
        .toList();
  }

  private static String prefix(List<String> names) {
    String first = names.get(0);
    int length = first.length();
    while (length > 0 && !all(names, first.substring(0, length))) {
      length--;
    }
    return first.substring(0, length);
  }

  private static boolean all(List<String> names, String prefix) {
    return names.stream().allMatch(name -> name.startsWith(prefix));
  }

  /** True for a store of real processes: one that comes back without its memory gets no disk. */
  public boolean isStoreOfProcesses() {
    return scenario.equals(PROCESSES)
        && nodes.stream().anyMatch(node -> node.role().equals(Node.SERVER));
  }

  /** The number of peers that take part; a majority is more than half of it. */
  public int peers() {
    int peers = 0;
    for (int i = 0; i < nodes.size(); i++) {
      peers += nodes.get(i).isPeer() ? 1 : 0;
    }
    return peers;
  }
}
