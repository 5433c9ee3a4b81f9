package paxoslab.visualizer.branch;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.trace.Finding;
import paxoslab.trace.VirtualTime;
import paxoslab.visualizer.branch.RunSummary.Ending;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.Wording;
import paxoslab.visualizer.playback.ballots.Votes;
import paxoslab.visualizer.playback.narration.Captions;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Milestone;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.state.FindingText;
import paxoslab.visualizer.playback.state.ServerTable;

/**
 * Picks and captions the few events that summarize one of the two runs of a what-if. The runs
 * differ in the fate of one message, the <em>target</em>, and are equal up to their
 * <em>divergence</em>.
 *
 * <p>A run that violates a rule is summarized by the steps that prove the violation. Any other run
 * is summarized by its path to the <em>goal</em>, the milestone by which the runs are compared. For
 * example:
 *
 * <pre>
 * 1. After 500 ms, p0 sends prepare 6
 * 2. p1's promise has reported "a", so p0 gives up its own "b"
 * 3. "a" is chosen
 * </pre>
 *
 * <p>The methods collect the captions in a map by event index. A step of the run (one stimulus at a
 * node, with its reaction) is one column of the diagram and has room for only one number, so the
 * first caption added for a step wins. A message is an {@link Arrow} from the index of its send
 * ({@code start}) to that of its arrival ({@code end}).
 */
final class PathSummarizer {
  /** The verdict of a run without a violation, if the other run has one. */
  private static final String HIDDEN_BUG_VERDICT = "No violation this time";

  /** Outside Paxos, a proof with more steps leaves no room for the caption of a retry. */
  private static final int MAX_PROOF_STEPS_WITH_RETRY = 2;

  private final PathToMilestone path;
  private final PathToMilestone otherPath;
  private final Timeline run;
  private final MessageFateCaptions fateCaptions;

  /** Null if this run doesn't reach the goal. */
  private final @Nullable Milestone goal;

  PathSummarizer(PathToMilestone path, PathToMilestone otherPath) {
    this.path = path;
    this.otherPath = otherPath;
    this.run = path.run();
    this.fateCaptions = new MessageFateCaptions(path, otherPath.run());
    this.goal = path.goal();
  }

  /**
   * Summarizes the run.
   *
   * @param sharedProof the steps that prove the unchanged run's violation, if both runs contain
   *     them
   */
  RunSummary summarize(String title, List<ProofPoint> sharedProof) {
    Finding violation = run.trace().failure().orElse(null);
    return violation == null
        ? summarizePathToGoal(title, sharedProof)
        : summarizeViolation(title, violation, sharedProof);
  }

  private RunSummary summarizeViolation(
      String title, Finding violation, List<ProofPoint> sharedProof) {
    boolean twoValuesChosen = Milestone.choosesTwice(run);
    Map<Integer, String> captions = new HashMap<>();
    if (twoValuesChosen && !hasLectureNotes()) {
      addProofOfTwoValues(captions, sharedProof);
    } else {
      for (ProofPoint step : ProofPoint.listFor(violation, run)) {
        // The violation's reason says more than the plain caption of the event that detects it.
        captions.remove(
            step.index(),
            new FindingText(violation, run).forDiagram(new Captions(run).at(step.index())));
        captions.merge(step.index(), step.caption(), (first, second) -> first + ". " + second);
      }
    }

    // Buggy steps are drawn red. With two chosen values, all are candidates, narrowed below.
    Predicate<Integer> isBuggy =
        ProofPoint.wrongStepFilter(violation, run).or(_ -> twoValuesChosen);
    Set<Integer> buggySteps = Set.copyOf(captions.keySet().stream().filter(isBuggy).toList());
    if (twoValuesChosen || Milestone.choosesTwice(otherPath.run())) {
      RunSummary.addDecisions(captions, run, /* divergence= */ 0);
      buggySteps = narrowToCauseAndEffect(buggySteps, Collections.max(captions.keySet()));
    }

    if (run.isPaxos() || captions.size() <= MAX_PROOF_STEPS_WITH_RETRY) {
      path.retransmission().ifPresent(retry -> addRetry(captions, retry));
    }
    addFateOfTarget(captions);
    String verdict =
        twoValuesChosen ? Milestone.describeTwoValues(run) : Evidence.briefVerdict(violation, run);
    Ending ending = twoValuesChosen ? Ending.TWO_VALUES : Ending.VIOLATION;
    return RunSummary.of(title, verdict, ending, captions, buggySteps, goalIndex());
  }

