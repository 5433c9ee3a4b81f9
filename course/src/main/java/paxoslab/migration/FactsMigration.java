package paxoslab.migration;

import static paxoslab.config.JsonFile.objectsIn;
import static paxoslab.config.JsonFile.textIn;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.people.CoursePeople;

/**
 * Converts one lab's facts in {@code .people.json} to version 4. Earlier releases inferred which
 * version counts and which dates apply, so this states their conclusions, and exempts the versions
 * that had a grade from the holds that came later.
 */
final class FactsMigration {
  // These records have the form that version 4 saves.

  private record Date(@Nullable String instant, @Nullable String unreadable, boolean isExtension) {
    static Date of(String instant, String unreadable, boolean isExtension) {
      return instant.isEmpty()
          ? new Date(null, unreadable, isExtension)
          : new Date(instant, null, isExtension);
    }
  }

  private record Statement(String source, Object value) {}

  private record Entry(int student, Statement statement) {}

  private static final Gson GSON = new Gson();

  private final JsonObject lab;
  private final CoursePeople people;

  /** The people whose grade was open. It must not get a score merely because the rules changed. */
  private final Set<Integer> open;

  private final List<Entry> deadlines = new ArrayList<>();
  private final List<Entry> freeDays = new ArrayList<>();

  FactsMigration(JsonObject lab, CoursePeople people, Set<Integer> open) {
    this.lab = lab;
    this.people = people;
    this.open = open;
  }

  /** Converts the facts in place, given by person the free days that waited for their files. */
  void migrate(Map<Integer, Integer> waitingFreeDays) {
    Map<Integer, List<JsonObject>> versions = byPerson(objectsIn(lab.get("versions")), "author");
    Map<Integer, List<JsonObject>> oldDeadlines =
        byPerson(objectsIn(lab.get("deadlines")), "student");
    versions.values().stream()
        .flatMap(List::stream)
        .forEach(version -> version.add("times", times(version)));
    oldDeadlines.forEach(
        (person, stated) -> addDeadline(person, stated, versions.getOrDefault(person, List.of())));
    for (JsonObject kept : objectsIn(lab.get("freeDays"))) {
      if (kept.has("days") && !versions.containsKey(person(kept, "student"))) {
        add(freeDays, person(kept, "student"), "ROSTER", kept.get("days"));
      }
    }
    waitingFreeDays.forEach((person, days) -> {
      if (!versions.containsKey(person)) {
        add(freeDays, person, "ROSTER", days);
      }
    });
    versions.forEach(this::convertVersions);

    lab.asMap().keySet().retainAll(Set.of("versions"));
    lab.add("deadlines", GSON.toJsonTree(Map.of("entries", deadlines)));
    lab.add("freeDays", GSON.toJsonTree(Map.of("entries", freeDays)));
    lab.add("teamTables", new JsonArray());
  }

  /** Of a person's deadlines, an unreadable one applied, or else the latest. */
  private void addDeadline(int person, List<JsonObject> stated, List<JsonObject> versions) {
    // A deadline that came with a later lab's files applied only to a first version with those
    // files.
    List<JsonObject> active =
        new ArrayList<>(versions.stream().filter(FactsMigration::isActive).toList());
    if (active.stream().allMatch(version -> lastTime(version).isPresent())) {
      active.sort(Comparator.comparing(version -> lastTime(version).orElseThrow()));
    }
    String firstUpload =
        !active.isEmpty() && counts(active.getFirst()) ? upload(active.getFirst()) : "";
    List<Date> applying =
        stated.stream()
            .filter(due -> !due.has("onlyFor") || textIn(due, "onlyFor").equals(firstUpload))
            .map(FactsMigration::deadline)
            .sorted(
                Comparator.comparing(
                    due -> due.instant == null ? Instant.MAX : Instant.parse(due.instant)))
            .toList();
    if (applying.isEmpty()) {
      return;
    }
    // The platform's dates are listed first, so that they aren't news when they come again.
    List<JsonObject> overruled =
        byPerson(objectsIn(lab.get("overruled")), "student").getOrDefault(person, List.of());
    Stream.concat(overruled.stream().map(FactsMigration::deadline), applying.stream())
        .filter(due -> due.isExtension || due.unreadable != null)
        .forEach(due -> add(deadlines, person, "PLATFORM", due));
    if (applying.stream().anyMatch(due -> !due.isExtension && due.instant != null)) {
      add(deadlines, person, "CORRECTION", applying.getLast());
    }
  }

