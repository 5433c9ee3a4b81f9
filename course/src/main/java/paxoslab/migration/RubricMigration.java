package paxoslab.migration;

import static paxoslab.config.JsonFile.objectsIn;
import static paxoslab.config.JsonFile.textIn;

import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import paxoslab.config.JsonFile;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DateColumn;
import paxoslab.course.rubric.CourseLabs;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.lab.Labs;
import paxoslab.migration.Assumption.Kind;
import paxoslab.runner.LessonMethod;
import paxoslab.runner.OwnLessons;
import paxoslab.store.Assignment;
import paxoslab.store.Part;

/**
 * Rewrites a course file so that it states what earlier releases read into it. Rewriting the result
 * again changes nothing.
 */
final class RubricMigration {
  private static final List<String> PAXOS_PARTS = List.of("A", "B", "D");

  private final JsonObject course;
  private final Path project;
  private final Predicate<Assumption> isWanted;
  private final Set<Assumption> applied = new LinkedHashSet<>();
  private final List<String> additions = new ArrayList<>();

  /** The entries of {@code lessons} that were added or changed. */
  private final List<JsonObject> entries = new ArrayList<>();

  private RubricMigration(JsonObject course, Path project, Predicate<Assumption> isWanted) {
    this.course = course;
    this.project = project;
    this.isWanted = isWanted;
  }

  /**
   * Rewrites a file in memory. An invalid one stays as it is, and its reader reports the error.
   *
   * @param unlistedLabs labs that are graded with the file, and that it needn't list
   * @param isWanted selects the assumptions to apply
   */
  static RubricMigration of(
      Path file, List<String> unlistedLabs, Path project, Predicate<Assumption> isWanted)
      throws IOException {
    Set<String> labs = new LinkedHashSet<>(PAXOS_PARTS);
    JsonObject course;
    try {
      course = JsonFile.readObject(file.toString(), CourseRubric.readText(file));
      labs.addAll(CourseLabs.read(file).weights().keySet());
    } catch (CourseException | IllegalArgumentException _) {
      return new RubricMigration(new JsonObject(), project, isWanted);
    }
    RubricMigration migration = new RubricMigration(course, project, isWanted);
    migration.keepMomentsOfDeadlines(course);
    migration.unnestTests();
    labs.addAll(unlistedLabs);
    List<String> installed = Labs.names(project);
    for (String lab : labs) {
      if (PAXOS_PARTS.contains(lab) || installed.contains(lab)) {
        migration.followOrigins(lab, Assignment.of(lab, project, file).lessons());
      }
    }
    LabSettings store = new LabSettings(course, "B", Part.B.lessons(), /* usesEntry= */ true);
    migration.makeRoomForAttestedTests(store.ofCourse());
    migration.makeRoomForAttestedTests(store);
    return migration;
  }

  Set<Assumption> applied() {
    return applied;
  }

  /** The changes, for a user who makes them by hand. */
  List<String> additions() {
    List<String> all = new ArrayList<>(additions);
    entries.stream().distinct().forEach(entry -> all.add(entry + " in lessons"));
    return all;
  }

