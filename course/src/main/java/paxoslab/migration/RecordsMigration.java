package paxoslab.migration;

import static paxoslab.config.JsonFile.objectsIn;
import static paxoslab.config.JsonFile.textIn;

import com.google.gson.Gson;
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
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import paxoslab.course.RosterTable;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.Roster;
import paxoslab.course.people.SubmissionIndex;
import paxoslab.course.people.SubmissionIndex.LabSubmission;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradedPart;
import paxoslab.course.results.ResultFolder;

/**
 * Converts the hidden files of an earlier release. It returns the new contents by file, and writes
 * nothing. A damaged file stays as it is, and its reader reports it.
 */
final class RecordsMigration {
  private RecordsMigration() {}

  /** Only the results recorded {@code --base}. The choice lasted while the course named none. */
  static Map<Path, byte[]> convertBase(ResultFolder folder) throws IOException {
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
  static Map<Path, byte[]> convertScores(ResultFolder folder) throws IOException {
    Path file = folder.root().resolve(".scores.json");
    Path grades = folder.fileToRead("grades.csv");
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

  /** Converts a shard's record from version 1, which had one roster and the digests of each lab. */
  static Map<Path, byte[]> convertPartRecord(ResultFolder folder) throws IOException {
    Path file = folder.root().resolve(".part.json");
    if (!(read(file) instanceof JsonObject part) || !textIn(part, "version").equals("1")) {
      return Map.of();
    }
    part.addProperty("version", 2);
    String roster = textIn(part, "roster");
    part.add("rosters", new Gson().toJsonTree(roster.isEmpty() ? List.of() : List.of(roster)));
    JsonObject origins = part.get("origins") instanceof JsonObject saved ? saved : new JsonObject();
    part.add("origins", origins);
    for (JsonObject submission : objectsIn(part.get("submissions"))) {
      if (submission.get("labs") instanceof JsonObject labs) {
        submission.add("labs", new Gson().toJsonTree(labs.keySet()));
      }
      origins
          .asMap()
          .computeIfAbsent(textIn(submission, "name"), _ -> new JsonObject())
          .getAsJsonObject()
          .addProperty("isExempt", true);
    }
    return content(file, part.toString());
  }

  /** Converts versions 1 to 4 of the list of people; {@code labs} are the folders by their keys. */
  static Map<Path, byte[]> convertPeople(ResultFolder top, Map<String, ResultFolder> labs)
      throws IOException {
    Path file = top.root().resolve(".people.json");
    if (!(read(file) instanceof JsonObject saved)
        || !List.of("1", "2", "3", "4").contains(textIn(saved, "version"))) {
      return Map.of();
    }
    // The table is written first, because the converted list no longer has its dates.
    Map<Path, byte[]> files = new LinkedHashMap<>();
    if (!textIn(saved, "version").equals("4")) {
      convertFacts(top, saved)
          .csv()
          .ifPresent(csv -> files.put(top.root().resolve(WaitingDates.FILE), csv));
    }
    CoursePeople people = CoursePeople.of(saved);
    saved.add(
        "assignments", new Gson().toJsonTree(AssignmentsMigration.fromUploads(top, labs, people)));
    for (Map.Entry<String, ResultFolder> lab : labs.entrySet()) {
      PairMigration.migrate(
          saved, people, lab.getKey(), Roster.readSaved(lab.getValue().rosterFile()));
    }
    saved.addProperty("version", 5);
    files.putAll(content(file, saved.toString()));
    return files;
  }

  /** Converts versions 1 to 3 of the list in place, and returns the dates that it loses. */
  private static WaitingDates convertFacts(ResultFolder top, JsonObject saved) throws IOException {
    saved.asMap().putIfAbsent("listed", new JsonArray());
    boolean lacksMixedUp = saved.asMap().putIfAbsent("mixedUp", new JsonArray()) == null;
    CoursePeople people = CoursePeople.of(saved);
    if (lacksMixedUp) {
      saved.add("mixedUp", ignoredSubmissions(people));
    }
    saved.addProperty(
        "hasClassList", people.peopleOnClassList().stream().anyMatch(people::identifiesPerson));

    WaitingDates waiting = new WaitingDates(saved, people);
    if (saved.get("facts") instanceof JsonObject labs) {
      for (Map.Entry<String, JsonElement> lab : labs.entrySet()) {
        ResultFolder folder = lab.getKey().isEmpty() ? top : top.lab(lab.getKey());
        new FactsMigration(lab.getValue().getAsJsonObject(), people, peopleWithOpenGrade(folder))
            .migrate(waiting.freeDays);
      }
    }
    saved.remove("pending");
    return waiting;
  }

  /**
   * The first lists took ids such as u1234 and g1234 for one person's, and graded only one of them.
   */
  private static JsonArray ignoredSubmissions(CoursePeople people) {
    JsonArray ignored = new JsonArray();
    SubmissionIndex index = people.submissions();
    for (LabSubmission submission : index.all()) {
      if (!submission.hasResult()) {
        Set<Integer> graded = index.resultsByPerson(submission.lab()).keySet();
        if (Collections.disjoint(graded, index.authorPeople(submission.lab(), submission.name()))
            && !Collections.disjoint(
                graded, people.peopleSharingIdentifier(submission.authors()))) {
          ignored.add(
              new Gson().toJsonTree(Map.of("lab", submission.lab(), "folder", submission.name())));
        }
      }
    }
    return ignored;
  }

  private static Set<Integer> peopleWithOpenGrade(ResultFolder folder) throws IOException {
    return objectsIn(read(folder.root().resolve(".scores.json"))).stream()
        .filter(score ->
            score.has("who")
                && textIn(score, "score").isEmpty()
                && !textIn(score, "isGone").equals("true"))
        .map(score -> score.get("who").getAsInt())
        .collect(Collectors.toSet());
  }

  private static JsonElement read(Path file) throws IOException {
    try {
      return Files.isRegularFile(file)
          ? JsonParser.parseString(Files.readString(file))
          : JsonNull.INSTANCE;
    } catch (JsonParseException | CharacterCodingException _) {
      return JsonNull.INSTANCE;
    }
  }

  private static Map<Path, byte[]> content(Path file, String text) {
    return Map.of(file, text.getBytes(StandardCharsets.UTF_8));
  }
}
