package paxoslab.visualizer.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The zip that {@code lab bundle} has just written.
 *
 * @param folder its unpacked contents, under the name that students will see
 */
record StudentsZip(Path file, Path folder) {
  static StudentsZip unpack(Path file, Path to) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        Path path = to.resolve(entry.getName());
        Files.createDirectories(path.getParent());
        Files.copy(zip.getInputStream(entry), path);
      }
      String first = zip.entries().nextElement().getName();
      return new StudentsZip(file, to.resolve(first.substring(0, first.indexOf('/'))));
    }
  }

  /** The name of the download, which changes with its contents. */
  String name() {
    return folder.getFileName() + ".zip";
  }
}
