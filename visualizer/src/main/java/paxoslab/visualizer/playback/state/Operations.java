package paxoslab.visualizer.playback.state;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.StoreText;
import paxoslab.history.ClientLog;
import paxoslab.trace.Finding;
import paxoslab.trace.Header.Group;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.DeliverReply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;
import paxoslab.wire.Words;

/**
 * The client operations of a run, and the Paxos instances that hold them.
 *
 * <p>Servers propose values of their own type. A value is matched to an operation by the client id
 * and operation number inside it, whatever the fields are called, or else by the request that the
 * server was handling when it proposed the value.
 */
public final class Operations {

  /** Minimum number of requests for one operation at which the count is shown. */
  private static final int MIN_RETRIES_SHOWN = 4;

  /** An operation's bar names its receivers only if there are at most this many. */
  private static final int MAX_NAMED_RECEIVERS = 2;

  private final Timeline timeline;
  private final List<ClientOperation> all = new ArrayList<>();

  /** By the index of a client's request: the operation that it is about. */
  private final Map<Integer, RequestedOperation> bySend = new HashMap<>();

  private final Map<RequestedOperation.Id, Set<RequestedOperation>> byId = new HashMap<>();
  private final Map<Object, List<RequestedOperation>> byValue = new HashMap<>();

  /** By operation: the index of the first event at which a server knows its instance. */
  private final Map<ClientOperation, Integer> chosen = new HashMap<>();

  /** By operation: how many were chosen before it, also in the same instance. */
  private final Map<ClientOperation, Integer> ranks = new HashMap<>();

  public static Operations of(Timeline timeline) {
    return timeline.cached(Operations.class, () -> new Operations(timeline));
  }

  private Operations(Timeline timeline) {
    this.timeline = timeline;
    for (var seen : ClientLog.of(timeline.trace().events())) {
      add(seen.call(), seen.isComplete() ? seen.result() : null, seen.sends());
    }
    if (!all.isEmpty()) {
      name();
    }
  }

