package paxoslab.visualizer.view.start;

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
import org.jspecify.annotations.Nullable;
import paxoslab.cli.common.LabContents;
import paxoslab.config.ProjectRoot;
import paxoslab.solution.SolutionException;
import paxoslab.store.Assignment;
import paxoslab.store.LiveCluster;
import paxoslab.visualizer.cluster.live.LiveSession;
import paxoslab.visualizer.view.run.RunTitles;
import paxoslab.visualizer.view.whatif.WhatIfController;
import paxoslab.visualizer.view.widgets.Styles;

/**
 * The page that starts a live cluster, with a card for each lab of the course.
 *
 * @param background loads the labs, which may have to be compiled
 */
record ClusterPage(Consumer<LiveSession.Setup> start, Executor background) {
  Node build() {
    Path root = ProjectRoot.ofProcess();
    Map<String, String> solutions = WhatIfController.solutions();
    ChoiceBox<String> solutionChoice = CardGrid.choiceBox("Whose code", solutions.keySet());
    List<Node> cards = new ArrayList<>();
    List<Runnable> loadTasks = new ArrayList<>();
    for (LabContents lab : CourseLectures.labs(root)) {
      Label status = Styles.wrappingLabel(" ", "second");
      VBox card = new VBox(Styles.wrappingLabel(lab.title(), "name"), status);
      Runnable begin = () -> startCluster(lab, solutions.get(solutionChoice.getValue()));
      cards.add(Styles.clickable(card, "Start a cluster of " + lab.title(), begin, "card"));
      loadTasks.add(() -> loadStatus(lab.name(), root, card, status));
    }
    background.execute(() -> loadTasks.forEach(Runnable::run));
    String description =
        "Watch real servers exchange messages. You read their state, send requests, crash them,"
            + " and partition the network. The run stops if an invariant is violated.";
    HBox row = Styles.styled(new HBox(new Label("The servers run"), solutionChoice), "how");
    return CardGrid.page("Run a live cluster", description, row, new CardGrid(cards));
  }

  /**
   * Starts a lab with its default number of servers and base lab. A null solution selects the
   * default one too.
   */
  private void startCluster(LabContents lab, @Nullable String solution) {
    start.accept(new LiveSession.Setup(lab.name(), null, solution, null));
  }

  /** The button that starts the lab with this title; none if its lectures have only one server. */
  Optional<Button> button(String title, List<Path> lectures) {
    return CourseLectures.labs(ProjectRoot.ofProcess()).stream()
        .filter(lab -> lab.title().equals(title))
        .filter(_ -> lectures.stream().anyMatch(ClusterPage::hasSeveralServers))
        .findFirst()
        .map(lab ->
            Styles.textButton(
                "Run a live cluster ▸",
                "Start servers of this lab, and inject faults",
                () -> startCluster(lab, /* solution= */ null),
                "primary"));
  }

  private static boolean hasSeveralServers(Path lecture) {
    return RunTitles.header(lecture).filter(header -> header.peers() > 1).isPresent();
  }

  /** Loads a lab off the UI thread, and then shows on its card how many servers it has. */
  private static void loadStatus(String lab, Path root, Node card, Label status) {
    try {
      Assignment assignment = Assignment.of(lab, root);
      if (LiveCluster.replicates(assignment)) {
        String invitation =
            "Start " + LiveCluster.withDefaultSize(assignment).servers() + " servers ▸";
        Platform.runLater(() -> status.setText(invitation));
      } else {
        Platform.runLater(() -> {
          status.setText("It has only one server.");
          card.setDisable(true);
        });
      }
    } catch (SolutionException _) {
      Platform.runLater(() -> status.setText("This lab can't be loaded; start it to see why."));
    }
  }
}
