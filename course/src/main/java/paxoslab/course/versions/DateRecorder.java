package paxoslab.course.versions;

import static paxoslab.course.versions.SubmittedVersion.authorsOf;
import static paxoslab.course.versions.SubmittedVersion.newestUpload;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.Student;
import paxoslab.course.StudentDetails;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.RosterFile;
import paxoslab.course.versions.Statement.Source;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * Records the dates in one lab's rosters. A time belongs to an upload, and so to all its authors. A
 * deadline and free late days belong to a person.
 */
final class DateRecorder {
  /** Names all submissions that have no time. */
  static final String STAR = "*";

  private final LabDelivery context;
  private final CoursePeople people;
  private final LabFacts facts;
  private final CourseZone zone;
  private final TeamNames teams;
  private final LabDates dates;
  private final Map<Integer, List<SubmittedVersion>> versionsByPerson;

  /** Create it after the command's versions and authors are recorded. */
  DateRecorder(LabDelivery context) {
    this.context = context;
    people = context.people();
    facts = context.facts();
    zone = context.zone();
    teams = new TeamNames(context.course(), context.lab());
    dates = new LabDates(context.course(), context.lab());
    versionsByPerson = facts.versionsByPerson(people);
  }

  /** Records the dates of a download, given the versions of each of its submissions. */
  void recordWithFiles(Map<Arrival, List<SubmittedVersion>> arrived) {
    arrived.forEach((arrival, team) -> addTime(team, arrival.entries()));
    boolean isFromMoodle =
        context.delivery().students().stream().anyMatch(DownloadEntry::isFromMoodle);
    Collection<List<SubmittedVersion>> uploads =
        byUpload(arrived.values().stream().flatMap(List::stream)).values();
    for (RosterFile roster : context.rosters()) {
      Map<Integer, List<Student>> rows = rowsByPerson(roster);
      rows.forEach((person, ofPerson) -> addPersonalDates(person, ofPerson, roster));
      for (List<SubmittedVersion> team : uploads) {
        List<Student> teamRows = rowsOf(team, rows);
        if (roster.isFromMoodle() && !isFromMoodle) {
          // Mailed files don't get the time of the upload that they replace.
          teamRows.removeIf(row -> isFromPlatform(row) && hasTimeOfOtherUpload(row, team));
        }
        addTime(team, teamRows);
      }
    }
    context.rosters().forEach(this::applyStarRow);
  }

  void recordWithoutFiles(RosterFile roster) {
    Map<Integer, List<Student>> rows = rowsByPerson(roster);
    Map<Object, List<SubmittedVersion>> uploads = byUpload(facts.versions().stream());
    GroupChanges groupChanges = new GroupChanges(people, roster);
    rows.forEach((person, ofPerson) -> {
      if (roster.isFromMoodle()) {
        addPersonalDates(person, ofPerson, roster);
      } else {
        correctPersonalDates(person, ofPerson, roster);
      }
      for (Student row : ofPerson) {
        SubmittedVersion version = describedBy(row, person).orElse(null);
        if (version != null) {
          List<SubmittedVersion> team = uploads.getOrDefault(uploadOf(version), List.of());
          List<Student> teamRows = new ArrayList<>(rowsOf(team, rows));
          teamRows.removeIf(
              teamRow -> groupChanges.hasOtherGroupsTime(teamRow, version.files.name()));
          correctTime(team, teamRows, roster);
        } else if (row.submitted() != null && !roster.isFromMoodle()) {
          throw new CourseException(
              "%s: %s has a time, but no submission in this lab; give the table with the download"
                  .formatted(roster.file(), row.name()));
        }
      }
    });
    applyStarRow(roster);
  }

  /** A table's rows by person. A row that names only a submission is about each of its authors. */
  private Map<Integer, List<Student>> rowsByPerson(RosterFile roster) {
    Map<Integer, List<Student>> rows = new LinkedHashMap<>();
    Iterator<Integer> mentions = people.addTable(roster).iterator();
    for (RosterEntry entry : roster.rows()) {
      Student row = entry.student();
      List<Integer> students =
          roster.isAboutTeam(entry)
              ? authorsOf(newestUpload(teams.find(row.submission()), zone))
              : List.of(mentions.next());
      students.forEach(student ->
          rows.computeIfAbsent(people.personOf(student), person -> new ArrayList<>()).add(row));
    }
    return rows;
  }

  private void addPersonalDates(int person, List<Student> rows, RosterFile roster) {
    deadlineIn(rows)
        .filter(due -> !isOutdatedExtension(person, due))
        .ifPresent(
            due -> facts.deadlines().addIfNew(person, due.asDeadline(Source.ROSTER), people));
    freeDaysIn(rows)
        .ifPresent(days ->
            facts.freeDays().addIfNew(person, new Statement<>(Source.ROSTER, days), people));
    noticeKeptDeadline(person, rows, roster);
  }

