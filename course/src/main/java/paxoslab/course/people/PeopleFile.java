package paxoslab.course.people;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.CsvTable;
import paxoslab.course.RosterTable;
import paxoslab.course.people.PersonGrouping.Question;
import paxoslab.util.files.WholeFile;

/**
 * Reads and writes {@code people.csv}, in which the staff answer whether two entries are the same
 * person. Each question is a row. Answers stay in the file and can be changed.
 */
final class PeopleFile {
  static final String NAME = "people.csv";

  private static final String ANSWER_COLUMN = "same person";
  private static final String NUMBER_COLUMN = "question";
  private static final List<String> COLUMNS =
      List.of("student", "may be", ANSWER_COLUMN, NUMBER_COLUMN);

  private static final Map<String, Boolean> ANSWERS =
      Map.of("yes", true, "y", true, "ja", true, "no", false, "n", false, "nein", false);

  private PeopleFile() {}

  /** Updates the questions with the file's answers; does nothing if there is no file. */
  static void read(Path file, List<Question> questions) throws IOException {
    if (!Files.isRegularFile(file)) {
      return;
    }
    RosterTable table =
        RosterTable.readHandEdited(file, name -> COLUMNS.contains(normalize(name)))
            .withHeader(PeopleFile::normalize);
    if (!table.header().containsAll(List.of(ANSWER_COLUMN, NUMBER_COLUMN))) {
      throw new CourseException(file + ": the columns must be " + String.join(", ", COLUMNS));
    }
    for (RosterTable.Row row : table.rows()) {
      String location = table.location(row) + ": ";
      String answer = normalize(table.cell(row, ANSWER_COLUMN));
      String number = table.cell(row, NUMBER_COLUMN).replaceFirst("[.,]0+$", "");
      if (!answer.isEmpty() && !ANSWERS.containsKey(answer)) {
        throw new CourseException(location + "'" + answer + "' is not an answer; write yes or no");
      } else if (!number.matches("\\d{1,6}")
          || Integer.parseInt(number) > questions.size()
          || Integer.parseInt(number) == 0) {
        throw new CourseException(
            location + "there is no question " + number + "; delete the row, and run this again");
      }
      int index = Integer.parseInt(number) - 1;
      Question question = questions.get(index);
      questions.set(index, new Question(question.first(), question.second(), ANSWERS.get(answer)));
    }
  }

  private static String normalize(String cell) {
    return cell.strip().toLowerCase(Locale.ROOT);
  }

  /**
   * Writes the file if there are questions or it already exists.
   *
   * @param open the unanswered questions that still matter
   */
  static void write(Path folder, CoursePeople people, List<Question> open) throws IOException {
    CsvTable table = new CsvTable().row(COLUMNS);
    boolean hasRows = false;
    for (int i = 0; i < people.questions.size(); i++) {
      Question question = people.questions.get(i);
      if (question.isSame() != null || open.contains(question)) {
        hasRows = true;
        List<String> names = people.describe(question);
        table.row(
            List.of(
                names.get(0), names.get(1), answerText(question.isSame()), String.valueOf(i + 1)));
      }
    }
    if (hasRows || Files.exists(folder.resolve(NAME))) {
      WholeFile.writeDurably(folder.resolve(NAME), table.bytesForExcel());
    }
  }

  private static String answerText(@Nullable Boolean isSame) {
    if (isSame == null) {
      return "";
    }
    return isSame ? "yes" : "no";
  }
}
