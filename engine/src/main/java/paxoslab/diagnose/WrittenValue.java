package paxoslab.diagnose;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.DiskOp;
import paxoslab.util.Phrases;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** Formats the record in a disk write. For a long record, it shows only the changed fields. */
final class WrittenValue {
  /** The longest record that is shown in full: one line of a report. */
  private static final int MAX_FULL_LENGTH = 80;

  private WrittenValue() {}

  static String format(Disk write, Value.Struct written, RunIndex run) {
    String whole = Brief.allParts(written);
    Value.Struct before =
        whole.length() <= MAX_FULL_LENGTH ? null : previousRecord(write, written, run).orElse(null);
    if (before == null || before.equals(written)) {
      return whole;
    }
    List<Value.Field> changed =
        written.fields().stream().filter(field -> !before.fields().contains(field)).toList();
    return changed.stream()
            .map(field -> describeChange(field, before))
            .collect(Collectors.joining(", "))
        + (changed.size() < written.fields().size() ? " (the rest is unchanged)" : "");
  }

  /** Returns the record that a write replaces; empty also after a deletion or a lost write. */
  private static Optional<Value.Struct> previousRecord(
      Disk write, Value.Struct written, RunIndex run) {
    return run.eventsBefore(write.id(), Disk.class)
        .filter(other -> other.peer() == write.peer() && Objects.equals(other.name(), write.name()))
        .reduce((_, later) -> later)
        .filter(last -> last.op() == DiskOp.WRITE && write.op() == DiskOp.WRITE)
        .map(Disk::value)
        .filter(Value.Struct.class::isInstance)
        .map(Value.Struct.class::cast)
        .filter(old -> old.type().equals(written.type()));
  }

  /** Formats a changed field. For a list of records, omits the unchanged prefix. */
  private static String describeChange(Value.Field field, Value.Struct before) {
    Value old =
        before.fields().stream()
            .filter(oldField -> oldField.name().equals(field.name()))
            .map(Value.Field::value)
            .findFirst()
            .orElse(null);
    if (!(field.value() instanceof Value.Sequence list && old instanceof Value.Sequence oldList)) {
      return text(field);
    }
    List<Value> items = list.items();
    int commonPrefix = 0;
    while (commonPrefix < Math.min(items.size(), oldList.items().size())
        && items.get(commonPrefix) instanceof Value.Struct
        && items.get(commonPrefix).equals(oldList.items().get(commonPrefix))) {
      commonPrefix++;
    }
    if (commonPrefix == 0) {
      return text(field);
    }
    Value rest = new Value.Sequence(items.subList(commonPrefix, items.size()));
    return commonPrefix == items.size()
        ? field.name() + " cut to " + Phrases.count(commonPrefix, "item")
        : text(
            new Value.Field(
                "%s with %s, then"
                    .formatted(field.name(), Phrases.count(commonPrefix, "unchanged item")),
                rest));
  }

  private static String text(Value.Field field) {
    return Brief.allParts(new Value.Struct("", List.of(field)));
  }
}