  /** A platform only postpones, so a worksheet from before an extension doesn't take it back. */
  private boolean isOutdatedExtension(int person, StatedDate due) {
    Instant stated = due.in(zone);
    return due.isExtension()
        && stated != null
        && facts.deadlines().of(person, people).stream()
            .filter(known -> known.source() == Source.PLATFORM)
            .flatMap(known -> Stream.ofNullable(known.value().in(zone)))
            .anyMatch(stated::isBefore);
  }

  private void correctPersonalDates(int person, List<Student> rows, RosterFile roster) {
    Optional<StatedDate> due = deadlineIn(rows);
    if (due.isPresent() || roster.givenColumns().contains(RosterColumn.DUE)) {
      facts.deadlines().correct(person, due.orElse(null), people);
    }
    Optional<Integer> days = freeDaysIn(rows);
    if (days.isPresent() || roster.givenColumns().contains(RosterColumn.LATE_DAYS)) {
      facts.freeDays().correct(person, days.orElse(null), people);
    }
    noticeKeptDeadline(person, rows, roster);
  }

  private void noticeKeptDeadline(int person, List<Student> rows, RosterFile roster) {
    Optional<Instant> stated = deadlineIn(rows).map(due -> due.in(zone));
    if (roster.givenColumns().contains(RosterColumn.DUE)) {
      facts
          .deadlines()
          .effective(person, people)
          .map(statement -> statement.value().in(zone))
          .filter(kept -> !stated.equals(Optional.of(kept)))
          .ifPresent(kept ->
              context.notice(
                  RecordingNotice.Kind.DEADLINE_KEPT,
                  people.student(person).nameWithIdentifier(),
                  zone.format(kept)));
    }
  }

  private Optional<StatedDate> deadlineIn(List<Student> rows) {
    return ownRowsFirst(rows).flatMap(row -> StatedDate.deadlineIn(row, zone).stream()).findFirst();
  }

  private static Optional<Integer> freeDaysIn(List<Student> rows) {
    return ownRowsFirst(rows).flatMap(row -> Stream.ofNullable(row.lateDays())).findFirst();
  }

  private static Stream<Student> ownRowsFirst(List<Student> rows) {
    return rows.stream().sorted(Comparator.comparing(Student::namesOnlySubmission));
  }

  /** Adds the times that came with an upload's files. */
  private void addTime(List<SubmittedVersion> team, List<? extends StudentDetails> sources) {
    for (Source source : List.of(Source.PLATFORM, Source.ROSTER)) {
      earliestTime(team, sources, source)
          .ifPresent(time -> {
            for (SubmittedVersion version : team) {
              if (isNews(time, source, version)) {
                version.times.add(new Statement<>(source, time));
              }
              Instant kept = version.time(zone).orElse(null);
              if (source == Source.ROSTER && kept != null && !kept.equals(time.in(zone))) {
                context.notice(
                    RecordingNotice.Kind.TIME_KEPT, version.files.name(), zone.format(kept));
              }
            }
          });
    }
  }

  private boolean isNews(StatedDate time, Source source, SubmittedVersion version) {
    // A correction can be withdrawn, so it must not hide what the downloads say.
    Instant current =
        Statement.effective(
                version.times.stream()
                    .filter(known -> known.source().compareTo(source) <= 0)
                    .toList())
            .map(known -> known.value().in(zone))
            .orElse(null);
    Instant stated = time.in(zone);
    if (version.hasHadTime(time, zone) || current == null || stated == null) {
      return current == null && !version.hasHadTime(time, zone);
    }
    if (isTimeOfOtherUpload(time, version)) {
      return false;
    }
    // A platform's new time for known files is that of another upload of the same bytes. The
    // earlier one counts, unless other files came in between, or it is from an outdated worksheet.
    boolean isEarlier = stated.isBefore(current);
    Instant first = isEarlier ? stated : current;
    Instant last = isEarlier ? current : stated;
    boolean wereReplaced =
        otherUploads(version)
            .flatMap(other -> other.time(zone).stream())
            .anyMatch(other -> !other.isBefore(first) && other.isBefore(last));
    return source == Source.ROSTER || isEarlier != wereReplaced;
  }

  private void correctTime(List<SubmittedVersion> team, List<Student> rows, RosterFile roster) {
    // A platform's table has the time of the latest upload, which the grader may not have seen. So
    // it only fills in a missing time.
    StatedDate time = earliestTime(team, rows, Source.PLATFORM).orElse(null);
    for (SubmittedVersion version : team) {
      if (time != null
          && version.time(zone).isEmpty()
          && !version.hasHadTime(time, zone)
          && !isTimeOfOtherUpload(time, version)) {
        version.times.add(new Statement<>(Source.PLATFORM, time));
      }
    }

    Optional<StatedDate> corrected = earliestTime(team, rows, Source.ROSTER);
    boolean isEmptyCell =
        roster.hasStaffTimes()
            && rows.stream().allMatch(row -> row.submitted() == null || isFromPlatform(row));
    for (SubmittedVersion version : team) {
      if (corrected.isPresent()) {
        withdraw(version, Source.CORRECTION);
        version.times.add(new Statement<>(Source.CORRECTION, corrected.get()));
      } else if (isEmptyCell) {
        // The correction may be why that version no longer counts.
        versionsOf(version.author).forEach(any -> withdraw(any, Source.CORRECTION));
      }
    }
  }

