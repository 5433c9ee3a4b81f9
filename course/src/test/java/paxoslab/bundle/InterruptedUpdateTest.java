package paxoslab.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.bundle.TreeUpdate.Fate;
import paxoslab.util.files.WholeFile;

/** Copies the tree after each write, which is what a killed process would leave, and continues. */
@Tag("slow")
class InterruptedUpdateTest {
  private static final String STUBS = "lab-skeleton/src/main/java/paxoslab/student/";
  private static final String PEER = STUBS + "PaxosPeer.java";

  @TempDir private Path folder;
  private Path tree;
  private Map<String, String> before;
  private final List<Path> stops = new ArrayList<>();

  @BeforeEach
  void work() throws IOException {
    tree = unpack(1, "mine");
    Files.writeString(tree.resolve(PEER), "my work");
    Files.writeString(tree.resolve("handout.md"), "my notes");
    before = texts(tree);
  }

  @Test
  void nextUpdateLeavesTheSameFilesReportAndBackup() throws IOException {
    TreeUpdate whole = plan(2, tree);
    whole.apply(this::stop);
    Map<String, String> after = texts(tree);

    assertThat(stops).hasSizeGreaterThan(20);
    assertThat(plan(2, stops.getLast()).isEmpty()).isTrue();
    for (Path stop : stops.subList(0, stops.size() - 1)) {
      TreeUpdate next = plan(2, stop);
      next.apply();

      assertThat(texts(stop)).isEqualTo(after);
      assertThat(stop.resolve("lab")).isExecutable();
      assertThat(stop.resolve("labs/only1")).doesNotExist();
      assertThat(next.news()).isEqualTo(whole.news());
      for (Fate fate : Fate.values()) {
        assertThat(next.paths(fate)).isEqualTo(whole.paths(fate));
      }
      assertThat(stop.resolve(".lab").toFile().list())
          .contains("new", "before-update-1.zip")
          .isSubsetOf("new", "before-update-1.zip", "lock");
      TreeUpdate.undo(stop);
      assertThat(texts(stop)).isEqualTo(before);
    }
  }

  @Test
  void nextUpdateMayUseANewerBundle() throws IOException {
    stop();
    Path direct = stops.remove(0);
    plan(3, direct).apply();
    plan(2, tree).apply(this::stop);

    for (Path stop : stops) {
      plan(3, stop).apply();
      assertThat(texts(stop)).isEqualTo(texts(direct));
    }
  }

  @Test
  void interruptedUpdateCanBeUndone() throws IOException {
    plan(2, tree).apply(this::stop);

    for (Path stop : stops) {
      TreeUpdate.undo(stop).ifPresent(undo -> assertThat(undo.paths(Fate.EDIT_KEPT)).isEmpty());
      assertThat(texts(stop)).isEqualTo(before);
    }
  }

  @Test
  void interruptedUndoIsFinishedOrReverted() throws IOException {
    plan(2, tree).apply();
    Map<String, String> after = texts(tree);
    TreeUpdate.undo(tree, this::stop);

    for (Path stop : stops) {
      Path other = copy(stop, folder.resolve(stop.getFileName() + "-updated"));
      TreeUpdate.undo(stop);
      assertThat(texts(stop)).isEqualTo(before);
      assertThat(TreeUpdate.undo(stop)).isEmpty();
      plan(2, other).apply();
      assertThat(texts(other)).isEqualTo(after);
    }
  }

  @Test
  void workBetweenTheTwoUpdatesIsKept() throws IOException {
    plan(2, tree).apply(this::stop);
    Path stop = stops.get(stops.size() - 2);
    Files.writeString(stop.resolve(STUBS + "KvServer.java"), "my store");
    Files.writeString(stop.resolve("handout.md"), "more notes");

    plan(2, stop).apply();

    assertThat(stop.resolve(STUBS + "KvServer.java")).hasContent("my store");
    for (var backup : Map.of(1, "my notes", 2, "more notes").entrySet()) {
      Path zip = stop.resolve(".lab/before-update-" + backup.getKey() + ".zip");
      try (FileSystem files = FileSystems.newFileSystem(zip)) {
        assertThat(files.getPath("handout.md")).hasContent(backup.getValue());
      }
    }
  }

  private void stop() {
    try {
      Path copy = copy(tree, Files.createTempDirectory(folder, "stop"));
      String jars = Files.readString(copy.resolve(LabJars.INDEX)).split(" ")[0];
      assertThat(copy.resolve("lib/" + jars + "/a.jar")).as("the program starts").exists();
      assertThat(copy.resolve("lab")).isExecutable();
      stops.add(copy);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path copy(Path from, Path to) throws IOException {
    for (String path : ProjectFiles.found(from)) {
      Files.createDirectories(to.resolve(path).getParent());
      Files.copy(from.resolve(path), to.resolve(path), StandardCopyOption.COPY_ATTRIBUTES);
    }
    return to;
  }

  /** Plans an update as a new process does. */
  private TreeUpdate plan(int edition, Path student) throws IOException {
    UpdateLeftovers.delete(student);
    Path bundle = folder.resolve("edition" + edition);
    return TreeUpdate.planUpdate(
        Optional.of(Files.exists(bundle) ? bundle : unpack(edition, "edition" + edition)), student);
  }

  private Path unpack(int edition, String name) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    List<String> paths =
        List.of(
            "CHANGELOG.md",
            "handout.md",
            "lab",
            PEER,
            STUBS + "KvServer.java",
            STUBS + "Only#.java",
            "labs/only#/api/Api.java",
            "lib/lab-#/a.jar",
            "lib/tests-#.jar",
            LabJars.INDEX);
    for (String path : paths) {
      files.put(
          path.replace("#", String.valueOf(edition)),
          "lab-%d javafx-1".formatted(edition).getBytes(StandardCharsets.UTF_8));
    }
    files.put(BundleManifest.NAME, BundleManifest.of(files, Optional.empty()).text());
    Path top = folder.resolve(name);
    for (var file : files.entrySet()) {
      WholeFile.write(top.resolve(file.getKey()), out -> out.write(file.getValue()));
    }
    assertThat(top.resolve("lab").toFile().setExecutable(true)).isTrue();
    return top;
  }

  /** The files outside {@code .lab} after the program's next start. */
  private static Map<String, String> texts(Path student) throws IOException {
    UpdateLeftovers.delete(student);
    Map<String, String> texts = new HashMap<>();
    for (String path : ProjectFiles.found(student)) {
      if (!path.startsWith(".lab/")) {
        texts.put(path, Files.readString(student.resolve(path)));
      }
    }
    return texts;
  }
}
