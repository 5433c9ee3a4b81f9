package paxoslab.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds an operation whose repeated execution would explain a wrong result.
 *
 * <p>The candidates are operations that the servers had a chance to execute more than once. To test
 * a candidate, this class adds copies of it to the history, and checks whether the history becomes
 * linearizable. {@link RepeatedExecutionReport} describes the operation that is found.
 *
 * @param wrongOperation the operation that returned the wrong result
 */
record RepeatedExecutionSearch(WrongResultDiagnosis diagnosis, ClientOperation wrongOperation) {
  /** The most additional executions of one operation that are considered. */
  private static final int MAX_REPEATS = 20;

  /** Returns an operation whose repetition explains the result, alone or with other repetitions. */
  Optional<ClientOperation> findRepeatedOperation() {
    Map<ClientOperation, Integer> repeatCounts = diagnosis.repeatCandidates(wrongOperation);
    for (Map.Entry<ClientOperation, Integer> candidate : repeatCounts.entrySet()) {
      if (isLinearizableWith(Map.ofEntries(candidate))) {
        return Optional.of(candidate.getKey());
      }
    }
    if (repeatCounts.size() < 2 || !isLinearizableWith(repeatCounts)) {
      return Optional.empty();
    }
    Set<ClientOperation> necessary = necessaryRepeats(repeatCounts);
    if (diagnosis.isDiagnosisBudgetSpent()) {
      return Optional.empty(); // Some operations may remain only because they couldn't be tested.
    }
    return Optional.of(necessary.iterator().next());
  }

  /** Removes, one at a time, each candidate without which the history stays linearizable. */
  private Set<ClientOperation> necessaryRepeats(Map<ClientOperation, Integer> repeatCounts) {
    Map<ClientOperation, Integer> remaining = new LinkedHashMap<>(repeatCounts);
    for (Map.Entry<ClientOperation, Integer> candidate : repeatCounts.entrySet()) {
      remaining.remove(candidate.getKey());
      if (!isLinearizableWith(remaining)) {
        remaining.put(candidate.getKey(), candidate.getValue());
      }
    }
    return remaining.keySet();
  }

  /** True if all results are correct when each operation may be repeated up to its count. */
  private boolean isLinearizableWith(Map<ClientOperation, Integer> repeatCounts) {
    List<Operation> history = new ArrayList<>(diagnosis.history.upTo(wrongOperation));
    // Each copy is a pending operation of a new client, so it may take effect late or never.
    int unusedClient = diagnosis.history.header.nodes().size();
    for (Map.Entry<ClientOperation, Integer> repeat : repeatCounts.entrySet()) {
      Operation original = diagnosis.history.entry(repeat.getKey(), wrongOperation.result().id());
      for (int i = 0; i < Math.min(repeat.getValue(), MAX_REPEATS); i++) {
        history.add(original.asRepeatBy(unusedClient++));
      }
    }
    return diagnosis.isLinearizable(history);
  }
}