  private static void withdraw(SubmittedVersion version, Source source) {
    version.times.removeIf(statement -> statement.source() == source);
  }

  private void applyStarRow(RosterFile roster) {
    for (RosterEntry entry : roster.rows()) {
      Student row = entry.student();
      if (!row.submission().equals(STAR)) {
        continue;
      } else if (row.hasLabDates() || !row.namesOnlySubmission()) {
        throw new CourseException(
            roster.file() + ": the row * takes only a time, in the column submitted");
      }
      StatedDate time = StatedDate.timeIn(row, zone).orElse(null);
      if (time != null) {
        dateUndatedUploads(time);
      } else if (!context.delivery().hasFiles()) {
        facts.versions().forEach(version -> withdraw(version, Source.STAR_ROW));
      }
    }
  }

  private void dateUndatedUploads(StatedDate time) {
    for (List<SubmittedVersion> versions : versionsByPerson.values()) {
      dates
          .toDate(versions)
          .filter(undated -> undated.time(zone).isEmpty() && !dates.isKnownToBeOnTime(undated))
          .stream()
          .flatMap(undated -> versions.stream().filter(undated::isSameUpload))
          .forEach(version -> version.times.add(new Statement<>(Source.STAR_ROW, time)));
    }
  }

  /** The earliest time that the platform, or else the staff, give for a team's upload. */
  private Optional<StatedDate> earliestTime(
      List<SubmittedVersion> team, List<? extends StudentDetails> sources, Source source) {
    return sources.stream()
        .filter(details -> isFromPlatform(details) == (source == Source.PLATFORM))
        .flatMap(details -> StatedDate.timeIn(details, zone).stream())
        // Canvas's numbers show that two uploads can't have the same time, so that row is outdated.
        .filter(time ->
            team.stream()
                .noneMatch(
                    version -> version.uploadNumber != null && isTimeOfOtherUpload(time, version)))
        .min(Comparator.comparing(time -> Objects.requireNonNullElse(time.in(zone), Instant.MAX)));
  }

  private static boolean isFromPlatform(StudentDetails details) {
    return !details.dateNotes().platformTime().isEmpty()
        || !details.dateNotes().unreadableTime().isEmpty();
  }

  private boolean hasTimeOfOtherUpload(StudentDetails row, List<SubmittedVersion> team) {
    return StatedDate.timeIn(row, zone)
        .filter(time -> team.stream().anyMatch(version -> isTimeOfOtherUpload(time, version)))
        .isPresent();
  }

  private boolean isTimeOfOtherUpload(StatedDate time, SubmittedVersion version) {
    return time.unreadable() == null
        && otherUploads(version).anyMatch(other -> other.hasHadTime(time, zone));
  }

  private Stream<SubmittedVersion> otherUploads(SubmittedVersion version) {
    return versionsOf(version.author).stream()
        .filter(other -> !uploadOf(other).equals(uploadOf(version)))
        .filter(other -> other.state == State.ACTIVE || other.state == State.OVERRULED);
  }

  /** The rows of an upload's authors, except those that name another submission. */
  private List<Student> rowsOf(List<SubmittedVersion> team, Map<Integer, List<Student>> rows) {
    List<Student> found = new ArrayList<>();
    for (SubmittedVersion version : team) {
      for (Student row : rows.getOrDefault(people.personOf(version.author), List.of())) {
        List<SubmittedVersion> named = teams.find(row.submission());
        if (named.isEmpty() || named.get(0).files.name().equals(version.files.name())) {
          found.add(row);
        }
      }
    }
    return found;
  }

  /** The person's newest version, of the submission that the row names if it names one. */
  private Optional<SubmittedVersion> describedBy(Student row, int person) {
    List<SubmittedVersion> named = teams.find(row.submission());
    return dates.toDate(
        versionsOf(person).stream()
            .filter(version -> named.isEmpty() || named.contains(version))
            .toList());
  }

  private List<SubmittedVersion> versionsOf(int mention) {
    return versionsByPerson.getOrDefault(people.personOf(mention), List.of());
  }

  private static Map<Object, List<SubmittedVersion>> byUpload(Stream<SubmittedVersion> versions) {
    return versions.collect(
        Collectors.groupingBy(DateRecorder::uploadOf, LinkedHashMap::new, Collectors.toList()));
  }

  /** Canvas can have a file for each member of a group, with one number. */
  private static Object uploadOf(SubmittedVersion version) {
    return version.uploadNumber != null
        ? List.of(version.uploadNumber, version.upload().digest())
        : version.upload();
  }
}
