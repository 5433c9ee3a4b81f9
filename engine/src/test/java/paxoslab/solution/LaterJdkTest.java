package paxoslab.solution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.solution.bytecode.Peers;

/** A solution is compiled and scanned on a JDK whose own class files ASM can't read. */
@Tag("slow")
class LaterJdkTest {
  private static final String CLASS_FILE = "java/util/ArrayList.class";
  private static final int MAJOR_VERSION_OFFSET = 6;
  private static final short FUTURE_VERSION = 999;

  /** Relabels the class file once the JVM has loaded it, and prints what the scan rejects. */
  static final class RelabelledJdk {
    private RelabelledJdk() {}

    public static void main(String[] args) throws IOException {
      Path file = Path.of(args[0]);
      byte[] bytes = Files.readAllBytes(file);
      Files.write(
          file, ByteBuffer.wrap(bytes).putShort(MAJOR_VERSION_OFFSET, FUTURE_VERSION).array());
      String code =
          "class Code extends ArrayList<String> { Object all() { return parallelStream(); } }";
      List<?> refusals = Peers.solution(code).refusals();
      IO.println("rejected " + refusals);
    }
  }

  @Test
  void scanKnowsWhatAClassInheritsFromTheJdk(@TempDir Path patch)
      throws IOException, InterruptedException {
    Path file = patch.resolve(CLASS_FILE);
    Files.createDirectories(file.getParent());
    try (InputStream original = ArrayList.class.getResourceAsStream("/" + CLASS_FILE)) {
      Files.copy(original, file);
    }

    Process jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--patch-module",
                "java.base=" + patch,
                "-cp",
                System.getProperty("java.class.path"),
                RelabelledJdk.class.getName(),
                file.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(String.join("\n", jvm.inputReader().readAllLines()))
        .containsPattern("rejected .*parallelStream");
    assertThat(jvm.waitFor()).isZero();
  }
}
