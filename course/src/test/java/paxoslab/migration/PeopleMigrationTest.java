package paxoslab.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Hold;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;
import paxoslab.course.results.ResultFolder;

/** The rosters that an earlier release left behind when it mixed students up. */
class PeopleMigrationTest {
  @TempDir private Path root;
  private final Map<String, ResultFolder> labs = new LinkedHashMap<>();

  private void lab(String name, String rows) throws IOException {
    ResultFolder results = new ResultFolder(root.resolve(name));
    for (String row : rows.lines().toList()) {
      Files.createDirectories(results.folderOf(row.substring(0, row.indexOf(','))));
    }
    Files.writeString(results.root().resolve(".roster.csv"), "submission,name,email,id\n" + rows);
    labs.put(name, results);
  }

  private CoursePeople people() throws IOException {
    return PeopleMigration.build(new ResultFolder(root), labs, List.of());
  }

  private List<String> students(String lab) throws IOException {
    CoursePeople people = people();
    Map<Integer, Set<String>> results = people.submissions().resultsByPerson(lab);
    return people.students(results.keySet()).stream()
        .map(student ->
            student.email()
                + ": "
                + String.join(" ", results.getOrDefault(student.person(), Set.of())))
        .toList();
  }

  @Test
  void duplicatedGroupMemberGetsOneRow() throws IOException {
    lab(
        "A",
        "Group 1-Hugo Martin_3075,Hugo Martin,hugo@x,3075\nGroup 1-Hugo Martin_3075,Group 1-Hugo Martin,,\n");

    assertThat(students("A")).containsExactly("hugo@x: Group 1-Hugo Martin_3075");
  }

  @Test
  void namesakeWhoHandedInNothingHasNoGrade() throws IOException {
    lab("A", "Ann Archer_3001,Ann Archer,ann@x,3001\nAnn Archer_3001,Ann Archer,archer@x,3002\n");

    assertThat(students("A")).containsExactly("ann@x: Ann Archer_3001", "archer@x: ");
    assertThat(people().doubts()).isEmpty();
  }

  @Test
  void namesakesWithoutDistinguishingIdsRaiseAQuestion() throws IOException {
    lab(
        "A",
        "Ann Archer_90002,Ann Archer,ann@x,\nAnn Archer_90002,Ann Archer,archer@x,\nAnn Archer_90003,Ann Archer,,\n");

    assertThat(people().doubts()).hasSize(4);
  }

  @Test
  void formerNameInAResultRaisesAQuestion() throws IOException {
    lab("A", "Lena Fischer_3026,Lena Fischer,fischer@x,3026\n");
    lab("B", "Lena Fischer_3126,Lena Meier,meier@x,3126\n,Lena Fischer,fischer@x,3026\n");
    Files.copy(root.resolve("B/.roster.csv"), root.resolve(".roster.csv"));

    assertThat(people().doubts().values())
        .flatMap(holds -> holds)
        .map(Hold::detail)
        .containsExactly("may be Lena Meier (meier@x)", "may be Lena Fischer (fischer@x)");
  }

  /** An earlier list took Bob's submission for a late second one of Ann's, and didn't grade it. */
  @Test
  void submissionOnceIgnoredForASimilarIdIsHeld() throws IOException {
    CoursePeople people = new CoursePeople();
    for (Student student :
        List.of(
            Student.undated("a", "Ann Lee", "a@u", "s77", "", "", ""),
            Student.undated("b", "Bob Roe", "b@u", "t77", "", "", ""),
            Student.undated("c", "Cy Young", "c@u", "t78", "", "", ""))) {
      people
          .submissions()
          .recordDownload(
              "A",
              List.of(DownloadEntry.of(student.submission())),
              List.of(RosterFile.of(List.of(student))),
              List.of());
    }
    people.submissions().setResultName("A", "a", "a");
    JsonObject saved =
        JsonParser.parseString(new String(people.toJson(null), StandardCharsets.UTF_8))
            .getAsJsonObject();
    saved.addProperty("version", 1);
    saved.remove("mixedUp");
    Path file = Files.writeString(root.resolve(CoursePeople.FILE), saved.toString());
    ResultFolder results = new ResultFolder(root);

    Files.write(file, RecordsMigration.convertPeople(results, Map.of("", results)).get(file));

    assertThat(CoursePeople.load(results).mixedUp().holds("A").values())
        .map(Hold::detail)
        .containsExactly("b");
  }
}
