package paxoslab.debug;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.child.ChildStartException;
import paxoslab.diagnose.Hints;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.LostHostException;
import paxoslab.host.NodeList;
import paxoslab.recorder.NodeInput;
import paxoslab.recorder.Tape;
import paxoslab.rules.Cause;
import paxoslab.rules.LabRules;
import paxoslab.rules.Rules;
import paxoslab.sim.PeerSeeds;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.solution.Sources;
import paxoslab.solution.bytecode.TracedClasses;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TruncatedTrace;
import paxoslab.wire.Place;

/**
 * Shows the executed lines and the variables of a recorded run. A trace contains neither, so the
 * debugger recomputes them from the student's code:
 *
 * <ol>
 *   <li>It replays the whole run once, to collect each node's stimuli: the messages, timers and
 *       calls that the node received.
 *   <li>To {@linkplain #record record} a node, it feeds those stimuli to that node alone, using
 *       classes that are instrumented to write each line and value to a {@link Tape}.
 *   <li>It parses the tape into a {@link Recording}, with {@link DebugNotice}s that tell the user
 *       what is missing.
 * </ol>
 *
 * <p>All this happens on demand, and in a sandboxed child JVM if the code is untrusted. This class
 * is thread-safe.
 */
public final class Debugger {
  private static final int MAX_CACHED_RECORDINGS = 3;

  /**
   * The result of replaying the whole run.
   *
   * @param tracedSolution the solution with the instrumented classes of {@code code}
   */
  private record ReplayedRun(ReplayedStimuli replay, Solution tracedSolution, TracedClasses code) {}

  private final Debuggee debuggee;
  private final Trace trace;
  private final Map<String, List<String>> sources = new TreeMap<>();

  /** The packages whose lines and variables may be shown. */
  private final List<String> visiblePackages = new ArrayList<>();

  /** Cached recordings by node, the least recently used first. */
  private final Map<Integer, Recording> recordings = new LinkedHashMap<>();

  private @Nullable ReplayedRun replayedRun;

  public Debugger(Debuggee debuggee) {
    this.debuggee = debuggee;
    this.trace = debuggee.trace();
    // Visit the solution and the consensus code that it builds on. If that is the private reference
    // solution, it has no source files.
    for (Sources code = debuggee.sources(); code != null; code = code.peers()) {
      if (!code.files().isEmpty()) {
        visiblePackages.add(code.packageName());
      }
    }
    debuggee.sources().quoted().forEach((file, text) -> sources.put(file, text.lines().toList()));
  }

  /** The source text that may be shown, as lines, by file name. */
  public Map<String, List<String>> sources() {
    return Collections.unmodifiableMap(sources);
  }

  Trace trace() {
    return trace;
  }

  boolean hasChangedCode() {
    return debuggee.changed();
  }

  /** The notices that apply to all nodes. */
  public List<DebugNotice> notices() {
    List<DebugNotice> notices = new ArrayList<>();
    if (debuggee.changed()) {
      notices.add(
          new DebugNotice(
              DebugNotice.Kind.CHANGED_CODE,
              "The code has changed since this run, so the lines and values are those of the new code."));
    }
    if (trace.failure().isPresent() && debuggee.hints() == Hints.NONE) {
      notices.add(
          new DebugNotice(
              DebugNotice.Kind.HINTS,
              "Your course's hints setting leaves it to you to find the failing step. Choose any event to see its lines."));
    }
    return notices;
  }

