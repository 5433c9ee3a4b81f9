package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.visualizer.view.Toolkit.whatIf;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.child.SandboxPolicy;
import paxoslab.config.ProjectRoot;
import paxoslab.host.CarrierPool;
import paxoslab.runner.LessonRunner;
import paxoslab.solution.Solution;
import paxoslab.store.Assignment;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceDiff;
import paxoslab.trace.TraceReader;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.branch.Branch;
import paxoslab.visualizer.branch.Runs;
import paxoslab.visualizer.branch.WhatIf;
import paxoslab.visualizer.drawing.DiagramLayout;
import paxoslab.visualizer.gallery.GalleryRuns;
import paxoslab.visualizer.playback.Arrow;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.view.run.LanesView;
import paxoslab.visualizer.view.whatif.WhatIfController;

/** Tests entering a what-if, choosing a message's fate, viewing the outcome and leaving. */
@Tag("slow")
class WhatIfControllerTest {
  private static final Solution REFERENCE = Runs.reference();
  private static final Trace RUN = Runs.of("A01", REFERENCE);

  @TempDir Path directory;

  private LabPane pane(WhatIfController.WhatIfFactory opener) throws Exception {
    CompletableFuture<LabPane> made = new CompletableFuture<>();
    Toolkit.onScreen(() -> made.complete(Toolkit.window(directory, directory, opener)));
    return made.join();
  }

  /** Presses a key, and waits for the simulation that it starts. */
  static void press(LabPane pane, KeyCode key) throws Exception {
    Toolkit.onScreen(() -> Toolkit.press(pane.getCenter(), key));
    whatIf(pane).await();
  }

  private LabPane opened(int index) throws Exception {
    LabPane pane = pane(trace -> WhatIf.of(trace, REFERENCE));
    Toolkit.onScreen(() -> {
      Toolkit.show(pane, RUN);
      pane.player.goTo(index);
    });
    press(pane, KeyCode.W);
    return pane;
  }

  @Test
  void questionFollowsThePlayhead() throws Exception {
    LabPane pane = opened(1);
    assertThat(whatIf(pane).heading()).isEqualTo("What happens to prepare 3 from p0 to p1?");
    Toolkit.onScreen(() -> pane.player.goTo(17));
    assertThat(whatIf(pane).heading()).as("what arrives next").contains("prepare 3 from p0 to p2");
    press(pane, KeyCode.TAB);
    assertThat(whatIf(pane).heading()).isEqualTo("What happens to promise 3 from p1 to p0?");
    press(pane, KeyCode.ESCAPE);
    assertThat(pane.screens.showsWhatIf()).isFalse();
  }

  @Test
  void sliderStaysAtTheChoiceAndSeekingUndoesIt() throws Exception {
    LabPane pane = opened(17);
    double chosenAt = pane.playback().track().position();
    press(pane, KeyCode.DIGIT2);
    assertThat(pane.bar.isVisible()).isTrue();
    assertThat(pane.playback().track().position()).isEqualTo(chosenAt);

    Toolkit.onScreen(() -> pane.playback().seek(0));
    whatIf(pane).await();
    assertThat(pane.branches.hasChosen()).isFalse();
    assertThat(pane.index()).isLessThan(17);

    press(pane, KeyCode.SPACE);
    assertThat(pane.screen()).isSameAs(pane.screens.desk);
    Toolkit.onScreen(pane.player::pause);
  }

  @Test
  void oneArrowKeyPressSelectsAnotherMessage() throws Exception {
    LabPane pane = opened(17);
    String asked = whatIf(pane).heading();
    press(pane, KeyCode.RIGHT);
    assertThat(whatIf(pane).heading()).startsWith("What happens to").isNotEqualTo(asked);
    for (int times = 0; times < 5; times++) {
      press(pane, KeyCode.LEFT);
    }
    assertThat(whatIf(pane).heading()).isEqualTo("What happens to prepare 3 from p0 to p1?");
    assertThat(pane.notice.label.getText()).isEqualTo("There is no earlier message.");
  }

  private LabPane showing(Trace trace, Solution solution) throws Exception {
    LabPane pane = pane(run -> WhatIf.of(run, solution));
    Toolkit.onScreen(() -> Toolkit.show(pane, trace));
    return pane;
  }

