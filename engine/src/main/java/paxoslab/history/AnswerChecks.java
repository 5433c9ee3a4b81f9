package paxoslab.history;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.history.HistoryVerdict.Outcome;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.trace.Facts;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Header;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Reply;
import paxoslab.trace.TraceEvent.Result;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.Messages;
import paxoslab.wire.Value;

/**
 * Checks of what the clients of any service saw: each answer must fit the service's {@link Model}.
 * One that fits nowhere is reported with the operation that took effect more than once, if that
 * explains it.
 */
public abstract class AnswerChecks {
  /** A guess at the cause is worth less work than the verdict. */
  private static final int MOST_GUESSES = 20_000;

  /** How often one operation may take effect besides. */
  private static final int MOST_REPEATS = 20;

  private final ClientLog log;
  protected final Header header;
  final Model model;
  private final RuleEntry once;
  private final RuleEntry linearizable;
  final SearchLimits limits;

  /**
   * Checks for one run.
   *
   * @param run has each event before these checks see it, and no later one
   * @param once the rule that an operation takes effect once
   * @param linearizable the rule that all answers fit the model
   */
  protected AnswerChecks(
      Header header,
      RunIndex run,
      Model model,
      RuleEntry once,
      RuleEntry linearizable,
      SearchLimits limits) {
    this.header = header;
    this.log = new ClientLog(run);
    this.model = model;
    this.once = once;
    this.linearizable = linearizable;
    this.limits = limits;
  }

  /** Adds an event; returns the client's operation that it completes, or null. */
  protected final @Nullable ClientOperation add(TraceEvent event) {
    return log.on(event);
  }

  /** All operations in the order of their calls. */
  protected final List<ClientOperation> operations() {
    return log.all();
  }

  /** An operation as it stood at an event of the run. */
  protected abstract Operation operation(ClientOperation one, int event);

  /** An operation as it stands now. */
  protected final Operation operation(ClientOperation one) {
    return operation(one, Integer.MAX_VALUE);
  }

  /** The operations that may have taken effect again before an answer, and how often. */
  protected abstract Map<ClientOperation, Integer> mayRepeat(ClientOperation misfit);

  /**
   * The end of the sentence about an operation that took effect more than once.
   *
   * @param coordinate true if it is a clause that "and" joins to the others
   */
  public record Ending(String text, boolean coordinate) {
    public static final Ending NONE = new Ending("", false);
  }

  protected abstract Ending ending(ClientOperation again, List<TraceEvent> evidence);

  /** The event, with its line, at which a server had applied the operation again; or null. */
  protected @Nullable TraceEvent appliedAgain(ClientOperation again, ClientOperation misfit) {
    return null;
  }

  /** The finding about an answer that fits nowhere, with the cause of it, if that is known. */
  protected Finding explained(Finding finding, ClientOperation misfit) {
    return finding;
  }

  /** The finding about answers that could not be judged. */
  protected abstract Finding notJudged(KeyVerdict.Unknown unknown);

  /** Judges all answers so far. */
  protected final Optional<Finding> judge() {
    Map<Operation, ClientOperation> byOperation = new LinkedHashMap<>();
    log.all().forEach(one -> byOperation.put(operation(one), one));
    History history = new History(model, List.copyOf(byOperation.keySet()));
    HistoryVerdict verdict = Linearizability.check(history, limits, (done, keys) -> {});
    return verdict.failures().stream()
        .findFirst()
        .map(failure -> fitsNowhere(failure, byOperation))
        .or(() -> verdict.unknowns().stream().findFirst().map(this::notJudged));
  }

  private Finding fitsNowhere(
      KeyVerdict.NotLinearizable failure, Map<Operation, ClientOperation> byOperation) {
    ClientOperation misfit = Objects.requireNonNull(byOperation.get(failure.misfit()));
    Optional<Finding> again = tookEffectAgain(misfit);
    if (again.isPresent()) {
      return withContradicted(
          again.get(),
          failure.subHistory().stream().map(byOperation::get).filter(Objects::nonNull).toList(),
          misfit);
    }
    List<TraceEvent> evidence = new ArrayList<>();
    for (Operation operation : failure.subHistory()) {
      ClientOperation one = Objects.requireNonNull(byOperation.get(operation));
      evidence.add(one.call());
      if (one.isComplete()) {
        evidence.add(one.result());
      }
    }
    Finding plain = finding(linearizable, misfit, null, failure.text(), evidence);
    Finding finding =
        plain.with(plain.facts().withValues(plain.facts().values(), failure.expected()));
    // The write that was complete before, and that the answer doesn't show.
    return explained(
        evidence.stream()
            .filter(event -> event instanceof Result && event.id() < misfit.call().id())
            .map(TraceEvent::id)
            .max(Integer::compare)
            .map(ignored -> finding.marking(List.of(ignored, misfit.result().id())))
            .orElse(finding),
        misfit);
  }

