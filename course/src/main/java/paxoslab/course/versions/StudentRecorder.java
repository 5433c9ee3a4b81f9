package paxoslab.course.versions;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterRow;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.versions.SubmittedVersion.Acceptance;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * Records what one grading command brings for one student in one lab: a {@link SubmittedVersion},
 * the staff's choice of it, and free late days. {@link TimeRecorder} and {@link DeadlineRecorder}
 * record the dates.
 *
 * <p>A student can have several versions, of which {@link GradeCalculator} later picks the one that
 * <i>counts</i> for the grade. A version that is <i>set aside</i> can't be picked.
 *
 * <p>The staff can replace an upload in two ways: with a <i>repair</i> in {@code handed-in}, or by
 * changing its files <i>in place</i>. Either is a new version with the time of the upload.
 */
final class StudentRecorder {
  private static final RosterRow NO_DATES = RosterRow.undated("", "", "", "");

  final TimeRecorder times;

  private final LabDelivery context;
  private final CoursePeople people;
  private final LabSchedule schedule;
  private final String lab;

  /** Identifies the student: the index of a row or entry about them in {@link CoursePeople}. */
  private final int mention;

  /** The student's versions of this lab, in the order of their arrival. */
  private final List<SubmittedVersion> versions;

  private final DeadlineRecorder deadlines;

  StudentRecorder(LabDelivery context, int mention, List<SubmittedVersion> versions) {
    this.context = context;
    this.people = context.facts.people;
    this.schedule = context.facts.schedule;
    this.lab = context.lab;
    this.mention = mention;
    this.versions = versions;
    times = new TimeRecorder(context, versions);
    deadlines = new DeadlineRecorder(context, mention);
  }

  /** Finds or adds the student's version of a submission. */
  SubmittedVersion recordSubmission(Arrival arrival) {
    InspectedSubmission submission = arrival.submission();
    RosterRow row = context.row(mention, arrival.name()).orElse(NO_DATES);
    boolean isNew = versionsOf(submission.id()).isEmpty();
    if (isNew) {
      row =
          row.withMissingDatesFrom(context.pendingRow(mention, arrival).orElse(NO_DATES), Set.of());
    }
    SubmittedVersion version = isNew ? recordNewFiles(arrival) : recordKnownFiles(arrival);
    version.labs.addAll(submission.labs().keySet());
    version.sources = submission.labs().getOrDefault(lab, List.of());
    if (arrival.place() != null) {
      version.place = arrival.place();
    }
    String replyTo = row.replyTo().isEmpty() ? arrival.entry().replyTo() : row.replyTo();
    if (!replyTo.isEmpty()) {
      versionsOf(submission.id()).forEach(sameFiles -> sameFiles.replyTo = replyTo);
    }
    if (context.isLeftOver(arrival)) {
      deadlines.recordWithLeftOverFiles(row, version);
    } else {
      if (!version.downloads.contains(context.downloadKey)) {
        version.downloads.add(context.downloadKey);
      }
      recordFreeDays(row, List.of(version));
      if (isNew || !context.isRepeated) {
        deadlines.recordWithFiles(row, version);
      } else if (context.isLabNamed
          && !schedule.isSingleLab()
          && version.state == State.SET_ASIDE) {
        deadlines.restore(row);
      }
    }
    version.state = State.ACTIVE;
    version.isRolledBack = false;
    recordStaffChoice(version, arrival);
    return version;
  }

  private SubmittedVersion recordNewFiles(Arrival arrival) {
    String repairOf = arrival.origin().repairOf();
    List<SubmittedVersion> originals =
        versions.stream().filter(version -> version.upload().equals(repairOf)).toList();
    if (!originals.isEmpty()) {
      addRepair(arrival, originals);
      SubmittedVersion repair = recordKnownFiles(arrival);
      noticeTime(repair);
      return repair;
    }
    List<RosterRow> pending =
        arrival.authors().stream()
            .flatMap(author -> context.pendingRow(author, arrival).stream())
            .toList();
    SubmissionTime stated =
        arrival.stated().orElse(SubmissionTime.statedIn(pending, context.table, context.zone()));
    SubmittedVersion replaced =
        newest(version -> version.isActive() && mayBeInPlaceOf(version, arrival)).orElse(null);
    if (replaced != null && keepsTimeOf(replaced, arrival, stated)) {
      SubmittedVersion version = addVersion(arrival, replaced.time);
      noticeTime(version);
      return version;
    }
    times.withdrawTimeOfNextUpload(stated);
    return addVersion(arrival, stated);
  }

