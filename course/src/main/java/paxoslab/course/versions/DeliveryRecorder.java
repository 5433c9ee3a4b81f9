package paxoslab.course.versions;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseException;
import paxoslab.course.DownloadEntry;
import paxoslab.course.Student;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.GivenTables;
import paxoslab.course.people.RosterEntry;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SubmissionIndex;
import paxoslab.course.people.Worksheet;

/**
 * Adds a {@link Delivery}, the submissions and rosters that one grading command brings, to the
 * saved {@link CourseFacts}. Rosters that come with files describe those files. Without files, the
 * staff's own tables are corrections. What a file has stated before changes nothing.
 *
 * <p>It updates the class list, and then has each lab's facts updated: {@link AuthorRecorder}
 * decides whose the submissions are, {@link VersionRecorder} adds a version for each author, and
 * {@link DateRecorder} adds the dates. It throws a {@link CourseException} if a name or a lab is
 * unclear, and the caller then saves nothing.
 *
 * <p>An author is stored as a <i>mention</i>, a stable index in {@link CoursePeople}, which
 * resolves it to a person's number.
 */
public final class DeliveryRecorder {
  private final CourseFacts facts;
  private final CoursePeople people;
  private final Delivery delivery;

  /** The lab that {@code --lab} names, or the folder's only lab; null for all in the files. */
  private final @Nullable String namedLab;

  private final Set<RecordingNotice> notices = new LinkedHashSet<>();

  /** The rosters that have been given before, for any lab. */
  private final Set<Path> repeated = new HashSet<>();

  /** By each roster with resolved names, the roster as it was read. */
  private final Map<RosterFile, RosterFile> asWritten = new IdentityHashMap<>();

  public DeliveryRecorder(CourseFacts facts, Delivery delivery, @Nullable String namedLab) {
    this.facts = facts;
    this.people = facts.people;
    this.delivery = delivery;
    this.namedLab = namedLab;
  }

  /** Records the delivery with its parsed rosters. */
  public List<RecordingNotice> record(List<RosterFile> rosters) throws IOException {
    for (RosterFile roster : rosters) {
      GivenTables.Reading reading =
          people.givenTables().read(null, roster.file(), /* submissions= */ "");
      if (RosterHistory.recordTable(roster, reading) == GivenTables.Novelty.REPEATED) {
        repeated.add(roster.file());
      }
    }
    // Class lists come first and dates last, so that a table can use the names in the others.
    List<RosterFile> sorted =
        Stream.concat(
                rosters.stream()
                    .filter(roster -> !roster.mayBePartial())
                    .sorted(Comparator.comparing(RosterFile::listsTeams)),
                rosters.stream().filter(RosterFile::mayBePartial))
            .toList();
    if (delivery.hasFiles()) {
      recordDownload(sorted);
    } else {
      for (int i = 0; i < sorted.size(); i++) {
        recordWithoutFiles(sorted.get(i), /* isFirst= */ i == 0);
      }
    }
    return List.copyOf(notices);
  }

  /**
   * True for one of the recorded rosters if its file has been given before, and not edited since.
   */
  public boolean isRepeated(Path roster) {
    return repeated.contains(roster);
  }

  private RosterFile resolveNames(
      RowNames names, RosterFile written, @Nullable String lab, boolean replacesClassList) {
    RosterFile resolved = names.add(written, lab, replacesClassList, isRepeated(written.file()));
    asWritten.put(resolved, written);
    return resolved;
  }

