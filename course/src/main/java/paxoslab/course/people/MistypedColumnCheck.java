package paxoslab.course.people;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import paxoslab.course.CourseException;
import paxoslab.course.RosterColumn;

/**
 * Rejects a correction whose column has an unknown name, such as {@code free days}. It would count
 * as a class list, and replace the class with the few students whom it concerns. Real class lists
 * have unknown columns too, so the check also looks at whom the table leaves out.
 */
public final class MistypedColumnCheck {

  private MistypedColumnCheck() {}

  /** Throws a {@link CourseException} if a roster that comes without files looks like one. */
  public static void check(RosterFile roster, CoursePeople people) {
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
    if (leftOut.size() < classSize && 2 * leftOut.size() >= classSize) {
      throw new CourseException(
          ("%s: the column \"%s\" is unknown, so this table would remove %d of %d students from the"
                  + " class list; call it due, submitted or late_days, or delete it if this is the new class list")
              .formatted(file, unknown.getFirst(), leftOut.size(), classSize));
    }
  }
}
