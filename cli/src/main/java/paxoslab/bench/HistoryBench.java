package paxoslab.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import paxoslab.history.History;
import paxoslab.history.HistoryVerdict;
import paxoslab.history.KeyValueStore;
import paxoslab.history.KeyValueStore.Op;
import paxoslab.history.Linearizability;
import paxoslab.history.Operation;

/** Measures the speed of the linearizability checker. */
public final class HistoryBench {
  private static final int OPERATIONS = 100_000;
  private static final int KEYS = 100;
  private static final int CLIENTS = 500;
  private static final int MAX_DURATION_MICROS = 20_000;
  private static final int WARM_UPS = 20;
  private static final int RUNS = 5;

  public List<Figure> measure() {
    History history = generateHistory();
    for (int i = 0; i < WARM_UPS; i++) {
      requireLinearizable(history);
    }
    System.gc();
    Stopwatch watch = new Stopwatch();
    for (int i = 0; i < RUNS; i++) {
      requireLinearizable(history);
    }
    double perSecond = RUNS * OPERATIONS / watch.cpuSeconds();
    String label =
        "100,000 operations over 100 keys, some five at once on a key, found linearizable";
    return List.of(watch.figure(label, perSecond, "a CPU second", "in 0.10 CPU-s"));
  }

  private static void requireLinearizable(History history) {
    HistoryVerdict verdict = Linearizability.check(history);
    if (verdict.outcome() != HistoryVerdict.Outcome.LINEARIZABLE) {
      throw new IllegalStateException("a linearizable history was found " + verdict.outcome());
    }
  }

  /** An operation and when it takes effect. */
  private record PlannedOperation(
      int client,
      Op op,
      String key,
      String value,
      long invoked,
      long completed,
      double effectTime) {}

  /** Half of the operations are gets, a quarter puts, a quarter appends; all values are unique. */
  private static History generateHistory() {
    Random random = new Random(1);
    List<PlannedOperation> planned = new ArrayList<>();
    for (int client = 0; client < CLIENTS; client++) {
      long now = random.nextInt(MAX_DURATION_MICROS);
      for (int i = 0; i < OPERATIONS / CLIENTS; i++) {
        Op op =
            switch (random.nextInt(4)) {
              case 0, 1 -> Op.GET;
              case 2 -> Op.PUT;
              default -> Op.APPEND;
            };
        long end = now + 1 + random.nextInt(MAX_DURATION_MICROS);
        double effectTime = now + random.nextDouble() * (end - now);
        String key = "key " + random.nextInt(KEYS);
        String value = client + "." + i + " ";
        planned.add(new PlannedOperation(client, op, key, value, now, end, effectTime));
        now = end;
      }
    }
    planned.sort(Comparator.comparingDouble(PlannedOperation::effectTime));
    return new History(KeyValueStore.MODEL, executeInOrder(planned));
  }

  private static List<Operation> executeInOrder(List<PlannedOperation> planned) {
    Map<String, String> store = new HashMap<>();
    List<Operation> result = new ArrayList<>();
    for (PlannedOperation operation : planned) {
      String current = store.getOrDefault(operation.key, "");
      String text = operation.op == Op.GET ? current : operation.value;
      if (operation.op != Op.GET) {
        store.put(operation.key, operation.op == Op.PUT ? text : current + text);
      }
      result.add(
          KeyValueStore.operation(
              operation.client,
              operation.op,
              operation.key,
              text,
              operation.invoked,
              operation.completed));
    }
    return result;
  }
}
