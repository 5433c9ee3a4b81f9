package paxoslab.visualizer.cluster.live;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.bundle.StubCheck;
import paxoslab.child.SandboxPolicy;
import paxoslab.explore.LiveScript;
import paxoslab.explore.LiveStep;
import paxoslab.runner.LessonMethod;
import paxoslab.sim.DroppableMessages;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.SolutionFinder;
import paxoslab.solution.SolutionName;
import paxoslab.store.Assignment;
import paxoslab.store.ClientCalls;
import paxoslab.store.LiveCluster;
import paxoslab.store.Part;
import paxoslab.trace.Choice;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.Scenario;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;

/**
 * The immutable state of a live cluster, which is a simulated cluster that the user controls with
 * commands such as requests, crashes and dropped messages.
 *
 * <p>No simulation keeps running. The simulator is deterministic, so a session only stores the
 * commands, and {@link #run} replays them from time zero. Adding a command returns a new session,
 * without any commands that came after that time. Times are virtual microseconds.
 *
 * @param cluster the lab and the number of servers
 * @param solution the code that the servers run
 * @param choices the commands, encoded as the simulator's choices. A step (a request, or a fault of
 *     a node or link) maps to its time plus one, because zero means absent. A dropped message maps
 *     to its time in flight plus one, and a delayed message to its latency.
 * @param lecture the lecture whose code {@code solution} is; null for any other solution
 */
