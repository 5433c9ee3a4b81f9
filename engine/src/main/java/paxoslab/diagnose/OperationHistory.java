package paxoslab.diagnose;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.check.store.StoreChecks;
import paxoslab.check.store.StoreOperationIndex;
import paxoslab.check.store.StoreOperations;
import paxoslab.history.ClientLog;
import paxoslab.history.ClientOperation;
import paxoslab.trace.Finding;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.StatusIs;
import paxoslab.trace.VirtualTime;
import paxoslab.util.Phrases;
import paxoslab.wire.Brief;
import paxoslab.wire.Location;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Formats the sections of a report that say what happened to the clients' operations in a
 * violation's evidence: where each was sent and with what reply, where it was chosen, and what its
 * client did afterwards. For the store on Paxos, it adds the logs of the servers involved.
 */
final class OperationHistory {
  private static final int MAX_OPERATIONS = 3;
  private static final int MAX_REQUEST_ROWS = 6;
  private static final int MAX_LISTED = 3;

  private final Finding finding;
  private final List<TraceEvent> evidence;
  private final EventText words;

  /** The events up to the violation, and their index. */
  private final List<TraceEvent> past;

  private final RunIndex run;
  private final List<ClientOperation> operations;

  /** The operations in the evidence, the most relevant last. */
  private final List<ClientOperation> involved;

  private final @Nullable StoreOperationIndex store;

  private final @Nullable StoreLogSection logSection;

  // A long block asks for its text several times, and each history reads the whole run.
  private final Map<ClientOperation, String> textByOperation = new HashMap<>();

  private record Row(int event, String text) {}

  OperationHistory(
      Finding finding, List<TraceEvent> evidence, List<TraceEvent> past, EventText words) {
    this.finding = finding;
    this.evidence = evidence;
    this.words = words;
    this.past = past;
    this.run = new RunIndex(past);
    boolean isPaxosStore =
        words.index.header.lab().isEmpty() && StoreChecks.hasClients(words.index.header);
    this.store = isPaxosStore ? StoreOperationIndex.of(words.index.header, past) : null;
    this.operations = store == null ? ClientLog.operationsIn(past) : store.operations();
    // A test's assertion cites no events, and most likely is about the last results.
    boolean isAssertion = finding.kind() == Finding.Kind.EXPECTATION && evidence.isEmpty();
    this.involved = isPaxosStore && isAssertion ? lastOperations() : citedOperations();
    this.logSection =
        store == null
            ? null
            : new StoreLogSection(finding, evidence, involved, store, words.index, past.size());
  }

  private List<ClientOperation> citedOperations() {
    return operations.stream()
        .filter(operation -> evidence.stream().anyMatch(event -> belongs(event, operation)))
        .sorted(
            Comparator.comparing(this::isRepeatedWrite)
                .thenComparing(this::showsViolation)
                .thenComparing(operation -> store != null && !StoreOperations.isRead(operation)))
        .toList();
  }

  private List<ClientOperation> lastOperations() {
    return operations.stream()
        .sorted(Comparator.comparingInt(operation -> operation.call().id()))
        .skip(Math.max(0, operations.size() - MAX_OPERATIONS))
        .toList();
  }

  private boolean isRepeatedWrite(ClientOperation operation) {
    return store != null
        && !StoreOperations.isRead(operation)
        && store.decisionsOf(operation).size() > 1;
  }

  private boolean showsViolation(ClientOperation operation) {
    return run.event(finding.at()).filter(event -> belongs(event, operation)).isPresent();
  }

  private boolean belongs(TraceEvent event, ClientOperation operation) {
    return event.equals(operation.call())
        || (operation.isComplete() && event.equals(operation.result()))
        || run.request(event).filter(operation.sends()::contains).isPresent();
  }

  /** A lab's invariant has its own steps, in which a client's request may be only a detail. */
  private List<ClientOperation> shown(int most) {
    boolean isAboutOperations =
        !finding.isDeclared()
            || evidence.stream()
                .anyMatch(event ->
                    event instanceof TraceEvent.Call || event instanceof TraceEvent.Result);
    return involved.stream()
        .skip(Math.max(0, involved.size() - (isAboutOperations ? most : 0)))
        .sorted(
            Comparator.comparing(this::showsViolation)
                .thenComparing(operation -> operation.call().id()))
        .toList();
  }

