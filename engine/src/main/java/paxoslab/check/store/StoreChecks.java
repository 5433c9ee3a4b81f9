package paxoslab.check.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.KvResult;
import paxoslab.history.AnswerChecks;
import paxoslab.history.ClientOperation;
import paxoslab.history.KeyValueStore;
import paxoslab.history.KeyValueStore.Op;
import paxoslab.history.KeyVerdict;
import paxoslab.history.Operation;
import paxoslab.history.SearchLimits;
import paxoslab.rules.Cause;
import paxoslab.rules.StoreRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Checks the results that a store's clients received. All checks but one run at the end, because a
 * later operation may justify an earlier read.
 */
public final class StoreChecks extends AnswerChecks {
  private final int servers;
  private final Consumer<Finding> sink;
  private final List<ClientOperation> complete = new ArrayList<>();

  /** All operations by key; filled at the end of the run. */
  private final Map<String, List<ClientOperation>> byKey = new LinkedHashMap<>();

  private final Map<ClientOperation, List<Result>> instances = new HashMap<>();

  private final ServerLog log;
  private final EarlyReplies early;
  private final WrongReadExplainer causes;

  private boolean reportedUnanswered;

  /**
   * Checks for one run.
   *
   * @param run has each event before these checks see it
   * @param meter gets the number of configurations that each search has examined
   */
  public StoreChecks(Header header, RunIndex run, Consumer<Finding> sink, LongConsumer meter) {
    super(
        header,
        run,
        KeyValueStore.MODEL,
        StoreRules.KV_ONCE,
        StoreRules.KV_LINEARIZABLE,
        SearchLimits.DEFAULT.metered(meter));
    this.servers = header.peers();
    this.log = new ServerLog(run);
    this.early = new EarlyReplies(header, run, log);
    this.causes = new WrongReadExplainer(this, log);
    this.sink = sink;
  }

  /** Whether the run has clients, and so something to check. */
  public static boolean isFor(Header header) {
    return header.nodes().stream().anyMatch(n -> n.role().equals(Header.Node.CLIENT));
  }

  public void on(TraceEvent event) {
    log.on(event);
    early.on(event);
    ClientOperation done = add(event);
    if (done != null) {
      complete.add(done);
      if (!reportedUnanswered && done.received().stream().noneMatch(StoreChecks::isDone)) {
        reportedUnanswered = true;
        sink.accept(unanswered(done));
      }
    }
  }

  /** Prepares the questions about a run's log, without checking its results. */
  public static StoreChecks after(Header header, List<TraceEvent> run) {
    StoreChecks store = new StoreChecks(header, new RunIndex(run), finding -> {}, work -> {});
    run.forEach(store::on);
    store.groupByKey();
    return store;
  }

  /** An instance that chose an operation; {@code again} if a lower one did too. */
  public record LogEntry(int seq, String operation, boolean again, Value value) {}

  /** Where the operations that begin or end at these events were chosen, by instance. */
  public List<LogEntry> entriesOf(List<TraceEvent> events) {
    List<LogEntry> entries = new ArrayList<>();
    for (ClientOperation one : operations()) {
      if (events.contains(one.call()) || (one.isComplete() && events.contains(one.result()))) {
        List<Result> all = instancesOf(one);
        all.forEach(
            at ->
                entries.add(
                    new LogEntry(
                        at.seq(),
                        numbered(one),
                        at.seq() > all.get(0).seq(),
                        Objects.requireNonNull(at.value()))));
      }
    }
    entries.sort(Comparator.comparingInt(LogEntry::seq));
    return entries;
  }

  private void groupByKey() {
    List<ClientOperation> all = new ArrayList<>(complete);
    operations().stream().filter(one -> !one.isComplete()).forEach(all::add);
    all.forEach(one -> byKey.computeIfAbsent(key(one), key -> new ArrayList<>()).add(one));
  }

  public void end() {
    groupByKey();
    // A string may also appear twice in a correct result: "a", "b" and "ab" make "abab".
    checkResults().map(wrong -> twice().orElse(wrong)).ifPresent(sink);
  }

  @Override
  protected Operation operation(ClientOperation one, int event) {
    boolean open = !one.isCompleteBy(event);
    return KeyValueStore.operation(
            one.call().peer() - servers,
            op(one),
            key(one),
            isRead(one) && open ? null : text(one),
            one.call().t(),
            open ? Operation.PENDING : one.result().t())
        .between(one.call(), open ? null : one.result());
  }

  private static Op op(ClientOperation one) {
    if (isRead(one)) {
      return Op.GET;
    }
    return isAppend(one) ? Op.APPEND : Op.PUT;
  }

  public static boolean isRead(ClientOperation one) {
    return one.call().op().equals("get");
  }

  public static boolean isAppend(ClientOperation one) {
    return one.call().op().equals("append");
  }

  public static String key(ClientOperation one) {
    return String.valueOf(one.call().key());
  }

