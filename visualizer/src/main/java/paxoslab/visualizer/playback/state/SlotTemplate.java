package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;
import paxoslab.lab.LabelTemplates;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/**
 * A lab's declaration of how a message carries the slots of a Multi-Paxos log, such as {@code log
 * {command} at {slot} in {ballot}}. Each placeholder in braces names a field of the message, or a
 * field of each item in a list, as in {@code {entries.slot}}. {@link LabelTemplates#SLOTS} defines
 * the syntax.
 *
 * @param logName the lab's word for the log
 * @param values the placeholder for the values
 * @param isConsecutive true if the template says "from" instead of "at", so that it gives only the
 *     first slot's number
 * @param numbers the placeholder for the slot numbers
 * @param ballots the placeholder for the ballots; null if there is none
 * @param isChosen true if the message announces chosen values, rather than proposing them
 */
record SlotTemplate(
    String logName,
    String values,
    boolean isConsecutive,
    String numbers,
    @Nullable String ballots,
    boolean isChosen) {

  /** A value for one slot. Slots are numbered from 1, and the ballot is -1 if it is unknown. */
  record Slot(int number, Value value, int ballot, boolean chosen) {}

  /** Parses a declaration; empty if it isn't about slots. */
  static Optional<SlotTemplate> parse(String declaration) {
    Matcher parts = LabelTemplates.SLOTS.matcher(declaration);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new SlotTemplate(
            parts.group(1),
            parts.group(2),
            parts.group(3).equals("from"),
            parts.group(4),
            parts.group(5),
            parts.group(6) != null));
  }

  /** True if the message has a list of proposals, each with its own ballot. */
  boolean hasBallotPerItem() {
    return ballots != null && ballots.contains(".");
  }

  /** Extracts the slots from a record, skipping those whose numbers are out of range. */
  List<Slot> slotsIn(Value.Struct record, int maxNumber) {
    List<Integer> slotNumbers = integers(numbers, record);
    List<Integer> slotBallots = ballots == null ? List.of() : integers(ballots, record);
    List<Value> slotValues = RecordLabels.values(values, record);
    if (slotNumbers.isEmpty()) {
      return List.of();
    }
    if (!isConsecutive && slotNumbers.size() == 1 && slotValues.size() > 1) {
      // Several values for a single slot are one batch.
      slotValues = List.of(new Value.Sequence(slotValues));
    }
    int count = isConsecutive ? slotValues.size() : Math.min(slotValues.size(), slotNumbers.size());
    List<Slot> slots = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int number = isConsecutive ? slotNumbers.getFirst() + i : slotNumbers.get(i);
      // A single ballot applies to all values.
      int ballot =
          slotBallots.isEmpty() ? -1 : slotBallots.get(Math.min(i, slotBallots.size() - 1));
      if (number >= 1 && number <= maxNumber) {
        slots.add(new Slot(number, slotValues.get(i), ballot, isChosen));
      }
    }
    return slots;
  }

  /** The values of a placeholder, with -1 for each that isn't a number. */
  private static List<Integer> integers(String placeholder, Value.Struct record) {
    return RecordLabels.values(placeholder, record).stream()
        .map(value -> value instanceof Value.Scalar(Number number) ? number.intValue() : -1)
        .toList();
  }
}