  /** The arrival of the request whose handler threw an exception or broke a rule of the API. */
  private Optional<TraceEvent> handledRequest() {
    return evidence.stream()
        .filter(event -> event instanceof TraceEvent.Deliver && event.peer() == finding.peer())
        .filter(
            event -> run.request(event).filter(send -> Messages.isOfStore(send.msg())).isPresent())
        .filter(_ -> LineLabel.isTaskViolation(finding) && !finding.isStall())
        .findFirst();
  }

  /** A sentence on the request whose handler failed, or empty. */
  String handling() {
    TraceEvent arrival = handledRequest().orElse(null);
    if (arrival == null) {
      return "";
    }
    Send request = run.request(arrival).orElseThrow();
    long waited = past.getLast().t() - arrival.t();
    return "%s from %s, which had reached %s %sat event %d"
        .formatted(
            Step.label(request, words),
            words.index.name(request.from()),
            words.index.name(request.to()),
            waited == 0 ? "" : VirtualTime.format(waited) + " earlier, ",
            arrival.id());
  }

  /** True if the history says all that a row for this event would. */
  boolean covers(int eventId) {
    return run.event(eventId)
        .filter(event ->
            shown(MAX_OPERATIONS).stream()
                .anyMatch(operation -> belongs(event, operation) || isInLog(event)))
        .isPresent();
  }

  private boolean isInLog(TraceEvent event) {
    return store != null
        && ((event instanceof StatusIs result && result.isChosen())
            || event instanceof TraceEvent.Done);
  }

  String text(Set<Block.Cut> cuts) {
    List<ClientOperation> shown = shown(maxOperations(cuts));
    StringBuilder text = new StringBuilder();
    shown.forEach(
        operation -> text.append(textByOperation.computeIfAbsent(operation, this::history)));
    return text + (logSection == null || shown.isEmpty() ? "" : logSection.text(cuts));
  }

  private static int maxOperations(Set<Block.Cut> cuts) {
    if (cuts.contains(Block.Cut.SECOND_OPERATION)) {
      return 1;
    }
    return cuts.contains(Block.Cut.THIRD_OPERATION) ? 2 : MAX_OPERATIONS;
  }

  private String history(ClientOperation operation) {
    List<Row> rows = requestRows(operation);
    rows.addAll(outcomeRows(operation));
    rows.sort(Comparator.comparingInt(Row::event));
    List<Step> steps =
        rows.stream().map(row -> new Step(row.event, "", row.text, "", "", false)).toList();
    return Block.paragraph(
            "History", name(operation) + ", called at event " + operation.call().id())
        + new StoryTable(steps, "").text();
  }

  private String name(ClientOperation operation) {
    return words.index.name(operation.call().peer()) + "'s " + StoreText.call(operation.call());
  }

  /** One row for each distinct request, and one for all its sends with the same outcome. */
  private List<Row> requestRows(ClientOperation operation) {
    List<Row> rows = requestRows(operation, Send::to);
    if (rows.size() > MAX_REQUEST_ROWS) {
      rows = requestRows(operation, _ -> TraceEvent.NONE);
    }
    if (rows.size() > MAX_REQUEST_ROWS) {
      List<Row> middle = rows.subList(MAX_REQUEST_ROWS / 2, rows.size() - MAX_REQUEST_ROWS / 2 + 1);
      Row omission = new Row(middle.getFirst().event, "… " + middle.size() + " more rows");
      middle.clear();
      middle.add(omission);
    }
    return rows;
  }

  private List<Row> requestRows(ClientOperation operation, ToIntFunction<Send> receiverGroup) {
    Map<List<Object>, List<Send>> retries = new LinkedHashMap<>();
    for (Send send : operation.sends()) {
      retries
          .computeIfAbsent(
              List.of(send.msg(), receiverGroup.applyAsInt(send), outcome(send)),
              _ -> new ArrayList<>())
          .add(send);
    }
    List<Row> rows = new ArrayList<>();
    Object previous = null;
    for (List<Send> sends : retries.values()) {
      Send first = sends.getFirst();
      if (!first.msg().equals(previous)) {
        rows.add(new Row(first.id(), describeFields(first)));
      }
      previous = first.msg();
      String servers =
          sends.stream()
              .map(Send::to)
              .distinct()
              .sorted()
              .map(words.index::name)
              .collect(Collectors.joining(", "));
      String when =
          sends.size() > 1
              ? " (%d times)".formatted(sends.size())
              : run.eventsOfRequest(first, Reply.class)
                  .findFirst()
                  .map(reply -> " (event " + reply.id() + ")")
                  .orElse("");
      rows.add(new Row(first.id(), "to %s: %s%s".formatted(servers, outcome(first), when)));
    }
    return rows;
  }

