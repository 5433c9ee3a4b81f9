package paxoslab.course.versions;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterRow;
import paxoslab.course.StudentDetails;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.versions.SubmittedVersion.Acceptance;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * Records what one grading command says about one student in one lab: a {@link SubmittedVersion},
 * its submission time, and free late days. {@link DeadlineRecorder} records their personal
 * deadline.
 *
 * <p>There are two sources, both given as {@link RosterRow}s. An <i>entry</i> is what the learning
 * platform's download says, and a <i>row</i> is what the roster says. A time that the staff wrote
 * into the roster corrects the platform's. The staff often give the same files or roster again, so
 * most of this class decides whether a time repeats a known one, corrects it, or reveals a new
 * upload.
 *
 * <p>A student can have several versions, of which {@link GradeCalculator} later picks the one that
 * <i>counts</i> for the grade. A version that is <i>set aside</i> can't be picked. A submission may
 * contain code for several labs; {@code context.namedLab} is non-null if the command is known to be
 * about just this one.
 *
 * <p>A <i>repair</i> is a submission that the staff have unpacked and fixed. It is a new version,
 * but has the time of the upload from which it was made.
 */
final class StudentRecorder {
  /** Stands in for a missing row or entry. */
  private static final RosterRow NO_DATES = RosterRow.undated("", "", "", "");

  private final DeliveryRecorder context;
  private final CoursePeople people;
  private final LabSchedule schedule;
  private final String lab;

  /** Identifies the student: the index of a row or entry about them in {@link CoursePeople}. */
  private final int mention;

  /** The student's versions of this lab, in the order of their arrival. */
  private final List<SubmittedVersion> versions;

  /** The student's rows in the roster, at most one for each submission. */
  private final List<RosterRow> rows;

  /** The roster's file name. A roster with the same name replaces what the earlier one said. */
  private final @Nullable String rosterName;

  private final DeadlineRecorder deadlines;

  StudentRecorder(
      DeliveryRecorder context,
      String lab,
      int mention,
      List<SubmittedVersion> versions,
      List<RosterRow> rows) {
    this.context = context;
    this.people = context.facts.people;
    this.schedule = context.facts.schedule;
    this.lab = lab;
    this.mention = mention;
    this.versions = versions;
    this.rows = rows;
    this.rosterName = context.delivery.rosterName();
    this.deadlines =
        new DeadlineRecorder(context, lab, mention, rows.isEmpty() ? null : context.roster);
  }

  /**
   * Finds or adds the version of a submission, whose authors the download lists in {@code entries}.
   */
  SubmittedVersion recordSubmission(InspectedSubmission submission, List<DownloadEntry> entries) {
    DownloadEntry entry = entries.get(0);
    RosterRow row = bestMatch(rows, submission.name());
    // The roster's time wins. If the staff wrote it, the download's is kept as the original.
    SubmissionTime stated =
        statedTime(row).isFromStaff()
            ? statedTime(entry).correctedTo(statedTime(row))
            : statedTime(row).orElse(statedTime(entry));
    // A version that was imported from an unreadable result gets its real digest now.
    SubmissionId damaged = new SubmissionId(submission.name(), ResultImporter.UNKNOWN_DIGEST);
    versionsOf(damaged).forEach(version -> version.files = submission.id());

    SubmittedVersion version;
    if (versionsOf(submission.id()).isEmpty()) {
      // An earlier roster may have given dates for these files before they arrived.
      RosterRow pendingRow =
          bestMatch(
              people.pendingDates.datesFor(people.personOf(mention), entries), submission.name());
      row = row.withMissingDatesFrom(pendingRow, Set.of());
      SubmissionTime timeBeforeRepair =
          isRepair(submission, entry)
              ? timeOfLastUpload(submission.name())
              : SubmissionTime.UNKNOWN;
      version =
          addVersion(
              submission.id(), stated.orElse(timeBeforeRepair).orElse(statedTime(pendingRow)));
    } else {
      version = recordKnownFiles(submission, entry, stated);
    }
    version.labs.addAll(submission.labs().keySet());
    version.sources = submission.labs().getOrDefault(lab, List.of());
    version.state = State.ACTIVE;
    String replyTo = row.replyTo().isEmpty() ? entry.replyTo() : row.replyTo();
    if (!replyTo.isEmpty()) {
      versionsOf(submission.id()).forEach(sameFiles -> sameFiles.replyTo = replyTo);
    }
    recordFreeDays(row, List.of(version));
    deadlines.recordWithFiles(row, version);
    recordStaffChoice(version);
    return version;
  }

