package paxoslab.visualizer.branch;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import paxoslab.explore.LiveRun;
import paxoslab.explore.LiveStep;
import paxoslab.rules.Rules;
import paxoslab.solution.Solution;
import paxoslab.solution.SolutionFinder;
import paxoslab.trace.Finding;
import paxoslab.trace.TraceEvent;
import paxoslab.visualizer.branch.RunSummary.Ending;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.FirstDifference;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.narration.ProofPoint;

/**
 * Runs two clusters under one schedule, to show students why a rule of Paxos is needed. The user
 * delivers each message in the <em>buggy</em> cluster, whose peers ignore the rule. The
 * <em>reference</em> cluster, whose peers are correct, then gets the same calls, deliveries and
 * losses.
 *
 * <p>Each step of the user creates a {@link Branch} of the buggy cluster, and the methods take such
 * a branch as the current state. Instead of choosing the steps, the user can follow the rule's
 * <em>prepared schedule</em>, which leads to two chosen values.
 */
public final class TwoClusters {
  private static final int PEERS = 3;

  private final DisabledRule rule;
  private final WhatIf buggyCluster;
  private final WhatIf referenceCluster;

  /** The reference cluster's run for each branch of the buggy cluster. */
  private final Map<Branch, Timeline> referenceRuns = new ConcurrentHashMap<>();

  /** Creates both clusters, in which nothing has happened yet. */
  public TwoClusters(DisabledRule rule, Path root) throws NoWhatIfException {
    this.rule = rule;
    referenceCluster = WhatIf.startManualRun(SolutionFinder.find("reference", root), PEERS);
    Solution buggySolution = rule.solution(root);
    buggyCluster =
        WhatIf.of(
            Scenario.runWithPool(pool -> LiveRun.begin(buggySolution, pool, PEERS, rule.rule())),
            buggySolution);
  }

  /** The tree of the buggy cluster's runs. */
  public WhatIf buggyCluster() {
    return buggyCluster;
  }

  /** The reference solution's run under a branch's schedule, computed on first use. */
  public Timeline referenceRun(Branch run) {
    return referenceRuns.computeIfAbsent(
        run, branch -> new Timeline(referenceCluster.replay(branch.trace().choiceValues())));
  }

  private FirstDifference firstDifference(Branch run) {
    return FirstDifference.of(run.timeline(), referenceRun(run));
  }

  /** True once the two clusters have diverged. */
  public boolean haveDiverged(Branch run) {
    return !firstDifference(run).runsAreEqual();
  }

  /** A sentence that states the disabled rule. */
  public String describeRule() {
    return "The rule that is switched off: " + Rules.find(rule.rule()).orElseThrow().sentence();
  }

  /**
   * Summarizes the reference cluster's run: what it does differently, its first adoption of a
   * value, its rejections and its decisions. The clusters must have diverged.
   */
  public RunSummary summaryWithRule(Branch run) {
    int divergence = firstDifference(run).index();
    Timeline reference = referenceRun(run);
    Map<Integer, String> captions = new TreeMap<>();
    // The rule may only make a peer wait. The next event, if any, is then the user's next call.
    if (divergence == reference.size() || reference.event(divergence) instanceof TraceEvent.Call) {
      String peer = reference.laneName(reference.lane(divergence - 1));
      captions.put(divergence - 1, peer + " waits for a majority");
    } else {
      captions.put(divergence, ManualRunCaptions.describeEvent(reference, divergence));
    }
    Proposal.firstAdoption(reference, divergence)
        .ifPresent(adoption -> captions.put(adoption.index(), adoption.describe() + "."));
    for (Arrow reply : reference.arrows()) {
      if (reply.rejected() && !reply.loopback() && reply.start() > divergence) {
        captions.put(reply.start(), new Captions(reference).at(reply.start()));
      }
    }
    // Both summaries begin with the steps that the clusters share.
    captions.putAll(proofCaptions(run).headMap(divergence));
    RunSummary.addDecisions(captions, reference, divergence);
    String chosen =
        Milestone.describeLastDecision(reference).map("Only "::concat).orElse("Nothing is chosen");
    String verdict = run.trace().failure().isEmpty() ? "The rule is kept" : chosen;
    return RunSummary.of(
        "With the rule", verdict, Ending.CORRECT, captions, Set.of(), RunSummary.NO_EVENT);
  }

