package paxoslab.junit.swarm;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;

/**
 * Crashes a server between two writes of one handler, so that its disk keeps only the first. The
 * server has fallen behind and its leader has failed, because catching up takes the most writes.
 */
final class TornWrites {
  private static final int OPERATIONS_MICROS = 300_000;
  private static final int RECOVERY_MICROS = 1_500_000;

  private final SwarmNetwork network;
  private final SwarmFaults faults;
  private final SwarmWorkload workload;

  TornWrites(SwarmNetwork network, SwarmFaults faults, SwarmWorkload workload) {
    this.network = network;
    this.faults = faults;
    this.workload = workload;
  }

  void play(SwarmRandom random) {
    List<Integer> group = faults.target(random);
    network.settle();
    int leader = faults.busiest(group);
    int server = SwarmFaults.other(leader, group, random.fork());
    faults.isolateAlone(server);
    workload.compete(random.fork());
    network.runUntil(workload::isIdle, OPERATIONS_MICROS);
    faults.isolateAlone(leader);
    if (workload.clients().isEmpty()) {
      // Paxos peers write only while somebody proposes.
      workload.compete(random.fork());
    }
    Search search = new Search(server, random.fork());
    network.runUntil(search::findsSecondWrite, RECOVERY_MICROS);
    if (search.second != null) {
      faults.crash(server, search.unsynced.indexOf(search.second));
      faults.restart(List.of(server));
      // The others' memory, or the server from which it was copying, would repair the damage.
      faults.crashAndRestart(random.onceIn(3) ? List.of() : SwarmFaults.others(server, group));
      faults.isolateAlone(SwarmFaults.other(server, group, random.fork()));
      network.run(RECOVERY_MICROS);
    }
  }

  /** Follows one server's disk through the run, and picks a write that comes from now on. */
  private final class Search {
    private final int server;
    private final SwarmRandom random;
    private final List<Disk> unsynced = new ArrayList<>();
    private final int start = network.events().size();
    private int read;
    private @Nullable Disk latestWrite;
    private int latestSynced = TraceEvent.NONE;
    private @Nullable Disk second;

    Search(int server, SwarmRandom random) {
      this.server = server;
      this.random = random;
    }

    boolean findsSecondWrite() {
      List<TraceEvent> events = network.events();
      for (; read < events.size(); read++) {
        if (events.get(read) instanceof Disk event && event.peer() == server) {
          observe(event);
        } else if (events.get(read) instanceof TraceEvent.Kill kill && kill.peer() == server) {
          unsynced.clear();
        }
      }
      return second != null;
    }

    private void observe(Disk event) {
      if (event.op() == DiskOp.SYNCED) {
        latestSynced = event.id();
        unsynced.removeIf(write -> write.id() < event.cause());
      } else if (event.op() == DiskOp.WRITE || event.op() == DiskOp.DELETE) {
        if (second == null && event.id() >= start && isSecond(event) && !random.onceIn(4)) {
          second = event;
        }
        latestWrite = event;
        unsynced.add(event);
      }
    }

    /** The handler may have synced between the two writes. */
    private boolean isSecond(Disk write) {
      return latestWrite != null
          && !Objects.equals(latestWrite.name(), write.name())
          && (write.cause() == latestWrite.cause() || write.cause() == latestSynced);
    }
  }
}