  /** A submission from a platform is an archive, so a folder must be the staff's repair. */
  private static boolean isRepair(InspectedSubmission submission, DownloadEntry entry) {
    // Without a platform, an entry has nothing but the submission's name.
    boolean isFromPlatform = !entry.equals(DownloadEntry.of(submission.name()));
    return submission.isFolder() && isFromPlatform;
  }

  private SubmissionTime timeOfLastUpload(String name) {
    return newest(version -> version.files.name().equals(name))
        .map(version -> version.time)
        .orElse(SubmissionTime.UNKNOWN);
  }

  private SubmittedVersion addVersion(SubmissionId files, SubmissionTime time) {
    SubmittedVersion added = new SubmittedVersion(files, mention, context.delivery.firstSeen());
    added.time = time;
    for (SubmittedVersion earlier : versions) {
      // This upload's time may have come first, and been mistaken for a correction.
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
   * Handles files that already have a version. Updates that version's time and returns it, or adds
   * a version if the stated time shows that the student uploaded the files again.
   */
  private SubmittedVersion recordKnownFiles(
      InspectedSubmission submission, DownloadEntry entry, SubmissionTime stated) {
    List<SubmittedVersion> sameFiles = versionsOf(submission.id());
    SubmittedVersion version =
        sameFiles.stream()
            .filter(known -> known.time.matches(stated))
            .findFirst()
            .orElse(sameFiles.get(0));
    boolean isSameRoster = isThisRoster(version.time.table());
    boolean staffClearedTime =
        hasColumn(RosterColumn.SUBMITTED) && !stated.isFromStaff() && isSameRoster;
    if (staffClearedTime) {
      version.time = version.time.withoutStaffTime();
    }
    if (!version.time.isKnown()) {
      version.time = stated.orElse(version.time);
      return version;
    }
    if (version.time.matches(stated)) {
      // It is the same upload, but the staff may have added or changed a correction.
      if (stated.isFromStaff() && (stated.corrected() != null || isSameRoster)) {
        version.time = version.time.correctedTo(stated);
      }
      return version;
    }
    if (!stated.isKnown() || isTimeOfOtherFiles(stated, version, versions)) {
      return version;
    }
    // The time differs. Either the saved one was wrong, or the same files were uploaded again,
    // perhaps for another lab.
    boolean isAboutThisUpload =
        context.namedLab != null || isRegraded(version) || entry.isFromMoodle();
    if (stated.isFromStaff() && isAboutThisUpload) {
      correctTime(version, stated);
      return version;
    }
    if (isReadInAnotherZone(version.time, stated)
        || (hasOutdatedTime(version) && !isRepair(submission, entry))) {
      version.time = stated;
      return version;
    }
    return addVersion(submission.id(), stated);
  }

  /** True if both times are a platform's, and the course's time zone was changed between them. */
  private static boolean isReadInAnotherZone(SubmissionTime saved, SubmissionTime stated) {
    return !saved.isFromStaff()
        && !stated.isFromStaff()
        && !Objects.equals(saved.platformZone(), stated.platformZone());
  }

  /**
   * True if the version came with an outdated roster, which still had the time of an earlier
   * version.
   */
  private boolean hasOutdatedTime(SubmittedVersion version) {
    return isTimeOfOtherFiles(
        version.time, version, versions.subList(0, versions.indexOf(version)));
  }

  /** True if the time is that of a candidate whose files differ from the version's. */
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
   * Corrects the time of all versions with these files. If the time moves earlier, versions that
   * shared the old time move too, so that a repair doesn't become older than its original.
   */
  private void correctTime(SubmittedVersion version, SubmissionTime staffTime) {
    SubmissionTime oldTime = version.time;
    Instant newTime = staffTime.value();
    boolean movesEarlier = newTime != null && newTime.isBefore(version.timeOrFirstSeen());
    for (SubmittedVersion other : versions) {
      if (other.hasSameBytes(version) || (movesEarlier && other.time.matches(oldTime))) {
        other.time = other.time.correctedTo(staffTime);
      }
    }
  }

  /**
   * Records that the staff chose this version with {@code --lab} or {@code --regrade}, and sets the
   * newer versions aside. A version that is not provably newer is set aside even without such a
   * choice, so that the files given last count.
   */
  private void recordStaffChoice(SubmittedVersion version) {
    boolean isChosen = false;
    if (context.namedLab != null && !schedule.isSingleLab()) {
      version.acceptance = Acceptance.FOR_THIS_LAB;
      isChosen = true;
    } else if (isRegraded(version)) {
      if (version.acceptance == Acceptance.NONE) {
        version.acceptance = Acceptance.REGRADED;
      }
      isChosen = isMeantForThisLab(version);
    }
    List<SubmittedVersion> sorted = schedule.oldestFirst(versions, lab);
    for (SubmittedVersion newer : sorted.subList(sorted.indexOf(version) + 1, sorted.size())) {
      // GradeCalculator handles two submissions by one student in the same download.
      boolean isInSameDownload =
          !newer.files.name().equals(version.files.name())
              && context.downloadEntries.containsKey(newer.files.name());
      if (newer.isActive() && !isInSameDownload && (isChosen || isOrderUnknown(version, newer))) {
        newer.state = State.SET_ASIDE;
      }
    }
  }

  /**
   * True if the times don't show which version is newer. With several labs, a version without a
   * time can still be ordered by the labs that it contains.
   */
  private boolean isOrderUnknown(SubmittedVersion given, SubmittedVersion other) {
    if (given.time.isKnown() && other.time.isKnown()) {
      boolean wasUploadedOnce = versionsOf(given.files).size() == 1;
      return given.time.matches(other.time) && wasUploadedOnce;
    }
    return schedule.isSingleLab();
  }

  /**
   * True if this is the last lab in the files, they are not a draft of it, and they are not the
   * student's first version of an earlier lab.
   */
  private boolean isMeantForThisLab(SubmittedVersion version) {
    return schedule.isLastLabAndNotDraft(version, lab)
        && schedule.earlierLabsIn(version, lab).noneMatch(earlier -> isFirstIn(earlier, version));
  }

  private boolean isFirstIn(String otherLab, SubmittedVersion version) {
    List<SubmittedVersion> others =
        context
            .facts
            .lab(otherLab)
            .versionsByPerson(people)
            .getOrDefault(people.personOf(mention), List.of());
    return schedule.oldestFirst(others, otherLab).stream()
        .filter(SubmittedVersion::isActive)
        .limit(1)
        .anyMatch(version::hasSameBytes);
  }

  private boolean isRegraded(SubmittedVersion version) {
    return context.delivery.regraded().contains(version.files.name());
  }

  /**
   * Records the row of a student who has no files in this command. Call it only if it is known
   * which lab the roster is for. The row's time applies to the version that counts.
   */
  void recordDatesWithoutFiles() {
    Optional<SubmittedVersion> counting =
        newest(SubmittedVersion::wasCounting).or(() -> newest(SubmittedVersion::isActive));
    RosterRow row = bestMatch(rows, counting.map(version -> version.files.name()).orElse(""));
    deadlines.recordForThisLab(row);
    // With several labs, a row that comes with other students' files is about a future submission.
    boolean isAboutKnownFiles = context.isCorrection() || schedule.isSingleLab();
    if (counting.isEmpty() || !isAboutKnownFiles) {
      return;
    }
    recordFreeDays(row, versions);
    SubmittedVersion version = counting.get();
    SubmissionTime stated = statedTime(row);
    if (isTimeOfOtherFiles(stated, version, versions)) {
      return;
    }
    if (stated.isFromStaff()) {
      correctTime(version, stated);
    } else if (hasColumn(RosterColumn.SUBMITTED) && isThisRoster(version.time.table())) {
      version.time = version.time.withoutStaffTime();
    } else if (!version.time.matches(stated)) {
      // A platform's table has the time of the latest upload, which the grader may not have seen.
      // So it only fills in a missing time.
      SubmittedVersion latest =
          newest(other -> other.files.name().equals(version.files.name())).orElse(version);
      if (!latest.time.isKnown()) {
        latest.time = stated.orElse(latest.time);
      }
    }
  }

  private void recordFreeDays(RosterRow row, List<SubmittedVersion> affected) {
    if (row.lateDays() != null || hasColumn(RosterColumn.LATE_DAYS)) {
      affected.forEach(version -> version.freeDays = row.lateDays());
    }
  }

  private boolean isThisRoster(@Nullable String name) {
    return rosterName != null && rosterName.equals(name);
  }

  /**
   * True if the staff wrote the roster, and it has a cell for this student in the column, even an
   * empty one.
   */
  private boolean hasColumn(RosterColumn column) {
    return !rows.isEmpty()
        && context.roster != null
        && context.roster.givenColumns().contains(column);
  }

  private SubmissionTime statedTime(StudentDetails source) {
    return SubmissionTime.statedIn(source, rosterName, schedule.rubric(lab).zone());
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
  private RosterRow bestMatch(List<RosterRow> candidates, String submission) {
    Comparator<RosterRow> relevance =
        Comparator.comparing(
                (RosterRow candidate) -> candidate.submission().equalsIgnoreCase(submission))
            .thenComparing(candidate -> people.findPerson(candidate) == people.personOf(mention));
    return candidates.stream().max(relevance).orElse(NO_DATES);
  }
}
