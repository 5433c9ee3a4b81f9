package paxoslab.visualizer.view.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.VBox;
import org.apache.commons.lang3.StringUtils;
import paxoslab.visualizer.cluster.RingThumbnail;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.selection.EventSelection;
import paxoslab.visualizer.view.run.OpenRun;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.widgets.CanvasPainter;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Creates the cards that open a lecture or a failed run.
 *
 * @param background reads the runs
 */
record RunCards(Consumer<Path> open, Executor background) {
  /** A thumbnail's height, as a fraction of its card's width. */
  private static final double THUMBNAIL_HEIGHT_RATIO = 0.3;

  /** The minimum width of a banner's text, as a fraction of the banner's width. */
  private static final double BANNER_TEXT_WIDTH_RATIO = 0.265;

  /** The cards for a lab's lectures. Each says what its lecture shows. */
  List<Node> lectureCards(List<Path> runs) {
    List<Node> cards = new ArrayList<>();
    List<Runnable> loadTasks = new ArrayList<>();
    for (Path trace : runs) {
      String title = StringUtils.capitalize(RunTitles.read(trace));
      CanvasView thumbnail = new CanvasView("A diagram of " + title);
      Label summary = Styles.wrappingLabel("Drawing the run …", "second");
      VBox textPane = new VBox(Styles.wrappingLabel(title, "name"), summary);
      Pane card =
          runs.size() > CardGrid.MAX_FULL_WIDTH_CARDS
              ? tile(thumbnail, textPane)
              : banner(thumbnail, textPane);
      cards.add(Styles.clickable(card, "Open " + title, () -> open.accept(trace), "card"));
      loadTasks.add(() -> load(trace, summary, run -> showLecture(trace, run, thumbnail, summary)));
    }
    background.execute(() -> loadTasks.forEach(Runnable::run));
    return cards;
  }

  /** A tile. Thumbnails in a row have the same height, whatever the text below them needs. */
  private static Pane tile(CanvasView thumbnail, VBox textPane) {
    VBox card = new VBox(thumbnail, textPane);
    thumbnail.prefHeightProperty().bind(card.widthProperty().multiply(THUMBNAIL_HEIGHT_RATIO));
    return card;
  }

  /** A full-width card, whose diagram has room for its labels. */
  private static Pane banner(CanvasView thumbnail, VBox textPane) {
    HBox card = Styles.styled(new HBox(textPane, Styles.growing(thumbnail)), "banner");
    textPane.getChildren().add(Styles.label("Open ▸", "primary"));
    textPane.minWidthProperty().bind(card.widthProperty().multiply(BANNER_TEXT_WIDTH_RATIO));
    thumbnail.prefHeightProperty().bind(card.widthProperty().multiply(THUMBNAIL_HEIGHT_RATIO));
    return card;
  }

  /** Draws a lecture in the view in which it opens. */
  private static Drawing drawThumbnail(Timeline run, Diagram diagram, DrawingOptions frame) {
    LectureStops stops = LectureStops.of(run);
    if (stops.notes().isEmpty() || stops.view(0) != Note.View.CLUSTER) {
      return diagram.drawSmall(frame);
    }
    return new RingThumbnail(run, stops).draw(frame, CanvasPainter.measure());
  }

  Node failureCard(FailedTest failure) {
    Label verdict = Styles.wrappingLabel("Reading the run …", "verdict");
    String test = "In the test \"" + failure.header().title() + '"';
    VBox card = Styles.growing(new VBox(verdict, Styles.wrappingLabel(test, "second")));
    card.setMinWidth(0);
    background.execute(() -> load(failure.trace(), verdict, run -> showVerdict(run, verdict)));
    String name = "See what went wrong in " + RunTitles.withId(failure.header());
    return Styles.clickable(card, name, () -> open.accept(failure.trace()), "card", "mistake");
  }

  private static void showVerdict(Timeline run, Label label) {
    String verdict = Evidence.of(run).verdict();
    Platform.runLater(() -> label.setText(verdict));
  }

  /**
   * Draws a lecture's thumbnail, and sets a label to its description. A course's own run has only
   * its first caption, or else its verdict.
   */
  private static void showLecture(Path trace, Timeline run, CanvasView thumbnail, Label label) {
    Diagram diagram = OpenRun.of(run).diagram();
    EventSelection.of(run); // This is slow but cached, so compute it off the UI thread.
    List<Slide> slides = Slide.all(LectureStops.of(run), run);
    String summary =
        CourseLectures.description(trace)
            .filter(text -> !text.equals(run.trace().header().title()))
            .orElseGet(
                () -> slides.isEmpty() ? Evidence.of(run).verdict() : slides.getFirst().sentence());
    String bugPrefix = run.trace().failure().isPresent() ? "Buggy code. " : "";
    Platform.runLater(() -> {
      thumbnail.setPainter(frame -> drawThumbnail(run, diagram, frame));
      label.setText(bugPrefix + summary);
    });
  }

  /** Reads a run in the background, and says on the label if that fails. */
  private static void load(Path trace, Label label, Consumer<Timeline> show) {
    try {
      TraceFile recorded = TraceFile.open(trace);
      show.accept(new Timeline(recorded.trace(), Notes.of(trace, recorded)));
    } catch (IOException _) {
      Platform.runLater(() -> label.setText("This run can't be read; open it to see why."));
    } catch (RuntimeException e) {
      // Report a bug in the visualizer as usual, but still draw the remaining cards.
      Thread reader = Thread.currentThread();
      reader.getUncaughtExceptionHandler().uncaughtException(reader, e);
    }
  }
}
