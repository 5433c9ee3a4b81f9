package paxoslab.visualizer.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.ProjectRoot;
import paxoslab.runner.LessonMethod;
import paxoslab.trace.Finding;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceWriter;
import paxoslab.visualizer.playback.file.Notes;

/** The folder docs/gallery is what {@code ./lab gallery} writes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class GalleryTest {
  private static final Path ROOT = ProjectRoot.ofProcess();
  private static final Path FOLDER = ROOT.resolve(Exhibit.FOLDER);
  private static final String AGAIN = "%s isn't what the code says; run ./lab gallery";

  @TempDir Path directory;
  private final Map<Exhibit, Trace> recorded = new LinkedHashMap<>();

  @BeforeAll
  void record() throws IOException {
    for (Exhibit exhibit : Exhibit.ALL) {
      Path file = FOLDER.resolve(exhibit.name() + ".jsonl");
      recorded.put(exhibit, new ExhibitRecorder(ROOT).record(exhibit, file));
    }
  }

  @Test
  void committedTracesMatchFreshRecordings() throws IOException {
    for (Map.Entry<Exhibit, Trace> recording : recorded.entrySet()) {
      Path written = directory.resolve("trace.jsonl");
      TraceWriter.write(written, recording.getValue());
      Path there = FOLDER.resolve(recording.getKey().name() + ".jsonl");
      assertThat(there).as(AGAIN, there).hasSameTextualContentAs(written);
    }
  }

  @Test
  void theReadmeDescribesEachExhibit() throws IOException {
    String page = Files.readString(FOLDER.resolve("README.md"));
    for (Exhibit exhibit : Exhibit.ALL) {
      assertThat(page)
          .contains("\n### %s\n".formatted(exhibit.title()))
          .contains("(%s.png)".formatted(exhibit.name()))
          .contains("./lab view docs/gallery/%s.jsonl".formatted(exhibit.name()));
    }
  }

  @Test
  void eachExhibitHasItsPictureAndItsLectureAndThereIsNothingElse() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      // The other two are the README and the handout's figure.
      assertThat(files.filter(Files::isRegularFile)).hasSize(3 * Exhibit.ALL.size() + 2);
    }
    for (Exhibit exhibit : Exhibit.ALL) {
      BufferedImage picture = ImageIO.read(FOLDER.resolve(exhibit.name() + ".png").toFile());
      assertThat(picture.getWidth()).isEqualTo(1280);
    }
  }

  @Test
  void eachLectureHasSomeStopsAndAsksTheClass() throws IOException {
    for (Map.Entry<Exhibit, Trace> recording : recorded.entrySet()) {
      String name = recording.getKey().name();
      Notes notes = Notes.of(FOLDER.resolve(name + ".jsonl"));
      assertThat(notes.all().values())
          .as(name)
          .hasSizeBetween(4, 11)
          .anyMatch(stop -> !stop.ask().isEmpty());
    }
  }

  @Test
  void onlyBuggyExhibitsViolateARule() {
    recorded.forEach((exhibit, trace) -> {
      List<String> rules = trace.findings().stream().map(Finding::ruleId).toList();
      if (exhibit.hasSeededBug()) {
        assertThat(rules).as(exhibit.name()).containsExactly(exhibit.violatedRule());
      } else {
        assertThat(rules).as(exhibit.name()).isEmpty();
      }
    });
  }

  @Test
  void tracesDoNotRevealTheCodeThatProducedThem() throws IOException {
    for (Exhibit exhibit : Exhibit.ALL) {
      assertThat(Files.readString(FOLDER.resolve(exhibit.name() + ".jsonl")))
          .doesNotContain(".java", "\"solution", "\"at\":\"");
    }
  }

  @Test
  void everySceneIsAnExhibit() {
    assertThat(LessonMethod.in(List.of(ExhibitScenes.class)))
        .extracting(LessonMethod::id)
        .isSubsetOf(Exhibit.ALL.stream().map(Exhibit::name).toList())
        .hasSize((int) Exhibit.ALL.stream().filter(e -> e.duel() == null).count());
  }

  @Test
  void recordingWithoutTheReferenceSolutionIsRejected() {
    assertThat(refusal()).contains("only a clone of the repository has it");
  }

  @Test
  void aTitleWithoutTheAddOptionIsRejected() {
    assertThat(refusal("--title", "x")).endsWith("name it with --add");
  }

  private String refusal(String... options) {
    picocli.CommandLine gallery = new picocli.CommandLine(new GalleryCommand(directory));
    List<String> said = new ArrayList<>();
    gallery.setExecutionExceptionHandler((refusal, _, _) -> {
      said.add(refusal.getMessage());
      return 2;
    });
    assertThat(gallery.execute(options)).isEqualTo(2);
    return said.getFirst();
  }
}
