package paxoslab.course.versions;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.versions.SubmittedVersion.Acceptance;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * Records what a delivery says about one student in one lab: a version, its time, and a personal
 * deadline.
 */
final class StudentRecorder {
  private static final Student NO_DATES = Student.of("");

  private final DeliveryRecorder context;
  private final CoursePeople people;
  private final LabSchedule schedule;
  private final String lab;

  /** The student's line in the list of people. */
  private final int line;

  /** The student's versions of this lab, in the order of their arrival. */
  private final List<SubmittedVersion> versions;

  /** The student's rows in the roster, at most one for each submission. */
  private final List<Student> rows;

  /** The roster's file name. A table with the same name replaces what the earlier one said. */
  private final @Nullable String table;

  StudentRecorder(
      DeliveryRecorder context,
      String lab,
      int line,
      List<SubmittedVersion> versions,
      List<Student> rows) {
    this.context = context;
    this.people = context.facts.people;
    this.schedule = context.facts.schedule;
    this.lab = lab;
    this.line = line;
    this.versions = versions;
    this.rows = rows;
    this.table = context.delivery.rosterName();
  }

  /**
   * Finds or adds the version of a submission, whose authors the download lists in {@code entries}.
   */
  SubmittedVersion recordSubmission(InspectedSubmission submission, List<Student> entries) {
    Student entry = bestMatch(entries, submission.name());
    Student row = bestMatch(rows, submission.name());
    SubmissionTime stated =
        time(row).isFromStaff()
            ? time(entry).correctedTo(time(row))
            : time(row).orElse(time(entry));
    SubmissionId damaged = new SubmissionId(submission.name(), ResultImporter.UNKNOWN_DIGEST);
    versionsOf(damaged).forEach(version -> version.files = submission.id());

    SubmittedVersion version;
    if (versionsOf(submission.id()).isEmpty()) {
      Student waiting =
          bestMatch(people.pending.of(people.personAt(line), entries), submission.name());
      row = row.dated(waiting, Set.of());
      SubmissionTime repaired =
          isRepair(submission, entry)
              ? timeOfLastUpload(submission.name())
              : SubmissionTime.UNKNOWN;
      version = add(submission.id(), stated.orElse(repaired).orElse(time(waiting)));
    } else {
      version = recordKnownFiles(submission, entry, stated);
    }
    version.labs.addAll(submission.labs().keySet());
    version.sources = submission.labs().getOrDefault(lab, List.of());
    version.state = State.ACTIVE;
    String replyTo = row.replyTo().isEmpty() ? entry.replyTo() : row.replyTo();
    for (SubmittedVersion sameFiles : versionsOf(submission.id())) {
      sameFiles.replyTo = replyTo.isEmpty() ? sameFiles.replyTo : replyTo;
    }
    recordFreeDays(row, List.of(version));
    recordDeadlineWithFiles(row, version);
    recordStaffChoice(version);
    return version;
  }

  /** A platform's submission is an archive, unless the staff have unpacked and repaired it. */
  private static boolean isRepair(InspectedSubmission submission, Student entry) {
    return submission.isFolder() && !entry.equals(Student.of(submission.name()));
  }

  private SubmissionTime timeOfLastUpload(String name) {
    return newest(version -> version.files.name().equals(name))
        .map(version -> version.time)
        .orElse(SubmissionTime.UNKNOWN);
  }

  private SubmittedVersion add(SubmissionId files, SubmissionTime time) {
    SubmittedVersion added = new SubmittedVersion(files, line, context.delivery.firstSeen());
    added.time = time;
    for (SubmittedVersion earlier : versions) {
      earlier.time = earlier.time.withoutTimeOf(time);
      if (earlier.hasSameBytes(added) && earlier.resultName != null) {
        added.resultName = earlier.resultName;
      }
    }
    versions.add(added);
    context.facts.lab(lab).versions().add(added);
    return added;
  }

  /**
   * A time that comes with known files repeats, supplies or corrects theirs, or shows that they
   * were uploaded again.
   */
  private SubmittedVersion recordKnownFiles(
      InspectedSubmission submission, Student entry, SubmissionTime stated) {
    List<SubmittedVersion> sameFiles = versionsOf(submission.id());
    SubmittedVersion version =
        sameFiles.stream()
            .filter(known -> known.time.matches(stated))
            .findFirst()
            .orElse(sameFiles.get(0));
    boolean isSameTable = isThisTable(version.time.table());
    boolean mayCorrect = context.namedLab != null || isRegraded(version) || entry.isFromMoodle();

    if (hasColumn(RosterColumn.SUBMITTED) && !stated.isFromStaff() && isSameTable) {
      version.time = version.time.withoutStaffTime();
    }
    if (!version.time.isKnown()) {
      version.time = stated.orElse(version.time);
    } else if (version.time.matches(stated)) {
      if (stated.isFromStaff() && (stated.corrected() != null || isSameTable)) {
        version.time = version.time.correctedTo(stated);
      }
    } else if (stated.isKnown() && !isTimeOfOtherFiles(stated, version, versions)) {
      if (stated.isFromStaff() && mayCorrect) {
        correctTime(version, stated);
      } else if (isReadInAnotherZone(version.time, stated)
          || (hasOutdatedTime(version) && !isRepair(submission, entry))) {
        version.time = stated;
      } else {
        return add(submission.id(), stated);
      }
    }
    return version;
  }

