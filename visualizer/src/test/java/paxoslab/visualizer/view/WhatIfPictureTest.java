package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.visualizer.view.Toolkit.whatIf;
import static paxoslab.visualizer.view.WhatIfControllerTest.press;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.child.SandboxPolicy;
import paxoslab.config.ProjectRoot;
import paxoslab.visualizer.branch.RunSummary;
import paxoslab.visualizer.branch.WhatIfEvents;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.Mark;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.state.Acceptors;
import paxoslab.visualizer.view.run.HeadlinePane;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.whatif.WhatIfController;
import paxoslab.visualizer.view.widgets.Styles;

/** Tests the diagrams of a what-if's question and outcome, at the end of a lecture. */
@Tag("slow")
class WhatIfPictureTest {
  private static final List<KeyCode> SECOND_STOP = List.of(KeyCode.PAGE_DOWN, KeyCode.PAGE_DOWN);
  private static final List<KeyCode> THIRD_STOP = Collections.nCopies(3, KeyCode.PAGE_DOWN);

  @TempDir Path directory;

  private static <T> T onScreen(Supplier<T> value) throws Exception {
    CompletableFuture<T> made = new CompletableFuture<>();
    Toolkit.onScreen(() -> made.complete(value.get()));
    return made.join();
  }

  /** A lecture's run after End, W and some more keys. */
  private LabPane after(String lecture, KeyCode... keys) throws Exception {
    return after(lecture, List.of(KeyCode.END), keys);
  }

  /** The same after other keys than End. It leaves the slides, so that the what-if has lanes. */
  private LabPane after(String lecture, List<KeyCode> way, KeyCode... keys) throws Exception {
    LabPane pane = opened(lecture, way);
    if (onScreen(pane::isPresenting)) {
      press(pane, KeyCode.ESCAPE);
    }
    press(pane, KeyCode.W);
    for (KeyCode key : keys) {
      press(pane, key);
    }
    Toolkit.onScreen(() -> Toolkit.layout(pane));
    return pane;
  }

  private LabPane opened(String lecture, List<KeyCode> way) throws Exception {
    WhatIfController.WhatIfFactory opener =
        trace -> GalleryRuns.whatIf(trace, null, SandboxPolicy.of(ProjectRoot.ofProcess()));
    LabPane pane = onScreen(() -> Toolkit.window(directory, directory, opener));
    Toolkit.onScreen(
        () -> pane.opener.open(ProjectRoot.ofProcess().resolve(lecture + ".jsonl"), 0));
    for (KeyCode key : way) {
      press(pane, key);
    }
    return pane;
  }

  private static Drawing lower(LabPane pane) throws Exception {
    LanesView lanes = whatIf(pane).lower();
    return onScreen(
        () -> pane.run().diagram().drawLanes(lanes.frame(), pane.index(), lanes.content()));
  }

  /** The labels in the legend, or in the diagram. */
  private List<String> drawn(String lecture, boolean legend, KeyCode... keys) throws Exception {
    LabPane pane = after(lecture, keys);
    LanesView lanes = whatIf(pane).lower();
    Drawing drawing =
        legend ? onScreen(() -> lanes.legend(whatIf(pane).legend().frame())) : lower(pane);
    return drawing.marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
  }

  @Test
  void aWhatIfFromASlideWithTheRingStaysOnTheRing() throws Exception {
    LabPane pane = opened("docs/gallery/03-why-promises", List.of(KeyCode.END));
    for (KeyCode key : List.of(KeyCode.W, KeyCode.DIGIT2)) {
      press(pane, key);
      assertThat(onScreen(() -> pane.lookup(".what-if-ring").isVisible())).isTrue();
      assertThat(whatIf(pane).lower().isVisible()).isFalse();
    }
    assertThat(pane.branches.hasChosen()).isTrue();
  }

