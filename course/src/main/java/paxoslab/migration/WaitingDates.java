package paxoslab.migration;

import static paxoslab.config.JsonFile.objectsIn;
import static paxoslab.config.JsonFile.textIn;

import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CsvTable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;

/**
 * The dates that waited for files in versions 1 to 3 of {@code .people.json}. They had no lab, or
 * named a team that hadn't submitted, so they become a table for the staff to give again.
 */
final class WaitingDates {
  static final String FILE = "waiting-dates.csv";

  /** What waited for one person's files. */
  record Entry(int person, @Nullable String due, @Nullable Integer lateDays) {}

  final List<Entry> entries = new ArrayList<>();
  private final CoursePeople people;
  private final CsvTable table =
      new CsvTable().row(List.of("submission", "name", "email", "submitted", "due", "late_days"));
  private boolean hasRows;

  WaitingDates(JsonObject saved, CoursePeople people) {
    this.people = people;
    for (JsonObject row : objectsIn(saved.get("pending"))) {
      if (textIn(row, "awaitsTeam").equals("true")) {
        addTeam(textIn(row, "submission"), row);
      } else {
        int person = people.personOf(row.get("line").getAsInt());
        // Moodle's dates come again with the worksheet of the download.
        if (textIn(row, "moodleNumber").isEmpty()) {
          add("", people.student(person), Set.of(person), row);
        }
      }
    }
    if (saved.get("facts") instanceof JsonObject labs) {
      labs.asMap().values().stream()
          .flatMap(lab -> objectsIn(lab.getAsJsonObject().get("teamDeadlines")).stream())
          .filter(deadline -> deadline.getAsJsonArray("holders").isEmpty())
          .forEach(deadline -> addTeam(textIn(deadline, "name"), deadline));
    }
  }

  private void addTeam(String name, JsonObject row) {
    add(name, Student.of(""), people.listedUnder(name), row);
  }

  private void add(String submission, Student student, Set<Integer> concerned, JsonObject row) {
    String due = row.has("due") ? textIn(row, "due") : null;
    Integer lateDays = row.has("lateDays") ? Integer.valueOf(textIn(row, "lateDays")) : null;
    concerned.forEach(person -> entries.add(new Entry(person, due, lateDays)));
    if (due != null || row.has("submitted") || !submission.isEmpty()) {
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
