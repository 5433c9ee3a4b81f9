package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.Worksheet.Platform;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.UploadPlanner.Upload;
import paxoslab.gradebook.CourseTotal;

/**
 * Prints which exported file to upload to which assignment in Moodle or Canvas, and which labs have
 * no assignment there.
 *
 * @param uploads the platforms' assignments, each with the labs whose points it gets
 */
record UploadReport(
    Surroundings surroundings, ResultFolder course, CourseTotal total, List<Upload> uploads) {
  /**
   * Prints the report.
   *
   * @param worksheets the learning platforms' worksheets, newest first
   */
  void print(List<Worksheet> worksheets) throws IOException {
    Map<String, List<String>> linesByMenu = new LinkedHashMap<>();
    for (Upload upload : uploads) {
      for (String ending : List.of(".csv", "-feedback.zip")) {
        Path file = course.root().resolve(upload.file() + ending);
        if (Files.exists(file)) {
          String menu = UploadAdvice.menuFor(file).orElseThrow();
          List<String> lines = linesByMenu.computeIfAbsent(menu, key -> new ArrayList<>());
          lines.add("  %-9s  %s".formatted(upload.purpose(), surroundings.named(file)));
          UploadAdvice.thingsToCheck(upload.sheet(), file)
              .forEach(line -> lines.add(" ".repeat(13) + line));
        }
      }
    }
    linesByMenu.forEach((menu, lines) -> {
      note(menu);
      lines.forEach(this::note);
    });
    worksheets.stream().map(Worksheet::platform).distinct().forEach(this::warnAboutMissing);
    if (!worksheets.isEmpty()
        && worksheets.get(0).isFromMoodle()
        && !isFilledIn(worksheets.get(0))) {
      note("the last worksheet isn't filled in, because its download hasn't been graded here");
    }
  }

  private boolean isFilledIn(Worksheet sheet) {
    return uploads.stream()
        .anyMatch(upload -> upload.sheet().table().file().equals(sheet.table().file()));
  }

  /** Names the graded labs, and the total, for which a platform has no assignment. */
  private void warnAboutMissing(Platform platform) {
    List<Upload> platformUploads =
        uploads.stream().filter(upload -> upload.sheet().platform() == platform).toList();
    List<String> missing =
        new ArrayList<>(
            total.labs().stream()
                .map(CourseTotal.Lab::name)
                .filter(lab -> total.rows().stream().anyMatch(row -> row.grades().containsKey(lab)))
                .filter(lab ->
                    platformUploads.stream().noneMatch(upload -> upload.labs().contains(lab)))
                .toList());
    if (platformUploads.stream().noneMatch(Upload::isTotal)) {
      missing.add("the total");
    }
    if (!missing.isEmpty()) {
      note(
          (platform == Platform.MOODLE
                  ? "no Moodle worksheet for %s; name it with --roster to have it filled in"
                  : "no Canvas column for %s; write its name as \"assignment\" into course.json")
              .formatted(String.join(", ", missing)));
    }
  }

  private void note(String line) {
    surroundings.out().println("  " + line);
  }
}