  /**
   * The event that the failure report blames, or the run's last event if it blames none. Empty if
   * the run passed, the trace lacks the event, or the course's hints setting withholds it.
   */
  public OptionalInt failingEvent() {
    Finding failure = trace.failure().orElse(null);
    if (failure == null || debuggee.hints() == Hints.NONE || trace.events().isEmpty()) {
      return OptionalInt.empty();
    } else if (TruncatedTrace.omitsViolation(trace)) {
      return OptionalInt.empty();
    }
    RunIndex run = new RunIndex(trace.events());
    int eventOfLine = run.eventOfBlamedLine(failure);
    // Paxos's max() must return the highest instance known. If the blamed line returned its result,
    // and no replay proved the line wrong, the result may only have become outdated later. Then
    // show the event of the violation instead.
    boolean outdated =
        failure.violates(Rules.MAX_LAW)
            && !failure.origin().proved()
            && run.event(eventOfLine).orElse(null) instanceof TraceEvent.Result;
    int event = outdated ? failure.at() : eventOfLine;
    return OptionalInt.of(event == TraceEvent.NONE ? trace.events().getLast().id() : event);
  }

  /**
   * The {@link NodeStep} to look at first; empty if there is no {@link #failingEvent}. It records
   * nodes, so it may take seconds.
   */
  public Optional<FailingStep> failingStep() throws DebugException {
    OptionalInt event = failingEvent();
    return event.isEmpty()
        ? Optional.empty()
        : Optional.of(new FailingStepSearch(this, trace).searchFrom(event.getAsInt()));
  }

  /**
   * The line that the failure report names. Empty if there is none, the hints setting withholds it,
   * or the code has changed since.
   */
  public Optional<Place> failingLine() {
    return trace
        .failure()
        .filter(_ -> debuggee.hints() != Hints.NONE && !debuggee.changed())
        .flatMap(failure -> Place.of(failure.line()))
        .filter(place -> sources.containsKey(place.file()));
  }

  /** Records a node, given by its index in the trace's header. May take seconds. */
  public synchronized Recording record(int node) throws DebugException {
    Recording recording = recordings.remove(node);
    if (recording == null) {
      try {
        recording = createRecording(node, replayOnce());
      } catch (ChildStartException | LostHostException e) {
        throw new DebugException(
            DebugNotice.Kind.NOT_REPLAYABLE, "The sandbox failed: " + e.getMessage());
      }
    }
    recordings.put(node, recording);
    if (recordings.size() > MAX_CACHED_RECORDINGS) {
      recordings.remove(recordings.keySet().iterator().next());
    }
    return recording;
  }

  /**
   * Finds where a server applied a client's operation; empty if none did. It records servers, so it
   * may take seconds.
   *
   * @param event the client's call, its result, or any of its events between them; or a server's
   *     reply to it
   */
  public synchronized Optional<AppliedOperation> findAppliedOperation(int event)
      throws DebugException {
    TraceEvent selected = new RunIndex(trace.events()).event(event).orElse(null);
    if (selected instanceof TraceEvent.Reply reply && isClient(reply.to())) {
      Recording server = record(reply.from());
      return OperationSearch.forReply(trace, reply)
          .flatMap(search -> search.findBeforeReply(reply, server));
    }
    if (selected == null || !isClient(selected.peer())) {
      return Optional.empty();
    }
    OperationSearch search = OperationSearch.forClientEvent(trace, selected).orElse(null);
    if (search == null) {
      return Optional.empty();
    }
    for (int server : search.servers()) {
      Optional<AppliedOperation> applied = search.findIn(record(server));
      if (applied.isPresent()) {
        return applied;
      }
    }
    return Optional.empty();
  }

  /** The Paxos that runs at a node, if that is a server of part B's store. */
  synchronized PaxosLayer paxosBelow(int node) throws DebugException {
    Solution solution = replayOnce().tracedSolution;
    if (!solution.kit().isPaxos() || !nodes().isStore() || isClient(node)) {
      return PaxosLayer.NONE;
    }
    return PaxosLayer.of(
        record(node),
        simpleName(solution.serverClass()) + ".java",
        simpleName(solution.peerClass()) + ".java");
  }

  /** The trace numbers the servers ("peers") first, and then the clients. */
  private boolean isClient(int node) {
    return node >= trace.header().peers();
  }