  /** All fields, because a correct server may have received a wrong request. */
  private static String describeFields(Send send) {
    String fields =
        Messages.body(send.msg()).fields().stream()
            .map(field -> field.name() + "=" + Brief.ofField(field.value()))
            .collect(Collectors.joining(", "));
    boolean hasLine = send.at() != null && send.at() != Location.Scripted.BY_TEST;
    return "%s(%s)%s"
        .formatted(Messages.name(send.msg()), fields, hasLine ? " at " + send.at() : "");
  }

  /** The replies to a request and its duplicates, and whether the client got one. */
  private String outcome(Send send) {
    CallOutcome call = CallOutcome.of(send, run);
    String replies =
        run.eventsOfRequest(send, Reply.class)
            .map(reply -> Step.label(reply, words))
            .distinct()
            .collect(Collectors.joining(", and to a duplicate "));
    if (call.end() instanceof TraceEvent.DeliverReply) {
      return "replies " + replies;
    } else if (replies.isEmpty()) {
      return call.end() == null ? "no reply yet" : call.kind().text;
    }
    return "replies " + replies + "; " + call.kind().text;
  }

  private List<Row> outcomeRows(ClientOperation operation) {
    List<Row> rows = new ArrayList<>();
    List<StatusIs> decisions = decisions(operation);
    if (!decisions.isEmpty()) {
      List<String> instances =
          decisions.stream()
              .limit(MAX_LISTED)
              .map(decision -> String.valueOf(decision.seq()))
              .collect(Collectors.toList());
      if (decisions.size() > MAX_LISTED) {
        instances.add(decisions.size() - MAX_LISTED + " more");
      }
      rows.add(
          new Row(
              decisions.stream().mapToInt(StatusIs::id).min().orElseThrow(),
              "chosen in instance"
                  + (decisions.size() == 1 ? " " : "s ")
                  + Phrases.joinWithAnd(instances)
                  + (store == null || StoreOperations.isRead(operation)
                      ? ""
                      : " as " + Brief.withoutFieldNames(decisions.getFirst().value()))));
    } else if (store != null && store.progressOf(operation).isNeverChosen()) {
      rows.add(new Row(past.getLast().id(), "never chosen"));
    }
    if (!operation.isComplete()) {
      return rows;
    }
    rows.add(new Row(operation.result().id(), words.answer(operation.result())));
    laterCallsRow(operation).ifPresent(rows::add);
    return rows;
  }

  /** What the client has called since a completed operation. */
  private Optional<Row> laterCallsRow(ClientOperation operation) {
    int client = operation.call().peer();
    List<TraceEvent.Invoke> later =
        operations.stream()
            .map(ClientOperation::call)
            .filter(call -> call.peer() == client && call.id() > operation.call().id())
            .toList();
    if (later.isEmpty()) {
      return Optional.empty();
    }
    List<String> calls = later.stream().map(call -> StoreText.call(call)).toList();
    String summary =
        calls.size() > MAX_LISTED
            ? "%d operations, the last being %s".formatted(calls.size(), calls.getLast())
            : Phrases.joinWithAnd(calls);
    return Optional.of(
        new Row(later.getFirst().id(), words.index.name(client) + " has since called " + summary));
  }

  /** The first report of each Paxos instance that chose an operation, the lowest first. */
  private List<StatusIs> decisions(ClientOperation operation) {
    if (store != null) {
      return store.decisionsOf(operation);
    }
    Set<Value> proposals = new HashSet<>();
    List<Send> requests = operation.sends().stream().filter(StoreText::hasOpId).limit(1).toList();
    return RunIndex.eventsOfType(past, StatusIs.class)
        .filter(result ->
            result.isChosen()
                && result.id() > operation.call().id()
                && proposals.add(result.value()))
        .filter(result ->
            requests.stream()
                .anyMatch(request -> ReplicatedCommands.contains(result.value(), request)))
        .toList();
  }
}
