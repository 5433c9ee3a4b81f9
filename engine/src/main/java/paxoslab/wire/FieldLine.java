package paxoslab.wire;

/**
 * A line of the student's code that changes a field.
 *
 * @param removes true if it removes elements from the field, false if it stores something there
 */
public record FieldLine(Location line, boolean removes) {}
