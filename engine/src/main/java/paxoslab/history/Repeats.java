package paxoslab.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import paxoslab.rules.Cause;
import paxoslab.rules.RuleEntry;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.wire.Brief;
import paxoslab.wire.Value;

/**
 * Explains a wrong result that would be right if an operation had taken effect again. Results never
 * prove that it did: a lost or misapplied write may give the same ones. So the report says "as if".
 */
final class Repeats {
  /** The most additional executions of one operation that are considered. */
  private static final int MAX_REPEATS = 20;

  private final AnswerChecks checks;
  private final RuleEntry once;
  private final ClientOperation misfit;

  /**
   * Prepares to explain the result of one operation.
   *
   * @param once the rule that an operation takes effect once
   */
  Repeats(AnswerChecks checks, RuleEntry once, ClientOperation misfit) {
    this.checks = checks;
    this.once = once;
    this.misfit = misfit;
  }

  /**
   * The operation whose repeated execution, alone or with repeats of other operations, explains the
   * result.
   */
  Optional<Finding> find() {
    Map<ClientOperation, Integer> again = new LinkedHashMap<>(checks.mayRepeat(misfit));
    String returned = "returned " + OperationText.value(misfit.result().value());
    for (Map.Entry<ClientOperation, Integer> one : again.entrySet()) {
      if (fits(Map.ofEntries(one))) {
        return Optional.of(of(one.getKey(), returned));
      }
    }
    if (again.size() < 2 || !fits(again)) {
      return Optional.empty();
    }
    for (ClientOperation one : List.copyOf(again.keySet())) {
      int times = Objects.requireNonNull(again.remove(one));
      if (!fits(again)) {
        again.put(one, times);
      }
    }
    if (checks.isOutOfGuesses()) {
      return Optional.empty(); // The remaining operations may include innocent ones.
    }
    return Optional.of(of(again.keySet().iterator().next(), returned));
  }

  /** True if all results so far are right, provided that some operations took effect again. */
  private boolean fits(Map<ClientOperation, Integer> again) {
    List<Operation> history = new ArrayList<>(checks.until(misfit));
    int nobody = checks.header.nodes().size();
    for (Map.Entry<ClientOperation, Integer> one : again.entrySet()) {
      Operation first = checks.operation(one.getKey(), misfit.result().id());
      for (int i = 0; i < Math.min(one.getValue(), MAX_REPEATS); i++) {
        history.add(first.again(nobody++));
      }
    }
    return checks.fits(history);
  }

  /**
   * The violation for an operation that seems to have been executed again.
   *
   * @param shows a phrase that says how the wrong result reflects the repetition
   */
  Finding of(ClientOperation again, String shows) {
    List<Send> sends = again.repeated();
    List<TraceEvent> evidence = new ArrayList<>(sends);
    evidence.add(again.call());
    String renumbered = renumbered(sends);
    String sent = sent(again, renumbered) + checks.handling(again, evidence);

    // With several ids, the client is to blame for turning one operation into many.
    Send retry = renumbered.isEmpty() ? null : sends.get(sends.size() - 1);
    TraceEvent applied = retry == null ? checks.appliedAgain(again, misfit) : null;
    if (applied != null) {
      evidence.add(applied);
    }

    boolean stale = checks.isStaleRead(misfit);
    String or = stale ? ", or a read was stale" : orLost();
    String repeat = "as if %s took effect more than once%s".formatted(checks.describe(again), or);
    String retried = checks.name(again.call().peer()) + " retried an operation with a new id";
    String head = retry == null ? "Results are " + repeat : retried + ", and results are " + repeat;
    String subject = misfit == again ? "it" : checks.describe(misfit);
    String text = "%s: %s %s. %s.".formatted(head, subject, shows, sent);
    TraceEvent request = retry == null ? again.call() : retry;
    List<Step> steps =
        List.of(
            new Step(request.id(), sent),
            new Step(misfit.result().id(), checks.describe(misfit) + " " + shows));
    Finding finding = checks.finding(once, misfit, retry, text, evidence).saying(text, steps);
    if (retry != null) {
      finding = finding.headed(retried);
    } else if (stale) {
      finding = finding.headed(head, "Results are as if a read was stale or a write ran again");
    } else {
      String brief =
          "Results are as if an operation " + (or.isEmpty() ? "" : "was lost or ") + "ran again";
      finding = finding.headed(head, brief);
    }
    if (applied != null) {
      finding = finding.shownBy(finding.evidence(), applied.at());
    }
    return finding
        .because(retry == null ? null : Cause.RENUMBERED.id())
        .marking(
            Stream.concat(
                    checks.marked(again, evidence, misfit).stream(),
                    Stream.of(retry, misfit.result()))
                .filter(Objects::nonNull)
                .map(TraceEvent::id)
                .distinct()
                .sorted()
                .toList());
  }

  private String sent(ClientOperation again, String renumbered) {
    List<Send> sends = again.repeated();
    int arrivals = again.arrivals(sends);
    return "%s sent %s %s%s%s"
        .formatted(
            checks.name(again.call().peer()),
            checks.call(again),
            sends.size() == 1 ? "once" : sends.size() + " times" + duration(sends),
            renumbered,
            arrivals > sends.size()
                ? ", and the network delivered it %d times".formatted(arrivals)
                : "");
  }

  /** A long time is worth naming, because a server may have let the operation's entry expire. */
  private static String duration(List<Send> sends) {
    long micros = sends.isEmpty() ? 0 : sends.get(sends.size() - 1).t() - sends.get(0).t();
    long seconds = micros / 1_000_000;
    return seconds < 10 ? "" : " over " + seconds + " s";
  }

  /**
   * Describes a client that changed an operation's id between retries, so that no server can detect
   * the duplicate.
   */
  private static String renumbered(List<Send> sends) {
    for (String number : ClientOperation.NUMBERS) {
      long different =
          sends.stream().flatMap(send -> ClientOperation.numbers(send, number)).distinct().count();
      if (different > 1) {
        return " with %d different %ss".formatted(different, number);
      }
    }
    return "";
  }

  private String orLost() {
    History history = new History(checks.model, checks.until(misfit));
    return LostWrite.before(checks.operation(misfit), history, checks::fits)
        .map(lost -> ", or c%d's %s was lost".formatted(lost.client(), OperationText.brief(lost)))
        .orElse("");
  }

  /** Adds the operation that the repeat contradicts: without it, the result would be right. */
  Finding withContradicted(Finding repeated, List<ClientOperation> proof) {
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
        checks.describe(other)
            + (result == null ? " had completed" : " had returned " + Brief.of(result));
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
}
