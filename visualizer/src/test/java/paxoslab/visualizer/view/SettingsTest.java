package paxoslab.visualizer.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the saved preferences and the list of recent runs. */
class SettingsTest {
  @TempDir Path directory;

  @Test
  void recentRunsListTheLatestFirstAndOmitDeletedFiles() throws IOException {
    Settings settings = new Settings(directory.resolve("x"));
    assertThat(settings.recent()).isEmpty();
    for (String name : List.of("a.jsonl", "b.jsonl", "c.jsonl", "a.jsonl")) {
      settings.addRecent(Files.writeString(directory.resolve(name), "x"));
    }
    Files.delete(directory.resolve("b.jsonl"));
    assertThat(settings.recent())
        .containsExactly(directory.resolve("a.jsonl"), directory.resolve("c.jsonl"));
  }

  @Test
  void invalidPathAmongRecentRunsDoesNotHideTheOthers() throws IOException {
    Settings settings = new Settings(directory);
    settings.addRecent(Files.writeString(directory.resolve("a.jsonl"), "x"));
    Files.writeString(settings.file("recent.txt"), "no\0path\n", StandardOpenOption.APPEND);
    assertThat(settings.recent()).containsExactly(directory.resolve("a.jsonl"));
  }

  @Test
  void filterAddedTwiceIsSavedOnce() throws IOException {
    Settings settings = new Settings(directory);
    List<String> filters = IntStream.range(0, 20).mapToObj(n -> "n>" + n).toList();
    filters.forEach(settings::addFilter);
    filters.forEach(settings::addFilter);
    settings.save();
    assertThat(new Settings(directory).filters()).isEqualTo(filters);
  }
}
