package paxoslab.correct;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import paxoslab.faults.FaultFile;
import paxoslab.faults.FaultFile.Edit;
import paxoslab.faults.FaultTrial;
import paxoslab.graded.BuiltInLabs;
import paxoslab.rules.Severity;
import paxoslab.solution.Solution;
import paxoslab.solution.Sources;
import paxoslab.store.Assignment;

/**
 * How a generated client retries. It replaces the pause and the choice of server in a lab's
 * reference client.
 *
 * @param firstMillis the pause after the first failure; it doubles up to {@code longestMillis}
 * @param jitter whether each pause is shortened by a random part, of at most half
 */
record ClientStyle(int firstMillis, int longestMillis, boolean jitter, Order order) {
  /** The next server after a failure, as an expression of the current one and their number. */
  enum Order {
    FORWARD("(current + 1) % count"),
    BACKWARD("(current + count - 1) % count"),
    RANDOM("env.random().nextInt(count)");
    private final String next;

    Order(String next) {
      this.next = next;
    }
  }

  private static final List<Integer> FIRST_PAUSES = List.of(1, 5, 10, 20, 30, 75, 100, 150);
  private static final int LONGEST_BACKOFF = 2_000;

  /** Their handouts say to try servers in turn, because only one server leads. */
  private static final Set<String> IN_TURN = Set.of("raft", "snapshots", "multipaxos");

  static ClientStyle seeded(String lab, int seed) {
    SplittableRandom random = new SplittableRandom(31L * seed + lab.hashCode());
    int first = FIRST_PAUSES.get(random.nextInt(FIRST_PAUSES.size()));
    Order order = Order.values()[seed % Order.values().length];
    boolean backsOff = seed % 2 == 0 && !(order == Order.RANDOM && IN_TURN.contains(lab));
    return new ClientStyle(first, backsOff ? LONGEST_BACKOFF : first, random.nextBoolean(), order);
  }

  /** The lab's reference solution with this client. */
  Solution compile(Assignment lab) {
    Sources reference = BuiltInLabs.reference(lab);
    String file =
        reference.files().keySet().stream()
            .filter(name -> name.endsWith("Client.java"))
            .findFirst()
            .orElseThrow();
    List<Edit> edits = new ArrayList<>();
    replacements(lab.name()).forEach((find, replace) -> edits.add(new Edit(file, find, replace)));
    String field = "private final Env env;";
    edits.add(
        new Edit(
            file,
            field,
            field + members(lab.name().equals("multipaxos") ? "lastOpId" : "operations")));
    FaultFile variant = new FaultFile("generated", toString(), "", Severity.HARD, null, edits);
    return new FaultTrial(reference, List.of()).broken(variant);
  }

  private static Map<String, String> replacements(String lab) {
    return switch (lab) {
      case "B" ->
          Map.of(
              "(preferred + 1) % servers.size()",
              "next(preferred, servers.size())",
              "if (tries % servers.size() == 0) { env.sleep(BETWEEN_ROUNDS); }",
              "pause();");
      case "counter" ->
          Map.of("return reply.get().sum(); }", "return reply.get().sum(); } pause();");
      case "backup" -> Map.of("env.sleep(PAUSE);", "pause();");
      case "raft", "snapshots", "multipaxos" ->
          Map.of(
              "(leader + 1) % servers.size()",
              "next(leader, servers.size())", "env.sleep(PAUSE);", "pause();");
      case "kv" ->
          Map.of("(server + 1) % servers.size();", "next(server, servers.size()); pause();");
      case "design" ->
          Map.of(
              "++inTurn % servers.size()",
              "(inTurn = next(inTurn, servers.size()))",
              "env.sleep(Duration.ofMillis(hinted ? 0 : 50));",
              "if (!hinted) { pause(); }");
      case "shards" ->
          Map.of(
              "Config.serversOf(config.ownerOf(operation.key()), servers)",
              "round(Config.serversOf(config.ownerOf(operation.key()), servers))",
              "Config.serversOf(Config.MASTER, servers)) { Optional<ChangeReply>",
              "round(Config.serversOf(Config.MASTER, servers))) { Optional<ChangeReply>",
              "env.sleep(PAUSE);",
              "pause();");
      default -> throw new IllegalArgumentException("add the client of " + lab + " to ClientStyle");
    };
  }

  private String members(String opId) {
    return """
    private long pausedFor;
    private int millis;

    private void pause() {
      millis = pausedFor == %1$s ? Math.min(2 * millis, %3$d) : %2$d;
      pausedFor = %1$s;
      int less = %4$b ? env.random().nextInt(millis / 2 + 1) : 0;
      env.sleep(java.time.Duration.ofMillis(millis - less));
    }

    private int next(int current, int count) {
      return %5$s;
    }

    private List<String> round(List<String> group) {
      List<String> round = new java.util.ArrayList<>();
      int at = 0;
      while (round.size() < group.size()) {
        at = next(at, group.size());
        round.add(group.get(at));
      }
      return round;
    }
    """
        .formatted(opId, firstMillis, longestMillis, jitter, order.next);
  }
}