  /** The string that was written or read; "" if there was none. */
  public static String text(ClientOperation one) {
    boolean read = isRead(one) && one.isComplete();
    Value value = read ? one.result().value() : one.call().value();
    return value instanceof Value.Text text ? text.text() : "";
  }

  /** The violation for a client that returned without a DONE from any server. */
  private Finding unanswered(ClientOperation operation) {
    List<Send> sends = operation.sends();
    List<Reply> replies = operation.received();
    String instead;
    if (sends.isEmpty()) {
      instead = "it had sent no request";
    } else if (replies.isEmpty()) {
      instead = "no reply had arrived";
    } else {
      instead = name(replies.get(replies.size() - 1).from()) + " had replied RETRY";
    }
    String text =
        "%s completed although its client had received no DONE: %s."
            .formatted(describe(operation), instead);
    List<TraceEvent> evidence = new ArrayList<>(sends);
    evidence.addAll(replies);
    evidence.add(operation.call());
    Send last = sends.isEmpty() ? null : sends.get(sends.size() - 1);
    return finding(StoreRules.KV_ANSWERED, operation, last, text, evidence)
        .because(sends.isEmpty() ? Cause.NOBODY_ASKED.id() : null);
  }

  private static boolean isDone(Reply reply) {
    return Messages.result(reply.msg()) == KvResult.DONE;
  }

  private static boolean occursTwice(String part, String whole) {
    int first = whole.indexOf(part);
    return !part.isEmpty() && first >= 0 && whole.indexOf(part, first + part.length()) >= 0;
  }

  /** Finds an append whose string a get shows more than once, and that no other write contains. */
  private Optional<Finding> twice() {
    for (ClientOperation read : complete) {
      if (!isRead(read)) {
        continue;
      }
      for (ClientOperation write : on(key(read))) {
        if (isAppend(write) && occursTwice(text(write), text(read)) && isAlone(write)) {
          return Optional.of(tookEffectAgain(write, read, "contains that write more than once"));
        }
      }
    }
    return Optional.empty();
  }

  private List<ClientOperation> on(String key) {
    return byKey.getOrDefault(key, List.of());
  }

  /** Whether no other write contains its string, so that a get identifies it. */
  private boolean isAlone(ClientOperation write) {
    return on(key(write)).stream()
        .noneMatch(o -> o != write && !isRead(o) && text(o).contains(text(write)));
  }

  /** Lists the instances that chose an operation, if there are several; one explains nothing. */
  @Override
  protected String handling(ClientOperation again, List<TraceEvent> evidence) {
    List<Result> instances = instancesOf(again);
    evidence.addAll(instances);
    List<String> numbers = instances.stream().map(i -> String.valueOf(i.seq())).toList();
    int last = numbers.size() - 1;
    return last < 1
        ? ""
        : "; it was chosen in instances %s and %s"
            .formatted(String.join(", ", numbers.subList(0, last)), numbers.get(last));
  }

  /** The call by which the server of a get was done with the second instance. */
  @Override
  protected @Nullable TraceEvent appliedAgain(ClientOperation again, ClientOperation misfit) {
    Reply answer = answer(misfit);
    List<Result> twice = instancesOf(again);
    return answer == null || twice.size() < 2 ? null : log.done(answer, twice.get(1).seq());
  }

  /** The decisions whose values show an operation. Call this only at the end of the run. */
  List<Result> instancesOf(ClientOperation one) {
    return instances.computeIfAbsent(one, this::findInstances);
  }

  private List<Result> findInstances(ClientOperation one) {
    List<Result> exactly =
        hasDuplicateId(one)
            ? List.of()
            : instancesWith(
                one.sends().stream()
                    .map(send -> OperationMatcher.parts(send.msg()))
                    .distinct()
                    .toList());
    // Servers that mistake a retry for a new operation may not log its client and number.
    return !exactly.isEmpty() || isRead(one) || !isAlone(one)
        ? exactly
        : instancesWith(List.of(List.of(key(one), text(one))));
  }

  /** True if another operation has the same ids and key: a proposal may then be either one. */
  boolean hasDuplicateId(ClientOperation one) {
    return !one.sends().isEmpty()
        && on(key(one)).stream()
            .anyMatch(o -> o != one && !o.sends().isEmpty() && parts(o).equals(parts(one)));
  }

  private List<Result> instancesWith(List<List<Object>> any) {
    return log.decisions().stream()
        .filter(instance -> any.stream().anyMatch(parts -> log.isOf(instance.value(), parts)))
        .toList();
  }

  /**
   * The writes that the wrong get shows and that were chosen twice, unless it may just be stale.
   */
  @Override
  protected Map<ClientOperation, Integer> mayRepeat(ClientOperation misfit) {
    Map<ClientOperation, Integer> result = new LinkedHashMap<>();
    if (wasEarlierValue(misfit)) {
      return result;
    }
    on(key(misfit)).stream()
        .filter(o -> !isRead(o) && o.call().id() < misfit.result().id())
        .filter(o -> !text(o).isEmpty() && text(misfit).contains(text(o)))
        .filter(o -> instancesOf(o).size() > 1)
        .forEach(o -> result.put(o, 1));
    return result;
  }