  private static boolean isReadInAnotherZone(SubmissionTime saved, SubmissionTime stated) {
    return !saved.isFromStaff()
        && !stated.isFromStaff()
        && !Objects.equals(saved.platformZone(), stated.platformZone());
  }

  /** True if it came with an outdated roster, which still had the time of an earlier version. */
  private boolean hasOutdatedTime(SubmittedVersion version) {
    return isTimeOfOtherFiles(
        version.time, version, versions.subList(0, versions.indexOf(version)));
  }

  private static boolean isTimeOfOtherFiles(
      SubmissionTime time, SubmittedVersion version, List<SubmittedVersion> candidates) {
    return candidates.stream()
        .anyMatch(
            other ->
                !other.hasSameBytes(version)
                    && time.isKnown()
                    && Objects.equals(time.value(), other.time.original()));
  }

  /**
   * Also corrects the original of a repair, which shares its time, so that both keep their order.
   */
  private void correctTime(SubmittedVersion version, SubmissionTime staffTime) {
    SubmissionTime wrong = version.time;
    Instant right = staffTime.value();
    boolean isEarlier = right != null && right.isBefore(version.timeOrFirstSeen());
    for (SubmittedVersion other : versions) {
      if (other.hasSameBytes(version) || (isEarlier && other.time.matches(wrong))) {
        other.time = other.time.correctedTo(staffTime);
      }
    }
  }

  /**
   * Records {@code --regrade} and {@code --lab}, which prefer a version to the newer ones that are
   * known.
   */
  private void recordStaffChoice(SubmittedVersion version) {
    boolean isChosen = false;
    if (context.namedLab != null && !schedule.isSingleLab()) {
      version.acceptance = Acceptance.FOR_THIS_LAB;
      isChosen = true;
    } else if (isRegraded(version)) {
      version.acceptance =
          version.acceptance == Acceptance.NONE ? Acceptance.REGRADED : version.acceptance;
      isChosen =
          schedule.isLastAndNoDraft(version, lab)
              && schedule
                  .earlierLabsIn(version, lab)
                  .noneMatch(earlier -> isFirstIn(earlier, version));
    }
    List<SubmittedVersion> sorted = schedule.oldestFirst(versions, lab);
    for (SubmittedVersion newer : sorted.subList(sorted.indexOf(version) + 1, sorted.size())) {
      boolean isRival =
          !newer.files.name().equals(version.files.name())
              && context.downloadEntries.containsKey(newer.files.name());
      if (newer.isActive() && !isRival && (isChosen || isOrderUnknown(version, newer))) {
        newer.state = State.SET_ASIDE;
      }
    }
  }

  /**
   * True if the times can't tell which version is newer, so the files that were given last count.
   */
  private boolean isOrderUnknown(SubmittedVersion given, SubmittedVersion other) {
    if (given.time.isKnown() && other.time.isKnown()) {
      return given.time.matches(other.time) && versionsOf(given.files).size() == 1;
    }
    return schedule.isSingleLab();
  }

  private boolean isFirstIn(String otherLab, SubmittedVersion version) {
    List<SubmittedVersion> others =
        context
            .facts
            .lab(otherLab)
            .versionsByPerson(people)
            .getOrDefault(people.personAt(line), List.of());
    return schedule.oldestFirst(others, otherLab).stream()
        .filter(SubmittedVersion::isActive)
        .limit(1)
        .anyMatch(version::hasSameBytes);
  }

  private boolean isRegraded(SubmittedVersion version) {
    return context.delivery.regraded().contains(version.files.name());
  }