  /** Adds the operation that the repeat contradicts: without it, the result would be right. */
  private Finding withContradicted(
      Finding repeated, List<ClientOperation> proof, ClientOperation misfit) {
    List<ClientOperation> others = proof.stream().filter(one -> one != misfit).toList();
    ClientOperation other =
        others.isEmpty() || others.size() > 2
            ? null
            : others.stream()
                .filter(one -> one.isCompleteBy(misfit.call().id()))
                .max(Comparator.comparingInt(one -> one.result().id()))
                .orElse(null);
    if (other == null
        || repeated.steps().stream().anyMatch(step -> step.event() == other.call().id())
        || repeated.marks().contains(other.call().id())) {
      return repeated;
    }
    Value result = other.result().value();
    String did =
        words(other) + (result == null ? " had completed" : " had returned " + Brief.of(result));
    List<Integer> evidence =
        Stream.concat(
                repeated.evidence().stream(),
                Stream.of(other.call().id(), other.result().id(), misfit.call().id()))
            .distinct()
            .sorted()
            .toList();
    return repeated
        .extended(
            "%s Before that %s, %s.".formatted(repeated.text(), misfit.call().op(), did),
            new Step(other.result().id(), did))
        .shownBy(evidence, repeated.where());
  }

  /** The operation whose further effects, alone or with those of others, explain an answer. */
  protected final Optional<Finding> tookEffectAgain(ClientOperation misfit) {
    Map<ClientOperation, Integer> again = new LinkedHashMap<>(mayRepeat(misfit));
    String returned = "returned " + Brief.of(misfit.result().value());
    for (Map.Entry<ClientOperation, Integer> one : again.entrySet()) {
      if (fits(misfit, Map.ofEntries(one))) {
        return Optional.of(tookEffectAgain(one.getKey(), misfit, returned));
      }
    }
    if (again.size() < 2 || !fits(misfit, again)) {
      return Optional.empty();
    }
    for (ClientOperation one : List.copyOf(again.keySet())) {
      int times = Objects.requireNonNull(again.remove(one));
      if (!fits(misfit, again)) {
        again.put(one, times);
      }
    }
    return Optional.of(tookEffectAgain(again.keySet().iterator().next(), misfit, returned));
  }

  /** True if all answers up to one are right, provided that some operations took effect again. */
  private boolean fits(ClientOperation misfit, Map<ClientOperation, Integer> again) {
    int answered = misfit.result().id();
    List<Operation> history = new ArrayList<>(until(misfit));
    int nobody = header.nodes().size();
    for (Map.Entry<ClientOperation, Integer> one : again.entrySet()) {
      Operation first = operation(one.getKey(), answered);
      for (int i = 0; i < Math.min(one.getValue(), MOST_REPEATS); i++) {
        history.add(first.again(nobody++));
      }
    }
    return fits(history);
  }

  /** True if all answers up to one are right, provided that an operation got another one. */
  protected final boolean fits(ClientOperation misfit, ClientOperation one, Value instead) {
    Operation told = operation(one, misfit.result().id());
    return fits(until(misfit).stream().map(o -> o.equals(told) ? o.answered(instead) : o).toList());
  }

  /** The operations on its key that were called before an answer, as they stood then. */
  private List<Operation> until(ClientOperation misfit) {
    int answered = misfit.result().id();
    String key = operation(misfit).key();
    return log.all().stream()
        .filter(one -> one.call().id() < answered)
        .map(one -> operation(one, answered))
        .filter(operation -> operation.key().equals(key))
        .toList();
  }

  private String orLost(ClientOperation misfit) {
    return LostWrite.before(operation(misfit), new History(model, until(misfit)), this::fits)
        .map(lost -> ", or c%d's %s was lost".formatted(lost.client(), OperationText.brief(lost)))
        .orElse("");
  }

  private boolean fits(List<Operation> history) {
    int most = Math.min(limits.configurations(), MOST_GUESSES + 10 * history.size());
    return Linearizability.outcome(
            new History(model, history), new SearchLimits(limits.concurrent(), most))
        == Outcome.LINEARIZABLE;
  }