  byte[] text() {
    // A null in a lab's entry cancels the course's setting.
    GsonBuilder gson = new GsonBuilder().serializeNulls().disableHtmlEscaping().setPrettyPrinting();
    return (gson.create().toJson(course) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private boolean apply(Assumption assumption) {
    if (isWanted.test(assumption)) {
      applied.add(assumption);
    }
    return applied.contains(assumption);
  }

  /** Gives the deadlines of the course, a lab or a stage the offset of the course's zone. */
  private void keepMomentsOfDeadlines(JsonObject scope) {
    String zoneName = textIn(course, "zone");
    if (!ZoneId.getAvailableZoneIds().contains(zoneName)) {
      return;
    }
    CourseZone zone = new CourseZone(ZoneId.of(zoneName), List.of());
    String written = textIn(scope, "due");
    OffsetDateTime due = DateColumn.parseWithOffset(written).orElse(null);
    if (due != null
        && zone.describeContradiction(due).isPresent()
        && apply(new Assumption("", written, Kind.OFFSET))) {
      String inZone = zone.toLocalTime(due.toInstant()).toString();
      scope.addProperty("due", inZone);
      additions.add("%s in place of the deadline %s".formatted(inZone, written));
    }
    Stream.of("labs", "stages")
        .flatMap(field -> objectsIn(scope.get(field)).stream())
        .forEach(this::keepMomentsOfDeadlines);
  }

  /** Moves the tests that are listed under topics into {@code lessons}. */
  private void unnestTests() {
    // The labs come first, because they inherit the course's fields as they were.
    List<JsonObject> scopes = new ArrayList<>(objectsIn(course.get("labs")));
    scopes.add(course);
    boolean isNested =
        scopes.stream()
            .flatMap(scope -> objectsIn(scope.get("topics")).stream())
            .anyMatch(topic -> topic.has("lessons") || topic.has("stage"));
    if (!isNested || !apply(Assumption.NESTED_TESTS)) {
      return;
    }
    additions.add("the tests of topics in lessons");
    scopes.removeIf(scope -> !scope.has("lessons") && !scope.has("topics"));
    for (JsonObject scope : scopes) {
      JsonArray tests = new JsonArray();
      objectsIn((scope.has("lessons") ? scope : course).get("lessons")).forEach(tests::add);
      for (JsonObject topic : objectsIn((scope.has("topics") ? scope : course).get("topics"))) {
        objectsIn(topic.get("lessons")).forEach(tests::add);
      }
      scope.add("lessons", tests.deepCopy());
    }
    for (JsonObject scope : scopes) {
      if (scope.get("topics") instanceof JsonArray topics) {
        topics.asList().removeIf(topic -> topic instanceof JsonObject each && !each.has("points"));
        for (JsonObject topic : objectsIn(scope.get("topics"))) {
          topic.keySet().removeAll(Set.of("lessons", "stage"));
        }
      }
    }
  }

  private void followOrigins(String lab, List<LessonMethod> suite) {
    LabSettings settings = new LabSettings(course, lab, suite, /* usesEntry= */ true);
    Map<String, String> origins = SplitTests.originsIn(lab);
    origins.entrySet().removeIf(pair -> !settings.has(pair.getKey()));
    origins.values().removeIf(origin -> !settings.has(origin));
    List<String> followers = origins.keySet().stream().filter(id -> !settings.lists(id)).toList();
    for (Map.Entry<String, String> pair : origins.entrySet()) {
      String id = pair.getKey();
      String origin = pair.getValue();
      if (followers.contains(id)) {
        follow(settings, id, origin);
      } else if (OwnLessons.courseDeclares(id, project)
          && settings.number(origin, "points") == null
          && settings.topicOf(origin).isEmpty()
          && apply(new Assumption(lab, id, Kind.REPLACED))) {
        entry(settings, origin).addProperty("points", settings.defaultSum(id, origin));
      }
    }
    makeRoomForSecretPoints(settings, origins, followers);
    // The course's own fields must be valid even where the lab's entry replaces them.
    makeRoomForSecretPoints(settings.ofCourse(), origins, /* followers= */ List.of());
  }

  private void follow(LabSettings settings, String id, String origin) {
    String lab = settings.lab();
    JsonObject leaveOut = settings.owner("leaveOut");
    if (namesOnlyOrigin(leaveOut, "leaveOut", id, origin)
        && apply(new Assumption(lab, id, Kind.LEAVE_OUT))) {
      addName(leaveOut, "leaveOut", id);
      additions.add(id + " in leaveOut");
    }
    for (JsonObject stage : settings.list("stages")) {
      if (namesOnlyOrigin(stage, "lessons", id, origin)
          && apply(new Assumption(lab, id, Kind.STAGES))) {
        addName(stage, "lessons", id);
        additions.add(id + " in the stage " + stage.get("stage"));
      }
    }
    if (settings.number(origin, "points") != null && apply(new Assumption(lab, id, Kind.POINTS))) {
      entry(settings, id).addProperty("points", 0);
    }
    for (String field : List.of("visibility", "secretVisibility")) {
      JsonObject ofOrigin = settings.entry(origin).orElseGet(JsonObject::new);
      if (!textIn(ofOrigin, field).isEmpty() && apply(new Assumption(lab, id, Kind.VISIBILITY))) {
        entry(settings, id).add(field, ofOrigin.get(field));
      }
    }
  }

  private void makeRoomForSecretPoints(
      LabSettings settings, Map<String, String> origins, List<String> followers) {
    for (Map.Entry<String, String> pair : origins.entrySet()) {
      String id = pair.getKey();
      String origin = pair.getValue();
      Integer secret = settings.number(origin, "secretPoints");
      if (secret != null
          && settings.number(origin, "points") == null
          && secret > Math.max(settings.defaultSum(origin), settings.shareOfTopic(origin))
          && secret <= settings.defaultSum(id, origin)
          && apply(new Assumption(settings.lab(), id, Kind.SECRET_POINTS))) {
        settings.separateLessons();
        entry(settings, origin).addProperty("points", settings.defaultSum(id, origin));
        if (followers.contains(id)) {
          entry(settings, id).addProperty("points", 0);
        }
        // This changes the shares of the other tests in its topic.
        makeRoomForSecretPoints(settings, origins, followers);
        return;
      }
    }
  }

  private void makeRoomForAttestedTests(LabSettings settings) {
    long total = settings.suite().stream().mapToLong(settings::points).sum();
    long attested =
        settings.suite().stream()
            .filter(LessonMethod::attested)
            .filter(settings::counts)
            .mapToLong(settings::points)
            .sum();
    if (attested * 100 > settings.attestedShare() * total && apply(Assumption.UNATTESTED)) {
      JsonObject limit = new JsonObject();
      limit.addProperty("share", (attested * 100 + total - 1) / total);
      settings.owner("attested").add("attested", limit);
      additions.add("\"attested\": " + limit);
    }
  }

  private JsonObject entry(LabSettings settings, String id) {
    JsonObject entry = settings.entry(id).orElseGet(() -> settings.addEntry(id));
    entries.add(entry);
    return entry;
  }

  private static boolean namesOnlyOrigin(
      JsonObject object, String field, String id, String origin) {
    return LabSettings.names(object, field, origin) && !LabSettings.names(object, field, id);
  }

  private static void addName(JsonObject object, String field, String id) {
    object.addProperty(field, textIn(object, field) + " " + id);
  }
}
