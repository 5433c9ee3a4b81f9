package paxoslab.util.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WrittenFilesTest {
  @TempDir private Path folder;

  private void write(String text, String... paths) throws IOException {
    Map<String, byte[]> contents = new TreeMap<>();
    Stream.of(paths).forEach(path -> contents.put(path, text.getBytes(UTF_8)));
    new WrittenFiles(folder, "pages").replace(folder, contents);
  }

  @Test
  void staleFilesAndTheirFoldersAreDeletedUnlessEdited() throws IOException {
    write("1", "a", "old/b c", "edited");
    Files.writeString(folder.resolve("edited"), "x");

    write("2", "a");

    assertThat(folder.toFile().list()).containsExactlyInAnyOrder(".written", "a", "edited");
    assertThat(folder.resolve("a")).hasContent("2");
  }

  @Test
  void everyVersionOfAUsersFileThatIsInTheWayIsKept() throws IOException {
    Files.writeString(folder.resolve("a"), "added");
    write("1", "a");
    Files.writeString(folder.resolve("a"), "edited");
    write("2", "a");

    assertThat(folder.resolve("set-aside/a")).hasContent("added");
    assertThat(folder.resolve("a.kept")).hasContent("edited");
  }

  @Test
  void filesOfARunThatFailedHalfwayAreStillRecognized() throws IOException {
    write("1", "a", "z");
    Files.createFile(folder.resolve("m"));
    assertThatThrownBy(() -> write("2", "a", "m/blocked", "z")).isInstanceOf(IOException.class);

    write("3");

    assertThat(folder.toFile().list()).containsExactlyInAnyOrder(".written", "m");
  }

  @Test
  void fileOutsideTheFolderIsNeverDeleted() throws IOException {
    Path outside = Files.createFile(folder.resolve("outside"));
    WrittenFiles inner = new WrittenFiles(folder.resolve("inner"), "pages");
    inner.keepOnly(List.of(outside));

    inner.keepOnly(List.of());

    assertThat(outside).exists();
  }
}
