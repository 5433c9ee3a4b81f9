package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The start page shows the labs of the course, and nothing else. */
@Tag("slow")
class StartViewTest {
  private static final String ROOT = "lab.root";

  private final Path project = Toolkit.GALLERY.getParent().getParent();
  private final String before = System.getProperty(ROOT, "");

  @TempDir private Path root;

  /** A project with two labs, Raft and Paxos. */
  @BeforeEach
  void copyLabs() throws Exception {
    Files.createDirectories(root.resolve("lab-skeleton/src"));
    Files.createDirectories(root.resolve("docs/gallery"));
    Files.createDirectories(root.resolve("labs/raft/api"));
    Files.createDirectories(root.resolve("labs/raft/gallery"));
    Files.writeString(root.resolve("labs/raft/handout.md"), "# Raft\n");
    for (String run : List.of("docs/gallery/01-one-proposer", "labs/raft/gallery/forgotten-vote")) {
      Files.copy(project.resolve(run + ".jsonl"), root.resolve(run + ".jsonl"));
    }
    System.setProperty(ROOT, root.toString());
  }

  @AfterEach
  void backToTheProject() {
    System.setProperty(ROOT, before);
  }

  private List<String> titles() throws Exception {
    List<String> titles = new ArrayList<>();
    Toolkit.onScreen(() -> {
      LabPane pane = Toolkit.window(root, root.resolve("docs/gallery"), _ -> null);
      pane.toggleStart();
      Toolkit.layout(pane);
      pane.lookupAll(".labs .toggle-button")
          .forEach(title -> titles.add(((Labeled) title).getText()));
    });
    return titles;
  }

  @Test
  void withoutACourseAllLabsAreListedByName() throws Exception {
    assertThat(titles()).containsExactly("Run a live cluster", "Play by hand", "Paxos", "Raft");
  }

  @Test
  void raftCourseOffersNeitherPaxosNorManualRuns() throws Exception {
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"raft\"}");
    assertThat(titles()).containsExactly("Run a live cluster", "Raft");
  }

  @Test
  void clickingALabFocusesItsFirstRun() throws Exception {
    Toolkit.onScreen(() -> {
      LabPane pane = Toolkit.window(root, root.resolve("docs/gallery"), _ -> null);
      pane.toggleStart();
      Toolkit.layout(pane);
      List<Node> labs = List.copyOf(pane.lookupAll(".labs .toggle-button"));
      ((ToggleButton) labs.get(3)).fire();
      assertThat(pane.getScene().getFocusOwner().getAccessibleText()).contains("voter");
    });
  }

  /** The runs that the selected lab's cards open. */
  private static List<String> cards(LabPane pane) {
    Toolkit.layout(pane);
    return pane.lookupAll(".page .card").stream().map(Node::getAccessibleText).toList();
  }

  @Test
  void paxosIsSelectedEvenIfAnotherLabIsListedFirst() throws Exception {
    Path counter = Files.createDirectories(root.resolve("labs/counter/gallery"));
    Files.createDirectories(root.resolve("labs/counter/api"));
    Files.writeString(root.resolve("labs/counter/handout.md"), "# Exactly once\n");
    Files.copy(root.resolve("labs/raft/gallery/forgotten-vote.jsonl"), counter.resolve("a.jsonl"));
    assertThat(titles()).containsSubsequence("Exactly once", "Paxos");
    Toolkit.onScreen(() -> {
      LabPane pane = Toolkit.window(root, root.resolve("docs/gallery"), _ -> null);
      pane.toggleStart();
      assertThat(cards(pane)).containsExactly("Open One proposer");
    });
  }

  @Test
  void aCardDescribesItsLectureAsTheGallerysPageDoes() throws Exception {
    Path gallery = root.resolve("docs/gallery");
    Files.writeString(
        gallery.resolve("README.md"), "![Other.](00.png)\n\n![The point.](01-one-proposer.png)\n");
    LabPane[] window = new LabPane[1];
    Toolkit.onScreen(() -> {
      window[0] = Toolkit.window(root, gallery, _ -> null);
      window[0].toggleStart();
      Toolkit.layout(window[0]);
    });
    Label summary = (Label) window[0].lookup(".page .card .second");
    Toolkit.await(window[0], () -> !summary.getText().endsWith("…"));

    assertThat(summary.getText()).isEqualTo("The point.");
  }

  @Test
  void eachRunOfTheSelectedLabHasACard() throws Exception {
    Path gallery = root.resolve("labs/raft/gallery");
    for (int i = 0; i < 4; i++) {
      Files.copy(gallery.resolve("forgotten-vote.jsonl"), gallery.resolve(i + ".jsonl"));
    }
    Toolkit.onScreen(() -> {
      LabPane pane = Toolkit.window(root, root.resolve("docs/gallery"), _ -> null);
      pane.toggleStart();
      assertThat(cards(pane)).containsExactly("Open One proposer");
      Toolkit.select(pane, "Raft");
      Toolkit.select(pane, "Raft");
      assertThat(cards(pane)).hasSize(5).allMatch(card -> card.startsWith("Open A voter"));
      Toolkit.press(pane.lookup(".page .card"), KeyCode.ENTER);
      assertThat(pane.starts()).isFalse();
    });
  }

  @Test
  void selectsTheLabOfTheLastLectureOrElseOfTheFailedTest() throws Exception {
    Files.copy(root.resolve("labs/raft/gallery/forgotten-vote.jsonl"), root.resolve("T20-1.jsonl"));
    Files.writeString(root.resolve("failed.txt"), "raft/T20\t1\tskeleton");
    Toolkit.onScreen(() -> {
      LabPane pane = Toolkit.window(root, root.resolve("docs/gallery"), _ -> null);
      pane.toggleStart();
      assertThat(cards(pane)).singleElement().asString().startsWith("Open A voter");
      pane.open(root.resolve("docs/gallery/01-one-proposer.jsonl"));
      pane.toggleStart();
      assertThat(cards(pane)).containsExactly("Open One proposer");
    });
  }
}
