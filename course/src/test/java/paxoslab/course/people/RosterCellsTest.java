package paxoslab.course.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.CourseZone;

/** Each cell of a roster is read under its own header. */
class RosterCellsTest {
  @TempDir private Path folder;

  private Path file(String text) throws IOException {
    return Files.writeString(folder.resolve("roster.csv"), text);
  }

  private RosterEntry first(String text) throws IOException {
    return RosterFile.read(file(text), List.of(), CourseZone.MACHINE_DEFAULT).rows().getFirst();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Lee,Ann,ann@x,B", "Lee, Ann,ann@x,", "Lee,Ann,ann@x,\nBob,bob@x,"})
  void shiftedRowIsRejected(String rows) {
    assertThatThrownBy(() -> first("name,email,section\n" + rows))
        .hasMessageContaining("roster.csv:2: 4 cells for 3 columns");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name,email\nAnn,ann@x,\nBob,bob@x,",
        "name,email,\nAnn,ann@x,remark\nBob,bob@x,",
        "name,email,section\nAnn,ann@x"
      })
  void trailingSeparatorsUnnamedColumnsAndShortRowsAreAccepted(String text) throws IOException {
    assertThat(first(text).student().email()).isEqualTo("ann@x");
  }

  @Test
  void columnsAreRecognizedByHeaderBeforeContent() throws IOException {
    String text =
        """
        Identifier,Tutor,Full name,Email address,Room,Group,Grade,Maximum grade,Bonus,Week,Remark
        Participant 7,ray@x,Mei @ May,mei@x,Red,Blue,,30.00,1,4,
        """;

    assertThat(first(text).student().name()).isEqualTo("Mei @ May");
    assertThat(first(text).student().email()).isEqualTo("mei@x");
    assertThat(first(text).groups()).containsExactly("Blue");
    assertThat(Worksheet.read(file(text)).orElseThrow().gradeColumnName()).isEqualTo("Grade");
  }

  @Test
  void nameIsNotReadAsAnEmailUnderUnknownHeaders() throws IOException {
    String text =
        """
        Pengecam,Nama penuh,Alamat emel,Status,Gred,Gred maksimum,Boleh diubah
        Peserta 7,Mei@May,mei@x,Dihantar,,30.00,Ya
        """;

    assertThat(first(text).student().email()).isEqualTo("mei@x");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name,id,sis_id\nAnn,17.0,501.0",
        "Student,ID,SIS User ID,Section\nAnn,17.0,501.0,S1"
      })
  void idThatWasSavedAsADecimalNumberStaysTheSameId(String text) throws IOException {
    assertThat(first(text).student().id()).isEqualTo("17");
    assertThat(first(text).student().sisId()).isEqualTo("501");
  }

  @Test
  void gradebookThatLostAColumnIsRejectedWithItsName() {
    assertThatThrownBy(() -> first("Student,ID,Paxos (7)\nPoints Possible,,20\nAnn,17,"))
        .hasMessageContainingAll("Canvas", "Section");
  }

  @Test
  void codeFenceAroundATableIsIgnored() throws IOException {
    assertThat(Roster.readTable(file("```csv\nname,email\nAnn,ann@x\n```\n")).rows()).hasSize(1);
  }
}
