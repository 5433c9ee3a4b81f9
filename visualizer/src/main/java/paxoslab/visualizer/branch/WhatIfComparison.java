package paxoslab.visualizer.branch;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.rules.HostRules;
import paxoslab.rules.LabRules;
import paxoslab.rules.RuleEntry;
import paxoslab.rules.Rules;
import paxoslab.rules.Severity;
import paxoslab.trace.Finding;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.FirstDifference;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Acceptors;

/**
 * Compares a what-if branch with its parent run, and builds the {@link WhatIfOutcome}.
 *
 * <p>The runs are compared by one {@link Milestone}, such as the choice of a value or the election
 * of a leader. This class picks the milestone that shows their difference best. {@link
 * PathSummarizer} then captions each run's path to it, and {@link WhatIfWording} writes the
 * heading.
 */
final class WhatIfComparison {
  /** The rules that a step of the test or a second run checks, and no invariant. */
  private static final Set<RuleEntry> CHECKED_BY_TEST =
      Stream.of(
              Rules.LESSON,
              Rules.VALUES_RELEASED,
              LabRules.MEMORY_RELEASED,
              LabRules.SAVE_RESTORE,
              HostRules.TASK_LEAK,
              HostRules.RUN_LIMITS,
              HostRules.DETERMINISTIC,
              HostRules.SOLO_REPLAY,
              HostRules.PEER_PROCESS)
          .collect(Collectors.toUnmodifiableSet());

  /** At most this many milestones are searched for one that depends on the changed message. */
  private static final int MAX_SEARCHED_MILESTONES = 8;

  private WhatIfComparison() {}

  static WhatIfOutcome compare(Branch branch, Timeline parentWithNotes, RunSources code) {
    WhatIfChange change = Objects.requireNonNull(branch.change());
    Branch parent = branch.parent().orElseThrow();
    Timeline branchRun = branch.timeline();
    // A branch has no lecture notes. If both runs show the same bug, ignore the parent's notes too,
    // so that both describe it in the same words.
    boolean ignoresNotes =
        violatedRule(branchRun).equals(violatedRule(parentWithNotes))
            || Milestone.choosesTwice(branchRun);
    Timeline parentRun = ignoresNotes ? parent.timeline() : parentWithNotes;

    FirstDifference difference = FirstDifference.of(parentRun, branchRun);
    int divergence = difference.index();
    int sendId = change.sendIn(branchRun);
    // After the runs diverge, the same id means a different event in each.
    int sendIdInParent = sendId < divergence ? sendId : -1;
    int instance = sendId < 0 ? 0 : Acceptors.of(branchRun).instance(sendId);
    PathToMilestone parentPath =
        PathToMilestone.of(parentRun, divergence, sendIdInParent, /* fate= */ null, instance);
    PathToMilestone branchPath =
        PathToMilestone.of(branchRun, divergence, sendId, change.kind(), instance);
    Milestone.Key question =
        preferLeaderChange(pickMilestone(parentPath, branchPath), parentPath, branchPath);
    parentPath = parentPath.withGoal(question);
    branchPath = branchPath.withGoal(question);

    List<ProofPoint> sharedProof = sharedProof(parentWithNotes, divergence);
    RunSummary parentSummary =
        new PathSummarizer(parentPath, branchPath).summarize(parent.unchangedLabel(), sharedProof);
    RunSummary branchSummary =
        new PathSummarizer(branchPath, parentPath)
            .summarize(/* title= */ "", sharedProof)
            .withSharedProofOf(parentSummary, branchRun, divergence, hasNotes(parentRun));
    branchSummary = new MessageFateCaptions(branchPath, parentRun).appendLateArrival(branchSummary);

    WhatIfWording wording = new WhatIfWording(parentPath, branchPath, difference, code);
    Finding parentViolation = parentRun.trace().failure().orElse(null);
    WhatIfWording.Texts texts;
    if (branchSummary.hasViolation()) {
      texts = wording.forViolation(branchSummary, hasNotes(parentWithNotes));
    } else if (parentViolation == null) {
      texts = wording.forCorrectRuns(question);
    } else if (isUncheckedInBranch(parentViolation)) {
      texts = wording.forUncheckedExpectation(parentViolation);
    } else {
      texts = wording.forHiddenBug(parentViolation, branchSummary);
    }
    Milestone goal = branchPath.goal();
    boolean sameGoal = goal == null ? parentPath.goal() == null : goal.isSameAs(parentPath.goal());
    boolean sameOutcome = sameGoal && parentViolation == null && !branchSummary.hasViolation();
    return new WhatIfOutcome(
        change.condition() + texts.result(),
        texts.detail().strip(),
        parentSummary,
        branchSummary,
        texts.remark(),
        sameOutcome);
  }

