import java.io.FileInputStream;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Holds a file open like a virus scanner, for as long as the file "held" exists. The arguments are
 * the file, and "shared" if others may delete it meanwhile.
 */
class HoldOpen {
  public static void main(String[] args) throws Exception {
    boolean shared = args[1].equals("shared");
    try (InputStream in =
        shared ? Files.newInputStream(Path.of(args[0])) : new FileInputStream(args[0])) {
      Path held = Files.createFile(Path.of("held"));
      while (Files.exists(held)) {
        Thread.sleep(100);
      }
    }
  }
}
