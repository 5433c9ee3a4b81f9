package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.config.ProjectRoot;

/** A date stays with its source, so it can be corrected, withdrawn and repeated. */
@Tag("slow")
class StatedDatesTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
  }

  @ParameterizedTest
  @CsvSource({"fix.csv, second/ada", "fix.csv, ''", "second.csv, second/ada"})
  void resubmissionCanBeDatedBackToTheFirstUpload(String table, String files) throws IOException {
    folder.upload("first/ada/", 200);
    folder.upload("second/ada/", 1000);
    folder.table("first.csv", "submission,submitted|ada,@10-28");
    folder.table("second.csv", "submission,submitted|ada,@10-31");
    folder.grade(0, "--out r --lab A --in first --roster first.csv");
    folder.grade(0, "--out r --lab A --in second --roster second.csv");

    folder.table(table, "submission,submitted|ada,@10-28");
    folder.grade(0, "--out r --lab A --roster " + table + " " + files);
    folder.grade(0, "--out r --lab A --in first --roster first.csv");

    assertThat(folder.scores("r")).isEqualTo("ada 1000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "in/ada"})
  void withdrawnCorrectionRestoresTheTimeBeforeIt(String files) throws IOException {
    folder.upload("in/ada/", 1000);
    folder.table("roster.csv", "submission,submitted|ada,@10-31");
    folder.grade(0, "--out r --lab A --in in --roster roster.csv");
    List<String> scores = new ArrayList<>();

    for (String step : List.of("a:@10-30", "b:@10-28", "b:", "a:")) {
      String table = step.charAt(0) + ".csv";
      folder.table(table, "submission,submitted|ada," + step.substring(2));
      folder.grade(0, "--out r --lab A --roster " + table + " " + files);
      scores.add(folder.scores("r"));
    }

    assertThat(scores).containsExactly("ada 900", "ada 1000", "ada 900", "ada 800");
  }

  @ParameterizedTest
  @CsvSource({"submitted, @10-28, 1000", "due, @10-30, 700", "late_days, 1, 900"})
  void stragglerWithTheOldRosterUndoesNoCorrection(String column, String value, int score)
      throws IOException {
    folder.upload("in/ada/", 1000);
    folder.table(
        "roster.csv", "submission,submitted,due,late_days|ada,@11-02,@10-31,0|zoe,@10-28,,");
    folder.grade(0, "--out r --lab A --in in --roster roster.csv");
    folder.table("fix.csv", "submission," + column + "|ada," + value);
    folder.grade(0, "--out r --roster fix.csv");
    folder.upload("in/zoe/", 200);

    for (String files : List.of("in/zoe", "--in in")) {
      folder.grade(0, "--out r --lab A --roster roster.csv " + files);
      assertThat(folder.scores("r")).isEqualTo("ada " + score + ", zoe 200");
    }
  }

  @Test
  void earlierDownloadWhoseRosterHasTheSameNameWithdrawsNothing() throws IOException {
    folder.upload("trial/in/ada/", 200);
    folder.upload("final/in/ada/", 1000);
    folder.upload("final/in/bob/", 1000);
    folder.table("trial/roster.csv", "submission,submitted,due|ada,@10-20,|bob,,");
    folder.table("final/roster.csv", "submission,submitted,due|ada,@10-31,@11-01|bob,@10-31,");

    for (String download : List.of("trial", "final", "trial")) {
      folder.grade(0, "--out r --lab A --in %s/in --roster %<s/roster.csv".formatted(download));
    }

    assertThat(folder.scores("r")).isEqualTo("ada 1000, bob 800");
  }

  @Test
  void nextLabsRosterLeavesTheDatesOfAnUnchangedRepository() throws IOException {
    folder.upload("in/ada/", 1000);
    folder.upload("in/bob/", 1000);
    folder.upload("in/cyd/", 1000);
    folder.table(
        "roster.csv", "submission,submitted,due|ada,@10-31,@11-01|bob,@10-31,|cyd,@10-28,");
    folder.grade(0, "--out r --in in --roster roster.csv");

    folder.upload("in/cyd/", 1000, 1000);
    folder.table("roster.csv", "submission,submitted,due|ada,,|bob,,@12-05|cyd,@11-28,");
    folder.grade(0, "--out r --in in --roster roster.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("ada 1000, bob 800, cyd 1000");
  }

  @Test
  void workedExampleOfTheManualHasTheRightGrades() throws IOException {
    String roster = "submission,name,email,submitted,late_days|team1,Ada,a@x,%s,1|team1,Bob,b@x,,";
    folder.upload("first/team1/", 400);
    folder.upload("second/team1/", 500);
    folder.table("first.csv", roster.formatted("@10-28"));
    folder.table("second.csv", roster.formatted("@10-31"));
    folder.table("extension.csv", "email,due|b@x,@11-01");
    folder.table("class.csv", "name|Ada|Bob");
    folder.grade(0, "--out r --roster class.csv");
    String manual =
        Files.readString(ProjectRoot.ofProcess().resolve("docs/instructor/grading-reference.md"));
    Matcher row = Pattern.compile("\\| (\\d+) \\| (\\d+) \\|").matcher(manual);
    String second = "--in second --roster second.csv";

    for (String options :
        List.of("--in first --roster first.csv", second, "--roster extension.csv", "", second)) {
      if (options.isEmpty()) {
        folder.table("r/labs/A/changes.csv", "student,points,reason|Ada,+20,Appeal");
      }
      folder.grade(0, "--out r --lab A " + options);
      assertThat(row.find()).isTrue();
      assertThat(folder.scores("r/labs/A")).isEqualTo("Ada %s, Bob %s", row.group(1), row.group(2));
    }
  }
}
