package paxoslab.course.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import paxoslab.course.CourseException;
import paxoslab.course.people.PersonGrouping.Question;

class PeopleFileTest {
  @TempDir Path folder;

  private final List<Question> questions = new ArrayList<>(List.of(new Question(0, 1, null)));

  private void answerYes(String number) throws IOException {
    Files.writeString(
        folder.resolve(PeopleFile.NAME),
        "student,may be,same person,question\nAda,Ada L,yes," + number + "\n");
    PeopleFile.read(folder.resolve(PeopleFile.NAME), questions);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1", "01", "1.0"})
  void numberMayBeFormattedByASpreadsheet(String number) throws IOException {
    answerYes(number);

    assertThat(questions).containsExactly(new Question(0, 1, true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "00", "2", "x"})
  void unknownQuestionIsRejectedWithItsLine(String number) {
    assertThatThrownBy(() -> answerYes(number))
        .isInstanceOf(CourseException.class)
        .hasMessageContaining(PeopleFile.NAME + ":2");
  }
}