  @Test
  void aWhatIfAsksAboutTheReplyThatTheSlideLoses() throws Exception {
    LabPane pane = showing(Runs.of("M01", REFERENCE), REFERENCE);
    Timeline run = pane.run().timeline();
    Arrow reply =
        run.arrows().stream()
            .filter(arrow -> arrow.isLost() && run.isClient(arrow.to()))
            .findFirst()
            .orElseThrow();
    press(pane, KeyCode.E);
    Toolkit.onScreen(
        () -> pane.player.goToStep(pane.player.cursor().steps().firstStepFrom(reply.end())));
    press(pane, KeyCode.W);

    assertThat(whatIf(pane).heading()).contains("reply", "to " + run.laneName(reply.to()));
  }

  @Test
  void withoutAnEarlierMessageAWhatIfAsksAboutTheNextAndKeepsTheOrderOfTheLanes() throws Exception {
    Solution buggy = Runs.faulty("proposer-counts-earlier-promises");
    LabPane pane = showing(Runs.shortened("A03", buggy), buggy);
    press(pane, KeyCode.HOME);
    boolean isP0OnTop = isP0OnTop(pane, pane.screens.desk.diagram);
    press(pane, KeyCode.W);

    assertThat(whatIf(pane).heading()).contains("prepare 4");
    assertThat(isP0OnTop(pane, whatIf(pane).lower())).isEqualTo(isP0OnTop);
    press(pane, KeyCode.DIGIT2);
    assertThat(isP0OnTop(pane, whatIf(pane).lower())).isEqualTo(isP0OnTop);
  }

  private static boolean isP0OnTop(LabPane pane, LanesView lanes) throws Exception {
    CompletableFuture<DiagramLayout> layout = new CompletableFuture<>();
    Toolkit.onScreen(() -> {
      Toolkit.layout(pane);
      layout.complete(lanes.diagram().layOut(lanes.frame(), pane.index(), lanes.content()));
    });
    return layout.join().y(0).orElseThrow() < layout.join().y(1).orElseThrow();
  }

  /** The gallery's third run has notes, which explain its violation and number the evidence. */
  @Test
  void leavingAWhatIfKeepsTheNotesAndAllowsAnother() throws Exception {
    LabPane pane =
        pane(trace -> GalleryRuns.whatIf(trace, null, SandboxPolicy.of(ProjectRoot.ofProcess())));
    Path run = Toolkit.GALLERY.resolve("03-why-promises.jsonl");
    Toolkit.onScreen(() -> pane.opener.open(run, 62));
    press(pane, KeyCode.ESCAPE);
    String broke = headline(pane);
    assertThat(broke).contains("because p0 broke its promise");
    for (int time = 0; time < 2; time++) {
      press(pane, KeyCode.W);
      assertThat(whatIf(pane).heading()).startsWith("What happens to");
      press(pane, KeyCode.ESCAPE);
      press(pane, KeyCode.V);
      assertThat(headline(pane)).isEqualTo(broke);
    }
  }

  private static String headline(LabPane pane) {
    return ((Text) pane.screens.desk.lookup(".sentence")).getText();
  }

  @Test
  void choosingADifferentFateShowsItsOutcome() throws Exception {
    LabPane pane = opened(17);
    press(pane, KeyCode.TAB);
    press(pane, KeyCode.DIGIT2);
    Branch branch = whatIf(pane).shown();
    assertThat(branch.title()).isEqualTo("drop promise 3 from p1 to p0");
    assertThat(pane.run().timeline()).isSameAs(branch.timeline());
    assertThat(whatIf(pane).heading())
        .isEqualTo("If promise 3 from p1 to p0 is lost, \"hello\" is chosen all the same");
    Toolkit.onScreen(() -> whatIf(pane).undo());
    assertThat(pane.run().timeline().trace().events()).isEqualTo(RUN.events());
    assertThat(whatIf(pane).heading()).startsWith("What happens to ");
  }

