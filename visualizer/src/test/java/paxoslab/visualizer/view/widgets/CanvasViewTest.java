package paxoslab.visualizer.view.widgets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.junit.jupiter.api.Test;
import paxoslab.visualizer.drawing.canvas.Drawing;
import paxoslab.visualizer.drawing.canvas.DrawingOptions;
import paxoslab.visualizer.view.Toolkit;

/** Tests when a canvas is repainted. */
class CanvasViewTest {
  /** As on a slide, whose choices move down when a question appears above them. */
  @Test
  void isDrawnAgainAfterALayoutPassHasMovedANodeBesideIt() throws Exception {
    Toolkit.onScreen(() -> {
      List<DrawingOptions> drawn = new ArrayList<>();
      CanvasView view = new CanvasView("a run");
      view.setPrefSize(640, 300);
      view.setPainter(frame -> {
        drawn.add(frame);
        return new Drawing(frame.width(), frame.height(), frame.theme().ground(), List.of());
      });
      Region choices = new Region();
      VBox headline = new VBox(new Region(), choices);
      headline.setMinHeight(100);
      StackPane root = new StackPane(new StackPane(new VBox(headline, view)));
      root.resize(640, 480);
      root.layout();
      root.layout();
      assertThat(choices.getLayoutY()).isZero();
      headline.setSpacing(50);
      root.layout();
      assertThat(choices.getLayoutY()).isEqualTo(50);

      drawn.clear();
      view.repaint();
      root.layout();
      assertThat(drawn).hasSize(1);
    });
  }

  @Test
  void repeatedRepaintRequestsDrawOnce() throws Exception {
    Toolkit.onScreen(() -> {
      List<DrawingOptions> drawn = new ArrayList<>();
      CanvasView view = new CanvasView("a run");
      view.resize(640, 480);
      view.setPainter(frame -> {
        drawn.add(frame);
        return new Drawing(frame.width(), frame.height(), frame.theme().ground(), List.of());
      });
      view.repaint();
      view.layout();
      view.layout();
      assertThat(drawn).hasSize(1);
      view.repaint();
      view.layout();
      assertThat(drawn).hasSize(2);
    });
  }
}
