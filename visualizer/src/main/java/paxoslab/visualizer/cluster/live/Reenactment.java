package paxoslab.visualizer.cluster.live;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import paxoslab.sim.Losses;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionException;
import paxoslab.store.Assignment;
import paxoslab.store.LiveCluster;
import paxoslab.store.Part;
import paxoslab.trace.Choice;
import paxoslab.trace.NetworkCut;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.cluster.Motion;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.protocol.NodeState;
import paxoslab.visualizer.playback.protocol.Protocol;
import paxoslab.wire.Value;

/**
 * A live cluster that continues a recorded run. It gets the run's seed, requests and faults up to
 * an event as if the user had given them, so with the same code it reaches the same state.
 *
 * @param micros the virtual time of that event
 * @param index the index of that event in the live run, which goes on to the end of the microsecond
 * @param matches false if the servers' state differs from the recording, as it may with other code
 */
public record Reenactment(
    LiveSession session, PreparedRun run, long micros, int index, boolean matches) {
  /**
   * Runs a live cluster up to the event with an index. Too slow for the UI thread.
   *
   * @param code the code that recorded the run, if this tree has it
   * @param solution the user's choice; null for that code, or else the default of a live cluster
   * @throws SolutionException if there can be no live cluster that is true to the slide
   */
  public static Reenactment of(
      Timeline recorded,
      int index,
      @Nullable LectureCode code,
      @Nullable String solution,
      Path root) {
    // A solution of the lab would contradict a lecture on a bug or on a simpler protocol.
    boolean flawed = !recorded.hasBallots() || recorded.trace().failure().isPresent();
    if (flawed && code == null && solution == null) {
      throw new SolutionException("this lecture's servers run code that you don't have");
    }
    LectureCode lecture = flawed || solution == null ? code : null;
    Assignment assignment = assignment(recorded, root);
    LiveCluster cluster = LiveCluster.of(assignment, recorded.peerLanes().size());
    Solution servers =
        lecture != null
            ? lecture.solution()
            : assignment.solution(
                Objects.requireNonNullElseGet(
                    solution, () -> LiveSession.defaultSolution(assignment, root)),
                root);
    Map<String, Long> choices = steps(recorded, index, cluster.nodes());
    choices.putAll(fates(recorded, recorded.time(index)));
    long seed = recorded.trace().header().seed();
    Reenactment again =
        run(new LiveSession(cluster, servers, choices, seed, lecture), recorded, index, root);
    if (lecture == null && again.run.violation() != null) {
      throw new SolutionException("your code fails before this slide");
    } else if (lecture != null && !again.matches) {
      throw new SolutionException("a live cluster can't repeat this lecture's faults");
    }
    return again;
  }

  /** What the user must know for as long as the cluster is shown; empty for the lecture's code. */
  public String caveat() {
    if (session.lecture() != null) {
      return "";
    }
    return matches
        ? "This may not be the lecture's code, so it may continue differently."
        : "This is not the lecture's code, and its state differs from the slide.";
  }

  private static Reenactment run(LiveSession session, Timeline recorded, int index, Path root) {
    long micros = recorded.time(index);
    PreparedRun run = PreparedRun.of(session.run(micros), root);
    Timeline live = run.timeline();
    boolean matches =
        session.lecture() == null
            ? matches(recorded, index, live)
            : messages(live, live.size() - 1).containsAll(messages(recorded, index));
    return new Reenactment(session, run, micros, counterpart(recorded, index, live), matches);
  }

  /**
   * The live run's event for a recorded one. If it has none, as for a test's note, an earlier event
   * stands in, so that nothing is shown too early.
   */
  private static int counterpart(Timeline recorded, int index, Timeline live) {
    long micros = recorded.time(index);
    for (int i = index; i >= 0 && recorded.time(i) == micros; i--) {
      int place = alike(recorded.event(i), recorded.lane(i), recorded).indexOf(i);
      List<Integer> candidates = alike(recorded.event(i), recorded.lane(i), live);
      if (place < candidates.size()) {
        return candidates.get(place);
      }
    }
    return Motion.of(live).atTime(micros - 1.0).index();
  }

  /** The indexes of a lane's events that have the same kind and time as an event. */
  private static List<Integer> alike(TraceEvent event, int lane, Timeline run) {
    return IntStream.range(0, run.size())
        .filter(i -> run.time(i) == event.t() && run.lane(i) == lane)
        .filter(i -> run.event(i).getClass() == event.getClass())
        .boxed()
        .toList();
  }

  private static Assignment assignment(Timeline run, Path root) {
    if (!run.trace().header().lab().isEmpty()) {
      return Assignment.of(run.trace().header(), root);
    } else if (run.hasClients()) {
      return Assignment.of(Part.B);
    }
    return Assignment.of(run.where(TraceEvent.Disk.class::isInstance).isEmpty() ? Part.A : Part.D);
  }

  private static Map<String, Long> steps(Timeline run, int last, int nodes) {
    if (run.laneNames().size() > nodes) {
      throw new SolutionException("this run has more clients than a live cluster");
    }
    Map<String, Long> choices = new HashMap<>();
    for (int index = 0; index <= last; index++) {
      LiveStep step = step(run, index).orElse(null);
      if (step != null) {
        Choice next = LiveScript.of(choices, nodes).next(step, run.time(index));
        choices.put(next.key(), next.value());
      }
    }
    return choices;
  }

  /** The step that causes an event; empty for what the nodes and the network do by themselves. */
  private static Optional<LiveStep> step(Timeline run, int index) {
    TraceEvent event = run.event(index);
    if (event instanceof TraceEvent.Call call) {
      return call(call, run);
    } else if (event instanceof TraceEvent.Kill kill) {
      return Optional.of(LiveStep.crash(kill.peer()));
    } else if (event instanceof TraceEvent.Restart restart) {
      return Optional.of(LiveStep.restart(restart.peer()));
    } else if (event instanceof TraceEvent.Partition partition) {
      return Optional.of(partition(partition.cut()));
    }
    return event instanceof TraceEvent.Heal ? Optional.of(LiveStep.heal()) : Optional.empty();
  }

  private static Optional<LiveStep> call(TraceEvent.Call call, Timeline run) {
    String value = call.value() instanceof Value.Text text ? text.text() : "" + call.value();
    if (run.isClient(call.peer())) {
      StringJoiner words = new StringJoiner(" ").add(call.op());
      if (!Objects.requireNonNullElse(call.key(), "").isEmpty()) {
        words.add(call.key());
      }
      if (call.value() != null) {
        words.add(value.isEmpty() ? "\"\"" : value);
      }
      return Optional.of(LiveStep.request(call.peer(), words.toString()));
    } else if (run.hasClients()) {
      return Optional.empty(); // A service calls its own Paxos.
    }
    return switch (call.op()) {
      case "start" -> Optional.of(LiveStep.start(call.peer(), call.seq(), value));
      case "done" -> Optional.of(LiveStep.done(call.peer(), call.seq()));
      default -> Optional.empty();
    };
  }

  private static LiveStep partition(NetworkCut cut) {
    if (cut instanceof NetworkCut.OneWay link) {
      return LiveStep.cut(link.from(), link.to());
    }
    return LiveStep.partition(cut.groups().stream().<SortedSet<Integer>>map(TreeSet::new).toList());
  }

  /** The loss, or the latency and the duplicate, of each message that has left by a time. */
  private static Map<String, Long> fates(Timeline run, long micros) {
    Map<String, Long> choices = new HashMap<>();
    for (Losses.Loss message : Losses.of(run.trace().events())) {
      int sent = run.indexOf(message.event());
      Arrow arrow = run.arrows().leaving(sent).findFirst().orElse(null);
      if (arrow == null || run.time(sent) > micros) {
        continue;
      }
      TraceEvent end = arrow.end() < 0 ? null : run.event(arrow.end());
      if (end instanceof TraceEvent.Drop drop && drop.why() == TraceEvent.Why.LOSS) {
        choices.put(message.key(), drop.t() - run.time(sent) + 1);
      } else if (end == null) {
        choices.put(message.timeKey(), micros - run.time(sent) + Arrow.DELAY);
      } else if (end.t() > run.time(sent)) {
        choices.put(message.timeKey(), end.t() - run.time(sent));
        run.arrows()
            .leaving(sent)
            .skip(1)
            .filter(copy -> copy.end() >= 0)
            .forEach(copy -> choices.put(message.twiceKey(), run.time(copy.end()) - end.t() + 1));
      }
    }
    return choices;
  }

  private record Sent(long micros, int from, int to, String content) {}

  /** The messages up to an event. The same code must send the same ones. */
  private static Set<Sent> messages(Timeline run, int last) {
    return run.arrows().stream()
        .filter(arrow -> arrow.start() <= last)
        .map(
            arrow ->
                new Sent(
                    run.time(arrow.start()),
                    arrow.from(),
                    arrow.to(),
                    String.valueOf(run.carries(arrow.start()))))
        .collect(Collectors.toSet());
  }

  /** A live run ends after all events of a microsecond, so any of them may be the match. */
  private static boolean matches(Timeline recorded, int index, Timeline live) {
    for (int i = index; i < recorded.size() && recorded.time(i) == recorded.time(index); i++) {
      if (servers(recorded, i).equals(servers(live, live.size() - 1))) {
        return true;
      }
    }
    return false;
  }

  private static List<NodeState> servers(Timeline run, int index) {
    return run.peerLanes().stream().map(lane -> Protocol.of(run).node(index, lane)).toList();
  }
}
