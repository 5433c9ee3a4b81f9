import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Holds the named file open like a virus scanner, for as long as the file "held" exists. */
class HoldOpen {
  public static void main(String[] args) throws Exception {
    try (InputStream in = new FileInputStream(args[0])) {
      Path held = Files.createFile(Path.of("held"));
      while (Files.exists(held)) {
        Thread.sleep(100);
      }
    }
  }
}
