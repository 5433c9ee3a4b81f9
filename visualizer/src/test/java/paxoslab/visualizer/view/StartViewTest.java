package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The start page shows the labs of the course, and nothing else. */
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
    Toolkit.onScreen(
        () -> {
          LabPane pane = Toolkit.window(root, root.resolve("docs/gallery"), run -> null);
          pane.toggleStart();
          Toolkit.layout(pane);
          pane.lookupAll(".lab-title").forEach(title -> titles.add(((Labeled) title).getText()));
          if (pane.lookup("#start-live") != null) {
            titles.add("by hand");
          }
        });
    return titles;
  }

  @Test
  void withoutACourseAllLabsAreThereByTheirNames() throws Exception {
    assertThat(titles()).containsExactlyInAnyOrder("Paxos", "Raft", "by hand");
  }

  @Test
  void aRaftCourseSeesNoPaxosAndNoPeersToPlayByHand() throws Exception {
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"raft\"}");
    assertThat(titles()).containsExactly("Raft");
  }

  @Test
  void aMenuHasTheRunsOfALabThatHasMany() throws Exception {
    Path gallery = root.resolve("labs/raft/gallery");
    for (int i = 0; i < 4; i++) {
      Files.copy(gallery.resolve("forgotten-vote.jsonl"), gallery.resolve(i + ".jsonl"));
    }
    Files.writeString(root.resolve("course.json"), "{\"labs\": \"raft\"}");
    Toolkit.onScreen(
        () -> {
          LabPane pane = Toolkit.window(root, root.resolve("docs/gallery"), run -> null);
          pane.toggleStart();
          Toolkit.layout(pane);
          MenuButton all = (MenuButton) pane.lookup(".chapter .menu-button");
          assertThat(all.getText()).startsWith("All 5");
          all.getItems().get(4).fire();
          assertThat(pane.starts()).isFalse();
        });
  }
}
