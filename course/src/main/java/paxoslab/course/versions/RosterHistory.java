package paxoslab.course.versions;

import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GivenTables;
import paxoslab.course.people.GivenTables.Novelty;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.RosterFile;
import paxoslab.util.TextDecoder;

/**
 * Says which of a roster's statements about one lab its file has made before. Asking records the
 * statement, so a row that was of no use yet stays new.
 */
final class RosterHistory {
  private final GivenTables.Reading reading;

  /** Each row as it was written. What its names mean can change during the term. */
  private final Map<Student, RosterEntry> written = new IdentityHashMap<>();

  /** The mentions of the rows whose team is the same as before. */
  private final Set<Integer> inRepeatedTeam = new HashSet<>();

  private final boolean isRepeatedTable;

  /** The answers about the rows so far. */
  private final Set<Novelty> answers = EnumSet.noneOf(Novelty.class);

  /** Takes a roster as it was read, and after {@link RowNames} has resolved its names. */
  RosterHistory(
      RosterFile asWritten, RosterFile resolved, GivenTables.Reading reading, CoursePeople people)
      throws IOException {
    this.reading = reading;
    Map<List<Object>, Set<String>> teams = new HashMap<>();
    for (RosterEntry row : asWritten.rows()) {
      teams.computeIfAbsent(teamOf(row), _ -> new TreeSet<>()).add(subjectOf(row));
    }
    Iterator<Integer> mentions = people.addTable(resolved).iterator();
    for (int i = 0; i < resolved.rows().size(); i++) {
      RosterEntry row = asWritten.rows().get(i);
      written.put(resolved.rows().get(i).student(), row);
      if (!resolved.isAboutTeam(resolved.rows().get(i))) {
        int mention = mentions.next();
        if (asWritten.listsTeams()
            && recordCell("team of " + subjectOf(row), teamOf(row) + " " + teams.get(teamOf(row)))
                == Novelty.REPEATED) {
          inRepeatedTeam.add(mention);
        }
      }
    }
    isRepeatedTable = recordTable(asWritten, reading) == Novelty.REPEATED;
  }

  /** Records a file as a whole. */
  static Novelty recordTable(RosterFile roster, GivenTables.Reading reading) throws IOException {
    return reading.record("table", TextDecoder.read(roster.file()));
  }

  private Novelty recordCell(String subject, String value) {
    Novelty novelty = reading.record(subject, value);
    answers.add(novelty);
    return novelty;
  }

  private static List<Object> teamOf(RosterEntry row) {
    return List.of(row.student().submission(), row.groups());
  }

  private static String subjectOf(RosterEntry entry) {
    Student row = entry.student();
    return String.join(
        "\n", row.submission(), row.name(), row.email(), row.id(), row.sisId(), row.login());
  }

  boolean isRepeatedTable() {
    return isRepeatedTable;
  }

  boolean isRepeatedTeam(List<Integer> mentions) {
    return inRepeatedTeam.containsAll(mentions);
  }

  /** True if everything that was asked about had been stated before. */
  boolean isRepetition() {
    return answers.equals(Set.of(Novelty.REPEATED));
  }

  Novelty ofTimes(List<Student> rows) {
    return of(rows, "time", Student::submitted);
  }

  Novelty ofDeadlines(List<Student> rows) {
    return of(rows, "deadline", Student::due);
  }

  Novelty ofFreeDays(List<Student> rows) {
    return of(rows, "free days", Student::lateDays);
  }

  /** The newest of the rows' cells decides. An empty cell is a statement too. */
  private Novelty of(List<Student> rows, String column, Function<Student, @Nullable Object> cell) {
    Novelty newest = Novelty.REPEATED;
    for (Student row : rows) {
      String subject = column + " of " + subjectOf(Objects.requireNonNull(written.get(row)));
      Novelty novelty = recordCell(subject, String.valueOf(cell.apply(row)));
      newest = novelty.compareTo(newest) > 0 ? novelty : newest;
    }
    return newest;
  }
}
