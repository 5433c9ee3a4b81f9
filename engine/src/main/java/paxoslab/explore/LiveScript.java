package paxoslab.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import paxoslab.sim.Choices;
import paxoslab.trace.Choice;

/**
 * The steps of a live run, which the user types or chooses in the cluster view. Each step is a
 * {@linkplain paxoslab.sim.Choices choice} such as {@code live/2/crash/1} whose value is its
 * virtual time plus one, because a choice of zero isn't recorded. So the run replays like any
 * other.
 *
 * @param steps in the order in which they happen
 */
public record LiveScript(List<TimedStep> steps) {
  private static final String STEP_KEY_PREFIX = "live/";

  /** The key of the choice whose value is the run's end: its virtual microsecond plus one. */
  private static final String END_KEY = "live/until";

  /** A step with its number, its time in virtual microseconds, and the key of its choice. */
  public record TimedStep(int number, long at, String key, LiveStep step) {}

  /** The run in which the steps happen. */
  public interface Driver {
    /** Lets virtual time pass; returns false if a violation has ended the run. */
    boolean runUntil(long micros);

    void take(LiveStep step);
  }

  /**
   * Reads the steps among the choices of a run.
   *
   * @param nodes the number of servers and clients
   * @throws IllegalArgumentException if a step is malformed, or names a node that doesn't exist
   */
  public static LiveScript fromChoices(Map<String, Long> choices, int nodes) {
    List<TimedStep> steps = new ArrayList<>();
    choices.forEach((key, value) -> {
      if (key.startsWith(STEP_KEY_PREFIX) && !key.equals(END_KEY)) {
        steps.add(parseStep(key, value - 1, nodes));
      }
    });
    steps.sort(Comparator.comparingInt(TimedStep::number));
    return new LiveScript(List.copyOf(steps));
  }

  private static TimedStep parseStep(String key, long at, int nodes) {
    int number = numberOf(key);
    LiveStep step = LiveStep.parse(key.substring(key.indexOf('/', STEP_KEY_PREFIX.length()) + 1));
    if (step.highestPeer() >= nodes) {
      throw new IllegalArgumentException(
          "the choice \"%s\" is about peer %d of %d".formatted(key, step.highestPeer(), nodes));
    }
    return new TimedStep(number, at, key, step);
  }

  private static int numberOf(String key) {
    try {
      return Integer.parseInt(key.split("/", -1)[1]);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "the choice \"" + key + "\" is no step of a live run: its second part is no number", e);
    }
  }

  /** The virtual microsecond at which a run with these choices ends. */
  public static long endMicros(Map<String, Long> choices) {
    return Math.max(0, choices.getOrDefault(END_KEY, 0L) - 1);
  }

  /** The choice that lets virtual time pass up to a microsecond. */
  public static Choice endChoice(long micros) {
    return new Choice(END_KEY, micros + 1);
  }

  /** The choice that appends a step. */
  public Choice stepChoice(LiveStep step, long micros) {
    int number = steps.isEmpty() ? 0 : steps.getLast().number() + 1;
    return new Choice(STEP_KEY_PREFIX + number + '/' + step.key(), micros + 1);
  }

  /** The steps up to and including a virtual microsecond. */
  public LiveScript upTo(long micros) {
    return new LiveScript(steps.stream().filter(step -> step.at() <= micros).toList());
  }

  /** The steps of one kind. */
  public List<LiveStep> stepsOfKind(LiveStep.Kind kind) {
    return steps.stream().map(TimedStep::step).filter(step -> step.kind() == kind).toList();
  }

  /** True if a server is down after the last step. */
  public boolean isDown(int server) {
    boolean down = false;
    for (TimedStep planned : steps) {
      if (planned.step().peer() == server) {
        switch (planned.step().kind()) {
          case KILL, CRASH -> down = true;
          case RESTART -> down = false;
          default -> {}
        }
      }
    }
    return down;
  }

  /** The network after the last step. */
  public LiveNetwork network(int servers) {
    LiveNetwork network = LiveNetwork.connected(servers);
    for (TimedStep planned : steps) {
      network = network.after(planned.step());
    }
    return network;
  }

  /** Takes each step at its time, and records it in the run's choices. */
  public void run(Choices choices, Driver driver) {
    for (TimedStep planned : steps) {
      if (!driver.runUntil(planned.at())) {
        return;
      }
      choices.drawn(planned.key(), _ -> 0);
      driver.take(planned.step());
    }
    driver.runUntil(choices.drawn(END_KEY, _ -> 0) - 1);
  }
}
