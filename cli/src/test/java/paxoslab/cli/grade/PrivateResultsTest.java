package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.config.JsonFile;
import paxoslab.course.grading.HandedIn;

/** Grades stay out of git, and the grader's paths out of the pages. */
@Tag("slow")
class PrivateResultsTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void gradeABug() throws IOException {
    folder = new GradingFolder(root);
    folder.removePenalty();
    HandedIn.promiseBreaker(root.resolve("in"), "bob");
    folder.grade(0, "--lab A --in in --out results-1");
  }

  @Test
  void folderOfAnyNameIgnoresItselfUnlessTheStaffDecideOtherwise() throws IOException {
    assertThat(folder.read("results-1/.gitignore")).isEqualTo("*\n");

    folder.write("results-1/.gitignore", "");
    folder.grade(0, "--out results-1");

    assertThat(folder.read("results-1/.gitignore")).isEmpty();
  }

  @Test
  void pageOfAnEarlierResultLosesItsPathAndCommands() throws IOException {
    String file = "results-1/submissions/bob/result.json";
    JsonObject result = JsonParser.parseString(folder.read(file)).getAsJsonObject();
    String report =
        """
          What broke      A promise.
          The test        /home/staff/labs/Lessons.java:58
          Variables       ./lab vars B05-1.jsonl.gz
                          (a remark)
          Ask yourself    Why?
        """;
    JsonElement told = new Gson().toJsonTree(Map.of("blocks", Map.of("full", report)));
    JsonFile.objectsIn(result.get("parts")).stream()
        .filter(part -> part.has("failure"))
        .forEach(part -> part.getAsJsonObject("failure").add("told", told));
    folder.write(file, result.toString());

    folder.grade(0, "--out results-1");

    assertThat(folder.read("results-1/html/students/bob.html"))
        .contains("A promise.", "Why?")
        .doesNotContain("/home/staff", "./lab vars", "a remark");
  }
}
