package paxoslab.diagnose.service;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.api.ChooseArgs;
import paxoslab.api.Fate;
import paxoslab.check.store.OperationMatcher;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.Reachability;
import paxoslab.diagnose.TraceIndex;
import paxoslab.diagnose.paxos.RivalProposers;
import paxoslab.rules.Cause;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Deliver;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;

/**
 * Why an operation of a store's client is not complete, as far as the run proves it: the servers
 * that the client asked, and the fate of the instance that the server asked started last.
 */
public final class StalledOperation {
  /** The unanswered requests to look at: each takes as long as the run has events. */
  private static final int MOST_REQUESTS = 100;

  final List<TraceEvent> events;
  final Call call;
  final RunIndex run;
  final int client;
  final int servers;
  final Reachability network;
  private final Header header;

  private StalledOperation(
      List<TraceEvent> events, Call call, Header header, Reachability network) {
    this.events = events;
    this.run = new RunIndex(events);
    this.call = call;
    this.client = call.peer();
    this.servers = header.peers();
    this.network = network;
    this.header = header;
  }

  /**
   * Why the operation that a client is at is not complete.
   *
   * @param client its index among the nodes
   */
  public static Optional<Diagnosis> in(List<TraceEvent> events, int client, Header header) {
    return of(events, client, header)
        .flatMap(operation -> new ClientRequests(operation).diagnosis());
  }

  /**
   * The same in a lab whose servers' messages tell nothing: only the client itself may be to blame.
   */
  public static Optional<Diagnosis> byClient(List<TraceEvent> events, int client, Header header) {
    return of(events, client, header)
        .flatMap(operation -> new ClientRequests(operation).byClient());
  }

  private static Optional<StalledOperation> of(List<TraceEvent> events, int client, Header header) {
    Reachability network = Reachability.after(events, header.peers());
    return callOf(events, client).map(call -> new StalledOperation(events, call, header, network));
  }

  /** The call of the operation that a client is at. */
  static Optional<Call> callOf(List<TraceEvent> events, int client) {
    return events.stream()
        .filter(e -> e.peer() == client && (e instanceof Call || e instanceof Result))
        .reduce((earlier, later) -> later)
        .filter(Call.class::isInstance)
        .map(Call.class::cast);
  }

  /**
   * Why a run fills with events while a client's operation doesn't complete, if the servers' own
   * code is to blame, and not their peers.
   *
   * @param client as for {@link #in}
   */
  public static Optional<Diagnosis> busy(List<TraceEvent> events, int client, Header header) {
    return Stream.of(in(events, client, header), RepeatedProposals.in(events, header))
        .flatMap(Optional::stream)
        .filter(why -> why.cause().compareTo(Cause.SERVER_BEHIND) < 0)
        .min(Comparator.comparing(Diagnosis::cause))
        .or(() -> forgotten(events, header));
  }

