package paxoslab.course.versions;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import paxoslab.course.DownloadEntry;
import paxoslab.course.RosterRow;
import paxoslab.course.people.CoursePeople;
import paxoslab.course.people.RosterFile;
import paxoslab.course.people.SubmissionIndex.LabSubmission;

/**
 * Adds a {@link Delivery}, the submissions and roster that one grading command brings, to the saved
 * {@link CourseFacts}. A submission may contain code for several labs, and becomes a {@link
 * SubmittedVersion} for each lab and author.
 *
 * <p>{@link #record} takes these steps:
 *
 * <ol>
 *   <li>Update the class list from the roster.
 *   <li>Find each submission's authors, and correct those of earlier versions.
 *   <li>Store the roster's dates as <i>pending</i>, because some may be for files that arrive
 *       later.
 *   <li>Have a {@link StudentRecorder} record each student's version and dates.
 *   <li>Drop the pending dates that now belong to a version.
 * </ol>
 *
 * <p>An author is stored as a <i>mention</i>, a stable index in {@link CoursePeople}, which
 * resolves it to a person's number.
 */
public final class DeliveryRecorder {
  final CourseFacts facts;
  final Delivery delivery;
  final @Nullable RosterFile roster;

  /**
   * The lab that {@code --lab} names, or the folder's only lab; null if each submission's code
   * decides its labs.
   */
  final @Nullable String namedLab;

  /** The students as the learning platform's download names them, by submission name. */
  final Map<String, List<DownloadEntry>> downloadEntries;

  private final CoursePeople people;

  /** By person: the download entries for which their pending dates have now been used. */
  private final Map<Integer, List<DownloadEntry>> arrivedEntries = new HashMap<>();

  public DeliveryRecorder(
      CourseFacts facts,
      Delivery delivery,
      @Nullable RosterFile roster,
      @Nullable String namedLab) {
    this.facts = facts;
    this.people = facts.people;
    this.delivery = delivery;
    this.roster = roster;
    this.namedLab = namedLab;
    downloadEntries =
        delivery.students().stream().collect(Collectors.groupingBy(DownloadEntry::submission));
  }

  public void record() {
    List<String> labs = namedLab == null ? facts.schedule.labs() : List.of(namedLab);
    if (roster != null) {
      people.updateClassList(roster);
    }
    for (String lab : labs) {
      people.recordContainedLab(
          lab, submissions(lab).stream().map(InspectedSubmission::name).toList());
    }
    // New mentions can renumber the people, so find all authors before looking up any rows.
    labs.forEach(this::recordAuthors);
    List<String> rosterLabs = labs.stream().filter(this::rosterAppliesTo).toList();
    if (roster != null && !rosterLabs.isEmpty()) {
      people.pendingDates.add(roster);
    }
    for (String lab : labs) {
      recordStudents(
          lab,
          roster != null && rosterLabs.contains(lab) ? people.rowsByPerson(lab, roster) : Map.of());
    }
    forgetUsedDates();
  }

  private List<InspectedSubmission> submissions(String lab) {
    return delivery.submissions().stream()
        .filter(submission -> submission.labs().containsKey(lab))
        .toList();
  }

  private List<DownloadEntry> entries(InspectedSubmission submission) {
    return downloadEntries.getOrDefault(submission.name(), List.of());
  }

  private List<DownloadEntry> entries(String lab) {
    return submissions(lab).stream().flatMap(submission -> entries(submission).stream()).toList();
  }

  /** True if a roster comes without files, and so is about the named lab's earlier submissions. */
  boolean isCorrection() {
    return namedLab != null && delivery.students().isEmpty();
  }

  /**
   * True if the roster's dates apply to a lab. They don't if it is the worksheet of another Moodle
   * assignment, unless it comes without files and {@code --lab} assigns it to one of several labs.
   */
  private boolean rosterAppliesTo(String lab) {
    if (roster == null) {
      return false;
    }
    if (isCorrection()) {
      return !facts.schedule.isSingleLab()
          || people
              .submissions()
              .rosterAppliesTo(lab, people.submissions().countingEntries(lab), roster);
    }
    return people.submissions().rosterAppliesTo(lab, entries(lab), roster);
  }

  /**
   * Finds the authors of a lab's submissions, and passes any changes on to the recorded versions.
   */
  private void recordAuthors(String lab) {
    Map<String, List<Integer>> authorsBefore = new HashMap<>();
    people
        .submissions()
        .inLab(lab)
        .forEach(indexed -> authorsBefore.put(indexed.name(), indexed.authors()));
    if (roster != null && isCorrection()) {
      people.submissions().correctAuthors(lab, roster);
    } else {
      people.recordDownload(lab, entries(lab), roster, delivery.regraded());
    }
    Set<Integer> rosterMentions = roster == null ? Set.of() : Set.copyOf(people.addTable(roster));
    Map<String, SubmissionId> delivered = new HashMap<>();
    submissions(lab).forEach(submission -> delivered.put(submission.name(), submission.id()));
    Map<String, List<SubmittedVersion>> versionsByName =
        facts.lab(lab).versionsBy(version -> version.files.name());
    for (LabSubmission indexed : people.submissions().inLab(lab)) {
      String name = indexed.name();
      List<SubmittedVersion> versions = versionsByName.get(name);
      boolean authorsChanged = !indexed.authors().equals(authorsBefore.get(name));
      boolean rosterStatesAuthors =
          delivered.containsKey(name) && rosterMentions.containsAll(indexed.authors());
      if (versions != null && (authorsChanged || rosterStatesAuthors)) {
        SubmissionId lastFiles = versions.get(versions.size() - 1).files;
        correctTeam(indexed, versions, delivered.getOrDefault(name, lastFiles));
      }
    }
  }