  static Optional<String> violatedRule(Timeline run) {
    return run.trace().failure().map(Finding::ruleId);
  }

  private static boolean hasNotes(Timeline run) {
    return !LectureStops.of(run).notes().isEmpty();
  }

  /** True for a violation whose check may not run in a run that the user has changed. */
  static boolean isUncheckedInBranch(Finding violation) {
    return violation.severity() == Severity.BOUND
        || violation.isStall()
        || (!violation.isDeclared() && violation.violatesAny(CHECKED_BY_TEST));
  }

  /**
   * The steps that prove the parent's violation, if all of them precede the divergence; otherwise
   * none.
   */
  private static List<ProofPoint> sharedProof(Timeline parent, int divergence) {
    Finding violation = parent.trace().failure().orElse(null);
    List<ProofPoint> steps = violation == null ? List.of() : ProofPoint.listFor(violation, parent);
    return steps.stream().allMatch(step -> step.index() < divergence) ? steps : List.of();
  }

  /**
   * Picks the milestone to compare: the first with a different outcome, else the first that depends
   * on the changed message, else the next one.
   */
  private static Milestone.Key pickMilestone(PathToMilestone parent, PathToMilestone branch) {
    return parent.milestones().stream()
        .filter(milestone -> hasDifferentOutcome(milestone, parent.run(), branch))
        .findFirst()
        .or(() -> firstDependentMilestone(parent))
        .or(() -> firstDependentMilestone(branch))
        .or(() -> parent.milestones().stream().findFirst())
        .or(() -> branch.milestones().stream().findFirst())
        .map(Milestone::key)
        .orElse(Milestone.Key.NONE);
  }

  private static boolean hasDifferentOutcome(
      Milestone inParent, Timeline parentRun, PathToMilestone branch) {
    // Outside Paxos, only clients' results count, because later leaders depend on random timeouts.
    if (!parentRun.isPaxos() && !parentRun.isClient(parentRun.lane(inParent.index()))) {
      return false;
    }
    Milestone inBranch = branch.withGoal(inParent.key()).goal();
    return inBranch != null && !inParent.isSameAs(inBranch);
  }

  private static Optional<Milestone> firstDependentMilestone(PathToMilestone path) {
    return path.milestones().stream()
        .limit(MAX_SEARCHED_MILESTONES)
        .filter(milestone -> path.withGoal(milestone.key()).goalDependsOnTarget())
        .findFirst();
  }

  /**
   * If the runs elect different leaders on the way to the picked milestone, returns that election
   * instead, because it is the bigger difference.
   */
  private static Milestone.Key preferLeaderChange(
      Milestone.Key picked, PathToMilestone parent, PathToMilestone branch) {
    Milestone inBranch = branch.withGoal(picked).lastElection().orElse(null);
    if (inBranch == null) {
      return picked;
    }
    Milestone inParent = parent.withGoal(inBranch.key()).goal();
    boolean leadersDiffer =
        inParent != null
            && parent.run().lane(inParent.index()) != branch.run().lane(inBranch.index());
    return leadersDiffer ? inBranch.key() : picked;
  }
}