  /** Records the row of a student who has no submission in this delivery. The lab must be named. */
  void recordDatesWithoutFiles() {
    Optional<SubmittedVersion> counting =
        newest(SubmittedVersion::wasCounting).or(() -> newest(SubmittedVersion::isActive));
    Student row = bestMatch(rows, counting.map(version -> version.files.name()).orElse(""));
    replaceDeadline(PersonalDeadline.statedIn(row, line, table).orElse(null));
    if (counting.isEmpty() || !(context.isCorrection() || schedule.isSingleLab())) {
      return;
    }
    recordFreeDays(row, versions);
    SubmittedVersion version = counting.get();
    SubmissionTime stated = time(row);
    if (isTimeOfOtherFiles(stated, version, versions)) {
      return;
    }
    if (stated.isFromStaff()) {
      correctTime(version, stated);
    } else if (hasColumn(RosterColumn.SUBMITTED) && isThisTable(version.time.table())) {
      version.time = version.time.withoutStaffTime();
    } else if (!version.time.matches(stated)) {
      // A worksheet has the time of the latest upload, which may not be here. So it only fills a
      // gap.
      SubmittedVersion latest =
          newest(other -> other.files.name().equals(version.files.name())).orElse(version);
      latest.time = latest.time.isKnown() ? latest.time : stated.orElse(latest.time);
    }
  }

  private void recordFreeDays(Student row, List<SubmittedVersion> affected) {
    if (row.lateDays() != null || hasColumn(RosterColumn.LATE_DAYS)) {
      affected.forEach(version -> version.freeDays = row.lateDays());
    }
  }

  /** Gives a row's deadline to this lab, unless it is meant for another lab in the same files. */
  private void recordDeadlineWithFiles(Student row, SubmittedVersion version) {
    PersonalDeadline stated = PersonalDeadline.statedIn(row, line, table).orElse(null);
    Instant due = row.due();
    boolean isForLaterLab =
        due == null
            ? !schedule.mayBeFor(version, lab)
            : schedule.extendsLaterLab(due, version, lab);
    if (context.namedLab != null) {
      replaceDeadline(stated);
    } else if (isForLaterLab) {
      replaceDeadline(
          stated == null ? null : stated.limitedTo(version.files),
          earlier -> version.files.digest().equals(earlier.onlyFor()));
    } else if (due == null || !schedule.extendsEarlierLab(due, version, lab)) {
      replaceDeadline(stated);
    }
  }

  private void replaceDeadline(@Nullable PersonalDeadline stated) {
    replaceDeadline(stated, earlier -> true);
  }

  /** Adds the row's deadline, if it has one, and removes those that the row withdraws. */
  private void replaceDeadline(
      @Nullable PersonalDeadline stated, Predicate<PersonalDeadline> isAffected) {
    List<PersonalDeadline> deadlines = context.facts.lab(lab).deadlines();
    int person = people.personAt(line);
    deadlines.removeIf(
        earlier ->
            people.personAt(earlier.student()) == person
                && isAffected.test(earlier)
                && isWithdrawn(earlier, stated));
    if (stated != null) {
      deadlines.add(stated);
    }
  }

  private boolean isWithdrawn(PersonalDeadline earlier, @Nullable PersonalDeadline stated) {
    boolean isSameTable = isThisTable(earlier.table());
    if (earlier.due() == null) {
      // The date was unreadable. A worksheet has all of a student's dates, so its silence counts
      // too.
      return stated != null
          || (!rows.isEmpty() && context.roster != null && context.roster.isMoodles());
    } else if (stated == null) {
      return hasColumn(RosterColumn.DUE)
          && earlier.isFromStaff()
          && (isSameTable || context.isCorrection());
    }
    return isSameTable
        || (stated.isFromStaff() && (context.isCorrection() || !earlier.isFromStaff()));
  }

  private boolean isThisTable(@Nullable String name) {
    return table != null && table.equals(name);
  }

  /** True if the staff's table has a cell for this student in the column, even an empty one. */
  private boolean hasColumn(RosterColumn column) {
    return !rows.isEmpty()
        && context.roster != null
        && context.roster.givenColumns().contains(column);
  }

  private SubmissionTime time(Student source) {
    return SubmissionTime.statedIn(source, table, schedule.rubric(lab).zone());
  }

  private List<SubmittedVersion> versionsOf(SubmissionId files) {
    return versions.stream().filter(version -> version.files.equals(files)).toList();
  }

  private Optional<SubmittedVersion> newest(Predicate<SubmittedVersion> condition) {
    return schedule.oldestFirst(versions, lab).stream()
        .filter(condition)
        .reduce((older, newer) -> newer);
  }

  /** Of several rows or entries, the one about this submission and this student. */
  private Student bestMatch(List<Student> candidates, String submission) {
    Comparator<Student> fit =
        Comparator.comparing(
                (Student candidate) -> candidate.submission().equalsIgnoreCase(submission))
            .thenComparing(candidate -> people.person(candidate) == people.personAt(line));
    return candidates.stream().max(fit).orElse(NO_DATES);
  }
}