  @Test
  void onAnOutcomeADigitReplacesTheFatePageUpUndoesAndPageDownLeaves() throws Exception {
    LabPane pane = opened(17);
    press(pane, KeyCode.TAB);
    press(pane, KeyCode.DIGIT2);
    press(pane, KeyCode.DIGIT3);
    assertThat(whatIf(pane).heading()).startsWith("If promise 3 from p1 to p0 is 1 s late");
    press(pane, KeyCode.PAGE_UP);
    assertThat(whatIf(pane).heading()).startsWith("What happens to ");
    press(pane, KeyCode.DIGIT2);
    press(pane, KeyCode.PAGE_DOWN);
    assertThat(pane.screens.showsWhatIf()).isFalse();
  }

  @Test
  void digitPressedWhileTheWhatIfLoadsIsAppliedAfterwards() throws Exception {
    LabPane pane =
        pane(trace -> GalleryRuns.whatIf(trace, null, SandboxPolicy.of(ProjectRoot.ofProcess())));
    Toolkit.onScreen(() -> {
      pane.opener.open(Toolkit.GALLERY.resolve("01-one-proposer.jsonl"), 17);
      Toolkit.press(pane.getCenter(), KeyCode.W);
      Toolkit.press(pane.getCenter(), KeyCode.DIGIT2);
    });
    for (int turn = 0; turn < 4; turn++) {
      whatIf(pane).await();
      Toolkit.onScreen(() -> {});
    }
    assertThat(whatIf(pane).heading()).matches("If .* is lost, .*");
  }

  @Test
  void afterALookAtTheStartPageABranchIsStillComparedWithTheRecordedRun() throws Exception {
    LabPane pane = opened(17);
    press(pane, KeyCode.DIGIT2);
    press(pane, KeyCode.G);
    press(pane, KeyCode.G);
    assertThat(pane.screens.showsWhatIf()).isTrue();
  }

  @Test
  void escapeLeadsBackToWhereTheRecordedRunWasLeft() throws Exception {
    LabPane pane = opened(17);
    press(pane, KeyCode.DIGIT2);
    press(pane, KeyCode.ESCAPE);
    assertThat(pane.screens.showsWhatIf()).isFalse();
    assertThat(pane.run().timeline().trace().events()).isEqualTo(RUN.events());
    assertThat(pane.index()).isEqualTo(17);
  }

  @Test
  void runOfAnotherLabCanBranchIfItsTraceNamesTheSolution() throws Exception {
    Path root = ProjectRoot.ofProcess();
    Assignment counter = Assignment.of("counter", root);
    Trace recorded;
    try (CarrierPool pool = new CarrierPool()) {
      recorded =
          new LessonRunner(counter.solution("reference", root), pool)
              .run(counter.lessons().getFirst(), 1)
              .trace();
    }
    LabPane pane = pane(trace -> WhatIf.of(trace, null, SandboxPolicy.of(root)));
    Toolkit.onScreen(() -> {
      Toolkit.show(pane, recorded);
      pane.player.goTo(1);
    });

    press(pane, KeyCode.W);
    press(pane, KeyCode.DIGIT2);

    assertThat(whatIf(pane).shown().title()).startsWith("drop add(");
  }

  @Test
  void choosingTheRecordedFateShowsTheRecordedRunAndKeepsNoChoice() throws Exception {
    LabPane pane = opened(1);
    // Advance until the selected message is the next to arrive.
    while (whatIf(pane).shown().optionsAt(pane.index()).waiting().stream()
        .noneMatch(message ->
            message.fates().getFirst().isUnchanged()
                && whatIf(pane).heading().contains(message.text()))) {
      press(pane, KeyCode.RIGHT);
    }
    int before = pane.index();
    press(pane, KeyCode.DIGIT1);
    assertThat(whatIf(pane).heading()).startsWith("As it ran, ");

    press(pane, KeyCode.TAB);
    assertThat(whatIf(pane).shown().number()).isZero();
    assertThat(pane.index()).isGreaterThan(before);
  }

  @Test
  void savedBranchCanBeReplayed() throws Exception {
    LabPane pane = opened(1);
    press(pane, KeyCode.DIGIT3);
    Path file = directory.resolve("branch.jsonl");
    Toolkit.onScreen(() -> {
      whatIf(pane).save(directory.resolve("branch.txt"));
      assertThat(pane.notice.label.getText()).contains("use a name that ends in .jsonl");
      whatIf(pane).save(file);
      assertThat(pane.notice.label.getText())
          .startsWith("saved " + file + "; ")
          .endsWith("lab replay reruns it");
    });
    Trace read = TraceReader.read(file).trace();
    assertThat(TraceDiff.first(read, pane.run().timeline().trace())).isEmpty();
    assertThat(WhatIf.of(read, REFERENCE).original().trace().choices()).isEqualTo(read.choices());
  }

