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
import paxoslab.course.people.SamePerson.Question;
import paxoslab.trace.files.WholeFile;

/**
 * Reads and writes {@code people.csv}, in which the staff answer whether two entries are the same
 * person. Each question is a row. Answers stay in the file and can be changed.
 */
final class PeopleFile {
  static final String NAME = "people.csv";

  private static final List<String> COLUMNS =
      List.of("student", "may be", "same person", "question");

  private static final Map<String, Boolean> ANSWERS =
      Map.of("yes", true, "y", true, "ja", true, "no", false, "n", false, "nein", false);

  private PeopleFile() {}

  /** Updates the questions with the file's answers; does nothing if there is no file. */
  static void read(Path folder, List<Question> questions) throws IOException {
    Path file = folder.resolve(NAME);
    if (!Files.isRegularFile(file)) {
      return;
    }
    RosterTable table = RosterTable.readTyped(file, name -> COLUMNS.contains(plain(name)));
    List<String> header = table.header().stream().map(PeopleFile::plain).toList();
    if (!header.containsAll(COLUMNS.subList(2, 4))) {
      throw new CourseException(file + ": the columns must be " + String.join(", ", COLUMNS));
    }
    for (RosterTable.Row row : table.rows()) {
      String place = file + ":" + row.line() + ": ";
      String answer = plain(row.cells().get(header.indexOf(COLUMNS.get(2))));
      String number =
          row.cells().get(header.indexOf(COLUMNS.get(3))).strip().replaceFirst("[.,]0+$", "");
      if (!answer.isEmpty() && !ANSWERS.containsKey(answer)) {
        throw new CourseException(place + "'" + answer + "' is not an answer; write yes or no");
      } else if (!number.matches("\\d{1,6}")
          || Integer.parseInt(number) > questions.size()
          || Integer.parseInt(number) == 0) {
        throw new CourseException(
            place + "there is no question " + number + "; delete the row, and run this again");
      }
      int at = Integer.parseInt(number) - 1;
      Question asked = questions.get(at);
      questions.set(at, new Question(asked.one(), asked.other(), ANSWERS.get(answer)));
    }
  }

  private static String plain(String cell) {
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
    List<String> rows = new ArrayList<>();
    for (int i = 0; i < questions.size(); i++) {
      Question one = questions.get(i);
      if (one.isSame() != null || open.contains(one)) {
        String number = String.valueOf(i + 1);
        rows.add(number);
        List<String> both = people.describe(one);
        table.row(List.of(both.get(0), both.get(1), answer(one.isSame()), number));
      }
    }
    if (!rows.isEmpty() || Files.exists(folder.resolve(NAME))) {
      WholeFile.writeSafely(folder.resolve(NAME), table.forExcel());
    }
  }

  private static String answer(@Nullable Boolean isSame) {
    if (isSame == null) {
      return "";
    }
    return isSame ? "yes" : "no";
  }
}
