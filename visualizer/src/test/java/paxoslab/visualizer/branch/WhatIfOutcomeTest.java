package paxoslab.visualizer.branch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import paxoslab.child.SandboxPolicy;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.narration.ProofPoint;
import paxoslab.visualizer.playback.source.RunSources;
import paxoslab.visualizer.playback.state.Roles;
import paxoslab.visualizer.sample.Samples;

/** What-if names the first thing that a choice changes, and the steps that lead to it. */
@Tag("slow")
class WhatIfOutcomeTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  private static WhatIfOutcome of(String run, String change) throws Exception {
    return of(ROOT.resolve(run + ".jsonl"), change, Branch::timeline);
  }

  private static WhatIfOutcome of(Path file, String change, Function<Branch, Timeline> noted)
      throws Exception {
    WhatIf whatIf =
        GalleryRuns.whatIf(TraceReader.read(file).trace(), null, SandboxPolicy.of(ROOT));
    Branch original = whatIf.original();
    return IntStream.range(0, original.timeline().size())
        .boxed()
        .flatMap(index -> Runs.changes(original, index).stream())
        .filter(offered -> offered.text().equals(change))
        .findFirst()
        .map(offered ->
            WhatIfOutcome.of(
                whatIf.branchFrom(original, offered), noted.apply(original), RunSources.NONE))
        .orElseThrow();
  }

  private static List<String> steps(RunSummary tale) {
    return tale.steps().stream().map(ProofPoint::caption).toList();
  }

  @Test
  void droppingANeededRequestDelaysTheOutcomeByATimeout() throws Exception {
    WhatIfOutcome came = of("docs/gallery/02-adoption", "drop prepare 5 from p2 to p1");
    assertThat(came.heading())
        .isEqualTo("If prepare 5 from p2 to p1 is lost, p2 learns \"first\" anyway, 530 ms later");
    assertThat(came.detail())
        .isEqualTo("Ballot 5 no longer reaches phase 2. In both runs, \"first\" is chosen.");
    assertThat(came.parentHeading()).isEqualTo("As it ran, p2 learns \"first\"");
    assertThat(steps(came.parentSummary())).endsWith("After 4 ms, p2 learns \"first\"");
    assertThat(came.shortVerdict(false)).isEqualTo("Same, 530 ms later");
    assertThat(steps(came.branchSummary()))
        .containsExactly(
            "After 530 ms, p2 sends prepare 8",
            "p1's promise has reported \"first\", so p2 gives up its own \"second\"",
            "p2 learns \"first\"");
  }

  @Test
  void aLostDoneDelaysForgetting() throws Exception {
    WhatIfOutcome came = of("docs/gallery/09-forgetting", "drop done 0 from p2 to p1");
    assertThat(came.heading()).endsWith("p1 forgets instance 0 anyway, 508 ms later");
    assertThat(steps(came.branchSummary()))
        .hasSize(2)
        .first()
        .asString()
        .contains("p2 sends done 0 again");
  }

  @Test
  void headingNamesTheValueThatIsChosenInstead() throws Exception {
    WhatIfOutcome came = of("docs/gallery/02-adoption", "drop accept 3 \"first\" from p0 to p1");
    assertThat(came.heading()).endsWith("is lost, \"second\" is chosen instead");
    assertThat(steps(came.branchSummary()))
        .last()
        .asString()
        .endsWith("\"second\" is chosen: p1 and p2 accepted it at ballot 5");
  }

  @Test
  void bothSummariesExplainTheNextProposersValue() throws Exception {
    WhatIfOutcome came = of("docs/gallery/02-adoption", "drop accept 3 \"first\" from p0 to p1");
    assertThat(steps(came.parentSummary()))
        .contains("p1's promise has reported \"first\", so p2 gives up its own \"second\"");
    assertThat(steps(came.branchSummary()))
        .contains("No promise has reported a value, so p2 proposes \"second\"");
  }

  @Test
  void delayedMessageArrivesEvenAfterTheScenarioEnds() throws Exception {
    WhatIfOutcome paxos =
        of("docs/gallery/02-adoption", "delay accept 3 \"first\" from p0 to p1 by 1 s");
    assertThat(steps(paxos.branchSummary()))
        .endsWith("The late message comes: p1 rejects it, having promised 5");
    WhatIfOutcome raft =
        of("labs/raft/gallery/06-repair", "delay entry \"b\" from s0 to s2 by 1 s");
    assertThat(raft.heading())
        .endsWith("is 1 s late, s2 adds \"b\" to its log another way, 93 ms later");
    assertThat(steps(raft.branchSummary()))
        .endsWith("The late message comes: s2 rejects it, having reached term 2");
  }

  @Test
  void duplicateGetsItsOwnStep() throws Exception {
    WhatIfOutcome came =
        of("docs/gallery/02-adoption", "deliver accept 3 \"first\" from p0 to p1 twice");
    assertThat(steps(came.branchSummary()))
        .anyMatch(step -> step.startsWith("The duplicate reaches p1"));
  }

  @Test
  void rejectionOfADuplicateIsNotAttributedToTheOriginal() throws Exception {
    WhatIfOutcome came =
        of("docs/gallery/01-one-proposer", "deliver prepare 3 from p0 to p2 twice");
    assertThat(steps(came.branchSummary()))
        .filteredOn(step -> step.contains("rejects"))
        .containsExactly("The duplicate comes: p2 rejects it, having promised 3");
  }

  @Test
  void anElectionThatBothRunsHaveIsDrawnInBoth() throws Exception {
    String run = "labs/raft/gallery/03-next-leader";
    WhatIfOutcome came = of(run, "drop entry \"a\" from s0 to s2");
    Timeline original = new Timeline(TraceReader.read(ROOT.resolve(run + ".jsonl")).trace());
    assertThat(came.parentSummary().events())
        .contains(Roles.of(original).leadershipStarts(original).toArray()[1]);
  }

  @Test
  void retryIsReportedInTheDetailIfTheProofIsLong() throws Exception {
    WhatIfOutcome came =
        of("labs/raft/gallery/figure-8b-early-commit", "drop entry \"old\" from s1 to s2");
    assertThat(came.heading()).endsWith("s1 still takes its wrong step");
    assertThat(came.detail()).startsWith("s1 sends its request again.");
    assertThat(came.shortVerdict(false)).isEqualTo("Same bug");
  }

  @Test
  void noRetryIsReportedForALeaderThatCrashes() throws Exception {
    String late = "delay entry \"a\" from s0 to s2 by 1 s";
    WhatIfOutcome came = of("labs/raft/gallery/03-next-leader", late);
    assertThat(came.heading()).endsWith("s2 adds \"a\" to its log another way, 370 ms later");
    assertThat(steps(came.branchSummary()))
        .isNotEmpty()
        .noneMatch(step -> step.contains("s0 sends"));
  }

  @Test
  void harmlessDuplicateIsReportedEvenIfAViolationFollowsMuchLater() throws Exception {
    WhatIfOutcome came =
        of("labs/raft/gallery/figure-8b-early-commit", "deliver entry \"old\" from s1 to s2 twice");
    assertThat(came.detail()).startsWith("The duplicate reaches s2, and changes nothing.");
    assertThat(came.branchSummary().buggyEvents()).hasSize(2);
  }

  @Test
  void aRejectedVoteIsAStepWithoutAGuessedReason() throws Exception {
    String request = "drop \"vote in term 2?\" from s1 to s2";
    assertThat(steps(of("labs/raft/gallery/05-who-may-lead", request).parentSummary()))
        .startsWith("s2 rejects it");
    assertThat(steps(of("labs/raft/gallery/04-split-vote", request).parentSummary()))
        .startsWith("s2 rejects it");
  }

  @Test
  void anElectionThatTakesAsLongAsBeforeStillBeginsWithItsTimeout() throws Exception {
    WhatIfOutcome came =
        of("labs/raft/gallery/04-split-vote", "drop \"vote in term 2?\" from s1 to s2");
    assertThat(steps(came.branchSummary()))
        .containsExactly("After 447 ms, s2 times out, and asks for votes", "s2 leads term 3");
  }

  @Test
  void outcomeOfAHiddenBugSaysWhetherTheBuggyStepStillOccurs() throws Exception {
    String run = "labs/raft/gallery/forgotten-vote";
    WhatIfOutcome came = of(run, "drop \"vote in term 1?\" from s0 to s1");
    assertThat(came.detail()).startsWith("The red step is still a bug, but nothing exposes it.");
    assertThat(came.shortVerdict(false)).isEqualTo("Bug hidden");
    assertThat(came.shortVerdict(true)).isEqualTo("A rule is violated");
  }

  @Test
  void differentLeaderIsReportedRatherThanALateEntry() throws Exception {
    WhatIfOutcome came = of("labs/raft/gallery/03-next-leader", "drop entry \"a\" from s0 to s1");
    assertThat(came.heading()).endsWith("is lost, s2 leads term 3 instead");
  }

  @Test
  void summaryShowsAFollowersRejectionBeforeItsLogIsRepaired() throws Exception {
    assertThat(
            steps(
                of("labs/raft/gallery/06-repair", "drop the heartbeat from s2 to s1")
                    .branchSummary()))
        .contains("s1 rejects the heartbeat");
  }

  @Test
  void anAdoptionThatKeepsTheValueIsAStep() throws Exception {
    assertThat(
            steps(
                of("docs/gallery/05-duel", "drop accept 3 \"left\" from p0 to p1").branchSummary()))
        .startsWith("p0's promise has reported \"left\", so p1 gives up its own \"right\"");
  }

  @Test
  void lateRequestThatChangesStateAfterTheOutcomeGetsNoStep() throws Exception {
    String late = "delay \"vote in term 1?\" from s1 to s0 by 1 s";
    assertThat(steps(of("labs/raft/gallery/01-election", late).branchSummary()))
        .endsWith("s1 leads term 1");
  }

  @Test
  void summaryNamesTheVoterThatCompletesTheMajorityInstead() throws Exception {
    WhatIfOutcome came =
        of("labs/raft/gallery/01-election", "drop the reply \"yes in term 1\" from s0 to s1");
    assertThat(came.heading()).endsWith("is lost, s1 leads term 1 all the same");
    assertThat(steps(came.branchSummary())).anyMatch(step -> step.endsWith("s2"));
  }

  @Test
  void aFollowerGetsALostEntryLater() throws Exception {
    WhatIfOutcome came = of("labs/raft/gallery/02-one-word", "drop entry \"a\" from s0 to s2");
    assertThat(came.heading()).matches(".*s2 adds \"a\" to its log anyway, \\d+ ms later");
    assertThat(steps(came.branchSummary()))
        .anyMatch(step -> step.endsWith("s0 sends entry \"a\" again"));
  }

  /** The duplicate moves later timeouts, so that the next election takes one term more. */
  @Test
  void laterEffectsOfRandomTimeoutsAreNotAttributedToTheChange() throws Exception {
    WhatIfOutcome came =
        of("labs/raft/gallery/06-repair", "deliver entry \"a\" from s0 to s2 twice");
    assertThat(came.heading()).endsWith("s2 adds \"a\" to its log all the same");
  }

  @Test
  void twoChosenValuesAreDescribedAlikeWhicheverRuleDetectsThem() throws Exception {
    WhatIfOutcome came =
        of("docs/gallery/03-why-promises", "deliver prepare 3 from p0 to p2 twice");
    assertThat(came.heading()).endsWith("comes twice, two values were chosen all the same");
    assertThat(steps(came.branchSummary())).containsSequence(steps(came.parentSummary()));
    assertThat(steps(came.parentSummary()))
        .containsExactly(
            "p0 promised 4, but accepts 3",
            "\"v0\" is chosen by p0 and p2",
            "\"v1\" is chosen by p0 and p1");
  }

  /** In this run, each proposer takes two of four peers for a majority. */
  @Test
  void aValueThatNoMajorityAcceptedIsNotCalledChosen() throws Exception {
    WhatIfOutcome came = of("docs/gallery/10-why-a-majority", "drop accept 4 \"v0\" from p0 to p3");
    assertThat(came.heading()).contains("\"v1\"").doesNotContain("chosen");
    assertThat(came.parentHeading()).doesNotContain("chosen");
    assertThat(came.shortVerdict(/* ofParent= */ true)).doesNotContain("chosen");
    assertThat(steps(came.branchSummary())).isNotEmpty().noneMatch(step -> step.contains("chosen"));
  }

  @Test
  void hiddenBugKeepsTheSharedStepsOfItsProof() throws Exception {
    WhatIfOutcome came = of("docs/gallery/03-why-promises", "drop prepare 4 from p1 to p0");
    assertThat(came.heading()).endsWith("is lost, the bug stays hidden");
    assertThat(came.detail()).as("no line is to blame").endsWith("The code is still wrong.");
    assertThat(came.parentSummary().verdict()).isEqualTo("Two values were chosen");
    assertThat(came.parentSummary().steps()).hasSize(3);
    assertThat(came.branchSummary().verdict()).isEqualTo("No violation this time");
  }

  @Test
  void buggyStepIsBlamedEvenAfterAValueIsChosen() throws Exception {
    Path file = ROOT.resolve("docs/gallery/04-why-the-highest.jsonl");
    Timeline noted = new Timeline(TraceReader.read(file).trace(), Notes.of(file));
    WhatIfOutcome came = of(file, "drop accept 6 \"v0\" from p0 to p2", _ -> noted);
    assertThat(steps(came.parentSummary()).get(2)).startsWith("But p0 asks for \"v0\"");
    assertThat(came.parentSummary().buggyEvents())
        .hasSameElementsAs(came.parentSummary().events().subList(2, 4));
  }

  @Test
  void legalStepsThatALectureMarksAreNoBugAndNoStepIsToldTwice() throws Exception {
    Path file = ROOT.resolve("docs/gallery/10-why-a-majority.jsonl");
    Timeline lecture = new Timeline(TraceReader.read(file).trace(), Notes.of(file));
    WhatIf tree = RecordedWhatIfs.of(lecture).tree().orElseThrow();
    for (WhatIfChange fate :
        NamedMessage.allIn(lecture, tree.original()).getFirst().message().otherFates()) {
      Branch branch = tree.branchFrom(tree.original(), fate);
      WhatIfOutcome came = WhatIfOutcome.of(branch, lecture, RunSources.NONE);

      assertThat(came.detail()).doesNotContain("promise");
      assertThat(came.branchSummary().buggyEvents())
          .noneMatch(i -> branch.timeline().event(i) instanceof TraceEvent.Reply);
      assertThat(steps(came.branchSummary()))
          .noneMatch(step -> step.matches(".*(sends accept 4).*\\1.*"));
    }
  }

  @Test
  void followersSuccessReplyIsCalledTheAckOfItsEntry() throws Exception {
    WhatIfOutcome came =
        of("labs/raft/gallery/02-one-word", "drop the ack of entry \"a\" from s1 to s0");
    assertThat(steps(came.branchSummary())).anyMatch(step -> step.endsWith("s2"));
  }

  @Test
  void onlyTheCauseAndItsEffectAreRed() throws Exception {
    RunSummary after =
        of("labs/raft/gallery/figure-8b-early-commit", "drop entry \"old\" from s1 to s2")
            .branchSummary();
    assertThat(after.events()).hasSize(4);
    assertThat(after.buggyEvents()).hasSameElementsAs(after.events().subList(2, 4));
  }

  @Test
  void sharedStepsOfABugHaveTheSameNumbersInBothRuns() throws Exception {
    WhatIfOutcome came =
        of("labs/raft/gallery/forgotten-vote", "drop \"vote in term 1?\" from s0 to s1");
    assertThat(came.branchSummary().hasViolation()).isFalse();
    assertThat(came.parentSummary().steps()).hasSize(4);
    assertThat(came.branchSummary().events())
        .isEqualTo(came.parentSummary().events().subList(0, 3));
    assertThat(came.branchSummary().buggyEvents())
        .containsExactly(came.parentSummary().events().get(1));
  }

  @Test
  void detailSaysIfTheViolationPrecedesTheDelayedMessage() throws Exception {
    WhatIfOutcome came =
        of("labs/raft/gallery/figure-8b-early-commit", "delay entry \"old\" from s1 to s2 by 1 s");
    assertThat(came.detail()).contains("The rule is violated before the late message arrives.");
  }

  @Test
  void delayedMessageThatNobodyReceivesIsTheLastStep() throws Exception {
    WhatIfOutcome came =
        of(
            "labs/raft/gallery/01-election",
            "delay the reply \"yes in term 1\" from s0 to s1 by 1 s");
    assertThat(steps(came.branchSummary()))
        .containsExactly(
            "s1 leads term 1, with the reply of s2",
            "The late message comes when s1 no longer waits for it");
  }

  @Test
  void aPeerThatHasForgottenAnInstanceIsNotSaidToHaveAPromise() throws Exception {
    WhatIfOutcome came =
        of("docs/gallery/09-forgetting", "delay accept 3 \"x\" from p0 to p1 by 1 s");
    assertThat(steps(came.branchSummary())).endsWith("The late message comes: p1 rejects it");
  }

  @Test
  void correctOutcomeIsMarkedEvenIfItIsNotTheLastStep() throws Exception {
    WhatIfOutcome came = of("labs/raft/gallery/03-next-leader", "drop entry \"a\" from s0 to s2");
    assertThat(came.parentSummary().events())
        .hasSize(2)
        .startsWith(came.parentSummary().outcomeIndex());
    assertThat(came.branchSummary().events())
        .hasSize(3)
        .endsWith(came.branchSummary().outcomeIndex());
  }

  @Test
  void aCommitWithoutTheLostAckNamesItsMajority() throws Exception {
    WhatIfOutcome came =
        of(
            "labs/raft/gallery/figure-8b-early-commit",
            "drop the ack of entry \"old\" from s4 to s1");
    assertThat(steps(came.branchSummary()))
        .anyMatch(step -> step.contains("from s2, s3") && step.contains("3 of 5"));
  }

  @Test
  void aServerThatMissesAnEntryIsRejectedAsACandidate() throws Exception {
    WhatIfOutcome came = of("labs/raft/gallery/03-next-leader", "drop entry \"a\" from s0 to s1");
    assertThat(steps(came.branchSummary())).contains("s2 rejects \"vote in term 2?\"");
  }

  @Test
  void voteThatArrivesAfterItsElectionIsComparedByThatElection() throws Exception {
    String vote = "the reply \"yes in term 1\" from s2 to s1";
    WhatIfOutcome came = of("labs/raft/gallery/01-election", "delay " + vote + " by 1 s");
    assertThat(came.heading()).endsWith("s1 leads term 1 all the same");
    assertThat(steps(came.branchSummary()).getFirst()).startsWith("s1 leads term 1");
  }

  @Test
  void duplicatingTheMessageThatEndsTheRunMakesNoDifference() throws Exception {
    String twice = "deliver \"vote in term 1?\" from s0 to s1 twice";
    assertThat(of("labs/raft/gallery/forgotten-vote", twice).detail())
        .startsWith("The rule is violated before your choice makes a difference.");
  }

  @Test
  void aRunWithoutTheViolationDoesNotRepeatWhatItsProofSaysOfLaterEvents() {
    Map<Integer, String> proof = Map.of(0, "It was chosen twice");
    RunSummary failing = RunSummary.of("", "", RunSummary.Ending.VIOLATION, proof, Set.of(), -1);

    RunSummary changed =
        RunSummary.NONE.withSharedProofOf(
            failing, new Timeline(Samples.healthy()), /* divergence= */ 5, /* isLecture= */ false);
    assertThat(steps(changed)).singleElement().isNotEqualTo(proof.get(0));
  }

  @Test
  void equalVerdictsDoNotMakeTwoBugsTheSame() {
    RunSummary broken =
        RunSummary.of("", "A rule", RunSummary.Ending.VIOLATION, Map.of(), Set.of(), -1);

    assertThat(new WhatIfOutcome("", "", broken, broken, "", false).shortVerdict(false))
        .doesNotContain("Same");
  }
}