  /**
   * True if the files lie where a version did, or may do so because an earlier release didn't
   * record that.
   */
  private static boolean mayBeInPlaceOf(SubmittedVersion version, Arrival arrival) {
    if (arrival.place() == null || !version.files.name().equals(arrival.name())) {
      return false;
    }
    return version.place == null
        ? !arrival.isFromPlatform() || arrival.origin().repairOf() != null
        : version.place.equals(arrival.place());
  }

  /**
   * False for a new upload: one with its own time or a further lab, or one that the platform would
   * date.
   */
  private boolean keepsTimeOf(SubmittedVersion replaced, Arrival arrival, SubmissionTime stated) {
    if (stated.effective().isPresent()) {
      return stated.isKnown()
          && Objects.equals(stated.value(), replaced.time.original())
          && replaced.time.lastFrom(context.table).stream().allMatch(stated.statements()::contains);
    }
    boolean addsLab =
        schedule
            .labsAfter(lab)
            .anyMatch(
                later ->
                    arrival.submission().labs().containsKey(later)
                        && !replaced.labs.contains(later));
    return !addsLab
        && !hasCell(RosterColumn.SUBMITTED)
        && (arrival.origin().repairOf() != null
            || replaced.time.statements().stream().allMatch(SubmissionTime.Statement::isFromStaff));
  }

  private SubmittedVersion addVersion(Arrival arrival, SubmissionTime time) {
    SubmittedVersion added = newVersion(arrival, context.delivery.firstSeen(), time);
    if (versions.isEmpty()) {
      added.freeDays = context.facts.lab(lab).keptFreeDays(mention, people);
    }
    versions.add(added);
    context.facts.lab(lab).versions().add(added);
    return added;
  }

  /** Adds a repair right after its original, so that it doesn't overtake a resubmission. */
  private void addRepair(Arrival arrival, List<SubmittedVersion> originals) {
    SubmittedVersion original = originals.get(originals.size() - 1);
    SubmittedVersion repair = newVersion(arrival, original.firstSeen, original.time);
    repair.statedTeams.putAll(original.statedTeams);
    repair.statedFreeDays.putAll(original.statedFreeDays);
    repair.freeDays = original.freeDays;
    for (List<SubmittedVersion> list : List.of(versions, context.facts.lab(lab).versions())) {
      list.add(list.indexOf(original) + 1, repair);
    }
  }

  private SubmittedVersion newVersion(Arrival arrival, Instant firstSeen, SubmissionTime time) {
    SubmittedVersion version = new SubmittedVersion(arrival.submission().id(), mention, firstSeen);
    version.time = time;
    version.repairOf = arrival.origin().repairOf();
    version.uploadNumber = arrival.uploadNumber();
    version.downloads.add(context.downloadKey);
    for (SubmittedVersion earlier : versions) {
      if (earlier.hasSameBytes(version) && earlier.resultName != null) {
        version.resultName = earlier.resultName;
      }
    }
    return version;
  }

  /**
   * Returns the version of known files, or adds one if the stated time shows that the student
   * uploaded them again.
   */
  private SubmittedVersion recordKnownFiles(Arrival arrival) {
    List<SubmittedVersion> sameFiles = versionsOf(arrival.submission().id());
    SubmittedVersion version =
        sameFiles.stream()
            .filter(known -> known.time.matches(arrival.stated()))
            .findFirst()
            .orElse(sameFiles.get(0));
    if (version.repairOf == null) {
      version.repairOf = arrival.origin().repairOf();
    }
    return times.recordWithFiles(version, arrival)
        ? version
        : addVersion(arrival, arrival.stated());
  }

