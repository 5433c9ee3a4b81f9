package paxoslab.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import paxoslab.diagnose.Hints;
import paxoslab.junit.Cluster;
import paxoslab.junit.Lesson;
import paxoslab.scenario.Bounds;

/** A rubric says what lessons are worth, and is refused with a clear line if it is wrong. */
class RubricTest {
  private static Rubric rubric(String lesson) {
    String text =
        """
        {"bounds": {"decideSeconds": 20},
         "topics": [{"topic": "T", "stage": 2, "lessons": [%s]}]}
        """;
    return Rubric.read("r.json", text.formatted(lesson));
  }

  private static final String GOOD =
      "{\"id\": \"A01\", \"title\": \"x\", \"points\": 5, \"seeds\": 3}";

  @Test
  void entryHasTopicAndBounds() {
    Rubric.Entry entry = rubric(GOOD).entry("A01");
    assertThat(entry)
        .isEqualTo(
            new Rubric.Entry(
                "A01",
                "x",
                "T",
                2,
                5,
                3,
                false,
                new Bounds(Duration.ofSeconds(20), Duration.ofSeconds(10), 0)));
  }

  @Test
  void lessonCanHaveBoundsOfItsOwn() {
    String lesson = GOOD.replace("}", ", \"decideSeconds\": 5, \"calls\": 9, \"partial\": true}");
    Rubric.Entry entry = rubric(lesson).entry("A01");
    assertThat(entry.bounds())
        .isEqualTo(new Bounds(Duration.ofSeconds(5), Duration.ofSeconds(10), 9));
    assertThat(entry.partial()).isTrue();
  }

  @Test
  void unknownLessonIsRefused() {
    assertThatThrownBy(() -> rubric(GOOD).entry("A02"))
        .hasMessageStartingWith("r.json: knows no test A02;");
  }

  @Test
  void lessonThatNoClassHasIsRefused() {
    assertThatThrownBy(() -> rubric(GOOD).requireAll(List.of("B01")))
        .hasMessage("r.json: names tests that no class has: A01");
  }

  @Test
  void rubricMayCoverFewerTestsThanTheClassesHave() {
    Rubric rubric = rubric(GOOD);

    assertThat(rubric.knows("A01")).isTrue();
    assertThat(rubric.knows("B01")).isFalse();
    assertThatCode(() -> rubric.requireAll(List.of("A01", "B01"))).doesNotThrowAnyException();
  }

  @Test
  void everyMistakeIsToldWithItsPlaceAndTheRemedy() {
    refused(GOOD.replace("5", "-5"), "2:80: points is -5; use a whole number from 0 to 1000000");
    refused(GOOD.replace("3", "0"), "2:93: seeds is 0; use a whole number from 1 to 1000000");
    refused(GOOD.replace("5", "\"many\""), "2:80: points is \"many\"; use a whole number from 0 ");
    refused(GOOD.replace("\"x\"", "\"\""), "2:66: title is \"\"; use some text in quotes");
    refused(
        GOOD.replace("points", "pionts"),
        "2:52: a test has no points; add it\n"
            + "r.json:2:80: a test has no field pionts; did you mean points?");
    refused(
        GOOD.replace("points", "grade"),
        "2:52: a test has no points; add it\n"
            + "r.json:2:80: a test has no field grade; there are calls, decideSeconds, id, ");
    refused(GOOD + "," + GOOD, "2:106: test A01 appears twice; remove one");
    refused("{", "2:52: this is not JSON; look for a comma or quote before it");
  }

  private static void refused(String lesson, String message) {
    assertThatThrownBy(() -> rubric(lesson))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("r.json:" + message);
  }

  static class Annotated {
    @Lesson(id = "A01")
    void listed(Cluster cluster) {}

    @Lesson(id = "A40", noted = "stable")
    void withoutEntry(Cluster cluster) {}
  }

  private static Set<String> noted(String method, Rubric rubric) throws NoSuchMethodException {
    Lesson test =
        Annotated.class.getDeclaredMethod(method, Cluster.class).getAnnotation(Lesson.class);
    return AnnotatedSettings.notedRules(test, rubric.laws());
  }

  @Test
  void lawCostsOnlyTheLessonsThatAreAboutIt() throws NoSuchMethodException {
    String text =
        """
        {"laws": {"max-law": "A01 A03", "min-bound": "none"},
         "topics": [{"topic": "T", "stage": 2, "lessons": [%s, %s]}]}
        """;
    Rubric rubric = Rubric.read("r.json", text.formatted(GOOD, GOOD.replace("A01", "A02")));

    assertThat(noted("listed", rubric)).containsExactly("min-bound");
    assertThat(noted("withoutEntry", rubric)).containsOnly("max-law", "min-bound", "stable");
    assertThat(noted("listed", rubric(GOOD))).isEmpty();
    assertThatThrownBy(() -> Rubric.read("r.json", text.replace("max-law", "max")))
        .hasMessageContaining("laws has no field max;");
  }

  @Test
  void instructorSaysHowMuchReportsTell() {
    String text = "{\"hints\": \"steps\", \"topics\": []}";

    assertThat(Rubric.read("r.json", text).hints()).isEqualTo(Hints.STEPS);
    assertThat(rubric(GOOD).hints()).isEqualTo(Hints.FULL);
  }
}
