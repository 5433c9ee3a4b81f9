package paxoslab.diagnose.resources;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToLongFunction;
import paxoslab.trace.DiskRecords;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Disk;
import paxoslab.trace.TraceEvent.MinIs;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.util.Phrases;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/** Explains a disk that holds too much by one of its records. */
public record DiskLeak(Header header, List<TraceEvent> events) {
  /**
   * Adds an example from the line whose writes take most of the disk to the violation's text.
   *
   * @param violation names the node
   * @param size how much a written value counts towards the limit
   */
  public Finding explain(Finding violation, ToLongFunction<Disk> size) {
    List<Disk> current = new ArrayList<>(new DiskRecords(events).currentWrites(violation.peer()));
    current.sort(Comparator.comparingInt(Disk::id));
    List<Disk> counted = current.stream().filter(write -> size.applyAsLong(write) > 0).toList();
    if (counted.isEmpty()) {
      return violation;
    }
    List<Disk> alike =
        Spending.largestFirst(counted, write -> String.valueOf(write.at()), size).getFirst();
    // The oldest record is the one most surely outdated, unless it is too small to matter.
    long largest = alike.stream().mapToLong(size).max().orElseThrow();
    Disk example =
        alike.stream()
            .filter(write -> 2 * size.applyAsLong(write) >= largest)
            .findFirst()
            .orElseThrow();
    NodeHistory node = new NodeHistory(header, events, violation.peer());
    String name = '"' + Brief.escaped(String.valueOf(example.name())) + '"';

    Account account = new Account();
    account.say("%s", violation.text());
    account.say("The record %s has %,d of them", name, size.applyAsLong(example));
    if (alike.size() > 1) {
      account.say(
          "The disk has %s from the same line", Phrases.count(alike.size() - 1, "more record"));
    }
    account.show(
        example, node.name + " writes " + name, "wrote " + name + ", which stays", example.at());
    MinIs min = forgetting(node, example).orElse(null);
    Disk latest = current.getLast();
    if (min != null) {
      String label = "min() rose to " + min.number();
      account.say("%s's %s at event %d", node.name, label, min.id());
      account.show(min, "%s's %s, but the record stays".formatted(node.name, label), label, null);
    } else if (latest.id() > example.id()) {
      account.show(latest, name + " is still there at this later write", "kept " + name, null);
    } else {
      node.first(Disk.class, write -> Objects.equals(write.name(), example.name()))
          .filter(write -> write.id() < example.id())
          .ifPresent(write ->
              account.show(
                  write, node.name + " first writes " + name, "first wrote " + name, null));
    }
    return account
        .applyTo(violation, violation.peer(), example.at())
        .headed(node.name + " keeps too much on its disk");
  }

  /** The size of a written value, as {@link Value#letters} counts it. */
  public static long characters(Disk write) {
    return write.value() == null ? 0 : write.value().letters();
  }

  /** The rise of {@code min()} above the first Paxos instance whose value a record contains. */
  private Optional<MinIs> forgetting(NodeHistory node, Disk write) {
    Value written = Objects.requireNonNull(write.value());
    return RunIndex.eventsOfType(events, Start.class)
        .filter(start -> written.contains(start.value()))
        .findFirst()
        .flatMap(start -> node.forgetting(start.seq()));
  }
}
