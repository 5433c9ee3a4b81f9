package paxoslab.debug;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import paxoslab.child.ChildCompiler;
import paxoslab.child.ChildHosts;
import paxoslab.child.ChildLimits;
import paxoslab.child.ChildRecorder;
import paxoslab.child.ChildStartException;
import paxoslab.child.Jail;
import paxoslab.diagnose.Hints;
import paxoslab.host.CarrierPool;
import paxoslab.host.HostFactory;
import paxoslab.host.LostHostException;
import paxoslab.host.NodeList;
import paxoslab.host.local.LocalHosts;
import paxoslab.recorder.NodeInput;
import paxoslab.recorder.Recorder;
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
 * Shows the executed lines and the variables of a recorded run. It compiles, replays and records
 * only on demand, and is thread-safe.
 */
public final class Debugger {
  private static final int RECORDINGS_KEPT = 3;

  /** The result of the one replay of the whole run; the jail is null outside the sandbox. */
  private record Replayed(
      Replay replay, Solution solution, TracedClasses code, @Nullable Jail jail) {}

  private final Debuggee debuggee;
  private final Trace trace;
  private final Map<String, List<String>> sources = new TreeMap<>();
  private final List<String> openPackages = new ArrayList<>();
  private final Map<Integer, Recording> recordings = new LinkedHashMap<>();
  private @Nullable Replayed replayed;

  public Debugger(Debuggee debuggee) {
    this.debuggee = debuggee;
    this.trace = debuggee.trace();
    for (Sources code = debuggee.sources(); code != null; code = code.peers()) {
      // A stand-in for the reference jar has no files.
      if (!code.files().isEmpty()) {
        openPackages.add(code.packageName());
      }
    }
    debuggee.sources().quoted().forEach((file, text) -> sources.put(file, text.lines().toList()));
  }

  /** The source text that may be shown, as lines, by file name. */
  public Map<String, List<String>> sources() {
    return Collections.unmodifiableMap(sources);
  }

  /** The notices that apply to all nodes. */
  public List<Notice> notices() {
    List<Notice> notices = new ArrayList<>();
    if (debuggee.changed()) {
      notices.add(
          new Notice(
              Notice.Kind.CHANGED_CODE,
              "The code has changed since this run, so the lines and values are those of the new code."));
    }
    if (trace.failure().isPresent() && debuggee.hints() == Hints.NONE) {
      notices.add(
          new Notice(
              Notice.Kind.HINTS,
              "Your course's hints setting leaves it to you to find the failing step. Choose any event to see its lines."));
    }
    return notices;
  }

  /** The event that the report blames; empty if the run passed, or the hints withhold it. */
  public OptionalInt failingEvent() {
    Finding failure = trace.failure().orElse(null);
    if (failure == null || debuggee.hints() == Hints.NONE || trace.events().isEmpty()) {
      return OptionalInt.empty();
    } else if (TruncatedTrace.omitsViolation(trace)) {
      return OptionalInt.empty();
    }
    RunIndex run = new RunIndex(trace.events());
    int ran = run.eventOfLine(failure);
    // An earlier result of max() may have been correct until the step of the violation.
    boolean outdated =
        failure.rule().equals(Rules.MAX_LAW.id())
            && !failure.origin().proved()
            && run.event(ran).orElse(null) instanceof TraceEvent.Result;
    int event = outdated ? failure.at() : ran;
    return OptionalInt.of(
        event == TraceEvent.NONE ? trace.events().get(trace.events().size() - 1).id() : event);
  }

  /**
   * The {@link Step} to look at first; empty if there is no {@link #failingEvent}. It records
   * nodes, so it may take seconds.
   */
  public Optional<FailingStep> failingStep() throws DebugException {
    OptionalInt event = failingEvent();
    return event.isEmpty()
        ? Optional.empty()
        : Optional.of(new FailureSearch(this, trace).from(event.getAsInt()));
  }

  /** The line that the report names; empty if there is none, the hints withhold it, or it moved. */
  public Optional<Place> failingLine() {
    return trace
        .failure()
        .filter(any -> debuggee.hints() != Hints.NONE && !debuggee.changed())
        .flatMap(failure -> Place.of(failure.line()))
        .filter(place -> sources.containsKey(place.file()));
  }