  /**
   * A server that waits for an instance which its peer has forgotten, and so will never answer some
   * request: not that of the client that waits now, which may have asked another server since.
   * Nothing is said of other labs, whose requests can't be recognized in what servers agree on.
   */
  public static Optional<Diagnosis> forgotten(List<TraceEvent> events, Header header) {
    if (!header.lab().isEmpty() || header.nodes().size() == header.peers()) {
      return Optional.empty();
    }
    RunIndex run = new RunIndex(events);
    Reachability network = Reachability.after(events, header.peers());
    Map<Integer, Call> calls = new HashMap<>();
    int requests = 0;
    for (TraceEvent event : events) {
      if (event instanceof Call asked && asked.isStores()) {
        calls.put(asked.peer(), asked);
      } else if (event instanceof Deliver request
          && run.answer(request.id()).isEmpty()
          && calls.containsKey(request.from())
          && requests++ < MOST_REQUESTS) {
        Call call = calls.get(request.from());
        Optional<Diagnosis> why =
            new StalledOperation(events, call, header, network).forgotten(request);
        if (why.isPresent()) {
          return why;
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Diagnosis> forgotten(Deliver request) {
    int server = request.to();
    if (network.isDead(server)) {
      return Optional.empty();
    }
    Call start = startOf(request);
    if (start == null) {
      return Optional.empty();
    }
    Optional<Diagnosis> again = proposed(request).flatMap(ProposedOperation::chosenAgain);
    if (again.isPresent()) {
      return again;
    }
    return Optional.ofNullable(minAbove(server, start.seq()))
        .filter(this::isOld)
        .map(
            passed -> {
              Call done = doneTooEarly(start);
              return done == null
                  ? waits(name(server), start, passed)
                  : gaveUp(name(server), start, done);
            });
  }

  /** A server that let its peer forget an instance which it needs now. */
  private Diagnosis gaveUp(String who, Call start, Call done) {
    String text = "%s called done(%d) at %s, before it had learned the decision of instance %d";
    return Diagnosis.of(
        Cause.SERVER_DONE_EARLY,
        text.formatted(who, done.seq(), VirtualTime.of(done.t()), start.seq()),
        start.peer(),
        done.at(),
        Stream.of(call, start, done));
  }

  private Diagnosis waits(String who, Call start, Result passed) {
    String text = "%s had started instance %d, which has been FORGOTTEN there since %s";
    return Diagnosis.of(
        Cause.SERVER_FORGOT,
        text.formatted(who, start.seq(), VirtualTime.of(passed.t())),
        start.peer(),
        null,
        Stream.of(call, start, passed));
  }

  <T extends TraceEvent> Stream<T> sinceTheCall(Class<T> type) {
    return TraceIndex.all(events, type).filter(event -> event.id() > call.id());
  }

  /** The reason that one server shows, if it does. */
  Optional<Diagnosis> diagnosis(int server, String only) {
    Optional<Deliver> request =
        sinceTheCall(Deliver.class)
            .filter(deliver -> deliver.from() == client && deliver.to() == server)
            .findFirst();
    if (request.isEmpty() || !isOld(request.get())) {
      return Optional.empty();
    }
    String who = only + name(server);
    Call own = startOf(request.get());
    Call start = own != null ? own : start(server, started -> true);
    if (start == null) {
      String text = "%s received the request at %s but has started no instance";
      String idle = text.formatted(who, VirtualTime.of(request.get().t()));
      return unanswered(request.get())
          .or(() -> new RetryWithoutProposal(this, request.get()).diagnosis(who))
          .or(() -> diagnosis(Cause.SERVER_IDLE, idle, server, request.get()));
    }
    Call done = doneTooEarly(start);
    if (done != null) {
      return Optional.of(gaveUp(who, start, done));
    }
    int missed = missedBefore(start);
    if (missed >= 0) {
      String text =
          "%s has started instance %d, but has neither started instance %d nor heard its decision";
      return Optional.of(
          Diagnosis.of(
              Cause.SERVER_MISSED_ONE,
              text.formatted(who, start.seq(), missed),
              server,
              start.at(),
              Stream.of(call, start)));
    }
    Optional<Diagnosis> proposed =
        proposed(request.get())
            .flatMap(its -> its.chosenAgain().or(() -> unanswered(request.get())).or(its::lost));
    if (proposed.isEmpty() && own == null) {
      proposed = new RetryWithoutProposal(this, request.get()).diagnosis(who);
    }
    if (proposed.isPresent()) {
      return proposed;
    }
    Result gone = first(Fate.FORGOTTEN, start.seq(), result -> result.peer() == server);
    Result passed = own == null || gone != null ? null : minAbove(server, start.seq());
    if (passed != null && isOld(passed)) {
      return Optional.of(waits(who, start, passed));
    }
    Result known = first(Fate.CHOSEN, start.seq(), result -> result.peer() == server);
    Result elsewhere = first(Fate.CHOSEN, start.seq(), result -> true);
    if (start.id() < request.get().id() && (gone != null || known != null)) {
      String text = "%s received the request at %s and has started no instance since";
      return diagnosis(
          Cause.SERVER_IDLE,
          text.formatted(who, VirtualTime.of(request.get().t())),
          server,
          request.get());
    }
    String last = "instance %d, the last one that it started,".formatted(start.seq());
    boolean wentOn = start(server, started -> started.id() > start.id()) != null;
    if (gone != null && wentOn) {
      return Optional.of(waits(who, start, gone));
    } else if (gone != null) {
      String text = "%s has reported %s as FORGOTTEN since %s and has started no other instance";
      return diagnosis(
          Cause.SERVER_FORGOT,
          text.formatted(who, last, VirtualTime.of(gone.t())),
          server,
          start,
          gone);
    } else if (known != null) {
      if (wentOn) {
        return Optional.empty();
      }
      String text = "%s learned the decision of %s at %s and has started no other instance since";
      return diagnosis(
          Cause.SERVER_STOPPED,
          text.formatted(who, last, VirtualTime.of(known.t())),
          server,
          start,
          known);
    } else if (elsewhere != null) {
      String text = "%s hasn't learned the decision of %s although another server knew it at %s";
      text = text.formatted(who, last, VirtualTime.of(elsewhere.t()));
      return diagnosis(Cause.SERVER_BEHIND, text, server, start, elsewhere);
    }
    String alone = network.alone(server);
    String text =
        "%s has no decision for %s nor has any other server%s".formatted(who, last, alone);
    Optional<Diagnosis> rivals =
        alone.isEmpty()
            ? RivalProposers.in(events, server, seq -> seq == start.seq(), this::name)
            : Optional.empty();
    return rivals.or(() -> diagnosis(Cause.SERVER_UNDECIDED, text, server, start));
  }

  private Optional<ProposedOperation> proposed(Deliver request) {
    return run.request(request).map(send -> new ProposedOperation(this, send));
  }

  private Optional<Diagnosis> unanswered(Deliver request) {
    return run.request(request).flatMap(send -> new UnansweredOperation(this, send).diagnosis());
  }

  /** The last instance that the server started with a value that tells of this request. */
  private @Nullable Call startOf(Deliver request) {
    List<Object> operation = operation(request);
    return start(request.to(), started -> OperationMatcher.in(started.value(), operation));
  }

  private @Nullable Call start(int server, Predicate<Call> which) {
    return TraceIndex.all(events, Call.class)
        .filter(started -> started.peer() == server && started.op().equals("start"))
        .filter(which)
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  /** The parts of the client's request that a server's own record of it will hold as well. */
  private List<Object> operation(Deliver request) {
    return run.request(request).map(send -> OperationMatcher.parts(send.msg())).orElse(List.of());
  }

  /** The server's first call of done for an instance whose decision its peer didn't know yet. */
  private @Nullable Call doneTooEarly(Call start) {
    long learned =
        events.stream()
            .filter(event -> learnedAt(event, start.peer()) == start.seq())
            .mapToLong(TraceEvent::t)
            .min()
            .orElse(Long.MAX_VALUE);
    return TraceIndex.all(events, Call.class)
        .filter(done -> done.peer() == start.peer() && done.op().equals("done"))
        .filter(done -> done.seq() >= start.seq() && done.t() < learned)
        .findFirst()
        .orElse(null);
  }

  /** The instance whose decision a server's peer hears, or reports, at this event; or NONE. */
  private int learnedAt(TraceEvent event, int server) {
    if (event.peer() != server) {
      return TraceEvent.NONE;
    } else if (event instanceof Result result && result.isChosen()) {
      return result.seq();
    }
    return event instanceof Deliver told
        ? run.request(told)
            .filter(send -> send.msg() instanceof ChooseArgs)
            .map(send -> Messages.seq(send.msg()))
            .orElse(TraceEvent.NONE)
        : TraceEvent.NONE;
  }

  /**
   * The first instance that a server can't know although it has started a later one, or -1. It
   * learns one if it starts it, or is told.
   */
  private int missedBefore(Call start) {
    int server = start.peer();
    Set<Integer> known = new HashSet<>();
    int first = start.seq();
    int min = 0;
    for (TraceEvent event : events) {
      known.add(learnedAt(event, server));
      if (event instanceof Call any && any.op().equals("start") && !any.isStores()) {
        first = Math.min(first, any.seq());
        if (any.peer() == server) {
          known.add(any.seq());
        }
      } else if (event instanceof Result r && r.peer() == server && r.op().equals("min")) {
        min = r.number();
      }
    }
    return IntStream.range(Math.max(min, first), start.seq())
        .filter(seq -> !known.contains(seq))
        .findFirst()
        .orElse(-1);
  }

  /** The answer by which a server's peer had forgotten an instance. */
  private @Nullable Result minAbove(int server, int seq) {
    return TraceIndex.all(events, Result.class)
        .filter(result -> result.peer() == server && result.op().equals("min"))
        .filter(result -> result.number() > seq)
        .findFirst()
        .orElse(null);
  }

  private @Nullable Result first(Fate fate, int seq, Predicate<Result> which) {
    return TraceIndex.all(events, Result.class)
        .filter(result -> result.fate() == fate && result.seq() == seq)
        .filter(which)
        .findFirst()
        .orElse(null);
  }

  /** A diagnosis that these events and the client's call prove; empty if one of them is recent. */
  Optional<Diagnosis> diagnosis(Cause cause, String text, int node, TraceEvent... proof) {
    List<TraceEvent> evidence = Stream.concat(Stream.of(call), Stream.of(proof)).toList();
    // A server's line is better taken from the tasks that wait there.
    String line = node == client ? evidence.get(evidence.size() - 1).at() : null;
    return evidence.stream().allMatch(this::isOld)
        ? Optional.of(Diagnosis.of(cause, text, node, line, evidence.stream()))
        : Optional.empty();
  }

  boolean isOld(TraceEvent event) {
    return VirtualTime.isLongAgo(event.t(), now());
  }

  long now() {
    return events.get(events.size() - 1).t();
  }

  String name(int node) {
    return header.nodes().get(node).name();
  }
}
