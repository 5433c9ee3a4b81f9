package paxoslab.migration;

import static paxoslab.config.JsonFile.objectsIn;
import static paxoslab.config.JsonFile.textIn;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import paxoslab.course.RosterTable;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.ResultFolder;
import paxoslab.course.versions.FactsMigration;

/**
 * Adds what the hidden files of a folder of version 0 may lack. It returns the new contents by
 * file, and writes nothing. A damaged file stays as it is, and its reader reports it.
 */
final class RecordsMigration {
  private RecordsMigration() {}

  static Map<Path, byte[]> convertAll(ResultFolder folder) throws IOException {
    Map<Path, byte[]> files = new HashMap<>(convertBase(folder));
    files.putAll(convertScores(folder));
    files.putAll(convertPartRecord(folder));
    return files;
  }

  /** Only the results recorded {@code --base}. The choice lasted while the course named none. */
  private static Map<Path, byte[]> convertBase(ResultFolder folder) throws IOException {
    Path file = folder.root().resolve(".base");
    for (GradeResult result : Files.exists(file) ? List.<GradeResult>of() : folder.readAll()) {
      GradedPart graded = result.graded();
      if (graded != null && graded.isOnOtherPeers()) {
        return content(file, graded.paxos() + "\n");
      }
    }
    return Map.of();
  }

  /** Only the table of grades had the maximum of each score. */
  private static Map<Path, byte[]> convertScores(ResultFolder folder) throws IOException {
    Path file = folder.root().resolve(".scores.json");
    Path grades = folder.root().resolve("grades.csv");
    JsonElement saved = read(file);
    List<JsonObject> scores = objectsIn(saved);
    if (scores.isEmpty()
        || scores.stream().anyMatch(score -> score.has("points"))
        || !Files.isRegularFile(grades)
        || Files.size(grades) == 0) {
      return Map.of();
    }
    RosterTable table = RosterTable.read(grades, List.of("submission", "score")::contains);
    Map<String, String> maximums = new HashMap<>();
    for (RosterTable.Row row : table.rows()) {
      maximums.put(table.cell(row, "submission"), table.cell(row, "points"));
    }
    for (JsonObject score : scores) {
      String maximum = maximums.getOrDefault(textIn(score, "submission"), "");
      if (maximum.matches("\\d{1,9}")) {
        score.addProperty("points", Integer.valueOf(maximum));
      }
    }
    return content(file, saved.toString());
  }

  private static Map<Path, byte[]> convertPartRecord(ResultFolder folder) throws IOException {
    Path file = folder.root().resolve(".part.json");
    if (!(read(file) instanceof JsonObject part) || part.has("origins")) {
      return Map.of();
    }
    part.add("origins", new JsonObject());
    return content(file, part.toString());
  }

  /** Converts versions 1 and 2 of the list of people to version 3, which has all of its lists. */
  static Map<Path, byte[]> convertPeople(ResultFolder folder) throws IOException {
    Path file = folder.root().resolve(".people.json");
    if (!(read(file) instanceof JsonObject people)
        || !List.of("1", "2").contains(textIn(people, "version"))) {
      return Map.of();
    }
    people.addProperty("version", 3);
    addLists(people, "listed", "pending");
    if (people.get("facts") instanceof JsonObject labs) {
      for (JsonElement lab : labs.asMap().values()) {
        FactsMigration.migrate(lab.getAsJsonObject());
        addLists(lab.getAsJsonObject(), "teamDeadlines", "freeDays");
      }
    }
    return content(file, people.toString());
  }

  private static void addLists(JsonObject object, String... fields) {
    List.of(fields).forEach(field -> object.asMap().putIfAbsent(field, new JsonArray()));
  }

  private static JsonElement read(Path file) throws IOException {
    try {
      return Files.isRegularFile(file)
          ? JsonParser.parseString(Files.readString(file))
          : JsonNull.INSTANCE;
    } catch (JsonParseException | CharacterCodingException e) {
      return JsonNull.INSTANCE;
    }
  }

  private static Map<Path, byte[]> content(Path file, String text) {
    return Map.of(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