  /**
   * An operation that took effect more than once.
   *
   * @param shows how the answer of another one shows it
   */
  protected final Finding tookEffectAgain(
      ClientOperation again, ClientOperation misfit, String shows) {
    List<Send> sends = again.repeated();
    int arrivals = again.arrivals(sends);
    List<TraceEvent> evidence = new ArrayList<>(sends);
    evidence.add(again.call());
    String renumbered = renumbered(sends);
    Ending ending = ending(again, evidence);
    String sent =
        "%s sent %s %s%s%s%s"
            .formatted(
                name(again.call().peer()),
                call(again),
                sends.size() == 1 ? "once" : sends.size() + " times",
                renumbered,
                arrivals > sends.size()
                    ? (ending.coordinate() ? "," : ", and")
                        + " the network delivered it %d times".formatted(arrivals)
                    : "",
                (ending.coordinate() ? ", and " : "") + ending.text());
    // With several numbers it is the client that makes many operations of one.
    Send line = renumbered.isEmpty() ? null : sends.get(sends.size() - 1);
    TraceEvent applied = line == null ? appliedAgain(again, misfit) : null;
    if (applied != null) {
      evidence.add(applied);
    }
    // Results alone don't prove a repeat: a lost or partial write may give the same ones.
    boolean inferred = line == null && applied == null;
    String or = applied == null ? orLost(misfit) : "";
    String repeat =
        "%s%s took effect more than once%s"
            .formatted(inferred ? "Results are as if " : "", words(again), or);
    String retried = name(again.call().peer()) + " retried an operation with a new id";
    String text =
        "%s: %s %s. %s."
            .formatted(
                line == null ? repeat : retried + ", so " + repeat,
                misfit == again ? "it" : words(misfit),
                shows,
                sent);
    List<Step> steps =
        List.of(
            new Step((line == null ? again.call() : line).id(), sent),
            new Step(misfit.result().id(), words(misfit) + " " + shows));
    Finding told = finding(once, misfit, line, text, evidence).saying(text, steps);
    // Without a brief headline, the rule's would assert the repeat.
    String brief =
        "Results are as if an operation " + (or.isEmpty() ? "" : "was lost or ") + "ran twice";
    Finding finding =
        inferred ? told.headed(repeat, brief) : told.headed(line == null ? repeat : retried);
    return (applied == null ? finding : finding.shownBy(finding.evidence(), applied.at()))
        .because(line == null ? null : Cause.RENUMBERED.id())
        .marking(
            Stream.concat(
                    marked(again, evidence, misfit).stream(), Stream.of(line, misfit.result()))
                .filter(Objects::nonNull)
                .map(TraceEvent::id)
                .distinct()
                .sorted()
                .toList());
  }

  /**
   * The call, and the reply by which a server let it take effect again, if the evidence has one.
   */
  protected List<TraceEvent> marked(
      ClientOperation again, List<TraceEvent> evidence, ClientOperation misfit) {
    List<TraceEvent> marked = new ArrayList<>(List.of(again.call()));
    evidence.stream()
        .filter(event -> event instanceof Reply && event.id() < misfit.result().id())
        .reduce((earlier, later) -> later)
        .ifPresent(marked::add);
    return marked;
  }

  /** The last reply to a request that named the operation; null if there was none. */
  protected static @Nullable Reply ground(ClientOperation operation) {
    Set<Integer> named =
        operation.sends().stream()
            .filter(send -> numbers(send, ClientOperation.NUMBERS.get(0)).findAny().isPresent())
            .map(Send::rpc)
            .collect(toSet());
    return operation.received().stream()
        .filter(reply -> named.isEmpty() || named.contains(reply.rpc()))
        .reduce((earlier, later) -> later)
        .orElse(null);
  }

  private static Stream<Value.Field> numbers(Send send, String name) {
    return Messages.body(send.msg()).fields().stream().filter(part -> part.name().equals(name));
  }

  /**
   * Tells that a client gave its operation a new number from one request to the next: then no
   * server can know that it is the same one.
   */
  private static String renumbered(List<Send> sends) {
    for (String number : ClientOperation.NUMBERS) {
      long different = sends.stream().flatMap(send -> numbers(send, number)).distinct().count();
      if (different > 1) {
        return " with %d different %ss".formatted(different, number);
      }
    }
    return "";
  }

  /**
   * A finding about an operation.
   *
   * @param clients the request whose line is to blame; else it is the server's that answered last
   */
  protected final Finding finding(
      RuleEntry rule,
      ClientOperation operation,
      @Nullable Send clients,
      String text,
      List<TraceEvent> evidence) {
    Result shows = operation.result();
    Reply ground = ground(operation);
    List<Integer> rising =
        Stream.concat(evidence.stream(), Stream.of(ground, shows))
            .filter(event -> event != null && event.id() <= shows.id())
            .map(TraceEvent::id)
            .sorted()
            .distinct()
            .toList();
    TraceEvent line = clients == null ? ground : clients;
    int peer = clients == null ? shows.peer() : clients.from();
    String where = line == null ? null : line.at();
    return new Finding(rule.id(), rule.severity(), shows.id(), peer, text, rising, where)
        .with(Facts.NONE.withValues(strings(evidence, shows), List.of()));
  }

  /** The strings that the operations of a proof wrote or read. */
  private static List<String> strings(List<TraceEvent> evidence, Result shows) {
    Stream<Value> written =
        RunIndex.all(evidence, TraceEvent.Call.class).flatMap(call -> call.arguments().stream());
    return Stream.concat(written, Stream.ofNullable(shows.value()))
        .flatMap(value -> value instanceof Value.Text it ? Stream.of(it.text()) : Stream.empty())
        .filter(text -> !text.isEmpty())
        .distinct()
        .toList();
  }

  /** Such as {@code c0's put(k, "x")}. */
  protected final String words(ClientOperation one) {
    return name(one.call().peer()) + "'s " + call(one);
  }

  /** Such as {@code put(k, "x")}. */
  protected final String call(ClientOperation one) {
    return OperationText.brief(operation(one));
  }

  protected final String name(int node) {
    return header.nodes().get(node).name();
  }
}
