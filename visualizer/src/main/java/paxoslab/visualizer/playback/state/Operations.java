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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.diagnose.StoreText;
import paxoslab.history.ClientLog;
import paxoslab.trace.Finding;
import paxoslab.trace.Header.Group;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Invoke;
import paxoslab.trace.TraceEvent.Return;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Findings;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.ballots.LearnedDecision;
import paxoslab.wire.LabRequest;
import paxoslab.wire.Messages;
import paxoslab.wire.RecordLabels;
import paxoslab.wire.Value;

/**
 * Indexes the client operations of a run, such as {@code put(k, "a")}, and finds the operation that
 * an event belongs to. An operation's events are its call and result at the client, its requests
 * and their replies, and, if the servers use Paxos, the events that carry it as a proposed or
 * chosen value.
 *
 * <p>Only requests with a client id and an operation number ({@link RequestedOperation.Id}) count.
 * {@link ProposalMatcher} links proposed values to operations. Events are given by id.
 */
public final class Operations {
  /** Minimum number of requests for one operation at which the count is shown. */
  private static final int MIN_RETRIES_SHOWN = 4;

  /** A summary of retries names their receivers only if there are at most this many. */
  private static final int MAX_NAMED_RECEIVERS = 2;

  private final Timeline timeline;
  private final List<TimelineOperation> all = new ArrayList<>();

  /** The operation of each client request, by the index of its send event. */
  private final Map<Integer, RequestedOperation> bySend = new HashMap<>();

  /** The operations with each id. A buggy client may use one id for several operations. */
  private final Map<RequestedOperation.Id, Set<RequestedOperation>> byId = new HashMap<>();

  /** The operations that each proposed value encodes. A batch has several. */
  private final Map<Object, List<RequestedOperation>> byValue = new HashMap<>();

  /** For each operation, the first event at which a server knows that it is chosen. */
  private final Map<TimelineOperation, Integer> chosenIndexes = new HashMap<>();

  /** Numbers the operations in the order in which they are first known to be chosen. */
  private final Map<TimelineOperation, Integer> chosenOrder = new HashMap<>();

  public static Operations of(Timeline timeline) {
    return timeline.cached(Operations.class, () -> new Operations(timeline));
  }

  private Operations(Timeline timeline) {
    this.timeline = timeline;
    for (var logged : ClientLog.operationsIn(timeline.trace().events())) {
      addOperation(logged.call(), logged.isComplete() ? logged.result() : null, logged.sends());
    }
    if (!all.isEmpty()) {
      matchProposals();
    }
  }

  /** Matches proposed values to operations, and records where each operation is chosen. */
  private void matchProposals() {
    ProposalMatcher matcher = new ProposalMatcher(timeline, bySend, byId);
    for (int i = 0; i < timeline.size(); i++) {
      TraceEvent event = timeline.event(i);
      if (event instanceof TraceEvent.Start start && encodedIn(start.value()).isEmpty()) {
        byValue.put(start.value(), matcher.match(start.value(), i));
      }
      int index = i;
      LearnedDecision decision = LearnedDecision.at(timeline, i).orElse(null);
      if (decision != null) {
        for (RequestedOperation requested : encodedIn(decision.value())) {
          chosenIndexes.computeIfAbsent(
              requested.operation(), _ -> decision.firstReportIndex(timeline, index));
          chosenOrder.putIfAbsent(requested.operation(), chosenOrder.size());
        }
      }
    }
  }

  /** Adds a client's operation with its requests. */
  private void addOperation(Invoke call, @Nullable Return result, List<Send> sends) {
    List<String> objects = touchedObjects(call);
    List<Send> sendsWithId =
        sends.stream()
            .filter(send -> RequestedOperation.id(Messages.body(send.msg())).isPresent())
            .toList();
    Optional<String> declaredLabel = declaredLabel(sendsWithId);
    TimelineOperation operation =
        new TimelineOperation(
            call.peer(),
            call.op(),
            objects.getFirst(),
            objects,
            /* written= */ stringValue(call.value()),
            /* read= */ result == null ? "" : stringValue(result.value()),
            call.id(),
            result == null ? -1 : result.id(),
            /* label= */ timeline.isPaxos()
                ? ""
                : withBareObjects(declaredLabel.orElseGet(() -> StoreText.call(call)), objects),
            /* verb= */ declaredLabel.flatMap(Operations::calledName).orElse(call.op()));
    all.add(operation);
    for (Send send : sendsWithId) {
      RequestedOperation requested =
          new RequestedOperation(
              RequestedOperation.id(Messages.body(send.msg())).orElseThrow(), operation);
      bySend.put(send.id(), requested);
      byId.computeIfAbsent(requested.id(), _ -> new LinkedHashSet<>()).add(requested);
    }
  }