  /**
   * Records that the staff chose this version, with {@code --lab} or {@code --regrade} or by
   * putting it in the place of newer ones, which are then set aside.
   */
  private void recordStaffChoice(SubmittedVersion version, Arrival arrival) {
    boolean isChosen = false;
    if (context.isLabNamed && !schedule.isSingleLab()) {
      version.acceptance = Acceptance.FOR_THIS_LAB;
      isChosen = true;
    } else if (context.delivery.regraded().contains(arrival.name())) {
      if (version.acceptance == Acceptance.NONE) {
        version.acceptance = Acceptance.REGRADED;
      }
      isChosen = isMeantForThisLab(version);
    }
    List<SubmittedVersion> sorted = schedule.oldestFirst(versions, lab);
    for (SubmittedVersion newer : sorted.subList(sorted.indexOf(version) + 1, sorted.size())) {
      // GradeCalculator handles two submissions by one student in the same download.
      Arrival namesake = context.arrivals.get(newer.files.name());
      boolean isInSameDownload =
          namesake != null
              && !namesake.name().equals(arrival.name())
              && (namesake.submission().id().equals(newer.files)
                  || namesake.authors().stream()
                      .anyMatch(author -> people.personOf(author) == people.personOf(mention)));
      if (!newer.isActive() || isInSameDownload) {
        continue;
      }
      boolean isGivenLast =
          schedule.isSingleLab() && !(version.time.isKnown() && newer.time.isKnown());
      boolean isUndoneRepair =
          newer.isSameUpload(version)
              && !newer.hasSameBytes(version)
              && newer.files.name().equals(arrival.name());
      if (isChosen || isGivenLast || isUndoneRepair) {
        newer.state = State.SET_ASIDE;
        context.setAside.add(newer);
      } else if (mayBeInPlaceOf(newer, arrival) && !newer.hasSameBytes(version)) {
        rollBack(newer, version, arrival);
      }
    }
  }

  /**
   * Records that older files have taken a version's place, as when the staff check out an earlier
   * commit.
   */
  private void rollBack(SubmittedVersion newer, SubmittedVersion version, Arrival arrival) {
    boolean hasSameTime = Objects.equals(version.time.value(), newer.time.value());
    boolean isSeparateDownload =
        (arrival.isFromPlatform() && !hasSameTime)
            || (newer.place == null && !arrival.known().isEmpty());
    if (isSeparateDownload
        || newer.isRolledBack
        || !schedule.mayBeFor(version, lab)
        || !schedule.mayBeFor(newer, lab)
        || schedule.isDraft(version, lab)) {
      return;
    }
    if (newer.place != null
        && (schedule.isSingleLab() || (hasSameTime && version.time.isKnown()))) {
      newer.state = State.SET_ASIDE;
    } else {
      newer.isRolledBack = true;
    }
    noticeTime(version);
  }

  private void noticeTime(SubmittedVersion version) {
    if (version.time.isKnown()) {
      context.notice(
          RecordingNotice.Kind.FILES_REPLACED,
          version.files.name(),
          version.time.describe(context.zone()));
    }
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
        .anyMatch(version::isSameUpload);
  }

  /**
   * Records the row of a student who has no files in this command, and returns the versions that
   * its time is about. Call it only if the lab is named.
   */
  List<SubmittedVersion> recordRowWithoutFiles() {
    Optional<SubmittedVersion> counting =
        newest(SubmittedVersion::wasCounting).or(() -> newest(SubmittedVersion::isActive));
    RosterRow row =
        context
            .row(mention, counting.map(version -> version.files.name()).orElse(""))
            .orElseThrow();
    deadlines.recordForThisLab(row);
    if (versions.isEmpty() && (row.lateDays() != null || hasCell(RosterColumn.LATE_DAYS))) {
      context.facts.lab(lab).keepFreeDays(mention, row.lateDays(), people);
    }
    // With several labs, a row that comes with other students' files is about a future submission.
    if (counting.isEmpty() || !(context.isRosterOnly() || schedule.isSingleLab())) {
      return List.of();
    }
    recordFreeDays(row, versions);
    // An empty cell also withdraws a correction of a version that no longer counts.
    return versions.stream()
        .filter(
            version ->
                version.equals(counting.get())
                    || (row.submitted() == null && version.time.wasCorrectedBy(context.table)))
        .toList();
  }

  private void recordFreeDays(RosterRow row, List<SubmittedVersion> affected) {
    for (SubmittedVersion version : affected) {
      if ((row.lateDays() != null || hasCell(RosterColumn.LATE_DAYS))
          && context.noteStatement(version.statedFreeDays, Objects.toString(row.lateDays(), ""))) {
        version.freeDays = row.lateDays();
      }
    }
  }

  /** True if the staff's table has a cell for this student in the column, even an empty one. */
  private boolean hasCell(RosterColumn column) {
    return context.hasColumn(column) && context.rows.containsKey(people.personOf(mention));
  }

  private List<SubmittedVersion> versionsOf(SubmissionId files) {
    return versions.stream().filter(version -> version.files.equals(files)).toList();
  }

  private Optional<SubmittedVersion> newest(Predicate<SubmittedVersion> condition) {
    return schedule.oldestFirst(versions, lab).stream()
        .filter(condition)
        .reduce((older, newer) -> newer);
  }
}
