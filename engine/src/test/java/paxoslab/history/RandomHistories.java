package paxoslab.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import paxoslab.history.KeyValueStore.Op;

/** Generates small histories of a correct store, and corrupts some of them. */
final class RandomHistories {
  private static final int MOST_OPERATIONS = 8;
  private static final int TIMES = 14;
  private static final List<Op> OPS = List.of(Op.values());

  private final Random random;
  private final String[] values;

  RandomHistories(long seed) {
    random = new Random(seed);
    values =
        random.nextBoolean() ? new String[] {"a", "b"} : new String[] {"a", "b", "ab", "", "c"};
  }

  /** A history of three clients and one or two keys. */
  List<Operation> next() {
    int count = 1 + random.nextInt(MOST_OPERATIONS);
    int keys = 1 + random.nextInt(2);
    List<Operation> asked = new ArrayList<>();
    long[] free = new long[3];
    for (int i = 0; i < count; i++) {
      int client = random.nextInt(3);
      long invoked = free[client] + random.nextInt(3);
      long completed = invoked + random.nextInt(TIMES / 2);
      boolean pending = random.nextInt(8) == 0;
      free[client] = pending ? invoked : completed;
      asked.add(
          KeyValueStore.operation(
              client,
              OPS.get(random.nextInt(OPS.size())),
              random.nextInt(keys) == 0 ? "x" : "y",
              values[random.nextInt(values.length)],
              invoked,
              pending ? Operation.PENDING : completed));
    }
    List<Operation> answered = answered(asked);
    return random.nextInt(3) == 0 ? answered : spoilt(answered);
  }

  /** A history of clients that all continue in the same microsecond, with random results. */
  List<Operation> crowded() {
    List<Operation> asked = new ArrayList<>();
    int clients = 2 + random.nextInt(2);
    for (int client = 0; client < clients; client++) {
      for (long time = 0; time < 2; time++) {
        int still = random.nextInt(4) == 0 ? 1 : 0;
        for (int i = 0; i <= still; i++) {
          boolean atOnce = still == 1 && i == (int) (1 - time);
          long invoked = atOnce ? 1 : time;
          long completed = atOnce ? 1 : time + 1;
          Op op = random.nextInt(6) == 0 ? Op.APPEND : OPS.get(random.nextInt(2));
          String key = random.nextBoolean() ? "x" : "y";
          asked.add(
              KeyValueStore.operation(client, op, key, "" + asked.size(), invoked, completed));
        }
      }
    }
    List<Operation> result = new ArrayList<>();
    for (Operation operation : asked) {
      List<String> written =
          asked.stream()
              .filter(o -> !BruteForce.isRead(o) && o.key().equals(operation.key()))
              .map(KeyValueStore::text)
              .toList();
      String read = written.isEmpty() ? "" : written.get(random.nextInt(written.size()));
      result.add(BruteForce.isRead(operation) ? with(operation, read) : operation);
    }
    return result;
  }

  /** Computes correct results, by letting each operation take effect at a permitted time. */
  private List<Operation> answered(List<Operation> asked) {
    double[] moments = new double[asked.size()];
    List<Integer> order = new ArrayList<>();
    for (int i = 0; i < moments.length; i++) {
      Operation operation = asked.get(i);
      long end = operation.isPending() ? TIMES * 2L : operation.completed();
      moments[i] = operation.invoked() + random.nextDouble() * (end - operation.invoked());
      order.add(i);
    }
    order.sort((a, b) -> Double.compare(moments[a], moments[b]));
    Map<String, String> store = new HashMap<>();
    Operation[] result = asked.toArray(Operation[]::new);
    for (int i : order) {
      Operation operation = asked.get(i);
      String now = store.getOrDefault(operation.key(), "");
      String text = KeyValueStore.text(operation);
      switch (operation.op()) {
        case "get" -> result[i] = with(operation, now);
        case "put" -> store.put(operation.key(), text);
        default -> store.put(operation.key(), now + text);
      }
    }
    return List.of(result);
  }

  /** Randomly changes some results or writes. */
  private List<Operation> spoilt(List<Operation> operations) {
    List<Operation> result = new ArrayList<>(operations);
    int i = random.nextInt(result.size());
    Operation operation = result.get(i);
    String value = values[random.nextInt(values.length)];
    result.set(i, with(operation, value));
    if (random.nextInt(3) == 0) {
      result.remove(random.nextInt(result.size()));
    }
    return result;
  }

  private static Operation with(Operation o, String value) {
    return KeyValueStore.operation(
        o.client(),
        Op.valueOf(o.op().toUpperCase(Locale.ROOT)),
        o.key(),
        BruteForce.isRead(o) && o.isPending() ? null : value,
        o.invoked(),
        o.completed());
  }
}