  @Test
  void whatIfAtTheEndOfARunAsksAtTheLastChoicePoint() throws Exception {
    LabPane pane = opened(RUN.events().size() - 1);
    assertThat(whatIf(pane).heading()).startsWith("What happens to ");
    assertThat(pane.index()).isLessThan(RUN.events().size() - 1);
  }

  @Test
  void runWithoutItsSolutionCannotBranch() throws Exception {
    LabPane pane = pane(trace -> WhatIf.of(trace, null, SandboxPolicy.of(directory)));
    Toolkit.onScreen(() -> Toolkit.show(pane, Samples.brokenPromise()));
    press(pane, KeyCode.W);
    assertThat(pane.notice.label.getText()).startsWith("No what-if: ").contains("--solution DIR");
    assertThat(pane.screens.showsWhatIf()).isFalse();
  }

  @Test
  void loadingAWhatIfDoesNotBlockAndOpeningAnotherTraceDiscardsIt() throws Exception {
    CountDownLatch go = new CountDownLatch(1);
    LabPane pane =
        pane(trace -> {
          try {
            go.await(60, TimeUnit.SECONDS);
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
          return WhatIf.of(trace, REFERENCE);
        });
    Path other = directory.resolve("other.jsonl");
    TraceWriter.write(other, Samples.healthy());
    Toolkit.onScreen(() -> {
      Toolkit.show(pane, RUN);
      Toolkit.press(pane.getCenter(), KeyCode.W);
      assertThat(pane.notice.label.getText()).startsWith("What if: replaying the run");
      Toolkit.press(pane.getCenter(), KeyCode.RIGHT);
      assertThat(pane.player.cursor().number()).isEqualTo(1);
      Toolkit.press(pane.getCenter(), KeyCode.W);
      assertThat(pane.notice.label.getText())
          .as("nothing is refused")
          .startsWith("What if: replaying the run");
      pane.open(other);
      go.countDown();
    });
    whatIf(pane).await();
    Toolkit.onScreen(() -> {
      assertThat(pane.screens.showsWhatIf()).isFalse();
      assertThat(pane.notice.label.getText()).isEmpty();
    });
  }

  @Test
  void atACrashOfRaftsLeaderTheQuestionIsAboutAnEntry() throws Exception {
    LabPane pane =
        pane(trace -> GalleryRuns.whatIf(trace, null, SandboxPolicy.of(ProjectRoot.ofProcess())));
    Path lecture = ProjectRoot.ofProcess().resolve("labs/raft/gallery/03-next-leader.jsonl");
    Toolkit.onScreen(() -> pane.opener.open(lecture, -1));
    press(pane, KeyCode.PAGE_DOWN);
    press(pane, KeyCode.W);
    assertThat(whatIf(pane).heading()).isEqualTo("What happens to entry \"a\" from s0 to s2?");
  }

  @Test
  void inALectureEscapeLeadsFromAQuestionBackToTheSlide() throws Exception {
    LabPane pane = opened(17);
    press(pane, KeyCode.F5);
    press(pane, KeyCode.ESCAPE);
    assertThat(pane.screens.current()).isSameAs(pane.screens.slide);
  }

  @Test
  void undoAtTheRecordedViolationReturnsToAQuestion() throws Exception {
    LabPane pane =
        pane(trace -> GalleryRuns.whatIf(trace, null, SandboxPolicy.of(ProjectRoot.ofProcess())));
    Toolkit.onScreen(() -> pane.opener.open(Toolkit.GALLERY.resolve("03-why-promises.jsonl"), 62));
    press(pane, KeyCode.W);
    press(pane, KeyCode.END);
    assertThat(whatIf(pane).heading()).startsWith("As it ran: ");
    Toolkit.onScreen(() -> whatIf(pane).undo());
    assertThat(whatIf(pane).heading()).startsWith("What happens to");
  }
}
