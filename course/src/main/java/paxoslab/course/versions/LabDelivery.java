package paxoslab.course.versions;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import paxoslab.course.CourseZone;
import paxoslab.course.Digests;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterColumn;
import paxoslab.course.RosterRow;
import paxoslab.course.StudentDetails;
import paxoslab.course.people.PendingDates;
import paxoslab.course.people.RosterFile;

/** What one command brings for one lab. The recorders of authors, times and deadlines share it. */
final class LabDelivery {
  final CourseFacts facts;
  final Delivery delivery;
  final String lab;

  /** True if {@code --lab} names the lab, or it is the folder's only one. */
  final boolean isLabNamed;

  /** Null if there is none, or it is the worksheet of another Moodle assignment. */
  final @Nullable RosterFile roster;

  /** The roster's file name. A table with the same name supersedes what the earlier one said. */
  final String table;

  /** Identifies the set of submitted files. */
  final String downloadKey;

  /** The roster's rows by person. */
  final Map<Integer, List<RosterRow>> rows;

  /** By submission name. */
  final Map<String, Arrival> arrivals = new LinkedHashMap<>();

  final Set<RecordingNotice> notices = new LinkedHashSet<>();

  /** The newer versions that this command has set aside. */
  final List<SubmittedVersion> setAside = new ArrayList<>();

  /** True if the same files last came with the same roster, which therefore corrects nothing. */
  boolean isRepeated;

  /** The last lab that any of the command's submissions is for. */
  String lastLab;

  LabDelivery(
      CourseFacts facts,
      Delivery delivery,
      String lab,
      boolean isLabNamed,
      @Nullable RosterFile roster) {
    this.facts = facts;
    this.delivery = delivery;
    this.lab = lab;
    this.isLabNamed = isLabNamed;
    this.roster = roster;
    lastLab = lab;
    table = Objects.requireNonNullElse(delivery.rosterName(), "");
    downloadKey =
        Digests.ofText(
                delivery.submissions().stream()
                    .map(submission -> submission.name() + "/" + submission.digest())
                    .collect(Collectors.joining("/")))
            .substring(0, 12);
    rows = roster == null ? Map.of() : facts.people.rowsByPerson(lab, roster);
    findArrivals();
  }

  private void findArrivals() {
    Map<String, List<DownloadEntry>> entriesByName =
        delivery.students().stream().collect(Collectors.groupingBy(DownloadEntry::submission));
    Map<SubmissionId, List<SubmittedVersion>> byFiles =
        facts.lab(lab).versionsBy(version -> version.files);
    for (InspectedSubmission submission : delivery.submissionsWith(lab)) {
      String name = submission.name();
      List<DownloadEntry> entries = Objects.requireNonNull(entriesByName.get(name));
      List<Integer> authors = facts.people.submissions().authorMentions(lab, name);
      List<StudentDetails> sources = new ArrayList<>(entries);
      authors.forEach(author -> row(author, name).ifPresent(sources::add));
      arrivals.put(
          name,
          new Arrival(
              submission,
              entries,
              delivery.origins().getOrDefault(name, SubmissionOrigin.UNKNOWN),
              authors,
              SubmissionTime.statedIn(sources, table, zone()),
              byFiles.getOrDefault(submission.id(), List.of())));
    }
  }

  /** A student's row; of several, the one about this submission. */
  Optional<RosterRow> row(int mention, String submission) {
    return bestRow(rows.getOrDefault(facts.people.personOf(mention), List.of()), submission);
  }

  /** The dates that an earlier roster gave for a student's files before they arrived. */
  Optional<RosterRow> pendingRow(int mention, Arrival arrival) {
    PendingDates pending = facts.people.pendingDates;
    Optional<RosterRow> ofStudent =
        bestRow(
            pending.datesFor(facts.people.personOf(mention), arrival.entries()), arrival.name());
    return Stream.concat(ofStudent.stream(), pending.teamDatesFor(arrival.name()).stream())
        .reduce((own, teams) -> own.withMissingDatesFrom(teams, Set.of()));
  }