  /**
   * Captions how two values get chosen. Two invariants detect that, with different proofs, so this
   * uses neither, and both runs read alike.
   */
  private void addProofOfTwoValues(Map<Integer, String> captions, List<ProofPoint> sharedProof) {
    sharedProof.forEach(step -> captions.put(step.index(), step.caption()));
    Proposal.violationCaptions(run)
        .forEach((index, text) -> addIfStepIsFree(captions, index, text));
  }

  /**
   * Keeps only the last wrong action and, if two values are chosen, the final step, which chooses
   * the second. Earlier steps, such as choosing the first value, are correct.
   */
  private Set<Integer> narrowToCauseAndEffect(Set<Integer> buggySteps, int finalStep) {
    if (!Milestone.choosesTwice(run)) {
      return Set.of(buggySteps.stream().reduce(Math::max).orElse(finalStep));
    }
    // A lecture's proof may include legal votes.
    Set<Integer> illegal = Proposal.violationCaptions(run).keySet();
    int cause =
        buggySteps.stream()
            .filter(i -> i < finalStep && (Votes.of(run).at(i) == null || illegal.contains(i)))
            .reduce(Math::max)
            .orElse(finalStep);
    return Set.copyOf(List.of(cause, finalStep));
  }

  private RunSummary summarizePathToGoal(String title, List<ProofPoint> sharedProof) {
    Finding otherViolation = otherPath.run().trace().failure().orElse(null);
    boolean hidesBug = otherViolation != null;
    boolean isUnchecked =
        otherViolation != null && WhatIfComparison.isUncheckedInBranch(otherViolation);
    String noViolation = isUnchecked && path.isChangedRun() ? "No verdict" : HIDDEN_BUG_VERDICT;
    if (hidesBug && path.isChangedRun() && !run.isPaxosAlone()) {
      // Except in plain Paxos (without a store), the path would lead through unrelated elections.
      return RunSummary.of(
          title, noViolation, Ending.HIDDEN_BUG, Map.of(), Set.of(), RunSummary.NO_EVENT);
    }
    Map<Integer, String> captions = new HashMap<>();
    addGoal(captions);
    addProposals(captions);
    path.substituteForTarget(otherPath)
        .ifPresent(substitute -> addSubstitute(captions, substitute));
    addFirstRejection(captions);
    addElectionOfOtherRun(captions);
    // Report two chosen values even if the trace records no violation.
    boolean twoValuesChosen = Milestone.choosesTwice(run);
    if (twoValuesChosen && !hasLectureNotes()) {
      addProofOfTwoValues(captions, sharedProof);
    }
    path.retryIfSlowerThan(otherPath)
        .or(() -> path.requestAfterTimeout().filter(this::isVoteRequest))
        .ifPresent(retry -> addRetry(captions, retry));
    addFateOfTarget(captions);
    String verdict = hidesBug ? noViolation : describeGoal();
    if (twoValuesChosen) {
      verdict = Milestone.describeTwoValues(run);
    }
    Ending ending = hidesBug ? Ending.HIDDEN_BUG : Ending.CORRECT;
    return RunSummary.of(title, verdict, ending, captions, Set.of(), goalIndex());
  }

  /** A lecture's notes may supply their own proof of the violation. */
  private boolean hasLectureNotes() {
    return run.notes() != null;
  }

  private int goalIndex() {
    return goal == null ? RunSummary.NO_EVENT : goal.index();
  }

  private String describeGoal() {
    if (goal != null) {
      return goal.sentence();
    }
    Milestone missedGoal = otherPath.goal();
    return missedGoal == null ? "No violation" : Wording.asHeadline(missedGoal.unreachedSentence());
  }

  private void addGoal(Map<Integer, String> captions) {
    if (goal != null) {
      // If there is a retry, its caption gives the time instead.
      boolean showsTime =
          path.delayComparedTo(otherPath) != 0 && path.retryIfSlowerThan(otherPath).isEmpty();
      captions.put(
          goal.index(),
          showsTime
              ? withElapsedTime(goal.index(), goal.detailedSentence())
              : goal.detailedSentence());
    }
  }

  /** In Paxos, captions the accept request that explains which value is chosen. */
  private void addProposals(Map<Integer, String> captions) {
    winningProposal(path, otherPath)
        .or(this::proposalOfOtherRunsWinner)
        .or(this::adoptionAfterTarget)
        .ifPresent(proposal -> addIfStepIsFree(captions, proposal.index(), proposal.describe()));
  }

