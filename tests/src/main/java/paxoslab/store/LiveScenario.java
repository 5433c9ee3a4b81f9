package paxoslab.store;

import java.lang.reflect.Method;
import paxoslab.explore.LiveScript;
import paxoslab.explore.LiveStep;
import paxoslab.junit.LessonInvocation;
import paxoslab.junit.LessonNetwork;
import paxoslab.junit.Service;
import paxoslab.scenario.RunAbandoned;
import paxoslab.sim.World;
import paxoslab.solution.SolutionException;

/**
 * The class of a {@link LiveCluster}'s synthetic test. The runner instantiates it, and calls {@link
 * #run} by reflection.
 */
final class LiveScenario {
  static Method method() {
    try {
      return LiveScenario.class.getDeclaredMethod("run", LessonNetwork.class);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException("LiveScenario declares run", e);
    }
  }

  void run(LessonNetwork network) {
    try {
      LessonInvocation.applyLiveStep(network, world -> runScript(network, world));
    } catch (IllegalArgumentException e) {
      throw new SolutionException("the trace is damaged: " + e.getMessage());
    }
    // The user may add more steps, so a node that is still waiting has done nothing wrong. Check
    // only the results so far, and leave without the usual checks at the end of a run.
    LessonInvocation.interrupt(network);
    throw new RunAbandoned();
  }

  private static void runScript(LessonNetwork network, World world) {
    LiveScript.fromChoices(world.choices().given(), world.nodes())
        .run(world.choices(), new TestDriver(network));
  }

  /**
   * Applies the script's steps to the test's network. A violation throws an exception, so {@code
   * runUntil} can always return true for "continue".
   */
  private record TestDriver(LessonNetwork network) implements LiveScript.Driver {
    @Override
    public boolean runUntil(long micros) {
      LessonInvocation.applyLiveStep(
          network, world -> world.run(Math.max(0, micros - world.now())));
      return true;
    }

    @Override
    public void take(LiveStep step) {
      // Clients are numbered after the servers.
      if (step.kind() == LiveStep.Kind.REQUEST
          && network instanceof Service<?> service
          && step.peer() >= service.servers()) {
        service
            .client(step.peer() - service.servers())
            .tell(client -> ClientCalls.invoke(client, step.value()));
      } else {
        LessonInvocation.applyLiveStep(network, step::applyTo);
      }
    }
  }
}