  /**
   * Applies a submission's current authors to the versions that were recorded under its name.
   *
   * <p>If the described files are already known, their recorded team was wrong, so all of that
   * team's versions are corrected. If the files are new, the team has really changed, so earlier
   * versions keep their authors. Versions whose authors no roster had named are always corrected.
   *
   * @param describedFiles the files to which the current authors refer
   */
  private void correctTeam(
      LabSubmission indexed, List<SubmittedVersion> versions, SubmissionId describedFiles) {
    Map<SubmissionId, List<SubmittedVersion>> byFiles =
        versions.stream().collect(Collectors.groupingBy(version -> version.files));
    Set<Integer> teamToReplace = team(byFiles.getOrDefault(describedFiles, List.of()));
    for (List<SubmittedVersion> sameFiles : byFiles.values()) {
      if (team(sameFiles).equals(teamToReplace)
          || sameFiles.stream().noneMatch(version -> people.isNamedInRoster(version.author))) {
        facts.lab(indexed.lab()).replaceAuthors(sameFiles, indexed.authors(), people);
      }
    }
  }

  private Set<Integer> team(List<SubmittedVersion> versions) {
    return versions.stream()
        .map(version -> people.personOf(version.author))
        .collect(Collectors.toSet());
  }

  /** Records every student's version and dates in a lab, given the roster's rows by person. */
  private void recordStudents(String lab, Map<Integer, List<RosterRow>> rows) {
    Map<Integer, List<SubmittedVersion>> byPerson = facts.lab(lab).versionsByPerson(people);
    Map<SubmissionId, List<SubmittedVersion>> byFiles =
        facts.lab(lab).versionsBy(version -> version.files);
    Function<Integer, StudentRecorder> recorderOf =
        mention -> {
          int person = people.personOf(mention);
          return new StudentRecorder(
              this,
              lab,
              mention,
              byPerson.computeIfAbsent(person, key -> new ArrayList<>()),
              rows.getOrDefault(person, List.of()));
        };
    Set<Integer> peopleWithoutFiles = new LinkedHashSet<>(rows.keySet());
    for (InspectedSubmission submission : submissions(lab)) {
      List<SubmittedVersion> knownVersions = byFiles.getOrDefault(submission.id(), List.of());
      List<Integer> authors =
          knownVersions.isEmpty()
              ? people.submissions().authorMentions(lab, submission.name())
              : knownVersions.stream().map(version -> version.author).distinct().toList();
      List<SubmittedVersion> teamVersions = new ArrayList<>();
      for (int author : authors) {
        int person = people.personOf(author);
        teamVersions.add(
            recorderOf.apply(author).recordSubmission(submission, entries(submission)));
        peopleWithoutFiles.remove(person);
        if (knownVersions.isEmpty() || rows.containsKey(person)) {
          arrivedEntries
              .computeIfAbsent(person, key -> new ArrayList<>())
              .addAll(entries(submission));
        }
      }
      shareTime(teamVersions);
    }
    if (namedLab != null) {
      // A person's number is also the index of their first mention.
      peopleWithoutFiles.forEach(person -> recorderOf.apply(person).recordDatesWithoutFiles());
      people.pendingDates.forgetDeadlines(rows.keySet());
    }
  }

  /** Gives each team member without a submission time the earliest time of the others. */
  private static void shareTime(List<SubmittedVersion> teamVersions) {
    SubmissionTime earliest =
        teamVersions.stream()
            .filter(version -> version.time.isKnown())
            .min(Comparator.comparing(SubmittedVersion::timeOrFirstSeen))
            .map(version -> version.time)
            .orElse(SubmissionTime.UNKNOWN);
    teamVersions.forEach(version -> version.time = version.time.orElse(earliest));
  }

  /**
   * Drops the pending dates that have been used, so that they don't also apply to a student's next
   * version.
   */
  private void forgetUsedDates() {
    arrivedEntries.forEach(people.pendingDates::forgetArrived);
    for (String lab : facts.schedule.labs()) {
      Map<Integer, List<SubmittedVersion>> byPerson = facts.lab(lab).versionsByPerson(people);
      people.pendingDates.forgetTimes(
          (person, time) ->
              byPerson.getOrDefault(person, List.of()).stream()
                  .anyMatch(
                      version ->
                          time.equals(version.time.value())
                              || time.equals(version.time.original())));
    }
  }
}
