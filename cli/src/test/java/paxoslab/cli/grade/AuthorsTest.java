package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.util.files.Folders;

/** A version keeps its authors until the staff correct that lab. */
@Tag("slow")
class AuthorsTest {
  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
  }

  private void gradeTwoPairs() throws IOException {
    folder.upload("one/t1/", 1000);
    folder.upload("one/t2/", 200);
    folder.table(
        "one.csv",
        "submission,name,submitted|t1,Ann,@10-28|t1,Bob,@10-28|t2,Cyd,@10-28|t2,Dee,@10-28");
    folder.grade(0, "--out r --in one --roster one.csv");
  }

  @ParameterizedTest
  @ValueSource(strings = {"@10-28", "@11-28", ""})
  void swappedPartnersKeepTheirFirstLab(String timeOfUnchangedRepository) throws IOException {
    gradeTwoPairs();
    folder.upload("two/t1/", 1000, 600);
    folder.upload("two/t2/", 200);
    folder.upload("eve/", 400, 400);
    folder.table(
        "two.csv",
        "submission,name,submitted|t1,Ann,@11-28|t1,Dee,@11-28|t2,Cyd,%s|t2,Bob,%<s|eve,Eve,@11-28"
            .formatted(timeOfUnchangedRepository));

    folder.grade(0, "--out r --in two --roster two.csv");
    folder.grade(0, "--out r eve --roster two.csv");
    folder.grade(0, "--out r --in two --roster two.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000, Cyd 200, Dee 200, Eve 0");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 600, Dee 600, Eve 400");
  }

  @Test
  void pairThatSplitsUpKeepsItsFirstLab() throws IOException {
    gradeTwoPairs();
    folder.upload("two/t1/", 1000, 600);
    folder.upload("two/bob/", 1000, 800);
    folder.table("two.csv", "submission,name,submitted|t1,Ann,@11-28|bob,Bob,@11-28");

    folder.grade(0, "--out r --in two --roster two.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000, Cyd 200, Dee 200");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--lab A", "--lab A --in one", "--in one"})
  void correctionNamesWhoGainsAndLosesAndOutlastsTheWrongRoster(String options) throws IOException {
    gradeTwoPairs();
    folder.table("right.csv", "submission,name|t1,Ann|t1,Dee|t2,Cyd|t2,Bob");

    String output = folder.grade(0, "--out r --roster right.csv " + options);
    folder.upload("one/eve/", 400);
    folder.grade(0, "--out r --in one --roster one.csv");

    assertThat(output).containsPattern("t1: .*Dee.*Bob").containsPattern("t2: .*Bob.*Dee");
    assertThat(folder.scores("r/labs/A"))
        .isEqualTo("Ann 1000, Bob 200, Cyd 200, Dee 1000, eve 400");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "one/t1"})
  void timeInOnePartnersRowAppliesToBoth(String files) throws IOException {
    gradeTwoPairs();
    folder.table("time.csv", "submission,name,submitted|t1,Ann,@10-31");

    folder.grade(0, "--out r --lab A --roster time.csv " + files);

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 800, Cyd 200, Dee 200");
  }

  @Test
  void pagesShowNoPartnersGrade() throws IOException {
    gradeTwoPairs();
    folder.table("r/labs/A/changes.csv", "student,points,reason|Cyd,+37,Illness");

    folder.grade(0, "--out r ");

    assertThat(folder.read("r/html/students/Cyd/A.html")).contains("237 of 1000", "Illness");
    for (String page :
        List.of("html/students/Dee/A", "labs/A/html/students/t2/Dee", "labs/A/html/students/t2")) {
      assertThat(folder.read("r/" + page + ".html")).doesNotContain("237 ", ">237<", "Illness");
    }
  }

  @Test
  void appealOfARemovedStudentBlocksNobody() throws IOException {
    gradeTwoPairs();
    folder.table("r/labs/A/changes.csv", "student,points,reason|Cyd,+3,Appeal|t2,+1,Appeal");
    Folders.delete(root.resolve("r/labs/A/submissions/t2"));

    folder.grade(0, "--out r ");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000");
  }

  @Test
  void appealThatOutlivesItsVersionIsReported() throws IOException {
    gradeTwoPairs();
    folder.table("r/labs/A/changes.csv", "student,points,reason|Cyd,+3,Appeal");
    folder.upload("t2/", 1000);

    assertThat(folder.grade(1, "--out r --lab A t2")).containsPattern("Cyd.*changes.csv:2");
  }

  @Test
  void termCanNameTheLabOfEveryDownload() throws IOException {
    folder.table("class.csv", "name|Ann|Bob");
    folder.table("one.csv", "submission,name|pair,Ann|pair,Bob");
    folder.table("two.csv", "submission,name|pair,Ann|bob,Bob");
    folder.upload("one/pair/", 800, 1000);
    folder.upload("two/pair/", 1000, 200);
    folder.upload("two/bob/", 0, 400);

    folder.grade(0, "--out r --roster class.csv");
    folder.grade(0, "--out r --lab A --in one --roster one.csv");
    folder.grade(0, "--out r --lab B --in two --roster two.csv");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 800");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 200, Bob 400");
  }
}
