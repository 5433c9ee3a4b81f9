package paxoslab.visualizer.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import paxoslab.cli.common.GalleryRecorder;
import paxoslab.config.ProjectRoot;
import paxoslab.lab.Labs;
import paxoslab.visualizer.playback.Timeline;
import paxoslab.visualizer.playback.file.TraceFile;
import paxoslab.visualizer.playback.state.Roles;

/** The gallery of kv was recorded on Raft. */
class BundleGalleryRecorderTest {
  private static final Path ROOT = ProjectRoot.ofProcess();

  @TempDir private Path folder;

  private Map<String, byte[]> recordedOn(String base) throws IOException {
    Path course = Files.writeString(folder.resolve("course.json"), "{\"on\": \"" + base + "\"}");
    GalleryRecorder recorder = ServiceLoader.load(GalleryRecorder.class).findFirst().orElseThrow();
    return recorder.recordOnBase(Labs.find("kv", ROOT, course), ROOT, why -> fail(why));
  }

  @Test
  void aCourseOnRaftRecordsNothingAgain() throws IOException {
    assertThat(recordedOn("raft")).isEmpty();
  }

  @Tag("ci")
  @ParameterizedTest
  @CsvSource({"multipaxos, ballot", "paxos, ''"})
  void aCourseOnAnotherProtocolRecordsEveryFileAgainWithoutRaft(String base, String leaders)
      throws IOException {
    Map<String, byte[]> files = recordedOn(base);

    assertThat(files)
        .containsOnlyKeys(
            ROOT.resolve("labs/kv/gallery").toFile().list((_, name) -> !name.endsWith(".md")));
    assertThat(new String(files.get("old-value.jsonl"), StandardCharsets.UTF_8))
        .contains("PrepareArgs")
        .doesNotContainIgnoringCase("raft");
    Path run = Files.write(folder.resolve("run.jsonl"), files.get("old-value.jsonl"));
    assertThat(Roles.of(new Timeline(TraceFile.open(run).trace())).epochName())
        .as("the diagram shows the base's leaders")
        .isEqualTo(leaders);
  }
}
