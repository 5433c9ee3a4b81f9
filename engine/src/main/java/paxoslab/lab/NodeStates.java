package paxoslab.lab;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import paxoslab.topology.ActiveFaults;
import paxoslab.trace.DiskRecords;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.wire.Decoder;
import paxoslab.wire.Encoder;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * Tracks the state of each node that invariants can query through a {@link Moment}: whether it has
 * crashed, which records its disk holds, and which records its Paxos peer knows to be chosen. All
 * of this is derived from the events of the run so far. A node is identified by its index.
 */
final class NodeStates {
  private final String[] names;
  private final Decoder decoder;
  private final DiskRecords disks;
  private final ChosenRecords chosen;

  /** The nodes that the test controls, and that therefore don't run the student's code. */
  private final Set<Integer> scripted = new HashSet<>();

  /** The restarts of all nodes, oldest first. */
  private final List<Restart> restarts = new ArrayList<>();

  private ActiveFaults faults;

  NodeStates(Header header, Decoder decoder, List<TraceEvent> run) {
    this.names = header.nodes().stream().map(Header.Node::name).toArray(String[]::new);
    this.decoder = decoder;
    this.faults = ActiveFaults.none(header.peers());
    this.disks = new DiskRecords(run);
    this.chosen = new ChosenRecords(run);
  }

  /** Takes the run's next event into account. */
  void update(TraceEvent event) {
    if (event.at() == Location.Scripted.BY_TEST) {
      scripted.add(event.peer());
    }
    faults = faults.after(event);
    if (event instanceof Restart restart) {
      restarts.add(restart);
    }
  }

  String name(int node) {
    return names[node];
  }

  boolean isScripted(int node) {
    return scripted.contains(node);
  }

  boolean isDown(int node) {
    return faults.isDown(node);
  }

  /** Whether the node restarted strictly between the events with these ids. */
  boolean restartedBetween(int node, int afterId, int beforeId) {
    for (int i = restarts.size() - 1; i >= 0 && restarts.get(i).id() > afterId; i--) {
      if (restarts.get(i).peer() == node && restarts.get(i).id() < beforeId) {
        return true;
      }
    }
    return false;
  }

  /** Implements {@link Moment#hasOnDisk}. */
  boolean isOnDisk(int node, Record record) {
    Value wanted = Encoder.encode(record).unqualified();
    return disks.values(node).stream().anyMatch(value -> value.unqualified().contains(wanted));
  }

  /** Implements {@link Moment#onDisk}. */
  <R extends Record> List<R> recordsOnDisk(int node, Class<R> type) {
    return disks.recordsOnDisk(node, type).stream().map(decoder::toRecord).map(type::cast).toList();
  }

  /** Returns the records of a type that a write adds to its node's disk. */
  List<Object> recordsAddedBy(Disk write, Class<?> type) {
    List<Object> records = new ArrayList<>();
    for (Value.Struct record : disks.addedBy(write, type)) {
      records.add(decoder.toRecord(record));
    }
    return records;
  }

  /** Implements {@link Moment#lastChange}. */
  Optional<Disk> lastChange(int node, Class<?> type) {
    return disks.lastChange(node, type);
  }

  /** Implements {@link Moment#chosenAt}. */
  OptionalInt chosenInstance(int node, Record record) {
    return chosen.firstInstanceWith(node, Encoder.encode(record).unqualified());
  }
}
