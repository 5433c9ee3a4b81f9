package paxoslab.visualizer.cluster.live;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.LiveScript;
import paxoslab.explore.LiveStep;
import paxoslab.sim.DroppableMessages;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.store.Assignment;
import paxoslab.store.LiveCluster;
import paxoslab.store.Part;
import paxoslab.trace.Choice;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.cluster.RunAnimation;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.wire.Value;

/**
 * Turns a slide of a lecture into a live cluster, so that the lecturer can continue from there with
 * their own commands.
 *
 * <p>A slide shows a recorded run at one event. The run's requests, faults and message latencies up
 * to that event are translated into the commands of a {@link LiveSession}, which is simulated with
 * the same seed. The simulator is deterministic, so the same code reaches the same state.
 *
 * @param run the live run, simulated to the end of the event's microsecond
 * @param micros the virtual time of the slide's event
 * @param index the index of the corresponding event in the live run
 * @param matches true if the live run reproduces the recording. The lecture's own code must send
 *     the same messages, and other code must reach the same server states.
 */
public record Reenactment(
    LiveSession session, PreparedRun run, long micros, int index, boolean matches) {
  /**
   * Reenacts a recorded run up to the event at {@code index}. Too slow for the UI thread.
   *
   * @param code the code that recorded the run; null if it isn't available, as for students
   * @param solutionName the solution that the user asked for. If it is null, {@code code} runs, or
   *     else the default solution. A lecture on a flawed protocol prefers {@code code} in any case.
   * @throws SolutionException if no live cluster can reproduce the slide
   */
  public static Reenactment of(
      Timeline recorded,
      int index,
      @Nullable LectureCode code,
      @Nullable String solutionName,
      Path root) {
    // A lecture on a bug, or on a simpler protocol without ballots, needs its own code, because a
    // correct solution would behave differently.
    boolean isFlawedProtocol = !recorded.hasBallots() || recorded.trace().failure().isPresent();
    if (isFlawedProtocol && code == null && solutionName == null) {
      throw new SolutionException("this lecture's servers run code that you don't have");
    }
    LectureCode lecture = isFlawedProtocol || solutionName == null ? code : null;
    Assignment assignment = inferAssignment(recorded, root);
    LiveCluster cluster = LiveCluster.of(assignment, recorded.peerLanes().size());
    Solution servers;
    if (lecture != null) {
      servers = lecture.solution();
    } else {
      String name =
          solutionName != null ? solutionName : LiveSession.defaultSolution(assignment, root);
      servers = assignment.solution(name, root);
    }
    Map<String, Long> choices = stepChoices(recorded, index, cluster.nodes());
    choices.putAll(messageChoices(recorded, recorded.time(index)));
    long seed = recorded.trace().header().seed();
    Reenactment reenactment =
        simulate(new LiveSession(cluster, servers, choices, seed, lecture), recorded, index, root);
    if (lecture == null && reenactment.run.violation() != null) {
      throw new SolutionException("your code fails before this slide");
    } else if (lecture != null && !reenactment.matches) {
      throw new SolutionException("a live cluster can't repeat this lecture's faults");
    }
    return reenactment;
  }

  /** The warning to display with the cluster, which is blank if it runs the lecture's own code. */
  public String caveat() {
    if (session.lecture() != null) {
      return "";
    }
    return matches
        ? "This may not be the lecture's code, so it may continue differently."
        : "This is not the lecture's code, and its state differs from the slide.";
  }

  private static Reenactment simulate(
      LiveSession session, Timeline recorded, int index, Path root) {
    long micros = recorded.time(index);
    PreparedRun run = PreparedRun.of(session.run(micros), root);
    Timeline live = run.timeline();
    boolean matches =
        session.lecture() == null
            ? endsInRecordedState(recorded, index, live)
            : messagesSentUpTo(live, live.size() - 1)
                .containsAll(messagesSentUpTo(recorded, index));
    return new Reenactment(
        session, run, micros, correspondingEvent(recorded, index, live), matches);
  }

  /**
   * Finds the live run's event for a recorded one, by its time, node and type. If there is none, as
   * for a test's note, returns an earlier event, so that nothing is shown too early.
   */
  private static int correspondingEvent(Timeline recorded, int index, Timeline live) {
    long micros = recorded.time(index);
    for (int i = index; i >= 0 && recorded.time(i) == micros; i--) {
      int occurrence = similarEvents(recorded.event(i), recorded.lane(i), recorded).indexOf(i);
      List<Integer> candidates = similarEvents(recorded.event(i), recorded.lane(i), live);
      if (occurrence < candidates.size()) {
        return candidates.get(occurrence);
      }
    }
    return RunAnimation.of(live).atTime(micros - 1.0).index();
  }

  /**
   * The indexes of the events at the node {@code lane} that have the same type and time as {@code
   * event}.
   */
  private static List<Integer> similarEvents(TraceEvent event, int lane, Timeline run) {
    return IntStream.range(0, run.size())
        .filter(i -> run.time(i) == event.t() && run.lane(i) == lane)
        .filter(i -> run.event(i).getClass() == event.getClass())
        .boxed()
        .toList();
  }

  /**
   * The lab that the trace names. A Paxos trace names none: it is part B (the store) if it has
   * clients, part D (crash recovery) if it uses disks, and otherwise part A.
   */
  private static Assignment inferAssignment(Timeline run, Path root) {
    if (!run.trace().header().lab().isEmpty()) {
      return Assignment.of(run.trace().header(), root);
    } else if (run.hasClients()) {
      return Part.B;
    }
    return run.where(TraceEvent.Disk.class::isInstance).isEmpty() ? Part.A : Part.D;
  }

  /**
   * Encodes the calls, crashes, restarts and partitions up to an event as the choices of a session.
   */
  private static Map<String, Long> stepChoices(Timeline run, int lastEvent, int nodeCount) {
    if (run.laneNames().size() > nodeCount) {
      throw new SolutionException("this run has more clients than a live cluster");
    }
    Map<String, Long> choices = new HashMap<>();
    for (int index = 0; index <= lastEvent; index++) {
      LiveStep step = stepFor(run, index).orElse(null);
      if (step != null) {
        Choice next = LiveScript.fromChoices(choices, nodeCount).stepChoice(step, run.time(index));
        choices.put(next.key(), next.value());
      }
    }
    return choices;
  }

  /** The step that causes an event; empty for what the nodes and the network do by themselves. */
  private static Optional<LiveStep> stepFor(Timeline run, int index) {
    return switch (run.event(index)) {
      case TraceEvent.Invoke call -> Optional.of(LiveStep.request(call.peer(), command(call)));
      // A store's servers will make their calls to Paxos themselves.
      case TraceEvent.PeerCall _ when run.hasClients() -> Optional.empty();
      case TraceEvent.Start start ->
          Optional.of(LiveStep.start(start.peer(), start.seq(), typed(start.value())));
      case TraceEvent.Done done -> Optional.of(LiveStep.done(done.peer(), done.seq()));
      case TraceEvent.Kill kill -> Optional.of(LiveStep.crash(kill.peer()));
      case TraceEvent.Restart restart -> Optional.of(LiveStep.restart(restart.peer()));
      case TraceEvent.Partition partition -> Optional.of(stepForPartition(partition.cut()));
      case TraceEvent.Heal _ -> Optional.of(LiveStep.heal());
      case TraceEvent.Result _,
          TraceEvent.Send _,
          TraceEvent.Reply _,
          TraceEvent.Deliver _,
          TraceEvent.DeliverReply _,
          TraceEvent.Drop _,
          TraceEvent.Duplicate _,
          TraceEvent.Timeout _,
          TraceEvent.Timer _,
          TraceEvent.Deaf _,
          TraceEvent.Disk _,
          TraceEvent.Log _,
          TraceEvent.Note _ ->
          Optional.empty();
    };
  }

  /** The command that a user would type for a client's operation. */
  private static String command(TraceEvent.Invoke call) {
    StringJoiner command = new StringJoiner(" ").add(call.op());
    if (!call.key().isEmpty()) {
      command.add(call.key());
    }
    if (call.value() != null) {
      String value = typed(call.value());
      command.add(value.isEmpty() ? "\"\"" : value);
    }
    return command.toString();
  }

  private static String typed(Value value) {
    return value instanceof Value.Text(String text) ? text : value.toString();
  }

  private static LiveStep stepForPartition(NetworkCut cut) {
    if (cut instanceof NetworkCut.OneWay link) {
      return LiveStep.cut(link.from(), link.to());
    }
    return LiveStep.partition(cut.groups().stream().<SortedSet<Integer>>map(TreeSet::new).toList());
  }

  /**
   * Encodes the loss, or the latency and the duplicate, of each message sent by the time {@code
   * micros}. The times of losses and duplicates are stored plus one, because zero means none.
   */
  private static Map<String, Long> messageChoices(Timeline run, long micros) {
    Map<String, Long> choices = new HashMap<>();
    for (DroppableMessages.Loss message : DroppableMessages.list(run.trace().events())) {
      int sendId = message.event();
      Arrow arrow = run.arrows().leaving(sendId).findFirst().orElse(null);
      if (arrow == null || run.time(sendId) > micros) {
        continue;
      }
      TraceEvent end = arrow.end() < 0 ? null : run.event(arrow.end());
      if (end instanceof TraceEvent.Drop drop && drop.why() == TraceEvent.Why.LOSS) {
        choices.put(message.key(), drop.t() - run.time(sendId) + 1);
      } else if (end == null) {
        // The message never arrives in the recording, so deliver it a second after the slide.
        choices.put(message.latencyKey(), micros - run.time(sendId) + Arrow.DELAY);
      } else if (end.t() > run.time(sendId)) {
        choices.put(message.latencyKey(), end.t() - run.time(sendId));
        // A second arrow from the same send is a duplicate, timed from the original's arrival.
        run.arrows()
            .leaving(sendId)
            .skip(1)
            .filter(copy -> copy.end() >= 0)
            .forEach(
                copy -> choices.put(message.duplicateKey(), run.time(copy.end()) - end.t() + 1));
      }
    }
    return choices;
  }

  private record SentMessage(long micros, int from, int to, String content) {}

  private static Set<SentMessage> messagesSentUpTo(Timeline run, int lastEvent) {
    return run.arrows().stream()
        .filter(arrow -> arrow.start() <= lastEvent)
        .map(arrow ->
            new SentMessage(
                run.time(arrow.start()),
                arrow.from(),
                arrow.to(),
                String.valueOf(run.carries(arrow.start()))))
        .collect(Collectors.toSet());
  }

  /**
   * True if the live run's final server states equal the recorded ones at {@code index}, or at a
   * later event of that microsecond. A live run can't stop within a microsecond.
   */
  private static boolean endsInRecordedState(Timeline recorded, int index, Timeline live) {
    for (int i = index; i < recorded.size() && recorded.time(i) == recorded.time(index); i++) {
      if (serverStates(recorded, i).equals(serverStates(live, live.size() - 1))) {
        return true;
      }
    }
    return false;
  }

  private static List<NodeState> serverStates(Timeline run, int index) {
    return run.peerLanes().stream().map(lane -> Protocol.of(run).node(index, lane)).toList();
  }
}
