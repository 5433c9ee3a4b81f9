package paxoslab.visualizer.view.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.solution.SolutionException;
import paxoslab.store.Assignment;
import paxoslab.store.LiveCluster;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.view.whatif.Branches;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The page that starts a live cluster, with a card for each lab of the course.
 *
 * @param background loads the labs, which may have to be compiled
 */
record ClusterPage(Consumer<LiveSession.Setup> start, Executor background) {
  Node build() {
    Path root = ProjectRoot.ofProcess();
    Map<String, String> solutions = Branches.solutions();
    ChoiceBox<String> code = StartView.choice("Whose code", solutions.keySet());
    List<Node> cards = new ArrayList<>();
    List<Runnable> loadings = new ArrayList<>();
    for (LabContents lab : Chapters.labs(root)) {
      Label about = Styles.text(" ", "second");
      VBox card = new VBox(Styles.text(lab.title(), "name"), about);
      Runnable begin =
          () ->
              start.accept(
                  new LiveSession.Setup(lab.name(), null, solutions.get(code.getValue()), null));
      cards.add(Styles.clickable(card, "Start a cluster of " + lab.title(), begin, "card"));
      loadings.add(() -> describe(lab.name(), root, card, about));
    }
    background.execute(() -> loadings.forEach(Runnable::run));
    String words =
        "Watch real servers exchange messages. You read their state, send requests, crash them,"
            + " and partition the network. The run stops if an invariant is violated.";
    HBox row = Styles.styled(new HBox(new Label("The servers run"), code), "how");
    return Cards.page("Run a live cluster", words, row, new Cards(cards));
  }

  /** The button that starts the lab with this title; none if its lectures have only one server. */
  Optional<Button> button(String title, List<Path> lectures) {
    return Chapters.labs(ProjectRoot.ofProcess()).stream()
        .filter(lab -> lab.title().equals(title))
        .filter(lab -> lectures.stream().anyMatch(ClusterPage::hasSeveralServers))
        .findFirst()
        .map(
            lab ->
                Styles.button(
                    null,
                    "Run a live cluster ▸",
                    "Start servers of this lab, and inject faults",
                    () -> start.accept(new LiveSession.Setup(lab.name(), null, null, null)),
                    "primary"));
  }

  private static boolean hasSeveralServers(Path lecture) {
    try {
      return TraceFile.header(lecture).peers() > 1;
    } catch (IOException e) {
      return false; // The lecture's card reports the error.
    }
  }

  private static void describe(String lab, Path root, Node card, Label about) {
    try {
      Assignment assignment = Assignment.of(lab, root);
      if (LiveCluster.replicates(assignment)) {
        String size = "Start " + LiveCluster.of(assignment, null).servers() + " servers ▸";
        Platform.runLater(() -> about.setText(size));
      } else {
        Platform.runLater(() -> disable(card, about, "It has only one server."));
      }
    } catch (SolutionException e) {
      Platform.runLater(() -> about.setText("This lab can't be loaded; start it to see why."));
    }
  }

  private static void disable(Node card, Label about, String reason) {
    about.setText(reason);
    card.setDisable(true);
  }
}
