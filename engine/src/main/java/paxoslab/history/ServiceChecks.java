package paxoslab.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import paxoslab.history.ClientHistory.Linearizable;
import paxoslab.history.ClientHistory.Undecided;
import paxoslab.history.ClientHistory.WrongResult;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.history.Model.State;
import paxoslab.rules.LabRules;
import paxoslab.trace.Finding;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Kill;
import paxoslab.wire.Value;

/**
 * Checks linearizability after each client result, in labs that define their own service. It
 * reports at most one violation, at the first operation with a wrong result.
 *
 * <p>Most histories are linearizable in the order in which their operations complete. So this class
 * applies each completed operation to the model's state, and searches for another order only if
 * that fails.
 */
public final class ServiceChecks {
  /** Lower than the default, because each result may need its own search. */
  private static final SearchLimits LIMITS = new SearchLimits(SearchLimits.MAX_CONCURRENT, 100_000);

  private final ClientHistory history;
  private final Consumer<Finding> sink;
  private final List<Kill> crashes = new ArrayList<>();

  /** True once a search has failed or given up, after which nothing more is checked. */
  private boolean reported;

  /** The state after a valid order of exactly the completed operations; null if none is known. */
  private @Nullable State state;

  /**
   * Creates the checks for one run.
   *
   * @param run an index to which the caller adds each event just before these checks see it
   * @param sink receives the violation
   * @param meter receives the number of configurations that each search has examined
   */
  public ServiceChecks(
      Header header, RunIndex run, Model model, Consumer<Finding> sink, LongConsumer meter) {
    int servers = header.peers();
    this.history =
        new ClientHistory(
            header,
            run,
            model,
            (operation, event) -> historyEntry(servers, operation, event),
            LIMITS.withMeter(meter));
    this.sink = sink;
    this.state = model.initial();
  }

  /** Checks the run's next event. */
  public void on(TraceEvent event) {
    if (event instanceof Kill crash) {
      crashes.add(crash);
    }
    ClientOperation completed = history.add(event);
    if (completed == null || reported) {
      return;
    }

    state = state == null ? null : state.after(history.entry(completed));
    if (state != null) {
      return;
    }
    Outcome outcome = searchAndUpdateState();
    if (outcome != Outcome.LINEARIZABLE) {
      reported = true;
      diagnose(completed, outcome).ifPresent(sink);
    }
  }

  /**
   * Runs the full check, which also finds a proof, after {@link #searchAndUpdateState} found no
   * order.
   */
  private Optional<Finding> diagnose(ClientOperation completed, Outcome searchOutcome) {
    ServiceResultDiagnosis diagnosis = new ServiceResultDiagnosis(history, crashes);
    // The full check may reach its limits although the result is already known to be wrong.
    Supplier<Optional<Finding>> repetition =
        () ->
            searchOutcome == Outcome.NOT_LINEARIZABLE
                ? diagnosis.explainAsRepetition(completed)
                : Optional.empty();
    return switch (history.check()) {
      case WrongResult wrong -> Optional.of(diagnosis.explain(wrong));
      case Undecided(_, String reason) ->
          repetition.get().or(() -> Optional.of(undecided(completed, reason)));
      case Linearizable _ -> repetition.get();
    };
  }

  private Finding undecided(ClientOperation completed, String reason) {
    String text =
        "whether the results so far are linearizable is unknown: %s; give the test fewer clients, or fewer operations at a time"
            .formatted(reason);
    return history.createViolation(
        LabRules.UNDECIDED, completed, /* blamedRequest= */ null, text, List.of());
  }

  /** Searches for a valid order of all operations so far, and updates {@link #state} from it. */
  private Outcome searchAndUpdateState() {
    List<Operation> all = history.operations().stream().map(history::entry).toList();
    LinearizationSearch search =
        new LinearizationSearch(
            LinearizationProblem.whole(history.model, Call.all(new History(history.model, all))),
            history.limits);
    Outcome outcome = search.run();
    boolean orderHasPendingOperation =
        search.order.stream().anyMatch(call -> call.operation().isPending());
    state = orderHasPendingOperation ? null : search.state;
    return outcome;
  }

  /** Clients are numbered from 0, and come after the servers among the nodes. */
  private static Operation historyEntry(int servers, ClientOperation operation, int event) {
    boolean pending = !operation.isCompleteBy(event);
    Value result = pending ? null : operation.result().value();
    int clientNumber = operation.call().peer() - servers;
    return new Operation(
            clientNumber,
            operation.call().op(),
            Operation.NO_KEY,
            operation.call().arguments(),
            result == null ? null : result.unqualified(),
            operation.call().t(),
            pending ? Operation.PENDING : operation.result().t())
        .withEventPositions(operation.call(), pending ? null : operation.result());
  }
}
