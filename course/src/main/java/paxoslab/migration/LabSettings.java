package paxoslab.migration;

import static paxoslab.config.JsonFile.objectsIn;
import static paxoslab.config.JsonFile.textIn;

import com.google.gson.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.config.JsonFile;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.course.rubric.TopicTotal;
import paxoslab.runner.LessonMethod;

/**
 * One lab's settings in the JSON of a course file. The file may not be valid until it is migrated,
 * so a value of the wrong type counts as absent.
 *
 * @param usesEntry false to ignore the lab's entry in {@code labs}
 */
record LabSettings(JsonObject course, String lab, List<LessonMethod> suite, boolean usesEntry) {
  /** The settings that the course's own fields have for this lab's tests. */
  LabSettings ofCourse() {
    return new LabSettings(course, lab, suite, /* usesEntry= */ false);
  }

  /** The object whose field applies: the lab's entry if it has the field, or else the course. */
  JsonObject owner(String field) {
    return labEntry().filter(entry -> usesEntry && entry.has(field)).orElse(course);
  }

  private Optional<JsonObject> labEntry() {
    return objectsIn(course.get("labs")).stream()
        .filter(entry -> textIn(entry, "lab").equalsIgnoreCase(lab))
        .findFirst();
  }

  /** Keeps a change of the course's own {@code lessons} from reaching a lab that it isn't for. */
  void separateLessons() {
    labEntry()
        .filter(entry -> !usesEntry && !entry.has("lessons"))
        .ifPresent(entry -> entry.add("lessons", course.getAsJsonArray("lessons").deepCopy()));
  }

  List<JsonObject> list(String field) {
    return objectsIn(owner(field).get(field));
  }

  boolean has(String id) {
    return suite.stream().anyMatch(test -> test.id().equals(id));
  }

  boolean lists(String id) {
    return entry(id).isPresent();
  }

  Optional<JsonObject> entry(String id) {
    return list("lessons").stream().filter(entry -> textIn(entry, "id").equals(id)).findFirst();
  }

  /** Adds an entry to {@code lessons}, which must exist. */
  JsonObject addEntry(String id) {
    JsonObject entry = new JsonObject();
    entry.addProperty("id", id);
    // A trailing comma is read as a null, which has to stay last.
    owner("lessons").getAsJsonArray("lessons").asList().add(0, entry);
    return entry;
  }

  /** A number in a test's entry. */
  @Nullable Integer number(String id, String field) {
    return entry(id).map(entry -> number(entry, field)).orElse(null);
  }

  private static @Nullable Integer number(JsonObject object, String field) {
    String text = textIn(object, field);
    return text.matches("\\+?\\d{1,9}(\\.0*)?") ? (int) Double.parseDouble(text) : null;
  }

  /** A test's points, also if it is left out. */
  int points(LessonMethod test) {
    boolean sharesTotal = topicOf(test.id()).isPresent() && counts(test);
    return Objects.requireNonNullElse(
        number(test.id(), "points"), sharesTotal ? shareOfTopic(test.id()) : test.points());
  }

  /** The percentage of the points that attested tests may have. */
  int attestedShare() {
    Integer share =
        owner("attested").get("attested") instanceof JsonObject limit
            ? number(limit, "share")
            : null;
    return Objects.requireNonNullElse(share, CourseRubric.DEFAULT.attestedShare());
  }

  /** The points that these tests have together without a course file. */
  int defaultSum(String... ids) {
    return tests(ids).mapToInt(LessonMethod::points).sum();
  }

  private Stream<LessonMethod> tests(String... ids) {
    return suite.stream().filter(test -> List.of(ids).contains(test.id()));
  }

  /** The total that the file sets for a test's topic. */
  Optional<TopicTotal> topicOf(String id) {
    return list("topics").stream()
        .flatMap(topic ->
            Stream.ofNullable(number(topic, "points"))
                .map(points -> new TopicTotal(textIn(topic, "topic"), points)))
        .filter(topic -> tests(id).anyMatch(topic::covers))
        .findFirst();
  }

  /** A test's share of its topic's total; 0 if it has none. */
  int shareOfTopic(String id) {
    List<LessonMethod> counting = suite.stream().filter(this::counts).toList();
    return topicOf(id)
        .map(topic -> topic.divide(counting, test -> number(test, "points")).get(id))
        .orElse(0);
  }

  boolean counts(LessonMethod test) {
    List<JsonObject> stages = list("stages");
    return !names(owner("leaveOut"), "leaveOut", test.id())
        && (stages.isEmpty()
            || stages.stream().anyMatch(stage -> names(stage, "lessons", test.id())));
  }

  /** True if a field with ids and prefixes names a test. */
  static boolean names(JsonObject object, String field, String id) {
    return JsonFile.splitNames(textIn(object, field)).stream().anyMatch(id::startsWith);
  }
}
