package paxoslab.diagnose.resources;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Facts.Budget;
import paxoslab.trace.Finding;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.Header;
import paxoslab.trace.PartialRunIndex;
import paxoslab.trace.RunIndex;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Send;
import paxoslab.trace.TraceEvent.Start;
import paxoslab.util.Phrases;
import paxoslab.wire.Messages;

/** Blames a store for its peers' calls if it makes more proposals than it needs. */
final class ExtraProposals {
  private ExtraProposals() {}

  /**
   * Returns a diagnosis if one instance for each operation would have met the budget. If the peers
   * aren't the student's, it suffices that there are more proposals than operations.
   *
   * @param period the events in which the calls were counted
   */
  static Optional<Diagnosis> detect(List<TraceEvent> period, Budget budget, Header header) {
    Set<List<Integer>> started = new HashSet<>();
    List<Start> proposals = new ArrayList<>();
    for (TraceEvent event : period) {
      if (event instanceof Start call
          && call.at() != null
          && started.add(List.of(call.peer(), call.seq()))) {
        proposals.add(call);
      }
    }
    int operations = budget.units();
    long instances = proposals.stream().mapToInt(Start::seq).distinct().count();
    boolean instancesExplain = budget.total() * operations <= budget.limit() * instances;
    boolean peersAreHidden = budget.rows().stream().allMatch(row -> row.line() == null);
    if (operations == 0 || proposals.size() <= operations) {
      return Optional.empty();
    }
    List<Send> copies = parallelCopies(period);
    if (2 * copies.size() > operations
        && budget.total() * operations <= budget.limit() * proposals.size()) {
      return Optional.of(blameClient(copies.getLast(), proposals.size(), header));
    } else if (!instancesExplain && !peersAreHidden) {
      return Optional.empty();
    }
    List<Start> examples = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    for (List<Start> ofLine :
        Spending.largestFirst(proposals, call -> String.valueOf(call.at()), _ -> 1)) {
      Start example = ofLine.getLast();
      String share = "made " + Phrases.count(ofLine.size(), "proposal");
      examples.add(example);
      steps.add(
          new Step(
              example.id(),
              "The line that starts instance %d %s".formatted(example.seq(), share),
              share,
              false,
              Finding.Clue.NONE,
              example.at()));
    }
    String text =
        "The servers made %s in %s for %s"
            .formatted(
                Phrases.count(proposals.size(), "proposal"),
                Phrases.count(instances, "instance"),
                Phrases.count(operations, "operation"));
    return Optional.of(
        Diagnosis.of(
                Cause.NEEDLESS_PROPOSAL,
                text,
                examples.getFirst().peer(),
                examples.getFirst().at(),
                examples.stream())
            .withSteps(steps.toArray(Step[]::new))
            .withHeadline("The servers propose more often than they need to"));
  }

  /** The delivered requests that a client sent to a further server in the same step. */
  private static List<Send> parallelCopies(List<TraceEvent> period) {
    RunIndex index = new PartialRunIndex(period);
    Map<List<Object>, Integer> firstReceivers = new HashMap<>();
    List<Send> copies = new ArrayList<>();
    for (TraceEvent event : period) {
      Send send = event instanceof TraceEvent.Deliver ? index.request(event).orElse(null) : null;
      if (send != null && Messages.isOfStore(send.msg())) {
        Integer first = firstReceivers.putIfAbsent(List.of(send.cause(), send.msg()), send.to());
        if (first != null && first != send.to()) {
          copies.add(send);
        }
      }
    }
    return copies;
  }

  private static Diagnosis blameClient(Send copy, int proposals, Header header) {
    String headline =
        header.nodes().get(copy.from()).name() + " sends operations to several servers in parallel";
    String text =
        "%s. The servers made %s".formatted(headline, Phrases.count(proposals, "proposal"));
    return Diagnosis.of(Cause.ASKED_IN_PARALLEL, text, copy.from(), copy.at(), Stream.of(copy))
        .withSteps(
            new Step(
                copy.id(),
                "A further server gets the same operation",
                "asked a further server",
                false,
                Finding.Clue.NONE,
                copy.at()))
        .withHeadline(headline);
  }
}
