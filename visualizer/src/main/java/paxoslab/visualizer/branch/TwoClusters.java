package paxoslab.visualizer.branch;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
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
 * Runs two clusters under one schedule, to show a class why a rule of Paxos is needed. The user
 * controls peers that lack the rule, and the reference solution gets the same calls, deliveries and
 * losses.
 */
public final class TwoClusters {
  private static final int PEERS = 3;

  private final DisabledRule rule;
  private final WhatIf live;
  private final WhatIf right;
  private final Map<Branch, Timeline> referenceRuns = new ConcurrentHashMap<>();

  /** Creates both clusters, in which nothing has happened yet. */
  public TwoClusters(DisabledRule rule, Path root) throws NoWhatIfException {
    this.rule = rule;
    right = WhatIf.begin(SolutionFinder.find("reference", root), PEERS);
    Solution broken = rule.solution(root);
    live =
        WhatIf.of(Scenario.pooled(pool -> LiveRun.begin(broken, pool, PEERS, rule.rule())), broken);
  }

  /** The run of the peers that lack the rule. */
  public WhatIf live() {
    return live;
  }

  /** The reference solution's run under a branch's schedule, computed on first use. */
  public Timeline right(Branch run) {
    return referenceRuns.computeIfAbsent(
        run, of -> new Timeline(right.replay(of.trace().choiceValues())));
  }

  private FirstDifference divergence(Branch run) {
    return FirstDifference.of(run.timeline(), right(run));
  }

  /** True once the two clusters have diverged. */
  public boolean haveDiverged(Branch run) {
    return !divergence(run).same();
  }

  /** A sentence that states the disabled rule. */
  public String rule() {
    return "The rule that is switched off: " + Rules.find(rule.rule()).orElseThrow().sentence();
  }

  /** The summary of the cluster with the rule, once the two have diverged. */
  public RunSummary with(Branch run) {
    FirstDifference parting = divergence(run);
    Timeline kept = right(run);
    int at = parting.index();
    // The rule may only make a peer wait. The next event is then the user's next call.
    boolean waits = at == kept.size() || kept.event(at) instanceof TraceEvent.Call;
    Map<Integer, String> steps = new TreeMap<>();
    if (waits) {
      steps.put(at - 1, kept.laneName(kept.lane(at - 1)) + " waits for a majority");
    } else {
      steps.put(at, ManualRunCaptions.step(kept, at, ""));
    }
    IntStream adoptions =
        IntStream.range(at, kept.size()).filter(i -> !ManualRunCaptions.adopts(kept, i).isEmpty());
    adoptions.findFirst().ifPresent(i -> steps.put(i, ManualRunCaptions.adopts(kept, i)));
    for (Arrow one : kept.arrows()) {
      if (one.rejected() && !one.loopback() && one.start() > at) {
        steps.put(one.start(), new Captions(kept).at(one.start()));
      }
    }
    steps.putAll(proof(run).headMap(at));
    String chosen = Milestone.chosen(kept).map("Only "::concat).orElse("Nothing is chosen");
    String verdict = run.trace().failure().isEmpty() ? "The rule is kept" : chosen;
    RunSummary.addDecisions(steps, kept, at);
    return RunSummary.of("With the rule", verdict, Ending.CORRECT, steps, Set.of(), -1);
  }

  /** The summary of the cluster without the rule. */
  public RunSummary without(Branch run) {
    FirstDifference parting = divergence(run);
    TreeMap<Integer, String> steps = proof(run);
    if (steps.isEmpty()) {
      int at = parting.index();
      steps.put(
          at,
          at < run.timeline().size()
              ? ManualRunCaptions.step(run.timeline(), at, "")
              : parting.left());
    }
    Optional<Finding> broken = run.trace().failure().or(() -> violation(run));
    Timeline own = run.timeline();
    steps.replaceAll((i, words) -> Proposal.at(i, own).flatMap(Proposal::ignores).orElse(words));
    String verdict = broken.map(one -> Evidence.of(one, own).verdict()).orElse("");
    // Peers may report a value that no majority has accepted.
    IntStream decided = Milestone.decisions(own, 0).stream().mapToInt(Milestone::index);
    boolean chosen = decided.allMatch(index -> own.event(index) instanceof TraceEvent.Reply);
    boolean twice = broken.isPresent() && Milestone.choosesTwice(own);
    verdict = twice && !chosen ? "Two values were learned" : verdict;
    RunSummary.addDecisions(steps, own, parting.index());
    // Steps that both clusters take are correct.
    Set<Integer> wrong = broken.isEmpty() ? Set.of() : steps.tailMap(parting.index()).keySet();
    Ending unsafe = twice ? Ending.TWO_VALUES : Ending.BROKEN;
    Ending ending = broken.isEmpty() ? Ending.CORRECT : unsafe;
    return RunSummary.of("Without the rule", verdict, ending, steps, wrong, -1);
  }

  /** The captions of the steps that violate the rule, by event index. */
  private TreeMap<Integer, String> proof(Branch run) {
    TreeMap<Integer, String> steps = new TreeMap<>();
    violation(run).stream()
        .flatMap(finding -> ProofPoint.of(finding, run.timeline()).stream())
        .filter(step -> step.number() > 0)
        .forEach(step -> steps.put(step.index(), step.caption()));
    return steps;
  }

  private Optional<Finding> violation(Branch run) {
    return run.trace().findings().stream().filter(f -> f.rule().equals(rule.rule())).findFirst();
  }

  /**
   * Executes the next step of the prepared schedule, first returning to the schedule if the run has
   * left it.
   *
   * @return empty after the last step
   */
  public Optional<Branch> next(Branch run) {
    Branch from = lastPrepared(run);
    return stepAfter(from).map(step -> known(from, step).orElseGet(() -> execute(from, step)));
  }

  /** Describes the step that {@link #next} would execute; empty after the last one. */
  public Optional<String> upcoming(Branch run) {
    Branch from = lastPrepared(run);
    return stepAfter(from)
        .map(
            step ->
                change(from, step)
                    .map(one -> one.text(one.spoken()))
                    .orElseGet(() -> ManualRunCaptions.spoken(LiveStep.of(step))));
  }

  /** The position in the prepared schedule, such as {@code Next, step 3 of 8}. */
  public String progress(Branch run) {
    return "Next, step %d of %d".formatted(lastPrepared(run).depth() + 1, rule.steps().size());
  }

  /** The deepest ancestor of a run, or the run itself, that follows the prepared schedule. */
  private Branch lastPrepared(Branch run) {
    Branch last = run.parent().map(this::lastPrepared).orElse(run);
    boolean keeps = stepAfter(last).map(TwoClusters::title).equals(Optional.of(run.title()));
    return keeps && run.depth() == last.depth() + 1 ? run : last;
  }

  private Optional<String> stepAfter(Branch prepared) {
    return rule.steps().stream().skip(prepared.depth()).findFirst();
  }

  private Optional<Branch> known(Branch from, String step) {
    return live.children(from).filter(child -> child.title().equals(title(step))).findFirst();
  }

  private static String title(String step) {
    return step.startsWith("start/") ? LiveStep.of(step).text() : step;
  }

  private static Optional<Change> change(Branch from, String step) {
    return from.at(from.lastStep()).waiting().stream()
        .flatMap(message -> message.fates().stream())
        .filter(change -> change.text().equals(step))
        .findFirst();
  }

  private Branch execute(Branch from, String step) {
    return change(from, step)
        .map(change -> live.branchFrom(from, change))
        .orElseGet(() -> live.branchFrom(from, LiveStep.of(step)));
  }
}
