package paxoslab.visualizer.branch;

import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import paxoslab.api.AcceptArgs;
import paxoslab.api.PrepareArgs;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.FirstDifference;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.source.Blame;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Operations;
import paxoslab.visualizer.playback.state.TimelineOperation;

/**
 * Writes the sentences that say how a what-if branch, in which the user has changed the fate of one
 * message, ends differently from its parent run. {@link WhatIfComparison} calls one of the four
 * {@code for} methods, depending on which runs violate a rule.
 */
final class WhatIfWording {
  /**
   * The texts of a {@link WhatIfOutcome}.
   *
   * @param result completes the heading "If this message is lost, ..."
   * @param detail further sentences; may be empty
   * @param remark a few words for the short verdict, such as {@code 96 ms later}; may be empty
   */
  record Texts(String result, String detail, String remark) {
    Texts(String result, String detail) {
      this(result, detail, /* remark= */ "");
    }
  }

  /** Each run's path to its goal, the milestone by which the runs are compared. */
  private final PathToMilestone parentPath;

  private final PathToMilestone branchPath;
  private final Timeline parent;
  private final Timeline branch;
  private final FirstDifference difference;
  private final RunSources code;

  WhatIfWording(
      PathToMilestone parentPath,
      PathToMilestone branchPath,
      FirstDifference difference,
      RunSources code) {
    this.parentPath = parentPath;
    this.branchPath = branchPath;
    this.parent = parentPath.run();
    this.branch = branchPath.run();
    this.difference = difference;
    this.code = code;
  }

  /**
   * Describes a branch that violates a rule.
   *
   * @param isLecture true if the parent has lecture notes, in which case no source line is named
   */
  Texts forViolation(RunSummary summary, boolean isLecture) {
    Finding parentViolation = parent.trace().failure().orElse(null);
    boolean isSameBug =
        WhatIfComparison.violatedRule(parent).equals(WhatIfComparison.violatedRule(branch))
            || (Milestone.choosesTwice(parent) && Milestone.choosesTwice(branch));
    String verdict = summary.verdictAsClause();
    String remark = isSameBug ? "Same bug" : "";
    if (Milestone.choosesTwice(parent) && !Milestone.choosesTwice(branch)) {
      String chosen =
          Milestone.describeLastDecision(branch).map("only "::concat).orElse("nothing is chosen");
      String detail = "There is no second value, but the code is still wrong.";
      return new Texts(chosen + ", but " + verdict, detail, remark);
    }

    String detail = explainViolation();
    if (!isSameBug) {
      String opening =
          parentViolation == null ? "a rule is violated: " : "the bug shows in another way: ";
      return new Texts(opening + verdict, detail);
    }
    if (!isLecture && parentViolation != null) {
      detail +=
          faultyLine(parentViolation).map(" The code is wrong: look at %s."::formatted).orElse("");
    }
    boolean hasTwoValues = Milestone.choosesTwice(branch);
    String result = hasTwoValues ? verdict + " all the same" : describeSameBug(parentViolation);
    return new Texts(result, detail, remark);
  }

  private String explainViolation() {
    if (difference.runsAreEqual()) {
      return "The rule is violated before your choice makes a difference.";
    }
    return new MessageFateCaptions(branchPath, parent).describeBesideProof().orElse("");
  }

  private String describeSameBug(@Nullable Finding parentViolation) {
    Finding violation = branch.trace().failure().orElseThrow();
    boolean blamesServersStep =
        violation.severity() != Severity.BOUND && branch.peerLanes().contains(violation.peer());
    if (!blamesServersStep) {
      return "the same rule is still violated";
    }
    boolean isSameServer = parentViolation != null && parentViolation.peer() == violation.peer();
    return branch.laneName(violation.peer())
        + (isSameServer ? " still takes its wrong step" : " takes the same wrong step");
  }

  /**
   * Describes a branch whose parent missed a bound or an expectation, which the test doesn't check
   * in a branch.
   */
  Texts forUncheckedExpectation(Finding parentViolation) {
    String detail =
        "The test doesn't repeat that check in a changed run. " + codeIsStillWrong(parentViolation);
    for (TimelineOperation operation : Operations.of(branch).all()) {
      if (operation.isPending()) {
        String result = branch.laneName(operation.client()) + "'s operation is still not done";
        return new Texts(result, detail, "Still not done");
      }
    }
    return new Texts("the test gives no verdict", detail, "No verdict");
  }

  /** Describes a branch that violates no rule, although its parent does. */
  Texts forHiddenBug(Finding parentViolation, RunSummary summary) {
    String detail = codeIsStillWrong(parentViolation);
    if (!summary.buggyEvents().isEmpty()) {
      detail = "The red step is still a bug, but nothing exposes it. " + detail;
    }
    return new Texts("the bug stays hidden", detail);
  }