  /**
   * Summarizes the buggy cluster's run: the steps that violate the rule (or else the first
   * difference), and its decisions.
   */
  public RunSummary summaryWithoutRule(Branch run) {
    FirstDifference difference = firstDifference(run);
    int divergence = difference.index();
    Timeline buggy = run.timeline();
    TreeMap<Integer, String> captions = proofCaptions(run);
    if (captions.isEmpty()) {
      captions.put(
          divergence,
          divergence < buggy.size()
              ? ManualRunCaptions.describeEvent(buggy, divergence)
              : difference.left()); // Its description of the buggy run, which has no event there.
    }
    captions.replaceAll((i, caption) ->
        Proposal.at(i, buggy).flatMap(Proposal::describeIgnoredValue).orElse(caption));
    RunSummary.addDecisions(captions, buggy, divergence);

    String title = "Without the rule";
    Finding violation = run.trace().failure().or(() -> violationOfDisabledRule(run)).orElse(null);
    if (violation == null) {
      return RunSummary.of(
          title, /* verdict= */ "", Ending.CORRECT, captions, Set.of(), RunSummary.NO_EVENT);
    }
    boolean hasTwoValues = Milestone.choosesTwice(buggy);
    String verdict =
        hasTwoValues ? Milestone.describeTwoValues(buggy) : Evidence.of(violation, buggy).verdict();
    Ending ending = hasTwoValues ? Ending.TWO_VALUES : Ending.VIOLATION;
    // Steps that both clusters take are correct.
    Set<Integer> buggySteps = captions.tailMap(divergence).keySet();
    return RunSummary.of(title, verdict, ending, captions, buggySteps, RunSummary.NO_EVENT);
  }

  /** The captions of the steps that violate the rule, by event index. */
  private TreeMap<Integer, String> proofCaptions(Branch run) {
    TreeMap<Integer, String> steps = new TreeMap<>();
    violationOfDisabledRule(run).stream()
        .flatMap(finding -> ProofPoint.stepsOf(finding, run.timeline()).stream())
        .forEach(step -> steps.put(step.index(), step.caption()));
    return steps;
  }

  private Optional<Finding> violationOfDisabledRule(Branch run) {
    return run.trace().findings().stream()
        .filter(finding -> finding.ruleId().equals(rule.rule()))
        .findFirst();
  }

  /**
   * Executes the next step of the prepared schedule, first returning to the schedule if the run has
   * left it.
   *
   * @return empty after the last step
   */
  public Optional<Branch> takeScheduledStep(Branch run) {
    Branch from = lastOnSchedule(run);
    return scheduledStepAfter(from)
        .map(step -> existingChild(from, step).orElseGet(() -> execute(from, step)));
  }

  /** Describes the step that {@link #takeScheduledStep} would execute; empty after the last one. */
  public Optional<String> describeNextStep(Branch run) {
    Branch from = lastOnSchedule(run);
    return scheduledStepAfter(from)
        .map(step ->
            findChange(from, step)
                .map(change -> change.text(change.spoken()))
                .orElseGet(() -> ManualRunCaptions.describeAloud(LiveStep.parse(step))));
  }

  /** The position in the prepared schedule, such as {@code Next, step 3 of 8}. */
  public String progress(Branch run) {
    return "Next, step %d of %d".formatted(lastOnSchedule(run).depth() + 1, rule.steps().size());
  }

  /** The deepest ancestor of a run, or the run itself, that follows the prepared schedule. */
  private Branch lastOnSchedule(Branch run) {
    Branch ancestor = run.parent().map(this::lastOnSchedule).orElse(run);
    boolean parentIsOnSchedule = run.depth() == ancestor.depth() + 1;
    boolean isScheduledStep =
        scheduledStepAfter(ancestor).map(TwoClusters::branchTitle).equals(Optional.of(run.title()));
    return parentIsOnSchedule && isScheduledStep ? run : ancestor;
  }

  private Optional<String> scheduledStepAfter(Branch prepared) {
    return rule.steps().stream().skip(prepared.depth()).findFirst();
  }

  private Optional<Branch> existingChild(Branch from, String step) {
    return buggyCluster
        .children(from)
        .filter(child -> child.title().equals(branchTitle(step)))
        .findFirst();
  }

  /**
   * The title of the branch that a scheduled step creates. The schedule gives a proposal as the key
   * of a {@link LiveStep}, and any other step by that title.
   */
  private static String branchTitle(String step) {
    return step.startsWith("start/") ? LiveStep.parse(step).description() : step;
  }

  /** The fate of a message in flight that a scheduled step describes; empty for a proposal. */
  private static Optional<WhatIfChange> findChange(Branch from, String step) {
    return from.optionsAt(from.lastStep()).waiting().stream()
        .flatMap(message -> message.fates().stream())
        .filter(change -> change.text().equals(step))
        .findFirst();
  }

  private Branch execute(Branch from, String step) {
    return findChange(from, step)
        .map(change -> buggyCluster.branchFrom(from, change))
        .orElseGet(() -> buggyCluster.branchFrom(from, LiveStep.parse(step)));
  }
}
