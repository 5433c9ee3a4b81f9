package paxoslab.migration;

import static paxoslab.config.JsonFile.objectsIn;
import static paxoslab.config.JsonFile.textIn;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.course.CourseException;
import paxoslab.course.CsvTable;
import paxoslab.course.RosterTable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.ResultFolder;
import paxoslab.util.files.WholeFile;

/**
 * The dates that waited for files in versions 1 to 3 of {@code .people.json}. They had no lab, or
 * named a team that hadn't submitted, so they become a table for the staff to give again.
 */
public final class WaitingDates {
  public static final String FILE = "waiting-dates.csv";

  /** By person, the free late days. They need no lab. */
  final Map<Integer, Integer> freeDays = new TreeMap<>();

  private final CsvTable table =
      new CsvTable().row(List.of("submission", "name", "email", "submitted", "due", "late_days"));
  private boolean hasRows;

  WaitingDates(JsonObject saved, CoursePeople people) {

    for (JsonObject row : objectsIn(saved.get("pending"))) {
      if (textIn(row, "awaitsTeam").equals("true")) {
        add(textIn(row, "submission"), Student.of(""), row);
      } else {
        int person = people.personOf(row.get("line").getAsInt());
        // Moodle's dates come again with the worksheet of the download.
        if (textIn(row, "moodleNumber").isEmpty()) {
          add("", people.student(person), row);
          if (row.has("lateDays")) {
            freeDays.put(person, row.get("lateDays").getAsInt());
          }
        }
      }
    }
    if (saved.get("facts") instanceof JsonObject labs) {
      labs.asMap().values().forEach(lab -> addTeamDeadlines(lab.getAsJsonObject(), people));
    }
  }

  /** A team that hadn't submitted had no holder of its deadline, or only a stand-in. */
  private void addTeamDeadlines(JsonObject lab, CoursePeople people) {
    Set<Integer> authors =
        objectsIn(lab.get("versions")).stream()
            .map(version -> people.personOf(version.get("author").getAsInt()))
            .collect(Collectors.toSet());
    for (JsonObject deadline : objectsIn(lab.get("teamDeadlines"))) {
      if (deadline.getAsJsonArray("holders").asList().stream()
          .map(JsonElement::getAsInt)
          .noneMatch(holder ->
              people.identifiesPerson(holder) || authors.contains(people.personOf(holder)))) {
        add(textIn(deadline, "name"), Student.of(""), deadline);
      }
    }
  }

  private void add(String submission, Student student, JsonObject row) {
    if (row.has("due") || row.has("submitted") || !submission.isEmpty()) {
      table.row(
          List.of(
              submission,
              student.name(),
              student.email(),
              textIn(row, "submitted"),
              textIn(row, "due"),
              textIn(row, "lateDays")));
      hasRows = true;
    }
  }

  /** Throws while a folder has extensions that waited for files, which new files would miss. */
  public static void requireNone(ResultFolder results) throws IOException {
    Path file = results.root().resolve(FILE);
    if (hasExtensions(file)) {
      throw new CourseException(
          file
              + " has dates that waited for files; move it out of that folder, and give each row as --roster with its lab's download");
    }
  }

  /** False if there is no such table, or it has only times, whose loss holds the grade anyway. */
  private static boolean hasExtensions(Path file) throws IOException {
    if (!Files.exists(file)) {
      return false;
    }
    RosterTable saved = RosterTable.read(file, "due"::equals);
    return saved.rows().stream()
        .anyMatch(row -> !(saved.cell(row, "due") + saved.cell(row, "late_days")).isEmpty());
  }

  /** Adds the table of a merged folder to the target's. */
  public static void merge(ResultFolder part, ResultFolder target) throws IOException {
    Path from = part.fileToRead(FILE);
    Path to = target.root().resolve(FILE);
    if (hasExtensions(from)) {
      Set<String> lines =
          new LinkedHashSet<>(Files.exists(to) ? Files.readAllLines(to) : List.of());
      lines.addAll(Files.readAllLines(from));
      WholeFile.writeDurably(to, String.join("\r\n", lines).getBytes(StandardCharsets.UTF_8));
    }
  }

  Optional<byte[]> csv() {
    return hasRows ? Optional.of(table.bytesForExcel()) : Optional.empty();
  }
}