  @Test
  void legendExplainsTheSymbolsOfTheRunsProtocol() throws Exception {
    assertThat(drawn("labs/raft/gallery/figure-8b-early-commit", true, KeyCode.DIGIT2))
        .contains("time passes", "filled cell: committed")
        .doesNotContain("prepare");
    assertThat(drawn("docs/gallery/02-adoption", true))
        .contains("promise", "start")
        .noneMatch(words -> words.contains("term"));
  }

  @Test
  void nothingIsAdoptedIfNoPromiseHasAValue() throws Exception {
    LabPane pane = after("docs/gallery/02-adoption", THIRD_STOP, KeyCode.DIGIT2);
    assertThat(lower(pane).marks(Mark.Words.class))
        .extracting(Mark.Words::text)
        .contains("accept 5 \"second\"")
        .noneMatch(text -> text.startsWith("adopts") || text.startsWith("has "));
  }

  @Test
  void duplicateIsDrawnEvenIfTheViolationPrecedesItsArrival() throws Exception {
    assertThat(drawn("labs/raft/gallery/forgotten-vote", false, KeyCode.DIGIT4))
        .contains("duplicate");
  }

  @Test
  void lostAndDelayedMessagesAreLabelledWithTheirFate() throws Exception {
    assertThat(drawn("labs/raft/gallery/03-next-leader", false, KeyCode.DIGIT2)).contains("lost");
    assertThat(drawn("labs/raft/gallery/01-election", false, KeyCode.DIGIT3))
        .containsAnyOf("late", "1 s late")
        .doesNotContain("lost");
  }

  @Test
  void lossOtherThanTheChosenOneIsLabelledWithItsReceiver() throws Exception {
    assertThat(drawn("docs/gallery/02-adoption", false, KeyCode.DIGIT2))
        .contains("lost", "lost, to p2");
  }

  private static List<String> steps(LabPane pane) throws Exception {
    return onScreen(() ->
        whatIf(pane).steps().lookupAll(".choice > VBox > .label").stream()
            .map(label -> ((Label) label).getText().replace('\u00a0', ' '))
            .toList());
  }

  @Test
  void whereTwoValuesAreChosenAStepNamesTheIgnoredReport() throws Exception {
    assertThat(steps(after("docs/gallery/04-why-the-highest", THIRD_STOP, KeyCode.DIGIT2)))
        .contains("p0 hears of \"v2\" at 5, but proposes \"v0\"");
  }

  @Test
  void aLateRequestThatBreaksAnotherPromiseIsBlamedToo() throws Exception {
    LabPane pane = after("docs/gallery/03-why-promises", THIRD_STOP, KeyCode.DIGIT3);
    assertThat(steps(pane)).anyMatch(step -> step.startsWith("p2 promised 6, but accepts 3, so"));
    assertThat(lower(pane).marks(Mark.Words.class))
        .extracting(Mark.Words::text)
        .containsOnlyOnce("1 s late")
        .doesNotContain("accept 6 \"v1\"");
  }

  @Test
  void stateTableShowsAProposersOwnAcceptanceOnceItSendsAccept() throws Exception {
    LabPane pane = after("docs/gallery/02-adoption", SECOND_STOP, KeyCode.DIGIT1);
    Timeline run = whatIf(pane).compared().timeline();
    BitSet kept = Objects.requireNonNull(whatIf(pane).lower().content().events());
    int last = new WhatIfEvents(run, -1, 0, RunSummary.NONE).lastDrawnEvent(kept);
    assertThat(Acceptors.of(run).at(last, 0, 2).na()).isEqualTo(5);
  }

