package paxoslab.history;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.ViolatedRule;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Location;
import paxoslab.wire.Value;

/**
 * The operations of a run's clients, as a {@link History} that can be checked against the service's
 * {@link Model}. A {@link ClientOperation} holds an operation's events in the trace, and an {@link
 * Operation} is its entry in the history.
 */
public final class ClientHistory {
  /** Converts an operation for a service's model. */
  public interface EntryMaker {
    /** The entry as of this event; it is pending if the operation completed later. */
    Operation entry(ClientOperation operation, int event);
  }

  /** The outcome of {@link #check}. */
  public sealed interface Verdict {}

  /** Some order of the operations explains all results. */
  public record Linearizable() implements Verdict {}

  /** The search reached its limits. */
  public record Undecided(String key, String reason) implements Verdict {}

  /**
   * No order explains the result of the <em>wrong operation</em>.
   *
   * @param proof a small set of operations, including the wrong one, that has no valid order
   * @param basis the operations that determine the correct result
   */
  public record WrongResult(
      ClientOperation operation,
      List<ClientOperation> proof,
      List<ClientOperation> basis,
      KeyVerdict.NotLinearizable details)
      implements Verdict {}

  final Header header;
  final Model model;

  /** The limits of the searches that decide whether the run is linearizable. */
  final SearchLimits limits;

  private final ClientLog log;
  private final EntryMaker entries;

  /**
   * Creates the history of one run.
   *
   * @param run an index to which the caller adds each event just before {@link #add}
   */
  public ClientHistory(
      Header header, RunIndex run, Model model, EntryMaker entries, SearchLimits limits) {
    this.header = header;
    this.log = new ClientLog(run);
    this.model = model;
    this.entries = entries;
    this.limits = limits;
  }

  /** Adds an event; returns the client's operation that it completes, or null. */
  public @Nullable ClientOperation add(TraceEvent event) {
    return log.on(event);
  }

  /** All operations in the order of their calls. */
  public List<ClientOperation> operations() {
    return log.all();
  }

  Operation entry(ClientOperation operation, int event) {
    return entries.entry(operation, event);
  }

  /** The entry of an operation as of now. */
  Operation entry(ClientOperation operation) {
    return entry(operation, Integer.MAX_VALUE);
  }

  /** Checks all results so far. */
  public Verdict check() {
    Map<Operation, ClientOperation> byEntry = new LinkedHashMap<>();
    log.all().forEach(operation -> byEntry.put(entry(operation), operation));
    History history = new History(model, List.copyOf(byEntry.keySet()));
    HistoryVerdict verdict = Linearizability.check(history, limits, (_, _) -> {});
    if (!verdict.failures().isEmpty()) {
      KeyVerdict.NotLinearizable failure = verdict.failures().getFirst();
      return new WrongResult(
          Objects.requireNonNull(byEntry.get(failure.wrongOperation())),
          lookUp(failure.subHistory(), byEntry),
          lookUp(failure.basis(), byEntry),
          failure);
    } else if (!verdict.unknowns().isEmpty()) {
      KeyVerdict.Unknown unknown = verdict.unknowns().getFirst();
      return new Undecided(unknown.key(), unknown.reason());
    }
    return new Linearizable();
  }

  private static List<ClientOperation> lookUp(
      List<Operation> entries, Map<Operation, ClientOperation> byEntry) {
    return entries.stream().map(entry -> Objects.requireNonNull(byEntry.get(entry))).toList();
  }

  /** The history of the wrong operation's key, as of the moment when that operation completed. */
  List<Operation> upTo(ClientOperation wrongOperation) {
    int resultEvent = wrongOperation.result().id();
    String key = entry(wrongOperation).key();
    return log.all().stream()
        .filter(operation -> operation.call().id() < resultEvent)
        .map(operation -> entry(operation, resultEvent))
        .filter(operation -> operation.key().equals(key))
        .toList();
  }

  /**
   * Creates a violation at an operation's result. Evidence after that result is dropped.
   *
   * @param blamedRequest the client's request whose source line the report should show; if there is
   *     none, the report shows the line that sent the server's last reply
   */
  public Finding createViolation(
      RuleEntry rule,
      ClientOperation operation,
      @Nullable Send blamedRequest,
      String text,
      List<TraceEvent> evidence) {
    Return result = operation.result();
    Reply reply = operation.lastUsedReply();
    List<Integer> evidenceIds =
        Stream.concat(evidence.stream(), Stream.of(reply, result))
            .filter(event -> event != null && event.id() <= result.id())
            .map(TraceEvent::id)
            .sorted()
            .distinct()
            .toList();
    TraceEvent blamedEvent = blamedRequest == null ? reply : blamedRequest;
    int peer = blamedRequest == null ? result.peer() : blamedRequest.from();
    Location sourceLine = blamedEvent == null ? null : blamedEvent.at();
    return new Finding(
            new ViolatedRule.BuiltIn(rule),
            rule.severity(),
            result.id(),
            peer,
            text,
            evidenceIds,
            sourceLine)
        .with(Facts.NONE.withValues(stringValues(evidence, result), List.of()));
  }

  /** The non-empty strings in the arguments of the evidence's calls, and in the result. */
  private static List<String> stringValues(List<TraceEvent> evidence, Return result) {
    Stream<Value> written =
        RunIndex.eventsOfType(evidence, TraceEvent.Invoke.class)
            .flatMap(call -> call.arguments().stream());
    return Stream.concat(written, Stream.ofNullable(result.value()))
        .flatMap(
            value -> value instanceof Value.Text string ? Stream.of(string.text()) : Stream.empty())
        .filter(text -> !text.isEmpty())
        .distinct()
        .toList();
  }

  /** Names an operation with its client, such as {@code c0's put(k, "x")}. */
  public String describe(ClientOperation operation) {
    return nodeName(operation.call().peer()) + "'s " + describeCall(operation);
  }

  /** Names an operation without its client, such as {@code put(k, "x")}. */
  public String describeCall(ClientOperation operation) {
    return OperationText.brief(entry(operation));
  }

  public String nodeName(int node) {
    return header.nodes().get(node).name();
  }
}