  /**
   * The keys or accounts that an operation touches. A service with only one such object calls it
   * "".
   */
  private List<String> touchedObjects(Invoke call) {
    if (timeline.isPaxos()) {
      return List.of(call.key());
    }
    List<Object> arguments = call.arguments().stream().map(Operations::toArgument).toList();
    String key = call.value() == null ? "" : call.key();
    return timeline.lab().map(lab -> lab.objects(call.op(), arguments)).orElse(List.of(key));
  }

  /** The label that a lab other than Paxos declares for an operation's first request. */
  private Optional<String> declaredLabel(List<Send> requests) {
    return !timeline.isPaxos()
            && !requests.isEmpty()
            && requests.getFirst().msg() instanceof LabRequest request
        ? RecordLabels.label(request.body())
        : Optional.empty();
  }

  /** The name in a lab's label, if the lab has written the label as a call. */
  private static Optional<String> calledName(String declaredLabel) {
    int parenthesis = declaredLabel.indexOf('(');
    return parenthesis < 0
        ? Optional.empty()
        : Optional.of(declaredLabel.substring(0, parenthesis));
  }

  /** Removes the quotes around the objects' names in an operation's label. */
  private static String withBareObjects(String quotedLabel, List<String> objects) {
    String label = quotedLabel;
    for (String object : objects) {
      // If the first argument is already the unquoted name, as in put(k, "k"), a quoted match is
      // the written value.
      String inCall = "\\w+\\(" + Pattern.quote(object) + "[,)].*";
      boolean keepsQuotes = object.isEmpty() || object.contains(" ") || label.matches(inCall);
      label = keepsQuotes ? label : label.replace('"' + object + '"', object);
    }
    return label;
  }

  /** Converts a recorded value to the plain Java value that a lab's declaration expects. */
  private static Object toArgument(Value value) {
    if (value instanceof Value.Text text) {
      return text.text();
    }
    return value instanceof Value.Scalar scalar ? scalar.boxed() : value.toString();
  }

  private static String stringValue(@Nullable Value value) {
    return value instanceof Value.Text text ? text.text() : "";
  }

  public List<TimelineOperation> all() {
    return List.copyOf(all);
  }

  /** The operations whose first object is this key. */
  public List<TimelineOperation> onKey(String key) {
    return all.stream().filter(operation -> operation.key().equals(key)).toList();
  }

  /**
   * Summarizes an operation's retries, such as {@code 58 requests to b0}; "" if there are few.
   *
   * @param last the index of the last event that counts; ignored if the violation is that the
   *     operation never completes
   */
  public String retrySummary(TimelineOperation operation, int last) {
    boolean runStalls =
        Findings.mainViolation(timeline.trace())
            .filter(finding -> finding.kind() == Finding.Kind.PROGRESS)
            .isPresent();
    boolean neverCompletes = operation.isPending() && runStalls;
    List<Integer> receivers = receivers(operation, neverCompletes ? timeline.size() : last);
    if (receivers.size() < MIN_RETRIES_SHOWN) {
      return "";
    }
    List<String> names = serverOrGroupNames(receivers);
    if (neverCompletes
        && names.size() == 1
        && messages(operation).stream().allMatch(Arrow::isLost)) {
      return "%d requests, all to %s, all lost".formatted(receivers.size(), names.getFirst());
    }
    String destination =
        names.isEmpty() || names.size() > MAX_NAMED_RECEIVERS
            ? ""
            : " to " + String.join(" and ", names);
    return receivers.size() + " requests" + destination + (neverCompletes ? ", not complete" : "");
  }

  /** The receiver of each request that was sent for an operation up to an event, sorted. */
  private List<Integer> receivers(TimelineOperation operation, int last) {
    return bySend.keySet().stream()
        .filter(sent -> sent <= last && at(sent).equals(Optional.of(operation)))
        .map(sent -> ((Send) timeline.event(sent)).to())
        .sorted()
        .toList();
  }

  /** The distinct names of servers; of their groups if there are several servers and groups. */
  private List<String> serverOrGroupNames(List<Integer> servers) {
    List<String> names = servers.stream().map(timeline::laneName).distinct().toList();
    if (names.size() > 1 && timeline.trace().header().groups().size() > 1) {
      return servers.stream()
          .distinct()
          .flatMap(server -> timeline.group(server).stream())
          .map(Group::name)
          .distinct()
          .toList();
    }
    return names;
  }

