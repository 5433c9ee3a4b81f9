package paxoslab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import paxoslab.api.PrepareArgs;
import paxoslab.api.PrepareReply;
import paxoslab.host.CarrierPool;
import paxoslab.host.Stage;
import paxoslab.topology.ActiveFaults;
import paxoslab.topology.FaultHistory;
import paxoslab.topology.InjectedFault;
import paxoslab.trace.TraceEvent;

/** Compares the faults that are derived from a run's events with the simulator's own state. */
class FaultModelTest {
  private static final int PEERS = 4;
  private static final int NODES = PEERS + 2;
  private static final PrepareArgs REQUEST = new PrepareArgs(0, 1);

  private final Set<Class<?>> kindsSeen = new HashSet<>();
  private int heldBackMessages;

  @Test
  void theModelAgreesWithTheSimulatorAtEveryEvent() {
    try (CarrierPool pool = new CarrierPool()) {
      for (int seed = 1; seed <= 10; seed++) {
        new RandomRun(pool, seed).check();
      }
    }

    assertThat(kindsSeen).hasSize(5);
    assertThat(heldBackMessages).isPositive();
  }

  /** Scripted nodes call each other, while faults of every kind come and go. */
  private final class RandomRun {
    private final Random random;
    private final World world;
    private final List<TraceEvent> events = new ArrayList<>();
    private final List<ActiveFaults> states = new ArrayList<>();
    private final List<String> differences = new ArrayList<>();

    /** By node: when its latest pause ends. Events at that instant may precede the note on it. */
    private final Map<Integer, Long> resumeTimes = new HashMap<>();

    private ActiveFaults model = ActiveFaults.none(PEERS);

    RandomRun(CarrierPool pool, int seed) {
      random = new Random(seed);
      List<ScriptedHost> hosts = new ArrayList<>();
      for (int node = 0; node < NODES; node++) {
        hosts.add(new ScriptedHost(_ -> new PrepareReply(true, 1, -1, null)));
      }
      world = new World(new Stage(pool), hosts, PEERS, Choices.seeded(seed), this::observe, null);
    }

    void check() {
      try (world) {
        world.begin();
        for (int step = 0; step < 100; step++) {
          changeFaults(random.nextInt(NODES), random.nextInt(NODES));
          for (int call = 0; call < 3; call++) {
            world.say(random.nextInt(NODES), random.nextInt(NODES), REQUEST, _ -> {});
          }
          world.run(random.nextInt(4) * 700L);
        }
      }
      assertThat(differences).isEmpty();

      FaultHistory history = new FaultHistory(events, PEERS);
      for (TraceEvent event : events) {
        assertThat(history.after(event.id()).equals(states.get(event.id()))).isTrue();
        checkDelay(event, history);
      }
      for (InjectedFault fault : history.all(InjectedFault.class)) {
        kindsSeen.add(fault.getClass());
        int end = history.end(fault).map(TraceEvent::id).orElse(events.size());
        int start = fault.start().id();
        assertThat(history.after(start - 1).all()).doesNotContain(fault);
        assertThat(history.after(end - 1).all()).contains(fault);
        assertThat(end == events.size() || !history.after(end).all().contains(fault)).isTrue();
      }
    }

    /** On this channel, only a clog or a pause makes a message take longer than the latency. */
    private void checkDelay(TraceEvent event, FaultHistory history) {
      if (event instanceof TraceEvent.Deliver || event instanceof TraceEvent.DeliverReply) {
        TraceEvent send = events.get(event.send());
        boolean isLate = event.t() - send.t() > Latency.DEFAULT_MICROS;
        if (isLate && !resumeTimes.containsKey(event.peer())) {
          assertThat(history.wasHeldBack(send, event)).as("%s", event).isTrue();
          heldBackMessages++;
        } else if (!isLate && event.t() > send.t() && history.wasHeldBack(send, event)) {
          // It may have reached the link at the very instant at which that opened.
          assertThat(history.after(send.id()).equals(history.after(event.id()))).isFalse();
        }
      }
    }

    private void changeFaults(int node, int other) {
      switch (random.nextInt(12)) {
        case 0 -> world.partition(randomGroups());
        case 1 -> world.cut(node, other);
        case 2, 3 -> world.clog(node, other);
        case 4 -> world.unclog(node, other);
        case 5 -> world.deaf(node, random.nextBoolean());
        case 6 -> world.heal();
        case 7 -> world.kill(node);
        case 8 -> world.crash(node, 0);
        case 9, 10 -> world.restart(node);
        default -> pause(node % 2);
      }
    }

    private void pause(int node) {
      long micros = 1L + random.nextInt(5_000);
      if (!world.isDead(node) && !world.isPaused(node)) {
        resumeTimes.put(node, world.now() + micros);
      }
      world.pause(node, micros);
    }

    /** Up to three groups, which omit some servers and clients. */
    private String randomGroups() {
      List<StringJoiner> groups =
          List.of(new StringJoiner(" "), new StringJoiner(" "), new StringJoiner(" "));
      int used = 1 + random.nextInt(groups.size());
      for (int node = 0; node < NODES; node++) {
        if (random.nextInt(5) > 0) {
          groups.get(random.nextInt(used)).add(String.valueOf(node));
        }
      }
      return String.join(" | ", groups.stream().map(StringJoiner::toString).toList());
    }

    private void observe(TraceEvent event) {
      events.add(event);
      model = model.after(event);
      states.add(model);
      // The simulator records a crash or restart just before it applies it.
      if (!(event instanceof TraceEvent.Kill || event instanceof TraceEvent.Restart)) {
        for (int node = 0; node < NODES; node++) {
          compareNode(node, event);
        }
      }
    }

    private void compareNode(int node, TraceEvent event) {
      compare("down", node, model.isDown(node), world.isDead(node), event);
      if (!resumeTimes.containsValue(world.now())) {
        boolean isPaused =
            model.all().stream()
                .anyMatch(
                    fault -> fault instanceof InjectedFault.Pause && fault.start().peer() == node);
        compare("paused", node, isPaused, world.isPaused(node), event);
        compare("majority", node, model.reachesMajority(node), world.reachesMajority(node), event);
      }
      for (int to = 0; to < NODES; to++) {
        for (boolean isRequest : new boolean[] {true, false}) {
          Message message = Message.of(!isRequest, node, to, REQUEST);
          boolean isCut = world.network.isCut(message);
          compare("cut", node, model.drops(node, to, isRequest), isCut, event);
          compare(
              "blocked",
              node,
              model.networkObstacle(node, to, isRequest).isPresent(),
              isCut || world.network.isClogged(message),
              event);
        }
      }
    }

    private void compare(String fact, int node, boolean derived, boolean real, TraceEvent event) {
      if (derived != real) {
        differences.add("%s is %s for node %d after %s".formatted(fact, real, node, event));
      }
    }
  }
}