  private void recordDownload(List<RosterFile> written) throws IOException {
    Set<Integer> unidentified = people.unidentifiedMentions();
    RowNames names = new RowNames(facts, delivery);
    List<RosterFile> rosters = new ArrayList<>();
    for (RosterFile roster : written) {
      rosters.add(
          resolveNames(names, roster, /* lab= */ null, /* replacesClassList= */ rosters.isEmpty()));
    }

    List<String> labs =
        facts.labs().stream()
            .filter(lab ->
                (namedLab == null || namedLab.equals(lab))
                    && !delivery.submissionsWith(lab).isEmpty())
            .toList();
    if (labs.size() > 1 && !facts.holdsOnlyForResults) {
      rosters.forEach(DeliveryRecorder::requireNoWorksheet);
      rosters.forEach(roster -> requireNoDates(roster, Student::hasLabDates));
    }
    List<String> fromMoodle =
        delivery.students().stream()
            .filter(DownloadEntry::isFromMoodle)
            .map(DownloadEntry::submission)
            .toList();
    rosters.forEach(roster -> SubmissionIndex.requireSameAssignment(roster, fromMoodle));
    for (String lab : labs) {
      LabDelivery context = context(lab, rosters);
      AuthorRecorder authors = new AuthorRecorder(context, unidentified);
      VersionRecorder versions = new VersionRecorder(context, /* isOnlyLab= */ labs.size() == 1);
      Map<Arrival, List<Integer>> teams = new LinkedHashMap<>();
      authors.resolve().forEach(arrival -> teams.put(arrival, authors.record(arrival)));
      Map<Arrival, List<SubmittedVersion>> arrived = versions.record(teams);
      new DateRecorder(context, versions::isNew).recordWithFiles(arrived);
      versions.order(arrived);
      context.rosters().forEach(roster -> names.requireKnownWithFiles(roster, lab));
    }
  }

  private void recordWithoutFiles(RosterFile written, boolean isFirst) throws IOException {
    Set<Integer> unidentified = people.unidentifiedMentions();
    String lab = namedLab;
    if (lab == null && facts.hasVersions()) {
      requireNoWorksheet(written);
    }
    if (lab == null && written.listsTeams() && facts.hasVersions()) {
      throw new CourseException(
          written.file()
              + " has a column for submissions or groups, but no lab is named; give it with --lab");
    }
    RowNames names = new RowNames(facts, delivery);
    RosterFile roster =
        resolveNames(
            names,
            written,
            lab,
            /* replacesClassList= */ isFirst && (lab == null || !written.listsTeams()));
    if (lab == null) {
      // A worksheet's times only fill gaps, and an empty cell of the staff's withdraws a date.
      boolean mayWithdraw = roster.mayBePartial() && facts.hasVersions();
      requireNoDates(
          roster,
          row ->
              mayWithdraw
                  || row.hasLabDates()
                  || (row.submitted() != null && !roster.isFromMoodle()));
      return;
    }

    SubmissionIndex.requireSameAssignment(roster, people.submissions().moodleSubmissions(lab));
    LabDelivery context = context(lab, List.of(roster));
    new AuthorRecorder(context, unidentified).correct(roster);
    names.requireKnown(roster, lab, unidentified);
    new DateRecorder(context, /* isNew= */ _ -> false).recordWithoutFiles(roster);
    RosterHistory history = context.history(roster);
    // A platform's new export is news even if its dates are the same.
    if (history.isRepetition() && (history.isRepeatedTable() || !roster.isFromPlatform())) {
      context.notice(
          RecordingNotice.Kind.TABLE_REPEATED,
          String.valueOf(roster.file().getFileName()),
          "unchanged");
    }
  }

  private static void requireNoWorksheet(RosterFile roster) {
    if (roster.isFromMoodle()) {
      throw new CourseException(
          roster.file() + " is the worksheet of one lab, but none is named; give it with --lab");
    }
  }

  private static void requireNoDates(RosterFile roster, Predicate<Student> hasDate) {
    if (roster.rows().stream().map(RosterEntry::student).anyMatch(hasDate)) {
      throw new CourseException(
          roster.file() + " has dates, but no lab is named; give it with --lab");
    }
  }

  /** A worksheet belongs to the lab with which it is given. */
  private LabDelivery context(String lab, List<RosterFile> rosters) throws IOException {
    IdentityHashMap<RosterFile, RosterHistory> histories = new IdentityHashMap<>();
    for (RosterFile roster : rosters) {
      RosterHistory history =
          new RosterHistory(
              Objects.requireNonNull(asWritten.get(roster)),
              roster,
              people.givenTables().read(lab, roster.file(), delivery.key()),
              people);
      histories.put(roster, history);
      if (roster.isFromMoodle() && !history.isRepeatedTable()) {
        people.assignments().assign(lab, Worksheet.read(roster.file()).orElseThrow());
      }
    }
    return new LabDelivery(facts, lab, delivery, rosters, histories, notices);
  }
}
