package paxoslab.course.people;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import paxoslab.course.results.ResultFolder;
import paxoslab.os.HeldFiles;
import paxoslab.util.files.Folders;
import paxoslab.util.files.WholeFile;

/**
 * Stores the learning platforms' worksheets given for a results folder, so that every run can fill
 * them in again.
 */
public record SavedWorksheets(ResultFolder results) {
  /**
   * A file with this ending marks the worksheet beside it as neither scaled up nor {@linkplain
   * Worksheet#isChecked checked}. Without a worksheet's name, it marks the uploads of its folder
   * that have no worksheet.
   */
  public static final String UNCHECKED = ".unchecked";

  public boolean areOtherUploadsChecked() {
    return !Files.exists(results.fileToRead(UNCHECKED));
  }

  /** The worksheets, newest first. */
  public List<Worksheet> all() throws IOException {
    List<Worksheet> sheets = new ArrayList<>();
    for (Path file : files()) {
      Path mark = results.fileToRead(file.getFileName() + UNCHECKED);
      Optional<Worksheet> sheet =
          Worksheet.read(results.fileToRead(String.valueOf(file.getFileName())));
      (Files.exists(mark) ? sheet.map(Worksheet::unscaledAndUnchecked) : sheet)
          .ifPresent(sheets::add);
    }
    return sheets;
  }

  /**
   * Stores a table. A gradebook replaces the earlier ones that have no other columns. Moodle's
   * worksheets stay, because undoing a command can bring back any of them.
   */
  public void save(Worksheet sheet) throws IOException {
    List<Worksheet> earlier = all();
    // The order of Moodle's worksheets is in LabAssignments.
    if (earlier.stream()
        .limit(sheet.isFromMoodle() ? earlier.size() : 1)
        .anyMatch(old -> old.isChecked() && old.digest().equals(sheet.digest()))) {
      return;
    }
    int number = files().stream().mapToInt(SavedWorksheets::sequenceNumber).max().orElse(0) + 1;
    String name = ".%s-%d.csv".formatted(sheet.platform().name().toLowerCase(Locale.ROOT), number);
    Path mark = results.root().resolve(name + UNCHECKED);
    if (sheet.isChecked()) {
      HeldFiles.delete(mark);
    } else {
      WholeFile.writeDurably(mark, new byte[0]);
    }
    WholeFile.writeDurably(results.root().resolve(name), Files.readAllBytes(file(sheet)));
    for (Worksheet old : earlier) {
      if (supersedes(sheet, old)) {
        HeldFiles.delete(file(old));
        HeldFiles.delete(Path.of(file(old) + UNCHECKED));
      }
    }
  }

  private static boolean supersedes(Worksheet sheet, Worksheet old) {
    if (old.platform() != sheet.platform()) {
      return false;
    }
    return sheet.isFromMoodle()
        ? sheet.digest().equals(old.digest())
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

  /** The file's sequence number; 0 if its name has none. */
  private static int sequenceNumber(Path file) {
    return Integer.parseInt("0" + String.valueOf(file.getFileName()).replaceAll("\\D", ""));
  }
}