  private static Date deadline(JsonObject old) {
    JsonObject notes = old.getAsJsonObject("notes");
    return Date.of(
        textIn(old, "due"),
        textIn(notes, "unreadDue"),
        textIn(notes, "isExtension").equals("true"));
  }

  private void convertVersions(int person, List<JsonObject> versions) {
    JsonObject counting = versions.stream().filter(FactsMigration::counts).findFirst().orElse(null);
    List<JsonObject> replaced = new ArrayList<>();
    for (JsonObject version : versions) {
      version.add("statedTeams", statedTeams(version));
      version.addProperty("isExempt", !open.contains(person));
      version.asMap().putIfAbsent("downloads", GSON.toJsonTree(List.of("")));

      String verdict = textIn(version, "lastVerdict");
      boolean isAfterCounting =
          counting != null && versions.indexOf(version) > versions.indexOf(counting);
      if (verdict.equals("REPLACED")) {
        replaced.add(version);
      }
      boolean hasLost =
          verdict.equals("REPLACED")
              ? isAfterCounting
              : !List.of("", "COUNTS", "UNGRADED").contains(verdict);
      if (hasLost && isActive(version)) {
        // An active version had this verdict only if the staff had chosen its rival.
        version.addProperty("state", verdict.equals("SET_ASIDE") ? "OVERRULED" : "SET_ASIDE");
        version.addProperty("lastVerdict", "SET_ASIDE");
      }
    }
    if (counting != null) {
      replaced.sort(Comparator.comparing(version -> lastTime(version).orElse(Instant.MIN)));
      inheritDates(person, counting, replaced);
    }
    removeRepeatedFiles(versions);
  }

  /** The version that counted took what it lacked from those that it had replaced. */
  private void inheritDates(int person, JsonObject counting, List<JsonObject> replaced) {
    JsonArray times = counting.getAsJsonArray("times");
    Optional<Instant> own = lastTime(counting);
    List<Instant> earlier =
        replaced.stream()
            .filter(version -> !upload(version).equals(upload(counting)))
            .flatMap(version -> lastTime(version).stream())
            .toList();
    if (textIn(counting, "isMarkedLate").equals("true")
        && !earlier.isEmpty()
        && own.stream().allMatch(earlier::contains)) {
      times.asList().clear();
    } else if (times.isEmpty()) {
      replaced.stream()
          .flatMap(version -> lastTime(version).stream())
          .reduce((_, newer) -> newer)
          .ifPresent(time -> times.add(time("PLATFORM", time.toString(), "")));
    }

    List<JsonObject> oldestFirst = Stream.concat(replaced.stream(), Stream.of(counting)).toList();
    for (JsonObject version : oldestFirst) {
      if (!textIn(version, "replyTo").isEmpty() && textIn(counting, "replyTo").isEmpty()) {
        counting.add("replyTo", version.get("replyTo"));
      }
    }
    boolean isCorrected =
        counting.get("statedFreeDays") instanceof JsonObject tables && tables.size() > 1;
    oldestFirst.stream()
        .filter(version -> version.has("freeDays"))
        .reduce((_, newer) -> newer)
        .ifPresent(version ->
            add(freeDays, person, isCorrected ? "CORRECTION" : "ROSTER", version.get("freeDays")));
  }

  /** The same files were a further version when they were uploaded again. */
  private void removeRepeatedFiles(List<JsonObject> versions) {
    Set<JsonElement> files = new HashSet<>();
    for (JsonObject version :
        versions.stream().sorted(Comparator.comparing(version -> !counts(version))).toList()) {
      if (!files.add(version.get("files"))) {
        lab.getAsJsonArray("versions").asList().removeIf(other -> other == version);
      }
    }
  }

