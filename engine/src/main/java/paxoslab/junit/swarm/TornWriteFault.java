package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;

/**
 * A fault of a swarm test that crashes a server between two writes of one handler, so that its disk
 * keeps only the first. Beforehand it lets the server fall behind and cuts off the leader, because
 * a server writes the most while it catches up.
 */
record TornWriteFault(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
  private static final int OPERATIONS_MICROS = 300_000;
  private static final int RECOVERY_MICROS = 1_500_000;

  void run(SwarmRandom random) {
    List<Integer> group = faults.pickTarget(random);
    network.settle();
    int leader = faults.busiest(group);
    int server = SwarmFaults.pickOther(leader, group, random.fork());
    faults.isolateAlone(server);
    workload.compete(random.fork());
    network.runUntil(workload::isIdle, OPERATIONS_MICROS);
    faults.isolateAlone(leader);
    if (workload.clients().isEmpty()) {
      // Paxos peers write only while somebody proposes.
      workload.compete(random.fork());
    }
    SecondWriteSearch search = new SecondWriteSearch(server, random.fork());
    network.runUntil(search::findsSecondWrite, RECOVERY_MICROS);
    if (search.secondWrite != null) {
      faults.crash(server, search.unsynced.indexOf(search.secondWrite));
      faults.restart(List.of(server));
      // Usually restart the others, and isolate one, so that they are less likely to repair the
      // damage before it shows.
      faults.crashAndRestart(random.onceIn(3) ? List.of() : SwarmFaults.allExcept(server, group));
      faults.isolateAlone(SwarmFaults.pickOther(server, group, random.fork()));
      network.run(RECOVERY_MICROS);
    }
  }

  /**
   * Tracks one server's unsynced writes, and picks a future write that follows another in the same
   * handler.
   */
  private final class SecondWriteSearch {
    private final int server;
    private final SwarmRandom random;
    private final List<Disk> unsynced = new ArrayList<>();
    private final int firstEligibleEvent = network.events().size();
    private int nextEvent;
    private @Nullable Disk latestWrite;
    private int latestSynced = TraceEvent.NONE;
    private @Nullable Disk secondWrite;

    SecondWriteSearch(int server, SwarmRandom random) {
      this.server = server;
      this.random = random;
    }

    boolean findsSecondWrite() {
      List<TraceEvent> events = network.events();
      for (; nextEvent < events.size(); nextEvent++) {
        if (events.get(nextEvent) instanceof Disk event && event.peer() == server) {
          observe(event);
        } else if (events.get(nextEvent) instanceof TraceEvent.Kill kill && kill.peer() == server) {
          unsynced.clear();
        }
      }
      return secondWrite != null;
    }

    private void observe(Disk event) {
      if (event.op() == DiskOp.SYNCED) {
        latestSynced = event.id();
        unsynced.removeIf(write -> write.id() < event.cause());
      } else if (event.op() == DiskOp.WRITE || event.op() == DiskOp.DELETE) {
        if (secondWrite == null
            && event.id() >= firstEligibleEvent
            && isSecondWriteOfHandler(event)
            && !random.onceIn(4)) {
          secondWrite = event;
        }
        latestWrite = event;
        unsynced.add(event);
      }
    }

    /** The handler may have synced between the two writes. */
    private boolean isSecondWriteOfHandler(Disk write) {
      return latestWrite != null
          && !Objects.equals(latestWrite.name(), write.name())
          && (write.cause() == latestWrite.cause() || write.cause() == latestSynced);
    }
  }
}
