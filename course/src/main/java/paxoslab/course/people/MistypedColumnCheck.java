package paxoslab.course.people;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DateColumn;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterTable;

/**
 * Rejects a table of dates whose column has an unknown name, such as {@code deadline}. It would
 * count as a class list, and replace the class with the few students whom it concerns. Real class
 * lists have unknown columns too, so the check also looks at whom the table leaves out.
 */
public final class MistypedColumnCheck {
  /** A platform's list of one section has more, and may have dates among them. */
  private static final int MAX_UNKNOWN_COLUMNS_WITH_FILES = 2;

  private MistypedColumnCheck() {}

  /**
   * Throws a {@link CourseException} if the roster looks like such a table.
   *
   * @param isAlone true if it comes without submissions
   */
  public static void check(RosterFile roster, CoursePeople people, boolean isAlone)
      throws IOException {
    Path file = roster.file();
    List<String> unknown = roster.unusedColumns();
    Set<RosterColumn> columns = roster.givenColumns();
    boolean listsTeams = columns.size() > 1 && roster.listsTeams();
    if (unknown.isEmpty() || roster.mayBePartial() || listsTeams) {
      return;
    }
    Set<Integer> leftOut = people.peopleOnClassList();
    int classSize = leftOut.size();
    roster.rows().forEach(row -> leftOut.remove(people.findPerson(row.student())));
    boolean hasDates = unknown.size() <= MAX_UNKNOWN_COLUMNS_WITH_FILES && hasDates(file, unknown);
    boolean keepsFew = leftOut.size() < classSize && 2 * leftOut.size() >= classSize;
    boolean hasOnlyDates = hasDates && columns.size() == 1;
    if (!leftOut.isEmpty() && (hasOnlyDates || (keepsFew && (isAlone || hasDates)))) {
      throw new CourseException(
          ("%s: the column \"%s\" is unknown, so this table would remove %d of %d students from the"
                  + " class list; call it due, submitted or late_days, or delete it if this is the new class list")
              .formatted(file, unknown.get(0), leftOut.size(), classSize));
    }
  }

  private static boolean hasDates(Path file, List<String> columns) throws IOException {
    RosterTable table = Roster.readTable(file);
    return table.rows().stream()
        .flatMap(row -> columns.stream().map(column -> table.cell(row, column)))
        .anyMatch(cell -> DateColumn.parseTime(cell, CourseZone.MACHINE_DEFAULT).isPresent());
  }
}
