package paxoslab.solution;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Compiled classes are cached from one command to the next. */
@Isolated("changes a system property")
class CompileCacheTest {
  private static final String NAME = "paxoslab.student.PaxosPeer";

  @TempDir Path folder;

  private static Sources sources(String text) {
    String code = "package paxoslab.student; class PaxosPeer { String text = \"" + text + "\"; }";
    Map<String, String> files = new TreeMap<>(Map.of("PaxosPeer.java", code));
    return new Sources("a test", "paxoslab.student", files, List.of());
  }

  private String constants(String text, Path where) {
    return new String(CompileCache.loadOrCompile(sources(text), where).get(NAME), ISO_8859_1);
  }

  private Path kept() {
    return folder.resolve("compiled-paxoslab.student");
  }

  @Test
  void sameSourcesAreNotCompiledAgain() throws IOException {
    assertThat(constants("first", folder)).contains("first");
    String bytes = Files.readString(kept(), ISO_8859_1);
    Files.writeString(kept(), bytes.replace("first", "FIRST"), ISO_8859_1);
    assertThat(constants("first", folder)).as("the kept classes").contains("FIRST");
    assertThat(constants("other", folder)).as("a changed source").contains("other");
    assertThat(folder).isDirectoryContaining(kept()::equals);
    assertThat(folder.toFile().list()).as("no half-written file").hasSize(1);
  }

  @Test
  void sharedFolderCachesEverySolutionForOneBuildOfTheEngine() throws IOException {
    String before = System.getProperty(CompileCache.SHARED_FOLDER_PROPERTY, "");
    System.setProperty(CompileCache.SHARED_FOLDER_PROPERTY, folder.toString());
    try {
      Path none = folder.resolve("none");
      constants("first", none);
      Path file = folder.resolve(CompileCache.digest(sources("first")));
      String marked = Files.readString(file, ISO_8859_1).replace("first", "FIRST");
      Files.writeString(file, marked, ISO_8859_1);
      assertThat(constants("other", none)).contains("other");
      assertThat(constants("first", none)).as("the kept classes").contains("FIRST");

      String jdk = Runtime.version().toString();
      Files.writeString(file, marked.replace(jdk, "x".repeat(jdk.length())), ISO_8859_1);
      assertThat(constants("first", none)).as("those of another build").doesNotContain("FIRST");
    } finally {
      System.setProperty(CompileCache.SHARED_FOLDER_PROPERTY, before);
    }
  }

  @Test
  void damagedFileIsReplaced() throws IOException {
    constants("first", folder);
    byte[] whole = Files.readAllBytes(kept());
    Files.write(kept(), java.util.Arrays.copyOf(whole, whole.length - 10));
    assertThat(constants("first", folder)).contains("first");
    assertThat(kept()).hasBinaryContent(whole);
  }

  @Test
  void fileWithAnImpossibleLengthIsReplaced() throws IOException {
    constants("first", folder);
    byte[] whole = Files.readAllBytes(kept());
    int lengthOffset = new String(whole, ISO_8859_1).indexOf(NAME) + NAME.length();
    for (int length : List.of(-1, Integer.MAX_VALUE)) {
      Files.write(kept(), ByteBuffer.wrap(whole.clone()).putInt(lengthOffset, length).array());

      assertThat(constants("first", folder)).contains("first");
      assertThat(kept()).hasBinaryContent(whole);
    }
  }

  @Test
  void nothingIsCachedIfTheOutputFolderIsMissing() {
    Path missing = folder.resolve("none");
    assertThat(constants("first", missing)).contains("first");
    assertThat(missing).doesNotExist();
  }
}