public record LiveSession(
    LiveCluster cluster,
    Solution solution,
    Map<String, Long> choices,
    long seed,
    @Nullable LectureCode lecture) {
  private static final long DEFAULT_SEED = 1;

  /** The name of the student's own solution, which starts as a stub. */
  private static final String SKELETON = "skeleton";

  private static final String REFERENCE = "reference";

  public LiveSession {
    choices = Map.copyOf(choices);
  }

  /** A session with the default seed and no lecture. */
  public LiveSession(LiveCluster cluster, Solution solution, Map<String, Long> choices) {
    this(cluster, solution, choices, DEFAULT_SEED, /* lecture= */ null);
  }

  /** The same servers with other commands. */
  public LiveSession with(Map<String, Long> commands) {
    return new LiveSession(cluster, solution, commands, seed, lecture);
  }

  /**
   * The servers to start. A null component selects its default.
   *
   * @param solution by default the student's code, or the reference if the stub is untouched
   * @param base the solution whose consensus the servers run on
   */
  public record Setup(
      String lab, @Nullable Integer servers, @Nullable String solution, @Nullable String base) {}

  /**
   * Compiles a solution for new servers.
   *
   * @throws SolutionException if the lab, the size or the solution can't be used
   */
  public static LiveSession start(Setup setup, Path root) {
    Assignment assignment = Assignment.of(setup.lab(), root);
    LiveCluster cluster = LiveCluster.of(assignment, setup.servers());
    String name = setup.solution() != null ? setup.solution() : defaultSolution(assignment, root);
    return new LiveSession(cluster, assignment.solution(name, setup.base(), root), Map.of());
  }

  /** The student's solution, or the reference if it is available and the stub is untouched. */
  static String defaultSolution(Assignment assignment, Path root) {
    if (!SolutionFinder.hasDurable(root)) {
      return SKELETON;
    }
    Collection<String> sources = assignment.sourcesWithoutPeers(SKELETON, root).files().values();
    return sources.stream().allMatch(StubCheck::isStub) ? REFERENCE : SKELETON;
  }

  /**
   * Recreates the session of a saved run.
   *
   * @param solution replaces the one that the trace names
   * @throws SolutionException if the solution can't be used
   */
  public static LiveSession resume(Trace saved, @Nullable String solution, SandboxPolicy sandbox) {
    Path root = sandbox.root();
    Header header = saved.header();
    SolutionName name =
        SolutionName.parse(solution != null ? solution : String.valueOf(header.solution()));
    sandbox.requireTrusted(name.servers(), name.base(), "a live run");
    LiveCluster cluster = cluster(header, root);
    Solution compiled = cluster.assignment().solution(name.servers(), name.base(), root);
    return new LiveSession(
        cluster, compiled, saved.choiceValues(), header.seed(), /* lecture= */ null);
  }

  /** Recreates the session of a saved run that continues a lecture. */
  public static LiveSession resumeLecture(Trace saved, LectureCode code, Path root) {
    Header header = saved.header();
    return new LiveSession(
        cluster(header, root), code.solution(), saved.choiceValues(), header.seed(), code);
  }

  /** The lab and the number of servers of a saved run. */
  public static LiveCluster cluster(Header saved, Path root) {
    return LiveCluster.withId(saved.scenario(), Assignment.of(saved, root));
  }

  /** The steps up to a time. */
  public LiveScript script(long now) {
    return LiveScript.fromChoices(choices, cluster.nodes()).upTo(now);
  }

  /**
   * Adds a step at the time {@code now}. Here and below, {@code run} is this session's current
   * trace.
   */
  LiveSession with(LiveStep step, long now, Trace run) {
    return truncateAndAdd(now, run, script(now).stepChoice(step, now));
  }

  /** Drops a message at its current position. */
  LiveSession withDropped(TraceEvent send, long now, Trace run) {
    String dropKey = choiceKeys(send, run).key();
    return truncateAndAdd(now, run, new Choice(dropKey, now - send.t() + 1));
  }

  /** Lets a message arrive a second from now. */
  LiveSession withDelayed(TraceEvent send, long now, Trace run) {
    return truncateAndAdd(
        now, run, new Choice(choiceKeys(send, run).latencyKey(), now - send.t() + Arrow.DELAY));
  }

  /** The keys of the choices that drop, delay and duplicate the message of a send event. */
  private static DroppableMessages.Loss choiceKeys(TraceEvent send, Trace run) {
    return DroppableMessages.list(run.events()).stream()
        .filter(keys -> keys.event() == send.id())
        .findFirst()
        .orElseThrow();
  }

  /** Keeps the steps, drops and delays up to a time, and adds a choice. */
  private LiveSession truncateAndAdd(long now, Trace run, Choice added) {
    Map<String, Long> kept = new HashMap<>();
    script(now).steps().forEach(step -> kept.put(step.key(), step.at() + 1));
    for (DroppableMessages.Loss message : DroppableMessages.list(run.events())) {
      long age = now - run.events().get(message.event()).t();
      boolean isSentByNow = age >= 0;
      for (String key : List.of(message.latencyKey(), message.duplicateKey())) {
        Long value = choices.get(key);
        if (value != null && isSentByNow) {
          kept.put(key, value);
        }
      }
      // Keep a drop only if it has happened by now.
      Long ageAtDropPlusOne = choices.get(message.key());
      if (ageAtDropPlusOne != null && ageAtDropPlusOne - 1 <= age) {
        kept.put(message.key(), ageAtDropPlusOne);
      }
    }
    kept.put(added.key(), added.value());
    return with(kept);
  }

  /** The request that the user gets without typing one: a client's call, or a value to propose. */
  public String defaultRequest(long now) {
    LiveScript script = script(now);
    int requestCount =
        script.stepsOfKind(LiveStep.Kind.REQUEST).size()
            + script.stepsOfKind(LiveStep.Kind.START).size();
    return cluster
        .clientCalls()
        .map(calls -> calls.sampleCall(requestCount))
        .orElse(ClientCalls.sampleValue(requestCount));
  }

  /**
   * The step in which a client makes a request or, in a lab without clients, a Paxos peer proposes
   * a value.
   *
   * @param eventIndex the last event of {@code run} that has happened by {@code now}
   * @throws IllegalArgumentException if the lab's client has no such call
   */
  LiveStep requestStep(String text, int node, Timeline run, int eventIndex, long now) {
    LiveScript script = script(now);
    ClientCalls calls = cluster.clientCalls().orElse(null);
    if (calls == null) {
      List<NodeState.Cell> log = Protocol.of(run).node(eventIndex, node).log();
      return LiveStep.start(node, nextInstance(node, script, log), text);
    }
    calls.check(text);
    return LiveStep.request(node, text.strip());
  }

  /** The first instance after a peer's last proposal that the peer doesn't know to be decided. */
  private static int nextInstance(int peer, LiveScript script, List<NodeState.Cell> log) {
    int instance = 0;
    for (LiveStep start : script.stepsOfKind(LiveStep.Kind.START)) {
      if (start.peer() == peer) {
        instance = start.number() + 1;
      }
    }
    while (instance < log.size() && log.get(instance).decided()) {
      instance++;
    }
    return instance;
  }

  /** Runs from time zero up to a time, or up to a violation. Too slow for the UI thread. */
  public Trace run(long until) {
    Trace run = simulate(until);
    // The results of the key-value store (part B) are checked only when a run ends. If one was
    // wrong, simulate again up to that result, so that the run stops there.
    int wrongResultId =
        run.failure()
            .filter(_ -> cluster.assignment() == Part.B)
            .map(Finding::at)
            .orElse(TraceEvent.NONE);
    return run.events().stream()
        .filter(event -> event.id() == wrongResultId && event.t() < until)
        .findFirst()
        .map(event -> simulate(event.t()))
        .filter(shorter -> shorter.failure().isPresent())
        .orElse(run);
  }

  private Trace simulate(long until) {
    Map<String, Long> values = new HashMap<>(choices);
    LiveScript.fromChoices(choices, cluster.nodes()).steps().stream()
        .filter(step -> step.at() > until)
        .forEach(step -> values.remove(step.key()));
    Choice end = LiveScript.endChoice(until);
    values.put(end.key(), end.value());
    List<Choice> all =
        values.entrySet().stream()
            .map(entry -> new Choice(entry.getKey(), entry.getValue()))
            .toList();
    LessonMethod test = cluster.test();
    // The simulator takes its input as a trace that has choices but no events.
    Header header =
        new Header(
            test.id(),
            test.title(),
            seed,
            /* params= */ Map.of(),
            /* nodes= */ List.of(),
            /* solution= */ null,
            /* solutionSha256= */ null,
            /* rpcTimeoutMicros= */ 0);
    Trace commands = new Trace(header, all, List.of(), List.of());
    return lecture == null
        ? Scenario.of(test, solution).run(commands)
        : lecture.run(cluster, commands);
  }
}