  private ReplayedRun replayOnce() throws DebugException {
    if (replayedRun == null) {
      try {
        replayedRun = replay(debuggee.builder().get());
      } catch (SolutionException e) {
        throw new DebugException(DebugNotice.Kind.NOT_COMPILED, String.valueOf(e.getMessage()));
      }
    }
    return replayedRun;
  }

  private ReplayedRun replay(Solution solution) throws DebugException {
    if (!solution.refusals().isEmpty()) {
      throw new DebugException(
          DebugNotice.Kind.NOT_COMPILED,
          "The solution has forbidden code: " + solution.refusals().getFirst());
    }
    ReplayedStimuli.Listener stimuli = new ReplayedStimuli.Listener();
    Trace replayedTrace;
    try (CarrierPool pool = new CarrierPool();
        HostFactory hosts = debuggee.placement().hosts(solution)) {
      replayedTrace = debuggee.scenario().replay(solution, pool, hosts, stimuli);
    }
    TracedClasses code =
        TracedClasses.instrument(
            solution.classes(),
            type -> NodeInput.isIn(visiblePackages, type),
            solution.kit().api());
    Solution traced =
        Solution.ofClasses(
            solution.peerClass(),
            solution.serverClass(),
            code.classes(),
            solution.reuse(),
            solution.kit());
    return new ReplayedRun(new ReplayedStimuli(trace, replayedTrace, stimuli), traced, code);
  }

  /**
   * Records a node. The recording ends early, with a notice, if a replay diverges, the tape is
   * full, or the test takes over the node.
   */
  private Recording createRecording(int node, ReplayedRun run) throws DebugException {
    List<ReplayedStimuli.Received> allStimuli = run.replay.receivedBy(node);
    // A test may take over a node and script its messages. The student's code stops running then.
    List<ReplayedStimuli.Received> studentStimuli =
        allStimuli.stream().takeWhile(stimulus -> !stimulus.beginsScript()).toList();
    TapeReader tape = recordAndParse(node, run, studentStimuli);

    List<DebugNotice> notices = new ArrayList<>();
    int firstUncoveredEvent = run.replay.divergence.orElse(Integer.MAX_VALUE);
    String name = nodes().name(node);
    int recordedCount = tape.turns.size(); // The tape has one turn for each stimulus.
    if (recordedCount < studentStimuli.size()) {
      firstUncoveredEvent =
          Math.min(firstUncoveredEvent, studentStimuli.get(recordedCount).event());
      notices.add(
          tape.diverged
              ? nondeterminismNotice(name, firstUncoveredEvent)
              : fullTapeNotice(name, firstUncoveredEvent));
    } else if (studentStimuli.size() < allStimuli.size()) {
      firstUncoveredEvent =
          Math.min(firstUncoveredEvent, allStimuli.get(studentStimuli.size()).event());
      // A negative event is the start of the run.
      boolean scriptedFromStart = studentStimuli.isEmpty() || firstUncoveredEvent < 0;
      notices.add(
          scriptedFromStart ? scriptedNotice(name) : takeoverNotice(name, firstUncoveredEvent));
    }
    run.replay.divergence.ifPresent(event -> notices.add(divergenceNotice(event, run.replay)));
    notices.addAll(codeNotices(run));
    return new Recording(
        node,
        tape,
        new RunIndex(trace.events()),
        firstUncoveredEvent,
        notices,
        failingLine().orElse(null));
  }

  /** Replays a node alone, followed by the twin check if it failed that, and parses the tape. */
  private TapeReader recordAndParse(
      int node, ReplayedRun run, List<ReplayedStimuli.Received> runStimuli) throws DebugException {
    List<ReplayedStimuli.Received> stimuli = new ArrayList<>(runStimuli);
    if (!runStimuli.isEmpty() && failedTwinCheck(node)) {
      stimuli.add(runStimuli.getLast().followingTwinCheck());
    }
    NodeList nodes = nodes();
    NodeInput input =
        new NodeInput(
            nodes,
            node,
            PeerSeeds.derive(trace.header().seed(), node),
            visiblePackages,
            stimuli.stream().map(ReplayedStimuli.Received::turn).toList());
    Tape tape = debuggee.placement().record(run.tracedSolution, input);
    TapeReader reader =
        new TapeReader(tape, run.code, mainClass(run.tracedSolution, nodes, node), stimuli);
    reader.read();
    return reader;
  }

