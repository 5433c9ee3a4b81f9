package paxoslab.visualizer.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.child.SandboxPolicy;
import paxoslab.config.ProjectRoot;
import paxoslab.trace.Trace;
import paxoslab.trace.TraceEvent;
import paxoslab.trace.TraceReader;
import paxoslab.visualizer.image.ExportKind;
import paxoslab.visualizer.image.RunExporter;
import paxoslab.visualizer.image.SnapshotOptions;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.Note;
import paxoslab.visualizer.playback.file.Notes;
import paxoslab.visualizer.playback.source.RunSources;

@Tag("slow")
class CourseGalleryTest {
  private static final Path GALLERY = ProjectRoot.ofProcess().resolve(Exhibit.FOLDER);

  @TempDir private Path root;
  private final List<String> warnings = new ArrayList<>();

  private CourseGallery own() {
    return new CourseGallery(root, warnings::add);
  }

  @Test
  void addedRunsHaveTheirTitleNotesAndPage() throws IOException {
    CourseGallery own = own();
    own.add(
        GALLERY.resolve("01-one-proposer.jsonl"),
        "Ours: für alle",
        "Watch p0.",
        "Why?",
        SandboxPolicy.of(root));
    Path second =
        own.add(GALLERY.resolve("03-why-promises.jsonl"), "Again", "", "", SandboxPolicy.of(root));

    Path first = second.resolveSibling("01-ours-fur-alle.jsonl");
    Trace trace = TraceReader.read(first).trace();
    assertThat(trace.header().title()).isEqualTo("Ours: für alle");
    assertThat(second.resolveSibling("01-ours-fur-alle.png")).isNotEmptyFile();
    assertThat(Notes.of(second).all().keySet())
        .containsExactlyElementsOf(
            Notes.of(GALLERY.resolve("03-why-promises.jsonl")).all().keySet());
    assertThat(Files.readString(second.resolveSibling("README.md")))
        .startsWith("# Runs of this course\n\n## 1. Ours: für alle\n\n**Ask:** Watch p0. Why?\n")
        .contains("## 2. Again", "./lab view docs/gallery/yours/02-again.jsonl");
  }

  @Test
  void anAddedRunKeepsItsServerGroups() throws IOException {
    Path trace = ProjectRoot.ofProcess().resolve("labs/shards/gallery/append-twice.jsonl");
    Path added = own().add(trace, "Twice", "", "", SandboxPolicy.of(root));
    assertThat(TraceReader.read(added).trace().header().groups())
        .isNotEmpty()
        .isEqualTo(TraceReader.read(trace).trace().header().groups());
  }

  @Test
  void aCaptionOrQuestionIsMergedWithTheAddedRunsNotes() throws IOException {
    Path trace = Files.copy(GALLERY.resolve("01-one-proposer.jsonl"), root.resolve("run.jsonl"));
    List<TraceEvent> events = TraceReader.read(trace).trace().events();
    int first = events.getFirst().id();
    int last = events.getLast().id();
    Note asked =
        new Note(
            "Look.",
            "Who asks?",
            List.of("p0", "p1"),
            1,
            List.of(),
            "p0.",
            List.of(first),
            null,
            null,
            List.of(),
            null);
    Notes.of(trace).put(first, asked);
    CourseGallery own = own();

    Notes added = Notes.of(own.add(trace, "One", "One proposes.", "Why?", SandboxPolicy.of(root)));
    assertThat(added.all().get(first)).isEqualTo(asked);
    assertThat(added.all().get(last))
        .isEqualTo(new Note("", "One proposes. Why?", List.of(), 0, ""));
    assertThatThrownBy(() -> own.add(trace, "One", "", "", SandboxPolicy.of(root)))
        .hasMessageContaining(
            "to replace it, first delete the files " + CourseGallery.FOLDER + "/01-one.*");

    Notes.of(trace).put(last, asked);
    assertThatThrownBy(() -> own.add(trace, "Two", "", "Why?", SandboxPolicy.of(root)))
        .hasMessageContaining("at event " + last + ", where the run's notes have one");
    assertThat(root.resolve(CourseGallery.FOLDER).resolve("02-two.jsonl")).doesNotExist();
  }

  @Test
  void aRunKeepsItsNumberWhenAnotherIsDeleted() throws IOException {
    CourseGallery own = own();
    Path trace = GALLERY.resolve("01-one-proposer.jsonl");
    Path first = own.add(trace, "One", "", "", SandboxPolicy.of(root));
    own.add(trace, "Two", "", "", SandboxPolicy.of(root));
    Files.delete(first);

    Path third = own.add(trace, "Three", "", "", SandboxPolicy.of(root));
    assertThat(third).hasFileName("03-three.jsonl");
    assertThat(Files.readString(third.resolveSibling("README.md")))
        .contains("\n## 2. Two\n", "\n## 3. Three\n")
        .doesNotContain("One");
  }

  @Test
  void anExportedPageOrAPartlyReadableTraceCanBeAdded() throws IOException {
    Path trace = GALLERY.resolve("01-one-proposer.jsonl");
    Trace run = TraceReader.read(trace).trace();
    Path page = root.resolve("run.html");
    new RunExporter(new Timeline(run), SnapshotOptions.DEFAULT)
        .write(RunSources.NONE, ExportKind.HTML, page, _ -> {});
    Path added = own().add(page, "A page", "", "", SandboxPolicy.of(root));
    assertThat(TraceReader.read(added).trace().events()).isEqualTo(run.events());
    assertThat(warnings).isEmpty();

    List<String> lines = new ArrayList<>(Files.readAllLines(trace));
    lines.add(lines.size() - 2, "{");
    own()
        .add(
            Files.write(root.resolve("broken.jsonl"), lines),
            "As far as it goes",
            "",
            "",
            SandboxPolicy.of(root));
    assertThat(warnings).singleElement().asString().endsWith("shown is what comes before");
  }
}
