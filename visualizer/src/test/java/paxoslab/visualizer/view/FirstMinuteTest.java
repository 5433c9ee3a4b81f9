package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.sample.Samples;
import paxoslab.visualizer.view.start.StartView;
import paxoslab.visualizer.view.whatif.WhatIfController;

/** Tests what a new user meets first: the start page, keyboard focus and the layout. */
@Tag("slow")
class FirstMinuteTest {
  private static final int FINDING = 20;

  @TempDir Path directory;
  private Path trace;

  @BeforeEach
  void writeTrace() throws Exception {
    trace = directory.resolve("run.jsonl");
    TraceWriter.write(trace, Samples.brokenPromise());
  }

  private static Node focused(LabPane pane) {
    return pane.getScene().getFocusOwner();
  }

  @Test
  void startPageDefaultsToAPaxosLectureAndTheReferenceSolution() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.toggleStart();
          assertThat(focused(pane).getAccessibleText()).startsWith("Open ");
          assertThat(pane.lookupAll(".labs .toggle-button"))
              .map(ToggleButton.class::cast)
              .filteredOn(ToggleButton::isSelected)
              .extracting(ToggleButton::getText)
              .containsExactly("Paxos");
          Toolkit.select(pane, "Play by hand");
          ChoiceBox<?> solution = (ChoiceBox<?>) pane.lookup("#live-solution");
          assertThat(solution.getValue())
              .isEqualTo(WhatIfController.solutions().keySet().iterator().next());
        });
  }

  @Test
  void keysDoNotLeaveTheStartPageWhileNoRunIsOpen() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.toggleStart();
          for (KeyCode key : List.of(KeyCode.G, KeyCode.ESCAPE)) {
            Toolkit.press(pane.getCenter(), key);
            assertThat(pane.starts()).as("after %s", key).isTrue();
          }
        });
  }

  @Test
  void onTheStartPageNoKeyActsOnTheRunBehindIt() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.open(trace);
          pane.player.goTo(0);
          pane.toggleStart();
          Toolkit.pressWithControl(pane.getCenter(), KeyCode.N);
          Toolkit.press(pane.getCenter(), KeyCode.V);
          assertThat(pane.notes.isVisible()).isFalse();
          assertThat(pane.index()).isZero();
          Toolkit.press(pane.getCenter(), KeyCode.G);
          assertThat(pane.starts()).isFalse();
        });
  }

  @Test
  void onTheStartPageTheMenuOffersNothingForTheRunBehindIt() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.open(trace);
          assertThat(offered(pane)).contains("Next violation (V)").hasSize(8);
          pane.toggleStart();
          assertThat(offered(pane)).containsExactly("Play by hand (L)", "Keys (?)");

          pane.controls.files().export();
        });
  }

  @Test
  void theMenuOffersNoViolationInAPassingRun() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.healthy());

          assertThat(offered(pane)).isNotEmpty().noneMatch(item -> item.contains("violat"));
        });
  }

  /** The items that the menu "More" offers. */
  private static List<String> offered(LabPane pane) {
    Toolkit.layout(pane);
    MenuButton more =
        pane.lookupAll(".menu-button").stream()
            .map(MenuButton.class::cast)
            .filter(menu -> menu.getAccessibleText().equals("More"))
            .findAny()
            .orElseThrow();
    more.getOnShowing().handle(new Event(MenuButton.ON_SHOWING));
    return more.getItems().stream()
        .filter(item -> item.getText() != null && item.isVisible() && !item.isDisable())
        .map(MenuItem::getText)
        .toList();
  }

  @Test
  void oneBackgroundTaskDrawsAllThumbnailsOfTheFirstLab() throws Exception {
    List<Runnable> tasks = new ArrayList<>();
    Toolkit.inWindow(
        directory,
        pane ->
            new StartView(
                Toolkit.GALLERY,
                directory,
                List.of(),
                _ -> {},
                pane.branches,
                _ -> {},
                tasks::add));
    assertThat(tasks).hasSize(1);
  }

  @Test
  void afterGradingTheStartPageFocusesTheFailedTest() throws Exception {
    // A grading that stops at its first failure writes no results.json.
    Files.copy(directory.resolve("run.jsonl"), directory.resolve("A07-3.jsonl"));
    Files.writeString(directory.resolve("failed.txt"), "/A07\t2\tskeleton\n/A07\t3\tskeleton");
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.toggleStart();
          Toolkit.press(focused(pane), KeyCode.ENTER);
          assertThat(pane.index()).as("where it broke").isEqualTo(FINDING);
        });
  }

  @Test
  void failedTestsAreBelowTheLecturesAndF5StartsALecture() throws Exception {
    Files.copy(trace, directory.resolve("A07-3.jsonl"));
    Files.writeString(directory.resolve("failed.txt"), "/A07\t3\tskeleton");
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.toggleStart();
          Toolkit.layout(pane);
          assertThat(place(pane.lookup(".mistake")).getMinY())
              .isGreaterThan(place(pane.lookup(".page .card")).getMaxY());

          Toolkit.press(focused(pane), KeyCode.F5);
          assertThat(pane.player.cursor().steps().isLecture()).isTrue();
        });
  }

  @Test
  void usersOwnRunsAreListedByTitle() throws Exception {
    Path lesson = Toolkit.GALLERY.resolve("05-duel.jsonl");
    Path same = Files.copy(trace, directory.resolve("again.jsonl"));
    for (Path opened : List.of(lesson, same, trace)) {
      new Settings(directory).addRecent(opened);
    }
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.toggleStart();
          Toolkit.layout(pane);
          assertThat(pane.lookupAll(".row"))
              .extracting(row -> ((Button) row).getText())
              .contains(
                  "run.jsonl  An acceptor keeps its promise",
                  "again.jsonl  An acceptor keeps its promise");
        });
  }

  @Test
  void spaceAlwaysPlaysAndEnterPressesTheFocusedButton() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.brokenPromise());
          Toolkit.layout(pane);
          Button last =
              pane.lookupAll(".button").stream()
                  .map(Button.class::cast)
                  .filter(b -> b.getAccessibleText().startsWith("Last step"))
                  .findAny()
                  .orElseThrow();
          Toolkit.press(last, KeyCode.SPACE);
          assertThat(pane.player.isPlaying()).isTrue();
          Toolkit.press(last, KeyCode.SPACE);
          assertThat(pane.index()).isZero();
          Toolkit.press(last, KeyCode.ENTER);
          assertThat(pane.player.isAtEnd()).isTrue();
        });
  }

  @Test
  void spacePlaysAfterOpeningARunFromTheStartPage() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.toggleStart();
          Toolkit.press(focused(pane), KeyCode.ENTER);
          Toolkit.layout(pane);
          assertThat(focused(pane)).isSameAs(pane.screens.slide);
          Toolkit.press(focused(pane), KeyCode.SPACE);
          assertThat(pane.player.isPlaying()).isTrue();
          assertThat(pane.index()).isEqualTo(pane.lecture.stops.notes().firstKey());
        });
  }

  @Test
  void leaveButtonAndEscapeEndPresentationMode() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.brokenPromise());
          Toolkit.press(pane.getCenter(), KeyCode.F5);
          Toolkit.layout(pane);
          Button leave =
              pane.lookupAll(".button").stream()
                  .map(Button.class::cast)
                  .filter(b -> b.getText().equals("Leave"))
                  .findAny()
                  .orElseThrow();
          assertThat(leave.getParent().isVisible()).isFalse();
          Event.fireEvent(pane.screens, moved());
          assertThat(leave.getParent().isVisible()).isTrue();
          leave.fire();
          assertThat(pane.screens.isPresenting()).isFalse();
          Toolkit.press(pane.getCenter(), KeyCode.F5);
          Toolkit.press(pane.getCenter(), KeyCode.ESCAPE);
          assertThat(pane.screens.isPresenting()).isFalse();
        });
  }

  private static MouseEvent moved() {
    return new MouseEvent(
        MouseEvent.MOUSE_MOVED,
        9,
        9,
        9,
        9,
        null,
        0,
        false,
        false,
        false,
        false,
        false,
        false,
        false,
        true,
        false,
        true,
        null);
  }

  @Test
  void showingANoticeDoesNotShiftTheLayout() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          Toolkit.show(pane, Samples.brokenPromise());
          Toolkit.layout(pane);
          Bounds before = place(pane.screens.desk.diagram);
          pane.open(directory.resolve("none.jsonl"));
          Toolkit.layout(pane);
          assertThat(pane.notice.label.getText()).contains("none.jsonl");
          assertThat(place(pane.screens.desk.diagram)).isEqualTo(before);
        });
  }

  private static Bounds place(Node node) {
    return node.localToScene(node.getBoundsInLocal());
  }

  @Test
  void fileDialogStartsInTheFolderWithTraces() throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          assertThat(pane.controls.files().initialFolder()).isEqualTo(directory);
          pane.open(Toolkit.GALLERY.resolve("01-one-proposer.jsonl"));
          assertThat(pane.controls.files().initialFolder())
              .isEqualTo(Toolkit.GALLERY.toAbsolutePath());
        });
  }

  /** No control ends outside the window, and the code of the two marks has room. */
  @ParameterizedTest
  @CsvSource({"800, 600", "1280, 720", "1920, 1080"})
  void allControlsFitInsideTheWindow(double width, double height) throws Exception {
    Toolkit.inWindow(
        directory,
        pane -> {
          pane.resize(width, height);
          pane.open(trace);
          Toolkit.layout(pane);
          assertThat(pane.lookupAll(".button"))
              .filteredOn(FirstMinuteTest::isSeen)
              .hasSizeGreaterThan(8)
              .allSatisfy(node -> {
                Bounds at = place(node);
                String name = ((Labeled) node).getAccessibleText();
                String where = String.format(Locale.ROOT, "%s %s", name, at);
                assertThat(at.getMinX()).as(where).isGreaterThanOrEqualTo(0);
                assertThat(at.getMaxX()).as(where).isLessThanOrEqualTo(width);
                assertThat(at.getMaxY()).as(where).isLessThanOrEqualTo(height);
              });
        });
  }

  private static boolean isSeen(Node node) {
    for (Node at = node; at != null; at = at.getParent()) {
      if (!at.isVisible()) {
        return false;
      }
    }
    return true;
  }
}
