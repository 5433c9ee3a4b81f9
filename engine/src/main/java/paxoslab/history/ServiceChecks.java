package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.history.Model.State;
import paxoslab.rules.Cause;
import paxoslab.rules.LabRules;
import paxoslab.trace.Anomaly;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.LabReply;
import paxoslab.wire.Value;

/**
 * Checks linearizability after each client result, in labs that define their own service. It
 * reports at most one violation.
 */
public final class ServiceChecks extends AnswerChecks {
  /** Lower than the default, because each result may need its own search. */
  private static final SearchLimits LIMITS =
      new SearchLimits(SearchLimits.MOST_CONCURRENT, 100_000);

  private final int servers;
  private final Consumer<Finding> sink;
  private final List<Kill> crashes = new ArrayList<>();
  private final Map<ClientOperation, Optional<MissedOperation>> missed = new HashMap<>();
  private boolean reported;
  private @Nullable ClientOperation latest;

  /** The state after all complete operations and no other, if an order is known; or null. */
  private @Nullable State state;

  /**
   * Checks for one run.
   *
   * @param run has each event before these checks see it, and no later one
   * @param meter gets the number of configurations that each search has examined
   */
  public ServiceChecks(
      Header header, RunIndex run, Model model, Consumer<Finding> sink, LongConsumer meter) {
    super(header, run, model, LabRules.ONCE, LabRules.LINEARIZABLE, LIMITS.metered(meter));
    this.servers = header.peers();
    this.sink = sink;
    this.state = model.initial();
  }

  public void on(TraceEvent event) {
    if (event instanceof Kill crash) {
      crashes.add(crash);
    }
    ClientOperation done = add(event);
    if (done == null || reported) {
      return;
    }
    latest = done;
    // Fast path: most results are correct in the order of completion.
    state = state == null ? null : state.after(operation(done));
    if (state == null) {
      Outcome outcome = search();
      reported = outcome != Outcome.LINEARIZABLE;
      if (reported) {
        Optional<Finding> verdict = checkResults();
        // The first search may have found a result wrong for which this one hit its limits.
        boolean undecided =
            verdict.filter(it -> !it.rule().equals(LabRules.UNDECIDED.id())).isEmpty();
        Optional<Finding> again =
            undecided && outcome == Outcome.NOT_LINEARIZABLE
                ? repeats(done).find()
                : Optional.empty();
        again.or(() -> verdict).ifPresent(sink);
      }
    }
  }

  private Outcome search() {
    List<Operation> all = operations().stream().map(one -> operation(one)).toList();
    LinearizationSearch search =
        new LinearizationSearch(
            LinearizationProblem.whole(model, Call.all(new History(model, all))), limits);
    Outcome outcome = search.run();
    state =
        search.order.stream().anyMatch(call -> call.operation().isPending()) ? null : search.state;
    return outcome;
  }

  @Override
  protected Operation operation(ClientOperation one, int event) {
    boolean open = !one.isCompleteBy(event);
    Value answer = open ? null : one.result().value();
    return new Operation(
            one.call().peer() - servers,
            one.call().op(),
            "",
            one.call().arguments(),
            answer == null ? null : answer.unqualified(),
            one.call().t(),
            open ? Operation.PENDING : one.result().t())
        .between(one.call(), open ? null : one.result());
  }

  /**
   * A request that arrived several times may have taken effect as often, unless all rejected it.
   * Those that arrived after the client's next operation come first: servers forget old ones.
   */
  @Override
  protected Map<ClientOperation, Integer> mayRepeat(ClientOperation misfit) {
    Map<ClientOperation, Integer> again = new LinkedHashMap<>();
    int given = firstGiven(misfit);
    operations().stream()
        .filter(one -> one.arrivalsBefore(given) > 1)
        .filter(
            one ->
                answers(one).isEmpty() || !answers(one).stream().allMatch(ServiceChecks::isRefusal))
        .filter(one -> missedBy(misfit).map(missed -> mayRunAfter(missed, one, given)).orElse(true))
        .sorted(Comparator.comparing(one -> next(one).isEmpty()))
        .forEach(one -> again.put(one, one.arrivalsBefore(given) - 1));
    return again;
  }

  /**
   * True if a second execution is as likely as a stale read or a lost write: servers took the
   * request more than once, the last time after the missed operation had begun. If it is that
   * operation, a second execution would have had to undo the first, so its loss is more likely.
   */
  private static boolean mayRunAfter(MissedOperation missed, ClientOperation again, int before) {
    List<Deliver> taken =
        again.arrivals().stream()
            .filter(arrival -> arrival.id() < before && !again.isTurnedAway(arrival))
            .toList();
    long began = missed.operation().begin();
    return again.call().id() != began
        && taken.size() > 1
        && taken.get(taken.size() - 1).id() > began;
  }