  /** Records a node, given by its index in the header. May take seconds. */
  public synchronized Recording record(int node) throws DebugException {
    Recording recording = recordings.remove(node);
    if (recording == null) {
      try {
        recording = record(node, replayed());
      } catch (ChildStartException | LostHostException e) {
        throw new DebugException(
            Notice.Kind.NOT_REPLAYABLE, "The sandbox failed: " + e.getMessage());
      }
    }
    recordings.put(node, recording);
    if (recordings.size() > RECORDINGS_KEPT) {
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
  public synchronized Optional<Applied> applied(int event) throws DebugException {
    Optional<TraceEvent> named = new RunIndex(trace.events()).event(event);
    if (named.orElse(null) instanceof TraceEvent.Reply reply
        && reply.to() >= trace.header().peers()) {
      Recording server = record(reply.from());
      return OperationSearch.ofReply(trace, reply).flatMap(own -> own.before(reply, server));
    }
    OperationSearch search =
        named
            .filter(own -> own.peer() >= trace.header().peers())
            .flatMap(own -> OperationSearch.of(trace, own))
            .orElse(null);
    for (int server : search == null ? List.<Integer>of() : search.servers()) {
      Optional<Applied> applied = Objects.requireNonNull(search).in(record(server));
      if (applied.isPresent()) {
        return applied;
      }
    }
    return Optional.empty();
  }

  private Replayed replayed() throws DebugException {
    if (replayed == null) {
      try (CarrierPool pool = new CarrierPool()) {
        replayed = debuggee.sandboxed() ? replayInChild(pool) : replayHere(pool);
      } catch (SolutionException e) {
        throw new DebugException(Notice.Kind.NOT_COMPILED, String.valueOf(e.getMessage()));
      }
    }
    return replayed;
  }

  private Replayed replayHere(CarrierPool pool) throws DebugException {
    Solution solution = debuggee.builder().build(null);
    return replay(solution, pool, new LocalHosts(solution), null);
  }

  private Replayed replayInChild(CarrierPool pool) throws DebugException {
    try (ChildCompiler compiler = ChildCompiler.inBestJail(ChildLimits.DEFAULT)) {
      Solution solution = debuggee.builder().build(compiler::compile);
      try (ChildHosts hosts = compiler.hosts(solution)) {
        return replay(solution, pool, hosts, compiler.jail());
      }
    }
  }

  private Replayed replay(
      Solution solution, CarrierPool pool, HostFactory hosts, @Nullable Jail jail)
      throws DebugException {
    if (!solution.refusals().isEmpty()) {
      throw new DebugException(
          Notice.Kind.NOT_COMPILED,
          "The solution has forbidden code: " + solution.refusals().get(0));
    }
    Replay.Listener stimuli = new Replay.Listener();
    Trace again = debuggee.scenario().replay(solution, pool, hosts, stimuli);
    TracedClasses code =
        TracedClasses.of(
            solution.classes(), type -> NodeInput.isIn(openPackages, type), solution.kit().api());
    Solution traced =
        Solution.ofClasses(
            solution.peerClass(),
            solution.serverClass(),
            code.classes(),
            solution.withoutWait(),
            solution.kit());
    return new Replayed(new Replay(trace, again, stimuli), traced, code, jail);
  }

  private Recording record(int node, Replayed run) throws DebugException {
    List<Replay.Received> all = run.replay.of(node);
    List<Replay.Received> own = all.stream().takeWhile(turn -> !turn.beginsScript()).toList();
    List<Replay.Received> replayedTurns = new ArrayList<>(own);
    if (!own.isEmpty() && failedTwinCheck(node)) {
      replayedTurns.add(own.get(own.size() - 1).thenTwinCheck());
    }
    NodeList nodes = nodes();
    NodeInput input =
        new NodeInput(
            nodes,
            node,
            PeerSeeds.of(trace.header().seed(), node),
            openPackages,
            replayedTurns.stream().map(Replay.Received::turn).toList());
    TapeReader tape =
        new TapeReader(
            tape(run, input), run.code, mainClass(run.solution, nodes, node), replayedTurns);
    tape.read();

    List<Notice> notices = new ArrayList<>();
    int end = run.replay.divergence.orElse(Integer.MAX_VALUE);
    String name = nodes.name(node);
    if (tape.turns.size() < own.size()) {
      end = Math.min(end, own.get(tape.turns.size()).event());
      notices.add(
          tape.differs
              ? new Notice(
                  Notice.Kind.DIVERGES,
                  "%s behaves differently in each replay from event %d on, so its code is not deterministic."
                      .formatted(name, end))
              : new Notice(
                  Notice.Kind.TRUNCATED,
                  "The recording of %s is full at event %d. Debug a shorter run."
                      .formatted(name, end)));
    } else if (own.size() < all.size()) {
      end = Math.min(end, all.get(own.size()).event());
      notices.add(
          new Notice(
              Notice.Kind.NO_CODE,
              own.isEmpty() || end < 0
                  ? "The test acts as %s, so none of your code runs there.".formatted(name)
                  : "From event %d on, the test acts as %s, so your code no longer runs there."
                      .formatted(end, name)));
    }
    run.replay.divergence.ifPresent(event -> notices.add(divergence(event, run.replay)));
    notices.addAll(aboutCode(run));
    return new Recording(
        node, tape, new RunIndex(trace.events()), end, notices, failingLine().orElse(null));
  }

  boolean failedTwinCheck(int node) {
    return trace
        .failure()
        .filter(
            failure -> failure.peer() == node && failure.rule().equals(LabRules.SAVE_RESTORE.id()))
        .filter(failure -> !Cause.MACHINE_UNFIT.id().equals(failure.cause()))
        .isPresent();
  }

  private static Tape tape(Replayed run, NodeInput input) {
    if (run.jail != null) {
      return ChildRecorder.record(run.solution, input, run.jail, ChildLimits.DEFAULT);
    }
    try (CarrierPool pool = new CarrierPool()) {
      return Recorder.record(run.solution, input, pool);
    }
  }

  private Notice divergence(int event, Replay replay) {
    if (replay.isOfOtherVersion) {
      return new Notice(
          Notice.Kind.DIVERGES,
          "From event %d on, the replay differs, so only earlier events can be shown. %s Use that version, or run the test again for a new trace."
              .formatted(event, OtherVersion.CAUSE));
    }
    String text =
        "From event %d on, the code (%s) behaves differently from the recorded run, so only earlier events can be shown. Test it again to get a new trace, or name the run's code with --solution.";
    return new Notice(Notice.Kind.DIVERGES, text.formatted(event, debuggee.sources().name()));
  }

  private List<Notice> aboutCode(Replayed run) {
    List<Notice> notices = new ArrayList<>();
    if (!NodeInput.isIn(openPackages, run.solution.peerClass())) {
      notices.add(
          new Notice(
              Notice.Kind.REFERENCE,
              "The code below your servers is private: its lines and variables are not shown."));
    }
    if (!run.code.tooLarge().isEmpty()) {
      notices.add(
          new Notice(
              Notice.Kind.TRUNCATED,
              "Too large to trace: %s. Split it to see its lines."
                  .formatted(String.join(", ", run.code.tooLarge()))));
    }
    if (run.jail != null) {
      notices.add(new Notice(Notice.Kind.SANDBOX, run.jail.describe()));
    }
    return notices;
  }

  private NodeList nodes() {
    List<String> names = trace.header().nodes().stream().map(Header.Node::name).toList();
    int peers = trace.header().peers();
    return new NodeList(names.subList(0, peers), names.subList(peers, names.size()));
  }

  private static String mainClass(Solution solution, NodeList nodes, int node) {
    if (!solution.kit().isPaxos()) {
      return solution.kit().role(node, nodes.names().size()).simpleName();
    }
    String name = nodes.isStore() ? solution.serverClass() : solution.peerClass();
    if (nodes.isClient(node)) {
      name = solution.clientClass();
    }
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
