package paxoslab.visualizer.cluster;

/**
 * A point in a run. Several events may share a virtual time, so it needs both parts.
 *
 * @param micros the virtual time
 * @param index the last event that has happened; -1 before the first
 */
public record PlaybackMoment(double micros, int index) {}