  /** The statements about a version's time. The one that counted comes last, and overrules all. */
  private static JsonArray times(JsonObject version) {
    List<JsonObject> stated = statements(version.getAsJsonObject("time"));
    JsonObject effective = null;
    Set<String> tables = new HashSet<>();
    for (int i = stated.size() - 1; i >= 0; i--) {
      JsonObject statement = stated.get(i);
      if (!isFromStaff(statement)) {
        effective = effective == null ? statement : effective;
      } else if (tables.add(textIn(statement, "table")) && statement.has("time")) {
        // Only a table's last statement counted, and one without a time withdrew the others.
        effective = statement;
        break;
      }
    }

    JsonArray times = new JsonArray();
    if (effective != null) {
      boolean isOriginal = textIn(effective, "time").equals(textIn(stated.getFirst(), "time"));
      for (JsonObject statement : stated) {
        if (statement.has("time") && !statement.equals(effective)) {
          times.add(time("PLATFORM", textIn(statement, "time"), ""));
        }
      }
      String source = !isFromStaff(effective) ? "PLATFORM" : isOriginal ? "ROSTER" : "CORRECTION";
      times.add(time(source, textIn(effective, "time"), textIn(effective, "unreadable")));
    }
    return times;
  }

  /** Version 1 of the file had no list of statements, but an original and a corrected time. */
  private static List<JsonObject> statements(JsonObject time) {
    if (time.has("statements")) {
      return objectsIn(time.get("statements"));
    }
    List<JsonObject> statements = new ArrayList<>();
    if (time.has("original") || time.has("unreadable")) {
      JsonObject original = time.deepCopy();
      original.remove("table");
      if (time.has("original")) {
        original.add("time", time.get("original"));
      }
      statements.add(original);
    }
    if (time.has("corrected")) {
      statements.add(GSON.toJsonTree(Map.of("time", time.get("corrected"))).getAsJsonObject());
    }
    return statements;
  }

  private static boolean isFromStaff(JsonObject statement) {
    return !statement.has("platformZone") && !statement.has("unreadable");
  }

  private static Optional<Instant> lastTime(JsonObject version) {
    return objectsIn(version.get("times")).stream()
        .reduce((_, later) -> later)
        .map(statement -> textIn(statement.getAsJsonObject("value"), "instant"))
        .filter(time -> !time.isEmpty())
        .map(Instant::parse);
  }

  /** Each table's team was saved as the text of a list. */
  private static JsonArray statedTeams(JsonObject version) {
    JsonArray teams = new JsonArray();
    if (version.get("statedTeams") instanceof JsonObject byTable) {
      byTable
          .asMap()
          .values()
          .forEach(team -> teams.add(JsonParser.parseString(team.getAsString())));
    }
    return teams;
  }

  private static boolean counts(JsonObject version) {
    return textIn(version, "lastVerdict").equals("COUNTS");
  }

  private static boolean isActive(JsonObject version) {
    return textIn(version, "state").equals("ACTIVE");
  }

  private static String upload(JsonObject version) {
    return version.has("repairOf")
        ? textIn(version, "repairOf")
        : textIn(version.getAsJsonObject("files"), "digest");
  }

  private Map<Integer, List<JsonObject>> byPerson(List<JsonObject> facts, String field) {
    return facts.stream()
        .collect(
            Collectors.groupingBy(fact -> person(fact, field), TreeMap::new, Collectors.toList()));
  }

  private int person(JsonObject fact, String field) {
    return people.personOf(fact.get(field).getAsInt());
  }

  private static JsonElement time(String source, String instant, String unreadable) {
    return GSON.toJsonTree(
        new Statement(source, Date.of(instant, unreadable, /* isExtension= */ false)));
  }

  private static void add(List<Entry> entries, int person, String source, Object value) {
    entries.add(new Entry(person, new Statement(source, value)));
  }
}
