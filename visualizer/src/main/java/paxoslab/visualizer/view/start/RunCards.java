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
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import paxoslab.trace.Trace;
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.playback.LectureStops;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.narration.Evidence;
import paxoslab.visualizer.playback.narration.Slide;
import paxoslab.visualizer.playback.selection.Selection;
import paxoslab.visualizer.view.run.RunScreen;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.widgets.CanvasView;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * Creates the cards that open a run, each with a thumbnail, a title and a summary.
 *
 * @param background reads the runs
 */
record RunCards(Consumer<Path> open, Executor background) {
  /** A thumbnail's height, as a fraction of its card's width. */
  private static final double HIGH = 0.265;

  /** The cards for a lab's lectures. Each shows its opening sentence, which needs no context. */
  List<Node> of(List<Path> runs) {
    List<Node> cards = new ArrayList<>();
    List<Runnable> readings = new ArrayList<>();
    for (Path trace : runs) {
      String title = Styles.capital(RunTitles.of(trace));
      CanvasView picture = new CanvasView("A diagram of " + title);
      Label summary = Styles.text("Drawing the run …", "second");
      VBox words = new VBox(Styles.text(title, "name"), summary);
      Pane card = runs.size() > Cards.FEW ? tile(picture, words) : banner(picture, words);
      cards.add(Styles.clickable(card, "Open " + title, () -> open.accept(trace), "card"));
      readings.add(() -> read(trace, picture, summary, true));
    }
    background.execute(() -> readings.forEach(Runnable::run));
    return cards;
  }

  /** A tile. Thumbnails in a row have the same height, whatever the text below them needs. */
  private static Pane tile(CanvasView picture, VBox words) {
    VBox card = new VBox(picture, words);
    picture.prefHeightProperty().bind(card.widthProperty().multiply(HIGH));
    return card;
  }

  /** A full-width card, whose diagram has room for its labels. */
  private static Pane banner(CanvasView picture, VBox words) {
    HBox card = Styles.styled(new HBox(words, Styles.growing(picture)), "banner");
    words.getChildren().add(Styles.label("Open ▸", "primary"));
    words.minWidthProperty().bind(card.widthProperty().multiply(HIGH));
    picture.prefHeightProperty().bind(words.minWidthProperty());
    return card;
  }

  Node of(FailedTest failure) {
    CanvasView picture = new CanvasView("A diagram of " + RunTitles.withId(failure.header()));
    Label verdict = Styles.text("Reading the run …", "verdict");
    String test = "In the test \"" + failure.header().title() + '"';
    VBox words = new VBox(verdict, Styles.text(test, "second"));
    words.setMaxHeight(Region.USE_PREF_SIZE);
    Label go = Styles.label("See why ▸", "primary");
    go.setMinWidth(Region.USE_PREF_SIZE);
    HBox card = Styles.growing(new HBox(picture, Styles.growing(words), go));
    background.execute(() -> read(failure.trace(), picture, verdict, false));
    String name = "See what went wrong in " + RunTitles.withId(failure.header());
    return Styles.clickable(card, name, () -> open.accept(failure.trace()), "card", "mistake");
  }

  /**
   * Draws a run's thumbnail, and sets a label to its lecture's first sentence, or else its verdict.
   */
  private static void read(Path trace, CanvasView picture, Label label, boolean lecture) {
    try {
      Trace recorded = TraceFile.open(trace).trace();
      Timeline run = new Timeline(recorded, lecture ? Notes.of(trace, recorded) : null);
      Diagram diagram = RunScreen.of(run).diagram();
      Selection.of(run); // This is slow, so compute it off the UI thread.
      List<Slide> slides = Slide.all(LectureStops.of(run), run);
      String words = slides.isEmpty() ? Evidence.of(run).verdict() : slides.get(0).sentence();
      String faulty = run.trace().failure().isPresent() ? "Buggy code. " : "";
      Platform.runLater(
          () -> {
            picture.paint(diagram::drawSmall);
            if (lecture || !words.isEmpty()) {
              label.setText(lecture && !words.isEmpty() ? faulty + words : words);
            }
          });
    } catch (IOException e) {
      Platform.runLater(() -> label.setText("This run can't be read; open it to see why."));
    } catch (RuntimeException e) {
      // Report a bug in the visualizer as usual, but still draw the remaining cards.
      Thread reader = Thread.currentThread();
      reader.getUncaughtExceptionHandler().uncaughtException(reader, e);
    }
  }
}
