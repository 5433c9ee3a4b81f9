package paxoslab.course.people;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.CourseZone;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;
import paxoslab.course.Student;
import paxoslab.course.download.DownloadFormat;

/** Tests how students are recognized across rosters and downloads. */
class CoursePeopleTest {
  private final CoursePeople people = new CoursePeople();

  private List<Integer> table(Student... rows) {
    return people.addPeople(List.of(rows));
  }

  private void download(String lab, List<DownloadEntry> entries) {
    people.submissions().recordDownload(lab, entries, List.of(), List.of());
  }

  private static Student row(String name, String email, String id) {
    return Student.undated("", name, email, id, "", "", "");
  }

  private static DownloadEntry moodle(String folder) {
    return DownloadFormat.MOODLE.parse(folder + "_assignsubmission_file").orElseThrow().student();
  }

  @Test
  void changedAddressAndThenAChangedNameAreOnePerson() {
    int lena = table(row("Lena Fischer", "fischer@u", "3026")).getFirst();
    table(row("Lena Fischer", "fischer@u", "3126"));
    table(row("Lena Meier", "fischer@u", "3226"));
    table(row("Lena Meier", "meier@u", "3226"));

    assertThat(table(row("Lena Fischer", "fischer@u", "3026"))).containsExactly(lena);
    assertThat(people.student(lena))
        .as("an old table that comes again tells nothing new")
        .extracting(Student::name, Student::email)
        .containsExactly("Lena Meier", "meier@u");
  }

  @Test
  void sameNameWithANewEmailRaisesAQuestion() {
    table(row("Jane Doe", "jd@u", "1"));
    download("A", List.of(moodle("Jane Doe_1")));
    table(row("Jane Doe", "new@u", "2"));

    assertThat(people.openQuestions())
        .map(people::describe)
        .containsExactly(List.of("Jane Doe (jd@u)", "Jane Doe (new@u)"));
  }