  private String codeIsStillWrong(Finding parentViolation) {
    return faultyLine(parentViolation)
        .map("The code is still wrong: look at %s."::formatted)
        .orElse("The code is still wrong.");
  }

  /** The location of the source line that is proved to cause the parent's violation. */
  private Optional<String> faultyLine(Finding parentViolation) {
    // No single line is to blame when peers report two different values.
    boolean hasSingleCause = !parentViolation.violates(Rules.AGREEMENT);
    return Blame.of(parentViolation, parent, code)
        .filter(line -> hasSingleCause && line.isCause())
        .map(Blame::location);
  }

  /** Describes two runs without a violation. {@code goalKey} identifies their goal. */
  Texts forCorrectRuns(Milestone.Key goalKey) {
    String result = difference.runsAreEqual() ? "nothing changes" : compareGoals();
    StringJoiner detail = new StringJoiner(" ");
    if (branchPath.goal() == null && parentPath.goal() != null) {
      detail.add(describeEndBeforeGoal(goalKey.lane()));
    }
    describeBallot().ifPresent(detail::add);
    if (!branchPath.endsLike(parentPath)) {
      describeAgreement(goalKey).ifPresent(detail::add);
    }
    return new Texts(result, detail.toString(), branchPath.describeDelay(parentPath).orElse(""));
  }

  /** Says whether the ballot of a changed prepare or promise gets as far as its accepts. */
  private Optional<String> describeBallot() {
    Arrow target = branchPath.target();
    if (target == null
        || !branch.isPaxosAlone()
        || !(branch.matter().requestMessage(target.start()) instanceof PrepareArgs prepare)) {
      return Optional.empty();
    }
    int proposer = branch.lane(branch.matter().requestIndex(target.start()));
    boolean reaches = reachesPhase2(proposer, prepare, branch);
    String fate = reaches ? "now reaches" : "no longer reaches";
    if (reaches == reachesPhase2(proposer, prepare, parent)) {
      fate = reaches ? "still reaches" : "still doesn't reach";
    }
    return Optional.of("Ballot %d %s phase 2.".formatted(prepare.n(), fate));
  }

  private static boolean reachesPhase2(int proposer, PrepareArgs prepare, Timeline run) {
    return run.arrows().stream()
        .filter(message -> message.from() == proposer)
        .anyMatch(message ->
            run.carries(message.start()) instanceof AcceptArgs accept
                && accept.seq() == prepare.seq()
                && accept.n() == prepare.n());
  }

  private String compareGoals() {
    Milestone oldGoal = parentPath.goal();
    Milestone newGoal = branchPath.goal();
    if (newGoal == null) {
      return oldGoal == null
          ? "the outcome stays the same"
          : oldGoal.unreachedSentence() + " when the run ends";
    } else if (newGoal.isSameAs(oldGoal)) {
      boolean bypassesLateMessage =
          branchPath.fate() == WhatIfChange.Kind.DELAY && !branchPath.goalDependsOnTarget();
      String connective = bypassesLateMessage ? " another way, " : " anyway, ";
      return newGoal.sentence()
          + branchPath.describeDelay(parentPath).map(connective::concat).orElse(" all the same");
    } else if (oldGoal == null) {
      return newGoal.sentence();
    }
    int node = branch.lane(newGoal.index());
    if (newGoal.key().kind() == Milestone.Kind.LEADER && node == parent.lane(oldGoal.index())) {
      return branch.laneName(node) + " leads all the same, but in " + newGoal.value();
    }
    return newGoal.sentence() + " instead";
  }

  /** {@code node} is the node that should have reached the goal, or -1 if the goal concerns all. */
  private String describeEndBeforeGoal(int node) {
    String ends =
        "The run ends "
            + VirtualTime.format(branchPath.microsSinceDivergence(branch.size() - 1))
            + " after your choice";
    boolean hasCrashed = node >= 0 && branch.killedAt(node) < branch.size();
    return hasCrashed
        ? ends + ", and " + branch.laneName(node) + " has crashed by then."
        : ends + ".";
  }

  /** In Paxos, points out that only one value is chosen in the changed message's instance. */
  private Optional<String> describeAgreement(Milestone.Key goalKey) {
    List<String> decisions = decisionsInInstance(branch);
    if (!parent.isPaxosAlone() || decisions.size() != 1) {
      return Optional.empty();
    } else if (goalKey.kind() == Milestone.Kind.CHOSEN) {
      return Optional.of("Agreement holds: only one value is chosen.");
    }
    return decisions.equals(decisionsInInstance(parent))
        ? Optional.of("In both runs, " + decisions.getFirst() + ".")
        : Optional.empty();
  }

  private List<String> decisionsInInstance(Timeline run) {
    return Milestone.decisions(run, /* defaultInstance= */ 0).stream()
        .filter(decision -> decision.key().subject().equals(branchPath.instance()))
        .map(Milestone::sentence)
        .toList();
  }
}