  /**
   * The proposal after the divergence that makes {@code own} end differently from {@code other}.
   */
  private static Optional<Proposal> winningProposal(PathToMilestone own, PathToMilestone other) {
    boolean goalsDiffer =
        own.goal() != null && other.goal() != null && !own.goal().isSameAs(other.goal());
    return goalsDiffer
        ? own.proposal().filter(proposal -> proposal.index() >= own.divergence())
        : Optional.empty();
  }

  /** This run's proposal by the peer that wins in the other run. */
  private Optional<Proposal> proposalOfOtherRunsWinner() {
    return winningProposal(otherPath, path).flatMap(winner -> path.proposalOf(winner.proposer()));
  }

  private Optional<Proposal> adoptionAfterTarget() {
    Arrow target = path.target();
    int since = target == null ? path.divergence() : target.start();
    return path.proposal().filter(proposal -> proposal.adopts() && proposal.index() > since);
  }

  /** Captions the message to or from another server that does the target's job in this run. */
  private void addSubstitute(Map<Integer, String> captions, Arrow substitute) {
    String sender = run.laneName(substitute.from());
    boolean completesGoal =
        goal != null && run.column(goal.index()) == run.column(substitute.end());
    if (completesGoal && substitute.kind() == Arrow.Kind.REPLY) {
      captions.merge(goalIndex(), ", with the reply of " + sender, String::concat);
    } else if (substitute.end() >= path.divergence()) {
      String receipt =
          run.laneName(substitute.to()) + " gets " + MessagePhrases.name(substitute, run);
      addIfStepIsFree(captions, substitute.end(), receipt + " from " + sender);
    }
  }

  /**
   * Outside Paxos, captions the first rejection between servers on the way to the goal, if the
   * user's change has altered the outcome or its time.
   */
  private void addFirstRejection(Map<Integer, String> captions) {
    if (goal == null || !path.isChangedRun() || path.endsLike(otherPath) || run.isPaxos()) {
      return;
    }
    for (Arrow request : run.arrows()) {
      boolean isOnTheWay = request.start() >= path.divergence() && request.end() < goal.index();
      if (isOnTheWay
          && request.isHeard()
          && !request.isOfClient(run)
          && path.rejection(request).isPresent()) {
        String text = fateCaptions.describeRejection(request, MessagePhrases.name(request, run));
        addIfStepIsFree(captions, request.end(), text);
        return;
      }
    }
  }

  /** If an election delays the other run and also happens in this one, captions it here too. */
  private void addElectionOfOtherRun(Map<Integer, String> captions) {
    otherPath
        .lastElection()
        .filter(_ -> otherPath.retryIfSlowerThan(path).isPresent())
        .map(election -> path.withGoal(election.key()).goal())
        .ifPresent(
            election -> addWithTime(captions, election.index(), election.detailedSentence()));
  }

  /**
   * Captions a request that follows a timeout. If a server sends a new request and the leader
   * changes, captions the new leader instead, which is more informative.
   */
  private void addRetry(Map<Integer, String> captions, Arrow retry) {
    Milestone election = path.lastElection().orElse(null);
    if (election != null && !run.isClient(retry.from()) && path.retransmission().isEmpty()) {
      addWithTime(captions, election.index(), election.detailedSentence());
    } else {
      addWithTime(captions, retry.start(), describeRetry(retry));
    }
  }

  private String describeRetry(Arrow retry) {
    String sender = run.laneName(retry.from());
    Optional<Arrow> retransmission = path.retransmission();
    if (isVoteRequest(retry) && retransmission.isEmpty()) {
      return sender + " times out, and asks for votes";
    }
    String text = sender + " sends " + MessagePhrases.name(retry, run);
    if (retransmission.equals(Optional.of(retry))) {
      text += " again";
    }
    return run.isClient(retry.from()) ? text + ", to " + run.laneName(retry.to()) : text;
  }

  private boolean isVoteRequest(Arrow request) {
    return ServerTable.of(run).asksForVote(request.start());
  }

  private void addFateOfTarget(Map<Integer, String> captions) {
    for (Arrow message : fateCaptions.targetCopies()) {
      fateCaptions
          .stepCaption(message)
          .ifPresent(text -> addIfStepIsFree(captions, message.end(), text));
    }
  }

  private void addWithTime(Map<Integer, String> captions, int index, String text) {
    addIfStepIsFree(captions, index, withElapsedTime(index, text));
  }

  private String withElapsedTime(int index, String text) {
    return "After " + VirtualTime.format(path.microsSinceDivergence(index)) + ", " + text;
  }

  private void addIfStepIsFree(Map<Integer, String> captions, int index, String text) {
    if (captions.keySet().stream()
        .noneMatch(captioned -> run.column(captioned) == run.column(index))) {
      captions.put(index, text);
    }
  }
}
