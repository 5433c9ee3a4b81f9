package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static paxoslab.cli.grade.GradingFolder.CANVAS;
import static paxoslab.cli.grade.GradingFolder.MOODLE;
import static paxoslab.cli.grade.GradingFolder.moodleRow;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.cli.term.PreparedWorkers;
import paxoslab.util.files.Folders;

/** Authors are stated for one lab, and a grade is held while they are unknown. */
@Tag("slow")
class AuthorsTest {
  private static final String PAIRS =
      "submission,name,submitted|t1,Ann,@10-28|t1,Bob,@10-28|t2,Cyd,@10-28|t2,Dee,@10-28";

  @TempDir private Path root;
  private GradingFolder folder;

  @BeforeEach
  void open() throws IOException {
    folder = new GradingFolder(root, new PreparedWorkers());
  }

  private void gradeTwoPairs() throws IOException {
    folder.upload("one/t1/", 1000);
    folder.upload("one/t2/", 200);
    folder.give(0, PAIRS, "--in one");
  }

  @Test
  void teamsOfTheNextLabLeaveTheFirstLab() throws IOException {
    gradeTwoPairs();
    folder.upload("two/t1/", 400, 600);
    folder.upload("two/bob/", 1000, 800);

    folder.give(
        0, "submission,name,submitted|t1,Ann,@11-28|t1,Dee,|bob,Bob,@11-28", "--lab B --in two");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000, Cyd 200, Dee 200");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 600, Bob 800, Dee 600");
  }

  @Test
  void teamIsNotTakenFromAnotherLab() throws IOException {
    gradeTwoPairs();
    folder.upload("two/t1/", 400, 600);

    folder.give(1, "submission,submitted|t1,@11-28", "--lab B --in two");
    assertThat(folder.scores("r/labs/B")).isEqualTo("t1 ");

    folder.give(0, "submission,name|t1,Ann|t1,Dee", "--lab B");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 600, Dee 600");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--lab B", "--lab B --in two"})
  void singleAuthorIsNotTakenFromAnotherLab(String remedy) throws IOException {
    folder.removePenalty();
    folder.give(0, "login,name|ann,Ann Ash|bob,Bob Birch", "");
    folder.upload("one/untitled/", 1000);
    folder.upload("one/bob/", 1000);
    folder.give(0, "submission,login|untitled,ann|bob,bob", "--lab A --in one");
    folder.upload("two/untitled/", 400, 600);
    folder.upload("two/bob/", 400, 800);

    folder.grade(1, "--lab B --in two --out r");
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann Ash , Bob Birch 800");

    folder.give(0, "submission,login|untitled,ann", remedy);
    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann Ash 600, Bob Birch 800");
  }

  @Test
  void misnamedSubmissionHoldsItsGradeAndTheTotalsOfThoseWithoutOne() throws IOException {
    folder.give(0, CANVAS + "|Ada Ash,101,,|Bob Birch,102,,|Cy Cedar,103,,", "");
    folder.upload("in/mine/", 1000);
    folder.upload("in/Bob Birch/", 500);

    assertThat(folder.give(1, "submission,submitted|*,@10-28", "--lab A --in in"))
        .contains("mine", "submission,name");
    folder.grade(1, "--out r");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Bob Birch 500");
    assertThat(folder.totals()).isEqualTo("Ada Ash open, Bob Birch 30, Cy Cedar open, mine open");

    assertThat(folder.give(2, "submission,name|mine,Ada Ahs", "--lab A")).contains("Ada Ahs");
    folder.give(0, "submission,name|mine,Ada Ash", "--lab A");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ada Ash 1000, Bob Birch 500");
    assertThat(folder.totals()).isEqualTo("Ada Ash 60, Bob Birch 30");
    assertThat(folder.read("r/grades.csv")).contains("Cy Cedar").doesNotContain("mine");
  }

  @Test
  void submissionIsGradedForTheNamedLabWhateverItLacks() throws IOException {
    folder.removePenalty();
    folder.give(0, "login,name|ann,Ann|bob,Bob", "");
    folder.upload("in/ann/", 1000);
    folder.upload("in/bob/", 1000, 600);
    folder.grade(0, "--in in --shard 1/1 --out part");

    assertThat(folder.grade(1, "--merge part --lab B --out r"))
        .containsPattern("(?s)no result.*Ann");
    folder.grade(0, "--lab B --in in --out r");

    assertThat(folder.scores("r/labs/B")).isEqualTo("Ann 0, Bob 600");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "aash-bbirch",
        "lab1-bbirch-aash",
        "Ada Ash and Bob Birch",
        "AdaAsh_bbirch",
        "aash@uni.example bbirch@uni.example"
      })
  void submissionWhoseNameFitsTwoStudentsIsHeldUntilItsAuthorsAreStated(String name)
      throws IOException {
    folder.removePenalty();
    folder.upload("in/" + name + "/", 1000);
    folder.upload("in/paxos-1-r-roe/", 500);
    String students =
        "login,name,email,id|aash,Ada Ash,aash@uni.example,1|bbirch,Bob Birch,bbirch@uni.example,2|r-roe,Ray Roe,,3|roe,Sam Roe,,4";

    folder.give(1, students, "--lab A --in in");
    assertThat(folder.scores("r")).contains("Ray Roe 500").doesNotContain("1000");

    folder.give(0, "submission,login|%s,aash|%<s,bbirch".formatted(name), "");
    assertThat(folder.scores("r")).isEqualTo("Ada Ash 1000, Bob Birch 1000, Ray Roe 500");
  }

  @Test
  void studentWhoHasLeftTheCourseHoldsNothing() throws IOException {
    gradeTwoPairs();

    folder.give(0, "name|Ann|Bob|Cyd", "");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000, Cyd 200, Dee 200");
  }

  @Test
  void doubtfulIdentityIsHeldUntilItIsAnswered() throws IOException {
    folder.give(0, CANVAS + "|Ann Lee,101,,", "");
    folder.upload("in/JoAnnLee/", 1000);

    assertThat(folder.give(1, "submission,submitted|*,@10-28", "--lab A --in in"))
        .contains("people.csv");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("");

    folder.write("r/people.csv", folder.read("r/people.csv").replace(",,1", ",yes,1"));
    folder.grade(0, "--out r");
    assertThat(folder.canvasUpload("r/labs/A")).isEqualTo("Ann Lee 1000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--lab A", "--lab A --in one", "--in one"})
  void correctionNamesWhoGainsAndLosesAndOutlastsTheWrongRoster(String options) throws IOException {
    gradeTwoPairs();

    String output = folder.give(0, "submission,name|t1,Ann|t1,Dee|t2,Cyd|t2,Bob", options);
    folder.upload("one/eve/", 400);
    folder.give(0, PAIRS + "|eve,Eve,@10-28", "--in one");

    assertThat(output).containsPattern("t1: .*Dee.*Bob").containsPattern("t2: .*Bob.*Dee");
    assertThat(folder.scores("r/labs/A"))
        .isEqualTo("Ann 1000, Bob 200, Cyd 200, Dee 1000, Eve 400");
  }

  @ParameterizedTest
  @ValueSource(strings = {"submission", "group"})
  void correctionWithoutItsLabChangesNothing(String column) throws IOException {
    folder.give(0, "name|Ann|Bob|Cyd|Dee|Eve", "");
    gradeTwoPairs();

    assertThat(folder.give(2, column + ",name|t1,Ann|t1,Dee", "")).contains("--lab");

    folder.grade(0, "--out r");
    assertThat(folder.read("r/grades.csv")).contains("Eve");
  }

  @Test
  void removedAuthorLosesEveryVersionOfTheTeam() throws IOException {
    gradeTwoPairs();
    folder.upload("two/t1/", 600);
    folder.give(0, "submission,submitted|t1,@10-29", "--lab A --in two");

    folder.give(0, "submission,name|t1,Bob", "--lab A");
    folder.grade(0, "--out r");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Bob 600, Cyd 200, Dee 200");
  }

  @Test
  void partnerCanBeAddedUnderTheGroupsName() throws IOException {
    folder.upload("in/Pair 1_51_assignsubmission_file/", 1000);
    folder.give(0, "group,name,submitted|Pair 1,Ann,@10-31|Pair 1,Bob,", "--in in");

    folder.give(0, "submission,name|Pair 1,Ann|Pair 1,Bob|Pair 1,Cyd", "--lab A");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 800, Bob 800, Cyd 800");
  }

  @Test
  void classListsOfOneCommandAreJoined() throws IOException {
    folder.give(0, "name|Ann|Zoe", "");
    folder.table("second.csv", "name|Cyd");

    folder.give(0, "name|Ann|Bob", "--roster second.csv");

    assertThat(folder.read("r/grades.csv")).contains("Ann", "Bob", "Cyd").doesNotContain("Zoe");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "id,deadline|101,@11-05; ''",
        "id,deadline|101,@11-05|102,@11-05; ''",
        "name,extra days,reason|Ada Ash,2,ill; ''",
        "id,deadline|101,@11-05; --in in"
      })
  void tableWithAMistypedColumnDoesNotReplaceTheClassList(String table, String files)
      throws IOException {
    folder.give(0, "name,id|Ada Ash,101|Bob Birch,102|Cy Cedar,103", "");
    folder.upload("in/ashada_101_9001_", 200);
    folder.grade(0, "--out r --lab A --in in");

    assertThat(folder.give(2, table, "--lab A " + files)).contains("given.csv", "due");

    folder.grade(0, "--out r");
    assertThat(folder.read("r/grades.csv")).contains("Cy Cedar");
  }

  @Test
  void classListMayHaveOtherColumnsAndLoseAStudent() throws IOException {
    folder.give(0, "name,id|Ada Ash,101|Bob Birch,102|Cy Cedar,103", "");

    folder.give(0, "name,id,major|Ada Ash,101,Physics|Bob Birch,102,Law", "");

    assertThat(folder.read("r/grades.csv")).contains("Bob Birch").doesNotContain("Cy Cedar");
  }

  @ParameterizedTest
  @ValueSource(strings = {"=SUM(A1) Ash", "-Ada Ash", "@da Ash"})
  void nameThatLooksLikeAFormulaHasItsMoodlePage(String name) throws IOException {
    folder.addToCourse("\"zone\": \"UTC\"");
    folder.upload("in/" + name + "_13_assignsubmission_file/", 200);

    folder.give(0, MOODLE + moodleRow(13, name, "", "10-28"), "--in in");

    assertThat(new MoodleModel().deliver(root.resolve("r/labs/A/moodle-feedback.zip")))
        .containsOnlyKeys("13");
  }

  @Test
  void pagesShowNoPartnersGrade() throws IOException {
    gradeTwoPairs();
    folder.table("r/labs/A/changes.csv", "student,points,reason|Cyd,+37,Illness");

    folder.grade(0, "--out r");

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

    folder.grade(0, "--out r");

    assertThat(folder.scores("r/labs/A")).isEqualTo("Ann 1000, Bob 1000");
  }
}
