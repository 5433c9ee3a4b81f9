package paxoslab.visualizer.cluster.live;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import paxoslab.explore.LiveScript;
import paxoslab.explore.LiveStep;
import paxoslab.sim.Losses;
import paxoslab.solution.SolutionException;
import paxoslab.trace.Choice;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.cluster.Motion;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Cut;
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
   * @param solution null for the default of a live cluster
   * @throws SolutionException if the run's lab has no live cluster, or the code can't be used
   */
  public static Reenactment of(Timeline recorded, int index, @Nullable String solution, Path root) {
    LiveSession.Setup setup =
        new LiveSession.Setup(lab(recorded), recorded.peerLanes().size(), solution, null);
    LiveSession fresh = LiveSession.start(setup, root);
    long micros = recorded.time(index);
    Map<String, Long> choices = steps(recorded, index, fresh.cluster().nodes());
    choices.putAll(fates(recorded, micros));
    LiveSession session =
        new LiveSession(
            fresh.cluster(), fresh.solution(), choices, recorded.trace().header().seed());
    PreparedRun run = PreparedRun.of(session.run(micros), root);
    Timeline live = run.timeline();
    return new Reenactment(
        session, run, micros, counterpart(recorded, index, live), matches(recorded, index, live));
  }

  /**
   * The live run's event for a recorded one. If other code has none, it is the last event before
   * that microsecond, so that nothing is shown too early.
   */
  private static int counterpart(Timeline recorded, int index, Timeline live) {
    TraceEvent event = recorded.event(index);
    int place = alike(event, recorded.lane(index), recorded).indexOf(index);
    List<Integer> candidates = alike(event, recorded.lane(index), live);
    if (place < candidates.size()) {
      return candidates.get(place);
    }
    return Motion.of(live).atTime(event.t() - 1.0).index();
  }

  /** The indexes of a lane's events that have the same kind and time as an event. */
  private static List<Integer> alike(TraceEvent event, int lane, Timeline run) {
    return IntStream.range(0, run.size())
        .filter(i -> run.time(i) == event.t() && run.lane(i) == lane)
        .filter(i -> run.event(i).getClass() == event.getClass())
        .boxed()
        .toList();
  }

  private static String lab(Timeline run) {
    String named = run.trace().header().lab();
    if (!named.isEmpty()) {
      return named;
    } else if (run.hasClients()) {
      return "B";
    }
    return run.where(TraceEvent.Disk.class::isInstance).isEmpty() ? "A" : "D";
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
      return Optional.of(partition(new Cut(index, index, partition.groups())));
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

  private static LiveStep partition(Cut cut) {
    if (cut.groups().isEmpty()) {
      String[] link = cut.text().split(" > ", 2);
      return LiveStep.cut(Integer.parseInt(link[0]), Integer.parseInt(link[1]));
    }
    return LiveStep.partition(cut.groups().stream().<SortedSet<Integer>>map(TreeSet::new).toList());
  }

  /** The loss or the latency of each message that has left by a time. */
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
      }
    }
    return choices;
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
