package paxoslab.check.restart;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.trace.TraceEvent.Restart;
import paxoslab.wire.Value;

/**
 * Explains the violation of a lab's invariant by a deletion. It applies if, since its last restart,
 * the node has deleted the only disk record that held the value in question. Then the node itself
 * lost the value, and no crash is to blame.
 */
record DeletedRecordExplainer(Header header, List<TraceEvent> events, DiskHistory disks) {
  /** The violation with that deletion and its line; empty if there was none. */
  Optional<Finding> explain(Finding finding) {
    if (!finding.isDeclared()
        || finding.blamed().isPresent()
        || finding.facts().values().isEmpty()) {
      return Optional.empty();
    }
    return findDeletion(finding.peer(), finding.facts().values().getFirst())
        .filter(deletion -> finding.evidence().stream().anyMatch(id -> id < deletion.id()))
        .map(deletion -> withDeletion(finding, deletion));
  }

  private Optional<Disk> findDeletion(int node, String subject) {
    Map<String, Value> records = new HashMap<>();
    Disk deletion = null;
    for (TraceEvent event : events) {
      if (event instanceof Restart && event.peer() == node) {
        deletion = null;
      } else if (event instanceof Disk change && change.peer() == node && !disks.isLost(change)) {
        if (change.op() == DiskOp.WRITE) {
          records.put(change.name(), change.value());
        } else if (change.op() == DiskOp.DELETE) {
          Value deleted = records.remove(change.name());
          deletion =
              deleted != null && deleted.contains(new Value.Text(subject)) ? change : deletion;
        }
      }
    }
    boolean keptElsewhere = records.values().stream().anyMatch(record -> mentions(record, subject));
    return keptElsewhere ? Optional.empty() : Optional.ofNullable(deletion);
  }

  /** Also matches substrings, because a snapshot may hold the value as part of a longer string. */
  private static boolean mentions(@Nullable Value value, String subject) {
    return Stream.ofNullable(value)
        .flatMap(Value::withAllParts)
        .anyMatch(part -> part instanceof Value.Text text && text.text().contains(subject));
  }

  private Finding withDeletion(Finding finding, Disk deletion) {
    String node = header.nodes().get(deletion.peer()).name();
    return CrashWording.extend(
        finding,
        "%s had deleted the record %s from its disk".formatted(node, deletion.name()),
        List.of(new Finding.Step(deletion.id(), node + " deleted " + deletion.name(), "deletes")),
        deletion.at(),
        deletion.id());
  }
}
