package paxoslab.course.versions;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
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
  private final LabDelivery context;
  private final String lab;

  /** The index of a mention of the student in {@link CoursePeople}. */
  private final int mention;

  /** The roster; null if there is none, or it has no row for the student in this lab. */
  private final @Nullable RosterFile roster;

  private final String table;

  DeadlineRecorder(LabDelivery context, int mention) {
    this.context = context;
    this.lab = context.lab;
    this.mention = mention;
    this.table = context.table;
    this.roster =
        context.rows.containsKey(context.facts.people.personOf(mention)) ? context.roster : null;
  }

  /** Records a row that is known to be about this lab. */
  void recordForThisLab(RosterRow row) {
    if (context.isOtherLabsDeadline(row.due())) {
      noticeKept(ofStudent(context.facts.lab(lab).deadlines()));
    } else {
      replace(PersonalDeadline.statedIn(row, mention, table).orElse(null), earlier -> true);
    }
  }

  /** Adds a row's deadline again when its files count again, unless the staff have overruled it. */
  void restore(RosterRow row) {
    if (row.due() != null && !context.isOtherLabsDeadline(row.due())) {
      replace(PersonalDeadline.statedIn(row, mention, table).orElseThrow(), earlier -> false);
    }
  }

  /**
   * Removes the later labs' deadlines that these tables gave, which came with the wrong {@code
   * --lab}.
   */
  void withdrawThoseOfLaterLabs(Set<String> tables) {
    List<PersonalDeadline> deadlines = context.facts.lab(lab).deadlines();
    for (PersonalDeadline deadline : ofStudent(deadlines)) {
      if (tables.contains(deadline.table()) && context.extendsAnyLaterLab(deadline.due())) {
        deadlines.remove(deadline);
      }
    }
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
            : schedule.extendsLaterLab(due, version.labs, lab);
    if (context.isLabNamed) {
      recordForThisLab(row);
    } else if (isForLaterLab) {
      PersonalDeadline limited =
          PersonalDeadline.statedIn(row, mention, table)
              .map(stated -> stated.limitedTo(version))
              .orElse(null);
      replace(limited, earlier -> version.upload().equals(earlier.onlyFor()));
    } else if (due == null || !schedule.extendsEarlierLab(due, version.labs, lab)) {
      recordForThisLab(row);
    }
  }

  /**
   * Records a row of a later lab's roster, which concerns this lab only if its deadline is before
   * that lab's.
   */
  void recordWithLeftOverFiles(RosterRow row, SubmittedVersion version) {
    Instant due = row.due();
    Instant laterDue = context.facts.schedule.due(context.lastLab);
    if (!context.isRepeated
        && due != null
        && laterDue != null
        && (due.isBefore(laterDue) || lab.equals(context.lastLab))) {
      recordWithFiles(row, version);
    }
  }

  /**
   * Removes the deadlines that a row withdraws, and adds its own, unless the staff have overruled
   * that before.
   *
   * @param stated the row's deadline; null if it has none
   * @param isAffected selects the earlier deadlines that the row may withdraw
   */
  private void replace(@Nullable PersonalDeadline stated, Predicate<PersonalDeadline> isAffected) {
    LabFacts facts = context.facts.lab(lab);
    List<PersonalDeadline> standing = ofStudent(facts.deadlines());
    List<PersonalDeadline> overruled = ofStudent(facts.overruled());
    if (stated != null && !(context.isRosterOnly() && stated.isFromStaff())) {
      if (standing.contains(stated)) {
        return;
      }
      if (overruled.stream().anyMatch(earlier -> Objects.equals(earlier.due(), stated.due()))) {
        noticeKept(standing);
        return;
      }
    }
    for (PersonalDeadline earlier : standing) {
      if (isAffected.test(earlier) && isWithdrawn(earlier, stated)) {
        facts.deadlines().remove(earlier);
        if (earlier.due() != null
            && !isFromThisTable(earlier)
            && (stated == null || !earlier.due().equals(stated.due()))) {
          facts.overruled().add(earlier);
        }
      } else if (isAffected.test(earlier) && mayMeanToShorten(earlier, stated)) {
        noticeKept(standing);
      }
    }
    if (stated != null) {
      facts.deadlines().add(stated);
    } else if (!overruled.isEmpty()
        && ofStudent(facts.deadlines()).stream().noneMatch(PersonalDeadline::isFromStaff)) {
      // Without a date from the staff, the platform's extensions apply again.
      for (PersonalDeadline earlier : overruled) {
        if (!earlier.isFromStaff()) {
          facts.overruled().remove(earlier);
          facts.deadlines().add(earlier);
        }
      }
    }
  }

  /**
   * True if the row gives less time than a deadline whose table is unknown, and so may be this one.
   */
  private boolean mayMeanToShorten(PersonalDeadline earlier, @Nullable PersonalDeadline stated) {
    return earlier.table() == null
        && earlier.isFromStaff()
        && roster != null
        && context.hasColumn(RosterColumn.DUE)
        && (stated == null || stated.isBefore(earlier));
  }

  private List<PersonalDeadline> ofStudent(Collection<PersonalDeadline> deadlines) {
    CoursePeople people = context.facts.people;
    int person = people.personOf(mention);
    return deadlines.stream()
        .filter(deadline -> people.personOf(deadline.student()) == person)
        .toList();
  }

  private void noticeKept(List<PersonalDeadline> standing) {
    CoursePeople people = context.facts.people;
    String due =
        PersonalDeadline.latest(standing.stream())
            .map(PersonalDeadline::due)
            .map(context.zone()::format)
            .orElse("the lab's deadline");
    context.notice(
        RecordingNotice.Kind.DEADLINE_KEPT,
        people.student(people.personOf(mention)).nameWithIdentifier(),
        due);
  }

  /**
   * Earlier releases didn't record a deadline's table. It is the roster, unless the student was
   * also in a table of exceptions.
   */
  private boolean isFromThisTable(PersonalDeadline deadline) {
    if (deadline.table() != null) {
      return table.equals(deadline.table());
    }
    return roster != null
        && roster.isFromMoodle() != deadline.isFromStaff()
        && !context.facts.people.isInShortTable(mention, roster);
  }

  private boolean isWithdrawn(PersonalDeadline earlier, @Nullable PersonalDeadline stated) {
    if (earlier.due() == null) {
      // Any new date replaces an unreadable one. Moodle's worksheet has all of a student's dates,
      // so a row without a date there does too.
      return stated != null || (roster != null && roster.isFromMoodle());
    }
    boolean isSameTable = roster != null && isFromThisTable(earlier);
    if (stated == null) {
      boolean staffLeftCellEmpty =
          roster != null && roster.givenColumns().contains(RosterColumn.DUE);
      return staffLeftCellEmpty && earlier.isFromStaff() && (isSameTable || context.isRosterOnly());
    }
    // A date from the staff replaces a platform's extension. In a roster that comes without files,
    // it replaces any date.
    return isSameTable
        || (stated.isFromStaff() && (context.isRosterOnly() || !earlier.isFromStaff()));
  }
}
