package paxoslab.gradebook;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import paxoslab.course.results.GradeResult;
import paxoslab.course.results.GradeResult.PartFailure;
import paxoslab.course.results.GradeResult.PartResult;
import paxoslab.course.rubric.CourseRubric;
import paxoslab.diagnose.Hints;

/** The file and line that GitHub Classroom's output gives for a failed test. */
class ClassroomLocationTest {
  private static final String WHERE = "RaftServer.vote, RaftServer.java:42";

  private static String location(@Nullable String where, Hints hints) {
    CourseRubric rubric = Graded.rubric(hints);
    GradeResult result = Graded.result("ada");
    PartFailure failure =
        new PartFailure("agreement", "hard", "wrong", where, 2, null, null, false, null, null);
    PartResult failed = result.parts().get(1).with(5, 0, failure);
    String json =
        new PlatformResults(rubric, Graded.BEFORE_DUE)
            .classroom(Graded.grade(result.with(result.inputs(), List.of(failed)), rubric, null));
    JsonObject test =
        JsonParser.parseString(json)
            .getAsJsonObject()
            .getAsJsonArray("tests")
            .get(0)
            .getAsJsonObject();
    return test.get("filename").getAsString() + ":" + test.get("line_no").getAsInt();
  }

  @Test
  void fileIsTheOneWithTheFailingLine() {
    assertThat(location(WHERE, Hints.FULL)).isEqualTo("RaftServer.java:42");
  }

  @Test
  void failureWithoutALineNamesNoFile() {
    assertThat(location(null, Hints.FULL)).isEqualTo(":0");
  }

  @Test
  void courseWithoutHintsRevealsNoLocation() {
    assertThat(location(WHERE, Hints.NONE)).isEqualTo(":0");
  }
}
