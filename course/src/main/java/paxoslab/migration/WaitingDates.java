package paxoslab.migration;

import static paxoslab.config.JsonFile.objectsIn;
import static paxoslab.config.JsonFile.textIn;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import paxoslab.course.CsvTable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;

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
          .noneMatch(
              holder ->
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

  Optional<byte[]> csv() {
    return hasRows ? Optional.of(table.bytesForExcel()) : Optional.empty();
  }
}
