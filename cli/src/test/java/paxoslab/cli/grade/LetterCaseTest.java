package paxoslab.cli.grade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.cli.common.Lab;
import paxoslab.cli.common.VerdictWorkers;
import paxoslab.course.grading.HandedIn;

/** Letter case doesn't matter wherever a person or a group is named. */
class LetterCaseTest {
  @TempDir private Path root;
  private Lab lab;

  @BeforeEach
  void open() {
    lab = new Lab(root, new VerdictWorkers());
  }

  private int grade(String arguments) {
    return lab.run(("grade --only A01 --out r " + arguments).split(" "));
  }

  private List<String> rows() throws IOException {
    return Files.readAllLines(root.resolve("r/grades.csv")).stream().skip(1).toList();
  }

  @Test
  void namesInCapitalsFindTheirFilesAndTheirChanges() throws IOException {
    HandedIn.correct(root.resolve("in"), "Ana DeLuca - v2");
    HandedIn.correct(root.resolve("in"), "SeanMacLeodPaxos");
    Files.writeString(
        root.resolve("roster.csv"), "name,email\n\"DELUCA, ANA\",a@x\n\"MACLEOD, Sean\",s@x\n");
    assertThat(grade("--in in --roster roster.csv")).isZero();
    Files.writeString(root.resolve("r/changes.csv"), "student,points,reason\nAna DeLuca,-1,Late\n");

    assertThat(grade("--in in --regrade seanmacleodpaxos")).as(lab.err()).isZero();

    assertThat(lab.out()).contains("1 of 2 are already graded");
    assertThat(rows())
        .satisfiesExactlyInAnyOrder(
            row -> assertThat(row).contains("a@x,graded,4,"),
            row -> assertThat(row).contains("s@x,graded,5,"));
  }

  @Test
  void nameInsideALongerWordRaisesAnIdentityQuestion() throws IOException {
    HandedIn.correct(root.resolve("in"), "JoAnnLee");
    Files.writeString(root.resolve("roster.csv"), "name,email\nAnn Lee,a@x\n");

    assertThat(grade("--in in --roster roster.csv")).isEqualTo(1);

    assertThat(root.resolve("r/people.csv")).content().contains("Ann Lee (a@x)", "JoAnnLee");
  }

  @Test
  void resubmissionInAnotherLetterCaseBelongsToTheSameStudent() throws IOException {
    HandedIn.correct(root.resolve("one"), "zoe");
    HandedIn.correct(root.resolve("two"), "ZOE");
    grade("--in one");

    assertThat(grade("--in two")).isZero();

    assertThat(rows()).hasSize(1);
  }

  @Test
  void groupBeforeAStudentsNameIsRecognized() throws IOException {
    HandedIn.correct(root.resolve("in"), "Team Red-Ann Lee_101_assignsubmission_file");
    Files.writeString(root.resolve("roster.csv"), "name,email,group\nANN LEE,a@x,TEAM RED\n");

    assertThat(grade("--in in --roster roster.csv")).isZero();

    assertThat(rows()).singleElement().asString().contains("a@x,graded,5,");
  }
}