  /** The label for a request that reaches the store on Paxos after its operation is chosen. */
  public Optional<String> alreadyChosenLabel(int index) {
    RequestedOperation requested = bySend.get(timeline.matter().requestIndex(index));
    if (requested == null || !timeline.isPaxos() || !(timeline.event(index) instanceof Deliver)) {
      return Optional.empty();
    }
    int chosen = chosenAt(requested.operation());
    return chosen >= 0 && chosen < index
        ? Optional.of("opId " + requested.id().opId() + " is already chosen")
        : Optional.empty();
  }

  /**
   * A label such as {@code opId 8} for the client request that is sent at an event. Empty for other
   * events, and for a client that uses only one id in the whole run.
   */
  public Optional<String> opIdLabel(int index) {
    RequestedOperation requested = bySend.get(index);
    if (requested == null) {
      return Optional.empty();
    }
    long idCount =
        byId.keySet().stream()
            .filter(id -> id.clientId().equals(requested.id().clientId()))
            .count();
    return idCount > 1 ? Optional.of("opId " + requested.id().opId()) : Optional.empty();
  }

  /** The operation of the client's request that an event sends. */
  public Optional<RequestedOperation> sentAt(int index) {
    return Optional.ofNullable(bySend.get(index));
  }

  /** The operation with this client id and operation number. */
  Optional<TimelineOperation> withId(RequestedOperation.Id id) {
    return byId.getOrDefault(id, Set.of()).stream().map(RequestedOperation::operation).findFirst();
  }

  /** A client's requests for an operation, and their replies. */
  public List<Arrow> messages(TimelineOperation operation) {
    return timeline.arrows().stream()
        .filter(
            arrow -> arrow.isOfClient(timeline) && at(arrow.start()).equals(Optional.of(operation)))
        .toList();
  }

  /** The operations that a proposed value encodes; empty if unknown. */
  public List<RequestedOperation> encodedIn(@Nullable Object value) {
    return value == null ? List.of() : byValue.getOrDefault(value, List.of());
  }

  /**
   * The operation that an event belongs to. If the event carries a batch, this is the first one.
   */
  public Optional<TimelineOperation> at(int index) {
    if (all.isEmpty() || index < 0 || index >= timeline.size()) {
      return Optional.empty();
    }
    if (isCallOrResult(timeline.event(index))) {
      return all.stream()
          .filter(operation -> operation.call() == index || operation.result() == index)
          .findFirst();
    }
    RequestedOperation sent = bySend.get(timeline.matter().requestIndex(index));
    return Optional.ofNullable(sent)
        .or(() -> encodedIn(timeline.matter().value(index)).stream().findFirst())
        .map(RequestedOperation::operation);
  }

  /** True for the call or the result of a client's operation. */
  public static boolean isCallOrResult(TraceEvent event) {
    return event instanceof Invoke || event instanceof Return;
  }

  /** The distinct operations that the given events belong to. */
  public List<TimelineOperation> at(Collection<Integer> indexes) {
    return indexes.stream().flatMap(index -> at(index).stream()).distinct().toList();
  }

  /** The index of the first event at which a server knows that an operation is chosen, or -1. */
  public int chosenAt(TimelineOperation operation) {
    return chosenIndexes.getOrDefault(operation, -1);
  }

  /** Breaks ties between operations that are chosen at the same event, as in a batch. */
  int rank(TimelineOperation operation) {
    return chosenOrder.getOrDefault(operation, 0);
  }

  /**
   * Lets the user jump between an operation and its Paxos instance. For an event of the instance,
   * returns the client's call. For the operation's other events, returns {@link #chosenAt}.
   * Otherwise returns -1.
   */
  public int counterpart(int index) {
    return at(index)
        .map(operation -> concernsInstance(index) ? operation.call() : chosenAt(operation))
        .orElse(-1);
  }

  /** True if the event is about an instance rather than about a client's request. */
  public boolean concernsInstance(int index) {
    return timeline.matter().instance(index) >= 0;
  }

  /** The clients of the operations in a value, such as {@code c0+c2}; empty if it has none. */
  public String clientsOf(@Nullable Object value) {
    return encodedIn(value).stream()
        .map(requested -> timeline.laneName(requested.operation().client()))
        .collect(Collectors.joining("+"));
  }
}