  /** Matches proposed values to operations, and records where each operation is chosen. */
  private void name() {
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      Value proposed =
          event instanceof Call call && call.op().equals("start") ? call.value() : null;
      if (proposed != null && ofValue(proposed).isEmpty()) {
        byValue.put(proposed, resolve(proposed, i));
      }
      int index = i;
      LearnedDecision fact = LearnedDecision.at(timeline, i).orElse(null);
      if (fact != null) {
        for (RequestedOperation asked : ofValue(fact.value())) {
          chosen.computeIfAbsent(asked.operation(), any -> fact.since(timeline, index));
          ranks.putIfAbsent(asked.operation(), ranks.size());
        }
      }
    }
  }

  /** Adds a client's operation with its requests. */
  private void add(Call call, @Nullable Result result, List<Send> sends) {
    List<String> objects = objects(call);
    List<Send> named =
        sends.stream()
            .filter(send -> RequestedOperation.id(Messages.body(send.msg())).isPresent())
            .toList();
    ClientOperation operation =
        new ClientOperation(
            call.peer(),
            call.op(),
            objects.get(0),
            objects,
            text(call.value()),
            result == null ? "" : text(result.value()),
            timeline.indexOf(call.id()),
            result == null ? -1 : timeline.indexOf(result.id()),
            timeline.isPaxos() ? "" : operationLabel(call, named, objects));
    all.add(operation);
    for (Send send : named) {
      RequestedOperation asked =
          new RequestedOperation(
              RequestedOperation.id(Messages.body(send.msg())).orElseThrow(), operation);
      bySend.put(timeline.indexOf(send.id()), asked);
      byId.computeIfAbsent(asked.id(), any -> new LinkedHashSet<>()).add(asked);
    }
  }

  /** The objects that an operation touches, as the lab declares or its arguments suggest. */
  private List<String> objects(Call call) {
    if (timeline.isPaxos()) {
      return List.of(String.valueOf(call.key()));
    }
    List<Object> arguments = call.arguments().stream().map(Operations::plain).toList();
    String key = call.key() == null || call.value() == null ? "" : call.key();
    return timeline.lab().map(lab -> lab.objects(call.op(), arguments)).orElse(List.of(key));
  }

  /** The label of an operation in another lab, with object names unquoted. */
  private static String operationLabel(Call call, List<Send> requests, List<String> objects) {
    Object first = requests.isEmpty() ? null : requests.get(0).msg();
    Optional<String> own = first instanceof LabRequest r ? Words.of(r.body()) : Optional.empty();
    String words = own.orElseGet(() -> StoreText.call(call));
    for (String object : objects) {
      // The written value may equal the object's name, and must keep its quotes.
      String inCall = "\\w+\\(" + Pattern.quote(object) + "[,)].*";
      boolean named = object.isEmpty() || object.contains(" ") || words.matches(inCall);
      words = named ? words : words.replace('"' + object + '"', object);
    }
    return words;
  }

  private static Object plain(Value value) {
    if (value instanceof Value.Text text) {
      return text.text();
    }
    return value instanceof Value.Scalar scalar ? scalar.boxed() : value.toString();
  }

  private static String text(@Nullable Value value) {
    return value instanceof Value.Text t ? t.text() : "";
  }

  // ---- from a value to the operations that it stands for ----

  private List<RequestedOperation> resolve(Value value, int call) {
    // Several operations may share an instance, as a list or a record's field. Deeper lists are
    // data, such as the duplicate table of a shard.
    Stream<Value> parts =
        value instanceof Value.Struct record
            ? record.fields().stream().map(Value.Field::value)
            : Stream.of(value);
    List<RequestedOperation> shared =
        parts
            .flatMap(part -> part instanceof Value.Sequence s ? s.items().stream() : Stream.empty())
            .flatMap(item -> named(item, call).stream())
            .distinct()
            .toList();
    return shared.isEmpty()
        ? named(value, call).or(() -> operationBeingHandled(call)).stream().toList()
        : shared;
  }

  /** The operation whose client id and number appear in a value, if it can be identified. */
  private Optional<RequestedOperation> named(Value value, int call) {
    Optional<RequestedOperation.Id> id =
        value instanceof Value.Struct record ? RequestedOperation.id(record) : Optional.empty();
    List<String> texts =
        Records.within(value, Value.Text.class).map(Value.Text::text).distinct().toList();
    // A buggy client may use one number for several operations.
    Set<RequestedOperation> found = new LinkedHashSet<>();
    id.map(Stream::of)
        .orElseGet(() -> possibleIds(value, texts))
        .forEach(one -> found.addAll(byId.getOrDefault(one, Set.of())));
    if (found.size() < 2) {
      return found.stream().findFirst();
    }
    Optional<RequestedOperation> last =
        found.stream()
            .filter(a -> a.operation().call() < call)
            .filter(a -> texts.contains(a.operation().key()))
            .filter(a -> a.operation().isRead() || texts.contains(a.operation().written()))
            .reduce((a, b) -> b);
    return operationBeingHandled(call).filter(found::contains).or(() -> last);
  }

  private static Stream<RequestedOperation.Id> possibleIds(Value value, List<String> texts) {
    return Records.within(value, Value.Scalar.class)
        .map(Value.Scalar::boxed)
        .filter(Number.class::isInstance)
        .map(number -> ((Number) number).longValue())
        .flatMap(number -> texts.stream().map(text -> new RequestedOperation.Id(text, number)));
  }

  /** The client request that a server was handling at an event, traced back through its waits. */
  private Optional<RequestedOperation> operationBeingHandled(int index) {
    int i = index;
    while (i >= 0 && !(timeline.event(i) instanceof Deliver)) {
      TraceEvent event = timeline.event(i);
      // After a reply or timeout, continue from the send of the request.
      boolean waited = event instanceof DeliverReply || event instanceof TraceEvent.Timeout;
      int next = waited ? timeline.matter().sentAt(i) : timeline.indexOf(event.cause());
      i = next < i ? next : -1;
    }
    return i < 0 ? Optional.empty() : Optional.ofNullable(bySend.get(timeline.sent(i)));
  }

  // ---- queries ----

  public List<ClientOperation> all() {
    return List.copyOf(all);
  }

  public List<ClientOperation> on(String key) {
    return all.stream().filter(operation -> operation.key().equals(key)).toList();
  }

  /**
   * Summarizes an operation's retries, such as {@code 58 requests to b0}; "" if there are few.
   *
   * @param last the index of the last event that counts; ignored if the violation is that the
   *     operation never completes
   */
  public String retrySummary(ClientOperation operation, int last) {
    boolean stalls =
        Findings.main(timeline.trace()).filter(f -> f.kind() == Finding.Kind.PROGRESS).isPresent();
    boolean waits = operation.isPending() && stalls;
    int present = waits ? timeline.size() : last;
    List<Integer> asked =
        bySend.keySet().stream()
            .filter(sent -> sent <= present && at(sent).equals(Optional.of(operation)))
            .map(sent -> ((Send) timeline.event(sent)).to())
            .sorted()
            .toList();
    if (asked.size() < MIN_RETRIES_SHOWN) {
      return "";
    }
    List<String> servers = asked.stream().map(timeline::laneName).distinct().toList();
    boolean grouped = servers.size() > 1 && timeline.trace().header().groups().size() > 1;
    Stream<Group> groups = asked.stream().distinct().flatMap(to -> timeline.group(to).stream());
    List<String> names = grouped ? groups.map(Group::name).distinct().toList() : servers;
    // The client may also have asked others, such as a view service, which aren't counted.
    String whom =
        names.isEmpty() || names.size() > MAX_NAMED_RECEIVERS
            ? ""
            : " to " + String.join(" and ", names);
    return asked.size() + " requests" + whom + (waits ? ", not complete" : "");
  }

  /**
   * The label for a client request that arrives after its operation is chosen; "" for other events.
   */
  public String told(int index) {
    RequestedOperation asked = bySend.get(timeline.matter().sentAt(index));
    if (asked == null || !timeline.isPaxos() || !(timeline.event(index) instanceof Deliver)) {
      return "";
    }
    int done = chosenAt(asked.operation());
    return done >= 0 && done < index ? "opId " + asked.id().opId() + " is already chosen" : "";
  }

  /**
   * The id by which servers deduplicate a client's request, such as {@code opId 8}; "" for other
   * events, and for a client that uses only one id.
   */
  public String number(int index) {
    RequestedOperation asked = bySend.get(index);
    if (asked == null) {
      return "";
    }
    long numbers =
        byId.keySet().stream().filter(id -> id.clientId().equals(asked.id().clientId())).count();
    return numbers > 1 ? "opId " + asked.id().opId() : "";
  }

  /** The operation with this client id and operation number. */
  Optional<ClientOperation> named(RequestedOperation.Id id) {
    return byId.getOrDefault(id, Set.of()).stream().map(RequestedOperation::operation).findFirst();
  }

  /** A client's requests for an operation, and their replies. */
  public List<Arrow> messages(ClientOperation operation) {
    return timeline.arrows().stream()
        .filter(a -> a.isOfClient(timeline) && at(a.start()).equals(Optional.of(operation)))
        .toList();
  }

  /** The operations that a proposed value stands for; empty if unknown. */
  public List<RequestedOperation> ofValue(@Nullable Object value) {
    return value == null ? List.of() : byValue.getOrDefault(value, List.of());
  }

  /** The operation that an event is about: a client's call, its requests, its value at a peer. */
  public Optional<ClientOperation> at(int index) {
    if (all.isEmpty() || index < 0 || index >= timeline.size()) {
      return Optional.empty();
    }
    if (isAskedOrDone(timeline.event(index))) {
      return all.stream().filter(o -> o.call() == index || o.result() == index).findFirst();
    }
    RequestedOperation sent = bySend.get(timeline.matter().sentAt(index));
    return Optional.ofNullable(sent)
        .or(() -> ofValue(timeline.matter().value(index)).stream().findFirst())
        .map(RequestedOperation::operation);
  }

  /** True where a client's operation begins or ends. */
  public static boolean isAskedOrDone(TraceEvent event) {
    return event instanceof Call c ? c.isStores() : event instanceof Result r && r.isStores();
  }

  /** The distinct operations that the given events belong to. */
  public List<ClientOperation> at(Collection<Integer> indexes) {
    return indexes.stream().flatMap(index -> at(index).stream()).distinct().toList();
  }

  /** The index of the event at which a server first knows the instance of an operation, or -1. */
  public int chosenAt(ClientOperation operation) {
    return chosen.getOrDefault(operation, -1);
  }

  /** Orders the operations that are chosen at one event. */
  int rank(ClientOperation operation) {
    return ranks.getOrDefault(operation, 0);
  }

  /**
   * Links a client operation and its instance. An event of the instance maps to the client's call,
   * and any other event to the one at which a server first knows the instance. Returns -1 if there
   * is no link.
   */
  public int counterpart(int index) {
    return at(index).map(one -> concernsInstance(index) ? one.call() : chosenAt(one)).orElse(-1);
  }

  /** True if the event is about an instance rather than about a client's request. */
  public boolean concernsInstance(int index) {
    return timeline.matter().instance(index) >= 0;
  }
}