  /** A table that the staff wrote; | separates its rows. */
  private List<Integer> staffs(String rows) {
    String text = "submission,name,email,id,sis_id,login\n" + rows.replace('|', '\n');
    RosterTable table =
        RosterTable.read(
            "r.csv", text.getBytes(StandardCharsets.UTF_8), RosterColumn::isKnownHeader);
    RosterFile file = RosterFile.fromStaffTable(table, CourseZone.MACHINE_DEFAULT);
    List<DownloadEntry> handedIn =
        file.rows().stream().map(row -> DownloadEntry.of(row.student().submission())).toList();
    people.submissions().recordDownload("A", handedIn, List.of(file), List.of());
    return people.addTable(file).stream().map(people::personOf).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          a,Ann Lee,a@u,s77,,    ; b,Bob Roe,b@u,t77,,    ; two
          a,Ann Lee,,s77,,       ; b,Bob Lee,,t77,,       ; two
          a,Ann Lee,a@u,77,,     ; b,Bob Roe,b@u,77,,     ; asked
          a,Ann Lee,,77,,        ; b,Bob Lee,,77,,        ; asked
          a,Ann Lee,a@u,s77,,    ; b,Bob Roe,b@u,77,,     ; asked
          a,Ann Lee,team@u,,,    ; b,Bob Roe,team@u,,,    ; asked
          a,Ann Lee,home@u,1,,   ; b,Bob Lee,home@u,2,,   ; asked
          a,Ann Lee,a@u,,,lee    ; b,Bob Lee,b@u,,,lee    ; asked
          a,Ann Lee,a@u,,1,      ; b,Ann Lee,a@u,,2,      ; asked
          a,Ann Lee,,1,,         ; b,Ann Lee,,2,,         ; asked
          a,Ann Lee,,s77,,       ; b,Ann Lee,,t77,,       ; asked
          a,,a@u,,,              ; a,,b@u,,,              ; asked
          a,Ann Lee,a@u,s77,,    ; b,Ann Lee,a@u,S77,,    ; one
          a,Ann Lee,,Participant 7,, ; b,Ann Lee,,Participant 9,, ; one
          a,Ann Lee,a@u,,,       ; b,Ann Roe,a@u,,,       ; one
          a,Ann Lee,a@u,77,,     ; b,Ann Lee,new@u,77,,   ; one
          a,Ann Lee,a@u,,1,ann   ; b,Ann Roe,new@u,,1,ann ; one
          """)
  void recordsAreOnePersonOnlyIfNothingContradictsIt(String first, String second, String outcome) {
    staffs(first);
    boolean isOne = staffs(second).equals(staffs(first));
    String apart = people.openQuestions().isEmpty() ? "two" : "asked";

    assertThat(isOne ? "one" : apart).isEqualTo(outcome);
  }

  @ParameterizedTest
  @ValueSource(strings = {"team,,a@u,,,|team,,b@u,,,", "a,Kim Lee,none@u,1,,|b,Kim Lee,none@u,2,,"})
  void rowsThatDifferOnlyInAnIdentifierAreTwoPeople(String rows) {
    assertThat(staffs(rows)).doesNotHaveDuplicates();
    assertThat(people.openQuestions()).isEmpty();
  }

  @Test
  void tablesMayNumberTheirRowsDifferently() {
    List<Integer> first = staffs("a,Kim Lee,a@u,1,,|b,Kim Lee,b@u,2,,");

    assertThat(staffs("a,Kim Lee,a@u,2,,|b,Kim Lee,b@u,1,,"))
        .isEqualTo(first)
        .doesNotHaveDuplicates();
  }

  @Test
  void emailInAFileNameMustMatchInFull() {
    table(row("Ann Lee", "ann@u.example", ""));
    download("A", List.of(DownloadEntry.of("from joann@u.example")));

    assertThat(people.submissions().authorPeople("A", "from joann@u.example")).doesNotContain(0);
  }

  @Test
  void twoRowsOfOneTableAreTwoPeople() {
    table(row("Jane Doe", "jd@u", "11"), row("Jane Doe", "jane@u", "12"));
    download("A", List.of(moodle("Jane Doe_11")));

    assertThat(people.openQuestions()).isEmpty();
    assertThat(people.submissions().authorPeople("A", "Jane Doe_11")).containsExactly(0);
  }

  @Test
  void largeCourseIsMatchedWithoutQuestions() {
    List<String> names = IntStream.range(0, 300).mapToObj(i -> "Jane Doe" + i).toList();
    table(names.stream().map(name -> row(name, name + "@u", "")).toArray(Student[]::new));
    download("A", names.stream().map(name -> moodle(name + "_9" + name.substring(8))).toList());
    download("B", names.stream().map(DownloadEntry::of).toList());

    assertThat(people.openQuestions()).isEmpty();
    assertThat(people.submissions().authorPeople("A", "Jane Doe299_9299")).containsExactly(299);
    assertThat(people.submissions().authorPeople("B", "Jane Doe299")).containsExactly(299);
  }

  @Test
  void submissionIsMatchedToItsStudentWhenTheRosterArrivesLater() {
    download("A", List.of(DownloadEntry.of("paxos-jdoe"), DownloadEntry.of("Lee, Kim")));

    List<Integer> known = table(row("Jane Doe", "jdoe@x", "7"), row("Kim Lee", "kl@x", "8"));

    assertThat(people.submissions().authorPeople("A", "paxos-jdoe")).containsExactly(known.get(0));
    assertThat(people.submissions().authorPeople("A", "Lee, Kim")).containsExactly(known.get(1));
  }

  @ParameterizedTest
  @CsvSource({
    "Jane Doe - PaxosPeer, 7",
    "paxos_DoeJane, 7",
    "PaxosPeer - doe-jane, 7",
    "jane, 0",
    "Jane Doering, 0"
  })
  void studentNameIsFoundInAFileName(String file, int letters) {
    assertThat(PersonName.countMatchedLetters(file, "Jane Doe")).isEqualTo(letters);
  }

  @ParameterizedTest
  @CsvSource({
    "Jörg Müller, muellerjoerg",
    "Jörg Müller, 'Muller, Jorg'",
    "José Núñez, Jose Nunez",
    "Mary-Ann Smith, 'Smith, Mary Ann'"
  })
  void namesMatchRegardlessOfAccentsAndWordOrder(String name, String other) {
    assertThat(PersonName.areAlike(name, other)).isTrue();
    assertThat(PersonName.areAlike(other, name)).isTrue();
    assertThat(PersonName.areAlike(name, "Jane Doe")).isFalse();
  }
}
