package paxoslab.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.course.people.SavedWorksheets;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.WrittenGrades;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.files.Folders;

/**
 * Keeps the uploads of a folder of version 1 as they are. That version scaled only the labs of a
 * course up, and gave every final grade a row. This class returns the new contents by file, and
 * writes nothing.
 */
final class UploadsMigration {
  private UploadsMigration() {}

  /** Converts {@code folders}, which are a course's top folder and those of its labs. */
  static Map<Path, byte[]> convert(ResultFolder top, List<ResultFolder> folders)
      throws IOException {
    Map<Path, byte[]> files = new HashMap<>();
    WrittenGrades written = new WrittenGrades(top);
    for (ResultFolder folder : folders) {
      // The grader writes UTF-8, so a table that had to be converted is an edited one.
      written.addUploads(
          Folders.entries(folder.root(), "*.csv").stream()
              .filter(table -> table.equals(folder.fileToRead(String.valueOf(table.getFileName()))))
              .toList());

      if (Files.exists(folder.root().resolve("canvas.csv"))
          || Files.exists(folder.root().resolve("moodle.csv"))) {
        files.put(folder.root().resolve(SavedWorksheets.UNCHECKED), new byte[0]);
      }
    }
    files.putAll(written.contents());
    for (Worksheet sheet : new SavedWorksheets(top).all()) {
      files.put(
          top.root()
              .resolve(Path.of(sheet.table().file()).getFileName() + SavedWorksheets.UNCHECKED),
          new byte[0]);
    }
    return files;
  }
}
