package paxoslab.diagnose.service;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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
  private final Decisions decisions;

  private StalledOperation(
      List<TraceEvent> events, Call call, Header header, Reachability network) {
    this.events = events;
    this.run = new RunIndex(events);
    this.decisions = new Decisions(events, run);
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

  /** A lab's client that was told that its operation is done, and requests it again. */
  public static Optional<Diagnosis> acknowledged(
      List<TraceEvent> events, int client, Header header) {
    return of(events, client, header)
        .flatMap(operation -> new ClientRequests(operation).repeatedAfterOk());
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
   * A server that has not answered some request, whose instance its peer has forgotten since: not
   * that of the client that waits now, which may have asked another server since. Nothing is said
   * of other labs, whose requests can't be recognized in what servers agree on.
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
          && calls.get(request.from()).id() < request.send()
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
    return Optional.ofNullable(decisions.minAbove(server, start.seq()))
        .filter(this::isOld)
        .map(
            passed -> {
              Call done = decisions.doneTooEarly(start);
              Diagnosis waits = waits(name(server), start, passed);
              // The run doesn't show whether a task still asks for the instance: it may have been
              // applied, with nobody woken.
              return done != null
                  ? gaveUp(name(server), start, done)
                  : unanswered(request).map(owed -> owed.and(waits.text())).orElse(waits);
            });
  }

  /** However recent the request is, no decision will come in an instance that is forgotten. */
  private Optional<Diagnosis> givenUp(Deliver request) {
    int server = request.to();
    Call start = startOf(request);
    if (start == null
        || decisions.first(Fate.FORGOTTEN, start.seq(), it -> it.peer() == server) == null) {
      return Optional.empty();
    }
    return Optional.ofNullable(decisions.doneTooEarly(start))
        .map(done -> gaveUp(name(server), start, done));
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

  /** The arrivals of this operation's requests, without those of earlier and later ones. */
  Stream<Deliver> arrivals(int server) {
    int next =
        sinceTheCall(Call.class)
            .filter(later -> later.peer() == client)
            .mapToInt(Call::id)
            .findFirst()
            .orElse(Integer.MAX_VALUE);
    return sinceTheCall(Deliver.class)
        .filter(it -> it.from() == client && it.to() == server)
        .filter(it -> it.send() > call.id() && it.send() < next);
  }

  /** The reason that one server shows, if it does. */
  Optional<Diagnosis> diagnosis(int server, String only) {
    Optional<Deliver> request = arrivals(server).findFirst();
    if (request.isEmpty() || !isOld(request.get())) {
      return request.flatMap(this::givenUp);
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
    Call done = decisions.doneTooEarly(start);
    if (done != null) {
      return Optional.of(gaveUp(who, start, done));
    }
    int missed = decisions.missedBefore(start);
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
    return byFate(who, request.get(), start, own != null);
  }

  /**
   * What became of an instance that the server started.
   *
   * @param isOwn true if it proposed the operation there; else it is the server's last instance
   */
  private Optional<Diagnosis> byFate(String who, Deliver request, Call start, boolean isOwn) {
    int server = request.to();
    Result gone = decisions.first(Fate.FORGOTTEN, start.seq(), result -> result.peer() == server);
    Result passed = !isOwn || gone != null ? null : decisions.minAbove(server, start.seq());
    if (passed != null && isOld(passed)) {
      return Optional.of(waits(who, start, passed));
    }
    Result known = decisions.first(Fate.CHOSEN, start.seq(), result -> result.peer() == server);
    Result elsewhere = decisions.first(Fate.CHOSEN, start.seq(), result -> true);
    boolean wentOn = start(server, started -> started.id() > start.id()) != null;
    if (!wentOn && start.id() < request.id() && (gone != null || known != null)) {
      String text = "%s received the request at %s and has started no instance since";
      return diagnosis(
          Cause.SERVER_IDLE, text.formatted(who, VirtualTime.of(request.t())), server, request);
    }
    String which = wentOn ? "in which it proposed the operation" : "the last one that it started";
    String last = "instance %d, %s,".formatted(start.seq(), which);
    if (gone != null && wentOn) {
      Result since = decisions.minAbove(server, start.seq());
      return Optional.of(waits(who, start, since == null ? gone : since));
    } else if (gone != null) {
      String text = "%s has reported %s as FORGOTTEN since %s";
      text = text.formatted(who, last, VirtualTime.of(gone.t()));
      return diagnosis(Cause.SERVER_FORGOT, text, server, start, gone);
    } else if (known != null) {
      String text = "%s's peer had learned the decision of %s by %s";
      text = text.formatted(who, last, VirtualTime.precise(known.t()));
      return wentOn
          ? Optional.empty()
          : diagnosis(Cause.SERVER_STOPPED, text, server, start, known);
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

  /** A diagnosis that these events and the client's call prove; empty if one of them is recent. */
  Optional<Diagnosis> diagnosis(Cause cause, String text, int node, TraceEvent... proof) {
    List<TraceEvent> evidence = Stream.concat(Stream.of(call), Stream.of(proof)).toList();
    // A server's line is better taken from the tasks that wait there.
    String line = node == client ? evidence.get(evidence.size() - 1).at() : null;
    return evidence.stream().allMatch(this::isOld)
        ? Optional.of(Diagnosis.of(cause, text, node, line, evidence.stream()))
        : Optional.empty();
  }

  /** As {@link Reachability#alone}, within the server's group if it has one. */
  String alone(int server) {
    return header.groups().stream()
        .filter(group -> group.nodes().contains(server))
        .findFirst()
        .map(group -> network.alone(server, group.nodes()))
        .orElseGet(() -> network.alone(server));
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