  private static Optional<RosterRow> bestRow(List<RosterRow> rows, String submission) {
    return rows.stream()
        .max(Comparator.comparing(row -> row.submission().equalsIgnoreCase(submission)));
  }

  /**
   * True if the staff wrote the roster, and it has this column. An empty cell there is deliberate.
   */
  boolean hasColumn(RosterColumn column) {
    return roster != null && roster.givenColumns().contains(column);
  }

  /** True if a roster comes without files, and so is about the named lab's earlier submissions. */
  boolean isRosterOnly() {
    return isLabNamed && delivery.students().isEmpty();
  }

  /**
   * True if the lab is named, and the roster comes alone or with the one submission that it lists.
   */
  boolean isCorrection() {
    if (isLabNamed && arrivals.size() == 1) {
      return arrivals.values().iterator().next().authors().stream()
          .map(facts.people::personOf)
          .toList()
          .containsAll(rows.keySet());
    }
    return isRosterOnly();
  }

  /**
   * Notes what the roster says about something, and returns false if it only repeats itself or the
   * first table. Such a repetition must not undo a correction.
   *
   * @param stated what each table last said about it, starting with the first table
   */
  boolean noteStatement(Map<String, String> stated, String value) {
    String earlier = stated.getOrDefault(table, stated.values().stream().findFirst().orElse(null));
    if (isRepeated && earlier != null) {
      return false;
    }
    boolean isNewTable = stated.put(table, value) == null;
    return isRosterOnly() || (isNewTable && isCorrection()) || !value.equals(earlier);
  }

  /** True if this lab only came along in files that are for a later one. */
  boolean isForLaterLab(Arrival arrival) {
    return !facts.schedule.mayBeFor(
        arrival.submission().labs().keySet(), timeOrFirstSeen(arrival), lab);
  }

  boolean isDraft(Arrival arrival) {
    return facts.schedule.isDraft(
        arrival.submission().labs().keySet(), timeOrFirstSeen(arrival), lab);
  }

  private Instant timeOrFirstSeen(Arrival arrival) {
    return arrival.known().isEmpty()
        ? Objects.requireNonNullElse(arrival.stated().value(), delivery.firstSeen())
        : arrival.known().get(0).timeOrFirstSeen();
  }

  /**
   * True for known files in a later lab's download, such as the repository of a team that hasn't
   * begun that lab. The roster isn't about them.
   */
  boolean isLeftOver(Arrival arrival) {
    Set<String> labs = arrival.submission().labs().keySet();
    boolean isForLastLab =
        facts.schedule.areDueTogether(lab, lastLab)
            || (labs.contains(lastLab)
                && !facts.schedule.isDraft(labs, timeOrFirstSeen(arrival), lastLab));
    return !isLabNamed
        && !arrival.known().isEmpty()
        && !isForLastLab
        && !arrival.known().get(0).downloads.get(0).equals(downloadKey);
  }

  /**
   * True if a deadline in a download's roster shows that {@code --lab} is wrong. It would shorten
   * this lab's deadline and extends an earlier one, or it extends a later one and no submission
   * contains this lab.
   */
  boolean isOtherLabsDeadline(@Nullable Instant due) {
    return due != null
        && isLabNamed
        && !isRosterOnly()
        && (facts.schedule.extendsEarlierLab(due, Set.of(), lab)
            || (arrivals.isEmpty() && extendsAnyLaterLab(due)));
  }

  boolean extendsAnyLaterLab(@Nullable Instant due) {
    return due != null
        && facts.schedule.extendsLaterLab(due, facts.schedule.rubrics().keySet(), lab);
  }

  CourseZone zone() {
    return facts.schedule.rubric(lab).zone();
  }

  void notice(RecordingNotice.Kind kind, String subject, String detail) {
    notices.add(new RecordingNotice(lab, kind, subject, detail));
  }
}
