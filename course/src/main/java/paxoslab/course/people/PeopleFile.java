package paxoslab.course.people;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
  static void read(Path folder, List<Question> questions) throws IOException {
    Path file = folder.resolve(NAME);
    if (!Files.isRegularFile(file)) {
      return;
    }
    RosterTable table = RosterTable.readHandEdited(file, name -> COLUMNS.contains(normalize(name)));
    List<String> header = table.header().stream().map(PeopleFile::normalize).toList();
    if (!header.containsAll(List.of(ANSWER_COLUMN, NUMBER_COLUMN))) {
      throw new CourseException(file + ": the columns must be " + String.join(", ", COLUMNS));
    }
    for (RosterTable.Row row : table.rows()) {
      String location = file + ":" + row.line() + ": ";
      String answer = normalize(row.cells().get(header.indexOf(ANSWER_COLUMN)));
      String number =
          row.cells().get(header.indexOf(NUMBER_COLUMN)).strip().replaceFirst("[.,]0+$", "");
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
  static void write(Path folder, CoursePeople people, List<Question> questions, List<Question> open)
      throws IOException {
    CsvTable table = new CsvTable().row(COLUMNS);
    List<String> writtenNumbers = new ArrayList<>();
    for (int i = 0; i < questions.size(); i++) {
      Question question = questions.get(i);
      if (question.isSame() != null || open.contains(question)) {
        String number = String.valueOf(i + 1);
        writtenNumbers.add(number);
        List<String> names = people.describe(question);
        table.row(List.of(names.get(0), names.get(1), answerText(question.isSame()), number));
      }
    }
    if (!writtenNumbers.isEmpty() || Files.exists(folder.resolve(NAME))) {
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
