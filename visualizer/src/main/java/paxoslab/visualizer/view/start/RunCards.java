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
import paxoslab.visualizer.drawing.Diagram;
import paxoslab.visualizer.playback.Stops;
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
 * Makes the cards that open a run: its picture, its title, and what it shows.
 *
 * @param background reads the runs
 */
record RunCards(Consumer<Path> open, Executor background) {
  /** A picture's height, as a share of its card's width. */
  private static final double HIGH = 0.265;

  /** The lectures of a lab, each with its opening, which needs no context. */
  List<Node> of(List<Path> runs) {
    List<Node> cards = new ArrayList<>();
    List<Runnable> readings = new ArrayList<>();
    for (Path trace : runs) {
      String title = Styles.capital(RunTitles.of(trace));
      CanvasView picture = new CanvasView("A diagram of " + title);
      Label moral = Styles.text("Drawing the run …", "second");
      VBox words = new VBox(Styles.text(title, "name"), moral);
      Pane card = runs.size() > Cards.FEW ? tile(picture, words) : banner(picture, words);
      cards.add(Styles.clickable(card, "Open " + title, () -> open.accept(trace), "card"));
      readings.add(() -> read(trace, picture, moral, true));
    }
    background.execute(() -> readings.forEach(Runnable::run));
    return cards;
  }

  /** Pictures in a row are equally high, whatever the words below them need. */
  private static Pane tile(CanvasView picture, VBox words) {
    VBox card = new VBox(picture, words);
    picture.prefHeightProperty().bind(card.widthProperty().multiply(HIGH));
    return card;
  }

  /** Over the whole width, a picture has room for its words. */
  private static Pane banner(CanvasView picture, VBox words) {
    HBox card = Styles.styled(new HBox(words, Styles.growing(picture)), "banner");
    words.getChildren().add(Styles.label("Open ▸", "primary"));
    words.minWidthProperty().bind(card.widthProperty().multiply(HIGH));
    picture.prefHeightProperty().bind(words.minWidthProperty());
    return card;
  }

  Node of(Mistake mistake) {
    CanvasView picture = new CanvasView("A diagram of " + mistake.lesson());
    Label verdict = Styles.text(mistake.text(), "verdict");
    String test = "In the test \"" + mistake.title() + '"';
    VBox words = new VBox(verdict, Styles.text(test, "second"));
    words.setMaxHeight(Region.USE_PREF_SIZE);
    Label go = Styles.label("See why ▸", "primary");
    go.setMinWidth(Region.USE_PREF_SIZE);
    HBox card = Styles.growing(new HBox(picture, Styles.growing(words), go));
    background.execute(() -> read(mistake.trace(), picture, verdict, false));
    String name = "See what went wrong in " + mistake.lesson();
    return Styles.clickable(card, name, () -> open.accept(mistake.trace()), "card", "mistake");
  }

  /** Draws a run in small, and gives a label its lecture's first words, or else its headline. */
  private static void read(Path trace, CanvasView picture, Label label, boolean lecture) {
    try {
      Timeline run = new Timeline(TraceFile.open(trace).trace(), lecture ? Notes.of(trace) : null);
      Diagram diagram = RunScreen.of(run).diagram();
      Selection.of(run); // This takes long, so the window's thread is spared it.
      List<Slide> slides = Slide.all(Stops.of(run), run);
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
      // A mistake of the lab's own is reported like any other, and the next cards are still drawn.
      Thread reader = Thread.currentThread();
      reader.getUncaughtExceptionHandler().uncaughtException(reader, e);
    }
  }
}