  /** True if the key once had the value that a get returned, with each write done once. */
  private boolean wasEarlierValue(ClientOperation read) {
    List<ClientOperation> order =
        on(key(read)).stream()
            .filter(one -> !isRead(one) && !instancesOf(one).isEmpty())
            .sorted(Comparator.comparingInt(one -> instancesOf(one).get(0).seq()))
            .toList();
    String value = "";
    for (ClientOperation write : order) {
      value = isAppend(write) ? value + text(write) : text(write);
      if (value.equals(text(read))) {
        return true;
      }
    }
    return false;
  }

  /** Also considers wrong replies to earlier operations, which may show only in a later get. */
  @Override
  protected Finding explained(Finding finding, ClientOperation misfit) {
    Finding whole = withWriter(finding, misfit);
    List<ClientOperation> others =
        on(key(misfit)).stream()
            .filter(one -> one != misfit && one.call().id() < misfit.result().id())
            .toList();
    List<ClientOperation> acknowledged =
        others.stream()
            .filter(write -> !isRead(write) && write.isCompleteBy(misfit.result().id()))
            .sorted(Comparator.comparingInt(write -> write.result().id()))
            .toList();
    return causes
        .altered(whole, misfit)
        .or(() -> early.done(whole, misfit.result()))
        .or(() -> causes.unlearnt(whole, misfit, others))
        .or(() -> causes.wrongOperation(whole, misfit))
        .or(() -> first(acknowledged, write -> causes.wrongOperation(whole, write)))
        .or(() -> first(acknowledged, write -> early(whole, write)))
        .or(() -> causes.of(whole, misfit, others))
        .or(
            () ->
                others.stream()
                    .filter(one -> isRead(one) && one.isCompleteBy(misfit.result().id()))
                    .filter(read -> finding.evidence().contains(read.result().id()))
                    .flatMap(read -> causes.of(whole, read, others).stream())
                    .findFirst())
        .orElse(whole);
  }

  private static Optional<Finding> first(
      List<ClientOperation> writes, Function<ClientOperation, Optional<Finding>> cause) {
    return writes.stream().flatMap(write -> cause.apply(write).stream()).findFirst();
  }

  /** Adds the last write that a get shows, so that the report says where the value came from. */
  private Finding withWriter(Finding finding, ClientOperation read) {
    return on(key(read)).stream()
        .filter(o -> !isRead(o) && !text(o).isEmpty() && text(read).endsWith(text(o)))
        .filter(o -> o.call().id() < read.result().id())
        .reduce((earlier, later) -> later)
        .map(
            write ->
                finding.shownBy(
                    Stream.concat(finding.evidence().stream(), Stream.of(write.call().id()))
                        .distinct()
                        .sorted()
                        .toList(),
                    finding.where()))
        .orElse(finding);
  }

  private Optional<Finding> early(Finding finding, ClientOperation write) {
    Reply answer = answer(write);
    return answer == null || hasDuplicateId(write)
        ? Optional.empty()
        : early.explain(
            finding,
            call(write),
            answer,
            parts(write),
            instancesOf(write).stream().findFirst().orElse(null));
  }

  /** The reply that completed an operation, or null. */
  public static @Nullable Reply answer(ClientOperation one) {
    return one.received().stream().filter(StoreChecks::isDone).findFirst().orElse(null);
  }

  /** The parts of an operation that a server's own record of it holds as well. */
  static List<Object> parts(ClientOperation one) {
    return OperationMatcher.parts(one.sends().get(0).msg());
  }

  /** The number that a client gave to its operation. */
  static Object number(ClientOperation one) {
    return parts(one).get(0);
  }

  /** The name of the server at which an event happened. */
  String server(TraceEvent event) {
    return name(event.peer());
  }

  /** Such as {@code c0's get(k) #2}; without the number if the client has changed it. */
  String numbered(ClientOperation one) {
    boolean same =
        one.sends().stream()
                .map(sent -> OperationMatcher.parts(sent.msg()).get(0))
                .distinct()
                .count()
            == 1;
    return describe(one) + (same ? " #" + number(one) : "");
  }

  /** An operation that an instance has chosen, if possible one with this number. */
  Optional<ClientOperation> operationIn(Result decision, Object number) {
    return operations().stream()
        .filter(one -> !one.sends().isEmpty() && log.isOf(decision.value(), parts(one)))
        .filter(one -> !hasDuplicateId(one))
        .max(Comparator.comparing(one -> number(one).equals(number)));
  }

  /** Reports an undecided history as a warning, because it is neither a pass nor a failure. */
  @Override
  protected Finding undecided(KeyVerdict.Unknown unknown) {
    String text =
        "it is unknown whether the results for key %s are linearizable: %s"
            .formatted(unknown.key(), unknown.reason());
    ClientOperation last = complete.get(complete.size() - 1);
    return finding(StoreRules.KV_LINEARIZABLE, last, null, text, List.of()).asAdvice();
  }
}