  /**
   * True if the node failed the <i>twin check</i>, which follows the run and compares its state
   * machine with a copy restored from a snapshot. The same rule can also be violated during the
   * run, with the cause {@code MACHINE_UNFIT}; that doesn't count.
   */
  boolean failedTwinCheck(int node) {
    return trace
        .failure()
        .filter(failure -> failure.peer() == node && failure.violates(LabRules.SAVE_RESTORE))
        .filter(failure -> !failure.hasCause(Cause.MACHINE_UNFIT))
        .isPresent();
  }

  private static DebugNotice nondeterminismNotice(String nodeName, int event) {
    return new DebugNotice(
        DebugNotice.Kind.DIVERGES,
        "%s behaves differently in each replay from event %d on, so its code is not deterministic."
            .formatted(nodeName, event));
  }

  private static DebugNotice fullTapeNotice(String nodeName, int event) {
    return new DebugNotice(
        DebugNotice.Kind.TRUNCATED,
        "The recording of %s is full at event %d. Debug a shorter run.".formatted(nodeName, event));
  }

  private static DebugNotice scriptedNotice(String nodeName) {
    return new DebugNotice(
        DebugNotice.Kind.NO_CODE,
        "The test acts as %s, so none of your code runs there.".formatted(nodeName));
  }

  private static DebugNotice takeoverNotice(String nodeName, int event) {
    return new DebugNotice(
        DebugNotice.Kind.NO_CODE,
        "From event %d on, the test acts as %s, so your code no longer runs there."
            .formatted(event, nodeName));
  }

  private DebugNotice divergenceNotice(int event, ReplayedStimuli replay) {
    if (replay.isOfOtherVersion) {
      return new DebugNotice(
          DebugNotice.Kind.DIVERGES,
          "From event %d on, the replay differs, so only earlier events can be shown. %s Use that version, or run the test again for a new trace."
              .formatted(event, VersionMismatch.CAUSE));
    }
    String text =
        "From event %d on, the code (%s) behaves differently from the recorded run, so only earlier events can be shown. Test it again to get a new trace, or name the run's code with --solution.";
    return new DebugNotice(
        DebugNotice.Kind.DIVERGES, text.formatted(event, debuggee.sources().name()));
  }

  private List<DebugNotice> codeNotices(ReplayedRun run) {
    List<DebugNotice> notices = new ArrayList<>();
    if (!NodeInput.isIn(visiblePackages, run.tracedSolution.peerClass())) {
      notices.add(
          new DebugNotice(
              DebugNotice.Kind.REFERENCE,
              "The code below your servers is private: its lines and variables are not shown."));
    }
    if (!run.code.tooLarge().isEmpty()) {
      notices.add(
          new DebugNotice(
              DebugNotice.Kind.TRUNCATED,
              "Too large to trace: %s. Split it to see its lines."
                  .formatted(String.join(", ", run.code.tooLarge()))));
    }

    return notices;
  }

  private NodeList nodes() {
    List<String> names = trace.header().nodes().stream().map(Header.Node::name).toList();
    int peers = trace.header().peers();
    return new NodeList(names.subList(0, peers), names.subList(peers, names.size()));
  }

  /** The simple name of the student's class that the node runs. */
  private static String mainClass(Solution solution, NodeList nodes, int node) {
    if (!solution.kit().isPaxos()) {
      return solution.kit().role(node, nodes.names().size()).simpleName();
    }
    String name = nodes.isStore() ? solution.serverClass() : solution.peerClass();
    if (nodes.isClient(node)) {
      name = solution.clientClass();
    }
    return simpleName(name);
  }

  private static String simpleName(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }
}
