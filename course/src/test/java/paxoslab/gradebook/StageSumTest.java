package paxoslab.gradebook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.DateNotes;
import paxoslab.course.DownloadEntry;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.results.ResultFolder;

class StageSumTest {
  private static final String HEADER = "submission,name,email,score,earned,points\r\n";

  @TempDir private Path root;

  private Path stage(String name, String rows) throws IOException {
    Path folder = Files.createDirectories(root.resolve(name));
    Files.writeString(folder.resolve("grades.csv"), "\uFEFF" + HEADER + rows);
    return folder;
  }

  private static Path sum(ResultFolder results, List<Path> stages) throws IOException {
    return StageSum.write(results, stages, new CoursePeople());
  }

  @Test
  void scoresOfAllStagesAddUpForEachStudent() throws IOException {
    Path first = stage("week1", "x1,Ada,ada@u,100,100,245\r\nx2,Bob,,40.5,45,245\r\n");
    Path second = stage("week2", "y1,Ada L.,ada@u,300,300,515\r\ny2,Zoe,,10,10,515\r\n");

    Path sum = sum(new ResultFolder(second), List.of(first, second));

    assertThat(sum)
        .hasContent(
            "\uFEFFname,email,week1 of 245,week2 of 515,sum of 760\n"
                + "Ada L.,ada@u,100,300,400\n"
                + "Bob,,40.5,0,40.5\n"
                + "Zoe,,0,10,10\n");
  }

  @Test
  void namesakesGetSeparateRowsAndAChangedEmailKeepsOneRow() throws IOException {
    Path first = stage("week1", "doe1,Jane Doe,,5,5,5\r\ndoe2,Jane Doe,,5,5,5\r\ncy,cy,,3,3,5\r\n");
    Path second =
        stage("week2", "doe1,Jane Doe,,5,5,5\r\ndoe2,Jane Doe,,4,5,5\r\ncy,Cy,cy@v,,0,5\r\n");

    assertThat(sum(new ResultFolder(second), List.of(first, second)))
        .content()
        .endsWith("Jane Doe,,5,5,10\r\nJane Doe,,5,4,9\r\nCy,cy@v,3,open,open\r\n");
  }

  @Test
  void namesakesWhoCannotBeToldApartHaveNoSumYet() throws IOException {
    Path first = stage("week1", "a1,Jane Doe,jd@u,5,5,5\r\na2,Bob,bob@u,5,5,5\r\n");
    Path second = stage("week2", "b1,Jane Doe,jane@v,5,5,5\r\nb2,Bob,bob@u,5,5,5\r\n");
    CoursePeople people = new CoursePeople();
    people
        .submissions()
        .recordDownload(
            "",
            List.of(
                new DownloadEntry(
                    "b1", "Jane Doe", "jane@v", "", "", "", null, "", DateNotes.NONE)),
            List.of(),
            List.of());

    assertThat(StageSum.write(new ResultFolder(second), List.of(first, second), people))
        .content()
        .contains("Jane Doe,jd@u,5,0,open", "Jane Doe,jane@v,0,5,open", "Bob,bob@u,5,5,10");
  }

  @Test
  void gradesThatASpreadsheetSavedAddUpToo() throws IOException {
    Path edited = Files.createDirectories(root.resolve("week1"));
    Path grades = edited.resolve("grades.csv");
    Files.writeString(
        grades, "submission;name;email;score;earned;points\r\nx1;Ada;;40,5;45;245\r\n");

    assertThat(sum(new ResultFolder(edited), List.of(edited)))
        .content()
        .endsWith("Ada,,40.5,40.5\r\n");

    Files.writeString(grades, "name,email,score,points\nAda,,ten,245\n");
    assertThatThrownBy(() -> sum(new ResultFolder(edited), List.of(edited)))
        .hasMessageEndingWith("grades.csv:2: 'ten' is not a number");
  }

  @Test
  void stageWithoutGradesIsNamed() {
    assertThatThrownBy(() -> sum(new ResultFolder(root), List.of(root)))
        .hasMessageContaining("grades.csv: no such file");
  }

  @Test
  void scoreStaysWhenALaterStageJoinsTwoRecords() throws IOException {
    Path first = stage("week1", "x1,Ada King,ada@u,1,1,5\r\n");
    Path second = stage("week2", "y1,Ada Lee,,2,2,5\r\n");
    Path third = stage("week3", "z1,Ada Lee,ada@u,4,4,5\r\n");

    assertThat(sum(new ResultFolder(third), List.of(first, second, third)))
        .content()
        .endsWith(",ada@u,1,2,4,7\r\n");
  }

  @Test
  void idsInTheSavedRostersTellNamesakesApart() throws IOException {
    Path first = stage("week1", "x1,Jane Doe,,1,1,5\r\nx2,Jane Doe,,2,2,5\r\n");
    Path second = stage("week2", "y1,Jane Doe,,20,20,50\r\ny2,Jane Doe,,10,10,50\r\n");
    Files.writeString(
        first.resolve(".roster.csv"), "submission,name,id\nx1,Jane Doe,s71\nx2,Jane Doe,s72\n");
    Files.writeString(
        second.resolve(".roster.csv"), "submission,name,id\ny1,Jane Doe,s72\ny2,Jane Doe,s71\n");

    assertThat(sum(new ResultFolder(second), List.of(first, second)))
        .content()
        .contains("Jane Doe,,1,10,11", "Jane Doe,,2,20,22");
  }
}