  private Optional<MissedOperation> missedBy(ClientOperation misfit) {
    return missed.computeIfAbsent(
        misfit,
        any ->
            MissedOperation.by(operation(misfit), new History(model, until(misfit)), this::fits));
  }

  @Override
  boolean isStaleRead(ClientOperation misfit) {
    return missedBy(misfit).filter(one -> one.anomaly() == Anomaly.STALE_READ).isPresent();
  }

  /** The event at which a server first gave this result: no later duplicate can explain it. */
  private static int firstGiven(ClientOperation one) {
    Reply taken = lastReply(one);
    return one.replies().stream()
        .filter(reply -> taken != null && reply.msg().equals(taken.msg()))
        .findFirst()
        .map(Reply::id)
        .orElse(one.result().id());
  }

  /** Each reply shows that a server handled the operation. */
  @Override
  protected String handling(ClientOperation again, List<TraceEvent> evidence) {
    evidence.addAll(answers(again));
    answers(again).stream().findFirst().flatMap(again::loss).ifPresent(evidence::add);
    // A server may have executed it, and then crashed before it replied.
    again.arrivals().stream()
        .limit(1)
        .filter(first -> answers(again).stream().noneMatch(reply -> reply.cause() == first.id()))
        .forEach(evidence::add);
    List<Reply> groups = groups(again);
    return groups.size() < 2
        ? afterTheNext(again, evidence)
        : "; %s acknowledged it, and so did %s, in another group"
            .formatted(name(groups.get(0).from()), name(groups.get(1).from()));
  }

  /** Describes a duplicate of the request that arrived after the client's next operation. */
  private String afterTheNext(ClientOperation again, List<TraceEvent> evidence) {
    return next(again)
        .map(
            next -> {
              evidence.addAll(List.of(next.call(), last(again)));
              return "; the last copy arrived after %s had moved on to %s"
                  .formatted(name(next.call().peer()), call(next));
            })
        .orElse("");
  }

  /**
   * The latest operation of the same client that a server got before its last duplicate of this
   * one.
   */
  private Optional<ClientOperation> next(ClientOperation again) {
    return operations().stream()
        .filter(one -> one.call().peer() == again.call().peer())
        .filter(one -> one.call().id() > again.call().id())
        .filter(
            one ->
                one.arrivals().stream()
                    .anyMatch(
                        its -> its.peer() == last(again).peer() && its.id() < last(again).id()))
        .reduce((earlier, later) -> later);
  }

  private static Deliver last(ClientOperation repeated) {
    return repeated.arrivals().get(repeated.arrivals().size() - 1);
  }

  /** The replies to the request that the client retried. */
  private static List<Reply> answers(ClientOperation one) {
    List<Integer> asked = one.repeated().stream().map(Send::rpc).toList();
    return one.replies().stream().filter(reply -> asked.contains(reply.rpc())).toList();
  }

  /** The first reply of each replica group that executed the operation. */
  private List<Reply> groups(ClientOperation again) {
    Map<Header.Group, Reply> first = new LinkedHashMap<>();
    for (Reply reply : answers(again)) {
      if (!isRefusal(reply)) {
        header.groups().stream()
            .filter(group -> group.nodes().contains(reply.from()))
            .forEach(group -> first.putIfAbsent(group, reply));
      }
    }
    return List.copyOf(first.values());
  }

  @Override
  protected List<TraceEvent> marked(
      ClientOperation again, List<TraceEvent> evidence, ClientOperation misfit) {
    List<Reply> groups = groups(again);
    return groups.size() < 2
        ? super.marked(again, evidence, misfit)
        : List.copyOf(groups.subList(0, 2));
  }

  /**
   * Blames a client that didn't wait for its servers, even if another client's result exposes it.
   */
  @Override
  protected Finding explained(Finding finding, ClientOperation misfit) {
    return suspects(finding, misfit)
        .filter(one -> !isDone(one))
        .findFirst()
        .map(one -> madeUp(finding, one, misfit))
        .or(
            () ->
                suspects(finding, misfit)
                    .flatMap(one -> answeredAnew(finding, one, misfit).stream())
                    .findFirst())
        .orElseGet(() -> new WrongResultText(this, misfit).of(finding, missedBy(misfit), crashes));
  }

  private Stream<ClientOperation> suspects(Finding finding, ClientOperation misfit) {
    return operations().stream()
        .filter(one -> one == misfit || finding.evidence().contains(one.call().id()))
        .filter(one -> one.isCompleteBy(misfit.result().id()));
  }

