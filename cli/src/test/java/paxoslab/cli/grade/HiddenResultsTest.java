package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No format shows students a test of {@code lessons/src/hidden} before the deadline. */
@Tag("slow")
class HiddenResultsTest {
  private static final String FORMATS = " --format html,junit,classroom,autolab,gradescope";
  private static final String FUTURE = "\"due\": \"2999-01-01T00:00:00Z\",";
  private static final List<String> FEEDBACK =
      List.of("html/students/ada.html", "junit/ada.xml", "classroom/ada.json", "autolab/ada.txt");

  private GradingFolder folder;

  @BeforeEach
  void handIn(@TempDir Path root) throws IOException {
    folder = new GradingFolder(root);
    folder.handIn("in", "ada");
    folder.write(
        "lessons/src/hidden/Exam.java",
        """
        package hidden;
        import paxoslab.junit.*;
        class Exam {
          @Lesson(id = "Y01", title = "A surprise")
          void run(@Peers(3) Cluster cluster) {}
        }
        """);
  }

  @Test
  void resultsAppearAfterTheDeadlineWhateverTheCoursesDefaults() throws IOException {
    writeCourse(FUTURE + "visibility: visible, secret: {visibility: visible},", "");
    folder.gradeWithSecret("hush", 0, "--in in --only A01,Y01 --out r" + FORMATS);
    assertShown(false);
    assertThat(visibilitiesOnGradescope()).containsExactly("after_due_date", "after_due_date");

    writeCourse("\"due\": \"2020-01-01T00:00:00Z\",", "");
    folder.grade(0, "--out r");
    assertShown(true);
  }

  @Test
  void withoutADeadlineResultsAppearWhenTheyArePublished() throws IOException {
    writeCourse("", "");
    folder.grade(0, "--in in --only A01,Y01 --out r" + FORMATS);
    assertShown(false);

    folder.grade(0, "--out r --publish");
    assertShown(true);
  }

  @Test
  void testsOwnVisibilityCounts() throws IOException {
    writeCourse(FUTURE, ", visibility: visible");
    folder.gradeWithSecret("hush", 0, "--in in --only A01,Y01 --out r" + FORMATS);
    assertShown(true);

    writeCourse(FUTURE, ", visibility: hidden");
    folder.grade(0, "--out r --publish");
    assertShown(false);
    assertThat(visibilitiesOnGradescope()).containsExactly("hidden", "hidden");
  }

  @Test
  void savedResultStaysHiddenWhenTheCourseNoLongerNamesItsTest() throws IOException {
    writeCourse(FUTURE, "");
    folder.grade(0, "--in in --only A01,Y01 --out r" + FORMATS);

    folder.write("course.json", "{" + FUTURE + "labs: A}");
    folder.grade(1, "--out r");

    assertShown(false);
  }

  private void writeCourse(String settings, String testSettings) throws IOException {
    folder.write(
        "course.json",
        "{%s labs: A, lessons: [{id: Y01, points: 10%s}]}".formatted(settings, testSettings));
  }

  private void assertShown(boolean isShown) throws IOException {
    for (String file : FEEDBACK) {
      String feedback = folder.read("r/" + file);
      assertThat(feedback).contains("A01");
      assertThat(feedback.contains("A surprise")).as(file).isEqualTo(isShown);
    }
  }

  private List<String> visibilitiesOnGradescope() throws IOException {
    JsonObject json =
        JsonParser.parseString(folder.read("r/gradescope/ada.json")).getAsJsonObject();
    return json.getAsJsonArray("tests").asList().stream()
        .map(JsonElement::getAsJsonObject)
        .filter(test -> test.get("number").getAsString().startsWith("Y01"))
        .map(test -> test.get("visibility").getAsString())
        .toList();
  }
}
