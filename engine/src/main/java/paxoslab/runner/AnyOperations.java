package paxoslab.runner;

import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import paxoslab.junit.LessonInvocation;
import paxoslab.lab.InstalledLab;
import paxoslab.scenario.Bounds;
import paxoslab.trace.TraceEvent;

/**
 * Generates the randomized tests that {@code ./lab explore} runs for any lab: a {@link
 * paxoslab.junit.Swarm} with crashes and one without.
 */
public final class AnyOperations {
  private static final String SWARM = "swarm";

  /** A scenario that no search runs, but whose traces can be replayed. */
  private static final String PLAIN = "any";

  private static final String CRASHES = "-crashes";

  private AnyOperations() {}

  /** The test in which no server crashes. */
  public static LessonMethod of(InstalledLab lab) {
    return swarm(lab, false);
  }

  /** The test in which the lab's {@linkplain InstalledLab#crashing crashing} servers crash. */
  public static LessonMethod withCrashes(InstalledLab lab) {
    return swarm(lab, true);
  }

  /** Every test that a trace of {@code ./lab explore} may name. */
  public static List<LessonMethod> all(InstalledLab lab) {
    return List.of(of(lab), withCrashes(lab), plain(lab, false), plain(lab, true));
  }

  /** True if this is the id of one of {@link #all}, or the name of its trace. */
  public static boolean isExplored(String id) {
    return id.startsWith(SWARM) || id.startsWith(PLAIN);
  }

  /** True if servers crash in the one of {@link #all} that has this id. */
  public static boolean hasCrashes(String id) {
    return id.endsWith(CRASHES);
  }

  /**
   * The kinds of server that some test of a lab crashes and restarts. Other servers need not
   * persist their state, so a search must not crash them.
   *
   * @param runner runs the tests, with a solution that gets as far as the crash
   */
  public static Set<String> crashing(InstalledLab lab, LessonRunner runner) {
    Set<String> kinds = new HashSet<>(lab.durable());
    for (LessonMethod lesson : LessonMethod.of(lab)) {
      if (kinds.size() < lab.kit().servers().size()) {
        SeedRun run = runner.quietly(() -> runner.run(lesson, 1));
        for (TraceEvent event : run.trace().events()) {
          if (event instanceof TraceEvent.Restart restart) {
            kinds.add(lab.kit().role(restart.peer(), lesson.peers()).simpleName());
          }
        }
      }
    }
    return kinds;
  }

  /** Uses the cluster sizes of the lab's first test that varies them, or else the largest size. */
  private static LessonMethod swarm(InstalledLab lab, boolean crashes) {
    List<LessonMethod> lessons = LessonMethod.of(lab);
    List<Integer> sizes =
        lessons.stream()
            .map(LessonMethod::sizes)
            .filter(some -> some.size() > 1)
            .findFirst()
            .orElseGet(() -> List.of(most(lessons, LessonMethod::peers)));
    int clients = most(lessons, LessonMethod::clients);
    return test(lab, SWARM, crashes, sizes, clients, LessonInvocation.swarm(crashes));
  }

  private static LessonMethod plain(InstalledLab lab, boolean crashes) {
    List<LessonMethod> fixed =
        LessonMethod.of(lab).stream().filter(lesson -> lesson.sizes().size() == 1).toList();
    List<Integer> size = List.of(most(fixed, LessonMethod::peers));
    int clients = most(fixed, LessonMethod::clients);
    return test(lab, PLAIN, crashes, size, clients, LessonInvocation.randomOperations(crashes));
  }

  private static int most(List<LessonMethod> lessons, ToIntFunction<LessonMethod> count) {
    return lessons.stream().mapToInt(count).max().orElse(1);
  }

  private static LessonMethod test(
      InstalledLab lab, String id, boolean crashes, List<Integer> sizes, int clients, Method body) {
    return new LessonMethod(
        crashes ? id + CRASHES : id,
        crashes ? "Any operations while servers crash" : "Any operations on any network",
        lab.title(),
        1,
        0,
        1,
        false,
        sizes,
        clients,
        Bounds.USUAL,
        Set.of(),
        body,
        lab);
  }
}
