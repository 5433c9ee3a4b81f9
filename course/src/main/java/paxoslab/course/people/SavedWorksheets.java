package paxoslab.course.people;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import paxoslab.course.results.ResultFolder;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WholeFile;

/**
 * Stores the learning platforms' worksheets given for a results folder, so that every run can fill
 * them in again.
 */
public record SavedWorksheets(ResultFolder results) {
  /** The worksheets, newest first. */
  public List<Worksheet> all() throws IOException {
    List<Worksheet> sheets = new ArrayList<>();
    for (Path file : files()) {
      Worksheet.read(file).ifPresent(sheets::add);
    }
    return sheets;
  }

  /** Stores a worksheet, replacing earlier exports of the same assignments. */
  public void save(Worksheet sheet) throws IOException {
    List<Worksheet> earlier = all();
    if (!earlier.isEmpty() && Files.mismatch(file(earlier.get(0)), file(sheet)) < 0) {
      return;
    }
    int number = files().stream().mapToInt(SavedWorksheets::sequenceNumber).max().orElse(0) + 1;
    String name = ".%s-%d.csv".formatted(sheet.platform().name().toLowerCase(Locale.ROOT), number);
    WholeFile.writeDurably(results.root().resolve(name), Files.readAllBytes(file(sheet)));
    for (Worksheet old : earlier) {
      if (supersedes(sheet, old)) {
        HeldFiles.delete(file(old));
      }
    }
  }

  private static boolean supersedes(Worksheet sheet, Worksheet old) {
    if (old.platform() != sheet.platform()) {
      return false;
    }
    // Moodle's student ids are unique to an assignment. Canvas has a column for each assignment.
    return sheet.isFromMoodle()
        ? !Collections.disjoint(sheet.studentIds(), old.studentIds())
        : sheet.assignments().containsAll(old.assignments());
  }

  private static Path file(Worksheet sheet) {
    return Path.of(sheet.table().file());
  }

  private List<Path> files() throws IOException {
    List<Path> files = new ArrayList<>(Folders.entries(results.root(), ".{moodle,canvas}*.csv"));
    files.sort(Comparator.comparingInt(SavedWorksheets::sequenceNumber).reversed());
    return files;
  }

  /** The file's sequence number; 0 for a file from an earlier version, which has none. */
  private static int sequenceNumber(Path file) {
    return Integer.parseInt("0" + String.valueOf(file.getFileName()).replaceAll("\\D", ""));
  }
}