  @Test
  void optionsOnAnOutcomeSwitchBetweenTheRecordedRunAndTheBranch() throws Exception {
    String lecture = "labs/raft/gallery/01-election";
    LabPane pane = after(lecture, KeyCode.DIGIT2, KeyCode.DIGIT1);
    assertThat(whatIf(pane).heading()).isEqualTo("As it ran, s1 leads term 1");
    assertThat(onScreen(() -> pane.lookup(".shown").getAccessibleText()))
        .isEqualTo("It arrives, as it ran: " + Styles.withNonBreakingSpaces("s1 leads term 1"));
    assertThat(drawn(lecture, false, KeyCode.DIGIT2, KeyCode.DIGIT1)).doesNotContain("lost");
    assertThat(drawn(lecture, false, KeyCode.DIGIT2, KeyCode.DIGIT1, KeyCode.DIGIT2))
        .contains("lost");
  }

  @Test
  void anotherAnswerReplacesTheChoiceInsteadOfAddingToIt() throws Exception {
    LabPane pane = after("labs/raft/gallery/01-election", KeyCode.DIGIT2, KeyCode.DIGIT3);
    assertThat(whatIf(pane).shown().depth()).isOne();
    assertThat(onScreen(() -> pane.lookup(".shown").getAccessibleText()))
        .startsWith("It is 1 s late: ");
  }

  @Test
  void eachAnswerThatWasTriedKeepsItsVerdict() throws Exception {
    LabPane pane = after("docs/gallery/02-adoption", KeyCode.DIGIT2, KeyCode.DIGIT4);
    assertThat(answers(pane))
        .containsExactly(
            "It arrives, as it ran: \"first\" is chosen",
            "It is lost: \"second\" is chosen",
            "It is 1 s late",
            "It comes twice: Same outcome");
  }

  @Test
  void firstOptionIsTheRecordedFateEvenIfTheMessageCouldArriveSooner() throws Exception {
    String lecture = "labs/raft/gallery/04-split-vote";
    assertThat(answers(after(lecture, SECOND_STOP)))
        .startsWith("As it ran")
        .endsWith("It arrives sooner");
    LabPane back = after(lecture, SECOND_STOP, KeyCode.DIGIT2, KeyCode.DIGIT1);
    assertThat(whatIf(back).heading()).startsWith("As it ran, s2 leads");
  }

  @Test
  void answeredLectureQuestionStaysAnsweredAfterAWhatIf() throws Exception {
    LabPane pane = after("docs/gallery/02-adoption", KeyCode.ESCAPE);
    Toolkit.onScreen(() -> LectureControllerTest.toQuestion(pane));
    for (KeyCode key : List.of(KeyCode.PAGE_DOWN, KeyCode.W, KeyCode.DIGIT2, KeyCode.PAGE_DOWN)) {
      press(pane, key);
    }
    assertThat(pane.lecture.currentNote()).isNotNull().matches(stop -> !stop.ask().isEmpty());
    assertThat(pane.player.cursor().current().asks()).isFalse();
  }

  private static List<String> answers(LabPane pane) throws Exception {
    Set<Node> boxes = onScreen(() -> pane.branches.screen().lookupAll(".choice.open"));
    return boxes.stream()
        .sorted(Comparator.comparing(Node::getLayoutX))
        .map(box -> box.getAccessibleText().replace('\u00a0', ' '))
        .toList();
  }

  @Test
  void choosingTheRecordedFateRevealsNoOtherOutcome() throws Exception {
    assertThat(answers(after("docs/gallery/02-adoption", KeyCode.DIGIT1)))
        .endsWith("It is lost", "It is 1 s late", "It comes twice");
  }

  @Test
  void ballotCitedByARejectionIsDrawn() throws Exception {
    assertThat(outcome("docs/gallery/05-duel", "accept 3 \"left\" from p0 to p1", KeyCode.DIGIT4))
        .contains("4");
  }

  @Test
  void theBallotThatALateRequestMeetsIsDrawn() throws Exception {
    String late = "accept 3 \"v0\" from p0 to p2";
    assertThat(outcome("docs/gallery/03-why-promises", late, KeyCode.DIGIT3))
        .containsSequence("6", "\"v1\"");
  }