  /**
   * Detects a server that replied to a duplicate request with a new result instead of the original
   * one. This is confirmed if its first result would be consistent with all other operations.
   */
  private Optional<Finding> answeredAnew(
      Finding finding, ClientOperation one, ClientOperation misfit) {
    Reply first = firstAnswer(one).orElse(null);
    Reply last = lastReply(one);
    Value actual = one.result().value();
    if (first == null
        || last == null
        || actual == null
        || first.from() != last.from()
        || !(first.msg() instanceof LabReply was)
        || !(last.msg() instanceof LabReply is)) {
      return Optional.empty();
    }
    Value.Field now =
        is.body().fields().stream()
            .filter(it -> it.value().equals(actual))
            .findFirst()
            .orElse(null);
    if (now == null) {
      return Optional.empty();
    }
    Value right = part(was, now.name());
    if (right == null || right.equals(actual) || !fits(misfit, one, right)) {
      return Optional.empty();
    }
    Optional<ClientOperation> between = between(first, last, now);
    String why =
        between
            .map(other -> ", which it had also answered to %s".formatted(describe(other)))
            .orElse("; %s would be consistent with the other results".formatted(Brief.of(right)));
    List<Integer> marks =
        Stream.concat(Stream.of(first, last), between.flatMap(ServiceChecks::firstAnswer).stream())
            .map(Reply::id)
            .sorted()
            .toList();
    List<Integer> proof =
        Stream.of(
                marks.stream(),
                Stream.of(one.call().id(), one.result().id()),
                between.map(other -> other.call().id()).stream())
            .flatMap(ids -> ids)
            .sorted()
            .toList();
    return Optional.of(
        finding
            .saying(
                "%s answered %s differently when its request arrived again: first %s, then %s%s."
                    .formatted(
                        name(last.from()),
                        describe(one),
                        Brief.beside(right, actual),
                        Brief.beside(actual, right),
                        why),
                List.of(
                    new Step(
                        first.id(),
                        "%s answered %s to %s"
                            .formatted(
                                name(last.from()), Brief.beside(right, actual), describe(one))),
                    new Step(
                        last.id(),
                        "%s got the request again, and returned %s%s"
                            .formatted(name(last.from()), Brief.beside(actual, right), why))))
            .at(one.result().id(), last.from())
            .because(Cause.REPEATED_READ.id())
            .shownBy(proof, last.at())
            .marking(marks));
  }

  /** The first operation between a server's two replies that got the later reply's result. */
  private Optional<ClientOperation> between(Reply first, Reply last, Value.Field now) {
    return operations().stream()
        .filter(
            other ->
                firstAnswer(other)
                    .filter(its -> its.from() == last.from())
                    .filter(its -> its.id() > first.id() && its.id() < last.id())
                    .filter(its -> now.value().equals(part((LabReply) its.msg(), now.name())))
                    .isPresent())
        .min(Comparator.comparingInt(other -> firstAnswer(other).orElseThrow().id()));
  }

  /** The first reply in which a server executed the operation. */
  private static Optional<Reply> firstAnswer(ClientOperation one) {
    return answers(one).stream()
        .filter(any -> any.msg() instanceof LabReply && !isRefusal(any))
        .findFirst();
  }

  private static @Nullable Value part(LabReply reply, String name) {
    return reply.body().fields().stream()
        .filter(part -> part.name().equals(name))
        .map(Value.Field::value)
        .findFirst()
        .orElse(null);
  }

  private static boolean isDone(ClientOperation one) {
    Reply answer = lastReply(one);
    return answer != null && !isRefusal(answer);
  }

  private static boolean isRefusal(Reply answer) {
    return answer.msg() instanceof LabReply reply && reply.isRefusal();
  }

  private Finding madeUp(Finding finding, ClientOperation one, ClientOperation misfit) {
    Reply refusal = lastReply(one);
    Send last = one.sends().isEmpty() ? null : one.sends().get(one.sends().size() - 1);
    String instead;
    if (refusal != null) {
      instead = name(refusal.from()) + " rejected it";
    } else if (last == null) {
      instead = "no request was sent for it";
    } else {
      instead = "no reply to its request had arrived";
    }
    String text =
        one == misfit ? "%s completed although %s; %s" : "%s completed although %s. Then %s";
    return finding
        .saying(text.formatted(describe(one), instead, finding.text()))
        .at(finding.at(), one.call().peer())
        .shownBy(finding.evidence(), last == null ? null : last.at())
        .because(Cause.MADE_UP.id());
  }

  @Override
  protected Finding undecided(KeyVerdict.Unknown unknown) {
    String text =
        "whether the results so far are linearizable is unknown: %s; give the test fewer clients, or fewer operations at a time"
            .formatted(unknown.reason());
    return finding(LabRules.UNDECIDED, Objects.requireNonNull(latest), null, text, List.of());
  }
}
