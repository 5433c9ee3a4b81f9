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
  private static final int LONGEST_MICROS = 20_000;
  private static final int WARM_UPS = 20;
  private static final int RUNS = 5;

  public List<Figure> measure() {
    History history = history();
    for (int i = 0; i < WARM_UPS; i++) {
      requireLinearizable(history);
    }
    System.gc();
    Stopwatch watch = new Stopwatch();
    for (int i = 0; i < RUNS; i++) {
      requireLinearizable(history);
    }
    double perSecond = RUNS * OPERATIONS / watch.cpuSeconds();
    String what =
        "100,000 operations over 100 keys, some five at once on a key, found linearizable";
    return List.of(watch.figure(what, perSecond, "a CPU second", "in 0.10 CPU-s"));
  }

  private static void requireLinearizable(History history) {
    HistoryVerdict verdict = Linearizability.check(history);
    if (verdict.outcome() != HistoryVerdict.Outcome.LINEARIZABLE) {
      throw new IllegalStateException("a linearizable history was found " + verdict.outcome());
    }
  }

  /** An operation and when it takes effect. */
  private record Timed(
      int client, Op op, String key, String value, long invoked, long completed, double moment) {}

  /** Half of the operations are gets, a quarter puts, a quarter appends; all values are unique. */
  private static History history() {
    Random random = new Random(1);
    List<Timed> asked = new ArrayList<>();
    for (int client = 0; client < CLIENTS; client++) {
      long now = random.nextInt(LONGEST_MICROS);
      for (int i = 0; i < OPERATIONS / CLIENTS; i++) {
        Op op =
            switch (random.nextInt(4)) {
              case 0, 1 -> Op.GET;
              case 2 -> Op.PUT;
              default -> Op.APPEND;
            };
        long end = now + 1 + random.nextInt(LONGEST_MICROS);
        double moment = now + random.nextDouble() * (end - now);
        String key = "key " + random.nextInt(KEYS);
        String value = client + "." + i + " ";
        asked.add(new Timed(client, op, key, value, now, end, moment));
        now = end;
      }
    }
    asked.sort(Comparator.comparingDouble(Timed::moment));
    return new History(KeyValueStore.MODEL, answered(asked));
  }

  private static List<Operation> answered(List<Timed> asked) {
    Map<String, String> store = new HashMap<>();
    List<Operation> result = new ArrayList<>();
    for (Timed o : asked) {
      String now = store.getOrDefault(o.key, "");
      String text = o.op == Op.GET ? now : o.value;
      if (o.op != Op.GET) {
        store.put(o.key, o.op == Op.PUT ? text : now + text);
      }
      result.add(KeyValueStore.operation(o.client, o.op, o.key, text, o.invoked, o.completed));
    }
    return result;
  }
}
