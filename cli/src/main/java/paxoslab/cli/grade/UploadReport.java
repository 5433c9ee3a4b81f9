package paxoslab.cli.grade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import paxoslab.cli.common.Surroundings;
import paxoslab.course.people.Worksheet;
import paxoslab.course.people.Worksheet.Platform;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.CourseTables.Use;
import paxoslab.gradebook.CourseTotal;

/** Prints which exported file to upload to which assignment, and which labs have no assignment. */
record UploadReport(
    Surroundings surroundings, ResultFolder course, CourseTotal total, List<Use> uses) {
  /**
   * Prints the report.
   *
   * @param given the learning platforms' worksheets, newest first
   */
  void print(List<Worksheet> given) throws IOException {
    Map<String, List<String>> menus = new LinkedHashMap<>();
    for (Use use : uses) {
      for (String ending : List.of(".csv", "-feedback.zip")) {
        Path file = course.root().resolve(use.file() + ending);
        if (Files.exists(file)) {
          String menu = GradeReport.upload(file).orElseThrow();
          List<String> lines = menus.computeIfAbsent(menu, m -> new ArrayList<>());
          boolean hasColumn = !use.sheet().isMoodles() && ending.equals(".csv");
          String column =
              hasColumn ? ", for the column " + GradeProgress.line(use.sheet().column()) : "";
          lines.add("  %-9s  %s%s".formatted(use.purpose(), surroundings.named(file), column));
          GradeReport.checks(use.sheet(), file, use.isTotal())
              .forEach(line -> lines.add(" ".repeat(13) + line));
        }
      }
    }
    menus.forEach(
        (menu, lines) -> {
          note(menu);
          lines.forEach(this::note);
        });
    given.stream().map(Worksheet::platform).distinct().forEach(this::warnAboutMissing);
    if (!given.isEmpty()
        && given.get(0).isMoodles()
        && uses.stream()
            .noneMatch(use -> use.sheet().table().file().equals(given.get(0).table().file()))) {
      note("the last worksheet isn't filled in, because its download hasn't been graded here");
    }
  }

  private void warnAboutMissing(Platform platform) {
    List<Use> its = uses.stream().filter(use -> use.sheet().platform() == platform).toList();
    List<String> missing =
        new ArrayList<>(
            IntStream.range(0, total.labs().size())
                .filter(lab -> total.rows().stream().anyMatch(row -> row.grades().get(lab) != null))
                .mapToObj(lab -> total.labs().get(lab).name())
                .filter(lab -> its.stream().noneMatch(use -> use.labs().contains(lab)))
                .toList());
    if (its.stream().noneMatch(Use::isTotal)) {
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
