package paxoslab.diagnose.service;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.api.Fate;
import paxoslab.check.store.OperationMatcher;
import paxoslab.diagnose.Diagnosis;
import paxoslab.diagnose.StoreText;
import paxoslab.rules.Cause;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent.Call;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.VirtualTime;
import paxoslab.wire.Messages;

/**
 * The choices of the instances in which a server proposed a client's operation. Nothing is said of
 * an operation that can't be recognized in the values that the servers agree on.
 */
final class ProposedOperation {
  private final StalledOperation operation;
  private final Send request;

  /** The request as the values that servers agree on tell it. */
  private final List<Object> parts;

  private final int server;
  private final List<Call> starts;

  /**
   * Looks for it.
   *
   * @param request by which the client asked the server for it
   */
  ProposedOperation(StalledOperation operation, Send request) {
    this.operation = operation;
    this.request = request;
    this.parts = OperationMatcher.parts(request.msg());
    this.server = request.to();
    this.starts =
        RunIndex.all(operation.events, Call.class)
            .filter(call -> call.peer() == server && call.op().equals("start"))
            .filter(call -> OperationMatcher.in(call.value(), parts))
            .toList();
  }

  /** The server goes on to propose the operation although its peer knows that it was chosen. */
  Optional<Diagnosis> chosenAgain() {
    if (starts.isEmpty()) {
      return Optional.empty(); // Other servers may have proposed it, and more than once.
    }
    Set<Integer> instances = new HashSet<>();
    List<Result> chosen =
        decisions()
            .filter(result -> OperationMatcher.in(result.value(), parts))
            .filter(result -> instances.add(result.seq()))
            .toList();
    Optional<Result> known = chosen.stream().filter(r -> r.peer() == server).findFirst();
    if (chosen.size() < 2 || known.isEmpty() || last().id() < known.get().id()) {
      return Optional.empty();
    }
    String text =
        ("%s learned at %s that instance %d chose %s, but proposed it again: %,d instances have"
                + " chosen it")
            .formatted(
                operation.name(server),
                VirtualTime.of(known.get().t()),
                known.get().seq(),
                name(request),
                chosen.size());
    return Optional.of(because(Cause.OPERATION_REPEATED, text, known.get()));
  }

  /** Another operation was chosen where the server proposed this one, and it didn't try again. */
  Optional<Diagnosis> lost() {
    if (starts.isEmpty() || decisions().anyMatch(r -> OperationMatcher.in(r.value(), parts))) {
      return Optional.empty();
    }
    int seq = last().seq();
    return decisions()
        .filter(result -> result.peer() == server && result.seq() == seq)
        .findFirst()
        .filter(operation::isOld)
        .map(
            other -> {
              String text = "%s last proposed the operation in instance %d, which chose %s%s";
              return because(
                  Cause.OPERATION_LOST,
                  text.formatted(
                      operation.name(server),
                      seq,
                      winner(other).orElse("another value"),
                      forgotten(seq)),
                  other);
            })
        .or(this::crowdedOut);
  }

  /** It is proposed again and again, but what wins is no client's operation. */
  private Optional<Diagnosis> crowdedOut() {
    List<Integer> tried = starts.stream().map(Call::seq).distinct().toList();
    if (tried.size() < RepeatedProposals.MANY) {
      return Optional.empty();
    }
    int seq = tried.get(tried.size() - 2); // The last one may still be open.
    Result won = decisions().filter(result -> result.seq() == seq).findFirst().orElse(null);
    if (won == null || winner(won).isPresent()) {
      return Optional.empty();
    }
    String text =
        "%s proposed the operation in %,d instances without success; instance %d chose a value"
            + " that %s had proposed";
    return RunIndex.all(operation.events, Call.class)
        .filter(call -> call.op().equals("start") && call.seq() == seq)
        .filter(call -> Objects.equals(call.value(), won.value()))
        .findFirst()
        .map(
            rival ->
                Diagnosis.of(
                    Cause.NEEDLESS_PROPOSAL,
                    text.formatted(
                        operation.name(server), tried.size(), seq, operation.name(rival.peer())),
                    rival.peer(),
                    rival.at(),
                    Stream.of(operation.call, starts.get(0), rival, won)));
  }

  /** A task that waits for CHOSEN alone never learns that its operation lost. */
  private String forgotten(int seq) {
    return RunIndex.all(operation.events, Result.class)
        .filter(result -> result.peer() == server && result.seq() == seq)
        .filter(result -> result.fate() == Fate.FORGOTTEN)
        .findFirst()
        .map(
            gone ->
                ", and has reported that instance as FORGOTTEN since " + VirtualTime.of(gone.t()))
        .orElse("");
  }

  private Diagnosis because(Cause cause, String text, Result decision) {
    return Diagnosis.of(
        cause,
        text,
        server,
        last().at(),
        Stream.of(operation.call, starts.get(0), decision, last()));
  }

  private Call last() {
    return starts.get(starts.size() - 1);
  }

  private Stream<Result> decisions() {
    return RunIndex.all(operation.events, Result.class).filter(Result::isChosen);
  }

  /** The client's operation that an instance chose. */
  private Optional<String> winner(Result decision) {
    return RunIndex.all(operation.events, Send.class)
        .filter(send -> Messages.isOfStore(send.msg()) && send.from() >= operation.servers)
        .filter(send -> OperationMatcher.in(decision.value(), OperationMatcher.parts(send.msg())))
        .findFirst()
        .map(this::name);
  }

  private String name(Send of) {
    return "%s's %s".formatted(operation.name(of.from()), StoreText.request(of.msg()));
  }
}
