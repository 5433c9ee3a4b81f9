package paxoslab.course.versions;

import static paxoslab.course.versions.SubmittedVersion.authorsOf;
import static paxoslab.course.versions.SubmittedVersion.newestUpload;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import paxoslab.course.CourseException;
import paxoslab.course.CourseZone;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Student;
import paxoslab.course.StudentDetails;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GivenTables.Novelty;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.RosterFile;
import paxoslab.course.versions.Statement.Source;
import paxoslab.course.versions.SubmittedVersion.State;

/**
 * Records the dates in one lab's rosters. A time belongs to an upload, and so to all its authors.
 * {@link PersonalDateRecorder} records the other dates.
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

  private final Predicate<SubmittedVersion> isNew;
  private final Set<Integer> hadFiles = new HashSet<>();

  /** Create it after the command's versions and authors are recorded. */
  DateRecorder(LabDelivery context, Predicate<SubmittedVersion> isNew) {
    this.isNew = isNew;
    this.context = context;
    people = context.people();
    facts = context.facts();
    zone = context.zone();
    teams = new TeamNames(context.course(), context.lab());
    dates = new LabDates(context.course(), context.lab());
    versionsByPerson = facts.versionsByPerson(people);
    facts.versions().stream()
        .filter(isNew.negate())
        .forEach(version -> hadFiles.add(people.personOf(version.author)));
  }

  /** Records the dates of a download, given the versions of each of its submissions. */
  void recordWithFiles(Map<Arrival, List<SubmittedVersion>> arrived) {
    arrived.forEach((arrival, team) -> addPlatformTime(team, arrival.entries()));
    boolean isFromMoodle =
        context.delivery().students().stream().anyMatch(DownloadEntry::isFromMoodle);
    Collection<List<SubmittedVersion>> uploads =
        byUpload(arrived.values().stream().flatMap(List::stream)).values();
    for (RosterFile roster : context.rosters()) {
      Map<Integer, List<Student>> rows = rowsByPerson(roster);
      rows.forEach(new PersonalDateRecorder(context, roster, hadFiles)::add);
      for (List<SubmittedVersion> team : uploads) {
        List<Student> teamRows = rowsOf(team, rows);
        if (roster.isFromMoodle() && !isFromMoodle) {
          // Mailed files don't get the time of the upload that they replace.
          teamRows.removeIf(row -> isFromPlatform(row) && hasTimeOfOtherUpload(row, team));
        }
        Novelty novelty = noveltyOfTimes(teamRows, roster);
        addPlatformTime(team, teamRows);
        earliestTime(team, teamRows, Source.ROSTER)
            .ifPresent(time -> team.forEach(version -> addStaffTime(version, time, novelty)));
      }
    }
    for (SubmittedVersion version : facts.versions()) {
      if (version.uploadedAgain != null) {
        addPlatformTime(version, version.uploadedAgain);
      }
    }
    context.rosters().forEach(this::applyStarRow);
  }

  void recordWithoutFiles(RosterFile roster) {
    Map<Integer, List<Student>> rows = rowsByPerson(roster);
    Map<Object, List<SubmittedVersion>> uploads = byUpload(facts.versions().stream());
    GroupChanges groupChanges = new GroupChanges(people, roster);
    PersonalDateRecorder personalDates = new PersonalDateRecorder(context, roster, hadFiles);
    rows.forEach((person, ofPerson) -> {
      if (roster.isFromMoodle()) {
        personalDates.add(person, ofPerson);
      } else {
        personalDates.correct(person, ofPerson);
      }
      for (Student row : ofPerson) {
        SubmittedVersion version = describedBy(row, person).orElse(null);
        if (version != null) {
          List<SubmittedVersion> team = uploads.getOrDefault(uploadOf(version), List.of());
          List<Student> teamRows = new ArrayList<>(rowsOf(team, rows));
          teamRows.removeIf(
              teamRow -> groupChanges.hasOtherGroupsTime(teamRow, version.files.name()));
          if (noveltyOfTimes(teamRows, roster) != Novelty.REPEATED) {
            requireNoLaterVersionIsMeant(row, version, roster);
            correctTime(team, teamRows, roster);
          }
        } else if (row.submitted() != null && !roster.isFromMoodle()) {
          throw new CourseException(
              "%s: %s has a time, but no submission in this lab; give the table with the download"
                  .formatted(roster.file(), row.name()));
        }
      }
    });
    applyStarRow(roster);
  }

  /**
   * A resubmission takes over the earlier version's result name, and its grade is listed under it.
   * While it lacks a time, a new time for that name may therefore mean either version.
   */
  private void requireNoLaterVersionIsMeant(
      Student row, SubmittedVersion named, RosterFile roster) {
    boolean changesTime =
        !isFromPlatform(row)
            && named.time(zone).isPresent()
            && StatedDate.timeIn(row, zone)
                .filter(time -> !named.hasHadTime(time, zone))
                .isPresent();
    Optional<String> undatedName =
        dates
            .toDate(versionsOf(named.author))
            .filter(later -> later.time(zone).isEmpty() && !dates.isKnownToBeOnTime(later))
            .filter(later -> named.files.name().equals(later.resultName))
            .map(later -> later.files.name());
    if (changesTime && undatedName.isPresent()) {
      throw new CourseException(
          "%s: %s names earlier files, which have a time; to date those that replace them, write %s"
              .formatted(roster.file(), row.submission(), undatedName.get()));
    }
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
          rows.computeIfAbsent(people.personOf(student), _ -> new ArrayList<>()).add(row));
    }
    return rows;
  }

  private Novelty noveltyOfTimes(List<Student> rows, RosterFile roster) {
    return roster.hasStaffTimes() || roster.isFromPlatform()
        ? context.history(roster).ofTimes(rows)
        : Novelty.REPEATED;
  }

  /** A changed time replaces even a correction. One that has come before undoes nothing. */
  private void addStaffTime(SubmittedVersion version, StatedDate time, Novelty novelty) {
    boolean isChanged =
        novelty == Novelty.EDITED || (novelty == Novelty.NEW && !version.hasHadTime(time, zone));
    if (isChanged || version.time(zone).isEmpty()) {
      Statement<StatedDate> stated = new Statement<>(Source.ROSTER, time);
      withdraw(version, Source.CORRECTION);
      withdraw(version, Source.STAR_ROW);
      version.times.remove(stated);
      version.times.add(stated);
    }
    version
        .time(zone)
        .filter(kept -> !kept.equals(time.in(zone)))
        .ifPresent(kept ->
            context.notice(
                RecordingNotice.Kind.TIME_KEPT, version.files.name(), zone.format(kept)));
  }

  /** Adds the platform's time that came with an upload's files. */
  private void addPlatformTime(
      List<SubmittedVersion> team, List<? extends StudentDetails> sources) {
    earliestTime(team, sources, Source.PLATFORM)
        .ifPresent(time -> team.forEach(version -> addPlatformTime(version, time)));
  }

  private void addPlatformTime(SubmittedVersion version, StatedDate time) {
    // A correction can be withdrawn, so it must not hide what the downloads say.
    Instant current =
        Statement.effective(
                version.times.stream().filter(known -> known.source() == Source.PLATFORM).toList())
            .map(known -> known.value().in(zone))
            .orElse(null);
    Instant stated = time.in(zone);
    if (version.hasHadTime(time, zone)
        || (current != null && (stated == null || isTimeOfOtherUpload(time, version)))) {
      return;
    } else if (current == null || stated == null) {
      version.times.add(new Statement<>(Source.PLATFORM, time));
      return;
    }
    // A new time for known files is that of another upload of the same bytes. The earlier one
    // counts, unless other files came in between, or it is from an outdated worksheet.
    boolean isEarlier = stated.isBefore(current);
    Instant first = isEarlier ? stated : current;
    Instant last = isEarlier ? current : stated;
    boolean wereReplaced =
        otherUploads(version)
            .flatMap(other -> other.time(zone).stream())
            .anyMatch(other -> !other.isBefore(first) && other.isBefore(last));
    if (isEarlier != wereReplaced) {
      version.times.add(new Statement<>(Source.PLATFORM, time));
    } else if (!isEarlier
        && Stream.ofNullable(version.uploadedAgain)
            .map(recorded -> recorded.in(zone))
            .noneMatch(recorded -> recorded != null && recorded.isAfter(stated))) {
      version.uploadedAgain = time;
    }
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
      boolean isRepeated = context.history(roster).ofTimes(List.of(row)) == Novelty.REPEATED;
      if (time != null) {
        dateUndatedUploads(time, isRepeated ? isNew : _ -> true);
      } else if (!context.delivery().hasFiles() && !isRepeated) {
        facts.versions().forEach(version -> withdraw(version, Source.STAR_ROW));
      }
    }
  }

  private void dateUndatedUploads(StatedDate time, Predicate<SubmittedVersion> isMeant) {
    for (List<SubmittedVersion> versions : versionsByPerson.values()) {
      dates
          .toDate(versions)
          .filter(isMeant)
          .filter(undated -> undated.time(zone).isEmpty() && !dates.isKnownToBeOnTime(undated))
          .stream()
          .flatMap(undated -> versions.stream().filter(undated::isSameUpload))
          .forEach(version -> version.times.add(new Statement<>(Source.STAR_ROW, time)));
    }
  }

  /** The earliest time that the platform, or else the staff, give for a team's upload. */
  private Optional<StatedDate> earliestTime(
      List<SubmittedVersion> team, List<? extends StudentDetails> sources, Source source) {
    List<StatedDate> times =
        sources.stream()
            .filter(details -> isFromPlatform(details) == (source == Source.PLATFORM))
            .flatMap(details -> StatedDate.timeIn(details, zone).stream())
            .sorted(
                Comparator.comparing(
                    time -> Objects.requireNonNullElse(time.in(zone), Instant.MAX)))
            .toList();
    // Canvas's numbers show that two uploads can't have the same time, so such a row is outdated.
    // But if it is the only one for files that have a time, the staff are dating them back.
    boolean isDated = team.stream().allMatch(version -> version.time(zone).isPresent());
    return times.stream()
        .filter(time ->
            team.stream()
                .noneMatch(
                    version -> version.uploadNumber != null && isTimeOfOtherUpload(time, version)))
        .findFirst()
        .or(() -> times.stream().filter(_ -> isDated).findFirst());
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
        if (named.isEmpty() || named.getFirst().files.name().equals(version.files.name())) {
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
