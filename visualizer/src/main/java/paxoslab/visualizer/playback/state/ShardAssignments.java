package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import paxoslab.lab.Lab;
import paxoslab.lab.Parts;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.Brief;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/**
 * The groups to which a sharded service assigns its shards over time, as the servers' messages
 * state them. The groups may hand the shards over much later.
 */
public final class ShardAssignments {
  private final List<Assignment> all = new ArrayList<>();

  /**
   * An assignment, from the event at which a server first sends it.
   *
   * @param name the lab's label for it, such as {@code configuration 2}
   * @param owners the name of each shard's group
   * @param changed the shards whose group differs from the assignment before
   */
  public record Assignment(int event, String name, List<String> owners, List<Integer> changed) {
    /** False for a number that is no shard's, which a buggy server may send. */
    public boolean gives(int shard, String group) {
      return shard >= 0 && shard < owners.size() && owners.get(shard).equals(group);
    }

    /** The groups that get further shards. */
    public List<String> receivers() {
      return changed.stream().map(owners::get).distinct().sorted().toList();
    }
  }

  public static ShardAssignments of(Timeline run) {
    return run.cached(ShardAssignments.class, () -> new ShardAssignments(run));
  }

  private ShardAssignments(Timeline run) {
    Parts parts = run.lab().flatMap(Lab::parts).orElseThrow();
    Map<String, String> templates = new HashMap<>();
    parts.assignments().forEach((type, template) -> templates.put(type.getSimpleName(), template));
    List<String> owners = Collections.nCopies(parts.count(), parts.owner());
    Set<Value.Struct> seen = new HashSet<>();
    for (int event = 0; event < run.size() && !templates.isEmpty(); event++) {
      if (run.isClient(run.lane(event))) {
        continue;
      }
      for (Value.Struct record :
          Records.findNested(Records.body(run.carries(event)), Value.Struct.class).toList()) {
        String template = templates.get(record.simpleName());
        // A late or repeated reply states an old assignment again.
        if (template != null && seen.add(record) && !isInitial(record, template, parts, seen)) {
          owners = add(event, record, ownersIn(record, template), owners);
        }
      }
    }
  }

  private static boolean isInitial(
      Value.Struct record, String template, Parts parts, Set<Value.Struct> seen) {
    return seen.size() == 1 && ownersIn(record, template).stream().allMatch(parts.owner()::equals);
  }

  private static List<String> ownersIn(Value.Struct record, String template) {
    return RecordLabels.values(template, record).stream()
        .map(owner -> RecordLabels.PLACEHOLDER.matcher(template).replaceFirst(Brief.of(owner)))
        .toList();
  }

  /** Returns the owners from now on. A buggy server's list may have any length. */
  private List<String> add(int event, Value.Struct record, List<String> next, List<String> before) {
    if (next.size() != before.size() || next.equals(before)) {
      return before;
    }
    List<Integer> changed =
        IntStream.range(0, next.size())
            .filter(shard -> !next.get(shard).equals(before.get(shard)))
            .boxed()
            .toList();
    all.add(
        new Assignment(
            event, RecordLabels.label(record).orElse("a new assignment"), next, changed));
    return next;
  }

  /** The assignments that differ from the one before, in time order. */
  public List<Assignment> all() {
    return all;
  }

  /** The latest one up to an event; empty while the initial one holds. */
  public Optional<Assignment> at(int event) {
    return all.reversed().stream().filter(assignment -> assignment.event() <= event).findFirst();
  }
}