  /** The labels in the diagram after an answer to the last question about a message. */
  private List<String> outcome(String lecture, String message, KeyCode answer) throws Exception {
    LabPane pane = after(lecture);
    for (int i = 0; i < 20 && !whatIf(pane).heading().contains(message); i++) {
      press(pane, KeyCode.LEFT);
    }
    press(pane, answer);
    Toolkit.onScreen(() -> Toolkit.layout(pane));
    assertThat(whatIf(pane).heading()).startsWith("If " + message);
    return lower(pane).marks(Mark.Words.class).stream().map(Mark.Words::text).toList();
  }

  @Test
  void aRunWithoutNotesKeepsItsNumberedStepsAtTheQuestion() throws Exception {
    Path own = directory.resolve("own.jsonl");
    Files.copy(ProjectRoot.ofProcess().resolve("docs/gallery/04-why-the-highest.jsonl"), own);
    assertThat(drawn(directory.resolve("own").toString(), false)).contains("1", "?");
  }

  @Test
  void fromAnOutcomeAnArrowKeyDropsTheChoiceAndTabKeepsIt() throws Exception {
    String lecture = "docs/gallery/01-one-proposer";
    LabPane earlier = after(lecture, KeyCode.DIGIT2, KeyCode.LEFT);
    assertThat(whatIf(earlier).shown().number()).isZero();
    assertThat(whatIf(earlier).heading()).startsWith("What happens to ");

    LabPane further = after(lecture, KeyCode.DIGIT2, KeyCode.TAB);
    assertThat(whatIf(further).heading()).startsWith("What happens to ");
    assertThat(whatIf(further).detail()).startsWith("Your choice to drop ");
  }

  @Test
  void crashedServerAppearsOnlyInTheLegend() throws Exception {
    String run = "labs/raft/gallery/03-next-leader";
    assertThat(drawn(run, false, KeyCode.DIGIT2)).contains("s1", "s2").doesNotContain("s0");
    assertThat(drawn(run, true, KeyCode.DIGIT2)).contains("not shown: s0 (crashed)");
  }

  @Test
  void earlierAcceptancesRemainVisibleOnTheOutcome() throws Exception {
    assertThat(drawn("docs/gallery/02-adoption", false, KeyCode.DIGIT2))
        .containsSequence("3", "\"first\"");
  }

  @Test
  void eachOfFiveServersHasItsLane() throws Exception {
    assertThat(drawn("labs/raft/gallery/figure-8b-early-commit", false, KeyCode.DIGIT2))
        .filteredOn(words -> words.matches("s\\d"))
        .containsSubsequence("s0", "s1", "s2", "s3", "s4");
  }

  @Test
  void atALecturesEndTheQuestionComesBeforeTheSecondValueIsChosen() throws Exception {
    assertThat(whatIf(after("docs/gallery/03-why-promises")).heading())
        .isEqualTo("What happens to accept 4 \"v1\" from p1 to p0?");
  }

  @Test
  void partitionLabelOmitsHiddenClients() throws Exception {
    assertThat(drawn("labs/raft/gallery/figure-8b-early-commit", false))
        .contains("s0 is cut off")
        .noneMatch(words -> words.contains("c1"));
  }

  @Test
  void outcomeIsColouredInBothHeadlineAndDiagram() throws Exception {
    LabPane pane = after("labs/raft/gallery/01-election", KeyCode.DIGIT2);
    HeadlinePane headline = whatIf(pane).headline();
    Function<String, String> text = style -> ((Text) headline.lookup(style)).getText();
    assertThat(onScreen(() -> text.apply(".condition"))).matches("If .* is lost, ");
    assertThat(onScreen(() -> text.apply(".well .sentence"))).startsWith("s1 leads");
    int green = whatIf(pane).lower().frame().theme().decided();
    assertThat(lower(pane).marks(Mark.Disc.class))
        .filteredOn(disc -> disc.ink() == green)
        .hasSize(1);
  }
}
