package paxoslab.diagnose.resources;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import paxoslab.diagnose.Diagnosis;
import paxoslab.rules.Cause;
import paxoslab.trace.Budget;
import paxoslab.trace.Finding.Step;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceEvent.Call;

/** Blames a store's servers for their peers' calls if they start more instances than they need. */
final class ExtraProposals {
  private ExtraProposals() {}

  /**
   * Returns a diagnosis if one instance for each operation would have met the budget. If the peers
   * aren't the student's, it suffices that there are more proposals than operations.
   *
   * @param period the events in which the calls were counted
   */
  static Optional<Diagnosis> detect(List<TraceEvent> period, Budget budget) {
    Set<List<Integer>> started = new HashSet<>();
    List<Call> proposals = new ArrayList<>();
    for (TraceEvent event : period) {
      if (event instanceof Call call
          && !call.isStores()
          && call.op().equals("start")
          && call.at() != null
          && started.add(List.of(call.peer(), call.seq()))) {
        proposals.add(call);
      }
    }
    int operations = budget.units();
    long instances = proposals.stream().mapToInt(Call::seq).distinct().count();
    boolean instancesExplain = budget.total() * operations <= budget.limit() * instances;
    boolean peersAreHidden = budget.rows().stream().allMatch(row -> row.line() == null);
    if (operations == 0
        || proposals.size() <= operations
        || !(instancesExplain || peersAreHidden)) {
      return Optional.empty();
    }
    List<Call> examples = new ArrayList<>();
    List<Step> steps = new ArrayList<>();
    for (List<Call> ofLine :
        Spending.largestFirst(proposals, call -> String.valueOf(call.at()), call -> 1)) {
      Call example = ofLine.get(ofLine.size() - 1);
      String share = "made " + Account.count(ofLine.size(), "proposal");
      examples.add(example);
      steps.add(new Step(example.id(), "The line of this start " + share, share));
    }
    String text =
        "The servers made %s in %s for %s"
            .formatted(
                Account.count(proposals.size(), "proposal"),
                Account.count(instances, "instance"),
                Account.count(operations, "operation"));
    return Optional.of(
        Diagnosis.of(
                Cause.NEEDLESS_PROPOSAL,
                text,
                examples.get(0).peer(),
                examples.get(0).at(),
                examples.stream())
            .withSteps(steps.toArray(Step[]::new))
            .withHeadline("The servers propose more often than they need to"));
  }
}
