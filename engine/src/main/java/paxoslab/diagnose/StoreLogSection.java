package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.check.store.StoreOperationIndex;
import paxoslab.history.ClientOperation;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * The section "Log" of a report on part B's store: how far each server in the evidence has come,
 * and the values of the instances that matter.
 */
final class StoreLogSection {
  private static final int MAX_SERVERS = 3;

  private final Finding finding;
  private final List<TraceEvent> evidence;
  private final List<ClientOperation> involved;
  private final StoreOperationIndex store;
  private final TraceIndex index;
  private final int endEvent;

  /** A long report asks for its text several times, and each log reads the whole run. */
  private final Map<Integer, ServerLog> logByServer = new HashMap<>();

  /**
   * Describes the logs before {@code endEvent}.
   *
   * @param involved the clients' operations in the evidence
   */
  StoreLogSection(
      Finding finding,
      List<TraceEvent> evidence,
      List<ClientOperation> involved,
      StoreOperationIndex store,
      TraceIndex index,
      int endEvent) {
    this.finding = finding;
    this.evidence = evidence;
    this.involved = involved;
    this.store = store;
    this.index = index;
    this.endEvent = endEvent;
  }

  String text(Set<Block.Cut> cuts) {
    List<Integer> servers = shownServers(cuts);
    String summaries =
        servers.stream()
            .map(server -> index.name(server) + " " + logOf(server).describe())
            .collect(Collectors.joining("\n"));
    return Block.paragraph("Log", summaries) + Block.rows(rows(shownInstances(servers)));
  }

  private ServerLog logOf(int server) {
    return logByServer.computeIfAbsent(server, _ -> ServerLog.of(server, index, endEvent));
  }

  private List<Integer> shownServers(Set<Block.Cut> cuts) {
    Set<Integer> servers = new TreeSet<>(List.of(finding.peer()));
    evidence.forEach(event -> servers.add(event.peer()));
    if (evidence.isEmpty()) {
      involved.forEach(operation -> operation.sends().forEach(send -> servers.add(send.to())));
    }
    servers.removeIf(node -> node < 0 || node >= index.servers());
    if (cuts.contains(Block.Cut.OTHER_SERVERS_LOGS) && servers.contains(finding.peer())) {
      return List.of(finding.peer());
    }
    return servers.stream().limit(MAX_SERVERS).toList();
  }

  /** The instances that matter; if there is room also those between them, or else the latest. */
  private List<Integer> shownInstances(List<Integer> servers) {
    NavigableMap<Integer, StatusIs> decisions = store.decisions();
    Set<Integer> instances = instancesThatMatter(servers);
    instances.retainAll(decisions.keySet());
    if (instances.isEmpty()) {
      instances.addAll(decisions.descendingKeySet());
    } else {
      Set<Integer> between =
          decisions
              .subMap(Collections.min(instances), true, Collections.max(instances), true)
              .descendingKeySet();
      if (between.size() <= Block.MOST_HISTORY) {
        instances.addAll(between);
      }
    }
    return instances.stream().limit(Block.MOST_HISTORY).sorted().toList();
  }

  /** The most important come first. */
  private Set<Integer> instancesThatMatter(List<Integer> servers) {
    Set<Integer> instances = new LinkedHashSet<>();
    involved.forEach(operation -> chosenIn(operation).limit(2).forEach(instances::add));
    for (TraceEvent event : evidence) {
      if (event instanceof StatusIs decision && decision.isChosen()) {
        instances.add(decision.seq());
      } else if (event instanceof TraceEvent.PeerCall call) {
        instances.add(call.seq());
      }
    }
    servers.stream().map(server -> logOf(server).firstNotDone()).sorted().forEach(instances::add);
    return instances;
  }

  private Stream<Integer> chosenIn(ClientOperation operation) {
    return store.decisionsOf(operation).stream().map(StatusIs::seq);
  }

  private List<String> rows(List<Integer> instances) {
    Set<Integer> repeats =
        involved.stream()
            .flatMap(operation -> chosenIn(operation).skip(1))
            .collect(Collectors.toSet());
    List<Value> values = instances.stream().map(this::chosenValue).toList();
    List<String> rows = new ArrayList<>();
    for (int seq : instances) {
      Value value = chosenValue(seq);
      String text = Brief.withoutFieldNames(value);
      List<Value> lookalikes =
          values.stream().filter(other -> Brief.withoutFieldNames(other).equals(text)).toList();
      rows.add(
          "instance %-3d %s%s%s"
              .formatted(
                  seq,
                  text,
                  Brief.difference(value, lookalikes),
                  repeats.contains(seq) ? " again" : ""));
    }
    return rows;
  }

  private Value chosenValue(int seq) {
    return Objects.requireNonNull(Objects.requireNonNull(store.decisions().get(seq)).value());
  }
}
