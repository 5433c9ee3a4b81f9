package paxoslab.course.versions;

import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterRow;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;

/**
 * Records the personal deadline that a roster row gives one student in one lab, and removes the
 * earlier deadlines that the row withdraws. A student can have several from different tables, of
 * which the latest applies.
 */
final class DeadlineRecorder {
  private final DeliveryRecorder context;
  private final String lab;

  /** The index of a mention of the student in {@link CoursePeople}. */
  private final int mention;

  /** The roster; null if there is none, or it has no row for the student in this lab. */
  private final @Nullable RosterFile roster;

  /** The roster's file name. A table with the same name replaces what the earlier one said. */
  private final @Nullable String table;

  DeadlineRecorder(DeliveryRecorder context, String lab, int mention, @Nullable RosterFile roster) {
    this.context = context;
    this.lab = lab;
    this.mention = mention;
    this.roster = roster;
    this.table = context.delivery.rosterName();
  }

  /** Records a row that is known to be about this lab. */
  void recordForThisLab(RosterRow row) {
    replace(PersonalDeadline.statedIn(row, mention, table).orElse(null), earlier -> true);
  }

  /**
   * Records a row that came with files, which may contain several labs. A deadline that is meant
   * for an earlier lab is ignored, and one for a later lab is limited to these files.
   */
  void recordWithFiles(RosterRow row, SubmittedVersion version) {
    LabSchedule schedule = context.facts.schedule;
    Instant due = row.due();
    boolean isForLaterLab =
        due == null
            ? !schedule.mayBeFor(version, lab)
            : schedule.extendsLaterLab(due, version, lab);
    if (context.namedLab != null) {
      recordForThisLab(row);
    } else if (isForLaterLab) {
      PersonalDeadline limited =
          PersonalDeadline.statedIn(row, mention, table)
              .map(stated -> stated.limitedTo(version.files))
              .orElse(null);
      replace(limited, earlier -> version.files.digest().equals(earlier.onlyFor()));
    } else if (due == null || !schedule.extendsEarlierLab(due, version, lab)) {
      recordForThisLab(row);
    }
  }

  /**
   * Removes the deadlines that a row withdraws, and adds its own.
   *
   * @param stated the row's deadline; null if it has none
   * @param isAffected selects the earlier deadlines that the row may withdraw
   */
  private void replace(@Nullable PersonalDeadline stated, Predicate<PersonalDeadline> isAffected) {
    CoursePeople people = context.facts.people;
    List<PersonalDeadline> deadlines = context.facts.lab(lab).deadlines();
    int person = people.personOf(mention);
    deadlines.removeIf(
        earlier ->
            people.personOf(earlier.student()) == person
                && isAffected.test(earlier)
                && isWithdrawn(earlier, stated));
    if (stated != null) {
      deadlines.add(stated);
    }
  }

  private boolean isWithdrawn(PersonalDeadline earlier, @Nullable PersonalDeadline stated) {
    if (earlier.due() == null) {
      // Any new date replaces an unreadable one. Moodle's worksheet has all of a student's dates,
      // so a row without a date there does too.
      return stated != null || (roster != null && roster.isFromMoodle());
    }
    boolean isSameTable = table != null && table.equals(earlier.table());
    if (stated == null) {
      boolean staffLeftCellEmpty =
          roster != null && roster.givenColumns().contains(RosterColumn.DUE);
      return staffLeftCellEmpty && earlier.isFromStaff() && (isSameTable || context.isCorrection());
    }
    // A date from the staff replaces a platform's extension. In a roster that comes without files,
    // it replaces any date.
    return isSameTable
        || (stated.isFromStaff() && (context.isCorrection() || !earlier.isFromStaff()));
  }
}
