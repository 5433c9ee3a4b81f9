package paxoslab.trace;

import java.util.List;

/**
 * Structured data about a violation ({@link Finding}), for the code that groups and draws it.
 *
 * @param key equal for violations that are one bug although their lines differ; "" if the rule, the
 *     line and the cause decide alone
 * @param nodes the nodes that it names, in ascending order; may omit the nodes of its events
 * @param values the strings and log entries that it names, its subject first
 * @param expected results that a correct service could have returned, as reports print them
 * @param fields the names of the message fields that the proof depends on
 * @param logIndex the index of the log entry that it is about; 0 if there is none
 * @param waited the microseconds after which a deadline was missed; 0 if none was
 * @param countsVotes true if the proof depends on how many servers did something
 * @param duplicate true if a lab's invariant is about a repeated operation or a reused id
 * @param anomaly what the history shows about a wrong result
 * @param tasks for a stall, what each task waits for, as reports print it; further lines are its
 *     calls
 */
public record Facts(
    String key,
    List<Integer> nodes,
    List<String> values,
    List<String> expected,
    List<String> fields,
    int logIndex,
    long waited,
    boolean countsVotes,
    boolean duplicate,
    Anomaly anomaly,
    List<String> tasks) {
  public static final Facts NONE =
      new Facts("", List.of(), List.of(), List.of(), List.of(), 0, 0, false, false);

  public Facts {
    nodes = List.copyOf(nodes);
    values = List.copyOf(values);
    expected = List.copyOf(expected);
    fields = List.copyOf(fields);
    tasks = List.copyOf(tasks);
  }

  /** The facts of a violation that is no anomaly of the history. */
  public Facts(
      String key,
      List<Integer> nodes,
      List<String> values,
      List<String> expected,
      List<String> fields,
      int logIndex,
      long waited,
      boolean countsVotes,
      boolean duplicate) {
    this(
        key,
        nodes,
        values,
        expected,
        fields,
        logIndex,
        waited,
        countsVotes,
        duplicate,
        Anomaly.NONE,
        List.of());
  }

  public Facts withKey(String id) {
    return new Facts(
        id,
        nodes,
        values,
        expected,
        fields,
        logIndex,
        waited,
        countsVotes,
        duplicate,
        anomaly,
        tasks);
  }

  public Facts withValues(List<String> named, List<String> right) {
    return new Facts(
        key, nodes, named, right, fields, logIndex, waited, countsVotes, duplicate, anomaly, tasks);
  }

  public Facts withFields(List<String> names) {
    return new Facts(
        key,
        nodes,
        values,
        expected,
        names,
        logIndex,
        waited,
        countsVotes,
        duplicate,
        anomaly,
        tasks);
  }

  public Facts withWaited(long micros) {
    return new Facts(
        key,
        nodes,
        values,
        expected,
        fields,
        logIndex,
        micros,
        countsVotes,
        duplicate,
        anomaly,
        tasks);
  }

  public Facts withAnomaly(Anomaly named) {
    return new Facts(
        key,
        nodes,
        values,
        expected,
        fields,
        logIndex,
        waited,
        countsVotes,
        duplicate,
        named,
        tasks);
  }

  public Facts withTasks(List<String> described) {
    return new Facts(
        key,
        nodes,
        values,
        expected,
        fields,
        logIndex,
        waited,
        countsVotes,
        duplicate,
        anomaly,
        described);
  }
}
